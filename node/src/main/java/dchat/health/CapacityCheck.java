package dchat.health;

import dchat.chat.health.StoredMatter;
import dchat.health.Observations.Seen;
import dchat.service.Overload.Streams;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** The most people of the last day wouldn't fit onto the other nodes if a voter failed. */
final class CapacityCheck implements Check {
  private static final long HOUR_MILLIS = Duration.ofHours(1).toMillis();
  private static final int HOURS = 24;

  private final Periods periods;

  /** The most event streams of all members together, by hour. */
  private final TreeMap<Long, Integer> peaks = new TreeMap<>();

  private long periodBegan;
  private int fewestInPeriod;

  CapacityCheck(Periods periods) {
    this.periods = periods;
  }

  @Override
  public String kind() {
    return "capacity";
  }

  @Override
  public List<Finding> find(Facts facts) {
    record(facts);
    return roomOfSurvivors(facts).filter(room -> room < peak()).map(this::finding).stream()
        .toList();
  }

  /** A number counts only if it lasts, because clients that move are reported twice at first. */
  private void record(Facts facts) {
    long now = facts.seen().now();
    int open = facts.seen().members().stream().mapToInt(node -> streams(node).open()).sum();
    fewestInPeriod = Math.min(fewestInPeriod, open);
    if (now - periodBegan >= periods.steady().toMillis()) {
      // The first period begins without any report.
      if (periodBegan > 0) {
        peaks.merge(now / HOUR_MILLIS, fewestInPeriod, Math::max);
      }
      periodBegan = now;
      fewestInPeriod = open;
    }
    peaks.headMap(now / HOUR_MILLIS - HOURS).clear();
  }

  private int peak() {
    return peaks.values().stream().max(Integer::compare).orElse(0);
  }

  /** Returns nothing if no voter may fail anyway, or if a voter's limit isn't known. */
  private static Optional<Integer> roomOfSurvivors(Facts facts) {
    List<Integer> voters =
        facts.seen().members().stream()
            .filter(node -> node.member().isVoter())
            .map(node -> streams(node).max())
            .sorted()
            .toList();
    int all = facts.seen().members().stream().mapToInt(node -> streams(node).max()).sum();
    return voters.size() < 3 || voters.getFirst() == 0
        ? Optional.empty()
        : Optional.of(all - voters.getLast());
  }

  private static Streams streams(Seen node) {
    return node.report().map(NodeReport::streams).orElse(Streams.UNKNOWN);
  }

  private Finding finding(int room) {
    return Finding.of(
        kind(),
        ("If one node failed, the others would have to refuse people. Up to %d chats were open in"
                + " the last 24 hours, and the others can hold %d.")
            .formatted(peak(), room),
        "Give the nodes more memory, or add an observer: see `dchat manual operate/overload`.",
        true);
  }

  /** A node that has just started knows no peak, and leaves the warning to the others at first. */
  @Override
  public Optional<String> ending(StoredMatter matter, Optional<Seen> node, Facts facts) {
    boolean needsThree = facts.seen().status().membership().voters().size() >= 3;
    return !needsThree || !peaks.isEmpty() && roomOfSurvivors(facts).isPresent()
        ? Optional.of(needsThree ? "The nodes have room for everybody again if one fails." : "")
        : Optional.empty();
  }
}
