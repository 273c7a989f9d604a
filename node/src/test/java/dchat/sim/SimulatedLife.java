package dchat.sim;

import dchat.lifecycle.JoinedCluster;
import dchat.lifecycle.Lifecycle;
import dchat.lifecycle.Stage;
import dchat.raft.RaftActor;
import dchat.raft.StateMachine;
import dchat.raft.cluster.JoinPosition;
import dchat.raft.cluster.Membership;
import dchat.raft.cluster.NodeId;
import dchat.raft.cluster.RaftStatus;
import dchat.storage.StorageException;
import dchat.verification.Decision;
import dchat.verification.Verdict;
import dchat.verification.Verification;
import dchat.verification.VerificationStatus;
import dchat.verification.VerifierTap;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/**
 * Runs a node's real {@link Lifecycle} and {@link Verification}. It stands in for the data folder,
 * and calls them in the same order as {@code Main}, {@code Node} and {@code Bootstrap}.
 */
final class SimulatedLife {

  /**
   * What all nodes of a run have in common.
   *
   * @param crashes asked before and after each durable step: whether the process dies there
   * @param writeFails asked before and after a stage is written
   * @param canVerify false while a version without verifications is running
   * @param onStored is called when a node has stored a stage
   * @param asksToJoin whether a repaired node asks for its admission, as with an admin token
   */
  record Setup(
      SimulatedCluster cluster,
      RepairRules rules,
      Duration verifyEvery,
      BooleanSupplier crashes,
      BooleanSupplier writeFails,
      BooleanSupplier canVerify,
      Consumer<SimulatedNode> onStored,
      Situations situations,
      boolean asksToJoin) {}

  private final Setup setup;
  private final SimulatedNode node;
  private final Simulation simulation;
  private final RandomGenerator random;
  private final boolean isObserver;

  /** What the configuration leads to when the node has no data. */
  private final Membership configured;

  private final Optional<JoinPosition> configuredJoin;
  private Optional<String> stored = Optional.empty();
  private Lifecycle lifecycle;
  private Optional<Verification> verification = Optional.empty();
  private int processes;
  private boolean wasMember;
  private boolean predatesVerifications;
  private int schema = 1;
  private StageModel model;
  private boolean isStartingBackup;

  /** The stage that a start with data must resume. */
  private Stage onDisk = new Stage.Member();

  private Optional<JoinedCluster> left = Optional.empty();

  SimulatedLife(Setup setup, SimulatedNode node, boolean isObserver) {
    this.isObserver = isObserver;
    this.setup = setup;
    this.node = node;
    simulation = setup.cluster().simulation();
    random = simulation.random("life " + node.id());
    configured = node.bootstrap();
    configuredJoin = node.joinPoint();
  }

  Stage stage() {
    return lifecycle.stage();
  }

  boolean isStored() {
    return lifecycle.isStored();
  }

  boolean hasOnDisk(Stage stage) {
    return stage instanceof Stage.New
            || stage instanceof Stage.Joining
            || stage instanceof Stage.Member
        ? stored.isEmpty()
        : stored.isPresent() && onDisk.equals(stage);
  }

  StageModel model() {
    return model;
  }

  boolean canVerify() {
    return setup.canVerify().getAsBoolean();
  }

  boolean isStartingBackup() {
    return isStartingBackup;
  }

  /** Asks for a verdict, as a backup does. It must not hide what the node already knows. */
  void backUp() {
    int crashes = node.crashes();
    ProcessChecks checks = checks(() -> node.crashes() != crashes);
    isStartingBackup = true;
    running()
        .ifPresent(
            it ->
                it.verify()
                    .thenAccept(
                        verdict ->
                            checks.require(
                                switch (stage()) {
                                  case Stage.Outvoted _ -> verdict == Verdict.OUTVOTED;
                                  case Stage.Disputed _ ->
                                      verdict == Verdict.DISPUTED || verdict == Verdict.VERIFIED;
                                  default ->
                                      verdict == Verdict.VERIFIED || verdict == Verdict.UNVERIFIED;
                                },
                                "gives a backup the verdict " + verdict + " as " + stage())));
    isStartingBackup = false;
  }

