package dchat.sim;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dchat.raft.PeerMessage;
import dchat.raft.RaftActor;
import dchat.raft.log.JournalEvent;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * Checks from one seed that whatever a leader can commit through, an election can finish through.
 * Each disk keeps its speed to the end, and its write times vary so little that no lucky round of
 * votes can hide a fault.
 */
final class SlowDisksRun {
  private enum Fault {
    KILL,
    POWER_CUT,
    PAUSE,
    TRANSFER,
    RESTART,
    RESTART_ALL
  }

  private static final Config RAFT = ConfigFactory.load().getConfig("dchat.raft");
  private static final int ROUNDS = 3;

  /** The guarantee in the manual: this many election timeouts, writes and round trips. */
  private static final int BOUND_FACTOR = 10;

  /** The guarantee grows by this many more for each window of entries that a voter lacks. */
  private static final int CATCH_UP_FACTOR = 3;

  private static final int FILE_PART_BYTES = 128 << 10;

  /** Well above the size at which a log is compacted. */
  private static final int MAX_FILE_PARTS = 320;

  private static final int PARTS_UNDER_WAY = 32;

  private static final Duration NO_TIMEOUT = Duration.ofMinutes(5);
  private static final Duration BETWEEN_COMMANDS = Duration.ofMillis(200);

  private final Simulation simulation;
  private final RandomGenerator random;
  private final SimulatedCluster cluster;
  private final Requests requests;
  private final Map<SimulatedNode, Duration> writeTimes = new HashMap<>();
  private long sent;
  private long newestAcknowledged;
  private int parts;

  /** What the last upload has left for the fastest majority to catch up on. */
  private long lackingBytes;

  private SlowDisksRun(Simulation simulation) {
    this.simulation = simulation;
    this.random = simulation.random("slow disks");
    this.requests = new Requests(simulation);
    this.cluster =
        new SimulatedCluster(
            simulation,
            List.of(1, 3, 3, 3, 5, 5).get(random.nextInt(6)),
            0,
            RAFT,
            this::forbidSnapshot,
            (node, replyTo) ->
                SimulatedJournal.create(
                    simulation, node.disk(), node.bootstrap(), UnaryOperator.identity(), replyTo),
            false);
  }

  static void run(SimulatedSystem world, long seed, Trace trace) {
    try (Simulation simulation = Simulation.begin(world, seed, trace)) {
      new SlowDisksRun(simulation).run();
    }
  }

  private void run() {
    connect();
    cluster.nodes().forEach(SimulatedNode::start);
    cluster.require("all nodes agree", NO_TIMEOUT, cluster::isSettled);
    // The nodes measure their round trips.
    simulation.runFor(Duration.ofSeconds(3));
    slowDown();
    for (int round = 0; round < ROUNDS; round++) {
      requireCommit("slow disks");
      if (random.nextBoolean()) {
        // Without this pause, the fault finds writes in progress.
        simulation.runFor(cluster.settings().journalWriteTimeout());
      }
      requireCommitAfterFault();
    }
    // Last, because the time for catching up would hide a slow election.
    if (random.nextBoolean()) {
      upload(random.nextInt(1, MAX_FILE_PARTS));
      requireCommitAfterFault();
    }
  }

  private void requireCommitAfterFault() {
    cluster.require("a node leads", bound(), () -> cluster.leader().isPresent());
    Fault fault = Fault.values()[random.nextInt(Fault.values().length)];
    inject(fault, cluster.leader().orElseThrow());
    lackingBytes = FILE_PART_BYTES * Math.min(parts, lackingEntries());
    requireCommit(fault.name());
  }

  /** A snapshot takes as long as the chat is large, so no bound would hold. */
  private PeerMessage forbidSnapshot(PeerMessage message) {
    if (message instanceof PeerMessage.InstallSnapshot) {
      simulation.fail(new Violation(message.from() + " sends a snapshot"));
    }
    return message;
  }

  /** Commits a file, which leaves the slower disks behind. */
  private void upload(int count) {
    int[] answers = {0};
    while (parts < count) {
      cluster.require("a node leads", bound(), () -> cluster.leader().isPresent());
      byte[] part = Command.encode("part-" + ++parts, FILE_PART_BYTES);
      requests.<RaftActor.Command, RaftActor.ProposeReply>ask(
          cluster.leader().flatMap(SimulatedNode::raft).orElseThrow(),
          to -> new RaftActor.Propose(part, false, to),
          NO_TIMEOUT,
          reply -> answers[0]++);
      int window = parts < count ? PARTS_UNDER_WAY : 0;
      cluster.require("the upload goes on", NO_TIMEOUT, () -> parts - answers[0] <= window);
    }
  }

