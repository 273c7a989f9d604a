package dchat.mail;

import dchat.service.MailSettings;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;

/** Hands mails to the mail server. Thread-safe. */
public interface Mailer {
  /** How long the server may take to accept a connection, and for each answer. */
  Duration TIMEOUT = Duration.ofSeconds(20);

  static Mailer of(MailSettings settings) {
    return new SmtpMailer(settings, TIMEOUT);
  }

  /** Sends one mail over a new connection. Blocks, and never throws. */
  Result send(Mail mail);

  /**
   * A plain-text mail.
   *
   * @param id the left part of the {@code Message-ID}: letters, digits, dots, dashes, underscores
   * @param subject any text; control characters become spaces
   * @param stopLink the URL for {@code List-Unsubscribe}
   */
  record Mail(String id, String to, String subject, String text, Optional<URI> stopLink) {}

  /** The outcome. Its text is one line, and may contain the recipient's address. */
  sealed interface Result {
    /** The server has accepted the mail. */
    record Sent(String answer) implements Result {}

    /** The server says that the recipient doesn't exist. */
    record NoSuchAddress(String answer) implements Result {}

    /** Another attempt may succeed. */
    record Failed(String why) implements Result {}
  }
}
