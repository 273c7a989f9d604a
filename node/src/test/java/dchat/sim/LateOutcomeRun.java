package dchat.sim;

import com.typesafe.config.ConfigFactory;
import dchat.raft.PeerMessage;
import dchat.raft.RaftActor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;

/**
 * A follower has an uncommitted entry of its leader, and forwards a command that is delayed. The
 * entry is replaced elsewhere, the same node leads again, and only then commits the command. Its
 * outcome says nothing about the follower's entry. Random faults practically never get this far.
 */
final class LateOutcomeRun {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Duration MOMENT = Duration.ofMillis(50);

  private final Simulation simulation;
  private final SimulatedCluster cluster;
  private final Requests requests;
  private final List<PeerMessage> sent = new ArrayList<>();

  private LateOutcomeRun(Simulation simulation) {
    this.simulation = simulation;
    this.requests = new Requests(simulation);
    this.cluster =
        new SimulatedCluster(
            simulation,
            5,
            0,
            ConfigFactory.load().getConfig("dchat.raft"),
            message -> {
              sent.add(message);
              return message;
            },
            (node, replyTo) ->
                SimulatedJournal.create(
                    simulation, node.disk(), node.bootstrap(), UnaryOperator.identity(), replyTo),
            false);
  }

  static void run(SimulatedSystem world, long seed, Trace trace) {
    try (Simulation simulation = Simulation.begin(world, seed, trace)) {
      new LateOutcomeRun(simulation).run();
    }
  }

  private void run() {
    cluster.nodes().forEach(SimulatedNode::start);
    cluster.require("all nodes agree", TIMEOUT, cluster::isSettled);
    SimulatedNode leader = cluster.leader().orElseThrow();
    List<SimulatedNode> others = new ArrayList<>(cluster.nodes());
    others.remove(leader);
    SimulatedNode follower = others.removeFirst();

    change(leader, others, cluster.network()::cut);
    change(follower, others, cluster.network()::cut);
    propose(leader, "replaced");
    change(follower, List.of(leader), cluster.network()::cut);
    repeat(last(PeerMessage.AppendEntries.class), follower);
    propose(follower, "delayed");

    cluster.require("another node leads", TIMEOUT, () -> isOneLeading(others));
    change(leader, others, cluster.network()::heal);
    simulation.runFor(Duration.ofSeconds(2));
    requests.<RaftActor.Command, RaftActor.AdminReply>ask(
        cluster.leader().flatMap(SimulatedNode::raft).orElseThrow(),
        replyTo -> new RaftActor.TransferLeadership(Optional.of(leader.id()), replyTo),
        TIMEOUT,
        reply -> {});
    cluster.require("the first leader returns", TIMEOUT, leader::isLeader);

    deliver(last(PeerMessage.ForwardedProposal.class), leader);
    deliver(last(PeerMessage.ForwardedReply.class), follower);
    cluster.network().healAll();
    cluster.require("all nodes agree again", TIMEOUT, cluster::isSettled);
  }

  private static boolean isOneLeading(List<SimulatedNode> nodes) {
    return nodes.stream().anyMatch(SimulatedNode::isLeader);
  }

  private static void change(
      SimulatedNode node, List<SimulatedNode> peers, BiConsumer<String, String> link) {
    for (SimulatedNode peer : peers) {
      link.accept(node.id().value(), peer.id().value());
      link.accept(peer.id().value(), node.id().value());
    }
  }

  private void propose(SimulatedNode node, String id) {
    requests.<RaftActor.Command, RaftActor.ProposeReply>ask(
        node.raft().orElseThrow(),
        replyTo -> new RaftActor.Propose(Command.encode(id, 10), true, replyTo),
        TIMEOUT,
        reply -> {});
    simulation.runFor(MOMENT);
  }

  /** Duplicates of an old message keep the follower from campaigning. */
  private void repeat(PeerMessage message, SimulatedNode follower) {
    if (follower.status().orElseThrow().term() == message.term()) {
      follower.raft().orElseThrow().tell(message);
      simulation.after(MOMENT.toNanos(), () -> repeat(message, follower));
    }
  }

  private void deliver(PeerMessage message, SimulatedNode to) {
    to.raft().orElseThrow().tell(message);
    simulation.runFor(MOMENT);
  }

  private PeerMessage last(Class<? extends PeerMessage> type) {
    return sent.stream().filter(type::isInstance).toList().getLast();
  }
}
