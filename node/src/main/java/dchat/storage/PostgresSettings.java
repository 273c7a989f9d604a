package dchat.storage;

import com.typesafe.config.Config;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Properties;

/**
 * A node's PostgreSQL database and how to connect to it.
 *
 * @param port 1 to 65535
 * @param password empty if the server requires none
 * @param ca PEM file with the CA of the server's certificate, whose name is checked too; if empty,
 *     TLS is used unverified when the server offers it
 */
public record PostgresSettings(
    String host,
    int port,
    String database,
    String user,
    Optional<String> password,
    Optional<Path> ca) {
  private static final String KEY = "dchat.storage.postgres";
  private static final Duration CONNECTS_WITHIN = Duration.ofSeconds(2);

  /**
   * @param config the object at {@code dchat.storage.postgres}
   * @param nodeId the default for the database's name
   * @throws IllegalArgumentException if settings are missing or contradict each other; the message
   *     is one line that names the key and never contains the password
   */
  public static PostgresSettings from(Config config, String nodeId) {
    int port = config.getInt("port");
    if (port < 1 || port > 65_535) {
      throw new IllegalArgumentException(KEY + ".port: " + port + " isn't 1 to 65535");
    }
    String database = config.getString("database");
    return new PostgresSettings(
        host(required(config, "host")),
        port,
        database.isEmpty() ? "dchat_" + nodeId : database,
        required(config, "user"),
        password(config),
        ca(config));
  }

  private static String host(String text) {
    if (text.matches("(?s)@.*|.*[/?].*")) {
      throw new IllegalArgumentException(
          KEY
              + ".host must be a name or an IP address, such as 127.0.0.1. Unix sockets and URLs"
              + " aren't supported");
    }
    return text;
  }

  private static String required(Config config, String key) {
    String text = config.getString(key);
    if (text.isBlank()) {
      throw new IllegalArgumentException(KEY + "." + key + " is empty");
    }
    return text;
  }

  private static Optional<String> password(Config config) {
    String own = config.getString("password");
    String file = config.getString("password-file");
    if (!own.isEmpty() && !file.isEmpty()) {
      throw new IllegalArgumentException(
          "%s.password and password-file contradict each other: set one".formatted(KEY));
    }
    if (file.isEmpty()) {
      return own.isEmpty() ? Optional.empty() : Optional.of(own);
    }
    try {
      return Optional.of(Files.readString(Path.of(file)).strip());
    } catch (IOException | InvalidPathException e) {
      throw new IllegalArgumentException(KEY + ".password-file: can't read " + file, e);
    }
  }

  private static Optional<Path> ca(Config config) {
    String file = config.getString("ca");
    if (file.isEmpty()) {
      return Optional.empty();
    }
    try {
      Path path = Path.of(file).toAbsolutePath();
      if (Files.isReadable(path)) {
        return Optional.of(path);
      }
    } catch (InvalidPathException e) {
      // Reported below.
    }
    throw new IllegalArgumentException(KEY + ".ca: can't read " + file);
  }

  /**
   * Returns a URL for {@link PostgresDriver}.
   *
   * @param process see {@link PostgresDriver#PROCESS}
   * @param session see {@link PostgresDriver#SESSION}
   * @param answersWithin how long a statement may take before its connection counts as lost
   */
  String jdbcUrl(int process, String session, Duration answersWithin) {
    return "jdbc:postgresql://%s:%d/%s?%s=%d&%s=%s&connectTimeout=%d"
            .formatted(
                host.contains(":") ? "[" + host + "]" : host,
                port,
                encoded(database),
                PostgresDriver.PROCESS,
                process,
                PostgresDriver.SESSION,
                encoded(session),
                CONNECTS_WITHIN.toSeconds())
        + "&socketTimeout=%d&tcpKeepAlive=true&ApplicationName=dchat"
            .formatted(answersWithin.toSeconds())
        // Fetch results in parts, because a snapshot reads whole tables.
        + "&defaultRowFetchSize=500"
        + ca.map(file -> "&sslmode=verify-full&sslrootcert=" + encoded(file.toString()))
            .orElse("&sslmode=prefer");
  }

  Properties credentials() {
    Properties properties = new Properties();
    properties.setProperty("user", user);
    password.ifPresent(secret -> properties.setProperty("password", secret));
    return properties;
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }

  @Override
  public String toString() {
    return "PostgreSQL database %s at %s:%d".formatted(database, host, port);
  }
}
