package dchat.service;

import dchat.chat.command.Sha256;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Locale;

/**
 * Generates session tokens: 256 random bits that only the user has. The chat stores their SHA-256.
 */
public final class Tokens {
  private static final int TOKEN_BYTES = 32;

  /** Leaves out characters that look alike. */
  private static final String CODE_CHARACTERS = "abcdefghijkmnpqrstuvwxyz23456789";

  private final SecureRandom random = new SecureRandom();

  /** Returns a new token. */
  public String next() {
    byte[] token = new byte[TOKEN_BYTES];
    random.nextBytes(token);
    return Base64.getUrlEncoder().withoutPadding().encodeToString(token);
  }

  /** Returns a code that people can type: 16 characters, 80 random bits. */
  public String shortCode() {
    return shortCodeOf(next());
  }

  /** Returns the same code for the same secret, which the code doesn't reveal. */
  public static String shortCodeOf(String secret) {
    byte[] digest = Sha256.of(("code " + secret).getBytes(StandardCharsets.UTF_8));
    StringBuilder code = new StringBuilder();
    for (int i = 0; i < 16; i++) {
      code.append(CODE_CHARACTERS.charAt(Math.floorMod(digest[i], CODE_CHARACTERS.length())));
    }
    return code.toString();
  }

  /**
   * Returns a code as {@link #shortCode} has created it. Phones write the first letter as a
   * capital, and people copy a code with the space or full stop after it.
   */
  public static String typedCode(String code) {
    // Without the look-behind, a long run of other characters would take quadratic time.
    return code.toLowerCase(Locale.ROOT).replaceAll("^[^a-z0-9]++|(?<=[a-z0-9])[^a-z0-9]++$", "");
  }

  /** Returns the SHA-256 of a token, in hexadecimal digits. */
  public static String hash(String token) {
    return HexFormat.of().formatHex(Sha256.of(token.getBytes(StandardCharsets.UTF_8)));
  }
}
