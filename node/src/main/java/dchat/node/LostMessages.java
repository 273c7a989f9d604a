package dchat.node;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.command.RequestIds;
import dchat.raft.cluster.NodeId;
import dchat.storage.ReadOnlyDatabase;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the messages in a data folder that no node uses any more, oldest first. */
final class LostMessages {
  private static final ObjectMapper JSON = new ObjectMapper();

  private static final String IN_ROOMS =
      "SELECT e.log_index, e.id, e.author AS user, e.account IS NOT NULL AS member, e.room, e.text,"
          + " e.at, EXISTS (SELECT 1 FROM chat_hidden h WHERE h.name = e.room"
          + " AND h.room = r.created_index AND h.for_members = 1"
          + " AND e.log_index BETWEEN h.first_index AND h.last_index) AS private,"
          + " (SELECT group_concat(a.name) FROM chat_room_member m JOIN chat_account a"
          + " ON a.id = m.account WHERE m.room = r.created_index) AS readers,"
          + " (SELECT q.id FROM chat_reference f JOIN chat_event q ON q.log_index = f.message"
          + " WHERE f.log_index = e.log_index) AS reply_to"
          + " FROM chat_event e JOIN chat_room r ON r.name = e.room AND e.log_index >"
          + " r.created_index WHERE e.type = 'chat' AND e.text IS NOT NULL ORDER BY e.log_index";

  private static final String DIRECT =
      "SELECT d.log_index, d.id, s.name AS user, 1 AS member, t.name AS \"to\", d.text, d.at,"
          + " (SELECT q.id FROM chat_reference f JOIN chat_dm q ON q.log_index = f.message"
          + " WHERE f.log_index = d.log_index) AS reply_to"
          + " FROM chat_dm d JOIN chat_account s ON s.id = d.sender JOIN chat_account t"
          + " ON t.id = d.recipient WHERE d.type = 'dm' AND d.text <> '' ORDER BY d.log_index";

  private LostMessages() {}

  /**
   * @param index its log index in this folder
   * @param where the room, or {@code @} and the recipient's name
   * @param fields what the server needs to post it
   */
  record Message(
      long index,
      String id,
      String user,
      String where,
      String text,
      long atMillis,
      ObjectNode fields) {}

  static List<Message> in(Path folder) {
    try (ReadOnlyDatabase chat = ReadOnlyDatabase.open(folder, "chat.db")) {
      return Stream.concat(
              chat.rows(IN_ROOMS).stream().map(row -> message(row, "room")),
              chat.rows(DIRECT).stream().map(row -> message(row, "to")))
          .toList();
    }
  }

  /** Counts the messages in {@code folder} that the chat in {@code present} never accepted. */
  static long countLacking(Path folder, Path present) {
    try (ReadOnlyDatabase chat = ReadOnlyDatabase.open(folder, "chat.db")) {
      chat.attach(present.resolve("chat.db"), "present");
      // The database counts, because a node has no memory to spare for all messages.
      String count =
          """
          SELECT (SELECT count(*) FROM (%s) lost WHERE NOT EXISTS
                   (SELECT 1 FROM present.chat_accepted a WHERE a.id = lost.id))
               + (SELECT count(*) FROM (%s) lost WHERE NOT EXISTS
                   (SELECT 1 FROM present.chat_account s JOIN present.chat_accepted a
                     ON a.id = %s
                     WHERE lower(s.name) = lower(lost.user) AND s.deleted_at IS NULL)) AS lacking
          """;
      String directId = RequestIds.directInSql("s.id", "lost.id");
      return (Long)
          chat.rows(count.formatted(IN_ROOMS, DIRECT, directId)).getFirst().get("lacking");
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

  private static Message message(Map<String, Object> row, String receiver) {
    ObjectNode fields = JSON.createObjectNode();
    String user = (String) row.get("user");
    String where = (String) row.get(receiver);
    String text = (String) row.get("text");
    long at = (Long) row.get("at");
    fields.put("user", user);
    fields.put("member", isTrue(row.get("member")));
    fields.put("private", isTrue(row.get("private")));
    fields.put(receiver, where);
    fields.put("text", text);
    fields.put("at", at);
    if (row.get("reply_to") instanceof String answered) {
      fields.put("replyTo", answered);
    }
    if (isTrue(row.get("private")) && row.get("readers") instanceof String readers) {
      Stream.of(readers.split(",")).forEach(fields.putArray("readers")::add);
    }
    String shownReceiver = receiver.equals("to") ? "@" + where : "#" + where;
    return new Message(
        (Long) row.get("log_index"), (String) row.get("id"), user, shownReceiver, text, at, fields);
  }

  private static boolean isTrue(Object cell) {
    return cell instanceof Long number && number != 0;
  }
}
