package dchat.chat.mail;

import static java.nio.charset.StandardCharsets.UTF_8;

import dchat.chat.command.Sha256;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Locale;

/**
 * The e-mail address of an account, and how far it has been served.
 *
 * @param since the log index at which it was set, and {@code atMillis} the time
 * @param toConfirm whether its confirmation has yet to be sent
 * @param mailedIndex the log index up to which messages need no mail
 * @param mailedAtMillis the time of the last mail about messages, or 0
 * @param isProvided whether it comes from the sign-in provider
 * @param hasBounced whether the last mail to it was refused or given up
 */
public record MailAddress(
    long account,
    String address,
    Status status,
    String secret,
    long since,
    long atMillis,
    boolean toConfirm,
    long mailedIndex,
    long mailedAtMillis,
    boolean isProvided,
    boolean hasBounced) {

  /** An account has a second row while a new address waits to replace its confirmed one. */
  static final String SELECT =
      """
      SELECT * FROM (
        SELECT account, address, status, secret, since, at, to_confirm, has_bounced, mailed_index,
          mailed_at, is_provided, 0 AS is_next FROM chat_mail
        UNION ALL SELECT account, address, status, secret, since, at, to_confirm, has_bounced, 0,
          0, 0, 1 FROM chat_mail_next) addresses
      """;

  static final String OF_ACCOUNT = SELECT + "WHERE account = ? ORDER BY is_next";

  private static final Duration CONFIRM_WITHIN = Duration.ofDays(1);

  /** Only a confirmed address gets mails about the chat. */
  public enum Status {
    UNCONFIRMED,
    CONFIRMED,
    /** By the link in a mail. */
    STOPPED,
    /** The mail server knows no such address. */
    REFUSED,
    /** The address is empty, and the provider's must not take its place. */
    REMOVED;

    /** Returns the name in the table and the API. */
    public String code() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  static MailAddress of(ResultSet row) throws SQLException {
    return new MailAddress(
        row.getLong("account"),
        row.getString("address"),
        Status.valueOf(row.getString("status").toUpperCase(Locale.ROOT)),
        row.getString("secret"),
        row.getLong("since"),
        row.getLong("at"),
        row.getLong("to_confirm") == 1,
        row.getLong("mailed_index"),
        row.getLong("mailed_at"),
        row.getLong("is_provided") == 1,
        row.getLong("has_bounced") == 1);
  }

  /** Returns whether the last mail didn't get through, and won't be tried again. */
  public boolean isUndelivered(long nowMillis) {
    return hasBounced || toConfirm && nowMillis - atMillis >= CONFIRM_WITHIN.toMillis();
  }

  /** Returns whether this address from the sign-in provider takes the place of this one. */
  public boolean yieldsTo(String provided) {
    return isProvided && status != Status.STOPPED && !address.equalsIgnoreCase(provided);
  }

  /** Returns the path of the link that confirms this address. */
  public String confirmPath() {
    return path("confirm");
  }

  /** Returns the path of the link that stops mails to this address. */
  public String stopPath() {
    return path("stop");
  }

  /** Neither token follows from the other, because each is half a hash with the secret. */
  private String path(String purpose) {
    byte[] hash = Sha256.of((purpose + " " + secret).getBytes(UTF_8));
    return "/mail/" + account + "-" + HexFormat.of().formatHex(hash, 0, hash.length / 2);
  }

  @Override
  public String toString() {
    return "MailAddress[account=" + account + ", " + status + "]";
  }
}
