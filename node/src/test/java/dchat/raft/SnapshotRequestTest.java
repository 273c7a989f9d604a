package dchat.raft;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dchat.chat.ChatFixture;
import dchat.chat.People;
import dchat.chat.command.FileCommand.AddFile;
import dchat.chat.command.FileCommand.AddFilePart;
import dchat.chat.command.FileCommand.ChecksumFiles;
import dchat.chat.command.SessionRef;
import dchat.chat.command.SharedFile;
import dchat.raft.PeerMessage.InstallSnapshot;
import dchat.raft.cluster.Membership;
import dchat.raft.log.SnapshotMeta;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import org.apache.pekko.actor.testkit.typed.javadsl.BehaviorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The snapshot of a chat with files pauses until its receiver has requested what it lacks. */
class SnapshotRequestTest {
  private final Deque<InstallSnapshot> line = new ArrayDeque<>();
  private long nanos = 1;

  @TempDir Path folder;
  private ChatFixture leader;
  private ChatFixture follower;
  private SnapshotSource source;
  private SnapshotReceiver receiver;
  private BehaviorTestKit<SnapshotSender.Command> sender;

  @BeforeEach
  void sendTablesAndLoseTheRequest() {
    leader = new ChatFixture(folder.resolve("leader"));
    follower = new ChatFixture(folder.resolve("follower"));
    SessionRef ann = new People(leader).join("ann");
    leader.commit(
        new ChecksumFiles(),
        new AddFile(ann, new SharedFile("f1", "a.txt", "text/plain", 3, 0, 0)),
        new AddFilePart(ann, "f1", 0, new byte[3]));
    source = new SnapshotSource(leader.chat);
    receiver = new SnapshotReceiver(follower.chat);
    sender = BehaviorTestKit.create(SnapshotSender.create(setup()));
    var meta = new SnapshotMeta(leader.chat.lastAppliedIndex(), 1, 0, Membership.of(), 0);
    sender.run(new SnapshotSender.Described(ReplicaFixture.header(ReplicaFixture.A, 1), meta, 7));

    SnapshotSender.Wanted answer = deliver();
    while (answer.request().isEmpty()) {
      sender.run(answer);
      answer = deliver();
    }
    assertThat(line).isEmpty();
  }

  @AfterEach
  void close() {
    leader.close();
    follower.close();
  }

  private SnapshotSender.Wanted deliver() {
    InstallSnapshot chunk = line.remove();
    assertThat(chunk.last()).isFalse();
    return new SnapshotSender.Wanted(7, receiver.store(chunk), receiver.requestAfter(chunk));
  }

  @Test
  void a_lost_request_is_repeated() throws Exception {
    nanos += SnapshotSender.PATIENCE.toNanos() / 2;
    sender.run(new SnapshotSender.Heartbeat());
    SnapshotSender.Wanted answer = deliver();
    sender.run(answer);
    sender.run(answer);

    assertThat(line).singleElement().matches(InstallSnapshot::last);
    receiver.store(line.element());
    receiver.install(line.element().meta());
    assertThat(follower.stateHash()).isEqualTo(leader.stateHash());
  }

  @Test
  void a_snapshot_is_closed_if_no_request_arrives() {
    try (var second = source.open().orElseThrow()) {
      assertThat(source.open()).as("a third one beside %s", second.position()).isEmpty();

      nanos += SnapshotSender.PATIENCE.toNanos();
      sender.run(new SnapshotSender.Heartbeat());

      assertThat(source.open()).hasValueSatisfying(StateMachine.SnapshotReader::close);
    }
  }

  private Replicator.Setup setup() {
    return new Replicator.Setup(
        RaftSettings.from(ConfigFactory.load().getConfig("dchat.raft")),
        ReplicaFixture.SELF,
        "http://self",
        1,
        TestInbox.<RaftActor.Command>create().getRef(),
        ReplicaFixture.A,
        source,
        message -> line.add((InstallSnapshot) message),
        () -> nanos);
  }
}
