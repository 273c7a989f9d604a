package dchat.chat.push;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;

/**
 * A device with a push subscription, as its owner and the health see it.
 *
 * @param session the log index of its present or last session
 * @param endMillis when that session lapsed, or will expire unless it is used
 * @param isLapsed whether the session is no longer stored. An expired one stays until a clean-up
 * @param isRefused whether single sign-on refuses the account
 */
public record Subscriber(
    long session,
    long account,
    String address,
    String name,
    long endMillis,
    boolean isLapsed,
    boolean isRefused) {

  /** After this time without a session, only a drill shows whether a device still exists. */
  public static final Duration TRUSTED_FOR = Duration.ofDays(90);

  /** The account's row holds the session of the first formats. */
  static final String SELECT =
      """
      SELECT p.session, p.account, p.address, coalesce(s.device, '') AS name, p.device, p.lapsed_at,
        coalesce(s.made_at + s.total_ms, a.session_made_at + a.session_total_ms) AS total_end,
        coalesce(s.used_at + s.idle_ms, a.session_used_at + a.session_idle_ms) AS idle_end,
        coalesce(l.refused, 0) AS refused
      FROM chat_push p JOIN chat_account a ON a.id = p.account
      LEFT JOIN chat_session s ON s.session = p.session
      LEFT JOIN chat_sso_link l ON l.account = p.account
      """;

  static Subscriber of(ResultSet row) throws SQLException {
    long lapsedAt = row.getLong("lapsed_at");
    return new Subscriber(
        row.getLong("session"),
        row.getLong("account"),
        row.getString("address"),
        row.getString(lapsedAt > 0 ? "device" : "name"),
        lapsedAt > 0 ? lapsedAt : Math.min(row.getLong("total_end"), row.getLong("idle_end")),
        lapsedAt > 0,
        row.getLong("refused") != 0);
  }

  /** Returns whether the device has no session at this time. */
  public boolean getsOnlyPages(long atMillis) {
    return isLapsed || atMillis >= endMillis;
  }

  /** Returns whether a page can be expected to reach somebody there who can take it. */
  public boolean isTrusted(long atMillis) {
    return !isRefused && atMillis - endMillis < TRUSTED_FOR.toMillis();
  }
}
