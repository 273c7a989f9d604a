package dchat.client.importer.exports;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dchat.client.tui.text.Emoji;
import dchat.client.unicode.Sanitizer;
import dchat.io.ByteOrderMark;
import dchat.slack.SlackContent;
import dchat.slack.SlackReader;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Mattermost's bulk export: an object per line, first teams and channels, then people, then posts
 * with their replies. The posts aren't in the order of their times.
 *
 * <p>{@code dchat export} also writes this format, and adds what it can't express in fields named
 * {@code dchat}.
 */
final class MattermostExport {
  private static final long MAX_MILLIS = Long.MAX_VALUE / 1_000;

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Pattern CHANNEL_LINK = Pattern.compile("(?<![\\w~/])~([\\w-]*[a-z0-9])");

  private final Archive archive;
  private final String file;
  private final People people;
  private final Spool spool;
  private final Optional<String> sender;
  private final EmojiNames emoji = new EmojiNames();
  private final Map<String, JsonNode> channels = new LinkedHashMap<>();
  private final MattermostTeams teams;
  private final Directs directs;
  private final SlackReader slack = new SlackReader(emoji::find);
  private final UsedIds ids = new UsedIds();
  private final Map<String, Spool.Contents> rooms = new HashMap<>();
  private final Map<String, String> links = new HashMap<>();

  /** Whether DChat has written the export. Then names and texts need no conversion. */
  private boolean isOwn;

  private String lastRoot = "";

  MattermostExport(
      Archive archive,
      String file,
      People people,
      Readers readers,
      Spool spool,
      Optional<String> sender) {
    this.sender = sender;
    this.archive = archive;
    this.file = file;
    this.people = people;
    this.spool = spool;
    teams = new MattermostTeams(people, readers);
    directs = new Directs("mattermost", people, spool);
  }

  /** Reads the file twice, because other programs than Mattermost may write users after posts. */
  void read() throws IOException {
    each(this::readList);
    addRooms();
    each(this::readPost);
  }

  private interface Line {
    void read(String line) throws IOException;
  }

