package dchat.chat.paging;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;

/**
 * What a thread shows about its page.
 *
 * @param id the log index of the message that paged
 * @param state waiting, taken or unanswered
 * @param takenBy empty unless it is taken and that account still exists
 */
public record PageStatus(long id, PageState state, Optional<String> takenBy) {

  /** Selects three columns for {@link #read} from the page {@code p}. */
  public static final String COLUMNS =
      "p.message, p.state, (SELECT name FROM chat_account WHERE id = p.taker AND deleted_at IS"
          + " NULL)";

  /** The condition that the page {@code p} has a status. */
  public static final String IS_SHOWN = "(p.state = 'taken' OR " + StoredPage.IS_OPEN + ")";

  /** Selects the message whose text the rounds of the page {@code p} show. */
  public static final String LATEST = StoredPage.LATEST;

  /** Reads {@link #COLUMNS} from this column on. */
  public static PageStatus read(ResultSet row, int column) throws SQLException {
    return new PageStatus(
        row.getLong(column),
        PageState.of(row.getString(column + 1)),
        Optional.ofNullable(row.getString(column + 2)));
  }
}
