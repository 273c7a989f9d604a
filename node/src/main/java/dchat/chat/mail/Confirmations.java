package dchat.chat.mail;

import static java.nio.charset.StandardCharsets.UTF_8;

import dchat.chat.Moment;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.Sha256;
import dchat.storage.Statements;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;

/**
 * Limits the confirmations of e-mail addresses, which may reach strangers.
 *
 * @param remembersStops false for entries from before 0.13.0
 */
record Confirmations(Statements sql, boolean remembersStops) {
  /** The confirmations that an account may ask for in a day. */
  static final int PER_ACCOUNT = 5;

  /** Those that a mailbox gets in a day. One account alone can't use them up. */
  private static final int PER_MAILBOX = PER_ACCOUNT + 1;

  private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();

  /** Not for ever, because people also stop their own by mistake. */
  private static final long STOP_MILLIS = 30 * DAY_MILLIS;

  /** Returns why an account may not ask for a confirmation to this address. */
  Optional<Reason> refusal(long account, String address, Moment now) throws SQLException {
    if (isStopped(account, address, now)) {
      return Optional.of(Reason.CONFIRMATIONS_STOPPED);
    }
    return today("account", account, now) >= PER_ACCOUNT
        ? Optional.of(Reason.TOO_MANY_CONFIRMATIONS)
        : Optional.empty();
  }

  /**
   * Counts a request, and returns whether a mail is sent. A refusal instead would reveal that other
   * accounts use this address.
   */
  boolean request(long account, String address, String secret, Moment now) throws SQLException {
    // Many providers ignore dots, so they must not multiply the limit.
    String mailbox = hash(withoutTag(address).replace(".", ""));
    boolean sends = today("mailbox", mailbox, now) < PER_MAILBOX;
    forgetOld(now);
    sql.update(
        """
        INSERT INTO chat_mail_request (log_index, account, mailbox, at, recipient, secret)
        VALUES (?, ?, ?, ?, ?, ?)
        """,
        now.index(),
        account,
        sends ? mailbox : "",
        now.atMillis(),
        remembersStops ? recipient(address) : "",
        remembersStops ? secret : "");
    return sends;
  }

  /** Notes that the recipient is no stranger, so a later stop doesn't lock the address. */
  void answered(MailAddress to) throws SQLException {
    sql.update(
        "UPDATE chat_mail_request SET recipient = '', secret = '' WHERE account = ? AND recipient ="
            + " ?",
        to.account(),
        recipient(to.address()));
  }

  /** Stops the unanswered request with this log index, and returns whether there is one. */
  boolean stop(long account, long index) throws SQLException {
    return sql.update(
            "UPDATE chat_mail_request SET is_stop = 1 WHERE log_index = ? AND account = ? AND"
                + " recipient <> ''",
            index,
            account)
        > 0;
  }

  /** Stops an account's present address, whose request may be old or forgotten. */
  void stopFromNow(MailAddress to, Moment now) throws SQLException {
    if (remembersStops) {
      sql.update(
          """
          INSERT INTO chat_mail_request (log_index, account, mailbox, at, recipient, secret, is_stop)
          VALUES (?, ?, '', ?, ?, ?, 1)
          """,
          now.index(),
          to.account(),
          now.atMillis(),
          recipient(to.address()),
          to.secret());
    }
  }

  boolean isStopped(long account, String address, Moment now) throws SQLException {
    return sql.exists(
        "SELECT 1 FROM chat_mail_request WHERE is_stop = 1 AND account = ? AND recipient = ? AND at"
            + " > ?",
        account,
        recipient(address),
        now.atMillis() - STOP_MILLIS);
  }

  void forgetOld(Moment now) throws SQLException {
    sql.update(
        "DELETE FROM chat_mail_request WHERE at <= ? AND recipient = '' OR at <= ?",
        now.atMillis() - DAY_MILLIS,
        now.atMillis() - STOP_MILLIS);
  }

  private int today(String column, Object value, Moment now) throws SQLException {
    String count =
        "SELECT count(*) FROM chat_mail_request WHERE (is_stop = 0 OR mailbox <> '') AND at > ? AND"
            + " "
            + column
            + " = ?";
    return sql.first(count, row -> row.getInt(1), now.atMillis() - DAY_MILLIS, value).orElseThrow();
  }

  /** Keeps the dots, because ann.lee and annlee may be colleagues. */
  private static String recipient(String address) {
    return hash(withoutTag(address));
  }

  private static String withoutTag(String address) {
    return Statements.lower(address).replaceFirst("\\+.*@", "@");
  }

  private static String hash(String text) {
    return HexFormat.of().formatHex(Sha256.of(text.getBytes(UTF_8)));
  }
}
