package dchat.client.api;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.common.ClientSettings;
import dchat.client.api.common.ClusterStatus;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Progress;
import dchat.client.api.common.Reply;
import dchat.client.api.common.Survey;
import dchat.client.api.common.VerificationStatus;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.Command;
import dchat.client.fake.FakeCluster;
import dchat.client.fake.FakeNode;
import dchat.client.fake.FakeNode.Behavior;
import dchat.client.text.PlainFormat;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Order(1)
@Tag("gate")
class ClusterClientTest {
  private static final Duration LONG = Duration.ofSeconds(20);
  private static final Duration SHORT = Duration.ofMillis(1500);

  private final FakeCluster cluster = new FakeCluster(3);
  private final List<Progress> progress = new ArrayList<>();
  private final Command command =
      new Command.Say(UUID.randomUUID().toString(), "ann", ConversationId.GENERAL, "hi");
  private ClusterClient client;

  @BeforeEach
  void connect() {
    client = client(cluster.urls(), Optional.empty());
  }

  /** A JVM's first requests load so many classes that they may outlast a short budget. */
  @BeforeAll
  static void loadClasses() {
    try (FakeCluster nodes = new FakeCluster(1);
        ClusterClient first = client(nodes.urls(), Optional.empty())) {
      first.send(new Command.Say("first", "ann", ConversationId.GENERAL, "hi"), LONG, p -> {});
      first.survey(LONG);
    }
  }

  private static ClusterClient client(List<URI> seeds, Optional<URI> publicAddress) {
    return client(seeds, publicAddress, LONG);
  }

  private static ClusterClient client(
      List<URI> seeds, Optional<URI> publicAddress, Duration attemptTimeout) {
    return new ClusterClient(
        new ClientSettings(
            seeds,
            publicAddress,
            LONG,
            attemptTimeout,
            4,
            Duration.ofMillis(5),
            Duration.ofMillis(40),
            Optional.empty(),
            Optional.empty()));
  }

  @AfterEach
  void stop() {
    client.close();
    cluster.close();
  }

  private Outcome<Reply> send(Duration budget) {
    return client.send(command, budget, progress::add);
  }

  private void assertCommittedOnce(Outcome<Reply> outcome) {
    assertThat(outcome).isInstanceOf(Outcome.Done.class);
    assertThat(cluster.log()).singleElement().returns(command.id(), ChatEvent::id);
    assertThat(cluster.nodes())
        .allSatisfy(
            node ->
                assertThat(node.requests())
                    .allSatisfy(
                        r ->
                            assertThat(r.method() + r.body())
                                .startsWith("POST")
                                .contains(command.id())));
  }

  @Test
  void the_leader_commits_at_the_first_try() {
    assertCommittedOnce(send(LONG));
    assertThat(progress).containsExactly(new Progress.Asking(cluster.node(0).url()));
  }

  @Test
  void a_redirect_is_followed_as_the_same_post_and_the_leader_remembered() {
    cluster.lead(2);
    assertCommittedOnce(send(LONG));
    assertThat(cluster.node(0).requests()).hasSize(1);

    client.send(
        new Command.Say(UUID.randomUUID().toString(), "ann", ConversationId.GENERAL, "two"),
        LONG,
        p -> {});
    assertThat(cluster.node(0).requests()).hasSize(1);
    assertThat(cluster.node(2).requests()).hasSize(2);
  }

  @Test
  void a_guests_message_is_not_posted_in_another_chat_at_the_same_address() {
    client.expect(Optional.of("chat-of-yesterday"));
    assertThat(send(SHORT))
        .isInstanceOfSatisfying(
            Outcome.Unavailable.class,
            outcome -> assertThat(outcome.detail()).contains("serves another chat"));
    assertThat(cluster.log()).isEmpty();
  }

  @Test
  void one_seed_is_enough_to_find_the_leader() {
    cluster.lead(2);
    client = client(List.of(cluster.node(0).url()), Optional.empty());
    assertCommittedOnce(send(LONG));
  }

  @Test
  void a_redirect_to_an_unknown_address_is_not_followed() {
    try (FakeCluster strangers = new FakeCluster(1)) {
      String bait = strangers.node(0).url() + "/chat";
      cluster.nodes().forEach(n -> n.setBehavior(new Behavior.RedirectsTo(bait)));
      assertThat(send(SHORT))
          .isInstanceOfSatisfying(
              Outcome.Unavailable.class,
              o -> assertThat(o.detail()).contains("which isn't a known member"));
      assertThat(strangers.node(0).requests()).isEmpty();
    }
  }

