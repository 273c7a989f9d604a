package dchat.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.raft.RaftActor;
import dchat.raft.cluster.RaftStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A leader whose tables or journal are slow or hang. All times are virtual. */
@Tag("simulation")
@Tag("gate")
class SlowLeaderTest {
  private static final Duration TARGET = Duration.ofSeconds(5);
  private static final Duration LONG = Duration.ofSeconds(30);
  private static final Duration PAUSE = Duration.ofMillis(500);

  /** Just below the longest election timeout. */
  private static final Disk.Speed SLOW = new Disk.Speed(350_000_000, 390_000_000, 0, 0, 0);

  private SimulatedSystem world;
  private Sites sites;
  private SimulatedNode first;
  private List<SimulatedNode> others;
  private long term;
  private SimulatedNode hanging;

  @BeforeEach
  void electALeader() {
    world = SimulatedSystem.start();
    sites = new Sites(world, 1, Line.of(1, 1000));
    sites.settle();
    sites.runFor(TARGET);
    first = sites.leader();
    others = sites.cluster().nodes().stream().filter(node -> node != first).toList();
    term = sites.term();
  }

  @AfterEach
  void close() {
    sites.cluster().nodes().forEach(node -> node.state().afterEachBatch(() -> {}));
    sites.close();
    world.close();
  }

  @Test
  void rule_17_a_leader_whose_tables_hang_hands_over_and_reports_it_until_they_work() {
    first.lockTables();

    assertThat(answerAt(others.getFirst())).isInstanceOf(RaftActor.OutcomeUnknown.class);
    sites.runFor(PAUSE);
    assertThat(answerAt(others.getFirst())).isInstanceOf(RaftActor.Committed.class);
    assertThat(troubleOf(first).orElseThrow()).startsWith("is stuck applying entries: ");

    first.unlockTables();
    sites.settle();
    assertThat(sites.term()).isEqualTo(term + 1);
  }

  @Test
  void rule_17_clients_of_a_node_whose_tables_hang_do_not_wait_for_them() {
    first.lockTables();

    assertThat(answerAt(first)).isInstanceOf(RaftActor.OutcomeUnknown.class);
    sites.runFor(PAUSE);
    var committed = (RaftActor.Committed) answerAt(first);

    List<Optional<RaftActor.ReadReply>> reads = new ArrayList<>();
    new Requests(sites.cluster().simulation())
        .<RaftActor.Command, RaftActor.ReadReply>ask(
            first.raft().orElseThrow(),
            replyTo -> new RaftActor.AwaitApplied(committed.index(), replyTo),
            PAUSE,
            reads::add);
    sites.await("the read ends", () -> !reads.isEmpty());
    assertThat(reads.getFirst()).containsInstanceOf(RaftActor.ReadRefused.class);
  }

  @Test
  void rule_17_a_node_whose_tables_hang_leaves_elections_to_the_others() {
    first.lockTables();
    answerAt(first);

    for (int i = 0; i < 10; i++) {
      sites.runFor(PAUSE.multipliedBy(2));
      SimulatedNode leader = sites.leader();
      leader.crash(false);
      sites.await("another node leads", () -> sites.cluster().leader().isPresent());
      assertThat(sites.leader()).isNotSameAs(first);
      leader.start();
    }
  }

  @Test
  void rule_17_a_node_whose_tables_hang_passes_on_entries_that_the_only_other_node_lacks() {
    first.lockTables();
    answerAt(first);
    sites.runFor(PAUSE);
    SimulatedNode second = sites.leader();
    SimulatedNode third = others.get(1 - others.indexOf(second));
    third.crash(false);
    answerAt(second);

    second.crash(false);
    third.start();

    sites.await("the node with working tables leads", third::isLeader);
    assertThat(answerAt(third)).isInstanceOf(RaftActor.Committed.class);
  }

  @Test
  void rule_17_a_follower_whose_tables_hang_reports_it() {
    others.getFirst().lockTables();
    answerAt(first);

    sites.await("it reports its tables", () -> troubleOf(others.getFirst()).isPresent());

    assertThat(sites.term()).isEqualTo(term);
  }

