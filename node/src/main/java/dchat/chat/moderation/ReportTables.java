package dchat.chat.moderation;

import dchat.chat.Moment;
import dchat.chat.account.Account;
import dchat.chat.command.ModerationCommand.Report;
import dchat.chat.conversation.Room;
import dchat.chat.message.MessageTables.Message;
import dchat.storage.Statements;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** Writes reports and the reported messages, in the transaction of its connection. */
record ReportTables(Statements sql) {

  /** An open report, with the message's text at its time. */
  record Earlier(String id, String reason, String text) {}

  /** Returns the person's open reports of a message. */
  List<Earlier> by(Account reporter, Message message) throws SQLException {
    return sql.list(
        """
        SELECT x.id, x.reason, coalesce(r.text, '') FROM chat_report x
          LEFT JOIN chat_reported r ON r.report = x.id WHERE x.reporter = ? AND x.message_index = ?
        """,
        row -> new Earlier(row.getString(1), row.getString(2), row.getString(3)),
        reporter.id(),
        message.index());
  }

  /**
   * @return false if a report with this id already exists
   */
  boolean add(Report report, Account reporter, Room room, Message message, Moment now)
      throws SQLException {
    return sql.update(
            "INSERT INTO chat_report (id, log_index, at, reporter, name, room, message_index,"
                + " message_id, reason) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)"
                + " ON CONFLICT (id) DO NOTHING",
            report.id(),
            now.index(),
            now.atMillis(),
            reporter.id(),
            reporter.name(),
            room.createdIndex(),
            message.index(),
            message.id(),
            report.reason())
        == 1;
  }

  /** Keeps the message as it is now, because its author can still change or delete it. */
  void keep(String report, Message message) throws SQLException {
    sql.update(
        "INSERT INTO chat_reported (report, account, author, text) VALUES (?, ?, ?, ?)",
        report,
        message.account(),
        message.author(),
        message.text().orElse(""));
  }

  /** The room and the author that a report concerns, by creation index and account. */
  record Subject(long room, long author) {}

  Optional<Subject> find(String id) throws SQLException {
    return sql.first(
        "SELECT x.room, coalesce(r.account, e.account, 0) FROM chat_report x"
            + " LEFT JOIN chat_reported r ON r.report = x.id"
            + " LEFT JOIN chat_event e ON e.log_index = x.message_index WHERE x.id = ?",
        row -> new Subject(row.getLong(1), row.getLong(2)),
        id);
  }

  void delete(String id) throws SQLException {
    sql.update("DELETE FROM chat_report WHERE id = ?", id);
    sql.update("DELETE FROM chat_reported WHERE report = ?", id);
  }
}
