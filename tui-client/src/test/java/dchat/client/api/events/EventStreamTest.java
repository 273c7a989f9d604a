package dchat.client.api.events;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.ClusterClient;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Session;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.rooms.Room;
import dchat.client.api.transport.Addresses;
import dchat.client.api.transport.Json;
import dchat.client.fake.ClosedPort;
import dchat.client.fake.FakeCluster;
import dchat.client.fake.FakeNode;
import dchat.client.fake.PatientClient;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;

class EventStreamTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private final FakeCluster cluster = new FakeCluster(3);
  private final ClusterClient client = PatientClient.of(cluster.urls());
  private final LinkedBlockingQueue<StreamEvent> arrived = new LinkedBlockingQueue<>();
  private final List<Long> indexes = new ArrayList<>();
  private Duration longestSilence = TIMEOUT;
  private EventStream stream;

  @AfterEach
  void stop() {
    Optional.ofNullable(stream).ifPresent(EventStream::close);
    client.close();
    cluster.close();
  }

  private void open(OptionalLong after) {
    open(after, cluster.urls());
  }

  private void open(OptionalLong after, List<URI> known) {
    open(after, new Addresses(known, Optional.empty()));
  }

  private void open(OptionalLong after, Addresses known) {
    stream =
        new EventStream(
            client.transport(),
            known,
            new EventStream.Settings(
                TIMEOUT,
                longestSilence,
                Duration.ofMillis(100),
                Duration.ofMillis(10),
                Duration.ofMillis(50)),
            after,
            new Scope.Joined(Set.of()),
            Records.NONE,
            arrived::add);
  }

  /** Waits for a matching event and records the indexes of all chat events until then. */
  private StreamEvent await(Predicate<StreamEvent> matches) throws InterruptedException {
    while (true) {
      StreamEvent event = arrived.poll(20, TimeUnit.SECONDS);
      assertThat(event).as("no matching event arrived in time").isNotNull();
      if (event instanceof StreamEvent.Happened happened) {
        indexes.add(happened.event().index());
      }
      if (matches.test(event)) {
        return event;
      }
    }
  }

  private static Predicate<StreamEvent> text(String text) {
    return e -> e instanceof StreamEvent.Happened h && h.event().text().equals(text);
  }

  private static Predicate<StreamEvent> liveOn(FakeNode node) {
    return e -> e instanceof StreamEvent.Live l && l.node().equals(node.url());
  }

  @Test
  void only_the_reason_marks_an_ordinary_sign_out() {
    var problem = Json.object().put("code", "session-ended").put("detail", "It has ended.");
    assertThat(
            List.of(
                problem,
                problem.deepCopy().put("reason", "revoked"),
                problem.deepCopy().put("reason", "signed-out")))
        .map(body -> new SessionOverException(body).event(Optional.empty()).isSignOut())
        .containsExactly(false, false, true);
  }

  @Test
  void another_chat_gets_neither_the_token_nor_the_position_in_the_log()
      throws InterruptedException {
    client.use(Optional.of(new Session("ann", "a-token", Optional.of("chat-1"))));
    cluster.say("bob", "before");
    cluster.say("bob", "before, too");
    open(OptionalLong.empty());
    await(StreamEvent.Heartbeat.class::isInstance);
    synchronized (cluster) {
      // The client reads both at once.
      cluster.serveAnotherChat("chat-2");
      cluster.say("eve", "in another chat");
    }
    await(StreamEvent.OtherChat.class::isInstance);
    StreamEvent.Snapshot snapshot =
        (StreamEvent.Snapshot) await(StreamEvent.Snapshot.class::isInstance);
    assertThat(snapshot.lines()).extracting(ChatEvent::text).containsExactly("in another chat");
    assertThat(client.chat()).contains("chat-2");
    assertThat(client.session()).isEmpty();
    assertThat(cluster.nodes())
        .flatExtracting(FakeNode::streamTokens)
        .containsExactly("Bearer a-token", "");
  }

  @Test
  void a_saved_token_is_not_sent_to_another_chat_at_the_same_address() throws InterruptedException {
    Session saved = new Session("ann", "a-token", Optional.of("chat-of-yesterday"));
    client.use(Optional.of(saved));
    assertThat(client.library().search("x"))
        .isInstanceOfSatisfying(
            Outcome.Failed.class,
            failed -> assertThat(failed.detail()).contains("serves another chat"));
    open(OptionalLong.empty());
    await(StreamEvent.OtherChat.class::isInstance);
    await(StreamEvent.Snapshot.class::isInstance);
    assertThat(cluster.nodes()).flatExtracting(FakeNode::streamTokens).containsExactly("");
  }

  @Test
  void a_stream_without_a_valid_session_waits_for_the_next_one() throws InterruptedException {
    cluster.say("bob", "hello");
    cluster.nodes().forEach(node -> node.requireToken("fresh"));
    Session stale = new Session("ann", "stale");
    client.use(Optional.of(stale));
    open(OptionalLong.empty());
    assertThat(await(StreamEvent.SessionOver.class::isInstance))
        .isEqualTo(
            new StreamEvent.SessionOver(
                Optional.of(stale), "session-superseded", "Sign in first.", false));
    client.use(Optional.empty());
    stream.startOver();
    assertThat(await(StreamEvent.SessionOver.class::isInstance))
        .isEqualTo(
            new StreamEvent.SessionOver(
                Optional.empty(), "sign-in-required", "Sign in first.", false));
    client.use(Optional.of(new Session("ann", "fresh")));
    stream.startOver();
    await(StreamEvent.Snapshot.class::isInstance);
  }

  @Test
  void any_message_may_have_been_erased_if_a_replay_is_incomplete() throws Exception {
    long before = cluster.say("ann", "before");
    cluster.say("ann", "after");
    open(OptionalLong.of(before));
    assertThat(await(text("after").or(StreamEvent.Erased.class::isInstance)))
        .isEqualTo(new StreamEvent.Erased(Optional.empty()));
  }

  @Test
  void it_begins_with_a_snapshot_and_continues_after_it() throws Exception {
    cluster.say("ann", "before");
    open(OptionalLong.empty());
    StreamEvent.Snapshot snapshot =
        (StreamEvent.Snapshot) await(StreamEvent.Snapshot.class::isInstance);
    assertThat(snapshot.rooms()).extracting(Room::name).containsExactly("general");
    assertThat(snapshot.lines()).extracting(ChatEvent::text).containsExactly("before");
    long index = cluster.say("ann", "after");
    await(text("after"));
    assertThat(indexes).containsExactly(index);
  }

  @Test
  void it_resumes_on_another_node_without_losing_or_repeating_events() throws Exception {
    open(OptionalLong.empty());
    await(liveOn(cluster.node(0)));
    cluster.say("ann", "one");
    await(text("one"));
    cluster.node(0).stop();
    cluster.say("ann", "two");
    cluster.say("ann", "three");
    await(text("three"));
    cluster.node(1).cutStreams();
    cluster.say("ann", "four");
    await(text("four"));
    assertThat(indexes).isEqualTo(cluster.log().stream().map(ChatEvent::index).toList());
    assertThat(cluster.node(1).resumedAfter()).first().isEqualTo("1");
  }

  @RepeatedTest(5)
  void in_a_crowd_it_prefers_a_node_with_an_open_connection() throws Exception {
    cluster.node(0).spreadReconnects(20);
    client.refresh(cluster.node(2).url());
    open(OptionalLong.empty(), client.transport().addresses);
    await(StreamEvent.Heartbeat.class::isInstance);
    cluster.node(0).stop();
    assertThat(await(StreamEvent.Connecting.class::isInstance))
        .isEqualTo(new StreamEvent.Connecting(cluster.node(2).url()));
  }

  /** With 18 other nodes, a random order equals the usual one once in 18! times. */
  @Test
  void in_a_crowd_it_resumes_on_any_other_node() throws Exception {
    List<ClosedPort> down = Stream.generate(ClosedPort::new).limit(16).toList();
    try {
      List<URI> known = new ArrayList<>(cluster.urls());
      down.forEach(port -> known.add(1, URI.create("http://127.0.0.1:" + port.number())));
      cluster.node(0).spreadReconnects(20);
      open(OptionalLong.empty(), known);
      await(StreamEvent.Heartbeat.class::isInstance);
      cluster.node(0).stop();
      cluster.say("ann", "one");

      List<URI> tried = new ArrayList<>();
      await(
          event -> {
            if (event instanceof StreamEvent.Connecting(URI node)) {
              tried.add(node);
            }
            return text("one").test(event);
          });

      assertThat(indexes).containsExactly(1L);
      assertThat(tried).isNotEqualTo(known.subList(1, down.size() + 2));
    } finally {
      down.forEach(ClosedPort::close);
    }
  }

  @Test
  void it_learns_of_new_members_and_continues_there_when_the_first_ones_are_gone()
      throws Exception {
    open(OptionalLong.empty(), List.of(cluster.node(0).url()));
    await(StreamEvent.Heartbeat.class::isInstance);
    cluster.node(0).stop();
    cluster.say("ann", "from a new member");
    await(text("from a new member"));
  }

  @Test
  void it_resumes_after_the_messages_that_the_node_has_skipped() throws Exception {
    cluster.node(0).skipTo(40);
    open(OptionalLong.of(1));
    await(StreamEvent.Heartbeat.class::isInstance);
    cluster.node(0).stop();
    await(liveOn(cluster.node(1)));
    assertThat(cluster.node(1).resumedAfter()).first().isEqualTo("40");
  }

  @Test
  void it_starts_after_the_index_it_is_given() throws Exception {
    cluster.say("ann", "known");
    cluster.say("ann", "new");
    open(OptionalLong.of(1));
    await(text("new"));
    assertThat(indexes).containsExactly(2L);
  }

  @Test
  void it_leaves_a_node_that_has_gone_silent() throws Exception {
    longestSilence = Duration.ofMillis(700);
    open(OptionalLong.empty());
    // A heartbeat may come so late that the stream has already moved.
    await(liveOn(cluster.node(0)));
    cluster.node(0).fallSilent();
    await(liveOn(cluster.node(1)));
  }

  @Test
  void it_reports_why_no_node_answers_and_when_it_retries() throws Exception {
    cluster.nodes().forEach(FakeNode::stop);
    open(OptionalLong.empty());
    StreamEvent.Offline offline =
        (StreamEvent.Offline) await(StreamEvent.Offline.class::isInstance);
    assertThat(offline.failures()).extracting(StreamEvent.Failure::reason).containsOnly("refused");
    assertThat(offline.failures()).hasSize(3);
    assertThat(offline.retryIn()).isPositive();
  }

  @Test
  void on_request_it_moves_to_the_next_node() throws Exception {
    open(OptionalLong.empty());
    await(StreamEvent.Heartbeat.class::isInstance);
    stream.reconnect();
    await(liveOn(cluster.node(1)));
  }
}
