package dchat.raft;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dchat.raft.cluster.Membership;
import dchat.raft.log.SnapshotMeta;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.pekko.actor.testkit.typed.javadsl.BehaviorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.apache.pekko.actor.typed.PostStop;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Sends a snapshot of several parts to one peer. While a snapshot is open, the leader's disk fills
 * up.
 */
class SnapshotSenderTest {
  private final RecordingStateMachine state = new RecordingStateMachine();
  private final SnapshotSource snapshots = new SnapshotSource(state);
  private final TestInbox<RaftActor.Command> leader = TestInbox.create();
  private final List<Long> sent = new ArrayList<>();
  private long nanos = 1;

  @BeforeEach
  void fill() {
    state.apply(LongStream.rangeClosed(1, 80).mapToObj(i -> ReplicaFixture.entry(i, 1)).toList());
  }

  @Test
  void nothing_is_opened_for_a_peer_that_does_not_answer() {
    var replicator = BehaviorTestKit.create(Replicator.create(setup()));

    replicator.run(new Replicator.SendSnapshot(false));
    assertThat(replicator.hasEffects()).isFalse();

    replicator.run(new Replicator.SendSnapshot(true));
    assertThat(replicator.hasEffects()).isTrue();
  }

  @Test
  void two_peers_get_a_snapshot_at_a_time() {
    var senders = IntStream.range(0, 3).mapToObj(i -> sender()).toList();

    assertThat(senders.stream().map(BehaviorTestKit::isAlive)).containsExactly(true, true, false);
    assertThat(state.openSnapshots()).isEqualTo(2);

    senders.getFirst().signal(PostStop.instance());
    assertThat(sender().isAlive()).isTrue();
    assertThat(state.openSnapshots()).isEqualTo(2);
  }

  @Test
  void a_snapshot_is_closed_when_all_parts_are_read() {
    var sender = sender();
    sender.run(described());
    for (long next = 1; state.openSnapshots() > 0; next++) {
      sender.run(new SnapshotSender.Wanted(7, next));
    }
    long last = sent.getLast();
    assertThat(sent).isEqualTo(LongStream.rangeClosed(0, last).boxed().toList());
    sender.run(new SnapshotSender.Wanted(7, last));
    pass(SnapshotSender.PATIENCE);
    sender.run(new SnapshotSender.Heartbeat());

    assertThat(sent).as("the last part is repeated").endsWith(last, last);
  }

  @Test
  void a_part_is_sent_before_the_previous_one_is_stored() {
    sender().run(described());

    assertThat(sent).containsExactly(0L, 1L);
  }

  @Test
  void a_sender_stops_if_the_peer_has_lost_its_parts() {
    var sender = sender();
    sender.run(described());
    sender.run(new SnapshotSender.Wanted(7, 1));

    sender.run(new SnapshotSender.Wanted(6, 0));
    assertThat(sender.isAlive()).as("after an answer about another snapshot").isTrue();
    sender.run(new SnapshotSender.Wanted(7, 0));
    assertThat(sender.isAlive()).isFalse();
  }

  @Test
  void a_snapshot_is_closed_if_the_peer_stores_nothing_and_tried_again_later() {
    var sender = sender();
    sender.run(described());
    pass(SnapshotSender.PATIENCE.minusSeconds(1));
    sender.run(new SnapshotSender.Wanted(7, 1));
    pass(SnapshotSender.PATIENCE.minusSeconds(1));
    sender.run(new SnapshotSender.Heartbeat());
    assertThat(state.openSnapshots()).isEqualTo(1);

    pass(Duration.ofSeconds(1));
    sender.run(new SnapshotSender.Heartbeat());

    assertThat(state.openSnapshots()).isZero();
    assertThat(sender.isAlive()).as("keeps the replicator from starting another one").isTrue();
    pass(SnapshotSender.REST);
    sender.run(new SnapshotSender.Heartbeat());
    assertThat(sender.isAlive()).isFalse();
  }

  private void pass(Duration time) {
    nanos += time.toNanos();
  }

  private BehaviorTestKit<SnapshotSender.Command> sender() {
    return BehaviorTestKit.create(SnapshotSender.create(setup()));
  }

  private static SnapshotSender.Described described() {
    return new SnapshotSender.Described(
        ReplicaFixture.header(ReplicaFixture.SELF, 1),
        new SnapshotMeta(80, 1, 0, Membership.of(), 0),
        7);
  }

  private Replicator.Setup setup() {
    return new Replicator.Setup(
        RaftSettings.from(ConfigFactory.load().getConfig("dchat.raft")),
        ReplicaFixture.SELF,
        "http://self",
        1,
        leader.getRef(),
        ReplicaFixture.A,
        snapshots,
        message -> sent.add(((PeerMessage.InstallSnapshot) message).chunk()),
        () -> nanos);
  }
}
