package dchat.push;

import java.math.BigInteger;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.ECPublicKey;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPoint;
import java.security.spec.ECPrivateKeySpec;
import java.security.spec.ECPublicKeySpec;
import java.util.Arrays;
import java.util.Base64;

/** Keys of the curve P-256, in the short form that browsers use. */
final class Curve {
  private static final ECGenParameterSpec P256 = new ECGenParameterSpec("secp256r1");
  private static final int BYTES = 32;
  private static final byte UNCOMPRESSED = 4;

  private Curve() {}

  static String text(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }

  /**
   * @throws IllegalArgumentException if it isn't Base64 for URLs
   */
  static byte[] bytes(String text) {
    return Base64.getUrlDecoder().decode(text);
  }

  static KeyPair newKeys() throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(P256);
    return generator.generateKeyPair();
  }

  private static ECParameterSpec parameters() throws GeneralSecurityException {
    AlgorithmParameters parameters = AlgorithmParameters.getInstance("EC");
    parameters.init(P256);
    return parameters.getParameterSpec(ECParameterSpec.class);
  }

  /** Returns a point of the curve: a byte 4 and both coordinates. */
  static byte[] encoded(ECPublicKey key) {
    byte[] point = new byte[1 + 2 * BYTES];
    point[0] = UNCOMPRESSED;
    write(key.getW().getAffineX(), point, 1);
    write(key.getW().getAffineY(), point, 1 + BYTES);
    return point;
  }

  static byte[] encoded(ECPrivateKey key) {
    byte[] number = new byte[BYTES];
    write(key.getS(), number, 0);
    return number;
  }

  private static void write(BigInteger number, byte[] to, int at) {
    byte[] bytes = number.toByteArray();
    int length = Math.min(bytes.length, BYTES);
    System.arraycopy(bytes, bytes.length - length, to, at + BYTES - length, length);
  }

  /**
   * @throws GeneralSecurityException if the bytes aren't a point
   */
  static ECPublicKey publicKey(byte[] point) throws GeneralSecurityException {
    if (point.length != 1 + 2 * BYTES || point[0] != UNCOMPRESSED) {
      throw new GeneralSecurityException("a public key has 65 bytes, of which the first is 4");
    }
    var x = new BigInteger(1, Arrays.copyOfRange(point, 1, 1 + BYTES));
    var y = new BigInteger(1, Arrays.copyOfRange(point, 1 + BYTES, point.length));
    return (ECPublicKey)
        KeyFactory.getInstance("EC")
            .generatePublic(new ECPublicKeySpec(new ECPoint(x, y), parameters()));
  }

  static ECPrivateKey privateKey(byte[] number) throws GeneralSecurityException {
    return (ECPrivateKey)
        KeyFactory.getInstance("EC")
            .generatePrivate(new ECPrivateKeySpec(new BigInteger(1, number), parameters()));
  }
}
