package dchat.push;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Lets an implementation by others read a notification: the npm package {@code http_ece}, and the
 * signatures of Node.js. Skipped where npm can't install it.
 */
@Tag("gate")
class OtherImplementationTest {
  private static final String SCRIPT =
      """
      const crypto = require('crypto');
      const [body, privateKey, authSecret, token, sender] = process.argv.slice(2);
      const keys = crypto.createECDH('prime256v1');
      keys.setPrivateKey(privateKey, 'base64url');
      const plain = require('http_ece').decrypt(
        Buffer.from(body, 'base64'), { version: 'aes128gcm', privateKey: keys, authSecret });
      const [header, claims, signature] = token.split('.');
      const point = Buffer.from(sender, 'base64url');
      const key = crypto.createPublicKey({ format: 'jwk', key: { kty: 'EC', crv: 'P-256',
        x: point.subarray(1, 33).toString('base64url'), y: point.subarray(33).toString('base64url') } });
      const valid = crypto.verify('sha256', Buffer.from(header + '.' + claims),
        { key, dsaEncoding: 'ieee-p1363' }, Buffer.from(signature, 'base64url'));
      console.log(plain.toString(), valid, Buffer.from(claims, 'base64url').toString());
      """;

  @TempDir private Path folder;

  @Test
  void others_can_read_and_verify_notifications() throws Exception {
    assumeTrue(
        run("npm", "install", "--no-audit", "--no-fund", "http_ece@1.2.1").isPresent(),
        "npm can't install http_ece, so the encryption isn't compared with that of others");
    Files.writeString(folder.resolve("read.js"), SCRIPT);
    try (var service = new FakePushService()) {
      service.subscribe("phone");
      FakePushService.Browser phone = service.browser("phone");
      byte[] body =
          Encryption.encrypt(
              "hello Zoë".getBytes(StandardCharsets.UTF_8),
              Curve.bytes(phone.key()),
              phone.secret());
      var found = SenderKeys.create();
      String authorization =
          new SenderKeys(found.publicKey(), found.privateKey())
              .authorization(
                  URI.create("https://push.example.org/a/b?c"), "https://chat.example.org", 0);
      String token = authorization.replaceAll("vapid t=|, k=.*", "");
      assertThat(
              run(
                  "node",
                  "read.js",
                  Base64.getEncoder().encodeToString(body),
                  phone.privateKey(),
                  phone.secretText(),
                  token,
                  found.publicKey()))
          .hasValue(
              "hello Zoë true {\"aud\":\"https://push.example.org\",\"exp\":43200,"
                  + "\"sub\":\"https://chat.example.org\"}");
    }
  }

  /** Returns what a program has printed, or empty if it failed or isn't there. */
  private Optional<String> run(String... command) throws InterruptedException {
    try {
      Process process =
          new ProcessBuilder(Stream.of(command).toList())
              .directory(folder.toFile())
              .redirectErrorStream(true)
              .start();
      String printed =
          new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
      return process.waitFor() == 0 ? Optional.of(printed) : Optional.empty();
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
