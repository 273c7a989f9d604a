package dchat.sim;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dchat.raft.RaftActor;
import java.time.Duration;
import java.util.ArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A follower without data catches up over a link of 32 Mbit/s, while clients write 2 MiB/s. All
 * sizes and rates, including the log's default limits, are divided by {@code SCALE}.
 */
@Tag("simulation")
@Tag("gate")
class SnapshotUnderLoadTest {
  private static final int SCALE = Boolean.getBoolean("dchat.benchmark") ? 1 : 16;
  private static final int MIB = (1 << 20) / SCALE;

  /** The leader keeps 64 MiB for a peer, which is 32 seconds of this load. */
  @ParameterizedTest
  @CsvSource({"64, 1", "192, 2", "400, 2"})
  void a_follower_needs_at_most_two_snapshots_and_small_writes_continue(
      int snapshotMib, int expectedSnapshots) {
    try (SimulatedSystem world = SimulatedSystem.start();
        Sites sites = new Sites(world, 1, Line.of(20, 32 / SCALE), settings())) {
      sites.settle();
      long term = sites.term();
      SimulatedNode follower = sites.follower();
      sites.cluster().padSnapshots(snapshotMib * MIB);
      sites.leader().raft().orElseThrow().tell(new RaftActor.DiscardLogStart());
      sites.runFor(Duration.ofSeconds(3));
      follower.loseDisk();
      follower.start();

      int snapshots = 0;
      long applied = 0;
      boolean caughtUp = false;
      var small = new ArrayList<RaftActor.ProposeReply>();
      var large = new ArrayList<RaftActor.ProposeReply>();
      for (int i = 0; i < 4_000 && snapshots < 3 && !caughtUp; i++) {
        if (i % 2 == 0) {
          sites.propose(sites.leader(), MIB, reply -> large.add(reply.orElseThrow()));
        }
        sites.propose(sites.leader(), MIB / 500, reply -> small.add(reply.orElseThrow()));
        sites.runFor(Duration.ofMillis(250));
        long now = follower.state().lastAppliedIndex();
        snapshots += now > applied && (applied == 0 || now > applied + 100) ? 1 : 0;
        applied = now;
        caughtUp = applied > 0 && applied >= sites.leader().state().lastAppliedIndex() - 1;
      }

      assertThat(sites.term()).isEqualTo(term);
      assertThat(caughtUp).as("caught up after %d snapshots", snapshots).isTrue();
      assertThat(snapshots).isEqualTo(expectedSnapshots);
      assertThat(small).isNotEmpty().hasOnlyElementsOfType(RaftActor.Committed.class);
      assertThat(large.stream().anyMatch(RaftActor.Overloaded.class::isInstance))
          .as("large writes were slowed")
          .isEqualTo(expectedSnapshots > 1);
      sites.settle();
    }
  }

  /** After the smaller snapshot, the learner lacks 45 MiB. After the larger, it needs another. */
  @ParameterizedTest
  @ValueSource(ints = {90, 192})
  void writes_do_not_wait_for_the_second_node_while_it_catches_up(int snapshotMib) {
    try (SimulatedSystem world = SimulatedSystem.start();
        Sites sites = new Sites(world, 1, Line.of(20, 32 / SCALE), settings(), 1)) {
      sites.settle();
      SimulatedNode leader = sites.leader();
      leader.raft().orElseThrow().tell(new RaftActor.DiscardLogStart());
      sites.runFor(Duration.ofSeconds(3));
      SimulatedNode second = sites.cluster().notInstalled().getFirst();
      second.install(leader.status().orElseThrow().membership());
      sites.cluster().padSnapshots(snapshotMib * MIB);
      second.start();
      sites.add(second);

      for (int i = 0; !leader.status().orElseThrow().membership().isVoter(second.id()); i++) {
        assertThat(i).as("writes until the promotion").isLessThan(1_000);
        sites.write(leader, MIB, () -> {});
        sites.runFor(Duration.ofMillis(500));
      }

      assertThat(sites.settle()).as("virtual time").isLessThan(Duration.ofSeconds(3));
    }
  }

  private static Config settings() {
    var defaults = ConfigFactory.load().getConfig("dchat.raft");
    return ConfigFactory.parseString(
            "compaction { after-bytes = %d, keep-for-peers-bytes = %d }"
                .formatted(
                    defaults.getBytes("compaction.after-bytes") / SCALE,
                    defaults.getBytes("compaction.keep-for-peers-bytes") / SCALE))
        .withFallback(defaults);
  }
}
