package dchat.push;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.security.interfaces.ECPublicKey;
import java.util.Arrays;
import java.util.HexFormat;
import javax.crypto.Cipher;
import javax.crypto.KDF;
import javax.crypto.KeyAgreement;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.HKDFParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encrypts a notification so that only the browser can read it, and not its push service (RFC 8291,
 * with the content coding {@code aes128gcm} of RFC 8188).
 */
public final class Encryption {
  private static final int SALT_BYTES = 16;
  private static final int KEY_BYTES = 16;
  private static final int NONCE_BYTES = 12;
  private static final int RECORD_SIZE = 4_096;
  private static final byte LAST_RECORD = 2;

  private static final int MAX_SECRET_BYTES = 64;

  /** A topic has at most 32 characters (RFC 8030, section 5.4). */
  private static final int TOPIC_BYTES = 16;

  private Encryption() {}

  /** Returns whether a browser's key and secret, in Base64 for URLs, are valid. */
  public static boolean isUsable(String key, String secret) {
    try {
      byte[] secretBytes = Curve.bytes(secret);
      encrypt(new byte[1], Curve.bytes(key), secretBytes);
      return secretBytes.length > 0 && secretBytes.length <= MAX_SECRET_BYTES;
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      return false;
    }
  }

  /**
   * @param key the browser's public key, and {@code secret} its secret
   * @throws GeneralSecurityException if the key isn't one
   */
  static byte[] encrypt(byte[] plain, byte[] key, byte[] secret) throws GeneralSecurityException {
    byte[] salt = new byte[SALT_BYTES];
    new SecureRandom().nextBytes(salt);
    return encrypt(plain, key, secret, Curve.newKeys(), salt);
  }

  /**
   * @param own keys for this message only
   */
  static byte[] encrypt(byte[] plain, byte[] key, byte[] secret, KeyPair own, byte[] salt)
      throws GeneralSecurityException {
    byte[] ownKey = Curve.encoded((ECPublicKey) own.getPublic());
    KeyAgreement agreement = KeyAgreement.getInstance("ECDH");
    agreement.init(own.getPrivate());
    agreement.doPhase(Curve.publicKey(key), true);
    Derived derived = derive(agreement.generateSecret(), secret, key, ownKey, salt);
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(
        Cipher.ENCRYPT_MODE,
        new SecretKeySpec(derived.key(), "AES"),
        new GCMParameterSpec(128, derived.nonce()));
    byte[] header =
        ByteBuffer.allocate(SALT_BYTES + Integer.BYTES + 1)
            .put(salt)
            .putInt(RECORD_SIZE)
            .put((byte) ownKey.length)
            .array();
    return joined(header, ownKey, cipher.doFinal(joined(plain, new byte[] {LAST_RECORD})));
  }

  /**
   * Returns the header {@code Topic}. The push service doesn't know the browser's secret, so it can
   * neither guess the conversation nor recognise it on other devices.
   */
  static String topic(String name, byte[] secret) throws GeneralSecurityException {
    byte[] hash = hmac(secret, ("topic " + name).getBytes(StandardCharsets.UTF_8));
    return HexFormat.of().formatHex(hash, 0, TOPIC_BYTES);
  }

  /** What both sides derive from the agreed secret. */
  record Derived(byte[] key, byte[] nonce) {}

  static Derived derive(byte[] agreed, byte[] secret, byte[] browser, byte[] sender, byte[] salt)
      throws GeneralSecurityException {
    byte[] info = joined(text("WebPush: info\0"), browser, sender);
    byte[] shared = hkdf(secret, agreed, info, 32);
    return new Derived(
        hkdf(salt, shared, text("Content-Encoding: aes128gcm\0"), KEY_BYTES),
        hkdf(salt, shared, text("Content-Encoding: nonce\0"), NONCE_BYTES));
  }

  private static byte[] hkdf(byte[] salt, byte[] input, byte[] info, int length)
      throws GeneralSecurityException {
    var spec = HKDFParameterSpec.ofExtract().addSalt(salt).addIKM(input).thenExpand(info, length);
    return KDF.getInstance("HKDF-SHA256").deriveData(spec);
  }

  private static byte[] hmac(byte[] key, byte[] input) throws GeneralSecurityException {
    Mac mac = Mac.getInstance("HmacSHA256");
    mac.init(new SecretKeySpec(key, "HmacSHA256"));
    return mac.doFinal(input);
  }

  private static byte[] text(String ascii) {
    return ascii.getBytes(StandardCharsets.US_ASCII);
  }

  private static byte[] joined(byte[]... parts) {
    ByteBuffer all = ByteBuffer.allocate(Arrays.stream(parts).mapToInt(part -> part.length).sum());
    Arrays.stream(parts).forEach(all::put);
    return all.array();
  }
}
