package dchat.chat;

import dchat.chat.command.ChatSyntax;
import dchat.chat.command.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * Makes the subjects of alerts fit for the log and the tables. They come from other programs, and
 * are only compared with each other, so a hash can stand for one that is long or has NUL in it.
 * Others stay as they are, because nodes of 0.3.0 propose and store them like that.
 */
public final class HookSubjects {
  /** Commands in the log depend on it, so it never changes. */
  private static final int MAX_CHARACTERS = 600;

  private HookSubjects() {}

  /** Returns the subject to put into a command. */
  public static String proposed(String subject) {
    return subject.length() > MAX_CHARACTERS || ChatSyntax.forbiddenCharacter(subject).isPresent()
        ? hashed("proposed ", subject)
        : subject;
  }

  /**
   * Returns what the table holds for the subject of a command, which 0.3.0 may have proposed. The
   * hash differs from that of {@link #proposed}: a replica of 0.3.0 takes a subject and its
   * proposed hash for two subjects, and all replicas have to agree on which messages are
   * repetitions.
   */
  static String stored(String subject) {
    return subject.length() > MAX_CHARACTERS || subject.indexOf('\0') >= 0
        ? hashed("stored ", subject)
        : subject;
  }

  private static String hashed(String prefix, String subject) {
    return prefix + HexFormat.of().formatHex(Sha256.of(subject.getBytes(StandardCharsets.UTF_8)));
  }
}
