package dchat.service;

import com.typesafe.config.Config;
import dchat.io.ByteOrderMark;
import dchat.tls.Credentials;
import dchat.tls.TlsException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * Reads the settings for another server. Errors name the key, but never a secret.
 *
 * @param prefix the section's path, with a dot at its end
 */
record SettingsSection(Config config, String prefix) {
  private static final int MAX_SECRET_BYTES = 4096;

  Optional<String> optional(String key) {
    return Optional.of(config.getString(key).strip()).filter(value -> !value.isEmpty());
  }

  /** Returns the value of {@code KEY}, or the content of {@code KEY-file}. */
  Optional<String> secret(String key) {
    String fileKey = key + "-file";
    Optional<String> file = optional(fileKey);
    // A joined server keeps the copied secret in a file. The variable must override it.
    if (file.isEmpty() || isVariable(key) && !isVariable(fileKey)) {
      return optional(key);
    }
    if (optional(key).isPresent()) {
      throw new IllegalArgumentException(
          prefix + key + " and " + fileKey + " contradict each other: set one");
    }
    try (InputStream content = Files.newInputStream(Path.of(file.get()))) {
      byte[] bytes = content.readNBytes(MAX_SECRET_BYTES);
      String secret = ByteOrderMark.decodeLeniently(bytes).strip();
      if (secret.lines().count() != 1 || bytes.length == MAX_SECRET_BYTES) {
        throw new IllegalArgumentException(
            prefix + fileKey + " must contain one line with the secret: " + file.get());
      }
      return Optional.of(secret);
    } catch (IOException | InvalidPathException e) {
      throw new IllegalArgumentException(prefix + fileKey + ": can't read " + file.get(), e);
    }
  }

  /** Returns a context that trusts only the CAs in {@code ca-file}, if that is set. */
  Optional<SSLContext> trust() {
    try {
      return optional("ca-file")
          .map(file -> Credentials.clientContext(Path.of(file), InstantSource.system()));
    } catch (TlsException | InvalidPathException e) {
      throw new IllegalArgumentException(prefix + "ca-file: " + e.getMessage(), e);
    }
  }

  private boolean isVariable(String key) {
    return optional(key).isPresent()
        && config.getValue(key).origin().description().equals("env variables");
  }
}
