package dchat.client.tui.model;

import dchat.client.api.common.Survey;
import dchat.client.api.events.StreamEvent;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The state of the connection and the cluster, as far as this client knows.
 *
 * @param survey the nodes' last reports about the cluster; kept while none answers
 * @param lastPoll when the nodes were last asked
 */
public record Link(Phase phase, Server server, Optional<Survey> survey, Instant lastPoll) {

  /**
   * How far the event stream has come.
   *
   * @param since when the stage began
   * @param failures why no node serves the stream
   * @param retryAt when the nodes are tried again
   */
  public record Phase(
      Stage stage, Instant since, List<StreamEvent.Failure> failures, Instant retryAt) {}

  /**
   * The node that serves the stream, or did so last.
   *
   * @param heartbeat its last status report
   * @param heardAt when that came
   * @param leaderlessSince when it lost its leader
   * @param caughtUpAt events up to this index had happened before the connection began; {@link
   *     #UNKNOWN} until the node has reported it
   * @param sentTo the node that took the last message, unless the leader has changed since
   */
  record Server(
      Optional<StreamEvent.Heartbeat> heartbeat,
      Instant heardAt,
      Optional<Instant> leaderlessSince,
      long caughtUpAt,
      Optional<String> sentTo) {
    Server with(Optional<StreamEvent.Heartbeat> beat, Optional<Instant> leaderless) {
      return new Server(beat, heardAt, leaderless, caughtUpAt, sentTo);
    }
  }

  /** The state of the event stream. */
  public enum Stage {
    /** The surrounding program has just started the nodes. */
    STARTING,
    CONNECTING,
    LIVE,
    OFFLINE
  }

  /** The state of the cluster, as far as this client can tell. */
  public enum Health {
    STARTING,
    CONNECTING,
    LIVE,
    BEHIND,
    ELECTING,
    NO_QUORUM,
    OFFLINE
  }

  /** The pause before any failed request is made again. The transport has its own backoff. */
  public static final Duration RETRY = Duration.ofSeconds(1);

  /** How long an election may take before the reader gets a notice. */
  public static final Duration LONG_ELECTION = Duration.ofSeconds(3);

  /** After this time, nodes that don't answer have failed to start. A crash is shown at once. */
  public static final Duration LONG_START = Duration.ofMinutes(15);

  /** How many entries a node may lag behind before that is shown. */
  private static final long TOLERABLE_LAG = 100;

  private static final long UNKNOWN = Long.MAX_VALUE;

  /** More missed events than this aren't read one by one. */
  private static final long LONG_REPLAY = 1_000;

  private static final Duration CALM_POLL = Duration.ofSeconds(10);
  private static final Duration ANXIOUS_POLL = Duration.ofSeconds(1);
  private static final Duration STARTING_POLL = Duration.ofMillis(200);

  /** A usual election ends sooner, undisturbed by polls. */
  private static final Duration QUORUM_IN_DOUBT = Duration.ofSeconds(2);

  static Link connecting(Instant now) {
    Server none = new Server(Optional.empty(), now, Optional.empty(), UNKNOWN, Optional.empty());
    return new Link(new Phase(Stage.CONNECTING, now, List.of(), now), none, Optional.empty(), now);
  }

  public Stage stage() {
    return phase.stage;
  }

  public Optional<StreamEvent.Heartbeat> heartbeat() {
    return server.heartbeat;
  }

  /** Returns whether commands can be sent. */
  public boolean isConnected() {
    return stage() == Stage.LIVE;
  }

  public Health health() {
    return switch (stage()) {
      case STARTING -> Health.STARTING;
      case CONNECTING -> Health.CONNECTING;
      case OFFLINE -> Health.OFFLINE;
      case LIVE -> {
        if (heartbeat().isEmpty()) {
          yield Health.CONNECTING;
        }
        if (server.leaderlessSince.isEmpty()) {
          yield lag() > TOLERABLE_LAG || polledLag() > 0 ? Health.BEHIND : Health.LIVE;
        }
        yield hasQuorum() ? Health.ELECTING : Health.NO_QUORUM;
      }
    };
  }

  private boolean isCatchingUp(Survey answers) {
    return node().filter(node -> answers.behind(node).isPresent()).isPresent();
  }

