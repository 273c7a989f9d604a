package dchat.node.setup;

import java.io.Console;
import java.util.Optional;

/** Asks the administrator, if there is a terminal. */
final class Prompt {
  private Prompt() {}

  static String confirm(String question) {
    return ask(question, "no");
  }

  /** Asks on a terminal. Without a terminal, returns the default. */
  static String ask(String question, String usual) {
    Console console = System.console();
    return Optional.ofNullable(console)
        .map(terminal -> terminal.readLine("%s [%s]: ", question, usual))
        .map(String::strip)
        .filter(answer -> !answer.isEmpty())
        .orElse(usual);
  }

  /** Doesn't echo the answer. */
  static Optional<String> secret(String question) {
    return Optional.ofNullable(System.console())
        .map(terminal -> terminal.readPassword("%s: ", question))
        .map(typed -> new String(typed).strip())
        .filter(answer -> !answer.isEmpty());
  }
}
