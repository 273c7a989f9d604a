package dchat.chat.file;

import dchat.chat.ReadOnlyJdbi;
import dchat.chat.conversation.Conversations;
import dchat.chat.conversation.Visibility;
import dchat.chat.event.PublicHistory;
import java.util.List;
import org.jdbi.v3.core.Handle;

/** Finds out whose files use the space. All methods block on the disk. */
public final class FileUsage {
  private static final int MAX_ROWS = 20;

  /**
   * Every file with its room, which is missing for direct messages, for rooms that the reader can't
   * see and for files without a message.
   */
  private static final String FILES =
      "WITH used AS (SELECT f.log_index, f.id, f.name, f.size, f.at, f.account,"
          + " (SELECT "
          + Conversations.ROOM_NOW
          + " FROM chat_event WHERE chat_event.log_index = f.message AND "
          + Visibility.READABLE
          + ") AS room FROM chat_file f WHERE message >= 0) ";

  /** Only the files of webhooks have no account. */
  private static final String OWNER = "coalesce(a.name, '(webhooks)')";

  private final ReadOnlyJdbi reading;

  public FileUsage(PublicHistory history) {
    reading = history.reading();
  }

  /**
   * The space of several files.
   *
   * @param name of a room or a person; empty for what the reader can't see
   */
  public record Share(String name, long files, long bytes) {}

  /**
   * A large file.
   *
   * @param id empty if the reader can't see it, as {@code name} and {@code room}
   */
  public record Large(
      String id, String name, String room, String user, long atMillis, long bytes) {}

  /** What uses the space, the largest first. */
  public record Report(Share all, List<Share> people, List<Share> rooms, List<Large> largest) {}

  /**
   * @param me the reader's account; 0 for an administrator
   */
  public Report report(long me) {
    return reading.inTransaction(
        handle ->
            new Report(
                shares(handle, "SELECT '', count(*), coalesce(sum(size), 0) FROM used", me)
                    .getFirst(),
                shares(
                    handle,
                    "SELECT "
                        + OWNER
                        + ", count(*), sum(size) FROM used LEFT JOIN chat_account a"
                        + " ON a.id = used.account GROUP BY a.id, a.name ORDER BY 3 DESC, 1",
                    me),
                shares(
                    handle,
                    "SELECT coalesce(room, ''), count(*), sum(size) FROM used"
                        + " GROUP BY 1 ORDER BY 3 DESC, 1",
                    me),
                largest(handle, me)));
  }

  private static List<Share> shares(Handle handle, String query, long me) {
    return handle
        .createQuery(FILES + query + " LIMIT " + MAX_ROWS)
        .bind("me", me)
        .map((row, context) -> new Share(row.getString(1), row.getLong(2), row.getLong(3)))
        .list();
  }

  private static List<Large> largest(Handle handle, long me) {
    return handle
        .createQuery(
            FILES
                + "SELECT CASE WHEN room IS NULL THEN '' ELSE used.id END,"
                + " CASE WHEN room IS NULL THEN '' ELSE used.name END, coalesce(room, ''),"
                + OWNER
                + ", at, size FROM used LEFT JOIN chat_account a ON a.id = used.account"
                + " ORDER BY size DESC, log_index LIMIT "
                + MAX_ROWS)
        .bind("me", me)
        .map(
            (row, context) ->
                new Large(
                    row.getString(1),
                    row.getString(2),
                    row.getString(3),
                    row.getString(4),
                    row.getLong(5),
                    row.getLong(6)))
        .list();
  }
}
