package dchat.raft;

import dchat.raft.cluster.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.slf4j.Logger;

/**
 * Notices that this leader commits nothing although a majority answers its heartbeats, which no
 * election timeout would reveal. It always logs that, but steps down only if entries don't reach a
 * majority and the others can elect a leader. With slow disks, a slow link or a long snapshot, an
 * election would only throw away what is under way. Used only on the RaftActor's thread.
 */
final class Standstill {
  /** The wait for a commit, in maximum election timeouts. Slow machines have longer ones. */
  private static final int TIMEOUTS = 10;

  private static final int MAX_DOUBLINGS = 3;

  /** Since when the leader of that term has had entries after that commit index. */
  private record Wait(long term, long commitIndex, long sinceNanos) {}

  private record Report(long commitIndex, String text) {}

  private final Replica replica;
  private final Logger log;
  private Optional<Wait> waiting = Optional.empty();
  private Optional<Report> report = Optional.empty();
  private OptionalLong steppedDownNanos = OptionalLong.empty();

  /** How often this node has stepped down since it last committed or followed another leader. */
  private int stepDowns;

  Standstill(Replica replica, Logger log) {
    this.replica = replica;
    this.log = log;
  }

  /** Called by the leader every heartbeat interval. Returns whether it has to step down. */
  boolean callsForAnotherLeader(Peers peers) {
    if (report.isPresent() && trouble().isEmpty()) {
      report = Optional.empty();
      stepDowns = 0;
      log.info("{} commits entries again", replica.self());
    }
    if (!hasLostPatience()) {
      return false;
    }
    String text = describe(peers);
    if (report.isEmpty()) {
      log.error("{} {}", replica.self(), text);
    }
    report = Optional.of(new Report(replica.commitIndex(), text));
    boolean isServed =
        peers.areMajority(peer -> peer.isInContact() && !peer.isStarvedFor(patience()));
    if (isServed || !othersCanElect(peers)) {
      return false;
    }
    steppedDownNanos = OptionalLong.of(replica.nanos());
    stepDowns++;
    return true;
  }

  private boolean hasLostPatience() {
    long committed = replica.commitIndex();
    if (committed == replica.log().lastIndex()) {
      return false;
    }
    if (waiting.filter(w -> w.term() == replica.term() && w.commitIndex() == committed).isEmpty()) {
      waiting = Optional.of(new Wait(replica.term(), committed, replica.nanos()));
    }
    return hasPatiencePassed(waiting.orElseThrow().sinceNanos());
  }

  /** The peers need a majority without this node, which has a longer log and refuses to vote. */
  private boolean othersCanElect(Peers peers) {
    List<NodeId> answering =
        peers.all().stream()
            .filter(Peer::isInContact)
            .map(Peer::id)
            .filter(replica::counts)
            .toList();
    return replica.membership().isMajority(answering);
  }

  private String describe(Peers peers) {
    String voters =
        peers.all().stream()
            .filter(peer -> replica.membership().isVoter(peer.id()))
            .map(peer -> peer.id() + " " + describe(peer))
            .collect(Collectors.joining(", "));
    return "has committed nothing after entry %d, although entries are waiting: %s"
        .formatted(replica.commitIndex(), voters.isEmpty() ? "its disk is still writing" : voters);
  }

  private String describe(Peer peer) {
    if (!peer.isInContact()) {
      return "is silent";
    }
    if (peer.needsSnapshot()) {
      return "needs the whole state first";
    }
    if (peer.isWriting()) {
      return "is still writing them to its disk";
    }
    if (peer.isStarvedFor(patience())) {
      return "answers but doesn't receive them (see its log, and upgrade it if it is older)";
    }
    return peer.matchIndex() == replica.log().lastIndex() ? "has them" : "is catching up";
  }

  /**
   * Returns whether this node leaves the next election to the others. With its longer log it would
   * win and be stuck again. The pause ends, because the others may fail to elect a leader. It
   * doubles each time, because a slow line between the others gives them timeouts that this node
   * doesn't know.
   */
  boolean isStandingBack() {
    return steppedDownNanos.isPresent()
        && replica.nanos() - steppedDownNanos.getAsLong()
            < patience().toNanos() << Math.clamp(stepDowns - 1, 0, MAX_DOUBLINGS);
  }

  /** Another leader ends this node's trouble. */
  void leaderIs(NodeId leader) {
    if (!leader.equals(replica.self())) {
      report = Optional.empty();
      steppedDownNanos = OptionalLong.empty();
      stepDowns = 0;
    }
  }

  /** Returns why this node commits nothing, until it does or follows another leader. */
  Optional<String> trouble() {
    return report.filter(r -> r.commitIndex() == replica.commitIndex()).map(Report::text);
  }

  private boolean hasPatiencePassed(long sinceNanos) {
    return replica.nanos() - sinceNanos >= patience().toNanos();
  }

  /**
   * Returns how long to wait for a commit. It exceeds the contact timeout, or a dead peer on a slow
   * link would look like a live one that gets no entries.
   */
  private Duration patience() {
    Duration configured = replica.settings().electionTimeoutMax().multipliedBy(TIMEOUTS);
    Duration ofLine = replica.timeouts().longestContact().multipliedBy(2);
    return configured.compareTo(ofLine) >= 0 ? configured : ofLine;
  }
}
