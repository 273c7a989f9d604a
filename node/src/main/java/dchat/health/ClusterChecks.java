package dchat.health;

import dchat.chat.health.HealthRecord.LastBackup;
import dchat.chat.health.StoredMatter;
import dchat.health.Links.Link;
import dchat.health.Observations.Seen;
import dchat.raft.cluster.Member;
import dchat.raft.cluster.Membership;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** The checks of the cluster as a whole. */
final class ClusterChecks {

  private ClusterChecks() {}

  /** A node doesn't answer or doesn't work. Observers come and go, and the chat needs none. */
  record Away(Periods periods) implements Check {
    @Override
    public String kind() {
      return "away";
    }

    @Override
    public List<Finding> find(Facts facts) {
      return facts.seen().members().stream()
          .filter(node -> !node.member().isObserver() && node.absence().isPresent())
          .map(node -> finding(node, node.absence().orElseThrow(), facts.nowMillis()))
          .toList();
    }

    private Finding finding(Seen node, Duration absence, long nowMillis) {
      String since = Finding.time(nowMillis - absence.toMillis());
      return Finding.of(
          "away:" + node.name(),
          node.report()
              .map(
                  said ->
                      "%s hasn't worked since %s: %s".formatted(node.name(), since, said.trouble()))
              .orElseGet(() -> "%s has been away since %s.".formatted(node.name(), since)),
          node.report().isPresent()
              ? NodeChecks.withAsideAdvice(
                  "Check the node's log: see `dchat manual operate/troubleshooting`.", node)
              : "Check the node's machine, its network and its log, and start it again. It catches"
                  + " up by itself. If the machine is lost, replace it: see `dchat manual"
                  + " operate/membership`. If most are lost, see `dchat manual operate/restore`.",
          absence.compareTo(periods.absence()) >= 0);
    }

    @Override
    public Optional<String> ending(StoredMatter matter, Optional<Seen> node, Facts facts) {
      return node.filter(Seen::isSteady).map(back -> back.name() + " is back and up to date.");
    }
  }

  /** Two members work, but one gets no answer from the other. */
  record BrokenLink(Periods periods) implements Check {
    @Override
    public String kind() {
      return "link";
    }

    @Override
    public List<Finding> find(Facts facts) {
      Set<Link> broken = facts.seen().brokenLinks().broken();
      Links old = facts.seen().brokenFor(periods.absence());
      return broken.stream()
          // Usually both ends report it.
          .filter(link -> isInOrder(link) || !broken.contains(link.reversed()))
          .sorted(Comparator.comparing(BrokenLink::name))
          .map(
              link ->
                  Finding.of(
                      name(link),
                      "%s can't reach %s, although both are running."
                          .formatted(link.from(), link.to()),
                      "Check the network and the firewalls between them, in both directions. Each"
                          + " node must reach the Raft port of every other node.",
                      old.isBroken(link.from(), link.to())))
          .toList();
    }

    private static boolean isInOrder(Link link) {
      return link.from().compareTo(link.to()) < 0;
    }

    private static String name(Link link) {
      Link ordered = isInOrder(link) ? link : link.reversed();
      return "link:" + ordered.from() + ":" + ordered.to();
    }

    @Override
    public Optional<String> ending(StoredMatter matter, Optional<Seen> node, Facts facts) {
      Seen one = node.orElseThrow();
      String other = matter.name().substring(matter.name().lastIndexOf(':') + 1);
      if (facts.member(other).isEmpty()) {
        return Optional.of(other + " is no longer a member of the cluster.");
      }
      return facts
          .member(other)
          .filter(seen -> seen.isSteady() && one.isSteady())
          .filter(seen -> !facts.seen().unsteadyLinks().isBroken(one.name(), other))
          .map(seen -> "%s and %s can reach each other again.".formatted(one.name(), other));
    }
  }

  /**
   * One more failure would stop the chat. Only long absences count for a message: during a rolling
   * update, some node is away all the time.
   */
  record AtRisk(Periods periods) implements Check {
    @Override
    public String kind() {
      return "at-risk";
    }