  /** Returns a node that is up to date, if the serving one is catching up. */
  public Optional<URI> fresherNode(Survey answers) {
    if (stage() != Stage.LIVE || !isCatchingUp(answers)) {
      return Optional.empty();
    }
    return answers.replies().stream()
        .filter(r -> r.status().leader().isPresent() && r.status().trouble().isEmpty())
        .filter(r -> r.status().behind().isEmpty())
        .min(Comparator.comparing(Survey.Reply::roundTrip))
        .map(Survey.Reply::from);
  }

  private boolean hasQuorum() {
    // A survey from before the election may cover only one node.
    return survey
        .filter(s -> s.voters() > 0 && !s.hasLeader())
        .map(s -> s.votersUp() > s.voters() / 2)
        .orElse(true);
  }

  /** Returns whether an event has just happened, and wasn't missed during an interruption. */
  public boolean isNew(long index) {
    return index > server.caughtUpAt;
  }

  /**
   * Returns whether this report is the first of a connection, and so many events were missed that a
   * snapshot is quicker.
   *
   * @param lastIndex the last known event
   */
  public boolean hasMissedMuch(StreamEvent.Heartbeat beat, long lastIndex) {
    return server.caughtUpAt == UNKNOWN
        && lastIndex != Line.LOCAL
        && beat.appliedIndex() - lastIndex > LONG_REPLAY;
  }

  public Optional<String> node() {
    return heartbeat().map(StreamEvent.Heartbeat::node);
  }

  public Optional<String> leader() {
    return heartbeat().flatMap(StreamEvent.Heartbeat::leader);
  }

  /** Returns the node that forwarded the last message, or empty if the leader got it directly. */
  public Optional<String> forwarder() {
    return server.sentTo.filter(node -> leader().filter(other -> !other.equals(node)).isPresent());
  }

  public Link sentTo(Optional<String> node) {
    Server next =
        new Server(heartbeat(), server.heardAt, server.leaderlessSince, server.caughtUpAt, node);
    return new Link(phase, next, survey, lastPoll);
  }

  /** Returns how long the serving node's last answer took. */
  public Optional<Duration> roundTrip() {
    return survey.stream()
        .flatMap(s -> s.replies().stream())
        .filter(r -> node().filter(r.status().node()::equals).isPresent())
        .map(Survey.Reply::roundTrip)
        .findFirst();
  }

  public long lag() {
    long heard = heartbeat().map(h -> h.commitIndex() - h.appliedIndex()).orElse(0L);
    return Math.max(0, Math.max(heard, polledLag()));
  }

  /**
   * Returns how many of the entries that the serving node lacked at the last poll are still
   * missing. Polls are rare, and after a long election every node is catching up for a moment.
   */
  private long polledLag() {
    return survey
        .flatMap(answers -> node().flatMap(answers::stateOf))
        .filter(polled -> polled.behind().isPresent())
        .map(polled -> polled.appliedIndex() + polled.behind().getAsLong())
        .flatMap(goal -> heartbeat().map(heard -> goal - heard.appliedIndex()))
        .orElse(0L);
  }

  /** Returns whether the serving node answers, but knows no leader. */
  public boolean lacksLeader() {
    return health() == Health.ELECTING || health() == Health.NO_QUORUM;
  }

  /** Returns how long there has been no leader; zero while there is one. */
  public Duration leaderless(Instant now) {
    return server
        .leaderlessSince
        .map(then -> positive(Duration.between(then, now)))
        .orElse(Duration.ZERO);
  }

  public Duration untilRetry(Instant now) {
    return positive(Duration.between(now, phase.retryAt));
  }

  private static Duration positive(Duration duration) {
    return duration.isNegative() ? Duration.ZERO : duration;
  }

