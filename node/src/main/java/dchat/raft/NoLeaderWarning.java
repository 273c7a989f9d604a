package dchat.raft;

import dchat.raft.cluster.Member;
import dchat.raft.cluster.NodeId;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;

/**
 * Explains why this voter has no leader: voters are missing, a connection works in one direction
 * only, or a disk is very slow. Logs that once if it lasts long, because no other log line would
 * show it.
 */
final class NoLeaderWarning {
  /** How long an election may take before it is worth a log line. */
  static final Duration PATIENCE = Duration.ofSeconds(10);

  /** People start the nodes one by one. */
  private static final Duration PATIENCE_AT_START = Duration.ofMinutes(2);

  /** An ordinary election is over by then, and each peer has been pinged twice. */
  static final Duration RECENT = Duration.ofSeconds(3);

  private final Replica replica;
  private final Logger log;

  // When this node last lost its leader.
  private OptionalLong sinceNanos = OptionalLong.empty();
  // Until this node has heard from a majority or a leader for the first time.
  private boolean isStarting = true;
  private boolean hasWarned;
  private Optional<String> advice = Optional.empty();
  private Optional<String> cause = Optional.empty();
  private final Map<NodeId, Long> heardNanos = new HashMap<>();
  private final Map<NodeId, Long> answeredNanos = new HashMap<>();
  private final Map<NodeId, Duration> writeTimes = new HashMap<>();
  private final Set<NodeId> withoutData = new TreeSet<>();
  private final Set<NodeId> misnamed = new TreeSet<>();

  NoLeaderWarning(Replica replica, Logger log) {
    this.replica = replica;
    this.log = log;
  }

  /** Records which peers reach this node, and which have answered it. */
  void onPeerMessage(PeerMessage message) {
    if (sinceNanos.isEmpty()) {
      return;
    }
    heardNanos.put(message.from(), replica.nanos());
    if (isStarting && !hasWarned && hasHeardMajority()) {
      isStarting = false;
      sinceNanos = OptionalLong.of(replica.nanos());
    }
    if (message instanceof PeerMessage.PreVoteReply || message instanceof PeerMessage.Pong) {
      answeredNanos.put(message.from(), replica.nanos());
    }
    if (message instanceof PeerMessage.Pong pong) {
      writeTimes.put(pong.from(), Duration.ofMillis(pong.writeMillis()));
    }
    if (message instanceof PeerMessage.PingOrPong) {
      // It may come from another chat.
      return;
    }
    if (message.header().disk().isPresent() && message.header().history().isEmpty()) {
      withoutData.add(message.from());
    } else {
      withoutData.remove(message.from());
    }
  }

  /** The messages of such a member are dropped, so it would look as if it weren't running. */
  void onOtherCluster(PeerMessage message) {
    if (replica.membership().find(message.from()).isPresent() && misnamed.add(message.from())) {
      log.warn(
          "{} ignores {}, whose dchat.node.cluster-name is '{}' instead of '{}'",
          replica.self(),
          message.from(),
          message.cluster(),
          replica.cluster());
    }
  }

  private boolean hasHeardMajority() {
    Stream<NodeId> running = Stream.concat(heardNanos.keySet().stream(), Stream.of(replica.self()));
    return replica.membership().isMajority(running.toList());
  }

  /** Called every heartbeat interval. */
  void onTick(Role role) {
    List<NodeId> peers = otherVoters();
    boolean needsLeader =
        replica.leader().isEmpty()
            && replica.membership().isVoter(replica.self())
            && !replica.voting().isRemoved()
            && (!peers.isEmpty() || replica.voting().awaitedChat().isPresent() || isOwnDiskSlow())
            && replica.persistent().findings().copyOf().isEmpty()
            && !(role instanceof Recovering);
    isStarting &= replica.leader().isEmpty();
    if (!needsLeader) {
      end();
    } else if (sinceNanos.isEmpty()) {
      sinceNanos = OptionalLong.of(replica.nanos());
    } else if (lasted().compareTo(RECENT) >= 0) {
      boolean waits = isStarting && replica.voting().awaitedChat().isEmpty() && !isOwnDiskSlow();
      if (waits && cause.isEmpty()) {
        log.info(
            "{} is waiting for other nodes: {} of {} must be running",
            replica.self(),
            replica.membership().majority(),
            peers.size() + 1);
      }
      cause = Optional.of(describe(peers));
      Duration patience = waits ? PATIENCE_AT_START : PATIENCE;
      if (!hasWarned && lasted().compareTo(patience) >= 0) {
        hasWarned = true;
        log.warn(
            "{} has had no leader for {} s: {}", replica.self(), patience.toSeconds(), cause.get());
      }
    }
    // A node without data may start long after the warning.
    Optional<String> now =
        hasWarned ? adviceOnMissingVoters().or(this::adviceToStartPeer) : Optional.empty();
    if (now.isPresent() && !now.equals(advice)) {
      log.warn("{} {}", replica.self(), now.get());
    }
    advice = now;
  }