  void reportDamage() {
    running().ifPresent(it -> it.reportDamagedJournal("injected"));
  }

  /** The next start changes the schema, and with it the hashes. */
  void migrate() {
    schema++;
  }

  private ProcessChecks checks(BooleanSupplier isDead) {
    return new ProcessChecks(simulation, node.id(), isDead, setup.situations());
  }

  RepairRules rules() {
    return setup.rules();
  }

  /** Returns what administrators see at this node. */
  VerificationStatus status() {
    return running().map(Verification::status).orElse(VerificationStatus.NONE);
  }

  /** Returns empty if the node can't answer. */
  Optional<CompletionStage<Decision>> trust(NodeId trusted) {
    return running().filter(it -> !node.isHalted()).map(it -> it.trust(trusted));
  }

  /** The next start finds the tables of a version without verifications. */
  void upgrade() {
    predatesVerifications = true;
  }

  private Optional<Verification> running() {
    return verification.filter(it -> node.raft().isPresent());
  }

  // --- starting and stopping

  /** Returns whether the start gets as far as the actors. If not, it is repeated, as by systemd. */
  boolean open() {
    return survives(
        () -> {
          ProcessChecks checks = checks(() -> false);
          Stage before = onDisk;
          boolean repairs = before instanceof Stage.Repairing || before instanceof Stage.Rejoining;
          checks.count("starts as " + StageModel.name(before));
          lifecycle = Lifecycle.resume(new Folder());
          boolean isEmpty = node.disk().stored().isEmpty();
          Optional<JoinedCluster> former = lifecycle.formerCluster();
          checks.equal("its former cluster", left.filter(it -> repairs), former);
          checks.require(isEmpty || !repairs, "keeps the data that it has given up");
          if (former.isPresent() && isEmpty) {
            step(() -> node.join(new Membership(former.get().members()), former.get().point()));
          }
          lifecycle.opened(isEmpty, node.joinPoint().isPresent());
          Stage empty = node.joinPoint().isPresent() ? new Stage.Joining() : new Stage.New();
          checks.equal("the stage after a start", isEmpty ? empty : before, stage());
          if (wasMember && stage() instanceof Stage.New) {
            simulation.fail(new Violation(node.id() + " was a member, and bootstraps a chat"));
          }
        });
  }

  /** Starts the verifier, and returns the state machine for consensus. */
  StateMachine start(ActorContext<?> context, StateMachine state, BooleanSupplier isDead) {
    var log = new SimulatedVerificationLog(simulation, node, isDead);
    String version = Integer.toString(schema);
    Stage first =
        predatesVerifications && stage() instanceof Stage.Member ? new Stage.Upgraded() : stage();
    model = new StageModel(node, checks(isDead), log::status, version, first);
    var tables =
        new SimulatedTables(
            node, state, setup.rules(), model, version, isDead, predatesVerifications);
    predatesVerifications = false;
    Lifecycle own = lifecycle;
    var started =
        new Verification(
            VerifierTap.around(context, model),
            new Verification.Setup(
                log::status,
                log,
                tables,
                own,
                setup.verifyEvery(),
                node.clock(),
                node.clock(),
                () -> {},
                why -> simulation.after(0, () -> repair(own, log.status(), isDead))));
    verification = Optional.of(started);
    if (node.joinPoint().isPresent() && (setup.asksToJoin() || !wasMember)) {
      askToJoin(isDead);
    }
    return started.stateMachine();
  }

  private void repair(Lifecycle own, RaftStatus status, BooleanSupplier isDead) {
    if (isDead.getAsBoolean()) {
      return;
    }
    setup.rules().onStopsForRepair(node, status);
    checks(isDead)
        .require(stage() instanceof Stage.Outvoted, "gives up tables that aren't outvoted");
    checks(isDead).count(isObserver ? "repairs an observer" : "repairs a voter");
    left =
        Optional.of(
            new JoinedCluster(
                new JoinPosition(status.term(), status.commitIndex()),
                status.membership().othersThan(node.id())));
    node.crash(false);
    if (survives(() -> own.repair(JoinedCluster.seenBy(status)))) {
      checks(() -> false).require(onDisk instanceof Stage.Repairing, "hasn't stored its repair");
      node.start();
    }
  }

