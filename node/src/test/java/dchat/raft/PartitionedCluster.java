package dchat.raft;

import com.typesafe.config.ConfigFactory;
import dchat.raft.cluster.Membership;
import dchat.raft.cluster.NodeId;
import dchat.raft.cluster.RaftStatus;
import dchat.raft.log.MemoryJournal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Real RaftActors in one actor system. The test cuts the links of their network one by one, and
 * time passes only when the test moves it.
 */
final class PartitionedCluster {
  private static final Duration STEP = Duration.ofMillis(100);
  private static final int MAX_STEPS = 200;

  /** How long to wait in real time for a reply before the cluster's clock moves on. */
  private static final Duration REAL_TIME_STEP = Duration.ofMillis(50);

  private record Link(NodeId from, NodeId to) {}

  private static final class Node {
    final MemoryJournal journal = new MemoryJournal();

    /** Survives restarts, like a database. */
    final RecordingStateMachine stateMachine = new RecordingStateMachine();

    ActorRef<RaftActor.Command> raft;
    int starts;
  }

  private final RaftSettings settings;
  private final ActorTestKit testKit;
  private final ManualClock clock;
  private final Membership membership;
  private final Map<NodeId, Node> nodes = new TreeMap<>();
  private final Map<NodeId, RaftStatus> statuses = new ConcurrentHashMap<>();
  private final Set<Link> cut = ConcurrentHashMap.newKeySet();
  private final Set<Link> broken = ConcurrentHashMap.newKeySet();

  PartitionedCluster(ActorTestKit testKit, ManualClock clock, int size) {
    this(testKit, clock, size, "");
  }

  /**
   * @param settings overrides the defaults of {@code dchat.raft}, as HOCON
   */
  PartitionedCluster(ActorTestKit testKit, ManualClock clock, int size, String settings) {
    this.settings =
        RaftSettings.from(
            ConfigFactory.parseString(settings)
                .withFallback(ConfigFactory.load().getConfig("dchat.raft")));
    this.testKit = testKit;
    this.clock = clock;
    membership =
        ReplicaFixture.membershipOf(
            IntStream.range(0, size).mapToObj(i -> new NodeId("n" + i)).toArray(NodeId[]::new));
    membership.members().forEach(m -> nodes.put(m.id(), new Node()));
    nodes.keySet().forEach(this::start);
  }

  void start(NodeId id) {
    Node node = nodes.get(id);
    node.starts++;
    node.raft =
        testKit.spawn(
            RaftActor.create(
                new RaftActor.Setup(
                    settings,
                    id,
                    "test",
                    "disk of " + id,
                    "data",
                    id + ":1",
                    "http://" + id,
                    Map.of(),
                    membership,
                    Optional.empty(),
                    replyTo -> node.journal.behavior(membership, replyTo),
                    node.stateMachine,
                    (to, message) -> deliver(id, to.id(), message),
                    clock,
                    new AgreedClock(() -> Instant.ofEpochMilli(1_000), clock),
                    new Random(id.hashCode() + node.starts),
                    status -> statuses.put(id, status),
                    new IgnoringMeter(),
                    new UnsharedLogSpace())));
  }

  void kill(NodeId id) {
    testKit.stop(nodes.get(id).raft);
    statuses.remove(id);
  }

  private void deliver(NodeId from, NodeId to, PeerMessage message) {
    if (message instanceof PeerMessage.AppendEntries && broken.remove(new Link(from, to))) {
      throw new IllegalStateException("the message can't be sent");
    }
    ActorRef<RaftActor.Command> receiver = nodes.get(to).raft;
    if (receiver != null && !cut.contains(new Link(from, to))) {
      receiver.tell(message);
    }
  }

  /** Cuts the link between two nodes in both directions. */
  void cut(NodeId one, NodeId other) {
    cutOneWay(one, other);
    cutOneWay(other, one);
  }

  /** Cuts the link from {@code from} to {@code to}. The other direction still works. */
  void cutOneWay(NodeId from, NodeId to) {
    cut.add(new Link(from, to));
  }

  /** Makes the next AppendEntries from {@code from} to {@code to} throw an exception. */
  void failNextAppend(NodeId from, NodeId to) {
    broken.add(new Link(from, to));
  }

