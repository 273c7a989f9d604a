package dchat.raft;

import dchat.raft.cluster.Member;
import dchat.raft.cluster.NodeId;
import dchat.raft.cluster.RaftStatus;
import dchat.raft.cluster.RaftStatus.Progress;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Compares this node's {@link Delays} with those that the other voters report in their answers to
 * {@link Pings}. Slowness that all share is no finding, and neither is a delay that a peer hasn't
 * reported. Used only on the RaftActor's thread.
 *
 * <p>A node compares what it needs nearly every time with what a peer usually needs. So nodes that
 * slow down or recover together don't differ just because they took their samples at other moments.
 */
final class PeerComparison {
  /** Readers notice this much. It is longer than any supported round trip. */
  private static final Duration LATE = Duration.ofMillis(1_500);

  private static final Duration LONGEST_SUPPORTED_LINK = Duration.ofSeconds(1);
  private static final Duration REPORT_EXPIRY = Duration.ofSeconds(5);

  private record Report(NodeId from, long nanos, Map<Bottleneck, Duration> delays) {}

  /** A finding with hysteresis: it holds after 10 s of evidence, and takes up to 20 s to end. */
  private static final class Verdict {
    private static final int SECONDS = 10;

    private int score;
    private boolean holds;

    void count(boolean isEvident) {
      score = Math.clamp(score + (isEvident ? 1 : -1), 0, 2 * SECONDS);
      holds = score >= SECONDS || holds && score > 0;
    }
  }

  private final Replica replica;
  private final Map<NodeId, Report> reports = new TreeMap<>();
  private final Map<Bottleneck, Verdict> slow = new EnumMap<>(Bottleneck.class);
  private final Map<Bottleneck, String> descriptions = new EnumMap<>(Bottleneck.class);
  private final Verdict late = new Verdict();

  /** The voters that were much faster when this node was last found late, while they report. */
  private List<NodeId> outrunBy = List.of();

  private Map<Bottleneck, Duration> own = Map.of();
  private boolean othersCanServe;
  private boolean wasSlowAsFollower;
  private boolean isInService;
  private long comparedNanos;
  private Optional<Bottleneck> loggedCause = Optional.empty();
  private boolean hasLoggedLateness;

  PeerComparison(Replica replica) {
    this.replica = replica;
    comparedNanos = replica.nanos();
    Stream.of(Bottleneck.values()).forEach(cause -> slow.put(cause, new Verdict()));
  }

  /** Returns this node's delays for a pong, or nothing while it is in trouble or catching up. */
  Optional<Map<String, Long>> report() {
    Map<String, Long> millis = new TreeMap<>();
    replica.delays().usual().forEach((cause, time) -> millis.put(cause.name(), time.toMillis()));
    return Optional.of(millis).filter(any -> isInService);
  }

  void reported(NodeId peer, Optional<Map<String, Long>> millis) {
    reports.remove(peer);
    if (millis.isPresent()) {
      Map<Bottleneck, Duration> delays = new EnumMap<>(Bottleneck.class);
      for (Bottleneck cause : Bottleneck.values()) {
        Optional.ofNullable(millis.get().get(cause.name()))
            .ifPresent(time -> delays.put(cause, Duration.ofMillis(time)));
      }
      reports.put(peer, new Report(peer, replica.nanos(), delays));
    }
  }

  /** Compares once a second. Cheap enough to be called for every message. */
  void update(RaftStatus status) {
    long now = replica.nanos();
    if (now - comparedNanos < RoundTrip.INTERVAL.toNanos()) {
      return;
    }
    comparedNanos = now;
    isInService =
        status.trouble().isEmpty()
            && (status.progress() == Progress.UP_TO_DATE || status.progress() == Progress.DELAYED);
    reports.keySet().removeIf(id -> !replica.membership().isVoter(id));
    reports.values().removeIf(report -> now - report.nanos() > REPORT_EXPIRY.toNanos());
    replica.delays().measureLink();
    own = replica.delays().atLeast();
    slow.forEach(this::judge);
    List<NodeId> faster =
        reports.values().stream()
            .filter(peer -> isMuchLonger(total(own), total(peer.delays()), LATE))
            .map(Report::from)
            .toList();
    judgeLateness(faster);
    if (status.leader().isPresent() && !status.isLeader()) {
      wasSlowAsFollower = muchFasterVoter(any -> true).isPresent();
    }
    logCause();
    logLateness(isLate() && !status.isLeader());
  }

  /**
   * Counts only much faster voters as able to take over the clients. A second slow voter stops
   * reporting while it is late, so if it counted, the two would become ready and unready in turns.
   */
  private void judgeLateness(List<NodeId> faster) {
    boolean isEvident = replica.membership().isMajority(faster);
    late.count(isEvident);
    outrunBy = isEvident ? faster : outrunBy.stream().filter(reports::containsKey).toList();
    othersCanServe = replica.membership().isMajority(outrunBy);
  }

