package dchat.mail;

import dchat.chat.command.MailCommand.SetAddress;
import dchat.service.MailSettings;
import dchat.service.MailSettings.Login;
import jakarta.mail.Message.RecipientType;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.AddressException;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;
import org.eclipse.angus.mail.smtp.SMTPAddressFailedException;
import org.eclipse.angus.mail.smtp.SMTPTransport;

/** Sends mails with Angus Mail. */
final class SmtpMailer implements Mailer {
  /**
   * Leaves out 5.1.0, 5.1.7 and 5.1.8. Postfix rejects the sender with those, and does so only
   * after {@code RCPT}, so a wrong {@code from} would switch off everybody's address.
   */
  private static final Pattern NO_SUCH_ADDRESS =
      Pattern.compile("5\\d\\d[ -]5\\.1\\.([1-6]|10)\\b");

  private static final int MAX_ANSWER_CHARACTERS = 500;

  private final MailSettings settings;
  private final String publicName;
  private final Session session;

  SmtpMailer(MailSettings settings, Duration timeout) {
    this.settings = settings;
    publicName = settings.origin().replaceAll("^https?://|:[0-9]+$", "");
    var smtp = new Properties();
    smtp.put("mail.smtp.connectiontimeout", "" + timeout.toMillis());
    smtp.put("mail.smtp.timeout", "" + timeout.toMillis());
    smtp.put("mail.smtp.quitwait", false);
    // The default is the machine's name, and strict servers refuse one without a domain.
    smtp.put("mail.smtp.localhost", publicName);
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

  @Override
  public Result send(Mail mail) {
    Optional<Result> sent = Optional.empty();
    try (var transport = (SMTPTransport) session.getTransport("smtp")) {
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
      return sent.orElseGet(() -> failure(e));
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
    if (mail.stopLink().isPresent()) {
      message.setHeader("List-Unsubscribe", "<" + mail.stopLink().get().toASCIIString() + ">");
      message.setHeader("List-Unsubscribe-Post", "List-Unsubscribe=One-Click");
    }
    message.setText(mail.text(), "UTF-8");
    message.saveChanges();
    return message;
  }

  private Result failure(Exception failure) {
    Throwable cause = failure;
    while (cause.getCause() != null) {
      cause = cause.getCause();
    }
    String reason = Objects.toString(cause.getMessage(), cause.getClass().getSimpleName());
    if (cause instanceof SMTPAddressFailedException) {
      return NO_SUCH_ADDRESS.matcher(reason).lookingAt()
          ? new Result.NoSuchAddress(answer(reason))
          : new Result.Failed(answer(reason));
    }
    return new Result.Failed(
        answer(cause == failure ? reason : failure.getMessage() + ": " + reason));
  }

  private String answer(String text) {
    String line = oneLine(text);
    return line.substring(0, Math.min(line.length(), MAX_ANSWER_CHARACTERS));
  }

  private static String oneLine(String text) {
    return text.replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}]+", " ").strip();
  }
}
