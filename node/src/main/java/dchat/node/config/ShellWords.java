package dchat.node.config;

/** Formats the arguments of commands that people copy into a shell. */
public final class ShellWords {
  private ShellWords() {}

  /** Returns a path or other value as one word, in quotes if it needs them. */
  public static String quoted(Object value) {
    String text = value.toString();
    return text.matches("[\\w@%+=:,./-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
  }
}
