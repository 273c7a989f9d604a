package dchat.raft;

import static dchat.raft.ReplicaFixture.A;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.raft.PeerMessage.Ping;
import dchat.raft.PeerMessage.Pong;
import dchat.raft.PeerMessage.PreVoteReply;
import dchat.raft.PeerMessage.PreVoteRequest;
import dchat.raft.PeerMessage.Twins;
import dchat.raft.PeerMessage.TwinsFound;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.serialization.SerializationExtension;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** COMPAT(0.12.0): pings between old and new nodes. */
class Pings0120Test {
  private static final ActorTestKit KIT = ActorTestKit.create();
  private static final PeerMessage.Header HEADER = ReplicaFixture.header(A, 3);
  private static final Ping PING = new Ping(HEADER, 7, 5);

  private final Pings0120 sender = new Pings0120();
  private final Pings0120 receiver = new Pings0120();

  @AfterAll
  static void shutDown() {
    KIT.shutdownTestKit();
  }

  @Test
  void an_unknown_peer_gets_pre_votes_that_lose_nothing() {
    var serialization = SerializationExtension.get(KIT.system());
    for (PeerMessage message :
        List.of(
            PING,
            new Ping(HEADER, -7, 5),
            new Pong(HEADER, -7, 5, 900, 8, Optional.empty()),
            new Pong(HEADER, 7, 5, 900, 8, Optional.of(Map.of("DISK", 3L))),
            new TwinsFound(HEADER, new Twins(A, "a:1", "a:2", Optional.of("disk"))),
            new PreVoteRequest(HEADER, 4, 9, 1),
            new PreVoteReply(HEADER, 4, true))) {
      PeerMessage sent = sender.outgoing(A, message);
      byte[] bytes = serialization.serialize(sent).get();

      assertThat(sent).isInstanceOfAny(PreVoteRequest.class, PreVoteReply.class);
      assertThat(receiver.incoming(serialization.deserialize(bytes, sent.getClass()).get()))
          .isEqualTo(message);
    }
  }

  @Test
  void a_peer_gets_the_new_form_only_while_its_pings_show_that_it_reads_it() {
    receiver.incoming(sender.outgoing(A, PING));
    assertThat(receiver.outgoing(A, PING)).isEqualTo(PING);

    receiver.incoming(new PreVoteRequest(HEADER, Long.MIN_VALUE, 5, 0));
    assertThat(receiver.outgoing(A, PING)).isInstanceOf(PreVoteRequest.class);

    receiver.incoming(PING);
    assertThat(receiver.outgoing(A, PING)).isEqualTo(PING);
  }
}
