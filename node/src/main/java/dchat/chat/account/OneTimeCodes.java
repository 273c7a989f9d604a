package dchat.chat.account;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.eatthepath.otp.HmacOneTimePasswordGenerator;
import dchat.chat.command.Sha256;
import dchat.chat.command.TwoFactorCommand.Code;
import dchat.chat.command.TwoFactorCommand.Secret;
import java.security.InvalidKeyException;
import java.security.MessageDigest;
import java.text.Normalizer;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.util.encoders.Base32;

/**
 * Computes the codes of authenticator apps (RFC 6238: SHA-1, six digits, 30 seconds) and recovery
 * codes. Rules use it, so no result may ever change.
 */
public final class OneTimeCodes {
  public static final long STEP_MILLIS = 30_000;

  private static final int RECOVERY_CODES = 10;
  private static final int RECOVERY_CHARACTERS = 16;

  /** Leaves out characters that look alike. */
  private static final String CHARACTERS = "abcdefghijkmnpqrstuvwxyz23456789";

  private OneTimeCodes() {}

  /** Reads a code as people type or paste it. Returns empty for a blank one. */
  public static Optional<Code> typed(String text, long atMillis) {
    String plain = plain(text);
    return text.isBlank()
        ? Optional.empty()
        : Optional.of(new Code(isOfApp(plain) ? plain : hash(plain), atMillis / STEP_MILLIS));
  }

  private static String plain(String text) {
    // Normalizing can take quadratic time, and no code is this long.
    return (text.length() > 1_000 ? text : Normalizer.normalize(text, Normalizer.Form.NFKC))
        .toLowerCase(Locale.ROOT)
        .replaceAll("[^a-z0-9]", "");
  }

  static boolean isOfApp(String value) {
    return value.matches("[0-9]{6}");
  }

  /** Returns the code that an app shows during a time step. */
  public static String at(Secret secret, long step) {
    var key = new SecretKeySpec(Base32.decode(secret.base32()), "HmacSHA1");
    try {
      return new HmacOneTimePasswordGenerator()
          .generateOneTimePasswordString(key, step, Locale.ROOT);
    } catch (InvalidKeyException e) {
      throw new IllegalStateException("HMAC takes any key", e);
    }
  }

  /** Returns the latest step that has this code, among the present one and its two neighbours. */
  static OptionalLong stepOf(Secret secret, Code code) {
    byte[] given = code.value().getBytes(UTF_8);
    return LongStream.of(code.step() - 1, code.step(), code.step() + 1)
        .filter(step -> MessageDigest.isEqual(at(secret, step).getBytes(US_ASCII), given))
        .max();
  }

  /**
   * Returns the recovery codes that the command at a log index gives, with 80 bits each. They are
   * derived from the secret, so that any node can show the same ones to a repeated request.
   */
  public static List<String> recoveryCodes(Secret secret, long index) {
    return IntStream.range(0, RECOVERY_CODES)
        .mapToObj(number -> secret.base32() + " recovery " + index + " " + number)
        .map(seed -> inGroups(Sha256.of(seed.getBytes(US_ASCII))))
        .toList();
  }

  private static String inGroups(byte[] random) {
    var code = new StringBuilder();
    for (int i = 0; i < RECOVERY_CHARACTERS; i++) {
      code.append(i > 0 && i % 4 == 0 ? "-" : "");
      code.append(CHARACTERS.charAt(Math.floorMod(random[i], CHARACTERS.length())));
    }
    return code.toString();
  }

  /** Returns what is stored of a recovery code. */
  static String hash(String code) {
    return HexFormat.of().formatHex(Sha256.of(plain(code).getBytes(US_ASCII)));
  }
}
