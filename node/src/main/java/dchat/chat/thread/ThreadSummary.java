package dchat.chat.thread;

import dchat.chat.paging.PageStatus;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * What a root shows about its thread.
 *
 * @param replies without deleted ones
 * @param lastReply its log index; 0 if there is none
 * @param authors of the last replies, the latest first; a guest's name begins with {@code ~}
 * @param state of an alert
 * @param version a log index; of two summaries, the one with the higher version is newer
 */
public record ThreadSummary(
    long replies,
    long lastReply,
    long lastReplyAtMillis,
    List<String> authors,
    Optional<String> state,
    Optional<PageStatus> page,
    long version) {

  /** The most names that a summary has. */
  public static final int MAX_AUTHORS = 5;

  /** Selects nine columns for {@link #read} from the thread {@code t} and {@link #WITH_PAGE}. */
  static final String COLUMNS =
      """
      t.replies, t.last_reply, (SELECT l.at FROM chat_event l WHERE l.log_index = t.last_reply),
        t.authors, t.state, t.changed_index,
      """
          + PageStatus.COLUMNS;

  /** Joins the page {@code p} to the thread {@code t}. */
  static final String WITH_PAGE =
      " LEFT JOIN chat_page p ON p.root = t.root AND " + PageStatus.IS_SHOWN;

  /** Returns the summary of a thread whose replies are all deleted. */
  static ThreadSummary empty(long version) {
    return new ThreadSummary(0, 0, 0, List.of(), Optional.empty(), Optional.empty(), version);
  }

  /** Reads {@link #COLUMNS} from this column on. */
  static ThreadSummary read(ResultSet row, int column) throws SQLException {
    String authors = row.getString(column + 3);
    boolean hasPage = row.getLong(column + 6) > 0;
    return new ThreadSummary(
        row.getLong(column),
        row.getLong(column + 1),
        row.getLong(column + 2),
        authors.isEmpty() ? List.of() : List.of(authors.split(",")),
        Optional.ofNullable(row.getString(column + 4)),
        hasPage ? Optional.of(PageStatus.read(row, column + 6)) : Optional.empty(),
        row.getLong(column + 5));
  }
}
