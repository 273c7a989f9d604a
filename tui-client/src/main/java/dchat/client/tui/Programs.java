package dchat.client.tui;

import dchat.client.local.Shell;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Starts other programs for the reader. */
public final class Programs {
  private Programs() {}

  /** Opens a web address in the usual browser. Returns whether that worked. */
  public static boolean open(String url) {
    if (Shell.WINDOWS) {
      return run(List.of("rundll32", "url.dll,FileProtocolHandler", url), Map.of());
    }
    boolean isMac = System.getProperty("os.name").toLowerCase(Locale.ROOT).contains("mac");
    // In a session of its own, a browser that starts now doesn't end with ^C in this terminal.
    return isMac
        ? run(List.of("open", url), Map.of())
        : run(List.of("setsid", "xdg-open", url), Map.of())
            || run(List.of("xdg-open", url), Map.of());
  }

  /**
   * Runs the reader's command. Passes the texts as environment variables, because text from other
   * people must never become part of a shell command.
   */
  static boolean notify(String command, String title, String text) {
    return run(
        List.of("sh", "-c", command),
        Map.of("DCHAT_TITLE", noOption(title), "DCHAT_TEXT", noOption(text)));
  }

  /** Protects programs that take a text beginning with a dash for an option. */
  private static String noOption(String text) {
    return text.startsWith("-") ? " " + text : text;
  }

  private static boolean run(List<String> command, Map<String, String> environment) {
    ProcessBuilder program =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD);
    program.environment().putAll(environment);
    try {
      return program.start().waitFor() == 0;
    } catch (IOException e) {
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return true;
    }
  }
}
