package dchat.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import dchat.raft.cluster.Member;
import dchat.raft.cluster.NodeId;
import dchat.raft.log.LogEntry;
import dchat.raft.log.RaftLog;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.zip.GZIPOutputStream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.remote.artery.tcp.TcpFraming;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.serialization.Serializers;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With a node's settings, Pekko refuses what is too large, and passes Raft's largest messages. */
@Tag("gate")
class FrameLimitsTest {
  private static final int FRAME_BYTES = 256 << 10;
  private static final NodeId A = new NodeId("a");
  private static final PeerMessage.Header HEADER = HistoriesTest.header(A, 7, "history", "disk");
  private static final ActorTestKit SENDER = kit();
  private static final ActorTestKit RECEIVER = kit();

  @AfterAll
  static void shutDown() {
    SENDER.shutdownTestKit();
    RECEIVER.shutdownTestKit();
  }

  @Test
  void the_largest_entry_and_the_largest_snapshot_chunk_arrive() {
    byte[] largest = new byte[RaftActor.MAX_COMMAND_BYTES];
    new Random(1).nextBytes(largest);
    var entry = new LogEntry(1, 7, 0, LogEntry.Kind.COMMAND, largest);
    var log = new RaftLog(ReplicaFixture.membershipOf(A));
    LongStream.rangeClosed(1, 1_000).forEach(i -> log.append(List.of(ReplicaFixture.entry(i, i))));
    TestProbe<PeerMessage> received = RECEIVER.createTestProbe();
    RECEIVER.spawn(
        Behaviors.monitor(PeerMessage.class, received.ref(), Behaviors.ignore()),
        RemoteTransport.ACTOR_NAME);
    var connections = new PeerConnections(SENDER.system());
    var transport = new RemoteTransport(SENDER.system(), connections);
    Member peer = Member.voter(new NodeId("b"), RemoteKit.addressOf(RECEIVER));

    // A chunk exceeds its usual size only for a single row, which has come in one command.
    for (PeerMessage message :
        List.of(
            new PeerMessage.AppendEntries(
                HEADER, 0, 0, 0, List.of(entry), 1, 0, 0, "http://a", 16, Optional.empty()),
            new PeerMessage.ForwardedProposal(HEADER, 1, List.of(largest)),
            new PeerMessage.InstallSnapshot(
                HEADER, log.describe(1_000), 1, 2, largest, true, "http://a"))) {
      // The receiver never responds, and a silent peer's connection would be closed.
      connections.heard(peer.raftAddress());
      transport.send(peer, message);
      assertThat(received.receiveMessage(Duration.ofSeconds(30)))
          .usingRecursiveComparison()
          .isEqualTo(message);
    }
  }

  /** Artery's streams are for control messages, for ordinary ones and for large ones. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void a_connection_that_announces_a_larger_frame_is_closed(int stream) throws IOException {
    String port = RemoteKit.addressOf(RECEIVER).split(":")[1];
    try (var socket = new Socket("127.0.0.1", Integer.parseInt(port))) {
      socket.setSoTimeout(30_000);
      socket
          .getOutputStream()
          .write(
              TcpFraming.encodeConnectionHeader(TcpFraming.DefaultMagic(), stream)
                  .concat(TcpFraming.encodeFrameHeader(FRAME_BYTES + 1))
                  .toArray());

      assertThat(isClosed(socket)).isTrue();
    }
  }

  private static boolean isClosed(Socket socket) throws IOException {
    try {
      return socket.getInputStream().read() < 0;
    } catch (SocketException _) {
      return true;
    }
  }

  /** Nodes compress nothing, but Pekko unpacks whatever begins like gzip. */
  @Test
  void a_compressed_message_cannot_grow_beyond_a_frame() throws IOException {
    assertThat(readCompressed(FRAME_BYTES / 2)).isInstanceOf(PeerMessage.Part.class);
    assertThatThrownBy(() -> readCompressed(FRAME_BYTES))
        .hasMessageContaining("max-decompressed-size");
  }

  private static Object readCompressed(int bytes) throws IOException {
    var serialization = SerializationExtension.get(RECEIVER.system());
    var part = new PeerMessage.Part(HEADER, 0, new byte[bytes], true);
    var serializer = serialization.findSerializerFor(part);
    var compressed = new ByteArrayOutputStream();
    try (var gzip = new GZIPOutputStream(compressed)) {
      gzip.write(serializer.toBinary(part));
    }
    return serialization
        .deserialize(
            compressed.toByteArray(),
            serializer.identifier(),
            Serializers.manifestFor(serializer, part))
        .get();
  }

  private static ActorTestKit kit() {
    return ActorTestKit.create(
        "dchat",
        ConfigFactory.parseString(
                "pekko.remote.artery.canonical { hostname = 127.0.0.1, port = 0 }")
            .withFallback(ConfigFactory.parseResources("dchat-node.conf"))
            .withFallback(ConfigFactory.defaultReferenceUnresolved())
            .resolve());
  }
}
