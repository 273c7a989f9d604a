package dchat.sim;

import dchat.raft.AgreedClock;
import dchat.raft.ContradictionException;
import dchat.raft.IgnoringMeter;
import dchat.raft.PeerMessage;
import dchat.raft.PeerTransport;
import dchat.raft.RaftActor;
import dchat.raft.UnsharedLogSpace;
import dchat.raft.cluster.JoinPosition;
import dchat.raft.cluster.Member;
import dchat.raft.cluster.Membership;
import dchat.raft.cluster.NodeId;
import dchat.raft.cluster.RaftStatus;
import dchat.raft.log.Journal;
import dchat.raft.log.JournalEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * A node of a simulated cluster. Its disk and state survive crashes; its real actors are created
 * again at each start. Whatever the actors of a dead incarnation still do has no effect.
 */
final class SimulatedNode {
  private final SimulatedCluster cluster;
  private final NodeId id;
  private final RandomGenerator random;
  private Disk<JournalEvent> disk;
  private SimulatedStateMachine state;
  private Membership bootstrap;
  private Optional<JoinPosition> joinPoint = Optional.empty();
  private final NodeClock clock;
  private Optional<Incarnation> living = Optional.empty();
  private Optional<RaftStatus> status = Optional.empty();
  private Optional<SimulatedLife> life = Optional.empty();
  private int starts;
  private int crashes;
  private int disks;
  private boolean lostDisk;
  private boolean halted;

  /** The states that this node has kept, because a leader contradicted them. */
  private final List<SimulatedStateMachine> aside = new ArrayList<>();

  /** What a backup of the whole machine contains. */
  record Copy(List<JournalEvent> journal, SimulatedStateMachine state) {}

  /** The actors between a start and a crash. */
  private static final class Incarnation {
    private ActorRef<Void> guardian;
    private Optional<ActorRef<RaftActor.Command>> raft = Optional.empty();
    private boolean dead;
  }

  SimulatedNode(SimulatedCluster cluster, NodeId id) {
    this.cluster = cluster;
    this.id = id;
    Simulation simulation = cluster.simulation();
    this.random = simulation.random("node " + id);
    long offsetNanos = random.nextLong(-1L << 40, 1L << 40);
    this.clock = new NodeClock(simulation, offsetNanos, cluster.hasQuirks() ? drawRate(random) : 1);
  }

  /** Nothing important may depend on a correct clock. */
  private static double drawRate(RandomGenerator random) {
    return random.nextInt(4) == 0 ? random.nextDouble(0.5, 2) : random.nextDouble(0.99, 1.01);
  }

  /** Sets the node up with an empty disk. */
  void install(Membership firstMembers) {
    install(firstMembers, Optional.empty());
  }

  /** The same for a node that joins a running cluster at this position. */
  void install(Membership firstMembers, Optional<JoinPosition> position) {
    bootstrap = firstMembers;
    joinPoint = position;
    lostDisk = false;
    disks++;
    disk =
        new Disk<>(
            cluster.simulation(),
            id.value(),
            events -> cluster.check(safety -> safety.onStored(id, events)),
            Describe::events);
    state = new SimulatedStateMachine(random);
    state.setPadding(cluster.snapshotPadding());
    cluster.check(safety -> safety.onNew(id));
    cluster.simulation().trace().line(() -> id + " is installed");
  }

  /** Stores the cluster that a node without data joins. */
  void join(Membership members, JoinPosition position) {
    bootstrap = members;
    joinPoint = Optional.of(position);
  }

  /** From the next start on, the node verifies its state and repairs itself. */
  void live(SimulatedLife given) {
    life = Optional.of(given);
  }

  SimulatedLife life() {
    return life.orElseThrow();
  }

  Optional<JoinPosition> joinPoint() {
    return joinPoint;
  }

  int crashes() {
    return crashes;
  }

  /** Loses all data. The node will start again with the settings of its first start. */
  void loseDisk() {
    if (isUp()) {
      crash(true);
    }
    cluster.simulation().trace().line(() -> id + " loses its disk");
    install(bootstrap);
    lostDisk = true;
  }