  @Test
  void a_node_that_redirects_to_an_unknown_address_is_asked_to_forward() {
    try (FakeCluster strangers = new FakeCluster(1)) {
      String bait = strangers.node(0).url() + "/chat";
      cluster.nodes().forEach(n -> n.setBehavior(new Behavior.RedirectsOrForwards(bait)));
      assertCommittedOnce(send(LONG));
      assertThat(strangers.node(0).requests()).isEmpty();
    }
  }

  @Test
  void a_node_forwards_if_the_leaders_own_address_leads_nowhere() {
    FakeNode tunnel = cluster.node(0);
    tunnel.setBehavior(new Behavior.RedirectsOrForwards(cluster.node(1).url() + "/chat"));
    cluster.node(1).stop();
    cluster.node(2).stop();
    client = client(List.of(tunnel.url()), Optional.empty());
    assertCommittedOnce(send(LONG));
    assertThat(tunnel.requests().getLast().prefer()).isEqualTo("dchat-not-leader=forward");
  }

  @Test
  void a_redirect_to_the_configured_public_address_is_followed() {
    try (FakeCluster balancer = new FakeCluster(1)) {
      URI address = balancer.node(0).url();
      cluster.nodes().forEach(n -> n.setBehavior(new Behavior.RedirectsTo(address + "/chat")));
      client = client(cluster.urls(), Optional.of(address));
      assertThat(send(LONG)).isInstanceOf(Outcome.Done.class);
    }
  }

  @Test
  void a_balancer_that_redirects_to_itself_is_asked_to_forward() {
    FakeNode balancer = cluster.node(0);
    balancer.setBehavior(new Behavior.RedirectsTo(balancer.url() + "/chat"));
    client = client(List.of(balancer.url()), Optional.empty());
    assertThat(send(SHORT)).isInstanceOf(Outcome.Unavailable.class);
    assertThat(balancer.requests().getFirst().prefer()).isEmpty();
    assertThat(balancer.requests().getLast().prefer()).isEqualTo("dchat-not-leader=forward");
  }

  @Test
  void circular_redirects_pause_after_each_limit_and_end_with_the_timeout() {
    cluster.node(0).setBehavior(new Behavior.Follower(cluster.node(1)));
    cluster.node(1).setBehavior(new Behavior.Follower(cluster.node(0)));
    cluster.node(2).setBehavior(new Behavior.Follower(cluster.node(0)));
    assertThat(send(SHORT)).isInstanceOf(Outcome.Unavailable.class);
    assertThat(progress.stream().filter(Progress.Retrying.class::isInstance)).isNotEmpty();
    int inARow = 0;
    for (Progress p : progress) {
      inARow =
          p instanceof Progress.Redirected ? inARow + 1 : p instanceof Progress.Asking ? inARow : 0;
      assertThat(inARow).isLessThanOrEqualTo(4);
    }
  }

  @Test
  void the_client_waits_for_the_end_of_an_election_and_reports_that() {
    cluster.holdElection();
    Outcome<Reply> outcome =
        client.send(
            command,
            LONG,
            p -> {
              progress.add(p);
              if (progress.stream().filter(Progress.Electing.class::isInstance).count() == 3) {
                cluster.lead(1);
              }
            });
    assertCommittedOnce(outcome);
    assertThat(progress.stream().filter(Progress.Electing.class::isInstance).count())
        .isGreaterThanOrEqualTo(3);
  }

  @Test
  void an_election_that_outlasts_the_timeout_is_no_leader() {
    cluster.holdElection();
    assertThat(send(SHORT)).isInstanceOf(Outcome.Unavailable.class);
    assertThat(cluster.log()).isEmpty();
  }

  @Test
  void after_a_lost_outcome_the_command_is_retried_with_the_same_id() {
    cluster.node(0).setBehavior(new Behavior.LosesOutcome());
    cluster.node(1).setBehavior(new Behavior.Leader());
    assertCommittedOnce(send(LONG));
    assertThat(progress)
        .anySatisfy(
            p ->
                assertThat(p)
                    .isInstanceOfSatisfying(
                        Progress.Retrying.class, r -> assertThat(r.mayBeCommitted()).isTrue()));
  }

