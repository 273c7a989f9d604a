package dchat.chat.event;

import dchat.chat.command.Conversation;
import dchat.chat.conversation.Conversations;
import dchat.chat.conversation.Visibility;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;

/**
 * Some of the rows of {@code chat_event} that a {@link Selection} has. Each kind has a query,
 * because a database would answer an {@code OR} of them by reading the whole table.
 *
 * @param condition may use {@code :id}
 */
record SelectedRows(String condition, long id) {

  /**
   * An event has the name that its room had at the time, so a reader needs to learn which other
   * rooms have given up a name: by a rename, or by their deletion.
   */
  private static final List<String> FREEING_NAMES =
      List.of(
          """
          log_index IN (SELECT until_index FROM chat_former_name
            UNION ALL SELECT c.id FROM chat_conversation c WHERE c.id >= 0 AND c.state = 'deleted'
            UNION ALL SELECT c.deleted_index FROM chat_conversation c WHERE c.id >= 0 AND c.state = 'deleted')\
          """,
          "conversation IS NULL");

  /** The deletion of a reply is in the thread, but that of its root names only the root's id. */
  private static final List<String> OF_THREAD =
      List.of(
          "thread = :id",
          "log_index = :id",
          """
          type <> 'chat' AND log_index IN (SELECT r.log_index FROM chat_reference r WHERE r.message IN (
            SELECT m.log_index FROM chat_event m WHERE m.thread = :id UNION ALL SELECT CAST(:id AS BIGINT)))\
          """,
          """
          conversation = (SELECT m.conversation FROM chat_event m WHERE m.log_index = :id AND m.text IS NULL)
            AND type = 'message_delete' AND text = (SELECT m.id FROM chat_event m WHERE m.log_index = :id)\
          """);

  private static final String OWN_DIRECT =
      """
      SELECT c.id, NULL, %s FROM chat_membership own JOIN chat_conversation c ON c.id = own.conversation
      WHERE own.account = :me AND own.admitted = 1 AND c.id < 0\
      """
          .formatted(Conversations.participantsOf("c.id"));

  /** Finds what a selection names. The rows still need a condition of {@link Visibility}. */
  static List<SelectedRows> of(Handle handle, Selection selection, long reader) {
    Stream<SelectedRows> own =
        switch (selection) {
          case Selection.InRoom(String name) ->
              Visibility.find(handle, new Conversation.InRoom(name), reader).stream()
                  .map(SelectedRows::ofConversation);
          case Selection.Direct(String name) ->
              direct(handle, name, reader).map(SelectedRows::ofConversation);
          case Selection.InThread(long root) ->
              isReadable(handle, root, reader) ? each(OF_THREAD, root) : Stream.empty();
        };
    return Stream.concat(own, each(FREEING_NAMES, 0)).toList();
  }

  private static SelectedRows ofConversation(long id) {
    return new SelectedRows("conversation = :id", id);
  }

  private static Stream<SelectedRows> each(List<String> conditions, long id) {
    return conditions.stream().map(condition -> new SelectedRows(condition, id));
  }

  /** Compares the names that the events have, which deleted accounts may share. */
  private static Stream<Long> direct(Handle handle, String name, long reader) {
    return handle
        .createQuery(OWN_DIRECT)
        .bind("me", reader)
        .map((row, context) -> Map.entry(row.getLong(1), Conversations.read(row, 2, reader)))
        .list()
        .stream()
        .filter(found -> found.getValue().name().equalsIgnoreCase(name))
        .map(Map.Entry::getKey);
  }

  private static boolean isReadable(Handle handle, long root, long reader) {
    return handle
        .createQuery("SELECT 1 FROM chat_event WHERE log_index = :id AND " + Visibility.READABLE)
        .bind("id", root)
        .bind("me", reader)
        .mapTo(Integer.class)
        .findOne()
        .isPresent();
  }
}