  /** Logs on the slow node, because the health check logs only on the leader, after a minute. */
  private void logCause() {
    Optional<Bottleneck> cause = namedCause();
    if (!cause.equals(loggedCause)) {
      loggedCause = cause;
      cause.ifPresentOrElse(
          named -> replica.logger().warn("{}", descriptions.get(named)),
          () -> replica.logger().info("{} is no longer reported as slow", replica.self()));
    }
  }

  private void logLateness(boolean isLate) {
    if (isLate && !hasLoggedLateness) {
      String text = "{} isn't ready: it delivers messages at least {} ms late";
      replica.logger().warn(text, replica.self(), total(own).toMillis());
    } else if (!isLate && hasLoggedLateness) {
      String reason = late.holds ? "the cluster needs it" : "its delays no longer stand out";
      replica.logger().info("{} no longer sends its clients away: {}", replica.self(), reason);
    }
    hasLoggedLateness = isLate;
  }

  private void judge(Bottleneck cause, Verdict verdict) {
    Optional<Report> fastest =
        fasterIn(cause).min(Comparator.comparing(peer -> peer.delays().get(cause)));
    verdict.count(fastest.isPresent());
    if (fastest.isPresent()) {
      long millis = own.get(cause).toMillis();
      long peerMillis = fastest.get().delays().get(cause).toMillis();
      descriptions.put(
          cause, cause.text().formatted(replica.self(), millis, fastest.get().from(), peerMillis));
    }
  }

  /**
   * Returns whether this node's clients would get messages seconds earlier elsewhere. That needs a
   * majority of faster voters in service, so the last nodes never leave a load balancer.
   */
  boolean isLate() {
    return late.holds && othersCanServe;
  }

  /** Returns whether this node had a {@link #muchFasterVoter} when it last followed a leader. */
  boolean wasSlowAsFollower() {
    return wasSlowAsFollower;
  }

  /** Returns whether a voter is in service, and in no way much slower than another node. */
  boolean isFast(NodeId voter) {
    return reports.containsKey(voter)
        && Stream.concat(
                Stream.of(replica.delays().usual()), reports.values().stream().map(Report::delays))
            .noneMatch(other -> isSlower(reports.get(voter).delays(), other));
  }

  private static boolean isSlower(Map<Bottleneck, Duration> one, Map<Bottleneck, Duration> other) {
    return one.keySet().stream()
        .filter(other::containsKey)
        .anyMatch(cause -> isMuchLonger(one.get(cause), other.get(cause), cause.margin()));
  }

  /** Describes why this node is slow, if it is. */
  Optional<String> slowness() {
    return causes().findFirst().map(descriptions::get);
  }

  /**
   * Describes why this node is slow, unless its link is merely long. Administrators already know
   * that a distant site or an observer is far away.
   */
  Optional<String> warning() {
    return namedCause().map(descriptions::get);
  }

  private Optional<Bottleneck> namedCause() {
    return causes().filter(cause -> cause != Bottleneck.LINK || !isMerelyFar()).findFirst();
  }

  /** If this node is slow, returns the fastest voter with less than half of its total delay. */
  Optional<NodeId> muchFasterVoter(Predicate<NodeId> among) {
    return causes()
        .flatMap(this::fasterIn)
        .filter(peer -> among.test(peer.from()))
        .filter(peer -> total(peer.delays()).multipliedBy(2).compareTo(total(own)) < 0)
        .min(Comparator.comparing(peer -> total(peer.delays())))
        .map(Report::from);
  }

  private Stream<Bottleneck> causes() {
    return slow.keySet().stream().filter(cause -> slow.get(cause).holds);
  }

  private Stream<Report> fasterIn(Bottleneck cause) {
    return reports.values().stream()
        .filter(peer -> own.containsKey(cause) && peer.delays().containsKey(cause))
        .filter(peer -> isMuchLonger(own.get(cause), peer.delays().get(cause), cause.margin()));
  }

  /**
   * Returns whether a long round trip is due to distance: the link was never much faster and is
   * within the supported range, or this node is an observer.
   */
  private boolean isMerelyFar() {
    Duration now = own.getOrDefault(Bottleneck.LINK, Duration.ZERO);
    Duration best = replica.delays().bestLink().orElse(now);
    boolean isAsEver =
        now.minus(best).compareTo(Bottleneck.LINK.margin()) < 0
            && now.compareTo(LONGEST_SUPPORTED_LINK) <= 0;
    return isAsEver
        || replica.membership().find(replica.self()).stream().anyMatch(Member::isObserver);
  }

  /** Adds up a node's delays. Those that it doesn't know count as equal to this node's. */
  private Duration total(Map<Bottleneck, Duration> delays) {
    return Stream.of(Bottleneck.values())
        .map(cause -> delays.getOrDefault(cause, own.getOrDefault(cause, Duration.ZERO)))
        .reduce(Duration.ZERO, Duration::plus);
  }

  private static boolean isMuchLonger(Duration time, Duration other, Duration margin) {
    return time.compareTo(other.multipliedBy(Leader.OUTRUN_FACTOR).plus(margin)) > 0;
  }
}
