package dchat.client.demo;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.Locale;

/**
 * The output of the tour: chapters, messages, events of nodes, and a checklist at the end. On a
 * terminal, messages that aren't committed yet are gray, as in the chat; elsewhere only results are
 * printed. Nothing is shown by colour alone.
 */
final class TourScreen {
  private static final String CLEAR_LINE = "\r\u001b[K";

  /** The pause after a message on a terminal, so that people can read it. */
  private static final Duration READING = Duration.ofMillis(450);

  private enum Ink {
    BOLD("1"),
    GRAY("90"),
    GREEN("32"),
    RED("1;31"),
    CYAN("36");

    private final String code;

    Ink(String code) {
      this.code = code;
    }
  }

  private final PrintWriter out;
  private final boolean terminal;
  private final boolean coloured;
  private int chapter;

  /**
   * @param terminal whether printed text can be replaced
   * @param coloured only used on a terminal
   */
  TourScreen(PrintWriter out, boolean terminal, boolean coloured) {
    this.out = out;
    this.terminal = terminal;
    this.coloured = terminal && coloured;
  }

  void title(String text) {
    print(ink(Ink.BOLD, text) + "\n");
  }

  void chapter(String text) {
    chapter++;
    print("\n" + ink(Ink.BOLD, "%2d  %s".formatted(chapter, text)) + "\n");
  }

  /** Prints a note, for example about a node. */
  void note(String text) {
    print(clear() + ink(Ink.CYAN, "    -- " + text) + "\n");
  }

  /** Prints a note for each sentence. */
  void notes(String sentences) {
    for (String sentence : sentences.split("(?<=\\.) ")) {
      note(sentence);
    }
  }

  /** Prints a line that the next output replaces. Only on a terminal. */
  void waiting(String text) {
    if (terminal) {
      print(clear() + ink(Ink.GRAY, "    .. " + text));
    }
  }

  /** A message that is being sent. */
  void pending(String user, String text) {
    if (terminal) {
      print(clear() + ink(Ink.GRAY, line("...", user, text)));
    }
  }

  void committed(long index, String user, String text) throws InterruptedException {
    print(clear() + line(Long.toString(index), user, text) + "\n");
    if (terminal) {
      Thread.sleep(READING);
    }
  }

  /** A message whose outcome isn't known. */
  void unknown(String user, String text) {
    print(clear() + ink(Ink.GRAY, line("?", user, text)) + "\n");
  }

  void failed(String why) {
    print(clear() + ink(Ink.RED, "    FAILED: " + why) + "\n");
  }

  void checklistHead() {
    print("\n" + ink(Ink.BOLD, "    %-66s%9s".formatted("checklist", "took")) + "\n");
  }

  void passed(String what, Duration took) {
    print(ink(Ink.GREEN, "ok  ") + "%-66s%9s%n".formatted(what, seconds(took)));
  }

  void notPassed(String what) {
    print(ink(Ink.RED, "NO  ") + what + "\n");
  }

  void gaveUp(String why) {
    print(clear() + ink(Ink.BOLD, "    GAVE UP: " + why) + "\n");
  }

  void notReached(String what) {
    print(ink(Ink.GRAY, "-   " + what) + "\n");
  }

  void verdict(boolean good, String text) {
    print("\n" + ink(good ? Ink.GREEN : Ink.RED, text) + "\n");
  }

  static String seconds(Duration time) {
    return String.format(Locale.ROOT, "%.2f s", time.toNanos() / 1e9);
  }

  private static String line(String mark, String user, String text) {
    return "%8s  %-6s %s".formatted(mark, user, text);
  }

  private String clear() {
    return terminal ? CLEAR_LINE : "";
  }

  private String ink(Ink ink, String text) {
    return coloured ? "\u001b[" + ink.code + "m" + text + "\u001b[0m" : text;
  }

  private void print(String text) {
    out.print(text);
    out.flush();
  }
}
