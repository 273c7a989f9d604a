package dchat.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.raft.RaftActor;
import dchat.raft.cluster.RaftStatus;
import dchat.raft.log.JournalEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Elections on disks that stay slow. All times are virtual. */
@Tag("simulation")
@Tag("gate")
class SlowDisksTest {
  static final long DEFAULT_RUNS = 100;

  @Tag("search")
  @Test
  void rule_17_an_election_finishes_on_any_disks_on_which_a_leader_commits() {
    new Seeds(SlowDisksTest.class).forEach(DEFAULT_RUNS, SlowDisksRun::run);
  }

  @ParameterizedTest
  @ValueSource(ints = {300, 2_000})
  void rule_17_a_busy_leader_hands_over_on_equally_slow_disks(int writeMillis) {
    try (var world = SimulatedSystem.start();
        Sites sites = settled(world)) {
      sites.cluster().nodes().forEach(node -> slowDown(node, writeMillis));
      sites.startWriters(sites.leader(), 10, Duration.ofMillis(writeMillis));
      sites.await("some messages", () -> sites.acknowledged() >= 30);
      SimulatedNode target = sites.follower();

      assertThat(transfer(sites, target)).isInstanceOf(RaftActor.Done.class);
      assertThat(sites.leader()).isSameAs(target);
    }
  }

  @Test
  void rule_17_a_transfer_to_the_only_slow_disk_does_not_hold_up_the_chat() {
    try (var world = SimulatedSystem.start();
        Sites sites = settled(world)) {
      SimulatedNode target = sites.follower();
      slowDown(target, 8_000);
      sites.write(sites.leader(), 10, () -> {});
      sites.await("a message", () -> sites.acknowledged() == 1);
      long began = sites.cluster().simulation().nowNanos();

      assertThat(transfer(sites, target)).isInstanceOf(RaftActor.Refused.class);
      assertThat(Duration.ofNanos(sites.cluster().simulation().nowNanos() - began))
          .isLessThan(Duration.ofSeconds(1));
    }
  }

  @Test
  void rule_17_both_nodes_name_the_slow_disk_while_the_election_waits_for_it() {
    try (var world = SimulatedSystem.start();
        Sites sites = settled(world)) {
      SimulatedNode killed = sites.leader();
      SimulatedNode slow = sites.follower();
      List<SimulatedNode> left = new ArrayList<>(sites.cluster().nodes());
      left.remove(killed);
      slowDown(slow, 8_000);

      killed.crash(false);
      sites.runFor(Duration.ofSeconds(6));

      assertThat(left)
          .hasSize(2)
          .allSatisfy(
              node ->
                  assertThat(cause(node).orElseThrow())
                      .containsPattern(slow.id() + " (answers but )?has a slow disk \\(\\d{4} ms")
                      .contains(killed.id() + " is silent"));
      sites.await("a node leads", () -> sites.cluster().leader().isPresent());
      assertThat(cause(sites.leader())).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void rule_14_a_voter_that_missed_an_upload_needs_no_snapshot_from_the_next_leader(
      boolean restarts) {
    try (var world = SimulatedSystem.start();
        Sites sites = settled(world)) {
      SimulatedNode slow = sites.follower();
      slowDown(slow, 600);
      sites.runFor(Duration.ofSeconds(2));
      if (restarts) {
        slow.crash(false);
        sites.runFor(Duration.ofMinutes(1));
      }
      upload(sites, 24);
      sites.leader().crash(false);
      if (restarts) {
        slow.start();
      }

      Duration stop =
          sites.await(
              "the next leader commits",
              () -> sites.cluster().leader().filter(SlowDisksTest::hasCommittedAll).isPresent());

      assertThat(sites.snapshotChunks()).isZero();
      assertThat(stop).isLessThan(Duration.ofSeconds(15));
    }
  }

  @Test
  void rule_14_a_follower_keeps_entries_for_a_dead_voter_only_up_to_a_size_and_a_time() {
    try (var world = SimulatedSystem.start();
        Sites sites = settled(world)) {
      SimulatedNode dead = sites.follower();
      dead.crash(false);
      SimulatedNode keeper =
          sites.cluster().nodes().stream()
              .filter(node -> node.isUp() && !node.isLeader())
              .findFirst()
              .orElseThrow();

      upload(sites, 60);
      assertThat(compactions(keeper)).isZero();
      upload(sites, 8);
      assertThat(compactions(keeper)).isOne();
      upload(sites, 20);
      assertThat(compactions(keeper)).isOne();
      sites.runFor(Duration.ofMinutes(5));
      upload(sites, 1);
      assertThat(compactions(keeper)).isEqualTo(2);
    }
  }

  private static long compactions(SimulatedNode node) {
    return node.disk().stored().stream().filter(JournalEvent.Compacted.class::isInstance).count();
  }

  private static boolean hasCommittedAll(SimulatedNode node) {
    return node.status().filter(now -> now.commitIndex() == now.lastLogIndex()).isPresent();
  }

  private static void upload(Sites sites, int mebibytes) {
    for (int part = 0; part < 8 * mebibytes; part++) {
      int before = sites.acknowledged();
      sites.write(sites.leader(), 128 << 10, () -> {});
      sites.await("a part is stored", () -> sites.acknowledged() > before);
    }
  }

  private static Sites settled(SimulatedSystem world) {
    Sites sites = new Sites(world, 1, Line.of(1, 1000));
    sites.settle();
    return sites;
  }

  private static void slowDown(SimulatedNode node, int writeMillis) {
    long nanos = Duration.ofMillis(writeMillis).toNanos();
    node.disk().setSpeed(new Disk.Speed(nanos - nanos / 10, nanos, 0, 0, 0));
  }

  private static RaftActor.AdminReply transfer(Sites sites, SimulatedNode target) {
    List<RaftActor.AdminReply> replies = new ArrayList<>();
    new Requests(sites.cluster().simulation())
        .<RaftActor.Command, RaftActor.AdminReply>ask(
            sites.leader().raft().orElseThrow(),
            replyTo -> new RaftActor.TransferLeadership(Optional.of(target.id()), replyTo),
            Duration.ofMinutes(1),
            reply -> reply.ifPresent(replies::add));
    sites.await("an answer", () -> !replies.isEmpty());
    return replies.getFirst();
  }

  private static Optional<String> cause(SimulatedNode node) {
    return node.status().flatMap(RaftStatus::noLeaderCause);
  }
}