  boolean hasFailed(NodeId from, NodeId to) {
    return !broken.contains(new Link(from, to));
  }

  void isolate(NodeId id) {
    nodes.keySet().forEach(other -> cut(id, other));
  }

  void heal() {
    cut.clear();
  }

  List<NodeId> ids() {
    return List.copyOf(nodes.keySet());
  }

  List<NodeId> idsExcept(NodeId excluded) {
    return ids().stream().filter(id -> !id.equals(excluded)).toList();
  }

  RaftStatus status(NodeId id) {
    return statuses.get(id);
  }

  List<String> commands(NodeId id) {
    return nodes.get(id).stateMachine.commands();
  }

  boolean hasInstalledSnapshot(NodeId id) {
    return nodes.get(id).stateMachine.installedLabel().isPresent();
  }

  /** Advances the clock until the condition holds. Fails after 20 seconds of virtual time. */
  void advanceUntil(String what, BooleanSupplier condition) {
    for (int i = 0; i < MAX_STEPS; i++) {
      if (condition.getAsBoolean()) {
        return;
      }
      clock.advance(STEP);
    }
    if (!condition.getAsBoolean()) {
      throw timeout(what);
    }
  }

  private AssertionError timeout(String what) {
    return new AssertionError(
        ids().stream()
            .map(id -> "\n  " + id + ": " + summary(statuses.get(id)))
            .collect(Collectors.joining("", "Timed out waiting for: " + what, "")));
  }

  private static String summary(RaftStatus status) {
    return status == null
        ? "not running"
        : "%s in term %d, last index %d, committed %d, applied %d"
            .formatted(
                status.role(),
                status.term(),
                status.lastLogIndex(),
                status.commitIndex(),
                status.appliedIndex());
  }

  /**
   * Waits for a leader that is followed by every node of the group, and until they are admitted.
   * Before that, a node's vote may not count, so the cluster may not survive its leader.
   */
  NodeId awaitLeaderAmong(List<NodeId> group) {
    advanceUntil("a leader among " + group, () -> leaderAmong(group) != null);
    return leaderAmong(group);
  }

  private NodeId leaderAmong(List<NodeId> group) {
    for (NodeId id : group) {
      RaftStatus status = statuses.get(id);
      if (status != null
          && status.isLeader()
          && group.stream().allMatch(other -> follows(other, id, status.term()))) {
        return id;
      }
    }
    return null;
  }

  private boolean follows(NodeId id, NodeId leader, long term) {
    RaftStatus status = statuses.get(id);
    return status != null
        && status.admitted()
        && status.term() == term
        && status.leader().filter(m -> m.id().equals(leader)).isPresent();
  }

  /** Proposes a command. The queue receives the answer. */
  BlockingQueue<RaftActor.ProposeReply> propose(NodeId at, String command, boolean forward) {
    BlockingQueue<RaftActor.ProposeReply> answers = new LinkedBlockingQueue<>();
    ActorRef<RaftActor.ProposeReply> replyTo =
        testKit.spawn(
            Behaviors.receiveMessage(
                reply -> {
                  answers.add(reply);
                  return Behaviors.stopped();
                }));
    nodes
        .get(at)
        .raft
        .tell(new RaftActor.Propose(command.getBytes(StandardCharsets.UTF_8), forward, replyTo));
    return answers;
  }

  /** Proposes a command and advances the clock until the answer arrives. */
  RaftActor.ProposeReply proposeAndAwait(NodeId at, String command, boolean forward) {
    return awaitAnswer(propose(at, command, forward));
  }

  RaftActor.ProposeReply awaitAnswer(BlockingQueue<RaftActor.ProposeReply> answers) {
    for (int i = 0; i < MAX_STEPS; i++) {
      RaftActor.ProposeReply answer = poll(answers);
      if (answer != null) {
        return answer;
      }
      clock.advance(STEP);
    }
    throw timeout("the answer to a proposal");
  }

  private static RaftActor.ProposeReply poll(BlockingQueue<RaftActor.ProposeReply> answers) {
    try {
      return answers.poll(REAL_TIME_STEP.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  void stop() {
    nodes.values().forEach(node -> testKit.stop(node.raft));
  }
}
