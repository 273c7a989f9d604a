package dchat.node.join;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import dchat.http.api.AdminToken;
import dchat.node.StopReason;
import dchat.node.join.FakeNode.Answer;
import dchat.process.Await;
import dchat.raft.cluster.JoinPosition;
import dchat.raft.cluster.Member;
import dchat.raft.cluster.Membership;
import dchat.raft.cluster.NodeId;
import dchat.raft.cluster.RaftStatus;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.LoggingTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

@Tag("gate")
class JoinRequestTest {
  private static final ActorTestKit KIT = ActorTestKit.create();
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final NodeId ID = new NodeId("node3");
  private static final Member SELF =
      new Member(ID, "127.0.0.1:10003", Optional.of("http://me"), Member.Suffrage.LEARNER);
  private static final Answer DONE = Answer.json(200, "{\"status\":\"ok\"}");

  private final AtomicReference<RaftStatus> status =
      new AtomicReference<>(status(RaftStatus.Role.FOLLOWER, 0, Membership.of(voter()), false));
  private Member self = SELF;
  private final AtomicInteger clients = new AtomicInteger();
  private final TestProbe<JoinRequest.Refused> refused = KIT.createTestProbe();

  /** Tests usually log nothing, but one of these expects a warning. */
  @BeforeAll
  static void enableWarnings() {
    ((Logger) LoggerFactory.getLogger(JoinRequest.class)).setLevel(Level.WARN);
  }

  @AfterAll
  static void stop() {
    KIT.shutdownTestKit();
  }

  @Test
  void it_follows_redirects_and_retries_until_the_node_is_admitted() throws Exception {
    try (FakeNode leader =
            new FakeNode(
                Answer.problem(409, "change-under-way", "another change is under way"),
                Answer.problem(504, "outcome-unknown", "no response"),
                DONE);
        FakeNode follower =
            new FakeNode(
                new Answer(302, Map.of(), "{\"status\":\"not_leader\",\"leader\":null}"),
                new Answer(302, Map.of("Location", leader.url() + "/v1/cluster/members/x"), ""))) {
      assertEnds(ask(follower.url()));

      assertThat(leader.requests)
          .hasSize(3)
          .containsOnly(
              "PUT /v1/cluster/members/node3"
                  + " {\"raft\":\"127.0.0.1:10003\",\"http\":\"http://me\",\"withoutData\":true}");
      assertThat(follower.requests).hasSize(4);
    }
  }

  @Test
  void a_node_with_entries_does_not_claim_to_have_none() throws Exception {
    status.set(status(RaftStatus.Role.FOLLOWER, 4, Membership.of(voter()), false));
    try (FakeNode node = new FakeNode(DONE)) {
      assertEnds(ask(node.url()));
      assertThat(node.requests).singleElement().asString().contains("\"withoutData\":false");
    }
  }

  @Test
  void an_observer_that_waits_for_its_snapshot_says_only_once_that_it_has_no_data()
      throws Exception {
    self = SELF.with(Member.Suffrage.OBSERVER);
    try (FakeNode node = new FakeNode(DONE)) {
      ActorRef<JoinRequest.Command> request = ask(node.url());
      Await.until("it asks again", TIMEOUT, () -> node.requests.size() > 1);
      KIT.stop(request, TIMEOUT);

      assertThat(node.requests.get(0)).contains("\"withoutData\":true");
      assertThat(node.requests.get(1)).contains("\"withoutData\":false");
    }
  }

  @Test
  void a_member_or_removed_node_sends_no_request() throws Exception {
    try (FakeNode node = new FakeNode(DONE)) {
      status.set(status(RaftStatus.Role.FOLLOWER, 41, Membership.of(voter(), SELF), false));
      assertEnds(ask(node.url()));
      status.set(status(RaftStatus.Role.FOLLOWER, 50, Membership.of(voter()), true));
      assertEnds(ask(node.url()));
      assertThat(node.requests).isEmpty();
    }
  }