  Copy copy() {
    return new Copy(List.copyOf(disk.stored()), state.copy());
  }

  /** Stops the node and sets its disk back to an earlier copy. */
  void setBack(Copy earlier) {
    if (isUp()) {
      crash(false);
    }
    cluster.simulation().trace().line(() -> id + " is set back to " + earlier.journal().size());
    disk.setBack(earlier.journal());
    state = earlier.state().copy();
  }

  /** Keeps the data that a leader has contradicted, and starts again without any. */
  private void putAside() {
    if (isUp()) {
      crash(false);
    }
    aside.add(state);
    loseDisk();
    start();
  }

  /** Returns the states that this node has kept, because a leader contradicted them. */
  List<SimulatedStateMachine> aside() {
    return aside;
  }

  /** Returns the id of the node's present disk. */
  String diskId() {
    return id + " disk " + disks;
  }

  /** Returns whether the node has lost its data and returned under its old name. */
  boolean wasWiped() {
    return joinPoint.isPresent() || lostDisk;
  }

  /** Returns whether the node exists. Spare ones are installed later. */
  boolean isInstalled() {
    return bootstrap != null;
  }

  NodeId id() {
    return id;
  }

  Membership bootstrap() {
    return bootstrap;
  }

  Disk<JournalEvent> disk() {
    return disk;
  }

  SimulatedStateMachine state() {
    return state;
  }

  NodeClock clock() {
    return clock;
  }

  boolean isUp() {
    return living.isPresent();
  }

  boolean isHalted() {
    return halted;
  }

  /**
   * Returns the node's latest status, or empty if it is down or hasn't published any since its
   * start.
   */
  Optional<RaftStatus> status() {
    return status;
  }

  boolean isLeader() {
    return status.filter(RaftStatus::isLeader).isPresent();
  }

  /** Returns its actor, if the node is up and has taken its first step. */
  Optional<ActorRef<RaftActor.Command>> raft() {
    return living.flatMap(incarnation -> incarnation.raft);
  }

  void start() {
    if (life.isPresent() && !life.get().open()) {
      return;
    }
    Incarnation incarnation = new Incarnation();
    living = Optional.of(incarnation);
    starts++;
    cluster.check(safety -> safety.requireReplayEqualsLog(id, bootstrap, disk.stored()));
    cluster.simulation().trace().line(() -> id + " starts");
    incarnation.guardian = cluster.simulation().spawn(guardian(incarnation), id + "." + starts);
    cluster.network().attach(id.value(), message -> deliver(incarnation, message));
  }

  private RaftActor.Setup setup(Incarnation incarnation, ActorContext<?> context) {
    BooleanSupplier isDead = () -> incarnation.dead;
    var tables = new LivingState(state, cluster, id, isDead, point -> cluster.reached(this, point));
    return new RaftActor.Setup(
        cluster.settings(),
        id,
        SimulatedCluster.NAME,
        diskId(),
        "data",
        SimulatedCluster.addressOf(id),
        "http://" + id,
        Map.of(),
        bootstrap,
        joinPoint,
        replyTo -> journal(incarnation, replyTo),
        life.map(it -> it.start(context, tables, isDead)).orElse(tables),
        transport(incarnation),
        clock,
        new AgreedClock(clock, clock),
        cluster.simulation().varyingRandom(id + " start " + starts),
        now -> onStatus(incarnation, now),
        new IgnoringMeter(),
        new UnsharedLogSpace());
  }

  /** Kills the process; with {@code powerCut} the machine. */
  void crash(boolean powerCut) {
    Incarnation incarnation = living.orElseThrow();
    cluster.simulation().trace().line(() -> id + (powerCut ? " loses power" : " is killed"));
    incarnation.dead = true;
    crashes++;
    life.ifPresent(it -> it.rules().onCrash(this));
    living = Optional.empty();
    status = Optional.empty();
    cluster.network().detach(id.value());
    disk.crash();
    if (powerCut) {
      state.losePower();
    } else {
      cluster.watches().ended(id);
    }
    cluster.check(safety -> safety.onCrash(id, state.lastAppliedIndex()));
    resume();
    cluster.simulation().stop(incarnation.guardian);
  }

