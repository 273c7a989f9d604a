package dchat.sim;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dchat.lifecycle.Stage;
import dchat.raft.cluster.JoinPosition;
import dchat.raft.cluster.RaftStatus;
import dchat.verification.Decision;
import dchat.verification.Difference;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * Runs a cluster with verifications and repairs from one seed. Tables get damaged while nodes are
 * away and the usual faults happen, and {@link RepairRules} watches. In the end the cluster must
 * heal by itself, or warn and heal after an administrator's decision.
 */
final class RepairRun {

  /** The results of a run. */
  record Summary(int damages, int repairs, int decisions, int unnoticedSpreads, long digest) {}

  private static final Config RAFT = ConfigFactory.load().getConfig("dchat.raft");
  private static final List<String> TABLES = List.of("chat_event", "chat_room");

  /** Several closed snapshot gates in a row, on a clock that may run at half speed. */
  private static final Duration BOUND = Duration.ofMinutes(5);

  /** A dispute that lasts longer needs an administrator. */
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private static final int MAX_DECISIONS = 2;

  private final Simulation simulation;
  private final RandomGenerator random;
  private final int size;
  private final SimulatedCluster cluster;
  private final RepairRules rules;
  private final History history;
  private final FaultInjector faults;
  private final SimulatedLife.Setup life;

  /** Whether nothing happens but one damage. */
  private final boolean isCalm;

  private double crashShare;
  private double failShare;
  private double surpriseShare;
  private boolean canVerify = true;
  private boolean over;
  private int damages;

  private RepairRun(Simulation simulation, Situations situations) {
    this.simulation = simulation;
    random = simulation.random("repairs");
    size = random.nextInt(3) == 0 ? 5 : 3;
    // As with dchat setup: the first node starts alone, and its configuration names no other.
    int founders = random.nextBoolean() ? 1 : size;
    cluster =
        new SimulatedCluster(
            simulation,
            founders,
            size - founders + (random.nextInt(3) == 0 ? 1 : 0),
            drawSettings(),
            UnaryOperator.identity(),
            (node, replyTo) ->
                SimulatedJournal.create(
                    simulation, node.disk(), node.bootstrap(), UnaryOperator.identity(), replyTo),
            true);
    rules = new RepairRules(cluster);
    history = new History(simulation);
    faults = new FaultInjector(cluster, true);
    isCalm = random.nextInt(10) == 0;
    life =
        new SimulatedLife.Setup(
            cluster,
            rules,
            Duration.ofSeconds(random.nextInt(2, 12)),
            () -> !over && random.nextDouble() < crashShare,
            () -> !over && random.nextDouble() < failShare,
            () -> canVerify,
            this::surprise,
            situations,
            random.nextBoolean());
    cluster.listen(rules::reached);
  }

  static Summary run(SimulatedSystem world, long seed, Trace trace) {
    return run(world, seed, trace, new Situations());
  }

  static Summary run(SimulatedSystem world, long seed, Trace trace, Situations situations) {
    try (Simulation simulation = Simulation.begin(world, seed, trace)) {
      return new RepairRun(simulation, situations).run();
    }
  }

  private Summary run() {
    form();
    Client client = new Client(cluster, history, "c", 0.2, false, Duration.ofMillis(200));
    client.start();
    if (isCalm) {
      damage();
    } else {
      misbehave();
    }
    int decisions = heal();
    if (!isHealed()) {
      // No node has complete tables that can be read and passed on. The warning stays until a
      // restore.
      return new Summary(damages, rules.repairs(), decisions, 0, simulation.digest());
    }
    long acknowledged = history.acknowledged();
    cluster.require("writes resume", BOUND, () -> history.acknowledged() > acknowledged);
    cluster.require("all copies are confirmed", BOUND, this::areCopiesConfirmed);
    client.stop();
    cluster.require("all nodes agree", BOUND, cluster::isSettled);
    cluster.nodes().forEach(node -> history.check(node.id().value(), node.state().effects()));
    history.checkWhole();
    if (damages == 0 && rules.repairs() > 0) {
      throw new Violation("data was set aside, although nothing was damaged");
    }
    return new Summary(
        damages, rules.repairs(), decisions, rules.unnoticedSpreads(), simulation.digest());
  }

  private void form() {
    cluster.nodes().forEach(this::begin);
    cluster.require("a leader", BOUND, cluster::isSettled);
    for (SimulatedNode joining : cluster.notInstalled()) {
      cluster.require("a leader", BOUND, cluster::isSettled);
      RaftStatus leader = cluster.leader().flatMap(SimulatedNode::status).orElseThrow();
      joining.install(
          leader.membership(), Optional.of(new JoinPosition(leader.term(), leader.commitIndex())));
      begin(joining);
    }
    cluster.require(
        "all nodes are verified voters", BOUND, () -> isWhole() && areCopiesConfirmed());
  }

  private boolean areCopiesConfirmed() {
    return cluster.nodes().stream().noneMatch(it -> it.state().isUnverifiedCopy());
  }

  private void begin(SimulatedNode node) {
    node.live(new SimulatedLife(life, node, cluster.nodes().indexOf(node) >= size));
    node.start();
  }

