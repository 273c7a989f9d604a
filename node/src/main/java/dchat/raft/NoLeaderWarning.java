package dchat.raft;

import dchat.raft.cluster.Member;
import dchat.raft.cluster.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.slf4j.Logger;

/**
 * Logs a warning if this voter has had no leader for a long time, once each time that happens, with
 * the peers it is in contact with. An election takes a few seconds at most. If it takes longer,
 * voters are missing or a connection works in one direction only, which no other log line would
 * show.
 */
final class NoLeaderWarning {
  /** How long an election may take before it is worth a log line. */
  static final Duration PATIENCE = Duration.ofSeconds(10);

  private final Replica replica;
  private final Logger log;

  // When this node last lost its leader.
  private OptionalLong sinceNanos = OptionalLong.empty();
  private boolean hasWarned;
  private Optional<String> advice = Optional.empty();
  private final Set<NodeId> heard = new TreeSet<>();
  private final Set<NodeId> answered = new TreeSet<>();
  private final Set<NodeId> withoutData = new TreeSet<>();

  NoLeaderWarning(Replica replica, Logger log) {
    this.replica = replica;
    this.log = log;
  }

  /** Records which peers reach this node, and which have answered it. */
  void onPeerMessage(PeerMessage message) {
    if (sinceNanos.isEmpty()) {
      return;
    }
    heard.add(message.from());
    if (message.header().disk().isPresent() && message.header().history().isEmpty()) {
      withoutData.add(message.from());
    } else {
      withoutData.remove(message.from());
    }
    if (message instanceof PeerMessage.PreVoteReply || message instanceof PeerMessage.VoteReply) {
      answered.add(message.from());
    }
  }

  /** Called every heartbeat interval. */
  void onTick(Role role) {
    List<NodeId> peers = otherVoters();
    boolean needsLeader =
        replica.leader().isEmpty()
            && replica.membership().isVoter(replica.self())
            && !replica.voting().isRemoved()
            && (!peers.isEmpty() || replica.voting().awaitedChat().isPresent())
            && replica.persistent().findings().copyOf().isEmpty()
            && !(role instanceof Recovering);
    if (!needsLeader) {
      end();
    } else if (sinceNanos.isEmpty()) {
      sinceNanos = OptionalLong.of(replica.nanos());
    } else if (!hasWarned && lasted().compareTo(PATIENCE) >= 0) {
      hasWarned = true;
      log.warn(
          "{} has had no leader for {} s: {}",
          replica.self(),
          PATIENCE.toSeconds(),
          peers.stream().map(this::describe).collect(Collectors.joining(", ")));
    }
    // A node without data may start long after the warning.
    Optional<String> now =
        hasWarned ? adviceOnMissingVoters().or(this::adviceToStartPeer) : Optional.empty();
    if (now.isPresent() && !now.equals(advice)) {
      log.warn("{} {}", replica.self(), now.get());
    }
    advice = now;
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
    heard.clear();
    answered.clear();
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

  private String describe(NodeId peer) {
    if (answered.contains(peer)) {
      return peer + (withoutData.contains(peer) ? " answers but has no data" : " answers");
    }
    return peer + (heard.contains(peer) ? " sends messages but doesn't answer" : " is silent");
  }
}
