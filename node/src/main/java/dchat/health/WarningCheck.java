package dchat.health;

import dchat.chat.health.StoredMatter;
import dchat.health.Observations.Seen;
import dchat.raft.cluster.Warning;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** Reports one kind of the members' {@link Warning warnings}, once for the whole cluster. */
final class WarningCheck implements Check {
  /** A rolling upgrade is no problem, and scripts may wait for good health between its steps. */
  private static final Duration UPGRADE_GRACE = Duration.ofHours(1);

  private final Warning.Kind kind;
  private final Periods periods;
  private final String page;
  private final String ending;
  private long firstSeen;
  private long lastSeen;

  private WarningCheck(Warning.Kind kind, Periods periods, String page, String ending) {
    this.kind = kind;
    this.periods = periods;
    this.page = page;
    this.ending = ending;
  }

  /** Returns the check for a kind. Two have their own fields in the report. */
  static Check of(Warning.Kind kind, Periods periods) {
    return switch (kind) {
      case DIFFERS -> new NodeChecks.Differs();
      case FILES -> new NodeChecks.DamagedFiles();
      case COPY ->
          new WarningCheck(
              kind, periods, "operate/troubleshooting", "No node reports a duplicate any more.");
      case CRASHES ->
          new WarningCheck(
              kind, periods, "operate/troubleshooting", "The repeated restarts have stopped.");
      case JOB ->
          new WarningCheck(
              kind, periods, "operate/monitoring", "No background job is failing any more.");
      case CLOCK ->
          new WarningCheck(kind, periods, "admin/retention", "Erasure is on schedule again.");
      case UPGRADE ->
          new WarningCheck(kind, periods, "operate/upgrade", "The upgrade is finished.");
      case VERSION ->
          new WarningCheck(
              kind, periods, "operate/upgrade", "No node is refused for its version any more.");
      case OVERLOAD ->
          new WarningCheck(kind, periods, "operate/overload", "No node is overloaded any more.");
      case SLOW ->
          new WarningCheck(
              kind, periods, "operate/slow-servers", "No node is reported as slow any more.");
      case PROXY ->
          new WarningCheck(
              kind, periods, "install/load-balancer", "No node reports a proxy problem any more.");
      case MAIL ->
          new WarningCheck(
              kind, periods, "admin/mail", "No node reports a failing mail server any more.");
    };
  }

  @Override
  public String kind() {
    return kind.name().toLowerCase(Locale.ROOT);
  }

  @Override
  public List<Finding> find(Facts facts) {
    String text =
        facts.seen().members().stream()
            .flatMap(member -> member.report().stream())
            .flatMap(report -> report.warnings().getOrDefault(kind.name(), List.of()).stream())
            .distinct()
            .collect(Collectors.joining(" "));
    if (text.isEmpty()) {
      return List.of();
    }
    firstSeen = hasBeenQuiet(facts) ? facts.seen().now() : firstSeen;
    lastSeen = facts.seen().now();
    boolean isEarly =
        kind == Warning.Kind.UPGRADE && lastSeen - firstSeen < UPGRADE_GRACE.toMillis();
    return isEarly && !facts.stored().isOpen(kind())
        ? List.of()
        : List.of(Finding.of(kind(), text, "See `dchat manual %s`.".formatted(page), true));
  }

  /** An election or a restart interrupts a warning for a moment. */
  private boolean hasBeenQuiet(Facts facts) {
    return facts.seen().now() - lastSeen >= periods.steady().toMillis();
  }

  @Override
  public Optional<String> ending(StoredMatter matter, Optional<Seen> node, Facts facts) {
    boolean allReport = facts.seen().voters(voter -> !voter.isSteady()).isEmpty();
    return allReport && hasBeenQuiet(facts) ? Optional.of(ending) : Optional.empty();
  }
}
