package dchat.client.exports;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dchat.client.unicode.Sanitizer;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An export of Slack: {@code users.json}, {@code channels.json}, and a folder per channel with a
 * file per day.
 */
final class SlackExport {
  /** Messages of Slack about the channel itself. */
  private static final Set<String> NOTICES =
      Set.of(
          "bot_add",
          "bot_disable",
          "bot_enable",
          "bot_remove",
          "channel_archive",
          "channel_canvas_updated",
          "channel_convert_to_private",
          "channel_convert_to_public",
          "channel_join",
          "channel_leave",
          "channel_name",
          "channel_posting_permissions",
          "channel_purpose",
          "channel_topic",
          "channel_unarchive",
          "group_archive",
          "group_join",
          "group_leave",
          "group_name",
          "group_purpose",
          "group_topic",
          "group_unarchive",
          "message_changed",
          "message_deleted",
          "pinned_item",
          "reminder_add",
          "tombstone",
          "unpinned_item");

  private static final Pattern UPLOAD =
      Pattern.compile("(?:__uploads/|/attachments/)(F[A-Z0-9]+)[-/][^/]+$");

  private static final BigDecimal MAX_SECONDS = BigDecimal.valueOf(Long.MAX_VALUE / 1_000_000);

  private static final ObjectMapper JSON = new ObjectMapper();

  private final Archive archive;
  private final People people;
  private final Spool spool;
  private final String root;
  private final EmojiNames emoji = new EmojiNames();
  private final Map<String, String> names = new HashMap<>();
  private final SlackText texts;

  /** The files of each folder, in the order of their days. */
  private final Map<String, List<String>> days = new TreeMap<>();

  /** Slack exports only links to files, but other programs add the files by their ids. */
  private final Map<String, String> uploads = new HashMap<>();

  private final Optional<String> sender;

  /**
   * @param root the folder with {@code channels.json}, empty or ending with a slash
   */
  SlackExport(Archive archive, String root, People people, Spool spool, Optional<String> sender) {
    this.sender = sender;
    this.archive = archive;
    this.root = root;
    this.people = people;
    this.spool = spool;
    texts = new SlackText(people, names, emoji);
    for (String file : archive.names()) {
      Matcher upload = UPLOAD.matcher(file);
      if (upload.find()) {
        uploads.put(upload.group(1), file);
        continue;
      }
      int slash = file.lastIndexOf('/');
      if (file.startsWith(root) && slash >= root.length() && file.endsWith(".json")) {
        days.computeIfAbsent(file.substring(root.length(), slash), f -> new ArrayList<>())
            .add(file);
      }
    }
  }

  private interface Element {
    void read(JsonNode element) throws IOException;
  }

  /** Reads an array without holding all of it. */
  private void each(String file, Element reader) throws IOException {
    try (InputStream content = archive.open(file)) {
      try (JsonParser json = JSON.createParser(content)) {
        json.disable(JsonParser.Feature.AUTO_CLOSE_SOURCE);
        boolean isList = json.nextToken() == JsonToken.START_ARRAY;
        while (isList && json.nextToken() == JsonToken.START_OBJECT) {
          reader.read(JSON.readTree(json));
        }
        spool.omit(Omitted.DAMAGED, isList ? 0 : 1);
      } catch (JacksonException | CharConversionException e) {
        // Jackson takes a file that begins with zeros for UTF-32.
        spool.omit(Omitted.DAMAGED, 1);
      }
      // At the end of a file, the archive finds out whether it is damaged.
      content.transferTo(OutputStream.nullOutputStream());
    }
  }

  private List<JsonNode> list(String name) throws IOException {
    List<JsonNode> elements = new ArrayList<>();
    if (archive.has(root + name)) {
      each(root + name, elements::add);
    }
    return elements;
  }

