package dchat.service;

import com.typesafe.config.Config;
import dchat.net.Subnet;
import jakarta.mail.internet.AddressException;
import jakarta.mail.internet.InternetAddress;
import java.io.UnsupportedEncodingException;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/**
 * The settings under {@code dchat.mail}. They are documented in {@code reference.conf}.
 *
 * @param implicitTls whether a connection begins with TLS, instead of using STARTTLS
 * @param verified whether TLS with a valid certificate is required
 * @param trust has the CAs of the server's certificate; empty for Java's own
 * @param from the value of the header, in ASCII
 * @param origin the chat's public URL, without a slash at its end
 */
public record MailSettings(
    String host,
    int port,
    boolean implicitTls,
    boolean verified,
    Optional<SSLContext> trust,
    Optional<Login> login,
    String from,
    String origin) {

  private static final String KEY = "dchat.mail.";
  private static final int IMPLICIT_TLS_PORT = 465;

  /** The credentials for the mail server. */
  public record Login(String user, String password) {
    @Override
    public String toString() {
      return user;
    }
  }

  /**
   * Returns the settings, or empty if the chat sends no mail.
   *
   * @param config the object at {@code dchat.mail}
   * @param origin the chat's public URL, if it has one
   * @throws IllegalArgumentException if a value isn't valid; the message is one line that names the
   *     key, but never the password
   */
  public static Optional<MailSettings> from(Config config, Optional<String> origin) {
    var section = new SettingsSection(config, KEY);
    if (isTurnedOff(config)
        || Stream.of("host", "from", "user", "password", "password-file", "ca-file")
            .allMatch(key -> section.optional(key).isEmpty())) {
      return Optional.empty();
    }
    String host = section.optional("host").orElse("");
    // The value isn't quoted, because it may be a URL with a password.
    if (!host.matches("[\\w.-]+") && Subnet.address(host).isEmpty()) {
      throw wrong("host must be a name such as smtp.example.org, without scheme and port");
    }
    String given = section.optional("port").orElse("");
    int port = given.matches("[0-9]{1,5}") ? Integer.parseInt(given) : 0;
    if (port < 1 || port > 65_535) {
      throw wrong("port must be 1 to 65535, usually 587 or 465, not '" + given + "'");
    }
    Optional<SSLContext> trust = section.trust();
    return Optional.of(
        new MailSettings(
            host,
            port,
            port == IMPLICIT_TLS_PORT,
            trust.isPresent() || !Subnet.isLoopback(host),
            trust,
            login(section),
            Sender.encode(section.optional("from").orElse("")),
            origin.orElseThrow(
                () -> wrong("host needs dchat.http.public-host, for the links in mails"))));
  }

  /**
   * Returns whether the chat has no mail on purpose.
   *
   * @param config the object at {@code dchat.mail}
   */
  public static boolean isTurnedOff(Config config) {
    return new SettingsSection(config, KEY).optional("host").equals(Optional.of("none"));
  }

  private static Optional<Login> login(SettingsSection section) {
    Optional<String> user = section.optional("user");
    Optional<String> password = section.secret("password");
    if (user.isPresent() != password.isPresent()) {
      throw wrong((user.isEmpty() ? "user" : "password") + " is missing: set user and password");
    }
    return user.map(name -> new Login(name, password.orElseThrow()));
  }

  private static IllegalArgumentException wrong(String problem) {
    return new IllegalArgumentException(KEY + problem);
  }

  /** A separate class, so that a node without mail doesn't load the library. */
  private static final class Sender {
    static String encode(String given) {
      String rule = "from must be one address, such as \"Acme Chat <chat@example.org>\"";
      try {
        var parsed = new InternetAddress(given, true);
        if (parsed.isGroup()
            || !parsed.getAddress().matches("[!-~]+")
            || given.chars().anyMatch(Character::isISOControl)) {
          throw wrong(rule);
        }
        return new InternetAddress(parsed.getAddress(), parsed.getPersonal(), "UTF-8").toString();
      } catch (AddressException | UnsupportedEncodingException e) {
        throw wrong(rule);
      }
    }
  }
}
