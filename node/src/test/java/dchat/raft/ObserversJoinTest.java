package dchat.raft;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dchat.chat.ChatListener;
import dchat.chat.ChatStateMachine;
import dchat.chat.command.ChatCommand;
import dchat.raft.cluster.Membership;
import dchat.raft.cluster.NodeId;
import dchat.raft.log.LogEntry;
import dchat.raft.log.SnapshotMeta;
import dchat.storage.NewData;
import dchat.storage.NodeData;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Eight observers join at once, and all of them need the whole chat. Prints how long the leader
 * takes to store a message, before and meanwhile. The leader's tables and its actors for this are
 * real; the observers confirm everything at once.
 */
@Tag("benchmark")
@Tag("extended")
@Tag("load")
class ObserversJoinTest {
  private static final boolean BENCHMARK = Boolean.getBoolean("dchat.benchmark");
  private static final int OBSERVERS = 8;
  private static final int MESSAGES =
      Integer.getInteger("dchat.observers.messages", BENCHMARK ? 20_000 : 2_000);
  private static final int MEASURED = BENCHMARK ? 300 : 10;
  private static final Duration PAUSE = Duration.ofMillis(BENCHMARK ? 20 : 0);

  private final ActorTestKit kit = ActorTestKit.create(ConfigFactory.load());
  private final RaftSettings settings =
      RaftSettings.from(ConfigFactory.load().getConfig("dchat.raft"));
  private final TestProbe<RaftActor.Command> reports = kit.createTestProbe();
  private final AtomicInteger parts = new AtomicInteger();
  private final Set<NodeId> finished = ConcurrentHashMap.newKeySet();

  @TempDir Path folder;

  @AfterEach
  void end() {
    kit.shutdownTestKit();
  }

  @Test
  void messages_are_stored_while_eight_observers_join() {
    try (NodeData data = NewData.in(folder);
        var chat =
            new ChatStateMachine(
                data.chat().writer(), data.chat().snapshots(), ChatListener.all())) {
      for (int from = 1; from < MESSAGES; from += 1_000) {
        chat.apply(IntStream.range(from, from + 1_000).mapToObj(ObserversJoinTest::entry).toList());
      }
      ActorRef<Applier.Command> applier =
          kit.spawn(
              Applier.create(chat, settings, System::nanoTime, new RecordingMeter(), reports.ref()),
              "applier");
      reports.expectMessageClass(Applier.StateOpened.class);
      measure(applier, chat);
      long[] usual = measure(applier, chat);

      SnapshotSource snapshots = new SnapshotSource(chat);
      for (int i = 0; i < OBSERVERS; i++) {
        kit.spawn(leaderOf(new NodeId("observer" + i), snapshots));
      }
      reports.awaitAssert(() -> assertThat(parts).hasPositiveValue());
      long[] meanwhile = measure(applier, chat);
      reports.awaitAssert(
          Duration.ofMinutes(2),
          () -> assertThat(finished).as("observers with a whole snapshot").hasSize(OBSERVERS));

      System.out.printf(
          "storing a message takes %d us (1 of 100: %d us), with %d observers joining %d us (%d"
              + " us); they got %d parts%n",
          usual[MEASURED / 2],
          usual[MEASURED * 99 / 100],
          OBSERVERS,
          meanwhile[MEASURED / 2],
          meanwhile[MEASURED * 99 / 100],
          parts.get());
    }
  }

  private long[] measure(ActorRef<Applier.Command> applier, ChatStateMachine chat) {
    long[] micros = new long[MEASURED];
    for (int i = 0; i < MEASURED; i++) {
      LockSupport.parkNanos(PAUSE.toNanos());
      int index = (int) chat.lastAppliedIndex() + 1;
      long began = System.nanoTime();
      applier.tell(new Applier.Apply(List.of(entry(index)), List.of()));
      reports.expectMessageClass(Applier.Applied.class, Duration.ofSeconds(30));
      micros[i] = (System.nanoTime() - began) / 1_000;
    }
    Arrays.sort(micros);
    return micros;
  }

  /** Plays the leader's part for one observer that needs a snapshot again and again. */
  private Behavior<RaftActor.Command> leaderOf(NodeId observer, SnapshotSource snapshots) {
    return Behaviors.setup(
        context -> {
          var replicator = new AtomicReference<ActorRef<Replicator.Command>>();
          replicator.set(
              context.spawn(
                  Replicator.create(
                      new Replicator.Setup(
                          settings,
                          ReplicaFixture.SELF,
                          "http://self",
                          1,
                          context.getSelf(),
                          observer,
                          snapshots,
                          message -> confirm(observer, message, replicator.get()),
                          System::nanoTime)),
                  "replicator"));
          context
              .getSystem()
              .scheduler()
              .scheduleWithFixedDelay(
                  Duration.ZERO,
                  settings.heartbeatInterval(),
                  () -> replicator.get().tell(new Replicator.SendSnapshot(true)),
                  context.getExecutionContext());
          return Behaviors.receive(RaftActor.Command.class)
              .onMessage(
                  Replicator.DescribeSnapshot.class,
                  request -> {
                    var meta = new SnapshotMeta(request.index(), 1, 0, Membership.of(), 0);
                    request
                        .replyTo()
                        .tell(
                            new SnapshotSender.Described(
                                ReplicaFixture.header(ReplicaFixture.SELF, 1), meta, 1));
                    return Behaviors.same();
                  })
              .build();
        });
  }

  private void confirm(
      NodeId observer, PeerMessage message, ActorRef<Replicator.Command> replicator) {
    if (message instanceof PeerMessage.InstallSnapshot part) {
      parts.incrementAndGet();
      if (part.last()) {
        finished.add(observer);
      }
      replicator.tell(
          part.last()
              ? new Replicator.StopSnapshot()
              : new Replicator.ChunkStored(part.snapshotId(), part.chunk() + 1, Optional.empty()));
    }
  }

  private static LogEntry entry(int index) {
    var command = new ChatCommand.Chat("m" + index, "ann", "message " + index, "general");
    return new LogEntry(
        index, 1, 1_700_000_000_000L + index, LogEntry.Kind.COMMAND, command.encoded());
  }
}
