package dchat.client.tui.model;

/**
 * How a slash command is typed. The help shows it, and completion follows it.
 *
 * @param section the heading in the help
 * @param syntax the command and its parameters, such as {@code /mod [NAME [ROLE]]}. Three dots
 *     repeat the last one
 */
public record Usage(String section, String name, String syntax, String help) {
  /** Returns the parameter at a position from 1, without brackets; empty if there is none. */
  String parameter(int position) {
    String[] words = syntax.replaceAll("[\\[\\]]", "").split(" ");
    return position < words.length || syntax.matches(".*\\.{3}]?")
        ? words[Math.min(position, words.length - 1)]
        : "";
  }
}