  private long lackingEntries() {
    long newest = running().stream().mapToLong(SlowDisksRun::lastStored).max().orElseThrow();
    return running().stream()
        .sorted(Comparator.comparing(writeTimes::get))
        .limit(majority())
        .mapToLong(node -> newest - lastStored(node))
        .max()
        .orElseThrow();
  }

  private static long lastStored(SimulatedNode node) {
    return node.disk().stored().reversed().stream()
        .filter(JournalEvent.Appended.class::isInstance)
        .mapToLong(event -> ((JournalEvent.Appended) event).entries().getLast().index())
        .findFirst()
        .orElse(0);
  }

  private void connect() {
    if (random.nextInt(3) == 0) {
      Line line = Line.of(random.nextInt(1, 150), 100);
      for (String from : cluster.names()) {
        cluster.names().forEach(to -> cluster.network().setLine(from, to, line));
      }
    }
  }

  /** All disks are equally slow, as on shared storage, or each has its own speed. */
  private void slowDown() {
    boolean areShared = random.nextInt(3) == 0;
    Duration shared = drawWriteTime();
    for (SimulatedNode node : cluster.nodes()) {
      long nanos = (areShared ? shared : drawWriteTime()).toNanos();
      writeTimes.put(node, Duration.ofNanos(nanos));
      node.disk().setSpeed(new Disk.Speed(nanos - nanos / 10, nanos, 0, 0, 0));
    }
  }

  /** From a millisecond to nearly the time after which a disk counts as failed. */
  private Duration drawWriteTime() {
    double longest = cluster.settings().journalWriteTimeout().toMillis() * 0.95;
    return Duration.ofMillis((long) StrictMath.pow(longest, Math.sqrt(random.nextDouble())));
  }

  private void inject(Fault fault, SimulatedNode leader) {
    switch (fault) {
      case KILL, POWER_CUT -> {
        boolean isNeeded = running().size() == majority();
        leader.crash(fault == Fault.POWER_CUT);
        if (isNeeded) {
          cluster.nodes().stream().filter(node -> !node.isUp()).findFirst().orElseThrow().start();
        }
      }
      case PAUSE -> {
        leader.halt();
        simulation.runFor(Duration.ofMillis(random.nextLong(300, 3_000)));
        leader.resume();
      }
      case TRANSFER -> {
        SimulatedNode to = running().get(random.nextInt(running().size()));
        requests.<RaftActor.Command, RaftActor.AdminReply>ask(
            leader.raft().orElseThrow(),
            replyTo -> new RaftActor.TransferLeadership(Optional.of(to.id()), replyTo),
            NO_TIMEOUT,
            reply -> {});
        simulation.runFor(Duration.ofMillis(1));
      }
      case RESTART -> restart(List.of(leader));
      case RESTART_ALL -> restart(running());
    }
  }

  private void restart(List<SimulatedNode> nodes) {
    nodes.forEach(node -> node.crash(random.nextBoolean()));
    simulation.runFor(Duration.ofMillis(random.nextLong(1, 3_000)));
    nodes.forEach(SimulatedNode::start);
  }

  /** Sends commands to whichever node leads, until one of them is acknowledged. */
  private void requireCommit(String after) {
    long first = sent + 1;
    propose(first);
    cluster.require(
        "a command is acknowledged after " + after, bound(), () -> newestAcknowledged >= first);
  }

  private void propose(long first) {
    if (newestAcknowledged >= first) {
      return;
    }
    long number = ++sent;
    cluster
        .leader()
        .flatMap(SimulatedNode::raft)
        .ifPresent(
            raft ->
                requests.<RaftActor.Command, RaftActor.ProposeReply>ask(
                    raft,
                    to -> new RaftActor.Propose(Command.encode("w-" + number, 10), false, to),
                    NO_TIMEOUT,
                    reply -> {
                      if (reply.orElse(null) instanceof RaftActor.Committed) {
                        newestAcknowledged = Math.max(newestAcknowledged, number);
                      }
                    }));
    simulation.after(BETWEEN_COMMANDS.toNanos(), () -> propose(first));
  }

  /** Only the disks of the fastest majority count. */
  private Duration bound() {
    Duration write = running().stream().map(writeTimes::get).sorted().toList().get(majority() - 1);
    return cluster
        .settings()
        .electionTimeoutMax()
        .plus(write)
        .plus(cluster.network().longestRoundTrip())
        .multipliedBy(
            BOUND_FACTOR
                + CATCH_UP_FACTOR
                    * Math.ceilDiv(lackingBytes, cluster.settings().maxInFlightBytes()));
  }

  private List<SimulatedNode> running() {
    return cluster.nodes().stream().filter(SimulatedNode::isUp).toList();
  }

  private int majority() {
    return cluster.nodes().size() / 2 + 1;
  }
}
