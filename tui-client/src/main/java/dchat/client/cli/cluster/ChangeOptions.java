package dchat.client.cli.cluster;

import dchat.client.api.ClusterClient;
import dchat.client.api.cluster.ClusterChange;
import dchat.client.api.common.ClusterStatus;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import dchat.client.cli.common.AdminTokenOption;
import dchat.client.cli.common.Answers;
import dchat.client.cli.common.NodesOption;
import dchat.client.cli.common.ProgressNotes;
import dchat.client.cli.common.TimeoutOption;
import java.time.Duration;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options, waiting and messages that all commands for changing the cluster share. */
final class ChangeOptions {
  private static final Pattern ID = Pattern.compile("[A-Za-z0-9_.-]{1,64}");
  private static final Duration USUAL = Duration.ofMinutes(1);
  private static final Duration LOOK = Duration.ofSeconds(2);

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Mixin private NodesOption nodes;

  @Mixin private TimeoutOption timeout;
  @Mixin private AdminTokenOption adminToken;

  private final long started = System.nanoTime();

  ClusterClient connect() {
    timeout.orElse(USUAL); // Report an invalid value before doing anything.
    return nodes.connectAsUser(Optional.empty(), adminToken.token());
  }

  /** Returns a valid id of a node. Anything else is a usage error. */
  String id(String given) {
    if (!ID.matcher(given).matches()) {
      throw wrong("'" + given + "' isn't a node id: use 1 to 64 characters of A-Z a-z 0-9 _ . -");
    }
    return given;
  }

  ParameterException wrong(String message) {
    return new ParameterException(spec.commandLine(), message);
  }

  Duration left() {
    return left(USUAL);
  }

  private Duration left(Duration usual) {
    return timeout.orElse(usual).minusNanos(System.nanoTime() - started);
  }

  /**
   * Requests a change, prints why it wasn't made, and returns the exit code.
   *
   * @param done handles the cluster's description of a change that was made
   */
  int change(ClusterClient client, ClusterChange change, ToIntFunction<String> done) {
    Outcome<Reply> outcome = client.change(change, left(), new ProgressNotes(spec));
    if (outcome instanceof Outcome.Unknown(String detail)) {
      outcome = new Outcome.Unknown<>(detail + "; it is safe to run the command again");
    }
    return Answers.print(
        spec, outcome, reply -> done.applyAsInt(reply.body().path("detail").asText("done")));
  }

  /** Returns the best known state of the cluster. */
  Optional<ClusterStatus> look(ClusterClient client) {
    return client.surveyAll(LOOK).state();
  }

  /** Waits a moment. Returns false when the time is up. */
  boolean waitForMore() {
    return waitForMore(USUAL);
  }

  /**
   * @param usual the time limit unless the user has given one
   */
  boolean waitForMore(Duration usual) {
    try {
      Thread.sleep(200);
      return left(usual).isPositive();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Prints a result. */
  int tell(String line) {
    return Answers.succeed(spec, line);
  }

  void note(String line) {
    Answers.note(spec, line);
  }

  /** Describes the members in a few words: {@code node0, node1 (leader), node3 (learner)}. */
  static String describe(ClusterStatus status) {
    return status.members().stream()
        .map(
            member ->
                member.id()
                    + (member.leader() ? " (leader)" : member.isVoter() ? "" : " (learner)"))
        .collect(Collectors.joining(", "));
  }
}
