package dchat.sim;

import dchat.raft.RaftActor;
import dchat.raft.cluster.Member;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * A simulated client. It sends one request at a time: either a command to the node that seems to
 * lead, with retries, or a linearizable read to any node.
 */
final class Client {
  private static final int MAX_ATTEMPTS = 30;

  private final SimulatedCluster cluster;
  private final History history;
  private final String name;
  private final RandomGenerator random;
  private final Requests requests;
  private final double readShare;
  private final int maxPaddingBytes;
  private final Duration maxThinkTime;
  private final Duration timeout;

  /** Some clients always use the same node and let it forward their commands. */
  private Optional<SimulatedNode> home;

  private Optional<SimulatedNode> believedLeader = Optional.empty();

  /** The node that has committed its last command, if this client stays with it. */
  private Optional<SimulatedNode> working = Optional.empty();

  private boolean staysWithWorkingNode;
  private int count;
  private boolean stopped;

  /**
   * @param readShare share of reads among its requests, 0 to 1
   * @param mayHaveHome whether it may use only one node. It never succeeds if that node is removed.
   */
  Client(
      SimulatedCluster cluster,
      History history,
      String name,
      double readShare,
      boolean mayHaveHome) {
    this(cluster, history, name, readShare, mayHaveHome, Duration.ZERO);
  }

  /**
   * @param slowerBy is added to the longest pause between requests
   */
  Client(
      SimulatedCluster cluster,
      History history,
      String name,
      double readShare,
      boolean mayHaveHome,
      Duration slowerBy) {
    this.cluster = cluster;
    this.history = history;
    this.name = name;
    this.random = cluster.simulation().random("client " + name);
    this.requests = new Requests(cluster.simulation());
    this.readShare = readShare;
    this.maxPaddingBytes = 1 << random.nextInt(12);
    this.maxThinkTime = slowerBy.plusMillis(4L << random.nextInt(8));
    this.timeout = Duration.ofMillis(200L << random.nextInt(5));
    this.home = mayHaveHome && random.nextInt(3) == 0 ? Optional.of(anyNode()) : Optional.empty();
  }

  /** Without this, chance may send it to the same hung node many times in a row. */
  void stayWithWorkingNode() {
    staysWithWorkingNode = true;
  }

  void start() {
    later(maxThinkTime, this::next);
  }

  /** Finishes the current request and sends no others. */
  void stop() {
    stopped = true;
  }

  /** Sends one command to this node, without retries, and nothing else. */
  void writeOnce(SimulatedNode node) {
    stop();
    home = Optional.of(node);
    attempt(history.invoke(name, name, 0), MAX_ATTEMPTS);
  }

  /** Sends one read to this node, and nothing else. */
  void readOnce(SimulatedNode node) {
    stop();
    read(node);
  }

  private void next() {
    if (stopped) {
      return;
    }
    if (random.nextDouble() < readShare) {
      read(random.nextBoolean() ? anyNode() : anyLeader());
    } else {
      attempt(history.invoke(name, name + "-" + ++count, random.nextInt(maxPaddingBytes)), 1);
    }
  }

  // --- commands

  private void attempt(History.Operation operation, int number) {
    SimulatedNode node = home.or(() -> believedLeader).or(() -> working).orElseGet(this::anyNode);
    working = Optional.empty();
    Optional<ActorRef<RaftActor.Command>> raft = node.raft();
    if (raft.isEmpty()) {
      believedLeader = Optional.empty();
      retry(operation, number);
      return;
    }
    boolean forward = home.isPresent() || random.nextBoolean();
    requests.<RaftActor.Command, RaftActor.ProposeReply>ask(
        raft.get(),
        replyTo -> new RaftActor.Propose(operation.command(), forward, replyTo),
        timeout(),
        reply -> {
          if (staysWithWorkingNode && reply.orElse(null) instanceof RaftActor.Committed) {
            working = Optional.of(node);
          }
          later(Duration.ofMillis(1), () -> onReply(operation, number, reply));
        });
  }

  private void onReply(
      History.Operation operation, int number, Optional<RaftActor.ProposeReply> reply) {
    if (reply.isEmpty()) {
      believedLeader = Optional.empty();
      retry(operation, number);
      return;
    }
    trace(operation.id() + " receives the reply " + reply.get().getClass().getSimpleName());
    switch (reply.get()) {
      case RaftActor.Committed(var index, var result) -> {
        cluster.check(safety -> safety.onAcknowledged(operation.command(), index));
        long effect = Long.parseLong(new String(result, StandardCharsets.UTF_8));
        history.acknowledge(operation, index, effect);
        later(maxThinkTime, this::next);
      }
      case RaftActor.NotLeader(var leader) -> {
        believedLeader = leader.map(Member::id).map(cluster::node);
        retry(operation, number);
      }
      case RaftActor.Overloaded ignored -> retry(operation, number);
      case RaftActor.UpgradeUnderWay ignored -> retry(operation, number);
      case RaftActor.OutcomeUnknown ignored -> retry(operation, number);
    }
  }

  private void retry(History.Operation operation, int number) {
    if (number < MAX_ATTEMPTS) {
      later(Duration.ofMillis(200), () -> attempt(operation, number + 1));
    } else {
      history.giveUp(operation);
      later(maxThinkTime, this::next);
    }
  }

  // --- reads

  private void read(SimulatedNode node) {
    Optional<ActorRef<RaftActor.Command>> raft = node.raft();
    if (raft.isEmpty()) {
      later(maxThinkTime, this::next);
      return;
    }
    History.Reading reading = history.beginRead(name);
    requests.<RaftActor.Command, RaftActor.ReadReply>ask(
        raft.get(),
        RaftActor.ReadIndex::new,
        timeout(),
        reply -> {
          boolean sameProcess = node.raft().equals(raft);
          if (sameProcess && reply.orElse(null) instanceof RaftActor.ReadReady) {
            SimulatedStateMachine state = node.state();
            history.read(reading, node.id().value(), state.lastAppliedIndex(), state.effects());
          } else {
            history.failRead(reading);
          }
          later(maxThinkTime, this::next);
        });
  }

  /**
   * Picks one of the nodes that believe they lead. If it is wrong, it must not answer from a stale
   * state.
   */
  private SimulatedNode anyLeader() {
    List<SimulatedNode> leaders = cluster.nodes().stream().filter(SimulatedNode::isLeader).toList();
    return leaders.isEmpty() ? anyNode() : leaders.get(random.nextInt(leaders.size()));
  }

  private SimulatedNode anyNode() {
    List<SimulatedNode> nodes = cluster.nodes();
    return nodes.get(random.nextInt(nodes.size()));
  }

  /** A forwarded command takes two round trips. */
  private Duration timeout() {
    return timeout.plus(cluster.network().longestRoundTrip().multipliedBy(2));
  }

  private void trace(String text) {
    cluster.simulation().trace().line(() -> text);
  }

  private void later(Duration atMost, Runnable action) {
    cluster.simulation().after(random.nextLong(atMost.toNanos()), action);
  }
}
