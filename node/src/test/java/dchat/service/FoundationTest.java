package dchat.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dchat.chat.ChatView;
import dchat.chat.account.Accounts;
import dchat.chat.command.ChatCommand.RoomAdd;
import dchat.chat.command.ChatResult.Accepted;
import dchat.chat.command.CommandCodec;
import dchat.chat.command.LogCommand;
import dchat.chat.command.ModerationCommand.FoundPolicy;
import dchat.chat.moderation.Moderation;
import dchat.presence.Presence;
import dchat.raft.RaftActor;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** No command of a new chat gets into the log before its policy. */
class FoundationTest {
  private static final ActorTestKit KIT = ActorTestKit.create(ConfigFactory.empty());
  private static final Duration DEADLINE = Duration.ofSeconds(60);
  private static final LogCommand POLICY = new FoundPolicy(Map.of());
  private static final LogCommand ROOM = new RoomAdd("1", "ann", "Build");
  private static final RaftActor.ProposeReply COMMITTED =
      new RaftActor.Committed(2, CommandCodec.encode(new Accepted(2, false)));

  private final TestProbe<RaftActor.Command> raft = KIT.createTestProbe();
  private volatile Optional<LogCommand> foundation = Optional.of(POLICY);
  private final Consensus consensus =
      new Consensus(
          KIT.system(),
          raft.ref(),
          () -> {
            throw new AssertionError();
          },
          () -> 0,
          DEADLINE,
          DEADLINE,
          () -> foundation,
          new MentionResolver(
              () ->
                  new ChatView(
                      0, 0, Map.of(), new Moderation(Optional.empty(), Map.of(), Map.of())),
              new Accounts(),
              new Presence(InstantSource.system())));

  @AfterAll
  static void stop() {
    KIT.shutdownTestKit();
  }

  private void answer(LogCommand expected, RaftActor.ProposeReply reply) {
    var propose = raft.expectMessageClass(RaftActor.Propose.class, DEADLINE);
    assertThat(LogCommand.decode(propose.command())).isEqualTo(expected);
    propose.replyTo().tell(reply);
  }

  @Test
  void the_policy_comes_first_until_the_chat_has_it() {
    consensus.submit(ROOM, true);
    answer(POLICY, COMMITTED);
    answer(ROOM, COMMITTED);

    foundation = Optional.empty();
    consensus.submit(ROOM, true);
    answer(ROOM, COMMITTED);
  }

  /** A leader may be elected a moment later. */
  @Test
  void commands_are_not_proposed_if_the_policy_found_no_leader() {
    var outcomes = consensus.submitAll(List.of(ROOM, ROOM), true);
    answer(POLICY, new RaftActor.NotLeader(Optional.empty()));

    assertThat(outcomes.toCompletableFuture())
        .succeedsWithin(DEADLINE)
        .isEqualTo(
            List.of(
                new Outcome.NotLeader(Optional.empty()), new Outcome.NotLeader(Optional.empty())));
  }

  @Test
  void an_old_chat_goes_on_without_a_policy_during_its_upgrade() {
    consensus.submit(ROOM, true);
    answer(POLICY, new RaftActor.UpgradeUnderWay("waiting for node2"));
    answer(ROOM, COMMITTED);
  }
}
