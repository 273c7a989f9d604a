package dchat.service;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bouncycastle.crypto.generators.Argon2BytesGenerator;
import org.bouncycastle.crypto.generators.Argon2BytesGenerator.BlockPool;
import org.bouncycastle.crypto.generators.Argon2BytesGenerator.FixedBlockPool;
import org.bouncycastle.crypto.params.Argon2Parameters;

/**
 * Argon2id (RFC 9106), the slow hash for passwords, and its PHC string, which contains the
 * parameters.
 *
 * @param memoryKib memory to fill
 * @param iterations passes over that memory
 * @param lanes degree of parallelism; this implementation computes them one after the other
 */
record Argon2id(int memoryKib, int iterations, int lanes) {
  private static final int HASH_BYTES = 32;
  private static final Pattern PHC =
      Pattern.compile(
          "\\$argon2id\\$v=19\\$m=([0-9]{1,7}),t=([0-9]{1,4}),p=([0-9]{1,3})"
              + "\\$([A-Za-z0-9+/]+)\\$([A-Za-z0-9+/]+)");

  /**
   * The blocks of 1 KiB that a thread's last hash has used. New ones would outlive the young
   * generation, and a crowd's sign-ins would then force full collections. Idle threads end.
   */
  private static final ThreadLocal<BlockPool> BLOCKS =
      ThreadLocal.withInitial(() -> new FixedBlockPool(20_000));

  /** Hashes a password to a PHC string. */
  String hash(byte[] password, byte[] salt) {
    return phc(salt, raw(password, salt, new byte[0], new byte[0], HASH_BYTES));
  }

  /**
   * Returns a PHC string that no password matches, but that takes as long to check as a real one.
   */
  String unmatched(int saltBytes) {
    return phc(new byte[saltBytes], new byte[HASH_BYTES]);
  }

  private String phc(byte[] salt, byte[] hash) {
    Base64.Encoder base64 = Base64.getEncoder().withoutPadding();
    return "$argon2id$v=19$m=%d,t=%d,p=%d$%s$%s"
        .formatted(
            memoryKib, iterations, lanes, base64.encodeToString(salt), base64.encodeToString(hash));
  }

  /**
   * Returns whether the password matches, in constant time.
   *
   * @throws IllegalArgumentException if {@code phc} isn't an Argon2id PHC string
   */
  static boolean verify(byte[] password, String phc) {
    Matcher parts = parts(phc);
    byte[] salt = Base64.getDecoder().decode(parts.group(4));
    byte[] expected = Base64.getDecoder().decode(parts.group(5));
    byte[] found = of(parts).raw(password, salt, new byte[0], new byte[0], expected.length);
    return MessageDigest.isEqual(found, expected);
  }

  /** Returns whether {@code phc} was computed with other parameters. */
  boolean isOutdated(String phc) {
    return !of(parts(phc)).equals(this);
  }

  private static Argon2id of(Matcher parts) {
    return new Argon2id(
        Integer.parseInt(parts.group(1)),
        Integer.parseInt(parts.group(2)),
        Integer.parseInt(parts.group(3)));
  }

  private static Matcher parts(String phc) {
    return Optional.of(PHC.matcher(phc))
        .filter(Matcher::matches)
        .orElseThrow(() -> new IllegalArgumentException("not an Argon2id PHC string"));
  }

  byte[] raw(byte[] password, byte[] salt, byte[] secret, byte[] associated, int length) {
    var generator = new Argon2BytesGenerator();
    generator.init(
        new Argon2Parameters.Builder(Argon2Parameters.ARGON2_id)
            .withVersion(Argon2Parameters.ARGON2_VERSION_13)
            .withMemoryAsKB(memoryKib)
            .withIterations(iterations)
            .withParallelism(lanes)
            .withBlockPool(BLOCKS.get())
            .withSalt(salt)
            .withSecret(secret)
            .withAdditional(associated)
            .build());
    byte[] hash = new byte[length];
    generator.generateBytes(password, hash);
    return hash;
  }

  /** Returns the bytes of a password. */
  static byte[] bytes(String password) {
    return password.getBytes(StandardCharsets.UTF_8);
  }
}
