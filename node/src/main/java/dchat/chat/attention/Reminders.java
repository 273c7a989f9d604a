package dchat.chat.attention;

import dchat.chat.conversation.Visibility;
import dchat.chat.event.PublicHistory;
import java.util.List;
import org.jdbi.v3.core.Handle;

/** Reads reminders. All methods block on the disk. */
public final class Reminders {
  /** The reminders {@code w} of {@code :me} that have fired, if their messages are readable. */
  static final String ITEMS =
      "chat_reminder w JOIN chat_event ON chat_event.log_index = w.message WHERE w.account = :me"
          + " AND w.fired_index > 0 AND "
          + Visibility.READABLE;

  /** Those among them that are unread. */
  public static final String UNREAD = ITEMS + " AND w.is_read = 0";

  private Reminders() {}

  /** Counts the unread reminders in an account's activity. */
  public static int countUnread(Handle handle, long account) {
    return handle
        .createQuery("SELECT count(*) FROM " + UNREAD)
        .bind("me", account)
        .mapTo(Integer.class)
        .one();
  }

  /** Returns the earliest times of all accounts' reminders that haven't fired. */
  public static List<Long> nextDue(PublicHistory history, int max) {
    return history
        .reading()
        .withHandle(
            handle ->
                handle
                    .select(
                        "SELECT due_at FROM chat_reminder WHERE fired_index = 0 ORDER BY due_at"
                            + " LIMIT ?",
                        max)
                    .mapTo(Long.class)
                    .list());
  }
}
