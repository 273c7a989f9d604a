package dchat.raft;

import static dchat.raft.ReplicaFixture.A;
import static dchat.raft.ReplicaFixture.B;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dchat.raft.log.LogEntry;
import dchat.raft.log.RaftLog;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** Messages between nodes. */
class PeerSerializerTest {
  private static final ActorTestKit KIT = ActorTestKit.create();

  private static final PeerMessage.AppendEntries ENTRIES =
      new PeerMessage.AppendEntries(
          ReplicaFixture.header(A, 7),
          41,
          6,
          5,
          List.of(
              new LogEntry(42, 6, 1_700_000_000_123L, LogEntry.Kind.COMMAND, new byte[] {0, -1}),
              new LogEntry(43, 7, 1_700_000_000_124L, LogEntry.Kind.NO_OP, new byte[0])),
          43,
          40,
          3,
          "http://grüße",
          4,
          Optional.of(1_700_000_000_125L));
  private static final PeerMessage.AppendAccepted ACCEPTED =
      new PeerMessage.AppendAccepted(ReplicaFixture.header(B, 7), 43, 42, 3, "http://b", 4);

  private final PeerSerializer serializer = new PeerSerializer();

  @AfterAll
  static void shutDown() {
    KIT.shutdownTestKit();
  }

  @Test
  void each_message_survives_a_round_trip() {
    for (PeerMessage message :
        List.of(
            ENTRIES, ACCEPTED, new PeerMessage.CommitAdvanced(ReplicaFixture.header(A, 7), 43))) {
      var frame = new PeerSerializer.Frame(message);
      assertThat(serializer.fromBinary(serializer.toBinary(frame), serializer.manifest(frame)))
          .usingRecursiveComparison()
          .isEqualTo(message);
    }
  }

  @Test
  void messages_in_cbor_fit_into_a_frame_at_their_largest_and_survive_a_round_trip() {
    var header = HistoriesTest.header(A, 7, "history", "disk");
    byte[] largest = new byte[RaftActor.MAX_COMMAND_BYTES];
    var twins = new PeerMessage.Twins(B, "b:1", "b:2", Optional.of("disk"));
    var log = new RaftLog(ReplicaFixture.membershipOf(A, B));
    LongStream.rangeClosed(1, 1_000).forEach(i -> log.append(List.of(ReplicaFixture.entry(i, i))));
    Serialization serialization = SerializationExtension.get(KIT.system());
    for (PeerMessage message :
        List.of(
            new PeerMessage.ForwardedProposal(header, 1, List.of(largest)),
            new PeerMessage.Part(header, 3, largest, true),
            new PeerMessage.InstallSnapshot(
                header, log.describe(1_000), 1, 2, new byte[128 << 10], true, "http://a"),
            new PeerMessage.SnapshotChunkStored(header, 1, 2, Optional.empty()),
            new PeerMessage.SnapshotChunkStored(header, 1, 2, Optional.of(new byte[0])),
            new PeerMessage.SnapshotChunkStored(header, 1, 2, Optional.of(new byte[64 << 10])),
            new PeerMessage.PreVoteReply(header, 8, true),
            new PeerMessage.Ping(header, -1, 5),
            new PeerMessage.Pong(header, -1, 5, 900, 7, Optional.empty()),
            new PeerMessage.Pong(
                header, -1, 5, 900, 7, Optional.of(Map.of("DISK", 3L, "LINK", 1L << 40))),
            new PeerMessage.TwinsFound(header, twins))) {
      byte[] bytes = serialization.serialize(message).get();

      assertThat(bytes.length).isLessThan(250 * 1024);
      assertThat(serialization.deserialize(bytes, message.getClass()).get())
          .usingRecursiveComparison()
          .withEqualsForType(Arrays::equals, byte[].class)
          .isEqualTo(message);
    }
  }

  @Test
  void a_changed_bit_is_noticed() {
    var frame = new PeerSerializer.Frame(ENTRIES);
    byte[] damaged = serializer.toBinary(frame);
    damaged[damaged.length / 2] ^= 1;

    assertThatThrownBy(() -> serializer.fromBinary(damaged, serializer.manifest(frame)))
        .isInstanceOf(RuntimeException.class);
  }

  @Test
  void a_truncated_message_is_refused() {
    var frame = new PeerSerializer.Frame(ENTRIES);
    byte[] whole = serializer.toBinary(frame);
    for (int length = 0; length < whole.length; length++) {
      byte[] part = Arrays.copyOf(whole, length);
      assertThatThrownBy(() -> serializer.fromBinary(part, serializer.manifest(frame)))
          .isInstanceOf(RuntimeException.class);
    }
  }
}