    @Override
    public List<Finding> find(Facts facts) {
      Membership members = facts.seen().status().membership();
      int running = facts.seen().voters(node -> node.absence().isEmpty()).size();
      if (!facts.seen().isAtRisk() || running < members.majority()) {
        return List.of();
      }
      if (members.voters().size() == 2) {
        return List.of(
            Finding.of(
                kind(),
                "One failure would stop the chat: it has two voting nodes, and needs both.",
                facts.seen().members().stream()
                    .filter(node -> node.member().suffrage() == Member.Suffrage.LEARNER)
                    .findFirst()
                    .map(
                        learner ->
                            learner.name()
                                + " will vote when it has caught up. Don't restart or upgrade"
                                + " another node until then.")
                    .orElse("Add a third node: see `dchat manual operate/membership`."),
                facts.seen().hasHadSameVotersFor(periods.absence())));
      }
      Predicate<Seen> isNotLongAway =
          node -> node.absence().filter(time -> time.compareTo(periods.absence()) >= 0).isEmpty();
      String reason =
          running == members.majority()
              ? "%d of %d voting nodes are left.".formatted(running, members.voters().size())
              : "some voting nodes can't reach each other.";
      return List.of(
          Finding.of(
              kind(),
              "The chat still works, but one more failure would stop it: " + reason,
              "Don't restart or upgrade a working node until this warning clears.",
              !canLoseOne(facts, isNotLongAway, facts.seen().brokenFor(periods.absence()))));
    }

    @Override
    public Optional<String> ending(StoredMatter matter, Optional<Seen> node, Facts facts) {
      Membership members = facts.seen().status().membership();
      if (members.voters().size() == 1) {
        return Optional.of("The chat has a single voting node now, and stops if that node fails.");
      }
      return canLoseOne(facts, Seen::isSteady, facts.seen().unsteadyLinks())
          ? Optional.of("The chat can survive the failure of a node again.")
          : Optional.empty();
    }

    private static boolean canLoseOne(Facts facts, Predicate<Seen> counted, Links links) {
      int majority = facts.seen().status().membership().majority();
      return links.tolerance(facts.seen().voters(counted), majority) > 0;
    }
  }

  /** There was no leader. That can be written only afterwards, so its end needs no message. */
  record Outage(Periods periods) implements Check {
    @Override
    public String kind() {
      return "outage";
    }

    @Override
    public List<Finding> find(Facts facts) {
      return facts.seen().endedOutage().stream()
          .map(
              outage ->
                  Finding.of(
                      kind(),
                      "The chat was stopped for about %s until %s, because it had no leader."
                          .formatted(Finding.length(outage), Finding.time(facts.nowMillis())),
                      "No stored message was lost. The nodes' logs show the cause.",
                      true))
          .toList();
    }

    @Override
    public Optional<String> ending(StoredMatter matter, Optional<Seen> node, Facts facts) {
      long age = facts.nowMillis() - matter.openedAtMillis();
      return age > periods.absence().multipliedBy(3).toMillis()
          ? Optional.of("")
          : Optional.empty();
    }
  }

  /** The last backup is too old, or there is none. */
  record Backup() implements Check {
    /** One night was missed, and the next hasn't begun. */
    static final Duration MAX_AGE = Duration.ofHours(36);

    @Override
    public String kind() {
      return "backup";
    }

    @Override
    public List<Finding> find(Facts facts) {
      return facts.stored().backup().filter(last -> isOld(last, facts)).map(this::finding).stream()
          .toList();
    }

    private Finding finding(LastBackup last) {
      return last.wasMade()
          ? Finding.of(
              kind(),
              "The last backup is from %s.".formatted(Finding.time(last.atMillis())),
              "Find out why no newer one was made: `journalctl -u dchat-backup` on a server,"
                  + " `docker compose logs` for a container, or the CronJob's log on Kubernetes.",
              true)
          : Finding.of(
              kind(),
              "No backup of this chat is known. Replication doesn't protect against mistakes.",
              "Make one every night, for example with `dchat setup --backups FOLDER`: see"
                  + " `dchat manual operate/backup`.",
              true);
    }

    private static boolean isOld(LastBackup last, Facts facts) {
      return facts.nowMillis() - last.atMillis() > MAX_AGE.toMillis();
    }

    @Override
    public Optional<String> ending(StoredMatter matter, Optional<Seen> node, Facts facts) {
      return facts
          .stored()
          .backup()
          .filter(last -> last.wasMade() && !isOld(last, facts))
          .map(last -> "A backup was stored on %s.".formatted(Finding.time(last.atMillis())));
    }
  }
}
