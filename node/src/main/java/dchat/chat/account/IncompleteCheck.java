package dchat.chat.account;

import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * Why the last check of a {@link Link} was incomplete, or why it ended the person's access.
 *
 * @param vouched whether the provider has confirmed the person, and only their groups are unknown
 * @param reason a part of a sentence, for owners
 * @param confirmedAtMillis when the provider last confirmed the person
 */
public record IncompleteCheck(
    long account, boolean vouched, String reason, long confirmedAtMillis) {
  static final String SELECT = "SELECT account, vouched, reason, confirmed_at FROM chat_sso_doubt";

  static IncompleteCheck of(ResultSet row) throws SQLException {
    return new IncompleteCheck(
        row.getLong("account"),
        row.getLong("vouched") != 0,
        row.getString("reason"),
        row.getLong("confirmed_at"));
  }
}
