package dchat.node.recover;

import static dchat.chat.conversation.Conversations.LASTING_NAME;
import static dchat.node.recover.Salvage.cell;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toMap;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.command.ChatSyntax;
import dchat.chat.command.RequestIds;
import dchat.chat.conversation.Visibility;
import dchat.raft.cluster.NodeId;
import dchat.storage.ReadOnlyDatabase;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Reads the messages in a data folder that no node uses any more, oldest first. Reads a page at a
 * time, because they may not fit into memory. Skips damaged pages of the database.
 */
public final class LostMessages {
  private static final ObjectMapper JSON = new ObjectMapper();

  /** The ids of a page fit into one request. */
  static final int PAGE = 400;

  private static final String REPLY_TO =
      ", (SELECT q.id FROM chat_reference f JOIN %s q ON q.log_index = f.message WHERE f.log_index"
          + " = e.log_index) AS reply_to";

  private static final String IS_PRIVATE =
      "c.kind = 'private' OR " + Visibility.secret("e.log_index");

  /** Health notices and rounds are out of date by now, and nobody can post as their sender. */
  private static final String IS_NOTICE =
      "e.author = '"
          + ChatSyntax.CLUSTER_SENDER
          + "' AND (c.id < 0 AND e.id GLOB 'health-*' OR e.id GLOB 'page-*')";

  /** A direct message of a deleted account must not reach a later holder of its name. */
  private static final String AUTHOR =
      "coalesce((SELECT "
          + LASTING_NAME
          + " FROM chat_account a WHERE a.id = e.account AND c.id < 0), e.author)";

  /** Two copies may use an id for different accounts, but not in the same millisecond. */
  private static final String IDENTITIES =
      "(SELECT group_concat(a.id || '@' || a.created_at) FROM chat_account a WHERE a.id IN (%s))";

  /** CROSS JOIN makes SQLite follow the log's order, so that it needn't sort for each page. */
  private static final String MESSAGES =
      "SELECT e.log_index, e.id, "
          + AUTHOR
          + " AS user, e.account IS NOT NULL AS member, e.text, e.at,"
          + " CASE WHEN c.id >= 0 THEN c.name END AS room, CASE WHEN c.id < 0 THEN coalesce((SELECT"
          + " group_concat("
          + LASTING_NAME
          + " ORDER BY lower(a.name)) FROM chat_membership m JOIN chat_account"
          + " a ON a.id = m.account WHERE m.conversation = c.id AND a.id <> e.account), "
          + AUTHOR
          + ") END AS recipient, c.id AS room_id, "
          + IS_PRIVATE
          + " AS private, CASE WHEN "
          + IS_PRIVATE
          + " THEN (SELECT group_concat(a.name) FROM chat_membership m JOIN"
          + " chat_account a ON a.id = m.account WHERE m.conversation = c.id AND m.admitted = 1)"
          + " END AS readers, CASE WHEN c.id < 0 OR "
          + IS_PRIVATE
          + " THEN "
          + IDENTITIES.formatted(
              "SELECT account FROM chat_membership WHERE conversation = c.id AND (c.id < 0 OR"
                  + " admitted = 1)")
          + " END AS accounts, e.account%s"
          + " FROM chat_event e CROSS JOIN chat_conversation c ON c.id = e.conversation"
          + " WHERE c.state <> 'deleted' AND e.type = 'chat' AND e.text IS NOT NULL"
          + " AND NOT ("
          + IS_NOTICE
          + ")";

  private static final String THREAD =
      ", (SELECT r.id FROM chat_event r WHERE r.log_index = e.thread) AS thread,"
          + " e.thread_only IS NULL AS also_in_room";

  /** The same in a folder of 0.3.0 or earlier, which isn't migrated because it is only read. */
  private static final String OLDER_MESSAGES =
      "SELECT e.log_index, e.id, e.author AS user, e.account IS NOT NULL AS member, e.room,"
          + " e.text, e.at, NULL AS recipient, EXISTS (SELECT 1 FROM chat_hidden h WHERE h.name"
          + " = e.room AND h.room = r.created_index AND h.for_members = 1 AND e.log_index"
          + " BETWEEN h.first_index AND h.last_index) AS private, (SELECT group_concat(a.name)"
          + " FROM chat_room_member m JOIN chat_account a ON a.id = m.account WHERE m.room ="
          + " r.created_index) AS readers, "
          + IDENTITIES.formatted(
              "SELECT account FROM chat_room_member WHERE room = r.created_index")
          + " AS accounts, r.created_index AS room_id%s"
          + " FROM chat_event e CROSS JOIN chat_room r ON r.name = e.room AND e.log_index >"
          + " r.created_index WHERE e.type = 'chat' AND e.text IS NOT NULL";