  void read() throws IOException {
    for (String file : List.of("users.json", "org_users.json")) {
      for (JsonNode user : list(file)) {
        JsonNode profile = user.path("profile");
        people.add(
            text(user, "id"),
            List.of(text(profile, "display_name"), text(user, "real_name"), text(user, "name")),
            user.path("deleted").asBoolean(),
            text(profile, "real_name").isBlank()
                ? text(user, "real_name")
                : text(profile, "real_name"));
      }
    }
    Map<JsonNode, Room> rooms = new LinkedHashMap<>();
    Set<String> taken = new HashSet<>();
    for (String file : List.of("channels.json", "groups.json")) {
      for (JsonNode channel : list(file)) {
        String id = text(channel, "id").isEmpty() ? text(channel, "name") : text(channel, "id");
        String name = text(channel, "name");
        String byId = People.valid("room-" + People.valid(id, "1"), "room");
        String room = People.unique(People.valid(name, byId), taken);
        taken.add(room.toLowerCase(Locale.ROOT));
        names.put(id, room);
        boolean isPrivate = file.equals("groups.json") || channel.path("is_private").asBoolean();
        rooms.put(
            channel,
            new Room(
                Ids.of("slack", id),
                room,
                topic(channel, name, room),
                isPrivate ? Optional.of(members(channel)) : Optional.empty()));
      }
    }
    for (Map.Entry<JsonNode, Room> room : rooms.entrySet()) {
      read(room.getKey(), room.getValue());
    }
    countDirectMessages();
  }

  private String topic(JsonNode channel, String name, String room) {
    String topic = text(channel.path("topic"), "value");
    return Topics.of(
        name.equalsIgnoreCase(room) ? "" : name,
        texts.plain(topic.isBlank() ? text(channel.path("purpose"), "value") : topic));
  }

  private List<String> members(JsonNode channel) {
    List<String> members = new ArrayList<>();
    channel
        .path("members")
        .forEach(member -> people.of(member.asText()).account().ifPresent(members::add));
    return members;
  }

  private void read(JsonNode channel, Room room) throws IOException {
    String id = text(channel, "id");
    Set<String> pinned = new HashSet<>();
    channel.path("pins").forEach(pin -> pinned.add(text(pin, "id")));
    Spool.Contents contents = spool.add(room);
    for (String day : days(text(channel, "name"), id)) {
      each(
          day,
          message -> {
            Optional<Message> converted = message(message, room.id(), pinned);
            if (converted.isPresent()) {
              contents.add(converted.get());
            }
          });
    }
  }

  /** Programs that pack the folders again sometimes lose letters of their names. */
  private List<String> days(String name, String id) {
    for (String folder : List.of(Archive.normal(name), id)) {
      List<String> found = days.remove(folder);
      if (found != null) {
        return found;
      }
    }
    String rest = ascii(name);
    List<String> similar =
        days.keySet().stream()
            .filter(folder -> !ascii(name).equals(name) && ascii(folder).equals(rest))
            .toList();
    return similar.size() == 1 ? days.remove(similar.getFirst()) : List.of();
  }

  private static String ascii(String name) {
    return name.replaceAll("[^A-Za-z0-9_-]+", "");
  }

  private void countDirectMessages() throws IOException {
    for (String file : List.of("dms.json", "mpims.json")) {
      for (JsonNode conversation : list(file)) {
        for (String day : days(text(conversation, "name"), text(conversation, "id"))) {
          each(day, message -> spool.omit(Omitted.DIRECT_MESSAGES, 1));
        }
      }
    }
    // Folders of uploads have no days.
    spool.omit(
        Omitted.DELETED_ROOMS,
        days.values().stream()
            .filter(files -> files.getFirst().matches(".*/\\d{4}-\\d\\d-\\d\\d\\.json"))
            .count());
  }

