package dchat.export;

import dchat.chat.attention.Subscriptions;
import dchat.chat.command.ChatSyntax;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** The channels and direct conversations of an export, with their members. */
final class Channels {
  private static final int MAX_GROUP_MEMBERS = 8;
  private static final int MAX_HEADER_CHARACTERS = 1_024;

  /** The columns of {@code export_message} that select a channel's messages. */
  record Source(long conversation, boolean isSecret) {}

  /**
   * @param name for URLs and references
   * @param title the room's name
   * @param members accounts
   */
  record Channel(
      Source source,
      String name,
      String title,
      String topic,
      boolean isPublic,
      boolean isArchived,
      Set<Long> members) {}

  /**
   * @param members user names. Notes to oneself have the same one twice
   */
  record Direct(Source source, List<String> members) {}

  private record Room(long id, String name, String topic, boolean isPublic, boolean isArchived) {}

  /** Mattermost creates these channels for each team, and adds its members to them. */
  private final Names names = new Names("town-square", "off-topic");

  private final Names titles = new Names();
  private final List<Channel> channels = new ArrayList<>();
  private final List<Direct> directs = new ArrayList<>();
  private final Map<Users.User, String> placeholders = new LinkedHashMap<>();
  private final BackupTables chat;
  private final Report report;

  private Channels(BackupTables chat, Report report) {
    this.chat = chat;
    this.report = report;
  }

  static Channels of(BackupTables chat, Users users, Report report)
      throws SQLException, IOException {
    var all = new Channels(chat, report);
    List<Room> rooms =
        chat.sql()
            .list(
                "SELECT id, name, "
                    + Selection.TOPIC
                    + ", kind = 'public', state = 'archived' FROM chat_conversation"
                    + " WHERE id >= 0 AND state <> 'deleted' ORDER BY id",
                row ->
                    new Room(
                        row.getLong(1),
                        row.getString(2),
                        row.getString(3),
                        row.getBoolean(4),
                        row.getBoolean(5)));
    all.addRooms(rooms);
    for (Room room : rooms) {
      all.addPrivatePeriod(room);
    }
    chat.each(
        "SELECT DISTINCT conversation FROM export_message WHERE conversation < 0 ORDER BY 1 DESC",
        row -> all.addDirect(row.getLong(1), users));
    all.addPlaceholders(users);
    return all;
  }

  /**
   * Depending on its version, Mattermost rejects an archive if a guest or an ordinary user has no
   * channel. Guests don't share a placeholder, because they would see each other there.
   */
  private void addPlaceholders(Users users) {
    String shared = names.similarTo("no-rooms");
    for (Users.User user : users.all()) {
      if (joinedBy(user).isEmpty()) {
        placeholders.put(user, user.isLimited() ? names.similarTo("no-rooms") : shared);
        report.add(Difference.USERS_WITHOUT_ROOMS, 1);
      }
    }
  }

  /** Returns the names of the empty private channels for users without rooms. */
  List<String> placeholders() {
    return placeholders.values().stream().distinct().toList();
  }

  /** Returns the names of a user's channels. */
  List<String> joinedBy(Users.User user) {
    return placeholders.containsKey(user)
        ? List.of(placeholders.get(user))
        : channels.stream()
            .filter(channel -> user.account().stream().anyMatch(channel.members()::contains))
            .map(Channel::name)
            .toList();
  }

  private void addRooms(List<Room> rooms) throws SQLException {
    // First, so that no renamed room gets the name of another one.
    Map<Room, String> kept = new HashMap<>();
    for (Room room : rooms) {
      titles.take(room.name());
      if (valid(room.name()).equals(room.name()) && names.take(room.name())) {
        kept.put(room, room.name());
      }
    }
    for (Room room : rooms) {
      String name = kept.containsKey(room) ? room.name() : names.similarTo(valid(room.name()));
      if (!name.equals(room.name())) {
        report.add(Difference.RENAMED_ROOMS, room.name() + " = " + name);
      }
      channels.add(
          new Channel(
              new Source(room.id(), false),
              name,
              ChatSyntax.isName(room.name()) ? room.name() : name,
              header(room),
              room.isPublic(),
              room.isArchived(),
              Set.copyOf(room.isPublic() ? joined(room.id()) : admitted(room.id()))));
    }
  }

  private String header(Room room) {
    String topic = room.topic();
    if (topic.codePointCount(0, topic.length()) <= MAX_HEADER_CHARACTERS) {
      return topic;
    }
    report.add(Difference.SHORTENED_TOPICS, room.name());
    return topic.substring(0, topic.offsetByCodePoints(0, MAX_HEADER_CHARACTERS));
  }

  private void addPrivatePeriod(Room room) throws SQLException {
    if (chat.sql()
        .exists(
            "SELECT 1 FROM export_message WHERE conversation = ? AND secret = 1 LIMIT 1",
            room.id())) {
      String name =
          addPrivate(
              new Source(room.id(), true),
              ChatSyntax.withEnding(room.name(), "-private"),
              "Messages from the time when " + room.name() + " was private",
              room.isArchived());
      report.add(Difference.PRIVATE_PERIODS, room.name() + " = " + name);
    }
  }

  private void addDirect(long conversation, Users users) throws SQLException {
    var source = new Source(conversation, false);
    List<String> members = admitted(conversation).stream().map(users::ofAccount).toList();
    if (members.size() > MAX_GROUP_MEMBERS) {
      String name = addPrivate(source, "group" + conversation, String.join(", ", members), false);
      report.add(Difference.LARGE_GROUPS, name);
    } else {
      directs.add(
          new Direct(
              source,
              members.size() == 1 ? List.of(members.getFirst(), members.getFirst()) : members));
    }
  }

  private String addPrivate(Source source, String wanted, String topic, boolean isArchived)
      throws SQLException {
    String title = titles.similarTo(wanted);
    String name = names.similarTo(valid(title));
    Set<Long> members = Set.copyOf(admitted(source.conversation()));
    channels.add(new Channel(source, name, title, topic, false, isArchived, members));
    return name;
  }

  private List<Long> admitted(long conversation) throws SQLException {
    return chat.sql()
        .list(
            "SELECT account FROM chat_membership WHERE conversation = ? AND admitted = 1"
                + " ORDER BY account",
            row -> row.getLong(1),
            conversation);
  }

  private List<Long> joined(long room) throws SQLException {
    return chat.sql()
        .list(
            "SELECT a.id FROM chat_conversation c, chat_account a WHERE c.id = ? AND "
                + Subscriptions.joined("a.id"),
            row -> row.getLong(1),
            room);
  }

  /** Older versions of Mattermost need a letter or a digit at both ends. */
  private static String valid(String name) {
    String whole =
        name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9_-]", "-").replaceFirst("^[_-]+", "");
    String plain = whole.substring(0, Math.min(whole.length(), 56)).replaceFirst("[_-]+$", "");
    return plain.length() >= 2 ? plain : "room" + (plain.isEmpty() ? "" : "-" + plain);
  }

  List<Channel> channels() {
    return channels;
  }

  List<Direct> directs() {
    return directs;
  }
}