  /** Stops the node as SIGSTOP does. */
  void halt() {
    halted = true;
    cluster.simulation().trace().line(() -> id + " is halted");
    cluster.simulation().halt(id.value());
  }

  void resume() {
    if (halted) {
      halted = false;
      cluster.simulation().trace().line(() -> id + " continues");
      cluster.simulation().resume(id.value());
    }
  }

  /** Blocks the applier, as a locked table does. The lock outlasts a restart. */
  void lockTables() {
    cluster.simulation().trace().line(() -> id + " has its tables locked");
    cluster.simulation().halt(QueueingExecutor.applierLane(id.value()));
  }

  void unlockTables() {
    cluster.simulation().trace().line(() -> id + " has its tables unlocked");
    cluster.simulation().resume(QueueingExecutor.applierLane(id.value()));
  }

  /** Makes each batch wait for up to {@code nanos}, as long as the condition holds. */
  void slowTables(long nanos, BooleanSupplier lasts) {
    Simulation simulation = cluster.simulation();
    if (lasts.getAsBoolean()) {
      lockTables();
      simulation.after(
          nanos,
          () -> {
            unlockTables();
            simulation.after(100_000, () -> slowTables(nanos, lasts));
          });
    }
  }

  private Behavior<Void> guardian(Incarnation incarnation) {
    return Behaviors.setup(
        context -> {
          if (incarnation.dead) {
            return Behaviors.empty();
          }
          RaftActor.Setup setup = setup(incarnation, context);
          ActorRef<RaftActor.Command> raft = context.spawn(RaftActor.create(setup), "raft");
          context.watch(raft);
          incarnation.raft = Optional.of(raft);
          return Behaviors.receive(Void.class)
              .onSignal(
                  ChildFailed.class,
                  failed -> {
                    if (!incarnation.dead) {
                      onDied(failed.getCause());
                    }
                    return Behaviors.stopped();
                  })
              .build();
        });
  }

  private void onDied(Throwable cause) {
    if (cluster.wasSetBack() && cause instanceof ContradictionException) {
      cluster.simulation().after(0, this::putAside);
    } else {
      cluster.simulation().fail(new Violation(id + " died: " + cause, cause));
    }
  }

  private Behavior<Journal.Command> journal(
      Incarnation incarnation, ActorRef<Journal.Reply> replyTo) {
    return incarnation.dead ? Behaviors.empty() : cluster.journals().create(this, replyTo);
  }

  private void deliver(Incarnation incarnation, PeerMessage message) {
    incarnation.raft.ifPresent(raft -> raft.tell(message));
  }

  private PeerTransport transport(Incarnation incarnation) {
    return new PeerTransport() {
      @Override
      public void send(Member to, PeerMessage message) {
        SimulatedNode.this.send(incarnation, to, message);
      }

      @Override
      public Runnable watch(Member peer, Runnable onEnded) {
        return cluster
            .watches()
            .begin(
                peer.id(),
                () -> {
                  if (!incarnation.dead) {
                    onEnded.run();
                  }
                });
      }
    };
  }

  private void send(Incarnation incarnation, Member to, PeerMessage message) {
    if (!incarnation.dead) {
      cluster.send(this, to.id(), message);
    }
  }

  private void onStatus(Incarnation incarnation, RaftStatus now) {
    if (!incarnation.dead) {
      boolean roleChanged = status.map(RaftStatus::role).filter(now.role()::equals).isEmpty();
      Optional<RaftStatus> before = status;
      status = Optional.of(now);
      if (roleChanged) {
        cluster.simulation().trace().line(() -> id + " is " + now.role() + ", term " + now.term());
      }
      cluster.check(safety -> safety.onStatus(before, now));
      if (life.isPresent() && before.filter(RaftStatus::isLeader).isPresent() && now.isLeader()) {
        life().rules().onLeaderChangesMembers(before.get().membership(), now.membership());
      }
    }
  }
}
