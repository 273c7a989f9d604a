package dchat.chat.moderation;

import dchat.chat.ReadOnlyJdbi;
import dchat.chat.command.Restriction.Subject;
import dchat.chat.conversation.Visibility;
import dchat.chat.event.ChatEvent.Standing;
import dchat.chat.event.EventRows;
import dchat.chat.event.PublicHistory;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** Reads reported messages. All methods block on the disk. */
public final class ReportHistory {
  private static final int MAX_ROWS = 500;

  /** Up to 0.4.0, anybody could report a message of a room's private period. */
  private static final String IS_WITHHELD =
      "EXISTS (SELECT 1 FROM chat_conversation c WHERE c.id = x.room AND x.log_index > c.private_until AND %s AND NOT %s AND NOT %s)"
          .formatted(
              Visibility.secret("x.message_index"),
              Visibility.admitted("x.reporter"),
              Visibility.AM_ADMITTED);

  /** A report of 0.2.0 shows the present text, but nobody has reported a later edit. */
  private static final String HAS_HIDDEN_EDIT =
      "r.report IS NULL AND EXISTS (SELECT 1 FROM chat_edit d WHERE d.message = x.message_index AND"
          + " d.log_index > x.log_index) AND NOT "
          + Visibility.readableMessage("e");

  private final ReadOnlyJdbi reading;

  public ReportHistory(PublicHistory history) {
    reading = history.reading();
  }

  /**
   * A reported message.
   *
   * @param by the name of the person who reported the message
   * @param room the creation index of its room
   * @param roomName empty if the room is private and the reader isn't a member, or if it is erased
   * @param standing empty if the reader may not learn the author
   * @param text what the message said when it was reported; empty if it was already deleted
   * @param account the author's; 0 for none
   * @param isDeleted whether the message is deleted or erased now
   */
  public record Report(
      String id,
      long atMillis,
      String by,
      long room,
      String roomName,
      String message,
      String author,
      Optional<Standing> standing,
      String text,
      String reason,
      long account,
      boolean isDeleted) {

    /** Returns whether a restriction of this subject applies to the author. */
    public boolean isBy(Subject subject) {
      return subject.account() == account
          && (account != 0
              || subject.type() == Subject.Type.GUEST && subject.value().equalsIgnoreCase(author));
    }
  }

  /**
   * Returns the open reports, oldest first, but not those about the reader's own messages.
   *
   * @param me the reader's account; 0 for an administrator
   */
  public List<Report> reports(long me) {
    return reading.withHandle(
        handle ->
            handle
                .createQuery(
                    "SELECT x.id, x.at, x.name, x.room, coalesce((SELECT name FROM"
                        + " chat_conversation c WHERE c.id = x.room AND "
                        + Visibility.KNOWN
                        + "), ''), x.message_id, coalesce(r.author, e.author, ''),"
                        + " coalesce(r.text, e.text, ''), x.reason, "
                        + IS_WITHHELD
                        + " OR "
                        + HAS_HIDDEN_EDIT
                        + ", "
                        + EventRows.standing("coalesce(r.account, e.account)", "x.message_index")
                        + ", coalesce(r.account, e.account, 0), e.text IS NULL"
                        + " FROM chat_report x"
                        // Reports from earlier versions contain no message.
                        + " LEFT JOIN chat_reported r ON r.report = x.id"
                        + " LEFT JOIN chat_event e ON e.log_index = x.message_index"
                        + " WHERE :me = 0 OR coalesce(r.account, e.account, 0) <> :me"
                        + " ORDER BY x.log_index LIMIT "
                        + MAX_ROWS)
                .bind("me", me)
                .map((row, context) -> report(row))
                .list());
  }

  private static Report report(ResultSet row) throws SQLException {
    boolean isWithheld = row.getBoolean(10);
    return new Report(
        row.getString(1),
        row.getLong(2),
        row.getString(3),
        row.getLong(4),
        row.getString(5),
        row.getString(6),
        isWithheld ? "" : row.getString(7),
        isWithheld ? Optional.empty() : Optional.of(Standing.valueOf(row.getString(11))),
        isWithheld ? "" : row.getString(8),
        row.getString(9),
        row.getLong(12),
        row.getBoolean(13));
  }
}
