package dchat.client.tui.input;

import java.util.Optional;

/** Tells commands from messages. */
public final class Slash {
  private Slash() {}

  /**
   * Returns the command in {@code typed}, or empty if it is a message. Blanks and invisible
   * characters before the slash don't count, because {@code /dm} would otherwise be posted together
   * with what follows.
   */
  public static Optional<String> command(String typed) {
    String text = typed.substring(start(typed));
    return text.startsWith("/") && !text.startsWith("//") ? Optional.of(text) : Optional.empty();
  }

  /** Returns the text of a message: a slash at its beginning was typed twice. */
  public static String message(String typed) {
    int start = start(typed);
    return typed.startsWith("//", start)
        ? typed.substring(0, start) + typed.substring(start + 1)
        : typed;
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
