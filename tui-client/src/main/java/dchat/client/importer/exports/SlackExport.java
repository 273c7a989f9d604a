package dchat.client.importer.exports;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.client.importer.exports.SlackConversation.Kind;
import dchat.client.unicode.Sanitizer;
import dchat.slack.SlackContent;
import dchat.slack.SlackNames;
import dchat.slack.SlackReader;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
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

  /** Replies that were also sent to the channel, as Slack calls them now and did at first. */
  private static final Set<String> BROADCASTS = Set.of("thread_broadcast", "reply_broadcast");

  private static final Pattern UPLOAD =
      Pattern.compile("(?:__uploads/|/attachments/)(F[A-Z0-9]+)[-/][^/]+$");

  private static final BigDecimal MAX_SECONDS = BigDecimal.valueOf(Long.MAX_VALUE / 1_000_000);

  private final Archive archive;
  private final People people;
  private final Readers readers;
  private final Spool spool;
  private final Optional<String> sender;
  private final SlackFiles json;
  private final Directs directs;
  private final EmojiNames emoji = new EmojiNames();

  /** The names of the rooms by Slack's ids. */
  private final Map<String, String> names = new HashMap<>();

  private final Set<String> privateIds = new HashSet<>();

  /** Slack exports only links to files, but other programs add the files by their ids. */
  private final Map<String, String> uploads = new HashMap<>();

  SlackExport(
      Archive archive, People people, Readers readers, Spool spool, Optional<String> sender) {
    this.archive = archive;
    this.people = people;
    this.readers = readers;
    this.spool = spool;
    this.sender = sender;
    json = new SlackFiles(archive, spool);
    directs = new Directs("slack", people, spool);
  }

  /**
   * A channel with the files of all its entries. Several workspaces may list it.
   *
   * @param entry the most restricted one
   */
  private record Channel(
      SlackConversation entry, Optional<List<String>> members, List<String> days) {}

  /** Resolves the mentions in one channel. Slack hides the names of other private channels. */
  private final class Mentions implements SlackNames {
    private final String channel;

    Mentions(String channel) {
      this.channel = channel;
    }

    @Override
    public String user(String id, String label) {
      return people.of(id, label).name();
    }

    @Override
    public String channel(String id, String label) {
      if (privateIds.contains(id) && !id.equals(channel)) {
        return label.isEmpty() ? "private-channel" : label;
      }
      return names.getOrDefault(id, SlackNames.super.channel(id, label));
    }

    @Override
    public Optional<String> emoji(String name) {
      return emoji.find(name);
    }
  }

  /**
   * @param root the export's top folder, empty or ending with a slash
   */
  void read(String root) throws IOException {
    List<String> paths = new ArrayList<>();
    for (String file : archive.names()) {
      Matcher upload = UPLOAD.matcher(file);
      if (upload.find()) {
        uploads.put(upload.group(1), file);
      } else if (file.startsWith(root) && file.endsWith(".json")) {
        paths.add(file.substring(root.length()));
      }
    }
    var workspaces = new SlackWorkspaces(json, people, root);
    for (Channel channel : channels(workspaces.read(paths))) {
      if (channel.entry().kind() == Kind.DIRECT) {
        readDirect(channel);
      } else {
        readRoom(channel);
      }
    }
    count(workspaces.unassigned(), Omitted.UNKNOWN_CHANNELS);
  }

  private List<Channel> channels(List<SlackConversation> conversations) throws IOException {
    Map<String, List<SlackConversation>> byId = new LinkedHashMap<>();
    conversations.forEach(
        each -> byId.computeIfAbsent(each.id(), id -> new ArrayList<>()).add(each));
    List<Channel> channels = new ArrayList<>();
    Set<String> taken = new HashSet<>();
    for (List<SlackConversation> entries : byId.values()) {
      SlackConversation entry =
          Collections.min(entries, Comparator.comparing(SlackConversation::kind));
      List<String> days = entries.stream().flatMap(each -> each.days().stream()).toList();
      if (entry.kind() == Kind.DIRECT) {
        channels.add(new Channel(entry, Optional.empty(), days));
        continue;
      }
      String otherwise = People.valid("room-" + People.valid(entry.id(), "1"), "room");
      String name = People.unique(People.valid(entry.name(), otherwise), taken);
      taken.add(name.toLowerCase(Locale.ROOT));
      names.put(entry.id(), name);
      Optional<List<String>> members =
          entry.kind() == Kind.PUBLIC
              ? readers.ofPublic(entry.team(), entry.members())
              : Optional.of(readers.ofPrivate(entry.members()));
      if (entry.kind() == Kind.PRIVATE) {
        privateIds.add(entry.id());
      }
      channels.add(new Channel(entry, members, days));
    }
    return channels;
  }

  private void count(List<String> days, Omitted why) throws IOException {
    for (String day : days) {
      json.each(day, message -> spool.omit(why, 1));
    }
  }

  private void readDirect(Channel channel) throws IOException {
    Optional<Directs.Direct> direct =
        channel.days().isEmpty() ? Optional.empty() : directs.of(channel.entry().members());
    if (direct.isPresent()) {
      read(
          channel, new Destination(Ids.of("slack", channel.entry().id()), true, direct.get()::add));
    } else {
      count(channel.days(), Omitted.UNKNOWN_PARTICIPANTS);
    }
  }

  private void readRoom(Channel channel) throws IOException {
    SlackConversation entry = channel.entry();
    var texts = new SlackReader(new Mentions(entry.id()));
    String name = names.get(entry.id());
    String title = entry.name().equalsIgnoreCase(name) ? "" : entry.name();
    String topic = text(entry.json().path("topic"), "value");
    var room =
        new Room(
            Ids.of("slack", entry.id()),
            name,
            entry.team().name(),
            Topics.of(
                title,
                texts.plain(topic.isBlank() ? text(entry.json().path("purpose"), "value") : topic)),
            channel.members());
    Optional<List<String>> joined =
        entry.json().path("members").isArray()
            ? Optional.of(people.accounts(entry.members()))
            : Optional.empty();
    boolean isArchived = entry.json().path("is_archived").asBoolean();
    read(channel, Destination.of(spool.add(room.with(title, joined, isArchived))));
  }

  private void read(Channel channel, Destination room) throws IOException {
    SlackConversation entry = channel.entry();
    var texts = new SlackReader(new Mentions(entry.id()));
    Set<String> pinned = new HashSet<>();
    entry.json().path("pins").forEach(pin -> pinned.add(text(pin, "id")));
    var ids = new UsedIds();
    for (String day : channel.days()) {
      json.each(
          day,
          message -> {
            Optional<Message> converted = message(message, room, pinned, texts, ids);
            if (converted.isPresent()) {
              room.sink().add(converted.get(), text(message, "user"));
            }
          });
    }
  }

  private Optional<Message> message(
      JsonNode message, Destination room, Set<String> pinned, SlackReader texts, UsedIds ids) {
    String subtype = text(message, "subtype");
    if (NOTICES.contains(subtype) || message.path("hidden").asBoolean()) {
      spool.omit(Omitted.NOTICES, 1);
      return Optional.empty();
    }
    if (!ids.add(identity(message))) {
      spool.omit(Omitted.DUPLICATES, 1);
      return Optional.empty();
    }
    OptionalLong at = micros(message.path("ts"));
    Attachments files = files(message, room.id(), ids);
    SlackContent content = texts.readWithoutPreviews(message);
    String text = Sanitizer.sendable(files.in(content.text()));
    // A note alone is only worth a message as a root. Otherwise the first reply would become that.
    boolean isRoot = at.equals(micros(message.path("thread_ts")));
    boolean isOnlyNote = files.areAllWithheld() && Sanitizer.sendable(content.text()).isBlank();
    if (at.isEmpty() || text.isBlank() || isOnlyNote && !isRoot) {
      spool.omit(Omitted.EMPTY, 1);
      return Optional.empty();
    }
    spool.omit(Omitted.INTERACTIVE, content.notShown());
    spool.omit(Omitted.PREVIEWS, content.previews());
    return Optional.of(
        new Message(
            ids.unique(id(room.id(), at.getAsLong())),
            author(message, room),
            text,
            at.getAsLong(),
            micros(message.path("edited").path("ts")).orElse(0) / 1_000,
            thread(message, room.id()),
            Optional.empty(),
            !message.path("pinned_to").isEmpty() || pinned.contains(text(message, "ts")),
            reactions(message.path("reactions"), room),
            files.found()));
  }

  private static Optional<Message.InThread> thread(JsonNode message, String room) {
    OptionalLong root = micros(message.path("thread_ts"));
    if (root.isEmpty() || root.equals(micros(message.path("ts")))) {
      return Optional.empty();
    }
    boolean alsoInRoom = BROADCASTS.contains(text(message, "subtype"));
    return Optional.of(new Message.InThread(id(room, root.getAsLong()), alsoInRoom));
  }

  /**
   * Exports may have a message twice, such as a reply that was also sent to the channel. Those of
   * other programs may have different messages with the same time.
   */
  private static String identity(JsonNode message) {
    String text = text(message, "text");
    String content =
        text.isEmpty()
            ? List.of(message.path("blocks"), message.path("attachments"), message.path("files"))
                .toString()
            : text;
    return String.join(" ", text(message, "ts"), text(message, "user"), content);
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

  private People.Author author(JsonNode message, Destination room) {
    JsonNode profile = message.path("user_profile");
    String bot = text(message, "username") + text(message.path("bot_profile"), "name");
    String user =
        message.hasNonNull("user") ? text(message, "user") : text(message.path("comment"), "user");
    return user.isEmpty() || text(message, "subtype").equals("bot_message") && !bot.isEmpty()
        ? people.of(
            "bot " + bot + text(message, "bot_id"),
            text(message, "username"),
            text(message.path("bot_profile"), "name"),
            text(message, "bot_id"))
        : room.author(people, user, text(profile, "display_name"), text(profile, "name"));
  }

  /** Somebody may have shared one file in several messages, but here it belongs to a single one. */
  private Attachments files(JsonNode message, String room, UsedIds ids) {
    var files = new Attachments(archive, spool, sender);
    for (JsonNode file : message.path("files")) {
      String id = text(file, "id");
      String name = text(file, "name").isBlank() ? text(file, "title") : text(file, "name");
      if (name.isBlank()) {
        files.addWithheld();
      } else {
        // Other links contain a password for the file.
        files.add(
            ids.unique(Ids.of(room, text(message, "ts"), id)),
            Optional.ofNullable(uploads.get(id)),
            name,
            text(file, "permalink"));
      }
    }
    return files;
  }

  private Map<String, List<String>> reactions(JsonNode reactions, Destination room) {
    Map<String, List<String>> found = new LinkedHashMap<>();
    for (JsonNode reaction : reactions) {
      Optional<String> picture = emoji.find(text(reaction, "name"));
      for (JsonNode user : reaction.path("users")) {
        Reactions.add(found, picture, room.author(people, user.asText()), spool);
      }
    }
    return found;
  }

  private static String text(JsonNode node, String field) {
    return node.path(field).asText("");
  }
}
