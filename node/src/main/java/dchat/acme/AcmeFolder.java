package dchat.acme;

import dchat.io.DurableFile;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Base64;
import java.util.Map;
import java.util.Properties;

/** Stores the account's key, the record of orders and the certificate, for this user only. */
record AcmeFolder(Path path) {
  private static final String ACCOUNT = "account.properties";
  private static final String ORDERS = "orders.properties";
  private static final String RETRY = "retry";

  /** Returns the account's key, and creates it at the first call. */
  KeyPair accountKey() throws IOException, GeneralSecurityException {
    if (!Files.exists(path.resolve(ACCOUNT))) {
      KeyPair created = newKey();
      Base64.Encoder base64 = Base64.getEncoder();
      write(
          ACCOUNT,
          Map.of(
              "public", base64.encodeToString(created.getPublic().getEncoded()),
              "private", base64.encodeToString(created.getPrivate().getEncoded())));
    }
    Properties stored = read(ACCOUNT);
    KeyFactory keys = KeyFactory.getInstance("EC");
    Base64.Decoder base64 = Base64.getMimeDecoder();
    return new KeyPair(
        keys.generatePublic(
            new X509EncodedKeySpec(base64.decode(stored.getProperty("public", "")))),
        keys.generatePrivate(
            new PKCS8EncodedKeySpec(base64.decode(stored.getProperty("private", "")))));
  }

  static KeyPair newKey() throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(new ECGenParameterSpec("secp256r1"));
    return generator.generateKeyPair();
  }

  /** Returns the record of orders. A damaged one counts as a failure at the time of its writing. */
  Orders orders() throws IOException {
    if (!Files.exists(path.resolve(ORDERS))) {
      return Orders.NONE;
    }
    try {
      Properties stored = read(ORDERS);
      return new Orders(
          stored.getProperty("directory", ""),
          stored.getProperty("asked", ""),
          Instant.parse(stored.getProperty("last", "")),
          Integer.parseInt(stored.getProperty("failures")),
          Boolean.parseBoolean(stored.getProperty("obstructed")),
          Instant.parse(stored.getProperty("not-before", "")),
          stored.getProperty("error", ""));
    } catch (DateTimeParseException | IllegalArgumentException e) {
      return Orders.NONE.begun(Files.getLastModifiedTime(path.resolve(ORDERS)).toInstant(), false);
    }
  }

  void save(Orders orders) throws IOException {
    write(
        ORDERS,
        Map.of(
            "directory", orders.directory(),
            "asked", orders.asked(),
            "last", orders.last().toString(),
            "failures", Integer.toString(orders.failures()),
            "obstructed", Boolean.toString(orders.wasObstructed()),
            "not-before", orders.notBefore().toString(),
            "error", orders.error()));
  }

  /** Leaves a marker. Editing the record would race with the node, and change the file's owner. */
  void requestRetry() throws IOException {
    try {
      Files.createFile(path.resolve(RETRY));
    } catch (NoSuchFileException | FileAlreadyExistsException e) {
      // The node has never ordered, or will retry anyway.
    }
  }

  void applyRetryRequest() throws IOException {
    if (Files.exists(path.resolve(RETRY))) {
      save(orders().withoutBackoff());
      Files.delete(path.resolve(RETRY));
    }
  }

  private Properties read(String name) throws IOException {
    var properties = new Properties();
    try (Reader reader =
        new InputStreamReader(Files.newInputStream(path.resolve(name)), StandardCharsets.UTF_8)) {
      properties.load(reader);
    }
    return properties;
  }

  private void write(String name, Map<String, String> values) throws IOException {
    var properties = new Properties();
    properties.putAll(values);
    var text = new StringWriter();
    properties.store(text, null);
    replace(path.resolve(name), text.toString());
  }

  /** Replaces a file of this folder, completely or not at all. */
  void replace(Path file, String text) throws IOException {
    Files.createDirectories(path);
    Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwx------"));
    DurableFile.replace(file, text);
  }
}