  @Test
  void a_repeated_command_is_reported_as_replayed() {
    send(LONG);
    assertThat(send(LONG).answer()).hasValueSatisfying(c -> assertThat(c.replayed()).isTrue());
  }

  @Test
  void a_lost_outcome_without_a_successful_retry_is_unknown() {
    cluster.nodes().forEach(n -> n.setBehavior(new Behavior.LosesCommand()));
    assertThat(send(SHORT)).isInstanceOf(Outcome.Unknown.class);
  }

  @Test
  void a_node_that_never_answers_is_skipped_and_the_message_is_posted_once() {
    client = client(cluster.urls(), Optional.empty(), Duration.ofSeconds(2));
    cluster.node(0).setBehavior(new Behavior.NeverResponds());
    cluster.node(1).setBehavior(new Behavior.Leader());
    assertCommittedOnce(send(LONG));
  }

  @Test
  void a_node_that_does_not_answer_in_time_gets_longer_for_each_attempt() {
    cluster.node(0).setBehavior(new Behavior.NeverResponds());
    Duration pause = Duration.ofMillis(1);
    var settings =
        new ClientSettings(
            List.of(cluster.node(0).url()),
            Optional.empty(),
            LONG,
            Duration.ofMillis(100),
            4,
            pause,
            pause,
            Optional.empty(),
            Optional.empty());
    List<String> reasons = new ArrayList<>();
    try (var impatient = new ClusterClient(settings)) {
      impatient.send(
          command,
          LONG,
          step -> {
            if (step instanceof Progress.Retrying retry
                && retry.reason().contains("no answer in")) {
              reasons.add(retry.reason());
              if (retry.reason().endsWith("400 ms")) {
                cluster.node(0).setBehavior(new Behavior.Leader());
              }
            }
          });
    }

    assertThat(reasons)
        .map(reason -> reason.replaceAll(".* in ", ""))
        .startsWith("100 ms", "200 ms", "400 ms");
  }

  @Test
  void a_command_that_no_majority_can_take_was_not_sent() {
    cluster.nodes().forEach(n -> n.setBehavior(new Behavior.Refuses(503, "no-quorum", "none")));
    assertThat(send(SHORT)).isInstanceOf(Outcome.Unavailable.class);
  }

  @Test
  void no_leader_after_a_lost_outcome_is_still_unknown() {
    cluster.node(0).setBehavior(new Behavior.LosesCommand());
    cluster.node(1).setBehavior(new Behavior.Electing());
    cluster.node(2).setBehavior(new Behavior.Electing());
    assertThat(send(SHORT)).isInstanceOf(Outcome.Unknown.class);
  }

  @Test
  void a_dead_node_is_skipped() {
    cluster.lead(1);
    cluster.node(0).stop();
    assertCommittedOnce(send(LONG));
  }

  @Test
  void a_follower_that_still_names_a_dead_leader_is_asked_again() {
    cluster.node(0).stop();
    Outcome<Reply> outcome =
        client.send(
            command,
            LONG,
            p -> {
              progress.add(p);
              if (progress.stream().filter(Progress.Retrying.class::isInstance).count() == 2) {
                cluster.lead(2);
              }
            });
    assertCommittedOnce(outcome);
  }

  @Test
  void when_every_node_is_dead_the_outcome_names_them_all() {
    cluster.nodes().forEach(FakeNode::stop);
    assertThat(send(SHORT))
        .isInstanceOfSatisfying(
            Outcome.Unavailable.class,
            o ->
                assertThat(o.detail())
                    .contains(cluster.urls().stream().map(u -> u.getPort() + " refused").toList()));
  }

  @Test
  void a_definite_refusal_is_returned_without_a_retry() {
    cluster
        .node(0)
        .setBehavior(new Behavior.Refuses(422, "text-too-long", "text has 4213 characters"));
    assertThat(send(LONG))
        .isEqualTo(new Outcome.Rejected<>("text-too-long", "text has 4213 characters"));
    assertThat(cluster.node(0).requests()).hasSize(1);
    assertThat(cluster.node(1).requests()).isEmpty();
  }

  @Test
  void a_404_from_another_program_is_not_a_refusal() {
    cluster.node(0).setBehavior(new Behavior.OtherProgram(404));
    cluster.node(1).setBehavior(new Behavior.Leader());
    assertCommittedOnce(send(LONG));
  }