  /** Returns the state of this node's disk and of the other voters, during a long election. */
  Optional<String> cause() {
    return cause.filter(text -> !text.isEmpty() && replica.leader().isEmpty());
  }

  /** Returns why nodes without data prevent an election, and the way out. */
  Optional<String> trouble() {
    return advice.filter(text -> replica.leader().isEmpty());
  }

  /**
   * Names the voters that an election needs. A voter that starts late looks like one that has lost
   * its disk, so its vote doesn't count.
   */
  private Optional<String> adviceOnMissingVoters() {
    Set<NodeId> running = new TreeSet<>(otherVoters());
    running.retainAll(replica.timeouts().timing().roundTrips().keySet());
    Set<NodeId> missing = new TreeSet<>(otherVoters());
    missing.removeAll(running);
    Set<NodeId> survivors = new TreeSet<>(running);
    survivors.removeAll(withoutData);
    if (replica.history().isPresent()) {
      survivors.add(replica.self());
    }
    running.add(replica.self());
    if (missing.isEmpty()
        || survivors.isEmpty()
        || replica.membership().isMajority(survivors)
        || survivors.containsAll(running)) {
      return Optional.empty();
    }
    running.removeAll(survivors);
    String source =
        (survivors.size() == 1
                ? "%s"
                : "the one of %s with the highest dchat_raft_applied_index in /metrics")
            .formatted(Candidate.names(survivors));
    return Optional.of(
        ("can't get a leader, because voters without data don't count: %s. Start %s with its data."
             + " If that data is lost for good, run 'dchat backup --local FILE' on %s, restore that"
             + " file into a new cluster ('dchat manual operate/restore'), and let the others join"
             + " it after moving their data folders aside")
            .formatted(Candidate.names(running), Candidate.names(missing), source));
  }

  private Optional<String> adviceToStartPeer() {
    return replica
        .voting()
        .awaitedChat()
        .map(
            peer ->
                ("has no data, and has heard that %1$s has a chat, so it doesn't begin a new one."
                     + " Start %1$s and see its log. If that chat is gone for good, stop all nodes,"
                     + " move their data folders or databases aside, and start them again")
                    .formatted(peer));
  }

  private void end() {
    if (hasWarned && replica.leader().isPresent()) {
      log.info(
          "{} has a leader again: {}, after {} ms",
          replica.self(),
          replica.leader().get(),
          lasted().toMillis());
    }
    sinceNanos = OptionalLong.empty();
    hasWarned = false;
    cause = Optional.empty();
    heardNanos.clear();
    answeredNanos.clear();
    writeTimes.clear();
    withoutData.clear();
  }

  private Duration lasted() {
    return Duration.ofNanos(replica.nanos() - sinceNanos.orElseThrow());
  }

  private List<NodeId> otherVoters() {
    return replica.membership().voters().stream()
        .map(Member::id)
        .filter(id -> !id.equals(replica.self()))
        .toList();
  }

  private String describe(List<NodeId> peers) {
    Optional<String> own = slowDisk(replica.diskHealth().writeTime());
    return Stream.concat(
            own.map(disk -> replica.self() + " " + disk).stream(),
            peers.stream().map(peer -> peer + " " + describe(peer)))
        .collect(Collectors.joining(", "));
  }

  private String describe(NodeId peer) {
    if (!isRecent(answeredNanos, peer)) {
      return isRecent(heardNanos, peer) ? "sends messages but doesn't answer" : "is silent";
    }
    if (withoutData.contains(peer)) {
      return "answers but has no data";
    }
    return slowDisk(writeTimes.getOrDefault(peer, Duration.ZERO))
        .map(disk -> "answers but " + disk)
        .orElse("answers");
  }

  private boolean isOwnDiskSlow() {
    return slowDisk(replica.diskHealth().writeTime()).isPresent();
  }

  private Optional<String> slowDisk(Duration writeTime) {
    return Optional.of(writeTime)
        .filter(time -> time.compareTo(replica.settings().electionTimeoutMax()) >= 0)
        .map(time -> "has a slow disk (%d ms for a write)".formatted(time.toMillis()));
  }

  private boolean isRecent(Map<NodeId, Long> times, NodeId peer) {
    return times.containsKey(peer) && replica.nanos() - times.get(peer) <= RECENT.toNanos();
  }
}
