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
      trouble().ifPresent(text -> log.warn("{} {}", replica.self(), text));
    }
  }

  /** Returns why a node without data has been waiting for so long, and the way out. */
  Optional<String> trouble() {
    if (!hasWarned || replica.leader().isPresent()) {
      return Optional.empty();
    }
    return replica
        .voting()
        .awaitedChat()
        .map(
            peer ->
                ("has no data, and has heard that %1$s has a chat, so it doesn't begin a new one."
                        + " Start %1$s and see its log. If that chat is gone for good, stop all"
                        + " nodes, empty their data folders or databases, and start them again")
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