  private boolean survives(Runnable steps) {
    try {
      steps.run();
      return true;
    } catch (StorageException e) {
      simulation.trace().line(() -> node.id() + " exits: " + e.getMessage());
      restartSoon();
      return false;
    }
  }

  private void restartSoon() {
    simulation.after(
        random.nextLong(Duration.ofSeconds(2).toNanos()),
        () -> {
          if (!node.isUp()) {
            node.start();
          }
        });
  }

  /** As {@code JoinRequest} does over HTTP. */
  private void askToJoin(BooleanSupplier isDead) {
    simulation.after(
        random.nextLong(Duration.ofSeconds(1).toNanos()),
        () -> {
          if (isDead.getAsBoolean()
              || node.status().filter(s -> s.lastLogIndex() > 0).isPresent()) {
            return;
          }
          var leader = setup.cluster().leader().filter(it -> !it.isHalted());
          if (leader.isEmpty() || node.status().isEmpty() || node.isHalted()) {
            askToJoin(isDead);
            return;
          }
          NodeId id = node.id();
          String address = SimulatedCluster.addressOf(id);
          new Requests(simulation)
              .<RaftActor.Command, RaftActor.AdminReply>ask(
                  leader.get().raft().orElseThrow(),
                  to ->
                      new RaftActor.AddMember(id, address, Optional.empty(), isObserver, true, to),
                  Duration.ofSeconds(2),
                  reply -> {
                    if (reply.filter(RaftActor.Done.class::isInstance).isEmpty()) {
                      askToJoin(isDead);
                    }
                  });
        });
  }

  // --- the data folder

  /** The verifier of a dead process may still finish its step, but it reaches no disk. */
  private final class Folder implements Lifecycle.Place {
    private final int process = ++processes;
    private final int crashes = node.crashes();

    @Override
    public Optional<String> readStage() {
      return stored;
    }

    @Override
    public void writeStage(Optional<String> stage) {
      if (process != processes
          || node.crashes() != crashes && !stage.orElse("").contains("repairing")) {
        throw new StorageException("it is dead", new InjectedFailure("dead"));
      }
      step(
          () -> {
            mayFail();
            stored = stage;
            onDisk = stage.map(this::meaningOf).orElseGet(Stage.Member::new);
            simulation.trace().line(() -> node.id() + " stores the stage " + stage);
            setup.rules().onStage(node, stage.orElse(""));
            setup.onStored().accept(node);
            mayFail();
          });
    }

    private Stage meaningOf(String text) {
      if (text.contains("repairing")) {
        return new Stage.Repairing(left.orElseThrow());
      }
      return text.contains("rejoining") ? new Stage.Rejoining(left.orElseThrow()) : stage();
    }

    private void mayFail() {
      if (setup.writeFails().getAsBoolean()) {
        setup.situations().count("fails to store a stage");
        throw new StorageException("the write failed", new InjectedFailure("I/O error"));
      }
    }

    @Override
    public void setAside() {
      if (!node.disk().stored().isEmpty()) {
        step(
            () -> {
              wasMember = true;
              setup.rules().onSetAside(node);
              node.install(configured, configuredJoin);
            });
      }
    }
  }

  /** Takes one durable step, unless the disk is full or the process dies before. */
  private void step(Runnable durable) {
    if (node.disk().isFull()) {
      throw new StorageException("the disk is full", new InjectedFailure("no space"));
    }
    mayCrash();
    durable.run();
    mayCrash();
  }

  private void mayCrash() {
    if (setup.crashes().getAsBoolean()) {
      if (node.isUp()) {
        node.crash(random.nextBoolean());
        restartSoon();
      }
      throw new StorageException("it was killed", new InjectedFailure("killed"));
    }
  }
}
