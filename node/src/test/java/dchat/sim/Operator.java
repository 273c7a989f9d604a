package dchat.sim;

import dchat.raft.RaftActor;
import dchat.raft.cluster.JoinPosition;
import dchat.raft.cluster.Member;
import dchat.raft.cluster.Membership;
import dchat.raft.cluster.NodeId;
import dchat.raft.cluster.RaftStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Simulates the person who runs the cluster: adds and removes members, replaces nodes that have
 * lost their disks, and transfers leadership, at random times. Failed requests aren't repeated.
 */
final class Operator {
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private final SimulatedCluster cluster;
  private final Simulation simulation;
  private final RandomGenerator random;
  private final Requests requests;
  private final BooleanSupplier mayRemove;
  private final long maxPauseNanos;
  private boolean over;
  private int done;

  Operator(SimulatedCluster cluster, BooleanSupplier mayRemove) {
    this.cluster = cluster;
    this.mayRemove = mayRemove;
    this.simulation = cluster.simulation();
    this.random = simulation.random("operator");
    this.requests = new Requests(simulation);
    this.maxPauseNanos = Duration.ofMillis(500L << random.nextInt(5)).toNanos();
  }

  void start() {
    simulation.after(random.nextLong(maxPauseNanos), this::act);
  }

  /** Begins no more operations. */
  void end() {
    over = true;
  }

  /** Returns how many operations succeeded. */
  int done() {
    return done;
  }

  private void act() {
    Optional<RaftStatus> leader = cluster.leader().flatMap(SimulatedNode::status);
    if (over) {
      return;
    }
    if (leader.isPresent()) {
      List<Member> members = leader.get().membership().members();
      Member member = members.get(random.nextInt(members.size()));
      switch (random.nextInt(4)) {
        case 0 -> transfer(member.id());
        case 1 -> remove(member.id(), false);
        case 2 -> remove(member.id(), true);
        default -> addAnyNode(leader.get().membership());
      }
    }
    start();
  }

  private void transfer(NodeId id) {
    Optional<NodeId> to = random.nextBoolean() ? Optional.of(id) : Optional.empty();
    ask("transfer to " + to, replyTo -> new RaftActor.TransferLeadership(to, replyTo), () -> {});
  }

  private void remove(NodeId id, boolean wipe) {
    if (!mayRemove.getAsBoolean()) {
      return;
    }
    ask(
        "remove " + id,
        replyTo -> new RaftActor.RemoveMember(id, replyTo),
        () -> {
          Optional<RaftStatus> leader = cluster.leader().flatMap(SimulatedNode::status);
          if (wipe && leader.filter(l -> l.membership().find(id).isEmpty()).isPresent()) {
            wipe(cluster.node(id), leader.get());
          }
        });
  }

  /**
   * Removes the data of a node and lets it return under its old name. This is safe only for a node
   * that certainly isn't a member, because it forgets its votes.
   */
  private void wipe(SimulatedNode node, RaftStatus leader) {
    if (node.isUp()) {
      node.crash(true);
    }
    node.install(leader.membership(), Optional.of(positionOf(leader)));
  }

  private static JoinPosition positionOf(RaftStatus leader) {
    return new JoinPosition(leader.term(), leader.commitIndex());
  }

  private void addAnyNode(Membership membership) {
    Optional<SimulatedNode> spare = cluster.notInstalled().stream().findFirst();
    Optional<SimulatedNode> removed =
        cluster.nodes().stream().filter(node -> membership.find(node.id()).isEmpty()).findFirst();
    Optional<SimulatedNode> observer =
        membership.members().stream()
            .filter(Member::isObserver)
            .findFirst()
            .map(member -> cluster.node(member.id()));
    SimulatedNode node = removed.or(() -> spare).or(() -> observer).orElse(null);
    if (node == null) {
      return;
    }
    if (!node.isInstalled()) {
      node.install(membership);
    }
    if (!node.isUp()) {
      node.start();
    }
    boolean withoutData = node.disk().stored().isEmpty();
    boolean asObserver = random.nextInt(3) == 0;
    ask(
        (asObserver ? "add observer " : "add ") + node.id(),
        replyTo ->
            new RaftActor.AddMember(
                node.id(),
                SimulatedCluster.addressOf(node.id()),
                Optional.of("http://" + node.id()),
                asObserver,
                withoutData,
                replyTo),
        () -> {});
  }

  private void ask(
      String what,
      Function<ActorRef<RaftActor.AdminReply>, RaftActor.Command> request,
      Runnable whenDone) {
    Optional<ActorRef<RaftActor.Command>> leader = cluster.leader().flatMap(SimulatedNode::raft);
    long term = cluster.leader().flatMap(SimulatedNode::status).map(RaftStatus::term).orElse(0L);
    simulation.trace().line(() -> "operator: " + what);
    leader.ifPresent(
        raft ->
            requests.<RaftActor.Command, RaftActor.AdminReply>ask(
                raft,
                request,
                TIMEOUT,
                reply -> {
                  simulation.trace().line(() -> "operator: " + what + ": " + reply);
                  if (!over && reply.orElse(null) instanceof RaftActor.Done result) {
                    result
                        .leader()
                        .ifPresent(led -> cluster.check(safety -> safety.onTransferred(term, led)));
                    done++;
                    simulation.after(0, whenDone);
                  }
                }));
  }
}
