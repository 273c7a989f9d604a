package dchat.client.demo;

import static java.util.stream.Collectors.joining;

import dchat.client.tui.text.Row;
import dchat.client.tui.text.Tone;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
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

  private static final int COLUMNS = 79;
  private static final int CHECKLIST_COLUMNS = 70;

  /** The tour reads no input, so it can't ask for the background. These suit black and white. */
  private enum Ink {
    BOLD("1"),
    GRAY("38;5;243"),
    GREEN("38;5;29"),
    RED("1;38;5;231;48;5;124");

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
    print("\n" + ink(Ink.BOLD, wrap("%2d  ".formatted(chapter), text)) + "\n");
  }

  /** Prints a note, for example about a node. */
  void note(String text) {
    print(clear() + wrap("    -- ", text) + "\n");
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
      print(clear() + ink(Ink.GRAY, line("...", user, text).lines().findFirst().orElseThrow()));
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
    print(clear() + ink(Ink.RED, wrap("    FAILED: ", why)) + "\n");
  }

  void checklistHead() {
    print("\n" + ink(Ink.BOLD, "    %-66s%9s".formatted("checklist", "took")) + "\n");
  }

  void passed(String what, Duration took) {
    String rows = wrap("    ", what, CHECKLIST_COLUMNS);
    int last = rows.length() - rows.lastIndexOf('\n') - 1;
    String gap = " ".repeat(Math.max(0, CHECKLIST_COLUMNS - last));
    print(ink(Ink.GREEN, "ok  ") + rows.stripLeading() + gap + "%9s%n".formatted(seconds(took)));
  }

  void notPassed(String what) {
    print(ink(Ink.RED, "NO") + "  " + wrap("    ", what).stripLeading() + "\n");
  }

  void gaveUp(String why) {
    print(clear() + ink(Ink.BOLD, wrap("    GAVE UP: ", why)) + "\n");
  }

  void notReached(String what) {
    print(ink(Ink.GRAY, wrap("-   ", what)) + "\n");
  }

  void verdict(boolean good, String text) {
    print("\n" + ink(good ? Ink.GREEN : Ink.RED, wrap("", text)) + "\n");
  }

  static String seconds(Duration time) {
    return String.format(Locale.ROOT, "%.2f s", time.toNanos() / 1e9);
  }

  private String line(String mark, String user, String text) {
    return wrap("%8s  %-6s ".formatted(mark, user), text);
  }

  private String wrap(String head, String text) {
    return wrap(head, text, COLUMNS);
  }

  /** Wraps between words, which a terminal wouldn't. A pipe gets whole lines. */
  private String wrap(String head, String text, int columns) {
    if (!terminal) {
      return head + text;
    }
    return Row.wrap(List.of(new Row.Span(head, Tone.NORMAL)), text, Tone.NORMAL, columns).stream()
        .map(row -> row.spans().stream().map(Row.Span::text).collect(joining()))
        .collect(joining("\n"));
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