  @Test
  void a_5xx_from_another_program_may_hide_a_commit() {
    cluster.nodes().forEach(n -> n.setBehavior(new Behavior.OtherProgram(502)));
    assertThat(send(SHORT)).isInstanceOf(Outcome.Unknown.class);
  }

  @Test
  void a_503_with_an_unknown_code_may_hide_a_commit() {
    cluster
        .nodes()
        .forEach(n -> n.setBehavior(new Behavior.Refuses(503, "unavailable", "timed out")));
    assertThat(send(SHORT)).isInstanceOf(Outcome.Unknown.class);
  }

  @Test
  void the_client_waits_as_long_as_an_overloaded_leader_asks() {
    cluster.node(0).setBehavior(new Behavior.Overloaded(1));
    Outcome<Reply> outcome =
        client.send(
            command,
            LONG,
            p -> {
              progress.add(p);
              if (p instanceof Progress.Retrying) {
                cluster.lead(0);
              }
            });
    assertCommittedOnce(outcome);
    assertThat(progress)
        .filteredOn(Progress.Retrying.class::isInstance)
        .singleElement()
        .isInstanceOfSatisfying(
            Progress.Retrying.class,
            r -> {
              assertThat(r.pause()).isGreaterThanOrEqualTo(Duration.ofSeconds(1));
              assertThat(r.mayBeCommitted()).isFalse();
            });
  }

  @Test
  void a_survey_counts_the_nodes_that_answer_as_up() {
    cluster.node(0).stop();
    Survey survey = client.survey(LONG);
    assertThat(survey.replies()).hasSize(2);
    assertThat(survey.voters()).isEqualTo(3);
    assertThat(survey.votersUp()).isEqualTo(2);
    ClusterStatus status = survey.best().orElseThrow().status();
    assertThat(status.leader()).contains("node0");
    assertThat(survey.isUp(status.members().get(0))).isEmpty();
    assertThat(status.members().get(1).http()).contains(cluster.node(1).url());
  }

  @Test
  void a_survey_tells_why_a_node_refuses() {
    cluster.node(1).requireToken("secret");
    Survey survey = client.survey(LONG);
    assertThat(survey.replies()).hasSize(2);
    assertThat(survey.refusals()).containsOnlyKeys(cluster.node(1).url());
    assertThat(survey.votersUp()).isEqualTo(3);
  }

  @Test
  void a_member_is_up_if_the_leader_hears_it_whoever_answers_clients() {
    Survey.Reply leader = reply("node0", Optional.of(false));
    Survey survey = new Survey(List.of(leader, reply("node1", Optional.empty())));
    assertThat(survey.hasAnswered("node1")).isTrue();
    assertThat(survey.isUp(leader.status().members().getFirst())).contains(false);
    assertThat(survey.votersUp()).isZero();
    assertThat(PlainFormat.status(survey)).last().asString().contains("CUT OFF");
  }

  /** Returns what a node says about node1, as the leader or not. */
  private static Survey.Reply reply(String node, Optional<Boolean> reachable) {
    ClusterStatus.Member member =
        new ClusterStatus.Member(
            "node1",
            "voter",
            "127.0.0.1:1",
            Optional.empty(),
            Optional.empty(),
            false,
            OptionalLong.empty(),
            OptionalLong.empty(),
            OptionalLong.empty(),
            reachable,
            Optional.empty());
    return new Survey.Reply(
        URI.create("http://127.0.0.1:1"),
        new ClusterStatus(
            node,
            "",
            Optional.of("node0"),
            3,
            0,
            0,
            0,
            OptionalLong.empty(),
            Optional.empty(),
            List.of(member),
            List.of(),
            VerificationStatus.NONE,
            Optional.empty()),
        Duration.ZERO);
  }

  @Test
  void addresses_are_accepted_with_and_without_scheme() {
    assertThat(ClusterClient.parseAddress("node1:9000")).contains(URI.create("http://node1:9000"));
    assertThat(ClusterClient.parseAddress("https://Chat.example/x"))
        .contains(URI.create("https://chat.example"));
    assertThat(ClusterClient.parseAddress("ftp://node1")).isEmpty();
    assertThat(ClusterClient.parseAddress("no de")).isEmpty();
  }
}
