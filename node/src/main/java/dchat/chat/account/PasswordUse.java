package dchat.chat.account;

import dchat.chat.command.Role;
import dchat.chat.moderation.Moderation;
import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * Decides whether an account may use its password, or set a first one.
 *
 * @param isFallback whether the password was set in case the provider fails, or would be. It
 *     bypasses the provider's second factor, so a member needs {@code sso.passwords=allow} for it
 */
public record PasswordUse(long account, boolean exists, boolean isFallback, boolean isLinked) {
  static final String SELECT =
      """
      SELECT a.id, p.account IS NOT NULL, coalesce(p.is_fallback, 1) = 1, l.account IS NOT NULL
      FROM (SELECT CAST(? AS BIGINT) AS id) a
      LEFT JOIN chat_password p ON p.account = a.id
      LEFT JOIN chat_sso_link l ON l.account = a.id
      """;

  static PasswordUse of(ResultSet row) throws SQLException {
    return new PasswordUse(row.getLong(1), row.getBoolean(2), row.getBoolean(3), row.getBoolean(4));
  }

  /** Returns whether the policy allows it. A refusal by the provider stops the sign-in later. */
  public boolean isAllowed(Moderation moderation) {
    return isLinked && moderation.policy().sso().allowsPasswords()
        || moderation.mayUsePassword(account)
            && (!isFallback || moderation.role(account) == Role.OWNER);
  }

  /** Returns the use of a password from a reset code, which is an ordinary one. */
  PasswordUse afterReset() {
    return new PasswordUse(account, true, false, isLinked);
  }
}
