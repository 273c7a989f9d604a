package dchat.client.tui.terminal;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Control sequences for links, titles, the clipboard and notifications. Terminals ignore sequences
 * that they don't support. The texts must not contain control characters.
 */
final class Osc {
  private static final String ESC = "\u001b";
  private static final String BEGINS = ESC + "]";
  private static final String ENDS = ESC + "\\";

  /** Keeps the title of the window, to be restored at the end. */
  static final String SAVE_TITLE = ESC + "[22;2t";

  static final String RESTORE_TITLE = ESC + "[23;2t";

  /** Asks for the background colour. After the usual end, rxvt would answer with half of one. */
  static final String ASK_BACKGROUND = BEGINS + "11;?\u0007";

  private Osc() {}

  /**
   * Makes the following text a link to {@code url}. The rows of a wrapped address have the same id,
   * so that the terminal treats them as one link.
   *
   * @param url empty to end a link
   */
  static String link(String url) {
    String id = url.isEmpty() ? "" : "id=" + Integer.toHexString(url.hashCode());
    return BEGINS + "8;" + id + ";" + url + ENDS;
  }

  static String clipboard(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    return BEGINS + "52;c;" + Base64.getEncoder().encodeToString(bytes) + ENDS;
  }

  static String title(String text) {
    return BEGINS + "2;" + text + ENDS;
  }

  /**
   * Shows a notification on the desktop. Some terminals know only the sequence with a title, most
   * others only the one without. After that one, some take a number for a command, for example to
   * show a progress bar, and anybody can choose a name such as {@code 4;3;0;x}.
   *
   * @param environment describes the terminal
   */
  static String notification(Map<String, String> environment, String title, String text) {
    String terminal = environment.getOrDefault("TERM", "");
    boolean titled =
        environment.containsKey("VTE_VERSION")
            || Stream.of("rxvt", "foot", "ghostty").anyMatch(terminal::contains);
    String about = title.replace(';', ',');
    String sequence =
        titled
            ? BEGINS + "777;notify;" + about + ";" + text + ENDS
            : BEGINS + "9;" + about.replaceFirst("^(?=\\d)", " ") + ": " + text + ENDS;
    // tmux forwards sequences wrapped like this, if allow-passthrough is on.
    return environment.containsKey("TMUX")
        ? ESC + "Ptmux;" + sequence.replace(ESC, ESC + ESC) + ENDS
        : sequence;
  }
}
