package dchat.raft;

import dchat.raft.cluster.Member;
import dchat.raft.cluster.Membership;
import dchat.raft.cluster.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;

/**
 * Deals with peers whose log has another history than this node's: nodes that were started alone
 * before they got to know each other, or from different backups. Taking anything from them would
 * mix two chats, so both sides only tell their administrators.
 */
final class OtherChats {
  /** Several of the longest election timeouts, so that a claim outlasts a change of leader. */
  private static final Duration CLAIM_TIMEOUT = Duration.ofSeconds(30);

  private final Replica replica;
  private final String dataFolder;
  private final LostDisks lostDisks;
  private final Logger log;
  private final Map<NodeId, String> histories = new TreeMap<>();

  /** The leader of another chat that counts this node as a member. */
  private Optional<NodeId> claimant = Optional.empty();

  private long claimedAtNanos;
  private boolean hasAdvisedToJoin;

  /**
   * @param dataFolder names this node's data in messages
   */
  OtherChats(Replica replica, String dataFolder, Logger log) {
    this.replica = replica;
    this.dataFolder = dataFolder;
    this.lostDisks = new LostDisks(replica, log);
    this.log = log;
  }

  /** Returns whether the sender has another history. Then the message must be ignored. */
  boolean isFromAnother(PeerMessage message) {
    lostDisks.heard(message);
    Optional<String> theirs = message.header().history();
    boolean isOther = message.header().isFromAnother(replica.history());
    if (isOther) {
      heard(message, theirs.get());
    } else if (theirs.isPresent()) {
      joined(message.from());
    }
    return isOther;
  }

  private void heard(PeerMessage message, String history) {
    replica.directory().heard(message.header());
    // A leader that has committed nothing may have lost against the one that began this chat.
    boolean exists =
        !(message instanceof PeerMessage.AppendEntries append) || append.hasCommitted();
    // The advice to recover is wrong if the other chat was begun on disks that have lost this one.
    if (exists && !lostDisks.include(message.from())) {
      report(message, history);
    }
    if (message instanceof PeerMessage.PreVoteRequest
        || message instanceof PeerMessage.VoteRequest
        || message instanceof PeerMessage.AppendEntries) {
      // Only members get these messages, so each one renews a claim.
      claimedAtNanos = replica.nanos();
      // Shows the sender this node's history, so that its log has such a line, too.
      replica.send(message.from(), new PeerMessage.PreVoteReply(replica.header(), 0, false));
    }
  }

  private void report(PeerMessage message, String history) {
    NodeId peer = message.from();
    boolean isNews = !history.equals(histories.put(peer, history));
    if (message instanceof PeerMessage.AppendEntries append && !hasAdvisedToJoin) {
      claimedBy(peer, append.clientUrl());
    } else if (isNews) {
      log.warn(
          "{} has another chat than {}, so they ignore each other. If they belong together, stop"
              + " the one that has to join the other, then run: dchat recover --data FOLDER --node"
              + " URL, with its data folder and a node of the other chat.",
          peer,
          replica.self());
    }
  }

  private void claimedBy(NodeId leader, String clientUrl) {
    boolean isFirst = claimant.isEmpty();
    claimant = Optional.of(leader);
    if (!hasToJoinThisChat(leader)) {
      hasAdvisedToJoin = true;
      log.error(
          "{}. If it was added there by mistake, remove it from that cluster. To bring this node's"
              + " messages into that chat and to join it, stop {}, then run:"
              + " dchat recover --data {} --node {}",
          claimOf(leader),
          replica.self(),
          dataFolder,
          clientUrl);
    } else if (isFirst) {
      log.error(
          "{}. But {} is a voter of this node's chat, which may still have a majority. Keep this"
              + " node's data for now, and read the log of {}.",
          claimOf(leader),
          leader,
          leader);
    }
  }

  /**
   * Breaks the tie between two chats that claim each other's nodes, because giving up both would
   * leave neither with a majority. A chat that can elect a leader tells its own voters to join it,
   * so it must not join them. A node that was added to a chat which it ignores never becomes a
   * voter there. The rule uses the membership, because a leader may be missing just for a moment.
   */
  private boolean hasToJoinThisChat(NodeId peer) {
    Membership members = replica.membership();
    List<NodeId> remaining =
        members.voters().stream().map(Member::id).filter(id -> !histories.containsKey(id)).toList();
    return members.isVoter(peer) && members.isMajority(remaining);
  }

  /** An administrator may have brought the other node into this chat. */
  private void joined(NodeId peer) {
    histories.remove(peer);
    claimant = claimant.filter(other -> !other.equals(peer));
    hasAdvisedToJoin &= claimant.isPresent();
  }

  /** Drops the claim of a chat that has stopped, or has removed this node. */
  void expireClaim() {
    if (claimant.isPresent() && replica.nanos() - claimedAtNanos > CLAIM_TIMEOUT.toNanos()) {
      log.info("the chat of {} no longer contacts {} as a member", claimant.get(), replica.self());
      claimant = Optional.empty();
      hasAdvisedToJoin = false;
    }
  }

  /**
   * Returns why this node shouldn't be used: the others have lost this chat, or the leader of
   * another one counts it as a member. People on this node would talk to themselves.
   */
  Optional<String> trouble() {
    return lostDisks.trouble().or(() -> claimant.map(this::claimOf));
  }

  /** Returns whether this node is the one that has to give up its chat. */
  boolean hasWrongChat() {
    return hasAdvisedToJoin;
  }

  private String claimOf(NodeId peer) {
    return "%s has another chat than %s, which counts this node as a member"
        .formatted(replica.self(), peer);
  }
}
