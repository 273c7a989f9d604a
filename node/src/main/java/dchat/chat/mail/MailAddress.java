package dchat.chat.mail;

import static java.nio.charset.StandardCharsets.UTF_8;

import dchat.chat.command.Sha256;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.Locale;

/**
 * The e-mail address of an account, and how far it has been served.
 *
 * @param since the log index at which it was set, and {@code atMillis} the time
 * @param toConfirm whether its confirmation has yet to be sent
 * @param mailedIndex the log index up to which messages need no mail
 * @param mailedAtMillis the time of the last mail about messages, or 0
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
    long mailedAtMillis) {

  static final String SELECT =
      """
      SELECT account, address, status, secret, since, at, to_confirm, mailed_index, mailed_at
      FROM chat_mail
      """;

  /** Only a confirmed address gets mails about the chat. */
  public enum Status {
    UNCONFIRMED,
    CONFIRMED,
    /** By the link in a mail. */
    STOPPED,
    /** The mail server knows no such address. */
    REFUSED;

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
        row.getLong("mailed_at"));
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
