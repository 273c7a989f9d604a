package dchat.chat.push;

import dchat.chat.attention.Cause;
import dchat.chat.attention.Subscriptions;
import dchat.chat.conversation.Visibility;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;

/**
 * What a log entry is to an account that may read it, but hasn't. Pushes and mails decide by this.
 *
 * @param item the cause of the item that the entry has added to the account's activity
 * @param level the account's notification level for the conversation
 * @param follows whether the entry is a reply in a thread that the account follows
 */
public record Interest(Optional<Cause> item, String level, boolean hasJoined, boolean follows) {

  /** The SQL that finds it in the conversation {@code c}. Each component is an expression. */
  public record Sql(
      String account, String entry, String message, String thread, String isInRoom, String author) {

    /** Returns the columns for {@link Interest#read}. */
    public String columns() {
      return """
      CASE WHEN a.log_index = %1$s THEN a.cause END AS cause, %3$s AS level, %4$s AS has_joined,
        %1$s = %2$s AND f.since < %2$s AND %2$s <= f.last_reply AS follows
      """
          .formatted(entry, message, Subscriptions.level(account), Subscriptions.joined(account));
    }

    /**
     * Returns the last joins and the condition. An edit is news only for those whom it has added. A
     * reply is read in its thread, or in the room if it was also sent there.
     */
    public String whereUnread() {
      return """
      LEFT JOIN chat_activity a ON a.message = %3$s AND a.account = %1$s
      LEFT JOIN chat_follower f ON f.root = %4$s AND f.account = %1$s
      WHERE %1$s <> %6$s AND %7$s AND coalesce(a.is_read, 0) = 0
        AND (%2$s <> %3$s OR coalesce(f.marker, 0) < %3$s)
        AND (a.log_index = %2$s OR %2$s = %3$s AND NOT (%5$s AND EXISTS (
          SELECT 1 FROM chat_membership seen
          WHERE seen.conversation = c.id AND seen.account = %1$s AND seen.marker >= %3$s)))
      """
          .formatted(
              account,
              entry,
              message,
              thread,
              isInRoom,
              author,
              Visibility.readable(message, account));
    }
  }

  /** Reads the columns of {@link Sql#columns}. */
  public static Interest read(ResultSet row) throws SQLException {
    return new Interest(
        Optional.ofNullable(row.getString("cause")).map(Cause::ofCode),
        row.getString("level"),
        row.getBoolean("has_joined"),
        row.getBoolean("follows"));
  }

  /** Returns why the entry reaches the account; empty if it is just a message there. */
  public Optional<Cause> cause() {
    return item.or(() -> follows ? Optional.of(Cause.THREAD) : Optional.empty());
  }

  /**
   * Returns whether the account's level lets the entry notify it.
   *
   * @param isInRoom whether the conversation shows the message outside of a thread
   */
  public boolean isWanted(boolean isInRoom) {
    return switch (level) {
      case "all" -> cause().isPresent() || hasJoined && isInRoom;
      case "mentions" -> cause().isPresent();
      case "muted" ->
          follows || item.filter(why -> why != Cause.HERE && why != Cause.CHANNEL).isPresent();
      default -> false;
    };
  }
}