  private Optional<Message> message(JsonNode message, String room, Set<String> pinned) {
    String subtype = text(message, "subtype");
    if (NOTICES.contains(subtype) || message.path("hidden").asBoolean()) {
      spool.omit(Omitted.NOTICES, 1);
      return Optional.empty();
    }
    OptionalLong at = micros(message.path("ts"));
    Attachments files = files(message, room);
    String text = Sanitizer.sendable(files.in(text(message)));
    if (at.isEmpty() || text.isBlank()) {
      spool.omit(Omitted.EMPTY, 1);
      return Optional.empty();
    }
    OptionalLong thread = micros(message.path("thread_ts"));
    return Optional.of(
        new Message(
            id(room, at.getAsLong()),
            author(message),
            text,
            at.getAsLong(),
            micros(message.path("edited").path("ts")).orElse(0) / 1_000,
            thread.isEmpty() || thread.equals(at)
                ? Optional.empty()
                : Optional.of(id(room, thread.getAsLong())),
            !message.path("pinned_to").isEmpty() || pinned.contains(text(message, "ts")),
            reactions(message.path("reactions")),
            files.found()));
  }

  private static String id(String room, long micros) {
    return Ids.of(room, "%d.%06d".formatted(micros / 1_000_000, micros % 1_000_000));
  }

  /** Slack's times are also the ids of messages: seconds with six digits, as text. */
  private static OptionalLong micros(JsonNode time) {
    try {
      var seconds = new BigDecimal(time.asText(""));
      // Writing out a number such as 1e99999999 takes minutes.
      if (seconds.compareTo(BigDecimal.valueOf(1, 6)) < 0 || seconds.compareTo(MAX_SECONDS) > 0) {
        return OptionalLong.empty();
      }
      return OptionalLong.of(seconds.movePointRight(6).longValue());
    } catch (NumberFormatException e) {
      return OptionalLong.empty();
    }
  }

  private People.Author author(JsonNode message) {
    JsonNode profile = message.path("user_profile");
    String bot = text(message, "username") + text(message.path("bot_profile"), "name");
    String user = text(message, "user");
    return user.isEmpty() || text(message, "subtype").equals("bot_message") && !bot.isEmpty()
        ? people.of(
            "bot " + bot + text(message, "bot_id"),
            text(message, "username"),
            text(message.path("bot_profile"), "name"),
            text(message, "bot_id"))
        : people.of(user, text(profile, "display_name"), text(profile, "name"));
  }

  private String text(JsonNode message) {
    List<String> parts = new ArrayList<>();
    parts.add(texts.message(text(message, "text")));
    for (JsonNode attachment : message.path("attachments")) {
      // Slack also attaches a preview of each link.
      if (!attachment.has("from_url") && !attachment.has("original_url")) {
        String title = text(attachment, "title");
        String body = text(attachment, "text");
        String all =
            title.isBlank() && body.isBlank() ? text(attachment, "fallback") : title + "\n" + body;
        parts.add(texts.message((text(attachment, "pretext") + "\n" + all).strip()));
        attachment.path("fields").forEach(field -> parts.add(texts.message(Fields.line(field))));
      }
    }
    parts.removeIf(String::isBlank);
    return String.join("\n", parts);
  }

  /** Somebody may have shared one file in several messages, but here it belongs to a single one. */
  private Attachments files(JsonNode message, String room) {
    var files = new Attachments(spool, sender);
    for (JsonNode file : message.path("files")) {
      String id = text(file, "id");
      String name = text(file, "name").isBlank() ? text(file, "title") : text(file, "name");
      if (!name.isBlank()) {
        // Other links contain a password for the file.
        files.add(
            Ids.of(room, text(message, "ts"), id),
            Optional.ofNullable(uploads.get(id)),
            name,
            text(file, "permalink"));
      }
    }
    return files;
  }

  private Map<String, List<String>> reactions(JsonNode reactions) {
    Map<String, List<String>> found = new LinkedHashMap<>();
    for (JsonNode reaction : reactions) {
      Optional<String> picture = emoji.find(text(reaction, "name"));
      for (JsonNode user : reaction.path("users")) {
        Reactions.add(found, picture, people.of(user.asText()), spool);
      }
    }
    return found;
  }

  private static String text(JsonNode node, String field) {
    return node.path(field).asText("");
  }
}
