package dchat.raft;

import static dchat.raft.ReplicaFixture.entry;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.raft.PeerMessage.ForwardedReply.Outcome;
import dchat.raft.log.LogEntry;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Commands that don't fit into a message between nodes. */
class LargeCommandsTest extends ReplicaTest {
  private static final String LARGEST = "x".repeat(RaftActor.MAX_COMMAND_BYTES);
  private static final LogEntry OF_AN_EARLIER_VERSION = entry(1, 3, "y".repeat(300_000));

  @Test
  void a_leader_refuses_what_it_cannot_send() {
    var replica = replica(0);
    replica.becomeLeaderWithCommit();

    var refusal = replica.propose(LARGEST + "x").expectMessageClass(RaftActor.Overloaded.class);

    assertThat(refusal.reason()).contains(Integer.toString(RaftActor.MAX_COMMAND_BYTES));
    assertThat(replica.settle().status().lastLogIndex()).isEqualTo(1);
    replica.propose(LARGEST);
    assertThat(replica.settle().status().lastLogIndex()).isEqualTo(2);
  }

  @Test
  void a_leader_refuses_it_from_a_follower() {
    var replica = replica(0);
    long term = replica.becomeLeaderWithCommit();

    byte[] command = new byte[RaftActor.MAX_COMMAND_BYTES + 1];
    replica.tell(
        new PeerMessage.ForwardedProposal(ReplicaFixture.header(A, term), 7, List.of(command)));

    assertThat(replica.expect(PeerMessage.ForwardedReply.class, A).results())
        .extracting(PeerMessage.ForwardedReply.Result::outcome)
        .containsExactly(Outcome.OVERLOADED);
  }

  @Test
  void a_follower_does_not_forward_it_and_sends_the_largest_commands_alone() {
    var replica = replica(3);
    replica.appendEntries(A, 3, 0, 0, 0);

    replica.forward(LARGEST + "x").expectMessageClass(RaftActor.Overloaded.class);
    replica.forwardAll("before", LARGEST, "after");

    for (int length : List.of(6, LARGEST.length(), 5)) {
      assertThat(replica.expect(PeerMessage.ForwardedProposal.class, A).commands())
          .extracting(command -> command.length)
          .containsExactly(length);
    }
  }

  @Test
  void a_larger_entry_that_is_already_in_the_log_arrives_in_parts() {
    List<PeerMessage.Part> parts = partsOfALeader();
    var follower = replica(3);

    parts.forEach(follower::tell);

    assertThat(parts).allMatch(part -> part.data().length <= RaftActor.MAX_COMMAND_BYTES);
    assertThat(follower.settle().status().lastLogIndex()).isEqualTo(1);
  }

  @Test
  void parts_that_do_not_belong_together_count_as_a_lost_message() {
    List<PeerMessage.Part> parts = partsOfALeader();
    var follower = replica(3);
    PeerMessage.Part second = parts.get(1);
    byte[] ofAnother = new byte[second.data().length];

    follower.tell(parts.getFirst());
    follower.tell(parts.getLast());
    follower.tell(parts.getFirst());
    follower.tell(new PeerMessage.Part(second.header(), second.offset(), ofAnother, false));
    parts.subList(2, parts.size()).forEach(follower::tell);
    assertThat(follower.settle().status().lastLogIndex()).isZero();

    parts.forEach(follower::tell);
    assertThat(follower.settle().status().lastLogIndex()).isEqualTo(1);
  }

  @Test
  void the_previous_release_gets_parts_too() {
    var replica = leaderWhosePeerLacksTheEntry(1);

    assertThat(replica.expect(PeerMessage.Part.class, A).offset()).isZero();
  }

  private ReplicaFixture leaderWhosePeerLacksTheEntry(int commandFormat) {
    var replica = replica(3, OF_AN_EARLIER_VERSION);
    long term = replica.becomeLeader();
    replica.accepted(A, term, 0, 0, commandFormat);
    replica.tell(new PeerMessage.AppendRejected(ReplicaFixture.header(A, term), 1, 0, 1));
    return replica;
  }

  /** Returns the parts as if A had sent them, because a replica ignores its own messages. */
  private List<PeerMessage.Part> partsOfALeader() {
    var leader = leaderWhosePeerLacksTheEntry(2);
    var parts = new MessageParts();
    List<PeerMessage.AppendEntries> whole = new ArrayList<>();
    while (whole.isEmpty()) {
      parts.add(leader.expect(PeerMessage.Part.class, A)).ifPresent(whole::add);
    }
    PeerMessage.AppendEntries sent = whole.getFirst();
    assertThat(sent.entries().getFirst().payload()).isEqualTo(OF_AN_EARLIER_VERSION.payload());
    return MessageParts.of(
        new PeerMessage.AppendEntries(
            ReplicaFixture.header(A, sent.term()),
            0,
            0,
            0,
            sent.entries(),
            sent.lastLogIndex(),
            0,
            0,
            "http://a",
            sent.commandFormat(),
            sent.timeMillis()));
  }
}
