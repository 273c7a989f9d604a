package dchat.client.cli.common;

import dchat.client.local.Shell;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Asks for confirmation before something is lost or exposed. */
public final class Agreement {
  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Option(names = "--yes", description = "Don't ask. Needed in scripts.")
  private boolean agreed;

  /**
   * @param warning what is lost, as the beginning of a sentence
   * @param word what the person has to type
   */
  public boolean given(String warning, String word) {
    if (agreed) {
      return true;
    }
    if (!canAsk()) {
      throw new ParameterException(spec.commandLine(), warning + "; add --yes");
    }
    return word.equals(System.console().readLine("%s. Type %s: ", warning, word));
  }

  /** Asks only a person at a terminal, because scripts have always made this change unasked. */
  public boolean givenIfAsked(List<String> warnings) {
    return warnings.isEmpty() || !canAsk() || given(String.join(", and ", warnings), "yes");
  }

  /** Returns whether a person at a terminal can answer. */
  public static boolean canAsk() {
    return System.console() != null && Shell.isTyped();
  }
}
