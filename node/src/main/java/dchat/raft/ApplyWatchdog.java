package dchat.raft;

import dchat.raft.cluster.NodeId;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.slf4j.Logger;

/**
 * Notices that this node is stuck in a batch that another voter applied much faster, for example
 * because a table is locked. A timeout alone can't tell, because some batches are slow on every
 * node, and an election would only add to the delay. Used only on the RaftActor's thread.
 *
 * <p>All times are counted in ticks, which don't advance while the process is paused.
 */
final class ApplyWatchdog {
  /** How long a node may hold the cluster up, in longest election timeouts. */
  private static final int TIMEOUTS_UNTIL_STUCK = 2;

  /** How long a stuck node leaves an election to the others, in longest election timeouts. */
  private static final int TIMEOUTS_UNTIL_CAMPAIGN = 8;

  private static final int REMEMBERED_BATCHES = 100;

  private final Replica replica;
  private final Logger log;

  /** From the answers to {@link Pings}. */
  private final Map<NodeId, Long> appliedByPeers = new HashMap<>();

  /** The ticks that recent batches took, by their last index, if they took any. */
  private final NavigableMap<Long, Long> ticksByBatch = new TreeMap<>();

  /** The last entry of the batch in progress, or 0 if there is none. */
  private long lastIndex;

  private long ticks;

  /** The part of {@link #ticks} in which no other voter had reported the batch as applied. */
  private long commonTicks;

  /**
   * How long the fastest voter needed for the batch. If batches queue, it may have finished before
   * this node began. Only answers during the batch count, so a dead node sets no standard.
   */
  private OptionalLong peerTicks = OptionalLong.empty();

  /**
   * The ticks in which this node was outrun, summed over batches so that repeated short stalls
   * count too. Each tick in which it keeps up takes one off.
   */
  private long outrunTicks;

  private long ticksWithoutLeader;
  private boolean hasWarned;

  ApplyWatchdog(Replica replica, Logger log) {
    this.replica = replica;
    this.log = log;
  }

  void batchBegan(long index) {
    lastIndex = index;
  }

  /** The batch was applied, or it failed. */
  void batchEnded() {
    if (!isOutrun()) {
      forgive(ticks);
    }
    lastIndex = 0;
    ticks = 0;
    commonTicks = 0;
    peerTicks = OptionalLong.empty();
    ticksWithoutLeader = 0;
    hasWarned = false;
    replica.diskHealth().end(DiskHealth.Kind.STUCK);
  }

  boolean needsTicks() {
    return lastIndex > 0;
  }

  void peerApplied(NodeId peer, long index, Duration spent) {
    appliedByPeers.put(peer, index);
    if (needsTicks() && index >= lastIndex && replica.membership().isVoter(peer)) {
      long needed = spent.dividedBy(time(1));
      peerTicks = OptionalLong.of(Math.min(needed, peerTicks.orElse(needed)));
    }
  }

  /** Returns how long this node has been applying the entries after an index. */
  Duration timeSpentAfter(long index) {
    return time(ticksByBatch.tailMap(index, false).values().stream().reduce(0L, Long::sum));
  }

  /** Returns the index that a peer last reported as applied, or 0. */
  long appliedBy(NodeId peer) {
    return appliedByPeers.getOrDefault(peer, 0L);
  }

  /** Returns whether a slow batch needs recent reports from the peers. */
  boolean awaitsReports() {
    return ticks > 0 && peerTicks.isEmpty();
  }

  /** Called every heartbeat interval. */
  void onTick(Role role) {
    if (!needsTicks()) {
      forgive(1);
      return;
    }
    ticksByBatch.merge(lastIndex, 1L, Long::sum);
    if (ticksByBatch.size() > REMEMBERED_BATCHES) {
      ticksByBatch.pollFirstEntry();
    }
    // The first tick may come right after the batch began.
    if (++ticks == 1 || peerTicks.isEmpty()) {
      commonTicks++;
    }
    if (isOutrun() && !isStuck()) {
      outrunTicks++;
    }
    ticksWithoutLeader = replica.leader().isPresent() ? 0 : ticksWithoutLeader + 1;
    // A follower holds nobody up, and its batches are large while it catches up.
    boolean matters = exceedsWriteTimeout(ticks) || isStuck() && role instanceof Leader;
    if (matters && !hasWarned) {
      hasWarned = true;
      log.warn(
          "{} has been applying entries up to {} for {} ms{}",
          replica.self(),
          lastIndex,
          time(ticks).toMillis(),
          isStuck() ? ", while another node applied them much faster" : "");
    }
    if (matters && isStuck()) {
      replica.diskHealth().begin(DiskHealth.Kind.STUCK, "its database is locked or too slow");
      // Repeated with every tick, because a transfer can fail.
      role.handOver();
    }
  }

  boolean isStuck() {
    Duration limit = replica.settings().electionTimeoutMax().multipliedBy(TIMEOUTS_UNTIL_STUCK);
    return isOutrun() && time(outrunTicks).compareTo(limit) >= 0;
  }

  /**
   * Returns whether this node may campaign. A stuck node may once the others have failed to elect a
   * leader: they may lack entries that it has. It hands over when they have them.
   */
  boolean allowsCampaign() {
    Duration limit = replica.timeouts().election().max().multipliedBy(TIMEOUTS_UNTIL_CAMPAIGN);
    return !isStuck() || time(ticksWithoutLeader).compareTo(limit) >= 0;
  }

  /**
   * Returns whether this batch has taken much longer than on the fastest voter. After a long outage
   * of all nodes, the factor alone would allow a multiple of that outage, so the write timeout
   * bounds the wait.
   */
  private boolean isOutrun() {
    long needed = Math.max(commonTicks, peerTicks.orElse(0));
    return ticks > needed * Leader.OUTRUN_FACTOR || exceedsWriteTimeout(ticks - needed);
  }

  private void forgive(long someTicks) {
    outrunTicks = Math.max(0, outrunTicks - someTicks);
  }

  private boolean exceedsWriteTimeout(long someTicks) {
    return time(someTicks).compareTo(replica.settings().journalWriteTimeout()) > 0;
  }

  private Duration time(long someTicks) {
    return replica.settings().heartbeatInterval().multipliedBy(someTicks);
  }
}
