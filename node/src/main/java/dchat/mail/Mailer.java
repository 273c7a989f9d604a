package dchat.mail;

import dchat.service.MailSettings;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;

/** Hands mails to the mail server. Thread-safe. */
public interface Mailer {
  Duration CONNECT_TIMEOUT = Duration.ofSeconds(20);

  /** A client that gives up sooner causes duplicates (RFC 5321, section 4.5.3.2.6). */
  Duration ANSWER_TIMEOUT = Duration.ofMinutes(10);

  static Mailer of(MailSettings settings) {
    return new SmtpMailer(settings, CONNECT_TIMEOUT, ANSWER_TIMEOUT);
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

  /** The outcome of one attempt. */
  sealed interface Result {
    /** Returns one line, which may contain the recipient's address. */
    String answer();

    /** The server has accepted the mail. */
    record Sent(String answer) implements Result {}

    /** The server says that the recipient doesn't exist. */
    record NoSuchAddress(String answer) implements Result {}

    /** The server will never take this mail, for example because the mailbox is full. */
    record Refused(String answer) implements Result {}

    /** The server may take this mail later, and others now. */
    record Deferred(String answer) implements Result {}

    /** The server objects to the sender, although it has said so only after the recipient. */
    record SenderRefused(String answer) implements Result {}

    /** The server got the whole mail, and may have delivered it. */
    record Unanswered(String answer) implements Result {}

    /** The attempt ended before the recipient was named, so every other would end the same way. */
    record Failed(String answer) implements Result {}
  }
}
