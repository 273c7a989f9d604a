package dchat.node.recover;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.command.RequestIds;
import dchat.raft.cluster.NodeId;
import dchat.storage.ReadOnlyDatabase;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Reads the messages in a data folder that no node uses any more, oldest first. Reads a page at a
 * time, because they may not fit into memory.
 */
public final class LostMessages {
  private static final ObjectMapper JSON = new ObjectMapper();

  /** The ids of a page fit into one request. */
  static final int PAGE = 400;

  private static final String REPLY_TO =
      " (SELECT q.id FROM chat_reference f JOIN %s q ON q.log_index = f.message WHERE f.log_index ="
          + " e.log_index) AS reply_to";

  /** CROSS JOIN makes SQLite follow the log's order, so that it needn't sort for each page. */
  private static final String MESSAGES =
      "SELECT e.log_index, e.id, e.author AS user, e.account IS NOT NULL AS member, e.text, e.at,"
          + " CASE WHEN c.id >= 0 THEN c.name END AS room, CASE WHEN c.id < 0 THEN coalesce((SELECT"
          + " group_concat(a.name ORDER BY lower(a.name)) FROM chat_membership m JOIN chat_account"
          + " a ON a.id = m.account WHERE m.conversation = c.id AND a.id <> e.account), e.author)"
          + " END AS recipient, c.kind = 'private' OR e.log_index BETWEEN c.private_from AND"
          + " c.private_until AS private, (SELECT group_concat(a.name) FROM chat_membership m JOIN"
          + " chat_account a ON a.id = m.account WHERE m.conversation = c.id AND m.admitted = 1) AS"
          + " readers,%s"
          + REPLY_TO.formatted("chat_event")
          + " FROM chat_event e CROSS JOIN chat_conversation c ON c.id = e.conversation"
          + " WHERE c.state <> 'deleted' AND e.type = 'chat' AND e.text IS NOT NULL";

  private static final String THREAD =
      " (SELECT r.id FROM chat_event r WHERE r.log_index = e.thread) AS thread,"
          + " e.thread_only IS NULL AS also_in_room,";

  /** The same in a folder of 0.3.0 or earlier, which isn't migrated because it is only read. */
  private static final List<String> OLDER_MESSAGES =
      List.of(
          "SELECT e.log_index, e.id, e.author AS user, e.account IS NOT NULL AS member, e.room,"
              + " e.text, e.at, NULL AS recipient, EXISTS (SELECT 1 FROM chat_hidden h WHERE h.name"
              + " = e.room AND h.room = r.created_index AND h.for_members = 1 AND e.log_index"
              + " BETWEEN h.first_index AND h.last_index) AS private, (SELECT group_concat(a.name)"
              + " FROM chat_room_member m JOIN chat_account a ON a.id = m.account WHERE m.room ="
              + " r.created_index) AS readers,"
              + REPLY_TO.formatted("chat_event")
              + " FROM chat_event e CROSS JOIN chat_room r ON r.name = e.room AND e.log_index >"
              + " r.created_index WHERE e.type = 'chat' AND e.text IS NOT NULL",
          "SELECT e.log_index, e.id, s.name AS user, 1 AS member, t.name AS recipient, e.text,"
              + " e.at,"
              + REPLY_TO.formatted("chat_dm")
              + " FROM chat_dm e CROSS JOIN chat_account s ON s.id = e.sender CROSS JOIN"
              + " chat_account t ON t.id = e.recipient WHERE e.type = 'dm' AND e.text <> ''");

  private LostMessages() {}

  /**
   * @param index its log index in this folder
   * @param where the room, or {@code @} and the recipients' names
   * @param fields what the server needs to post it
   */
  record Message(
      long index,
      String id,
      String user,
      String where,
      String text,
      long atMillis,
      ObjectNode fields) {
    boolean isDirect() {
      return where.startsWith("@");
    }

    /** Returns a short value that is the same for a copy of this message in another folder. */
    UUID fingerprint() {
      return UUID.nameUUIDFromBytes(String.join(" ", user, where, id).getBytes(UTF_8));
    }
  }

  /** Returns all messages in pages. */
  static Iterable<List<Message>> pagesIn(ReadOnlyDatabase chat) {
    return () ->
        Stream.iterate(
                pageAfter(chat, 0),
                page -> !page.isEmpty(),
                page -> pageAfter(chat, page.getLast().index()))
            .iterator();
  }

  private static List<Message> pageAfter(ReadOnlyDatabase chat, long index) {
    return where(chat, "> " + index);
  }

  /** Returns the messages with these log indexes, of which there may be a {@link #PAGE}. */
  static List<Message> at(ReadOnlyDatabase chat, long... indexes) {
    return where(
        chat, LongStream.of(indexes).mapToObj(Long::toString).collect(joining(",", "IN (", ")")));
  }

  /** Returns the first page of the messages whose log index meets a condition. */
  private static List<Message> where(ReadOnlyDatabase chat, String condition) {
    String page = " AND e.log_index " + condition + " ORDER BY e.log_index LIMIT " + PAGE;
    return queries(chat)
        .flatMap(query -> chat.rows(query + page).stream())
        .map(LostMessages::message)
        .sorted(Comparator.comparingLong(Message::index))
        .limit(PAGE)
        .toList();
  }

  private static Stream<String> queries(ReadOnlyDatabase chat) {
    return chat.hasTable("chat_conversation")
        ? Stream.of(MESSAGES.formatted(chat.hasTable("chat_thread") ? THREAD : ""))
        : OLDER_MESSAGES.stream();
  }

  /** Counts the messages in {@code folder} that the chat in {@code present} never accepted. */
  public static long countLacking(Path folder, Path present) {
    try (ReadOnlyDatabase chat = ReadOnlyDatabase.open(folder, "chat.db")) {
      chat.attach(present.resolve("chat.db"), "present");
      // The database counts, because a node has no memory to spare for all messages.
      String count =
          """
          SELECT count(*) AS lacking FROM (%s) lost WHERE NOT EXISTS
            (SELECT 1 FROM present.chat_accepted WHERE id = CASE WHEN recipient IS NULL THEN lost.id
              ELSE (SELECT %s FROM present.chat_account s
                WHERE lower(s.name) = lower(lost.user) AND s.deleted_at IS NULL) END)
          """;
      String directId = RequestIds.directInSql("s.id", "lost.id");
      return queries(chat)
          .mapToLong(
              query -> (Long) chat.rows(count.formatted(query, directId)).getFirst().get("lacking"))
          .sum();
    }
  }

  /** Returns the node to which the folder belongs. A restored backup belongs to none. */
  static Optional<NodeId> ownerOf(Path folder) {
    try (ReadOnlyDatabase chat = ReadOnlyDatabase.open(folder, "chat.db")) {
      return chat.rows("SELECT node_id FROM node_identity WHERE node_id <> ''").stream()
          .map(row -> new NodeId((String) row.get("node_id")))
          .findFirst();
    }
  }

  private static Message message(Map<String, Object> row) {
    boolean isDirect = row.get("recipient") != null;
    ObjectNode fields = JSON.createObjectNode();
    String user = (String) row.get("user");
    String where = (String) row.get(isDirect ? "recipient" : "room");
    String text = (String) row.get("text");
    long at = (Long) row.get("at");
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
    String shownReceiver = isDirect ? "@" + where : "#" + where;
    return new Message(
        (Long) row.get("log_index"), (String) row.get("id"), user, shownReceiver, text, at, fields);
  }

  private static boolean isTrue(Object cell) {
    return cell instanceof Long number && number != 0;
  }
}
