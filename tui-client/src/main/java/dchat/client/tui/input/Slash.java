package dchat.client.tui.input;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Tells commands from messages. */
public final class Slash {
  /** Includes slips such as {@code /dm@bob}, which would otherwise post a private text. */
  private static final Pattern COMMAND =
      Pattern.compile(
          "/(?:$|(?i:dm|msg|query)[,;:]|(?:[A-Za-z0-9-]+|\\?)(?:$|[\\s\\p{Z}\\p{Cf}@#]))");

  private static final Pattern POSTING = Pattern.compile("/(?:me|msg|dm|query|forward|upload)\\s");

  private static final Pattern PRIVATE =
      Pattern.compile("^/(?:dm|msg|query|forward|report|login|register|pair|email)\\b");

  private static final Pattern COMMENT_OR_PATH = Pattern.compile("/\\*|/[\\w.-]+/");

  private Slash() {}

  /**
   * Returns the command in {@code typed}, or empty if it is a message. Blanks and invisible
   * characters before the slash don't count, because {@code /dm} would otherwise be posted together
   * with what follows. The command's name is returned in lower case.
   */
  public static Optional<String> command(String typed) {
    String text = typed.substring(start(typed));
    Matcher name = COMMAND.matcher(text);
    return name.lookingAt()
        ? Optional.of(name.group().toLowerCase(Locale.ROOT) + text.substring(name.end()))
        : Optional.empty();
  }

  /**
   * Returns whether a message may be a mistyped command, such as {@code /dm.bob}. Its shape doesn't
   * tell it from a path.
   */
  public static boolean mayBeSlip(String typed) {
    String text = typed.substring(start(typed));
    return text.startsWith("／") || text.startsWith("/") && !text.startsWith("//");
  }

  /**
   * Returns whether the input begins with several pasted lines that start with a comment or a path.
   * A slip such as {@code /dm/bob} doesn't count as a path.
   */
  public static boolean isPastedCode(Editor input) {
    String text = input.text().strip();
    int lineEnd = text.indexOf('\n');
    return lineEnd > 0
        && input.pasted().contains(text.substring(0, lineEnd + 2))
        && COMMENT_OR_PATH.matcher(text).lookingAt()
        && !PRIVATE.matcher(text.toLowerCase(Locale.ROOT)).find();
  }

  /** Returns whether a paste only looks like a command: it has several lines. */
  public static boolean needsEscape(String pasted) {
    return command(pasted).isPresent() && pasted.strip().lines().count() > 1 && !isPrivate(pasted);
  }

  /** Returns whether this is a command whose text must not be posted in the open room. */
  public static boolean isPrivate(String typed) {
    return command(typed).filter(PRIVATE.asPredicate()).isPresent();
  }

  /** Returns whether this is a message, or a command that contains one. */
  static boolean isPosted(String typed) {
    return command(typed).map(text -> POSTING.matcher(text).lookingAt()).orElse(true);
  }

  /** Removes the slash that was typed to keep a message from being taken for a command. */
  static String message(String typed, String pasted) {
    int start = start(typed);
    String text = typed.substring(start);
    boolean isEscaped =
        text.startsWith("//")
            && command(text.substring(1)).isPresent()
            && !pasted.replace("://", "").contains(text.substring(0, Math.min(3, text.length())));
    return isEscaped ? typed.substring(0, start) + text.substring(1) : typed;
  }

  /** Returns the input that posts exactly this message. */
  public static Editor escaped(String message) {
    int start = start(message);
    return command(message).isEmpty()
        ? Editor.of(message)
        : Editor.typed(message.substring(0, start) + "/").paste(message.substring(start));
  }

  private static int start(String typed) {
    int at = 0;
    while (at < typed.length() && isInvisible(typed.codePointAt(at))) {
      at += Character.charCount(typed.codePointAt(at));
    }
    return at;
  }

  private static boolean isInvisible(int point) {
    int type = Character.getType(point);
    return Character.isWhitespace(point)
        || Character.isSpaceChar(point)
        || type == Character.FORMAT
        || type == Character.CONTROL;
  }
}
