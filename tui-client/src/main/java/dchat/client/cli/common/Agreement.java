package dchat.client.cli.common;

import dchat.client.api.moderation.ModerationCalls;
import dchat.client.local.Shell;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;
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

  /**
   * Shows a person at a terminal what an action against an account would stop, and asks. Scripts
   * make the change at once.
   *
   * @param warnings those that apply even if nothing stops
   * @return the exit code
   */
  public int afterPreview(
      ApiOptions api, String account, String action, List<String> warnings, IntSupplier change) {
    if (agreed || !canAsk()) {
      return change.getAsInt();
    }
    return api.with(
        ModerationCalls.preview(account, action, Optional.empty()),
        preview -> {
          preview.warnings().forEach(line -> Answers.note(spec, line));
          boolean isOnlyWarning = warnings.isEmpty() && !preview.warnings().isEmpty();
          return givenIfAsked(
                  isOnlyWarning ? List.of("this will " + action + " " + account) : warnings)
              ? change.getAsInt()
              : ExitCode.FAILED;
        });
  }

  /** Returns whether a person at a terminal can answer. */
  public static boolean canAsk() {
    return System.console() != null && Shell.isTyped();
  }
}
