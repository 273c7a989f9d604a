package dchat.client.importer.exports;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.client.tui.text.TextSplitter;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Collects the messages of an export in a temporary file, as JSON for the HTTP API, and returns
 * those of each room in the order of their times. So an export of any size needs little memory.
 */
public final class Spool implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Path file;
  private final OutputStream out;
  private final FileChannel in;
  private final List<Contents> rooms = new ArrayList<>();
  private final Map<Omitted, Long> omitted = new EnumMap<>(Omitted.class);
  private final Map<String, Attachment> files = new HashMap<>();
  private long end;

  public Spool() throws IOException {
    file = Files.createTempFile("dchat-import", ".json");
    out = new BufferedOutputStream(Files.newOutputStream(file), 1 << 16);
    in = FileChannel.open(file, StandardOpenOption.READ);
  }

  /** Passes on a message. */
  public interface Reader {
    /**
     * @param position identifies the message in its room
     * @param parts elements for {@code POST /v1/imports/{id}/messages}; several for a long text
     */
    void read(int position, List<ObjectNode> parts) throws IOException;
  }

  /** The messages of one room or direct conversation. */
  public final class Contents {
    private final Room room;
    private long[] times = new long[16];
    private long[] offsets = new long[16];
    private int[] lengths = new int[16];
    private int size;

    private Contents(Room room) {
      this.room = room;
    }

    public Room room() {
      return room;
    }

    public int size() {
      return size;
    }

    /** Returns how many messages are older. */
    public int sizeBefore(long millis) {
      return (int) IntStream.range(0, size).filter(i -> times[i] / 1_000 < millis).count();
    }

    /** Returns the times of the messages at some positions. */
    public LongStream millisAt(BitSet positions) {
      return positions.stream().mapToLong(i -> times[i] / 1_000);
    }

    public long firstMillis() {
      return IntStream.range(0, size).mapToLong(i -> times[i] / 1_000).min().orElse(Long.MAX_VALUE);
    }

    public long lastMillis() {
      return IntStream.range(0, size).mapToLong(i -> times[i] / 1_000).max().orElse(0);
    }

    void add(Message message) throws IOException {
      message.files().forEach(file -> files.put(file.id(), file));
      // The splitter also drops empty lines at the beginning.
      List<String> parts =
          message.text().length() <= TextSplitter.LONGEST_MESSAGE
              ? List.of(message.text())
              : withFences(TextSplitter.of(message.text()));
      ArrayNode all = JSON.createArrayNode();
      for (int i = 0; i < parts.size(); i++) {
        // The first part has everything that belongs to the message.
        all.add(json(message, parts.get(i), i == 0 ? "" : "." + (i + 1), i == 0));
      }
      byte[] json = JSON.writeValueAsBytes(all);
      if (size == times.length) {
        times = Arrays.copyOf(times, 2 * size);
        offsets = Arrays.copyOf(offsets, 2 * size);
        lengths = Arrays.copyOf(lengths, 2 * size);
      }
      times[size] = message.atMicros();
      offsets[size] = end;
      lengths[size] = json.length;
      size++;
      out.write(json);
      end += json.length;
    }

    /** Reads all messages since a time, oldest first. */
    public void read(long sinceMillis, Reader reader) throws IOException {
      out.flush();
      int[] order =
          IntStream.range(0, size)
              .filter(i -> times[i] / 1_000 >= sinceMillis)
              .boxed()
              .sorted(Comparator.comparingLong(i -> times[i]))
              .mapToInt(Integer::intValue)
              .toArray();
      for (int i : order) {
        ByteBuffer json = ByteBuffer.allocate(lengths[i]);
        while (json.hasRemaining()) {
          if (in.read(json, offsets[i] + json.position()) < 0) {
            throw new IOException("the temporary file " + file + " was shortened");
          }
        }
        reader.read(
            i, JSON.readTree(json.array()).valueStream().map(ObjectNode.class::cast).toList());
      }
    }
  }

  /** Closes and reopens split code blocks. Moving a split would duplicate text in a new import. */
  private static List<String> withFences(List<String> parts) {
    List<String> all = new ArrayList<>(parts);
    for (int i = 0; i + 1 < all.size(); i++) {
      String[] pieces = all.get(i).split("```", -1);
      if (pieces.length % 2 == 0 && all.stream().skip(i + 1L).anyMatch(p -> p.contains("```"))) {
        String language = pieces[pieces.length - 1].split("\n", 2)[0];
        String fence = language.matches("[\\w+#-]{1,20}") ? "```" + language : "```";
        // A split next to a fence would leave an empty block.
        all.set(i, (all.get(i) + "\n```").replaceFirst("\n?\\Q" + fence + "\\E\n```$", ""));
        all.set(i + 1, (fence + "\n" + all.get(i + 1)).replaceFirst("^.*\n```\n?", ""));
      }
    }
    return all.stream().filter(part -> !part.isBlank()).toList();
  }

  private static ObjectNode json(Message message, String text, String part, boolean isFirst) {
    ObjectNode json = JSON.createObjectNode().put("id", message.id() + part);
    json.put("user", message.author().name());
    message.author().account().ifPresent(account -> json.put("account", account));
    json.put("text", text).put("at", message.atMicros() / 1_000);
    message.thread().ifPresent(thread -> json.put("thread", thread.root()));
    if (message.thread().filter(Message.InThread::alsoInRoom).isPresent()) {
      json.put("alsoInRoom", true);
    }
    if (isFirst) {
      putDetails(json, message);
    }
    return json;
  }

  private static void putDetails(ObjectNode json, Message message) {
    message.files().forEach(file -> json.withArrayProperty("files").add(file.id()));
    if (message.editedAtMillis() > 0) {
      json.put("editedAt", message.editedAtMillis());
    }
    message.quoted().ifPresent(id -> json.put("replyTo", id));
    if (message.pinned()) {
      json.put("pinned", true);
    }
    for (Map.Entry<String, List<String>> reaction : message.reactions().entrySet()) {
      ObjectNode one = json.withArrayProperty("reactions").addObject();
      reaction.getValue().forEach(one.put("emoji", reaction.getKey()).putArray("accounts")::add);
    }
  }

  Contents add(Room room) {
    var contents = new Contents(room);
    rooms.add(contents);
    return contents;
  }

  void omit(Omitted what, long count) {
    if (count > 0) {
      omitted.merge(what, count, Long::sum);
    }
  }

  public List<Contents> rooms() {
    return rooms.stream().filter(each -> !each.room.isDirect()).toList();
  }

  /** Returns the direct conversations that have messages. */
  public List<Contents> directs() {
    return rooms.stream().filter(each -> each.room.isDirect() && each.size > 0).toList();
  }

  /** Returns the rooms and the direct conversations. */
  public List<Contents> all() {
    return List.copyOf(rooms);
  }

  /** Returns the files of all messages by their ids. */
  public Map<String, Attachment> files() {
    return Collections.unmodifiableMap(files);
  }

  /** Returns how much of what can't be taken over. */
  public Map<Omitted, Long> omitted() {
    return new EnumMap<>(omitted);
  }

  @Override
  public void close() throws IOException {
    out.close();
    in.close();
    Files.deleteIfExists(file);
  }
}
