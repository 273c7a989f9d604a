package dchat.client.importer.exports;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Makes ids that are the same in each export of a chat. */
final class Ids {
  /** Leaves room for the number of a part. */
  private static final int LONGEST = 56;

  private Ids() {}

  /** Joins the parts, or hashes them if the result can't be an id here. */
  static String of(String chat, String... parts) {
    String joined = chat + "." + String.join(".", parts);
    return joined.length() <= LONGEST
            && joined.chars().allMatch(c -> c > ' ' && c < 0x7f && c != '/')
        ? joined
        : chat.replaceFirst("\\..*", "") + "." + HexFormat.of().formatHex(sha256(joined), 0, 16);
  }

  static byte[] sha256(String text) {
    try {
      return MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java runtime has SHA-256", e);
    }
  }
}
