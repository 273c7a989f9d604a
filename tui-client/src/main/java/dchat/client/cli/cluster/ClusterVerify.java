package dchat.client.cli.cluster;

import dchat.client.api.ClusterClient;
import dchat.client.api.cluster.ClusterChange;
import dchat.client.api.common.ClusterStatus;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import dchat.client.api.common.Survey;
import dchat.client.api.common.VerificationStatus;
import dchat.client.api.common.VerificationStatus.Difference;
import dchat.client.cli.common.Answers;
import dchat.client.cli.common.ExitCode;
import dchat.client.cli.common.ProgressNotes;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Makes all nodes compare their tables, and waits for the result. */
@Command(
    name = "verify",
    description = {
      "Make all nodes compare their tables. A node that differs from the majority repairs itself.",
      "The nodes also check journals and files, in the background. The chat keeps working."
    },
    footer = {
      "",
      "Example:",
      "  dchat cluster verify",
      "",
      "Exit codes: 0 if all members agree, 1 if one differs, 3 if not all took part."
    })
final class ClusterVerify implements Callable<Integer> {

  /** A busy node hashes slowly, so that messages don't wait. */
  private static final Duration USUAL = Duration.ofMinutes(30);

  private static final Duration LOOK = Duration.ofSeconds(2);

  @Spec private CommandSpec spec;
  @Mixin private ChangeOptions options;

  @Override
  public Integer call() {
    try (ClusterClient client = options.connect()) {
      Outcome<Reply> outcome =
          client.change(ClusterChange.verify(), options.left(), new ProgressNotes(spec));
      return Answers.print(spec, outcome, reply -> awaitResult(client, reply.index()));
    }
  }

  /** A later verification may replace this one. It shows the same. */
  private int awaitResult(ClusterClient client, long index) {
    options.note("comparing the tables at index " + index + " ...");
    // A node that differs restarts and forgets, so all nodes are asked.
    Map<String, Difference> differences = new TreeMap<>();
    do {
      List<VerificationStatus> seen = statuses(client.surveyAll(LOOK)).toList();
      seen.stream()
          .flatMap(status -> status.differences().stream())
          .filter(difference -> difference.index() >= index)
          .forEach(difference -> differences.put(difference.node(), difference));
      Optional<VerificationStatus.Latest> result =
          seen.stream()
              .flatMap(status -> status.latest().stream())
              .filter(latest -> latest.complete() && latest.index() >= index)
              .min(Comparator.comparingInt(latest -> latest.silent().size()));
      if (result.isPresent()) {
        return print(result.get(), differences);
      }
    } while (options.waitForMore(USUAL));
    return Answers.fail(
        spec, "the nodes aren't done yet; see dchat cluster status later", ExitCode.UNKNOWN);
  }

  private static Stream<VerificationStatus> statuses(Survey survey) {
    return survey.states().map(ClusterStatus::verification);
  }

  private int print(VerificationStatus.Latest result, Map<String, Difference> differences) {
    options.tell(result.describe());
    differences.values().forEach(difference -> options.tell(difference.detail()));
    if (!differences.isEmpty()) {
      return ExitCode.FAILED;
    }
    return result.silent().isEmpty() && !result.agreeing().isEmpty()
        ? ExitCode.OK
        : ExitCode.UNKNOWN;
  }
}
