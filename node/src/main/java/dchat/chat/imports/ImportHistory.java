package dchat.chat.imports;

import dchat.chat.ChatView;
import dchat.chat.command.RequestIds;
import dchat.chat.conversation.Room;
import dchat.chat.event.PublicHistory;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Reads what has been imported from other chats. All methods block on the disk. */
public final class ImportHistory {
  private final PublicHistory queries;

  public ImportHistory(PublicHistory queries) {
    this.queries = queries;
  }

  /** Returns whether an import of this room has begun. */
  public boolean knows(String id) {
    return queries.findAccepted(RequestIds.importedRoom(id)).isPresent();
  }

  /**
   * Returns the room that was created for one of another chat, or empty if there was none or it is
   * deleted.
   */
  public Optional<Room> room(String id, ChatView now) {
    return queries.findAccepted(RequestIds.importedRoom(id)).flatMap(now::room);
  }

  /**
   * An imported message.
   *
   * @param deleted whether it was deleted since
   * @param hasAccount whether it belongs to an account
   */
  public record Known(boolean deleted, boolean hasAccount, int reactions, int files) {}

  /** Finds messages by their ids. */
  public Map<String, Known> messages(List<String> ids) {
    return ids.isEmpty()
        ? Map.of()
        : queries
            .reading()
            .withHandle(
                handle ->
                    handle
                        .createQuery(
                            "SELECT a.id, e.log_index IS NULL, e.account IS NOT NULL,"
                                + " (SELECT count(*) FROM chat_reaction r WHERE r.message ="
                                + " a.log_index), (SELECT count(*) FROM chat_file f WHERE"
                                + " f.message = a.log_index)"
                                + " FROM chat_accepted a LEFT JOIN chat_event e"
                                + " ON e.log_index = a.log_index AND e.text IS NOT NULL"
                                + " WHERE a.id IN (<ids>)")
                        .bindList("ids", ids)
                        .map(
                            (row, context) ->
                                Map.entry(
                                    row.getString(1),
                                    new Known(
                                        row.getBoolean(2),
                                        row.getBoolean(3),
                                        row.getInt(4),
                                        row.getInt(5))))
                        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
  }

  /** Returns whether anybody has written in {@code general}. */
  public boolean generalHasMessages() {
    return queries
        .reading()
        .withHandle(
            handle ->
                handle
                    .createQuery(
                        "SELECT 1 FROM chat_event WHERE conversation = 0 AND type = 'chat' LIMIT 1")
                    .mapTo(Integer.class)
                    .findOne()
                    .isPresent());
  }
}
