package dchat.health;

import dchat.chat.command.HealthCommand.Ending;
import dchat.chat.command.HealthCommand.Matter;
import dchat.chat.command.HealthCommand.UpdateMatters;
import dchat.chat.health.StoredMatter;
import dchat.health.Check.Facts;
import dchat.health.Observations.Seen;
import dchat.raft.cluster.Warning;
import dchat.service.SingleSignOn;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs all checks, and compares what they find with what the log contains. */
final class Findings {
  /** So many of the longest texts fit into a command. */
  private static final int MAX_CHANGES = 10;

  /** Their checks decide when they are due. The others must last for a moment. */
  private static final Set<String> TIMED =
      Set.of("outage", "away", "at-risk", "repaired", "crashes");

  private final Periods periods;

  /** The most urgent first. */
  private final List<Check> checks;

  private final Map<String, Long> foundSince = new HashMap<>();

  Findings(Periods periods, SingleSignOn sso, NameChecks.Reports names, Check... ofChat) {
    this.periods = periods;
    checks =
        Stream.of(
                Stream.<Check>of(
                    new ClusterChecks.Outage(periods),
                    new ClusterChecks.Away(periods),
                    new ClusterChecks.BrokenLink(periods),
                    new ClusterChecks.AtRisk(periods)),
                Stream.of(Warning.Kind.values()).map(kind -> WarningCheck.of(kind, periods)),
                Stream.<Check>of(
                    new NodeChecks.Unrecovered(),
                    new CapacityCheck(periods),
                    new NodeChecks.Disk(),
                    new NodeChecks.SnapshotSpace(),
                    new NodeChecks.Certificates(),
                    new NameChecks.Renewal(names),
                    new NameChecks.Unnamed(names),
                    new NameChecks.Records(names),
                    new SsoCheck(sso),
                    new PushCheck(),
                    new SettingsChecks.Differences(),
                    new NodeChecks.Repaired(),
                    new BackupDamage(),
                    new ClusterChecks.Backup()),
                Stream.of(ofChat))
            .flatMap(some -> some)
            .toList();
  }

  /** Returns what is wrong now, even if it isn't due, and the open matters that may still be. */
  List<Matter> present(Facts facts) {
    List<Matter> found = find(facts).stream().map(Finding::matter).toList();
    Set<String> names = found.stream().map(Matter::name).collect(Collectors.toSet());
    return Stream.concat(
            found.stream(),
            facts.stored().open().stream()
                .filter(open -> !names.contains(open.name()) && ending(open, facts).isEmpty())
                .filter(open -> !isAboutToEnd(open, facts))
                .map(StoredMatter::matter))
        .toList();
  }

  /** The page shows at once that a node is back, although the message waits until that lasts. */
  private static boolean isAboutToEnd(StoredMatter open, Facts facts) {
    return switch (kind(open.name())) {
      case "away" -> node(open.name()).flatMap(facts::member).flatMap(Seen::report).isPresent();
      case "at-risk",
          "link",
          "copy",
          "crashes",
          "job",
          "clock",
          "upgrade",
          "overload",
          "slow",
          "proxy" ->
          true;
      default -> false;
    };
  }

  /** Returns what the leader should propose. Call it once per round on every node. */
  UpdateMatters changes(Facts facts) {
    List<Finding> found = find(facts);
    Set<String> names = found.stream().map(one -> one.matter().name()).collect(Collectors.toSet());
    foundSince.keySet().retainAll(names);
    names.forEach(name -> foundSince.putIfAbsent(name, facts.seen().now()));
    if (facts.seen().isRecovering()) {
      return new UpdateMatters(List.of(), List.of());
    }
    return new UpdateMatters(
        found.stream()
            .filter(Finding::isDue)
            .map(Finding::matter)
            .filter(matter -> hasLasted(matter, facts) && !facts.stored().isOpen(matter.name()))
            .limit(MAX_CHANGES)
            .toList(),
        facts.stored().open().stream()
            .filter(open -> !names.contains(open.name()))
            .flatMap(
                open -> ending(open, facts).map(text -> new Ending(open.name(), text)).stream())
            .limit(MAX_CHANGES)
            .toList());
  }

  private List<Finding> find(Facts facts) {
    return checks.stream().flatMap(check -> check.find(facts).stream()).toList();
  }

  private boolean hasLasted(Matter matter, Facts facts) {
    return TIMED.contains(kind(matter.name()))
        || matter.name().startsWith(PagingCheck.URGENT)
        || facts.seen().now() - foundSince.get(matter.name()) >= periods.steady().toMillis();
  }

  /** Leaves the matters of a later version to the nodes that know them. */
  private Optional<String> ending(StoredMatter open, Facts facts) {
    Optional<String> name = node(open.name());
    Optional<Seen> node = name.flatMap(facts::member);
    return checks.stream()
        .filter(check -> check.kind().equals(kind(open.name())))
        .findAny()
        .flatMap(
            check ->
                name.isPresent() && node.isEmpty()
                    ? Optional.of(name.get() + " is no longer a member of the cluster.")
                    : check.ending(open, node, facts));
  }

  private static String kind(String matter) {
    return matter.split("[:/]")[0];
  }

  private static Optional<String> node(String matter) {
    return Stream.of(matter.split(":")).skip(1).findFirst();
  }
}