  private void misbehave() {
    if (random.nextInt(6) == 0) {
      upgradeWithTheSameBugInAMajority();
    }
    failShare = random.nextInt(3) == 0 ? 0.25 : 0;
    surpriseShare = random.nextInt(3) * 0.45;
    crashShare = random.nextBoolean() ? random.nextDouble(0.3) : 0;
    if (random.nextBoolean()) {
      cluster.listen(
          (node, point) -> {
            rules.reached(node, point);
            faults.reached(node, point);
          });
      faults.start();
    }
    long nanos = Duration.ofSeconds(random.nextInt(20, 50)).toNanos();
    if (random.nextInt(3) == 0) {
      simulation.after(upTo(5), this::damageBetweenAbsences);
    } else {
      repeat(random.nextInt(7), nanos, this::damage);
      repeat(random.nextInt(8), nanos, this::stayAway);
    }
    repeat(random.nextInt(2), nanos, this::decideIfDisputed);
    repeat(random.nextBoolean() ? 6 : 0, nanos, () -> anyNode().life().backUp());
    if (random.nextInt(5) == 0) {
      cluster.nodes().forEach(node -> repeat(1, nanos / 2, () -> migrate(node)));
    }
    watch();
    simulation.runFor(Duration.ofNanos(nanos));
    over = true;
    faults.end();
  }

  private void migrate(SimulatedNode node) {
    stayAway(node, upTo(2));
    node.life().migrate();
  }

  /** Most stages last only moments, so events at random times would rarely meet them. */
  private void surprise(SimulatedNode node) {
    if (random.nextDouble() < surpriseShare) {
      simulation.after(upTo(1) >> random.nextInt(12), () -> disturb(node));
    }
  }

  private void disturb(SimulatedNode node) {
    if (over || !node.isUp()) {
      return;
    }
    switch (random.nextInt(6)) {
      case 0 -> node.life().backUp();
      case 1 -> stayAway(anyNode(), upTo(15));
      case 2 -> trustAlone(node);
      case 3 -> decideAgain(node);
      default -> {
        node.crash(true);
        stayAway(node, upTo(random.nextBoolean() ? 1 : 15));
        simulation.after(upTo(2), () -> decideAgain(node));
      }
    }
  }

  /** A decision reaches a node that is already outvoted. */
  private void decideAgain(SimulatedNode node) {
    if (!over && node.life().stage() instanceof Stage.Outvoted) {
      SimulatedNode trusted = anyNode();
      if (trusted == node || random.nextBoolean()) {
        trustAlone(node);
      } else {
        tell(node, trusted);
      }
    }
  }

  /** An administrator picks any node, and the decision reaches no other. */
  private void trustAlone(SimulatedNode node) {
    simulation.trace().line(() -> "only " + node.id() + " learns that it is trusted");
    tell(node, node)
        .thenAccept(
            decision -> {
              if (decision != Decision.REFUSES) {
                rules.onDecision(node);
              }
            });
  }

  private void repeat(int times, long withinNanos, Runnable action) {
    for (int i = 0; i < times; i++) {
      simulation.after(random.nextLong(withinNanos), action);
    }
  }

  private void watch() {
    cluster.nodes().forEach(node -> rules.look(node, node.life()));
    simulation.after(100_000_000, this::watch);
  }

  private void damage() {
    damage(cluster.leader().filter(it -> random.nextBoolean()).orElse(anyNode()));
  }

  private void damage(SimulatedNode victim) {
    if (!over && victim.state().lastAppliedIndex() > 0) {
      String mark = random.nextInt(4) == 0 ? SimulatedStateMachine.UNREADABLE : "x" + damages;
      damage(victim, TABLES.get(random.nextInt(TABLES.size())), mark);
      if (random.nextInt(8) == 0) {
        victim.life().reportDamage();
      }
    }
  }

  private void damage(SimulatedNode victim, String table, String mark) {
    damages++;
    simulation.trace().line(() -> victim.id() + " has damage " + mark + " in " + table);
    victim.state().damage(table, mark);
  }

  private void stayAway() {
    SimulatedNode node = anyNode();
    if (node.isUp() && random.nextInt(3) == 0) {
      node.halt();
      // After a longer pause, a clock that runs fast is beyond what EntryTimes tolerates.
      simulation.after(upTo(10), node::resume);
    } else {
      stayAway(node, upTo(40));
    }
  }

  private void stayAway(SimulatedNode node, long nanos) {
    if (node.isUp() && !over) {
      node.crash(false);
    }
    simulation.after(
        nanos,
        () -> {
          if (!node.isUp()) {
            node.start();
          }
        });
  }

  /**
   * Damages the leader while its followers are away in turns, long enough to miss a compaction.
   * Chance alone would rarely do that.
   */
  private void damageBetweenAbsences() {
    Optional<SimulatedNode> leader = cluster.leader();
    List<SimulatedNode> others =
        cluster.nodes().stream().filter(node -> !leader.equals(Optional.of(node))).toList();
    long turn = upTo(15) + upTo(15);
    others.subList(0, size / 2).forEach(node -> stayAway(node, turn));
    simulation.after(Math.max(0, turn - upTo(6)), () -> leader.ifPresent(this::damage));
    long second = upTo(20);
    simulation.after(
        Math.max(0, turn + upTo(4) - upTo(4)),
        () -> others.subList(size / 2, size - 1).forEach(node -> stayAway(node, second)));
  }