  @Test
  void rule_17_a_batch_that_is_slow_on_every_node_causes_no_election() {
    for (Duration time : List.of(Duration.ofSeconds(1), TARGET, LONG)) {
      sites.cluster().nodes().forEach(SimulatedNode::lockTables);
      sites.write(first, 10, () -> {});
      sites.runFor(time);
      others.forEach(SimulatedNode::unlockTables);
      sites.runFor(time.dividedBy(4));
      assertThat(troubleOf(first)).isEmpty();
      first.unlockTables();
      sites.settle();
    }

    assertThat(sites.acknowledged()).isEqualTo(3);
    assertThat(sites.term()).isEqualTo(term);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 12})
  void rule_17_queued_batches_that_are_slow_on_every_node_cause_no_election(int seconds) {
    Duration time = Duration.ofSeconds(seconds);
    eachBatchTakes(first, time);
    others.forEach(node -> eachBatchTakes(node, time.minus(time.dividedBy(10))));

    sites.startWriters(first, 2, time.dividedBy(20));
    sites.runFor(time.multipliedBy(40));

    assertThat(sites.term()).isEqualTo(term);
    assertThat(sites.acknowledged()).isGreaterThan(5);
  }

  @Test
  void rule_17_a_leader_whose_tables_hang_hands_over_in_time_although_the_others_are_busy() {
    sites.cluster().nodes().forEach(node -> eachBatchTakes(node, PAUSE.dividedBy(10)));
    sites.startWriters(others.getFirst(), 50, PAUSE.multipliedBy(4));
    sites.runFor(TARGET);

    hanging = first;

    assertThat(sites.await("another node leads", () -> others.stream().anyMatch(n -> n.isLeader())))
        .isLessThan(TARGET.minus(PAUSE));
  }

  @Test
  void rule_17_a_node_is_not_stuck_in_a_batch_that_only_a_dead_node_has_applied() {
    others.forEach(SimulatedNode::lockTables);
    others.forEach(node -> node.state().afterEachBatch(node::lockTables));
    answerAt(first);
    sites.runFor(PAUSE);
    answerAt(first);
    sites.runFor(TARGET);
    first.crash(false);
    sites.runFor(PAUSE.dividedBy(50));
    others.forEach(SimulatedNode::unlockTables);

    sites.runFor(TARGET.minus(PAUSE));

    assertThat(others).allMatch(node -> troubleOf(node).isEmpty());
    assertThat(sites.term()).isEqualTo(term + 1);
  }

  @Test
  void rule_17_a_leader_hands_over_if_its_tables_still_hang_long_after_a_common_outage() {
    sites.cluster().nodes().forEach(SimulatedNode::lockTables);
    sites.write(first, 10, () -> {});
    sites.runFor(LONG);

    others.forEach(SimulatedNode::unlockTables);
    sites.runFor(LONG.dividedBy(2));

    assertThat(sites.leader()).isNotSameAs(first);
  }

  @Test
  void rule_17_a_leader_whose_tables_are_always_slow_hands_over_once() {
    first.slowTables(1_500_000_000, () -> true);

    writeForLong();

    assertThat(sites.leader()).isNotSameAs(first);
    assertThat(sites.term()).isEqualTo(term + 1);
  }

  @Test
  void rule_17_a_leader_whose_journal_is_always_slow_hands_over_once() {
    first.disk().setSpeed(SLOW);

    writeForLong();

    assertThat(sites.leader()).isNotSameAs(first);
    assertThat(sites.term()).isEqualTo(term + 1);
  }

  @Test
  void rule_17_equally_slow_journals_cause_no_election() {
    first.disk().setSpeed(SLOW);
    others.forEach(
        node -> node.disk().setSpeed(new Disk.Speed(150_000_000, SLOW.maxNanos(), 0, 0, 0)));

    writeForLong();

    assertThat(sites.term()).isEqualTo(term);
  }

  @Test
  void rule_17_occasional_slow_writes_cause_no_election() {
    first.disk().setSpeed(new Disk.Speed(100_000, 1_000_000, 0.3, SLOW.maxNanos(), 0));

    writeForLong();

    assertThat(sites.term()).isEqualTo(term);
  }

  private void eachBatchTakes(SimulatedNode node, Duration time) {
    node.lockTables();
    node.state().afterEachBatch(node::lockTables);
    unlockWhenDue(node, time);
  }

  private void unlockWhenDue(SimulatedNode node, Duration time) {
    Simulation simulation = sites.cluster().simulation();
    RaftStatus status = node.status().orElseThrow();
    long wait = 0;
    if (node != hanging && status.commitIndex() > status.appliedIndex()) {
      wait = time.toNanos();
      simulation.after(wait, node::unlockTables);
    }
    simulation.after(wait + 1_000_000, () -> unlockWhenDue(node, time));
  }

  private void writeForLong() {
    sites.startWriters(others.getFirst(), 4, PAUSE);
    sites.runFor(LONG);
    assertThat(sites.acknowledged()).isPositive();
  }

  private RaftActor.ProposeReply answerAt(SimulatedNode node) {
    List<RaftActor.ProposeReply> replies = new ArrayList<>();
    sites.propose(node, 10, reply -> reply.ifPresent(replies::add));
    assertThat(sites.await("an answer", () -> !replies.isEmpty())).isLessThan(TARGET.minus(PAUSE));
    return replies.getFirst();
  }

  private static Optional<String> troubleOf(SimulatedNode node) {
    return node.status().flatMap(RaftStatus::trouble);
  }
}
