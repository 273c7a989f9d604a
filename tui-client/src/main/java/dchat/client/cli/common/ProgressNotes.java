package dchat.client.cli.common;

import dchat.client.api.common.Progress;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import picocli.CommandLine.Model.CommandSpec;

/** Explains on standard error why a command is waiting. Mentions each reason once. */
public final class ProgressNotes implements Consumer<Progress> {
  private final CommandSpec spec;
  private final Set<String> mentioned = new HashSet<>();

  public ProgressNotes(CommandSpec spec) {
    this.spec = spec;
  }

  @Override
  public void accept(Progress progress) {
    switch (progress) {
      case Progress.Electing electing -> once("waiting for the cluster to elect a leader");
      case Progress.Retrying retrying -> once(retrying.reason() + "; trying again");
      case Progress.Asking _, Progress.Redirected _ -> {
        // Usually short, so don't print anything.
      }
    }
  }

  private void once(String line) {
    if (mentioned.add(line)) {
      Answers.complain(spec, line + " ...");
    }
  }
}