  private static final String OLDER_DIRECT_MESSAGES =
      "SELECT e.log_index, e.id, (SELECT "
          + LASTING_NAME
          + " FROM chat_account a WHERE a.id = s.id) AS user, 1 AS member, "
          + LASTING_NAME
          + " AS recipient, e.text,"
          + " e.at, -1 AS room_id, "
          + IDENTITIES.formatted("e.sender, e.recipient")
          + " AS accounts, e.sender AS account%s"
          + " FROM chat_dm e CROSS JOIN chat_account s ON s.id = e.sender CROSS JOIN"
          + " chat_account a ON a.id = e.recipient WHERE e.type = 'dm' AND e.text <> ''";

  /** The original is recorded under its sender's id, a recovered copy under that of the name. */
  private static final String ACCEPTED_DIRECT =
      "SELECT 1 FROM chat_accepted WHERE id = ? UNION ALL"
          + " SELECT 1 FROM chat_accepted WHERE id = (SELECT "
          + RequestIds.directInSql("s.id", "?")
          + " FROM chat_account s WHERE lower(s.name) = lower(?) AND s.deleted_at IS NULL)";

  private final ReadOnlyDatabase chat;
  private final boolean hasConversations;
  private final boolean hasThreads;
  private final LongSummaryStatistics unreadable = new LongSummaryStatistics();
  private final LongSummaryStatistics unlinked = new LongSummaryStatistics();

  LostMessages(ReadOnlyDatabase chat) {
    this.chat = chat;
    hasConversations = chat.hasTable("chat_conversation");
    hasThreads = chat.hasTable("chat_thread");
  }

  /**
   * @param index its log index in this folder
   * @param account the author's id in this folder; 0 if it isn't known
   * @param where the room, or {@code @} and the recipients' names
   * @param room the id of the room; negative for a direct message
   * @param fields what the server needs to post it
   */
  record Message(
      long index,
      String id,
      String user,
      long account,
      String where,
      long room,
      String text,
      long atMillis,
      ObjectNode fields) {
    boolean isDirect() {
      return where.startsWith("@");
    }

    boolean isIn(Set<Long> rooms) {
      return rooms.contains(room);
    }

    /** Returns a short value that is the same for a copy of this message in another folder. */
    UUID fingerprint() {
      return UUID.nameUUIDFromBytes(String.join(" ", user, where, id).getBytes(UTF_8));
    }
  }

  /** Returns all readable messages in pages. */
  Iterable<List<Message>> pages() {
    return new Salvage<>(chat, this::where, this::single, Message::index).pages()::iterator;
  }

  /** Returns sentences about what couldn't be read so far. */
  List<String> damage() {
    return Stream.concat(
            describe("Messages, if there were any,", unreadable),
            describe("A message's quote or thread", unlinked))
        .toList();
  }

  private static Stream<String> describe(String what, LongSummaryStatistics indexes) {
    return indexes.getCount() == 0
        ? Stream.empty()
        : Stream.of(
            "%s can't be read at %d of the log indexes %d to %d."
                .formatted(what, indexes.getCount(), indexes.getMin(), indexes.getMax()));
  }

  /** Returns the messages with these log indexes, of which there may be a {@link #PAGE}. */
  List<Message> at(long... indexes) {
    String among =
        LongStream.of(indexes).mapToObj(Long::toString).collect(joining(",", "IN (", ")"));
    return Salvage.unlessDamaged(() -> where(among))
        .orElseGet(
            () -> LongStream.of(indexes).mapToObj(this::single).flatMap(List::stream).toList());
  }

  /** A message is worth having even if the one that it refers to is on a damaged page. */
  private List<Message> single(long index) {
    Optional<List<Message>> found = Salvage.unlessDamaged(() -> where("= " + index));
    if (found.isEmpty()) {
      found = Salvage.unlessDamaged(() -> where("= " + index, false));
      (found.isEmpty() ? unreadable : unlinked).accept(index);
    }
    return found.orElse(List.of());
  }

  private List<Message> where(String condition) {
    return where(condition, true);
  }

  /** Returns the first page of the messages whose log index meets a condition. */
  private List<Message> where(String condition, boolean withLinks) {
    String page = " AND e.log_index " + condition + " ORDER BY e.log_index LIMIT " + PAGE;
    return queries(withLinks)
        .flatMap(query -> chat.rows(query + page).stream())
        .map(LostMessages::message)
        .sorted(Comparator.comparingLong(Message::index))
        .limit(PAGE)
        .toList();
  }

