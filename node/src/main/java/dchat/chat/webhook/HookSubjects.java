package dchat.chat.webhook;

import dchat.chat.command.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * Makes the subjects of alerts that 0.3.0 proposes fit for the tables. They come from other
 * programs, and are only compared with each other, so a hash can stand for one that is long or has
 * NUL in it. Others stay as they are, because nodes of 0.3.0 store them like that.
 */
final class HookSubjects {
  /** Commands in the log depend on it, so it never changes. */
  private static final int MAX_CHARACTERS = 600;

  private HookSubjects() {}

  /** Returns what the table holds for the subject of a command. */
  static String stored(String subject) {
    return subject.length() > MAX_CHARACTERS || subject.indexOf('\0') >= 0
        ? "stored " + HexFormat.of().formatHex(Sha256.of(subject.getBytes(StandardCharsets.UTF_8)))
        : subject;
  }
}
