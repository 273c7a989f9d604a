package dchat.push;

import dchat.chat.command.PushCommand.FoundPush;
import dchat.http.message.Json;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.Signature;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.ECPublicKey;
import java.time.Duration;

/**
 * The keys with which the chat proves to push services that it is the sender (VAPID, RFC 8292).
 *
 * @param publicKey browsers accept only notifications that are signed with the other one
 */
public record SenderKeys(String publicKey, String privateKey) {
  /** Push services accept at most 24 hours. */
  static final Duration VALID = Duration.ofHours(12);

  private static final String HEADER = "{\"typ\":\"JWT\",\"alg\":\"ES256\"}";

  /** Returns the command that gives a chat its keys. */
  public static FoundPush create() {
    try {
      KeyPair keys = Curve.newKeys();
      return new FoundPush(
          Curve.text(Curve.encoded((ECPublicKey) keys.getPublic())),
          Curve.text(Curve.encoded((ECPrivateKey) keys.getPrivate())));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java runtime has P-256", e);
    }
  }

  /**
   * Returns the header {@code Authorization} for a push service.
   *
   * @param contact an address for the operators of the service
   */
  String authorization(URI service, String contact, long nowMillis)
      throws GeneralSecurityException {
    String claims =
        Json.object()
            .put("aud", audience(service))
            .put("exp", (nowMillis + VALID.toMillis()) / 1_000)
            .put("sub", contact)
            .toString();
    String signed = encoded(HEADER) + "." + encoded(claims);
    Signature signature = Signature.getInstance("SHA256withECDSAinP1363Format");
    signature.initSign(Curve.privateKey(Curve.bytes(privateKey)));
    signature.update(signed.getBytes(StandardCharsets.US_ASCII));
    return "vapid t=" + signed + "." + Curve.text(signature.sign()) + ", k=" + publicKey;
  }

  /** Returns the origin for which a token is valid. */
  static String audience(URI service) {
    String port = service.getPort() >= 0 ? ":" + service.getPort() : "";
    return service.getScheme() + "://" + service.getHost() + port;
  }

  private static String encoded(String text) {
    return Curve.text(text.getBytes(StandardCharsets.UTF_8));
  }
}