  @Test
  void a_node_that_replays_its_former_membership_sends_a_request() throws Exception {
    status.set(status(RaftStatus.Role.FOLLOWER, 40, Membership.of(voter(), SELF), false));
    try (FakeNode node = new FakeNode(DONE)) {
      assertEnds(ask(node.url()));
      assertThat(node.requests).hasSize(1);
    }
  }

  @Test
  void on_the_same_machine_it_sends_each_node_the_token_from_its_data_folder(
      @TempDir Path followers, @TempDir Path leaders) throws Exception {
    AdminToken followersToken = AdminToken.keptIn(followers);
    AdminToken leadersToken = AdminToken.keptIn(leaders);
    try (FakeNode leader = new FakeNode(Answer.tokenIn(leadersToken.file().orElseThrow()), DONE);
        FakeNode follower =
            new FakeNode(
                Answer.tokenIn(followersToken.file().orElseThrow()),
                new Answer(302, Map.of("Location", leader.url() + "/v1/cluster/members/x"), ""))) {
      assertEnds(ask(follower.url()));
      assertThat(follower.authorizations).containsExactly("", "Bearer " + followersToken.text());
      assertThat(leader.authorizations).containsExactly("", "Bearer " + leadersToken.text());
    }
  }

  @Test
  void if_only_an_operator_can_add_the_node_it_logs_the_command_and_waits() throws Exception {
    try (FakeNode node =
        new FakeNode(Answer.problem(401, "admin-token-required", "not from there"), DONE)) {
      LoggingTestKit.warn("./dchat cluster add node3 --raft 127.0.0.1:10003")
          .expect(
              KIT.system(),
              () -> {
                assertEnds(ask(node.url()));
                return true;
              });
    }
  }

  @Test
  void a_permanent_refusal_is_reported_once() throws Exception {
    try (FakeNode node = new FakeNode(Answer.problem(409, "member-exists", "node3 is there"))) {
      assertEnds(ask(node.url()));
      assertThat(refused.receiveMessage().why()).contains("can't join", "node3 is there");
      assertThat(node.requests).hasSize(1);
    }
  }

  @Test
  void each_attempt_trusts_the_current_authorities() throws Exception {
    try (FakeNode node = new FakeNode(Answer.problem(503, "no-quorum", "no leader"), DONE)) {
      assertEnds(ask(node.url()));
      assertThat(clients).hasValue(2);
    }
  }

  @Test
  void a_stopping_node_does_not_join_again() throws Exception {
    ActorTestKit stopping = ActorTestKit.create();
    var end = new CompletableFuture<Done>();
    CoordinatedShutdown shutdown = CoordinatedShutdown.get(stopping.system());
    shutdown.addTask(CoordinatedShutdown.PhaseBeforeServiceUnbind(), "wait", () -> end);
    shutdown.run(new StopReason.Asked("test"));
    try (FakeNode node = new FakeNode(DONE)) {
      stopping.createTestProbe().expectTerminated(stopping.spawn(request(node.url())), TIMEOUT);
      assertThat(node.requests).isEmpty();
    } finally {
      end.complete(Done.done());
      stopping.shutdownTestKit();
    }
  }

  private ActorRef<JoinRequest.Command> ask(URI node) {
    return KIT.spawn(request(node));
  }

  private Behavior<JoinRequest.Command> request(URI node) {
    return JoinRequest.create(
        new JoinRequest.Setup(
            self,
            List.of(node),
            new JoinPosition(3, 40),
            () -> {
              clients.incrementAndGet();
              return new NodeClient(Optional.empty(), Optional.empty());
            },
            status::get,
            refused.ref()));
  }

  private void assertEnds(ActorRef<JoinRequest.Command> request) {
    KIT.createTestProbe().expectTerminated(request, TIMEOUT);
  }

  private static Member voter() {
    return Member.voter(new NodeId("node0"), "127.0.0.1:10000");
  }

  private static RaftStatus status(
      RaftStatus.Role role, long lastLogIndex, Membership membership, boolean removed) {
    return new RaftStatus(
        ID,
        role,
        3,
        Optional.empty(),
        lastLogIndex,
        0,
        0,
        0,
        membership,
        true,
        removed,
        Optional.empty());
  }
}
