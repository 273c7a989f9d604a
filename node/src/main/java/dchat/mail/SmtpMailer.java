package dchat.mail;

import dchat.chat.command.MailCommand.SetAddress;
import dchat.service.MailSettings;
import dchat.service.MailSettings.Login;
import jakarta.mail.Message.RecipientType;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.URLName;
import jakarta.mail.internet.AddressException;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;
import org.eclipse.angus.mail.smtp.SMTPTransport;

/** Sends mails with Angus Mail. */
final class SmtpMailer implements Mailer {
  /**
   * Leaves out 5.1.0, 5.1.7 and 5.1.8. Postfix rejects the sender with those, and does so only
   * after {@code RCPT}, so a wrong {@code from} would switch off everybody's address. Microsoft 365
   * answers 5.4.1 for an unknown recipient, but also when it refuses to relay.
   */
  private static final Pattern NO_SUCH_ADDRESS =
      Pattern.compile("5\\d\\d[ -]5\\.(1\\.([1-6]|10)|4\\.1(?!.*(?i: relay)))\\b");

  private static final Pattern PERMANENT = Pattern.compile("5\\d\\d");

  /** Servers also use 5.7.1 for it, and then name our address. */
  private static final Pattern ABOUT_SENDER =
      Pattern.compile("(?i)^530|^5\\d\\d[ -]5\\.1\\.[078]\\b|send ?as");

  private static final Pattern ABOUT_MAILBOX = Pattern.compile("552|5\\d\\d[ -]5\\.2\\.[1-3]\\b");

  private static final int MAX_ANSWER_CHARACTERS = 500;

  private final MailSettings settings;
  private final String publicName;
  private final String sender;
  private final Session session;

  private enum Stage {
    BEFORE_RECIPIENT,
    RECIPIENT,
    MESSAGE,
    END
  }

  /** Remembers how far the dialogue has come, which the library's exceptions don't always say. */
  private final class Dialogue extends SMTPTransport {
    private Stage stage = Stage.BEFORE_RECIPIENT;

    Dialogue() {
      super(SmtpMailer.this.session, new URLName("smtp", null, -1, null, null, null));
    }

    @Override
    protected void rcptTo() throws MessagingException {
      stage = Stage.RECIPIENT;
      super.rcptTo();
      stage = Stage.MESSAGE;
    }

    @Override
    protected void finishData() throws IOException, MessagingException {
      stage = Stage.END;
      super.finishData();
    }
  }

  SmtpMailer(MailSettings settings, Duration connectTimeout, Duration answerTimeout) {
    this.settings = settings;
    publicName = settings.origin().replaceAll("^https?://|:[0-9]+$", "");
    sender = settings.from().replaceAll("(?s).*<|>", "");
    var smtp = new Properties();
    smtp.put("mail.smtp.connectiontimeout", "" + connectTimeout.toMillis());
    smtp.put("mail.smtp.timeout", "" + answerTimeout.toMillis());
    smtp.put("mail.smtp.quitwait", false);
    // The default is the machine's name, and strict servers refuse one without a domain.
    smtp.put("mail.smtp.localhost", greeting(publicName));
    smtp.put("mail.smtp.ssl.enable", settings.implicitTls());
    smtp.put("mail.smtp.starttls.enable", true);
    smtp.put("mail.smtp.starttls.required", settings.verified());
    smtp.put("mail.smtp.ssl.checkserveridentity", settings.verified());
    // Otherwise a certificate that ca-file rejects is tried again with Java's own CAs.
    smtp.put("mail.smtp.socketFactory.fallback", false);
    settings
        .trust()
        .ifPresent(it -> smtp.put("mail.smtp.ssl.socketFactory", it.getSocketFactory()));
    if (!settings.verified()) {
      smtp.put("mail.smtp.ssl.trust", "*");
    }
    session = Session.getInstance(smtp);
  }