  /** Returns the poll that is due. All nodes are asked only if the screen needs their answers. */
  public Optional<Cmd> duePoll(Instant now, boolean showsCluster) {
    Duration waited = Duration.between(lastPoll, now);
    boolean isRoutine = waited.compareTo(CALM_POLL) >= 0;
    boolean isDue =
        switch (health()) {
          case STARTING -> waited.compareTo(STARTING_POLL) >= 0;
          case LIVE, BEHIND -> isRoutine;
          case ELECTING, NO_QUORUM ->
              isQuorumInDoubt(now) && (isRoutine || waited.compareTo(leaderless(lastPoll)) >= 0);
          case CONNECTING, OFFLINE -> false;
        };
    isDue |= showsCluster && health() != Health.LIVE && waited.compareTo(ANXIOUS_POLL) >= 0;
    Cmd poll = showsCluster || health() != Health.LIVE ? new Cmd.Poll() : new Cmd.PollHome();
    return isDue ? Optional.of(poll) : Optional.empty();
  }

  private boolean isQuorumInDoubt(Instant now) {
    return leaderless(now).compareTo(QUORUM_IN_DOUBT) >= 0;
  }

  /** The nodes have just been started, so it is normal that none answers yet. */
  public Link starting() {
    return entering(Stage.STARTING, phase.since, phase.retryAt);
  }

  /** Something went wrong during the start, so from now on the reader sees which nodes fail. */
  public Link notStarted() {
    return stage() == Stage.STARTING ? entering(Stage.OFFLINE, phase.since, phase.retryAt) : this;
  }

  public Link polled(Instant now) {
    return new Link(phase, server, survey, now);
  }

  /** The next attempt to connect begins. */
  public Link trying(Instant now) {
    return switch (stage()) {
      case LIVE -> entering(Stage.CONNECTING, server.heardAt, phase.retryAt);
      case STARTING -> entering(Stage.STARTING, phase.since, now);
      case CONNECTING, OFFLINE -> this;
    };
  }

  private Link entering(Stage next, Instant since, Instant retryAt) {
    return new Link(new Phase(next, since, phase.failures, retryAt), server, survey, lastPoll);
  }

  /** Connected to a node, which now gets time to report its state. */
  public Link live(Instant now) {
    Server next = new Server(heartbeat(), now, Optional.empty(), UNKNOWN, Optional.empty());
    return new Link(new Phase(Stage.LIVE, now, List.of(), now), next, survey, Instant.EPOCH);
  }

  public Link offline(List<StreamEvent.Failure> why, Duration retryIn, Instant now) {
    boolean starts =
        stage() == Stage.STARTING && Duration.between(phase.since, now).compareTo(LONG_START) < 0;
    Instant began = starts || stage() == Stage.OFFLINE ? phase.since : now;
    Phase next = new Phase(starts ? Stage.STARTING : Stage.OFFLINE, began, why, now.plus(retryIn));
    return new Link(next, server.with(heartbeat(), Optional.empty()), survey, lastPoll);
  }

  public Link heard(StreamEvent.Heartbeat beat, Instant now) {
    Optional<Instant> leaderless =
        beat.leader().isPresent()
            ? Optional.empty()
            : server.leaderlessSince.or(() -> Optional.of(now));
    Instant poll = leaderless.isEmpty() && isQuorumInDoubt(now) ? Instant.EPOCH : lastPoll;
    long caughtUpAt = server.caughtUpAt == UNKNOWN ? beat.appliedIndex() : server.caughtUpAt;
    Optional<String> sentTo = server.sentTo.filter(any -> beat.leader().equals(leader()));
    Server next = new Server(Optional.of(beat), now, leaderless, caughtUpAt, sentTo);
    return new Link(phase, next, survey, poll);
  }

  public Link learned(Survey answers) {
    return answers.replies().isEmpty()
        ? this
        : new Link(phase, server, Optional.of(answers), lastPoll);
  }

  /**
   * Records that the serving node has applied at least {@code index}, because it has sent that
   * event.
   */
  public Link reached(long index) {
    Optional<StreamEvent.Heartbeat> further = heartbeat().map(beat -> beat.atLeast(index));
    return new Link(phase, server.with(further, server.leaderlessSince), survey, lastPoll);
  }

  /** Returns whether to connect again at once, because a node answers after an outage. */
  public boolean shouldReconnect(Survey answers, Instant now) {
    // An attempt that is under way must not be broken off, because a starting node answers slowly.
    return !answers.replies().isEmpty()
        && (stage() == Stage.OFFLINE || stage() == Stage.STARTING && now.isBefore(phase.retryAt));
  }
}
