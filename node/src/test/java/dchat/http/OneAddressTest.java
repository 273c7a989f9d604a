package dchat.http;

import static dchat.http.HttpFixture.NODE0;
import static dchat.http.HttpFixture.NODE1;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.chat.command.LogCommand;
import dchat.http.HttpFixture.Reply;
import dchat.raft.RaftActor;
import dchat.raft.cluster.Membership;
import dchat.raft.cluster.NodeId;
import dchat.raft.cluster.RaftStatus;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An administrator reaches only the follower node0. The leader node1 has another admin token. */
class OneAddressTest extends HttpTest {
  private static final String MEMBER = "/v1/cluster/members/node3";
  private static final String[] FORWARD = {"Prefer", "dchat-not-leader=forward"};

  private HttpFixture leader;

  private void startBoth(String... overrides) throws Exception {
    start(overrides);
    node.status.set(HttpFixture.following(3, Optional.of(NODE1)));
    node.admin = ask -> Optional.of(new RaftActor.NotLeader(Optional.of(NODE1)));
    leader = new HttpFixture(KIT, folder.resolve("leader"));
    leader.status.set(
        new RaftStatus(
            NODE1.id(),
            RaftStatus.Role.LEADER,
            3,
            Optional.of(NODE1),
            0,
            0,
            0,
            0,
            Membership.of(NODE0, NODE1),
            true,
            false,
            Optional.empty()));
    node.toPeers = leader.peers::receive;
    leader.toPeers = node.peers::receive;
  }

  /** Lets sending a call last until its answer is there, so that the call can't time out. */
  private void answerCallsAtOnce() {
    node.toPeers =
        call -> {
          var answer = new CompletableFuture<String>();
          leader.toPeers = answer::complete;
          leader.peers.receive(call);
          node.peers.receive(answer.orTimeout(20, TimeUnit.SECONDS).join());
        };
  }

  @AfterEach
  void stopLeader() {
    leader.close();
  }

  private Reply send(String method, String path, String body, String... headers) {
    var request =
        node.request(path)
            .method(method, BodyPublishers.ofString(body))
            .header("Authorization", "Bearer " + node.adminToken.orElseThrow().text());
    return node.send((headers.length == 0 ? request : request.headers(headers)).build());
  }

  @Test
  void the_follower_passes_on_what_the_leader_knows() throws Exception {
    startBoth();
    answerCallsAtOnce();
    leader.progress = List.of(new RaftActor.PeerProgress(NODE0.id(), 0, Optional.of(7L)));
    JsonNode others = node.get("/v1/cluster?others=true").json().path("others");
    assertThat(others).containsExactly(leader.get("/v1/cluster").json());
    assertThat(others.at("/0/members/0/reachable").asBoolean()).isTrue();
    assertThat(node.get("/v1/cluster").json().has("others")).isFalse();
  }

  @Test
  void changes_are_forwarded_with_all_their_fields() throws Exception {
    startBoth();
    String body = "{\"raft\":\"a:1\",\"http\":\"http://a\",\"observer\":true,\"withoutData\":true}";
    assertThat(send("PUT", MEMBER, body, FORWARD).json().path("members")).hasSize(2);
    assertThat(send("DELETE", MEMBER, "", FORWARD).status()).isEqualTo(200);
    assertThat(send("POST", "/v1/cluster/leader", "{\"to\":\"node0\"}", FORWARD).status())
        .isEqualTo(200);
    var node3 = new NodeId("node3");
    assertThat(leader.administration())
        .usingRecursiveFieldByFieldElementComparatorIgnoringFields("replyTo")
        .containsExactly(
            new RaftActor.AddMember(node3, "a:1", Optional.of("http://a"), true, true, null),
            new RaftActor.RemoveMember(node3, null),
            new RaftActor.TransferLeadership(Optional.of(NODE0.id()), null));
  }

  @Test
  void adding_a_member_again_leaves_no_audit_entry() throws Exception {
    startBoth();
    for (String result : List.of("members: [node3]", RaftActor.Done.ALREADY_MEMBER)) {
      node.admin = ask -> Optional.of(new RaftActor.Done(result, Optional.empty()));
      assertThat(send("PUT", MEMBER, "{\"raft\":\"a:1\",\"observer\":true}").status())
          .isEqualTo(200);
    }
    assertThat(node.proposed).map(one -> LogCommand.kindOf(one.command())).containsOnlyOnce("Note");
  }

  @Test
  void the_configuration_decides_unless_the_request_does() throws Exception {
    startBoth("not-leader = forward");
    assertThat(send("DELETE", MEMBER, "", "Prefer", "dchat-not-leader=redirect").status())
        .isEqualTo(307);
    assertProblem(node.send(node.request(MEMBER).DELETE().build()), 401, "admin-token-required");
    assertThat(leader.administration()).isEmpty();
    assertThat(send("DELETE", MEMBER, "").status()).isEqualTo(200);
  }

  @Test
  void the_leaders_refusal_reaches_the_client() throws Exception {
    startBoth();
    leader.admin = ask -> Optional.of(new RaftActor.Refused(RaftActor.Refusal.LAST_VOTER, "no"));
    assertProblem(send("DELETE", MEMBER, "", FORWARD), 409, "last-voter");
    leader.admin = ask -> Optional.of(new RaftActor.NotLeader(Optional.of(NODE0)));
    assertProblem(send("DELETE", MEMBER, "", FORWARD), 503, "no-quorum");
  }

  @Tag("gate")
  @Test
  void a_leader_that_fails_during_the_change_leaves_the_outcome_unknown() throws Exception {
    startBoth("propose-timeout = 1 s");
    leader.admin = ask -> Optional.empty();
    assertProblem(send("DELETE", MEMBER, "", FORWARD), 504, "outcome-unknown");
  }

  @Tag("gate")
  @Test
  void a_leader_that_answers_no_calls_gets_no_change_and_has_no_report() throws Exception {
    startBoth();
    leader.toPeers = text -> {};
    assertThat(send("DELETE", MEMBER, "", FORWARD).status()).isEqualTo(307);
    assertThat(leader.administration()).isEmpty();
    assertThat(node.get("/v1/cluster?others=true").json().get("others")).isEmpty();
  }
}
