package dchat.client.exports;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dchat.client.unicode.Sanitizer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Mattermost's bulk export: an object per line, first teams and channels, then people, then posts
 * with their replies. The posts aren't in the order of their times.
 */
final class MattermostExport {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Archive archive;
  private final String file;
  private final People people;
  private final Spool spool;
  private final Optional<String> sender;
  private final EmojiNames emoji = new EmojiNames();
  private final Map<String, JsonNode> channels = new LinkedHashMap<>();
  private final Map<String, List<String>> members = new HashMap<>();
  private final Map<String, Spool.Contents> rooms = new HashMap<>();

  MattermostExport(
      Archive archive, String file, People people, Spool spool, Optional<String> sender) {
    this.sender = sender;
    this.archive = archive;
    this.file = file;
    this.people = people;
    this.spool = spool;
  }

  void read() throws IOException {
    try (var lines =
        new BufferedReader(
            new InputStreamReader(archive.open(file), StandardCharsets.UTF_8), 1 << 16)) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        if (line.isBlank()) {
          continue;
        }
        try {
          JsonNode object = JSON.readTree(line);
          read(object, object.path(text(object, "type")));
        } catch (JacksonException e) {
          spool.omit(Omitted.DAMAGED, 1);
        }
      }
    }
    addRooms();
  }

  private void read(JsonNode line, JsonNode content) throws IOException {
    switch (text(line, "type")) {
      case "channel" -> channels.put(key(content, "name"), content);
      case "user" -> {
        String name = text(content, "username");
        people.add(
            name,
            List.of(name),
            content.path("delete_at").asLong() > 0,
            text(content, "first_name") + " " + text(content, "last_name"));
        for (JsonNode team : content.path("teams")) {
          for (JsonNode channel : team.path("channels")) {
            members
                .computeIfAbsent(
                    text(team, "name") + '/' + text(channel, "name"), c -> new ArrayList<>())
                .add(name);
          }
        }
      }
      case "post" -> {
        addRooms();
        Spool.Contents room = rooms.get(key(content, "channel"));
        if (room == null) {
          spool.omit(Omitted.DELETED_ROOMS, rooms.containsKey(key(content, "channel")) ? 0 : 1);
          rooms.put(key(content, "channel"), null);
        } else {
          add(room, content);
        }
      }
      case "direct_post" ->
          spool.omit(Omitted.DIRECT_MESSAGES, 1L + content.path("replies").size());
      default -> {}
    }
  }

  private static String key(JsonNode content, String channel) {
    return text(content, "team") + '/' + text(content, channel);
  }

  /** Who can see them is known only when all people have been read. */
  private void addRooms() {
    Set<String> taken = new HashSet<>();
    channels.forEach(
        (key, channel) -> {
          String name = text(channel, "name");
          String title = text(channel, "display_name");
          String room = People.unique(People.valid(name, "room"), taken);
          taken.add(room.toLowerCase(Locale.ROOT));
          String topic = text(channel, "header");
          String about = topic.isBlank() ? text(channel, "purpose") : topic;
          boolean isSimilar =
              People.valid(title, "").replace('.', '-').equalsIgnoreCase(name) || title.isBlank();
          rooms.put(
              key,
              spool.add(
                  new Room(
                      Ids.of("mattermost", key.replace('/', '.')),
                      room,
                      Topics.of(isSimilar ? "" : title, emoji.inText(about)),
                      text(channel, "type").equals("O")
                          ? Optional.empty()
                          : Optional.of(accounts(key)))));
        });
    channels.clear();
  }

  private List<String> accounts(String channel) {
    return members.getOrDefault(channel, List.of()).stream()
        .flatMap(name -> people.of(name).account().stream())
        .toList();
  }

  private void add(Spool.Contents room, JsonNode post) throws IOException {
    String id = id(room.room(), post);
    add(room, post, id, Optional.empty());
    for (JsonNode reply : post.path("replies")) {
      add(room, reply, id(room.room(), reply), Optional.of(id));
    }
  }

  /** Posts have no ids in the export. */
  private static String id(Room room, JsonNode post) {
    // Programs may post several messages within a millisecond, and never edit them.
    boolean byProgram = post.path("props").path("from_webhook").asText("").equals("true");
    String key = text(post, "user") + '.' + text(post, "create_at");
    return Ids.of(room.id(), byProgram ? key + '.' + text(post, "message") : key);
  }

  private void add(Spool.Contents room, JsonNode post, String id, Optional<String> replyTo)
      throws IOException {
    if (text(post, "type").startsWith("system_")) {
      spool.omit(Omitted.NOTICES, 1);
      return;
    }
    Attachments files = files(post);
    String text = Sanitizer.sendable(files.in(text(post)));
    long at = post.path("create_at").asLong();
    if (text.isBlank() || at <= 0) {
      spool.omit(Omitted.EMPTY, 1);
      return;
    }
    String program = text(post.path("props"), "override_username");
    room.add(
        new Message(
            id,
            program.isEmpty()
                ? people.of(text(post, "user"))
                : people.of("bot " + program, program),
            text,
            at * 1_000,
            post.path("edit_at").asLong(),
            replyTo,
            post.path("is_pinned").asBoolean(),
            reactions(post.path("reactions")),
            files.found()));
  }

  private String text(JsonNode post) {
    List<String> parts = new ArrayList<>();
    parts.add(emoji.inText(text(post, "message")));
    for (JsonNode attachment : post.path("props").path("attachments")) {
      String body = (text(attachment, "title") + "\n" + text(attachment, "text")).strip();
      parts.add(emoji.inText(text(attachment, "pretext")));
      parts.add(emoji.inText(body.isEmpty() ? text(attachment, "fallback") : body));
      attachment.path("fields").forEach(field -> parts.add(emoji.inText(Fields.line(field))));
    }
    parts.removeIf(String::isBlank);
    return String.join("\n", parts);
  }

  private Attachments files(JsonNode post) {
    var files = new Attachments(spool, sender);
    String folder = file.substring(0, file.lastIndexOf('/') + 1);
    for (JsonNode attachment : post.path("attachments")) {
      String path = Archive.normal(text(attachment, "path"));
      files.add(
          Ids.of("mattermost", path),
          Stream.of(folder + "data/" + path, folder + path).filter(archive::has).findFirst(),
          path.substring(path.lastIndexOf('/') + 1),
          "");
    }
    return files;
  }

  private Map<String, List<String>> reactions(JsonNode reactions) {
    Map<String, List<String>> found = new LinkedHashMap<>();
    for (JsonNode reaction : reactions) {
      Reactions.add(
          found,
          emoji.find(text(reaction, "emoji_name")),
          people.of(text(reaction, "user")),
          spool);
    }
    return found;
  }

  private static String text(JsonNode node, String field) {
    return node.path(field).asText("");
  }
}