  private void each(Line reader) throws IOException {
    archive.readText(
        file,
        text -> {
          var lines = new BufferedReader(text, 1 << 16);
          for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            if (!line.isBlank()) {
              // The file may have been joined from several.
              reader.read(ByteOrderMark.strip(line));
            }
          }
          return true;
        });
  }

  private static Optional<JsonNode> parsed(String line) {
    try {
      return Optional.of(JSON.readTree(line));
    } catch (JacksonException e) {
      return Optional.empty();
    }
  }

  private void readList(String line) {
    if (line.startsWith("{\"type\":\"post\"") || line.startsWith("{\"type\":\"direct_post\"")) {
      return;
    }
    Optional<JsonNode> object = parsed(line);
    if (object.isEmpty()) {
      teams.addDamagedLine();
      return;
    }
    String type = text(object.get(), "type");
    JsonNode content = object.get().path(type);
    spool.omit(Omitted.PROFILES, content.has("notify_props") ? 1 : 0);
    switch (type) {
      case "version" -> isOwn = text(object.get().path("info"), "generator").equals("dchat");
      case "team" -> teams.addTeam(content);
      case "user" -> teams.addUser(content, own(content, "id").orElse(text(content, "email")));
      case "channel" ->
          channels.merge(
              key(content, "name"),
              content,
              (one, other) -> text(one, "type").equals("O") ? other : one);
      case "direct_channel" ->
          spool.omit(Omitted.TOPICS, text(content, "header").isBlank() ? 0 : 1);
      case "post", "direct_post" -> {}
      default -> spool.omit(Omitted.OTHER_ENTRIES, 1);
    }
  }

  private void readPost(String line) throws IOException {
    Optional<JsonNode> object = parsed(line);
    if (object.isEmpty()) {
      spool.omit(Omitted.DAMAGED, 1);
      return;
    }
    String type = text(object.get(), "type");
    JsonNode post = object.get().path(type);
    long messages = 1L + post.path("replies").size();
    if (type.equals("direct_post")) {
      Optional<Directs.Direct> direct =
          directs.of(post.path("channel_members").valueStream().map(JsonNode::asText).toList());
      if (direct.isPresent()) {
        addThread(new Destination(direct.get().id(), true, direct.get()::add), post);
      } else {
        spool.omit(Omitted.UNKNOWN_PARTICIPANTS, messages);
      }
    } else if (type.equals("post") && rooms.containsKey(key(post, "channel"))) {
      addThread(Destination.of(rooms.get(key(post, "channel"))), post);
    } else if (type.equals("post")) {
      spool.omit(Omitted.UNKNOWN_CHANNELS, messages);
    }
  }

  /** Returns an extra field, unless another program has written the export. */
  private Optional<String> own(JsonNode object, String field) {
    return isOwn
        ? Optional.ofNullable(object.path("dchat").get(field)).map(JsonNode::asText)
        : Optional.empty();
  }

  private boolean hasOwnFlag(JsonNode object, String field) {
    return own(object, field).filter("true"::equals).isPresent();
  }

  private static String key(JsonNode content, String channel) {
    return text(content, "team") + '/' + text(content, channel);
  }

  private void addRooms() {
    channels.values().removeIf(channel -> hasOwnFlag(channel, "placeholder"));
    Set<String> taken = new HashSet<>();
    for (JsonNode channel : channels.values()) {
      String key = key(channel, "name");
      String shown = text(channel, "display_name");
      String name = People.unique(isOwn ? People.valid(shown, "room") : name(channel), taken);
      taken.add(name.toLowerCase(Locale.ROOT));
      String title = shown.replace(' ', '-').equalsIgnoreCase(name) ? "" : shown;
      String source = own(channel, "id").map("dchat."::concat).orElse(key.replace('/', '.'));
      String id = ids.unique(Ids.of("mattermost", source));
      String topic = isOwn ? Sanitizer.sendable(text(channel, "header")) : topic(title, channel);
      var room = new Room(id, name, text(channel, "team"), topic, teams.readers(channel));
      boolean isArchived = channel.path("deleted_at").asLong() > 0;
      rooms.put(key, spool.add(room.with(title, teams.joined(channel), isArchived)));
      // A link must not reveal a private channel's new name. Direct messages have no team.
      if (text(channel, "type").equals("O")) {
        links.put(key, "#" + name);
      }
      String url = text(channel, "name");
      links.merge(
          "/" + url, room.members().isEmpty() ? "#" + name : "~" + url, (a, b) -> "~" + url);
    }
  }

  /** Prefers the display name, because the name in a channel's URL may be random or stale. */
  private static String name(JsonNode channel) {
    String url = People.valid(text(channel, "name"), "room");
    String shown = text(channel, "display_name").toLowerCase(Locale.ROOT).replace(" - ", "-");
    boolean losesLetters =
        shown
            .codePoints()
            .filter(Character::isLetter)
            .anyMatch(letter -> People.valid(Character.toString(letter), "").isEmpty());
    return losesLetters ? url : People.valid(shown, url);
  }

  private String topic(String title, JsonNode channel) {
    String about = join(" · ", text(channel, "header"), text(channel, "purpose"));
    String topic = Topics.of(title, emoji.inText(about));
    spool.omit(Omitted.TOPICS, topic.codePoints().count() > Topics.LONGEST ? 1 : 0);
    return topic;
  }

  private void addThread(Destination room, JsonNode post) throws IOException {
    String team = text(post, "team");
    // A very long thread has several lines.
    String root =
        hasOwnFlag(post, "repeated") && id(room, post).equals(lastRoot)
            ? lastRoot
            : add(room, team, post, Optional.empty(), 0).orElseGet(() -> id(room, post));
    lastRoot = root;
    // Messages are imported by time, and a reply that came before its root would lose the thread.
    long rootMillis = post.path("create_at").asLong();
    for (JsonNode reply : post.path("replies")) {
      boolean alsoInRoom = hasOwnFlag(reply, "also_in_room");
      add(room, team, reply, Optional.of(new Message.InThread(root, alsoInRoom)), rootMillis);
    }
  }

  private Optional<String> ownId(Destination room, JsonNode post, String field) {
    return own(post, field).map(id -> Ids.of(room.id(), id));
  }

  private String id(Destination room, JsonNode post) {
    return ownId(room, post, "id").orElseGet(() -> derivedId(room, post));
  }

  /** Mattermost's posts have no ids in the export. */
  private static String derivedId(Destination room, JsonNode post) {
    // Programs may post several messages within a millisecond, and never edit them.
    boolean byProgram = post.path("props").path("from_webhook").asText("").equals("true");
    String key = text(post, "user") + '.' + text(post, "create_at");
    return Ids.of(room.id(), byProgram ? key + '.' + text(post, "message") : key);
  }

  /** Returns the id, or empty if the post is left out. */
  private Optional<String> add(
      Destination room,
      String team,
      JsonNode post,
      Optional<Message.InThread> thread,
      long notBefore)
      throws IOException {
    spool.omit(Omitted.SAVED, post.path("flagged_by").size());
    boolean isNotice = text(post, "type").startsWith("system_");
    if (isNotice || text(post, "type").equals("burn_on_read")) {
      spool.omit(isNotice ? Omitted.NOTICES : Omitted.BURN_ON_READ, 1);
      return Optional.empty();
    }
    Attachments files = files(post);
    String text = Sanitizer.sendable(files.in(message(post, team)));
    long at = post.path("create_at").asLong();
    if (text.isBlank() || at <= 0 || at > MAX_MILLIS) {
      spool.omit(Omitted.EMPTY, 1);
      return Optional.empty();
    }
    String id = ids.unique(id(room, post));
    String program = text(post.path("props"), "override_username");
    room.sink()
        .add(
            new Message(
                id,
                program.isEmpty()
                    ? room.author(people, text(post, "user"))
                    : people.of("bot " + program, program),
                text,
                (notBefore > MAX_MILLIS ? at : Math.max(at, notBefore)) * 1_000,
                post.path("edit_at").asLong(),
                thread,
                ownId(room, post, "quotes"),
                post.path("is_pinned").asBoolean(),
                reactions(post.path("reactions"), room),
                files.found()),
            text(post, "user"));
    return Optional.of(id);
  }

  private String message(JsonNode post, String team) {
    if (isOwn) {
      return text(post, "message");
    }
    // Webhooks of Mattermost take the attachments of Slack.
    SlackContent attached =
        slack.read(
            JSON.createObjectNode().set("attachments", post.path("props").get("attachments")));
    spool.omit(Omitted.INTERACTIVE, attached.notShown());
    String text = join("\n", emoji.inText(text(post, "message")), attached.text());
    return text.contains("~") ? Emoji.written(text, words -> withLinks(words, team)) : text;
  }

  private String withLinks(String words, String team) {
    return CHANNEL_LINK
        .matcher(words)
        .replaceAll(link -> links.getOrDefault(team + '/' + link.group(1), link.group()));
  }

  private static String join(String separator, String... parts) {
    return Stream.of(parts).filter(part -> !part.isBlank()).collect(Collectors.joining(separator));
  }

  private Attachments files(JsonNode post) {
    var files = new Attachments(archive, spool, sender);
    String folder = file.substring(0, file.lastIndexOf('/') + 1);
    for (JsonNode attachment : post.path("attachments")) {
      String path = Archive.normal(text(attachment, "path"));
      files.add(
          ids.unique(Ids.of("mattermost", path)),
          Stream.of(folder + "data/" + path, folder + path).filter(archive::has).findFirst(),
          path.substring(path.lastIndexOf('/') + 1),
          "");
    }
    return files;
  }

  private Map<String, List<String>> reactions(JsonNode reactions, Destination room) {
    Map<String, List<String>> found = new LinkedHashMap<>();
    for (JsonNode reaction : reactions) {
      Reactions.add(
          found,
          own(reaction, "emoji").or(() -> emoji.find(text(reaction, "emoji_name"))),
          room.author(people, text(reaction, "user")),
          spool);
    }
    return found;
  }

  private static String text(JsonNode node, String field) {
    return node.path(field).asText("");
  }
}