  /** Writes an IP address as RFC 5321, section 4.1.3, asks. */
  static String greeting(String host) {
    return host.matches("[0-9.]+") ? "[" + host + "]" : host.replace("[", "[IPv6:");
  }

  @Override
  public Result send(Mail mail) {
    Optional<Result> sent = Optional.empty();
    var transport = new Dialogue();
    try (transport) {
      MimeMessage message = message(mail);
      transport.connect(
          settings.host(),
          settings.port(),
          settings.login().map(Login::user).orElse(null),
          settings.login().map(Login::password).orElse(null));
      transport.sendMessage(message, message.getAllRecipients());
      sent = Optional.of(new Result.Sent(answer(transport.getLastServerResponse())));
      return sent.get();
    } catch (MessagingException | RuntimeException e) {
      // A connection that breaks during QUIT has still delivered the mail.
      return sent.orElseGet(() -> failure(e, transport.stage, mail));
    }
  }

  private MimeMessage message(Mail mail) throws MessagingException {
    if (!SetAddress.isAddress(mail.to())) {
      throw new AddressException("The recipient isn't an e-mail address.");
    }
    var message =
        new MimeMessage(session) {
          @Override
          protected void updateMessageID() throws MessagingException {
            setHeader("Message-ID", oneLine("<" + mail.id() + "@" + publicName + ">"));
          }
        };
    message.setHeader("From", settings.from());
    message.setRecipient(RecipientType.TO, new InternetAddress(mail.to()));
    // Mail programs would decode a name that looks like an encoded word.
    message.setSubject(oneLine(mail.subject()).replace("=?", "= ?"), "UTF-8");
    message.setHeader("Auto-Submitted", "auto-generated");
    // Exchange ignores the standard header, and would send absence notices.
    message.setHeader("X-Auto-Response-Suppress", "OOF, AutoReply");
    if (mail.stopLink().isPresent()) {
      message.setHeader("List-Unsubscribe", "<" + mail.stopLink().get().toASCIIString() + ">");
      message.setHeader("List-Unsubscribe-Post", "List-Unsubscribe=One-Click");
    }
    message.setText(mail.text(), "UTF-8");
    message.saveChanges();
    return message;
  }

  private Result failure(Exception failure, Stage stage, Mail mail) {
    Throwable cause = failure;
    while (cause.getCause() != null) {
      cause = cause.getCause();
    }
    String reason = Objects.toString(cause.getMessage(), cause.getClass().getSimpleName());
    boolean isAnswer = reason.matches("(?s)[45]\\d\\d\\b.*");
    String text =
        answer(isAnswer || cause == failure ? reason : failure.getMessage() + ": " + reason);
    if (stage == Stage.BEFORE_RECIPIENT) {
      return new Result.Failed(text);
    }
    if (stage == Stage.END && !isAnswer) {
      return new Result.Unanswered(text);
    }
    if (!PERMANENT.matcher(text).lookingAt()) {
      return new Result.Deferred(text);
    }
    if (stage == Stage.RECIPIENT && NO_SUCH_ADDRESS.matcher(text).lookingAt()) {
      return new Result.NoSuchAddress(text);
    }
    // The recipient's address may contain any word.
    String words = text.replace(mail.to(), "");
    if (ABOUT_SENDER.matcher(words).find() || words.contains(sender)) {
      return new Result.SenderRefused(text);
    }
    // After the recipient, a refusal may be about all mails, such as a daily limit.
    boolean isAboutRecipient =
        stage == Stage.RECIPIENT
            ? !words.toLowerCase(Locale.ROOT).contains("sender")
            : ABOUT_MAILBOX.matcher(text).lookingAt() || text.contains(mail.to());
    return isAboutRecipient ? new Result.Refused(text) : new Result.Deferred(text);
  }

  private String answer(String text) {
    String line = oneLine(text);
    return line.substring(0, Math.min(line.length(), MAX_ANSWER_CHARACTERS));
  }

  private static String oneLine(String text) {
    return text.replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}]+", " ").strip();
  }
}
