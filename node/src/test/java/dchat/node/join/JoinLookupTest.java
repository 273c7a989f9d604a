package dchat.node.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.typesafe.config.ConfigFactory;
import dchat.http.api.AdminToken;
import dchat.lifecycle.JoinedCluster;
import dchat.node.config.NodeConfig;
import dchat.node.config.NodeSettings;
import dchat.node.config.StartException;
import dchat.node.join.FakeNode.Answer;
import dchat.raft.cluster.JoinPosition;
import dchat.raft.cluster.Member;
import dchat.raft.cluster.NodeId;
import java.net.URI;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class JoinLookupTest {
  private static final String INITIAL_MEMBERS = "node0=127.0.0.1:10000,node3=127.0.0.1:10003";

  @TempDir Path temp;

  @Test
  void it_reads_term_index_and_members_with_a_linearizable_read() throws Exception {
    try (FakeNode node = new FakeNode(cluster("dchat", member("node0", 10000, "voter")))) {
      JoinedCluster found = find(node.url());

      assertThat(found.point()).isEqualTo(new JoinPosition(7, 40));
      assertThat(found.members())
          .containsExactly(
              new Member(
                  new NodeId("node0"),
                  "127.0.0.1:10000",
                  Optional.of("http://node0"),
                  Member.Suffrage.VOTER));
      assertThat(node.requests).containsExactly("GET /v1/cluster?consistency=linearizable ");
    }
  }

  @Test
  void it_tries_all_nodes_until_one_has_a_quorum() throws Exception {
    Answer noQuorum = Answer.problem(503, "no-quorum", "no leader is known");
    Answer stranger = Answer.json(404, "nothing here");
    try (FakeNode lost = new FakeNode(noQuorum);
        FakeNode later =
            new FakeNode(stranger, cluster("dchat", member("node0", 10000, "voter")))) {
      assertThat(find(lost.url(), later.url()).point().term()).isEqualTo(7);
      assertThat(lost.requests).hasSize(2);
    }
  }

  @Test
  @Tag("gate")
  @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void it_leaves_a_node_that_falls_silent_within_its_response() throws Exception {
    try (FakeNode dead = new FakeNode(Answer.STALLED);
        FakeNode alive = new FakeNode(cluster("dchat", member("node0", 10000, "voter")))) {
      assertThat(find(dead.url(), alive.url()).point().term()).isEqualTo(7);
      assertThat(dead.requests).isNotEmpty();
    }
  }

  @Test
  void it_uses_the_admin_token_of_a_node_on_the_same_machine() throws Exception {
    AdminToken token = AdminToken.keptIn(temp);
    try (FakeNode withoutGuests =
        new FakeNode(
            Answer.tokenIn(token.file().orElseThrow()),
            cluster("dchat", member("node0", 10000, "voter")))) {
      assertThat(find(withoutGuests.url()).members()).hasSize(1);
      assertThat(withoutGuests.authorizations).containsExactly("", "Bearer " + token.text());
    }
  }

  @Test
  void a_learner_that_lost_its_data_can_join_again() throws Exception {
    try (FakeNode node =
        new FakeNode(
            cluster("dchat", member("node0", 10000, "voter"), member("node3", 10003, "learner")))) {
      assertThat(find(node.url()).members())
          .extracting(Member::id)
          .containsExactly(new NodeId("node0"));
    }
  }

  @Test
  void another_cluster_is_refused() throws Exception {
    try (FakeNode node = new FakeNode(cluster("ops", member("node0", 10000, "voter")))) {
      assertRefused(node, "belongs to cluster ops, not to dchat");
    }
  }

  @Test
  void rule_13_a_voter_that_lost_its_data_can_join_again() throws Exception {
    try (FakeNode node =
        new FakeNode(
            cluster("dchat", member("node0", 10000, "voter"), member("node3", 10003, "voter")))) {
      assertThat(find(node.url()).members())
          .extracting(Member::id)
          .containsExactly(new NodeId("node0"));
    }
  }

  @Test
  void an_id_or_address_that_is_taken_is_refused() throws Exception {
    try (FakeNode node = new FakeNode(cluster("dchat", member("node3", 10009, "learner")))) {
      assertRefused(node, "node3 is already a member at 127.0.0.1:10009, not at 127.0.0.1:10003");
    }
    try (FakeNode node = new FakeNode(cluster("dchat", member("node4", 10003, "voter")))) {
      assertRefused(node, "127.0.0.1:10003 is the address of member node4");
    }
  }

  @Test
  void an_initial_member_joins_only_after_the_cluster_has_removed_it() throws Exception {
    try (FakeNode node =
        new FakeNode(
            Answer.problem(503, "no-quorum", "no leader is known"),
            cluster("dchat", member("node0", 10000, "voter"), member("node3", 10003, "voter")),
            cluster("dchat", member("node0", 10000, "voter")))) {
      assertThat(lookUp(INITIAL_MEMBERS, node.url())).as("no quorum").isEmpty();
      assertThat(lookUp(INITIAL_MEMBERS, node.url())).as("it is still a member").isEmpty();
      assertThat(lookUp(INITIAL_MEMBERS, node.url())).as("it was removed").isPresent();
    }
    try (FakeNode node = new FakeNode(cluster("ops", member("node0", 10000, "voter")))) {
      assertThatExceptionOfType(StartException.InTheWay.class)
          .isThrownBy(() -> lookUp(INITIAL_MEMBERS, node.url()))
          .withMessageContaining("belongs to cluster ops, not to dchat");
    }
  }

  @Test
  void an_empty_pod_does_not_found_a_cluster_beside_a_first_pod_with_a_backup() throws Exception {
    Answer noPod = Answer.problem(503, "no-quorum", "no leader is known");
    Answer restored = cluster("dchat", member("chat-0", 10000, "voter"));
    try (FakeNode service = new FakeNode(noPod, noPod, restored);
        FakeNode first = new FakeNode(noPod, Answer.json(200, "{}"), restored)) {
      assertThat(lookUpAsPod(1, service, first)).isPresent();
      assertThat(first.requests)
          .containsExactly("GET /started ", "GET /started ", "GET /v1/cluster ");
    }
  }

  @Test
  void pods_found_a_cluster_if_the_first_one_expects_them() throws Exception {
    Answer founding =
        cluster("dchat", member("chat-0", 10000, "voter"), member("chat-1", 10001, "voter"));
    try (FakeNode service = new FakeNode(Answer.problem(503, "no-quorum", "no leader is known"));
        FakeNode first = new FakeNode(Answer.json(200, "{}"), founding)) {
      assertThat(lookUpAsPod(0, service, first)).isEmpty();
      assertThat(first.requests).isEmpty();
      assertThat(lookUpAsPod(1, service, first)).isEmpty();
      assertThat(first.requests).hasSize(2);
    }
  }

  private Optional<JoinedCluster> lookUpAsPod(int ordinal, FakeNode service, FakeNode first) {
    Map<String, Object> given =
        Map.of(
            "dchat.node.id",
            "chat-" + ordinal,
            "dchat.node.stateful-set",
            "chat",
            "dchat.node.peers",
            "chat-0=127.0.0.1:10000,chat-1=127.0.0.1:10001",
            "dchat.node.join",
            service.url().toString(),
            "dchat.http.port",
            first.url().getPort(),
            "dchat.raft.port",
            10000 + ordinal);
    return JoinLookup.findIfAsked(
        NodeSettings.from(NodeConfig.load(Optional.empty(), ConfigFactory.parseMap(given))),
        Optional.empty(),
        true);
  }

  private void assertRefused(FakeNode node, String... parts) {
    assertThatExceptionOfType(StartException.InTheWay.class)
        .isThrownBy(() -> find(node.url()))
        .satisfies(e -> assertThat(e.getMessage()).contains(parts).hasLineCount(1));
  }

  private JoinedCluster find(URI... nodes) {
    return lookUp("", nodes).orElseThrow();
  }

  private Optional<JoinedCluster> lookUp(String peers, URI... nodes) {
    String urls = Arrays.stream(nodes).map(URI::toString).collect(Collectors.joining(","));
    NodeSettings settings =
        NodeSettings.from(
            NodeConfig.load(
                Optional.empty(),
                ConfigFactory.parseMap(
                    Map.of(
                        "dchat.node.id",
                        "node3",
                        "dchat.node.data",
                        temp.toString(),
                        "dchat.raft.port",
                        10003,
                        "dchat.node.peers",
                        peers,
                        "dchat.node.join",
                        urls))));
    return JoinLookup.findIfAsked(settings, Optional.empty(), true);
  }

  private static Answer cluster(String name, String... members) {
    return Answer.json(
        200,
        "{\"cluster\":\"%s\",\"term\":7,\"commitIndex\":40,\"members\":[%s]}"
            .formatted(name, String.join(",", members)));
  }

  private static String member(String id, int port, String suffrage) {
    return "{\"id\":\"%s\",\"raft\":\"127.0.0.1:%d\",\"http\":\"http://%s\",\"suffrage\":\"%s\"}"
        .formatted(id, port, id, suffrage);
  }
}
