package dchat.health;

import dchat.chat.command.HealthCommand.Matter;
import dchat.chat.health.HealthRecord.LastBackup;
import dchat.health.Check.Facts;
import dchat.health.Observations.Seen;
import dchat.raft.cluster.Member;
import java.util.List;
import java.util.Optional;

/**
 * The cluster's health, as one node sees it.
 *
 * @param summary the state in a sentence or two
 * @param lastBackupMillis empty if none is known
 */
public record Health(
    State state,
    String summary,
    List<Matter> matters,
    List<Node> nodes,
    Optional<Long> lastBackupMillis) {

  /** The worst thing that is true. */
  public enum State {
    OK,
    /** There is a matter, but the chat is in no immediate danger. */
    ATTENTION,
    /** One more failure would stop the chat. */
    AT_RISK,
    /** This node knows no leader. */
    STOPPED
  }

  /**
   * One member.
   *
   * @param report empty if it doesn't answer, or hasn't yet
   * @param absentSinceMillis empty if it works, or if nothing is known yet
   */
  public record Node(
      Member member,
      boolean leads,
      Optional<NodeReport> report,
      Optional<Long> absentSinceMillis) {}

  static Health of(Facts facts, List<Matter> matters) {
    State state = state(facts.seen(), matters);
    return new Health(
        state,
        summary(state, facts.seen()),
        matters,
        facts.seen().members().stream().map(seen -> node(seen, facts)).toList(),
        facts.stored().backup().filter(LastBackup::wasMade).map(LastBackup::atMillis));
  }

  private static State state(Observations seen, List<Matter> matters) {
    if (seen.status().leader().isEmpty()) {
      return State.STOPPED;
    }
    if (seen.isAtRisk()) {
      return State.AT_RISK;
    }
    return matters.isEmpty() ? State.OK : State.ATTENTION;
  }

  private static String summary(State state, Observations seen) {
    int spare = seen.spareVoters();
    String margin =
        spare <= 0
            ? "The chat has a single voting node, and stops if that node fails."
            : "The chat can survive the failure of %s%s."
                .formatted(spare == 1 ? "one node" : spare + " nodes", caveat(seen));
    return switch (state) {
      case OK -> "Everything works. " + margin;
      case ATTENTION -> "Something needs your attention. " + margin;
      case AT_RISK ->
          spare < 0
              ? "Too few nodes are working, so the chat has stopped or may stop at any moment."
              : "One more failure would stop the chat.";
      case STOPPED ->
          "%s has no leader, so nobody can post through it. %d of %d voting nodes must be working."
              .formatted(
                  seen.status().self().value(),
                  seen.status().membership().majority(),
                  seen.status().membership().voters().size());
    };
  }

  private static String caveat(Observations seen) {
    List<String> cramped =
        seen.members().stream()
            .filter(node -> !node.member().isObserver() && NodeChecks.SnapshotSpace.isLacking(node))
            .map(Seen::name)
            .toList();
    return cramped.isEmpty()
        ? ""
        : ", but %s may not have the disk space to catch up afterwards"
            .formatted(String.join(" and ", cramped));
  }

  private static Node node(Seen seen, Facts facts) {
    return new Node(
        seen.member(),
        facts.seen().status().leader().map(Member::id).equals(Optional.of(seen.member().id())),
        seen.report(),
        seen.absence().map(absence -> facts.nowMillis() - absence.toMillis()));
  }
}
