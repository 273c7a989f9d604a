package dchat.sim;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dchat.raft.PeerMessage;
import dchat.raft.RaftActor;
import dchat.raft.cluster.RaftStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/** Simulated nodes, usually three, with the default settings, equal lines and no faults. */
final class Sites implements AutoCloseable {
  private static final Config RAFT = ConfigFactory.load().getConfig("dchat.raft");
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final Simulation simulation;
  private final SimulatedCluster cluster;
  private final Requests requests;
  private final RandomGenerator random;
  private final List<Duration> latencies = new ArrayList<>();
  private UnaryOperator<PeerMessage> wire = UnaryOperator.identity();
  private long commands;
  private long appends;
  private long snapshotChunks;

  /** Starts all nodes at once. */
  Sites(SimulatedSystem world, long seed, Line line) {
    this(world, seed, line, RAFT);
  }

  Sites(SimulatedSystem world, long seed, Line line, Config raft) {
    this(world, seed, line, raft, 3);
  }

  /** Starts only some of the nodes. The others can be added later. */
  Sites(SimulatedSystem world, long seed, Line line, Config raft, int founders) {
    this(world, seed, line, raft, founders, 3 - founders);
  }

  Sites(SimulatedSystem world, long seed, Line line, Config raft, int founders, int spares) {
    this.simulation = Simulation.begin(world, seed, Trace.off());
    this.requests = new Requests(simulation);
    this.random = simulation.random("writers");
    this.cluster =
        new SimulatedCluster(
            simulation,
            founders,
            spares,
            raft,
            message -> wire.apply(count(message)),
            (node, replyTo) ->
                SimulatedJournal.create(
                    simulation, node.disk(), node.bootstrap(), UnaryOperator.identity(), replyTo),
            false);
    setLines(line);
    cluster.nodes().forEach(SimulatedNode::start);
  }

  private PeerMessage count(PeerMessage message) {
    if (message instanceof PeerMessage.AppendEntries append && !append.entries().isEmpty()) {
      appends++;
    }
    if (message instanceof PeerMessage.InstallSnapshot) {
      snapshotChunks++;
    }
    return message;
  }

  /** Transforms every message from now on. */
  void setWire(UnaryOperator<PeerMessage> changed) {
    wire = changed;
  }

  void setLines(Line line) {
    for (String from : cluster.names()) {
      cluster.names().forEach(to -> cluster.network().setLine(from, to, line));
    }
  }

  SimulatedCluster cluster() {
    return cluster;
  }

  SimulatedNode leader() {
    return cluster.leader().orElseThrow();
  }

  SimulatedNode follower() {
    return cluster.nodes().stream().filter(node -> !node.isLeader()).findFirst().orElseThrow();
  }

  /** Returns the newest term. It rises with every election. */
  long term() {
    return cluster.nodes().stream()
        .flatMap(node -> node.status().stream())
        .mapToLong(RaftStatus::term)
        .max()
        .orElse(0);
  }

  void runFor(Duration time) {
    simulation.runFor(time);
  }

  /** Returns the virtual time until the condition holds. */
  Duration await(String what, BooleanSupplier condition) {
    long began = simulation.nowNanos();
    assertThat(simulation.runUntil(condition, TIMEOUT)).as(what).isTrue();
    return Duration.ofNanos(simulation.nowNanos() - began);
  }

  /** Returns the virtual time until all nodes follow one leader and have applied its whole log. */
  Duration settle() {
    return await("all nodes agree", cluster::isSettled);
  }

  /** Asks the leader to add a running node without data. */
  void add(SimulatedNode node) {
    add(node, false);
  }

  void add(SimulatedNode node, boolean isObserver) {
    String address = SimulatedCluster.addressOf(node.id());
    Optional<String> url = Optional.of("http://" + node.id());
    requests.<RaftActor.Command, RaftActor.AdminReply>ask(
        leader().raft().orElseThrow(),
        replyTo -> new RaftActor.AddMember(node.id(), address, url, isObserver, true, replyTo),
        TIMEOUT,
        reply -> {});
  }

  /** Sends one command, and records how long its commit took. */
  void write(SimulatedNode node, int bytes, Runnable whenAnswered) {
    long began = simulation.nowNanos();
    propose(
        node,
        bytes,
        reply -> {
          if (reply.orElse(null) instanceof RaftActor.Committed) {
            latencies.add(Duration.ofNanos(simulation.nowNanos() - began));
          }
          simulation.after(1_000, whenAnswered);
        });
  }

  /** Proposes one command. The answer is empty after a timeout. */
  void propose(SimulatedNode node, int bytes, Consumer<Optional<RaftActor.ProposeReply>> answer) {
    byte[] command = Command.encode("w-" + ++commands, bytes);
    requests.<RaftActor.Command, RaftActor.ProposeReply>ask(
        node.raft().orElseThrow(),
        replyTo -> new RaftActor.Propose(command, true, replyTo),
        TIMEOUT,
        answer);
  }

  /** Starts clients that each send a message, wait for the answer, pause, and send the next. */
  void startWriters(SimulatedNode node, int count, Duration maxPause) {
    for (int i = 0; i < count; i++) {
      simulation.after(
          random.nextLong(maxPause.toNanos()),
          () -> write(node, 200, () -> startWriters(node, 1, maxPause)));
    }
  }

  /** Returns the times of all commits so far, shortest first. */
  List<Duration> latencies() {
    return latencies.stream().sorted().toList();
  }

  int acknowledged() {
    return latencies.size();
  }

  /** Returns how many AppendEntries with entries were sent. */
  long appends() {
    return appends;
  }

  long snapshotChunks() {
    return snapshotChunks;
  }

  long diskWrites() {
    return cluster.nodes().stream().mapToLong(node -> node.disk().writes()).sum();
  }

  @Override
  public void close() {
    simulation.close();
  }
}