  private long upTo(int seconds) {
    return random.nextLong(Duration.ofSeconds(seconds).toNanos());
  }

  /** Restarts one node after the other. Verifications begin when the last one is back. */
  private void upgradeWithTheSameBugInAMajority() {
    canVerify = false;
    simulation.runFor(Duration.ofSeconds(3));
    boolean hasBug = random.nextInt(4) > 0;
    for (SimulatedNode node : cluster.nodes()) {
      cluster.require("all nodes agree", BOUND, cluster::isSettled);
      node.crash(false);
      node.state().makeDurable();
      if (hasBug && cluster.nodes().indexOf(node) >= size / 2) {
        damage(node, "chat_room", "bug");
      }
      node.life().upgrade();
      node.start();
      simulation.runFor(Duration.ofMillis(100));
    }
    canVerify = true;
  }

  /** Returns how many decisions the administrator had to make. */
  private int heal() {
    for (int decisions = 0; ; decisions++) {
      Duration wait = isCalm || decisions > 0 ? BOUND : PATIENCE;
      if (simulation.runUntil(this::isHealed, wait)) {
        return decisions;
      }
      boolean isStuck = !simulation.runUntil(() -> isHealed() || isDisputed(), BOUND);
      if (isStuck && rules.isTrustedNodeStranded()) {
        return decisions;
      }
      cluster.require("the nodes heal or warn", Duration.ZERO, () -> isHealed() || isDisputed());
      if (isHealed()) {
        return decisions;
      }
      if (isCalm || decisions == MAX_DECISIONS) {
        throw new Violation("the nodes still differ after " + decisions + " decisions");
      }
      if (!decideIfDisputed()) {
        return decisions;
      }
    }
  }

  private boolean isHealed() {
    var first = cluster.nodes().getFirst().state();
    for (SimulatedNode node : cluster.nodes()) {
      if (!node.isUp()
          || !(node.life().stage() instanceof Stage.Member)
          || !node.state().damage().equals(first.damage())) {
        return false;
      }
    }
    return isWhole();
  }

  private boolean isWhole() {
    return cluster
        .leader()
        .flatMap(SimulatedNode::status)
        .filter(status -> status.membership().voters().size() == size)
        .filter(status -> status.membership().members().size() == cluster.nodes().size())
        .isPresent();
  }

  private boolean isDisputed() {
    return cluster.nodes().stream()
        .flatMap(node -> node.life().status().differences().stream())
        .anyMatch(difference -> difference.state() == Difference.State.DISPUTED);
  }

  /** Decides for a voter with correct tables if there is one, in the order of the real route. */
  private boolean decideIfDisputed() {
    Optional<SimulatedNode> best =
        cluster.nodes().stream()
            .filter(
                node -> node.status().filter(s -> s.membership().isVoter(node.id())).isPresent())
            .filter(node -> !StageModel.isBehind(node.status().orElseThrow()))
            .filter(node -> !node.state().damage().containsValue(SimulatedStateMachine.UNREADABLE))
            .filter(node -> !node.life().model().knowsOfDamage())
            .max(
                Comparator.comparing((SimulatedNode node) -> node.state().isCorrect())
                    .thenComparing(node -> node.state().lastAppliedIndex()));
    if (best.isEmpty() || !isDisputed()) {
      return false;
    }
    SimulatedNode trusted = best.get();
    simulation.trace().line(() -> "the administrator trusts " + trusted.id());
    rules.onDecision(trusted);
    tell(trusted, trusted)
        .thenAccept(
            decision -> {
              if (decision != Decision.REFUSES) {
                CompletableFuture.allOf(
                        cluster.nodes().stream()
                            .filter(node -> node != trusted)
                            .map(node -> tell(node, trusted).toCompletableFuture())
                            .toArray(CompletableFuture[]::new))
                    .thenCompose(told -> tell(trusted, trusted))
                    .thenRun(() -> rules.onDecision(trusted));
              }
            });
    return true;
  }

  private CompletionStage<Decision> tell(SimulatedNode node, SimulatedNode trusted) {
    return node.life()
        .trust(trusted.id())
        .orElseGet(() -> CompletableFuture.completedFuture(Decision.REFUSES));
  }

  private SimulatedNode anyNode() {
    return cluster.nodes().get(random.nextInt(cluster.nodes().size()));
  }

  private Config drawSettings() {
    return ConfigFactory.parseString(
            """
            compaction.after-entries = %d
            compaction.keep-entries = %d
            compaction.after-bytes = %d
            compaction.keep-for-peers-bytes = %3$d
            """
                .formatted(
                    1 << random.nextInt(4, 9), random.nextInt(16), 1 << random.nextInt(12, 20)))
        .withFallback(RAFT);
  }
}