  private Stream<String> queries(boolean withLinks) {
    UnaryOperator<String> replyTo = table -> withLinks ? REPLY_TO.formatted(table) : "";
    return hasConversations
        ? Stream.of(
            MESSAGES.formatted(
                replyTo.apply("chat_event") + (withLinks && hasThreads ? THREAD : "")))
        : Stream.of(
            OLDER_MESSAGES.formatted(replyTo.apply("chat_event")),
            OLDER_DIRECT_MESSAGES.formatted(replyTo.apply("chat_dm")));
  }

  /**
   * What the chat lacks of a folder.
   *
   * @param damage sentences about the parts of the folder that can't be read
   */
  public record Loss(long messages, List<String> damage) {}

  /**
   * Counts the messages in {@code folder} that the chat in {@code present} lacks. Those that were
   * deleted there, or have expired, don't count.
   */
  public static Loss countLacking(Path folder, Path present) {
    try (ReadOnlyDatabase lost = ReadOnlyDatabase.open(folder, "chat.db");
        ReadOnlyDatabase chat = ReadOnlyDatabase.open(present, "chat.db")) {
      var messages = new LostMessages(lost);
      Set<Long> restored = RestoredRooms.in(lost, () -> deletedRooms(chat));
      long lacking = 0;
      for (List<Message> page : messages.pages()) {
        lacking +=
            page.stream()
                .filter(message -> message.isIn(restored) || !isAccepted(message, chat))
                .count();
      }
      return new Loss(lacking, messages.damage());
    }
  }

  private static Map<Long, Long> deletedRooms(ReadOnlyDatabase chat) {
    return chat
        .rows("SELECT id, deleted_at FROM chat_conversation WHERE state = 'deleted'")
        .stream()
        .collect(toMap(row -> (Long) row.get("id"), row -> (Long) row.get("deleted_at")));
  }

  private static boolean isAccepted(Message message, ReadOnlyDatabase chat) {
    return !(message.isDirect()
            ? chat.rows(
                ACCEPTED_DIRECT,
                RequestIds.direct(message.account(), message.id()),
                message.id(),
                message.user())
            : chat.rows("SELECT 1 FROM chat_accepted WHERE id = ?", message.id()))
        .isEmpty();
  }

  /** Returns the node to which the folder belongs. A restored backup belongs to none. */
  static Optional<NodeId> ownerOf(Path folder) {
    try (ReadOnlyDatabase chat = ReadOnlyDatabase.open(folder, "chat.db")) {
      return chat.rows("SELECT node_id FROM node_identity WHERE node_id <> ''").stream()
          .map(row -> new NodeId((String) row.get("node_id")))
          .findFirst();
    }
  }

  /** Returns the name of the cluster that the databases in the folder belong to. */
  static Optional<String> clusterOf(Path folder) {
    try (ReadOnlyDatabase chat = ReadOnlyDatabase.open(folder, "chat.db")) {
      return chat.rows("SELECT cluster_name FROM node_identity").stream()
          .map(row -> (String) row.get("cluster_name"))
          .findFirst();
    }
  }

  private static Message message(Map<String, Object> row) {
    boolean isDirect = row.get("recipient") != null;
    ObjectNode fields = JSON.createObjectNode();
    String user = cell(row, "user", String.class);
    String where = cell(row, isDirect ? "recipient" : "room", String.class);
    String text = cell(row, "text", String.class);
    long at = cell(row, "at", Long.class);
    fields.put("user", user);
    fields.put("member", isTrue(row.get("member")));
    fields.put("private", isTrue(row.get("private")));
    fields.put(isDirect ? "to" : "room", where);
    fields.put("text", text);
    fields.put("at", at);
    if (row.get("reply_to") instanceof String answered) {
      fields.put("replyTo", answered);
    }
    if (row.get("thread") instanceof String root) {
      fields.put("thread", root).put("alsoInRoom", isTrue(row.get("also_in_room")));
    }
    if (isTrue(row.get("private")) && row.get("readers") instanceof String readers) {
      Stream.of(readers.split(",")).forEach(fields.putArray("readers")::add);
    }
    if (row.get("accounts") instanceof String accounts) {
      Stream.of(accounts.split(",")).forEach(fields.putArray("accounts")::add);
    }
    String shownReceiver = isDirect ? "@" + where : "#" + where;
    return new Message(
        (Long) row.get("log_index"),
        cell(row, "id", String.class),
        user,
        row.get("account") instanceof Long account && account > 0 ? account : 0,
        shownReceiver,
        (Long) row.get("room_id"),
        text,
        at,
        fields);
  }

  private static boolean isTrue(Object cell) {
    return cell instanceof Long number && number != 0;
  }
}
