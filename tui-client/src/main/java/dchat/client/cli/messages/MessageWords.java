package dchat.client.cli.messages;

import dchat.client.cli.common.OutputOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Stack;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Keeps the words of a message apart from the options of {@code dchat send}, because they may look
 * like options. Options come before the first word, or at the very end. After {@code --}, there are
 * none.
 */
final class MessageWords implements IParameterPreprocessor {
  private static final String NO_MORE_OPTIONS = "--";

  /** Puts all options first, then {@code --}, the room and the message. */
  @Override
  public boolean preprocess(
      Stack<String> arguments, CommandSpec spec, ArgSpec none, Map<String, Object> info) {
    List<String> rest = new ArrayList<>(arguments.reversed());
    List<String> ordered = new ArrayList<>();
    moveOptions(rest, ordered, spec);
    if (rest.isEmpty() || rest.getFirst().startsWith("-")) {
      // Already in order, or there is an unknown option, which picocli reports.
      return false;
    }
    String room = rest.removeFirst();
    moveOptions(rest, ordered, spec);
    if (!rest.isEmpty() && rest.getFirst().equals(NO_MORE_OPTIONS)) {
      rest.removeFirst();
    } else {
      List<String> last = rest.subList(endOfMessage(rest, spec), rest.size());
      ordered.addAll(last);
      last.clear();
    }
    ordered.add(NO_MORE_OPTIONS);
    ordered.add(room);
    ordered.addAll(rest);
    arguments.clear();
    arguments.addAll(ordered.reversed());
    return false;
  }

  private static void moveOptions(List<String> from, List<String> to, CommandSpec spec) {
    for (int length = optionAt(from, 0, spec); length > 0; length = optionAt(from, 0, spec)) {
      List<String> option = from.subList(0, length);
      to.addAll(option);
      option.clear();
    }
  }

  /** Returns how many arguments the option there has, with its value. Returns 0 for other words. */
  private static int optionAt(List<String> arguments, int at, CommandSpec spec) {
    if (at >= arguments.size()) {
      return 0;
    }
    String name = arguments.get(at).replaceFirst("(?s)=.*", "");
    OptionSpec option = spec.optionsMap().get(name);
    if (option == null) {
      return 0;
    }
    boolean valueFollows = option.arity().max() > 0 && name.equals(arguments.get(at));
    return valueFollows && at + 1 < arguments.size() ? 2 : 1;
  }

  /** Returns where the options at the end begin. The first word is never one. */
  private static int endOfMessage(List<String> words, CommandSpec spec) {
    for (int end = 1; end < words.size(); end++) {
      int at = end;
      while (isSetting(words, at, spec)) {
        at += optionAt(words, at, spec);
      }
      if (at == words.size()) {
        return end;
      }
    }
    return words.size();
  }

  /**
   * Returns whether a complete option is there. {@code --help} and {@code --version} don't count,
   * and of the short options only {@code -o json}, because messages about other programs end like
   * that.
   */
  private static boolean isSetting(List<String> words, int at, CommandSpec spec) {
    return switch (optionAt(words, at, spec)) {
      case 2 -> words.get(at).startsWith("--") || OutputOption.isFormat(words.get(at + 1));
      case 1 ->
          words.get(at).startsWith("--")
              && (words.get(at).contains("=") || isFlag(spec.optionsMap().get(words.get(at))));
      default -> false;
    };
  }

  private static boolean isFlag(OptionSpec option) {
    return option.arity().max() == 0 && !option.usageHelp() && !option.versionHelp();
  }
}
