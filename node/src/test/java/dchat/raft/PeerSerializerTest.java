package dchat.raft;

import static dchat.raft.ReplicaFixture.A;
import static dchat.raft.ReplicaFixture.B;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dchat.raft.cluster.NodeId;
import dchat.raft.log.EntryFormat;
import dchat.raft.log.LogEntry;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** Messages between nodes of the same version and of different versions. */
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
          PeerSerializer.FORMAT,
          4,
          Optional.of(1_700_000_000_125L));
  private static final PeerMessage.AppendAccepted ACCEPTED =
      new PeerMessage.AppendAccepted(
          ReplicaFixture.header(B, 7), 43, 42, 3, "http://b", PeerSerializer.FORMAT, 4);
  private static final PeerMessage.PreVoteRequest PRE_VOTE =
      new PeerMessage.PreVoteRequest(ReplicaFixture.header(B, 7), 8, 43, 7);

  private final PeerSerializer serializer = new PeerSerializer();
  private final RemoteTransport transport =
      new RemoteTransport(KIT.system(), new PeerConnections(KIT.system()));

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

  /** Nodes of the previous version send this format during an upgrade. */
  @Test
  void messages_of_format_2_are_read() {
    ByteBuffer bytes = inFormat2(B, 7);
    bytes.putLong(43).putLong(42).putLong(3);
    write(bytes, "http://b");
    bytes.putInt(4);

    assertThat(serializer.fromBinary(bytes.flip(), "accepted-2"))
        .isEqualTo(
            new PeerMessage.AppendAccepted(
                new PeerMessage.Header("test", B, 7, Optional.empty()),
                43,
                42,
                3,
                "http://b",
                2,
                4));

    bytes = inFormat2(A, 7);
    bytes.putLong(41).putLong(6).putLong(40).putLong(3);
    write(bytes, "a:1");
    write(bytes, "http://a");
    EntryFormat.write(ENTRIES.entries(), bytes);

    assertThat(serializer.fromBinary(bytes.flip(), "append-2"))
        .usingRecursiveComparison()
        .isEqualTo(
            new PeerMessage.AppendEntries(
                ReplicaFixture.header(A, 7),
                41,
                6,
                0,
                ENTRIES.entries(),
                0,
                40,
                3,
                "http://a",
                2,
                0,
                Optional.empty()));
  }

  private static ByteBuffer inFormat2(NodeId from, long term) {
    ByteBuffer bytes = ByteBuffer.allocate(1_000);
    write(bytes, "test");
    write(bytes, from.value());
    return bytes.putLong(term);
  }

  private static void write(ByteBuffer to, String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    to.putShort((short) bytes.length).put(bytes);
  }

  @Test
  void messages_in_cbor_fit_into_a_frame_at_their_largest_and_survive_a_round_trip() {
    var header = HistoriesTest.header(A, 7, "history", "disk");
    byte[] largest = new byte[RaftActor.MAX_COMMAND_BYTES];
    var twins = new PeerMessage.Twins(B, "b:1", "b:2", Optional.of("disk"));
    Serialization serialization = SerializationExtension.get(KIT.system());
    for (PeerMessage message :
        List.of(
            new PeerMessage.ForwardedProposal(header, 1, List.of(largest)),
            new PeerMessage.Part(header, 3, largest, true),
            new PeerMessage.SnapshotChunkStored(header, 1, 2, Optional.empty()),
            new PeerMessage.SnapshotChunkStored(header, 1, 2, Optional.of(new byte[0])),
            new PeerMessage.SnapshotChunkStored(header, 1, 2, Optional.of(new byte[64 << 10])),
            new PeerMessage.PreVoteReply(header, 8, true),
            new PeerMessage.PreVoteReply(
                header,
                -1,
                false,
                Optional.empty(),
                Optional.of(5L),
                Optional.of(900L),
                Optional.of(7L),
                Optional.of(Map.of("DISK", 3L, "LINK", 1L << 40))),
            new PeerMessage.PreVoteReply(header, 0, false, Optional.of(twins)))) {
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

  @Test
  void a_peer_receives_frames_once_it_has_announced_support() {
    assertThat(transport.framed(B, ENTRIES)).isSameAs(ENTRIES);

    transport.heard(ACCEPTED);

    assertThat(transport.framed(B, ENTRIES)).isEqualTo(new PeerSerializer.Frame(ENTRIES));
    assertThat(transport.framed(A, ENTRIES)).as("a message to another peer").isSameAs(ENTRIES);
    assertThat(transport.framed(B, PRE_VOTE))
        .as("a message type without frames")
        .isSameAs(PRE_VOTE);
  }

  @Test
  void a_peer_of_an_older_version_receives_no_frames() {
    transport.heard(ACCEPTED);
    transport.heard(
        new PeerMessage.AppendAccepted(ReplicaFixture.header(B, 7), 43, 42, 3, "http://b", 0, 0));

    assertThat(transport.framed(B, ENTRIES)).isSameAs(ENTRIES);
  }

  @Test
  void a_ping_is_no_sign_of_a_downgrade() {
    transport.heard(ACCEPTED);
    transport.heard(new PeerMessage.PreVoteRequest(ReplicaFixture.header(B, 7), -1, 0, 0));

    assertThat(transport.framed(B, ENTRIES)).isEqualTo(new PeerSerializer.Frame(ENTRIES));
  }

  @Test
  void a_peer_without_a_leader_may_have_been_downgraded_and_receives_no_frames() {
    transport.heard(ACCEPTED);
    transport.heard(PRE_VOTE);

    assertThat(transport.framed(B, ENTRIES)).isSameAs(ENTRIES);
  }
}
