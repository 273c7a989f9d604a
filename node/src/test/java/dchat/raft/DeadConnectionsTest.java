package dchat.raft;

import static dchat.raft.ReplicaFixture.A;
import static dchat.raft.ReplicaFixture.SELF;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.raft.cluster.Member;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** A dead connection to a peer is replaced, and a slow or full one isn't. All times are virtual. */
class DeadConnectionsTest {
  private static final ActorTestKit KIT = ActorTestKit.create();
  private static final Member PEER = Member.voter(A, "a:1");
  private static final int STEPS_PER_SECOND = 10;
  private static final long STEP_NANOS = Duration.ofSeconds(1).toNanos() / STEPS_PER_SECOND;
  private static final int SMALL = 100;
  private static final int FAST = 100_000_000;
  private static final byte[] FILE_PART = new byte[128 * 1024];

  @AfterAll
  static void shutDown() {
    KIT.shutdownTestKit();
  }

  @Test
  void a_dead_connection_is_replaced_although_the_peers_messages_arrive() {
    var nodes = new TwoNodes(FAST, FAST);
    nodes.run(3);
    nodes.forward(FILE_PART);
    nodes.run(3);

    nodes.out.isDead = true;
    nodes.run(60);

    assertThat(nodes.replacedAtSeconds).containsExactly(11L);
  }

  @Test
  void a_connection_that_dies_during_an_upload_is_replaced_although_the_upload_goes_on() {
    var nodes = new TwoNodes(FAST, FAST);
    nodes.run(3);

    nodes.out.isDead = true;
    for (int second = 0; second < 60; second++) {
      nodes.forward(FILE_PART);
      nodes.run(1);
    }

    assertThat(nodes.replacedAtSeconds).containsExactly(25L);
  }

  @Test
  void a_new_connection_has_longer_to_open() {
    var nodes = new TwoNodes(0, FAST);

    nodes.run(60);

    assertThat(nodes.replacedAtSeconds).containsExactly(10L, 30L, 50L);
  }

  @Test
  void queues_in_either_direction_do_not_make_a_thin_link_look_dead() {
    for (int seed = 1; seed <= 100; seed++) {
      var random = new Random(seed);
      // A single message that takes two seconds to arrive counts as silence.
      int inbound = 40_000 << random.nextInt(5);
      var nodes = new TwoNodes(8_000 << random.nextInt(6), inbound);
      for (int burst = 0; burst < 5; burst++) {
        nodes.run(random.nextInt(1, 40));
        for (int i = random.nextInt(6); i > 0; i--) {
          nodes.forward(new byte[1 + random.nextInt(RaftActor.MAX_COMMAND_BYTES)]);
        }
        for (int i = random.nextInt(30); i > 0; i--) {
          nodes.in.add(new PeerMessage.CommitAdvanced(ReplicaFixture.header(A, 1), 0), 32 * 1024);
        }
      }
      nodes.run(200);
      assertThat(nodes.replacedAtSeconds).as("seed " + seed).isEmpty();
    }
  }

  /** One direction between two nodes. */
  private static final class Connection {
    private record Queued(PeerMessage message, long endsAtByte) {}

    private final Deque<Queued> queue = new ArrayDeque<>();
    private final int bytesPerSecond;
    private long added;
    private long delivered;
    private boolean isDead;

    Connection(int bytesPerSecond) {
      this.bytesPerSecond = bytesPerSecond;
    }

    void add(PeerMessage message, int bytes) {
      added += bytes;
      queue.add(new Queued(message, added));
    }

    void step(Consumer<PeerMessage> receiver) {
      if (isDead) {
        queue.clear();
      }
      delivered = Math.min(added, delivered + bytesPerSecond / STEPS_PER_SECOND);
      while (!queue.isEmpty() && queue.peek().endsAtByte() <= delivered) {
        receiver.accept(queue.remove().message());
      }
    }
  }

  /** This node's real transport, and a peer that pings and answers as real ones do. */
  private static final class TwoNodes {
    private final Connection out;
    private final Connection in;
    private final List<Long> replacedAtSeconds = new ArrayList<>();
    private final RemoteTransport transport;
    private long steps;

    TwoNodes(int outBytesPerSecond, int inBytesPerSecond) {
      out = new Connection(outBytesPerSecond);
      in = new Connection(inBytesPerSecond);
      var connections = new PeerConnections(KIT.system(), () -> steps * STEP_NANOS, to -> renew());
      transport = new RemoteTransport(KIT.system(), connections);
    }

    private void renew() {
      replacedAtSeconds.add(steps / STEPS_PER_SECOND);
      out.isDead = false;
      out.queue.clear();
    }

    void forward(byte[] command) {
      var header = ReplicaFixture.header(SELF, 1);
      send(new PeerMessage.ForwardedProposal(header, 1, List.of(command)), command.length);
    }

    private void send(PeerMessage message, int bytes) {
      transport.send(PEER, message);
      out.add(message, bytes);
    }

    void run(int seconds) {
      for (int i = 0; i < seconds * STEPS_PER_SECOND; i++, steps++) {
        if (steps % STEPS_PER_SECOND == 0) {
          send(new PeerMessage.Ping(ReplicaFixture.header(SELF, 1), steps, 0), SMALL);
          in.add(new PeerMessage.Ping(ReplicaFixture.header(A, 1), steps, 0), SMALL);
        }
        out.step(this::answer);
        in.step(transport::heard);
      }
    }

    private void answer(PeerMessage message) {
      var header = ReplicaFixture.header(A, 1);
      in.add(
          message instanceof PeerMessage.Ping ping
              ? new PeerMessage.Pong(header, ping.sentNanos(), 0, 0, 0, Optional.empty())
              : new PeerMessage.ForwardedReply(header, 1, List.of()),
          SMALL);
    }
  }
}
