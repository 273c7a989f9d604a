package dchat.client.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.client.api.Call;
import dchat.client.api.ClusterClient;
import dchat.client.api.cluster.ClusterCalls;
import dchat.client.api.common.ClusterStatus;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import dchat.client.api.common.Survey;
import dchat.client.cli.common.AdminTokenOption;
import dchat.client.cli.common.Answers;
import dchat.client.cli.common.ExitCode;
import dchat.client.cli.common.NodesOption;
import dchat.client.cli.common.OutputOption;
import dchat.client.text.PlainFormat;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Commands about the cluster itself. */
@Command(
    name = "cluster",
    description = "Show or verify the cluster, or change its members or its leader.",
    footer = {"", "Example:", "  dchat cluster status"},
    subcommands = {
      ClusterCommand.Status.class,
      ClusterHealth.class,
      ClusterReady.class,
      ClusterAdd.class,
      ClusterRemove.class,
      ClusterTransfer.class,
      ClusterVerify.class,
      ClusterTrust.class
    })
public final class ClusterCommand implements Runnable {
  @Spec private CommandSpec spec;

  @Override
  public void run() {
    throw new ParameterException(
        spec.commandLine(),
        "add a command: status, health, ready, add, remove, transfer or verify");
  }

  /** Prints the members as a table. */
  @Command(
      name = "status",
      description = "Show the members, the leader, how far each member lags, and the round trips.",
      footer = {
        "",
        "Examples:",
        "  dchat cluster status",
        "  dchat cluster status -o json | jq -r .leader"
      })
  static final class Status implements Callable<Integer> {
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    /** For a last attempt, because an overloaded machine needs seconds for a TLS handshake. */
    private static final Duration SLOW_TIMEOUT = Duration.ofSeconds(8);

    @Spec private CommandSpec spec;
    @Mixin private NodesOption nodes;
    @Mixin private AdminTokenOption adminToken;
    @Mixin private OutputOption output;

    @Override
    public Integer call() {
      PrintWriter out = spec.commandLine().getOut();
      try (ClusterClient client = nodes.connectAsUser(Optional.empty(), adminToken.token())) {
        // The first answers may contain further members, which are asked as well.
        client.survey(PATIENCE);
        Survey survey = client.surveyAll(PATIENCE);
        if (survey.replies().isEmpty() && survey.refusals().isEmpty()) {
          survey = client.surveyAll(SLOW_TIMEOUT);
        }
        Optional<ClusterStatus> best = survey.state();
        if (best.isEmpty()) {
          if (!survey.refusals().isEmpty() && client.settings().adminToken().isPresent()) {
            Answers.complain(spec, client.reasons());
          }
          return Answers.fail(spec, reason(survey, client), ExitCode.NO_LEADER);
        }
        if (output.isJson()) {
          return printJson(client, survey, best.get().node());
        }
        PlainFormat.status(survey).forEach(out::println);
        return best.get().leader().isPresent() ? ExitCode.OK : ExitCode.NO_LEADER;
      }
    }

    private static String reason(Survey survey, ClusterClient client) {
      return survey.refusals().isEmpty()
          ? "no node answers: " + client.reasons()
          : survey.refusals().entrySet().stream()
              .map(refusal -> refusal.getKey() + " refused: " + refusal.getValue())
              .sorted()
              .collect(Collectors.joining("; "));
    }

    /** Prints the leader's view, or that of any node while there is no leader. */
    private int printJson(ClusterClient client, Survey survey, String best) {
      Call<Reply> call =
          survey.hasAnswered(best) ? ClusterCalls.status() : ClusterCalls.statusWithOthers();
      return switch (client.call(call, PATIENCE, progress -> {})) {
        case Outcome.Done(Reply(JsonNode own, boolean replayed, var applied, var answeredBy)) -> {
          JsonNode body =
              own.path("others")
                  .valueStream()
                  .filter(other -> other.path("node").asText().equals(best))
                  .findFirst()
                  .orElse(own);
          output.print(body, List.of());
          yield body.path("leader").isTextual() ? ExitCode.OK : ExitCode.NO_LEADER;
        }
        case Outcome.Rejected(String code, String detail) -> Answers.refused(spec, code, detail);
        case Outcome.Failed<?> failed -> Answers.fail(spec, failed.detail(), ExitCode.NO_LEADER);
      };
    }
  }
}
