package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.ConversationId;
import dchat.client.api.common.Outcome;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.SearchResults;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Link;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Msg;
import dchat.client.tui.model.Request;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The connection to the cluster, searches and quitting. */
class UpdateTest {
  private static final StreamEvent REFUSED =
      new StreamEvent.Offline(
          List.of(new StreamEvent.Failure(URI.create("http://127.0.0.1:9000"), "refused")),
          Duration.ofSeconds(4));

  private final TestClient c = TestClient.live(80, 24, "ops");

  @Test
  void people_are_read_again_only_if_the_stream_may_have_missed_a_change() {
    for (boolean isComplete : List.of(true, false)) {
      c.commands.clear();
      c.stream(new StreamEvent.Live(URI.create("http://127.0.0.1:9001"), isComplete));
      assertThat(c.commands)
          .filteredOn(
              cmd -> cmd instanceof Cmd.Query<?> query && query.request() instanceof Request.People)
          .hasSize(isComplete ? 0 : 1);
    }
  }

  @Test
  void many_failed_nodes_leave_space_for_the_number_of_pending_messages() {
    List<StreamEvent.Failure> failures =
        IntStream.range(9000, 9005)
            .mapToObj(
                port ->
                    new StreamEvent.Failure(
                        URI.create("http://127.0.0.1:" + port),
                        port == 9004 ? "timeout" : "refused"))
            .toList();
    c.stream(new StreamEvent.Offline(failures, Duration.ofSeconds(4))).enter("kept");
    assertThat(c.statusLine())
        .contains("OFFLINE retry in 4s (4 nodes refused, 1 node timeout)  1 pending");
  }

  @Test
  void nodes_that_have_just_been_started_arent_shown_as_offline() {
    TestClient demo = starting();
    demo.stream(REFUSED).pass(Duration.ofSeconds(2)).stream(REFUSED);
    assertThat(demo.statusLine()).startsWith(" STARTING the nodes, 2s");
    demo.connect();
    assertThat(demo.statusLine()).contains("LIVE");
    assertThat(demo.texts("general")).isEmpty();
    demo.stream(REFUSED);
    assertThat(demo.statusLine()).startsWith(" OFFLINE");
  }

  @Test
  void an_attempt_to_connect_to_a_starting_node_is_not_broken_off() {
    TestClient demo = starting();
    demo.stream(REFUSED).polled(Optional.empty(), 1);
    assertThat(demo.commands).containsOnlyOnce(new Cmd.Reconnect(Optional.empty()));
    demo.stream(new StreamEvent.Connecting(URI.create("http://127.0.0.1:9000")));
    demo.polled(Optional.empty(), 1);
    assertThat(demo.commands).containsOnlyOnce(new Cmd.Reconnect(Optional.empty()));
  }

  @Test
  void nodes_that_dont_start_are_shown_as_offline() {
    TestClient slow = starting();
    slow.stream(REFUSED).pass(Link.LONG_START).stream(REFUSED);
    assertThat(slow.statusLine()).contains("OFFLINE retry in 4s (127.0.0.1:9000 refused)");
    TestClient dead = starting();
    dead.stream(REFUSED).send(new Msg.Told("node0 ended unexpectedly", true));
    assertThat(dead.statusLine()).contains("OFFLINE retry in 4s (127.0.0.1:9000 refused)");
  }

  private static TestClient starting() {
    var client = new TestClient(Optional.of("ann"), 80, 24);
    client.model = client.model.link(client.model.link().starting());
    return client;
  }

  @Test
  void only_a_long_election_is_mentioned_and_only_once() {
    c.heartbeat(Optional.empty());
    assertThat(c.statusLine()).startsWith(" node0>? ELECTING 0.0s");
    c.pass(Duration.ofMillis(2900));
    assertThat(c.texts("general")).isEmpty();
    c.pass(Duration.ofMillis(200)).pass(Duration.ofSeconds(5)).pass(Duration.ofSeconds(5));
    assertThat(c.texts("general")).hasSize(1);
    c.heartbeat(Optional.of("node2"));
    assertThat(c.lastNote()).isEqualTo("node2 leads now");
  }

  @Test
  void a_node_is_kept_although_it_misses_a_poll() {
    c.stream(new StreamEvent.Live(URI.create("http://127.0.0.1:9002")));
    c.stream(new StreamEvent.Heartbeat("node2", Optional.of("node2"), 7, 0, 0, false));
    c.pass(Duration.ofSeconds(3)).polled(Optional.of("node1"), 3);
    assertThat(c.commands).noneMatch(Cmd.Reconnect.class::isInstance);
  }

  @Test
  void only_a_long_election_causes_a_poll() {
    c.pass(Duration.ofSeconds(1)).commands.clear();
    c.heartbeat(Optional.empty()).pass(Duration.ofSeconds(1));
    c.heartbeat(Optional.of("node1")).pass(Duration.ofSeconds(1));
    assertThat(c.commands).doesNotContain(new Cmd.Poll(), new Cmd.PollHome());
    c.heartbeat(Optional.empty()).pass(Duration.ofSeconds(2));
    assertThat(c.commands).containsOnlyOnce(new Cmd.Poll());
  }

  @Test
  void all_nodes_are_polled_while_the_cluster_page_is_open() {
    c.enter("/cluster").commands.clear();
    c.pass(Duration.ofSeconds(10));
    assertThat(c.commands).contains(new Cmd.Poll()).doesNotContain(new Cmd.PollHome());
  }

  @Test
  void an_outage_ends_as_soon_as_a_node_answers() {
    c.stream(new StreamEvent.Offline(List.of(), Duration.ofSeconds(5)));
    c.polled(Optional.empty(), 1);
    assertThat(c.commands).contains(new Cmd.Reconnect(Optional.empty()));
  }

  private void happened(long index, Duration ago) {
    c.stream(
        new StreamEvent.Happened(
            new ChatEvent(
                index,
                ChatEvent.Type.CHAT,
                "bob",
                "@ann hello",
                ConversationId.room("ops"),
                "m" + index,
                c.model.now().minus(ago))));
  }

  private void resume(long appliedIndex) {
    c.stream(new StreamEvent.Live(URI.create("http://127.0.0.1:9000")));
    c.stream(
        new StreamEvent.Heartbeat(
            "node0", Optional.of("node0"), 7, appliedIndex, appliedIndex, false));
  }

  @Test
  void only_young_messages_ring_after_an_interruption() {
    resume(100);
    happened(50, Duration.ofHours(5));
    assertThat(c.commands).doesNotContain(new Cmd.Bell());
    assertThat(Rooms.who(c.model)).as("bob isn't here").isEqualTo("nobody is here");
    happened(52, Duration.ofSeconds(20));
    assertThat(c.commands).contains(new Cmd.Bell());
    c.pass(Duration.ofSeconds(1)).commands.clear();
    c.stream(new StreamEvent.Read(ConversationId.room("ops"), 54, false));
    happened(54, Duration.ofSeconds(10));
    assertThat(c.commands).as("read on another device").doesNotContain(new Cmd.Bell());
    happened(101, Duration.ofHours(3));
    assertThat(c.commands).as("new, though the clocks differ").contains(new Cmd.Bell());
  }

  @Test
  void a_burst_of_messages_rings_once() {
    c.enter("/notify all").said("bob", "ops", "one").said("bob", "ops", "two");
    assertThat(c.commands).containsOnlyOnce(new Cmd.Bell());
    c.pass(Duration.ofSeconds(1)).said("bob", "ops", "three");
    assertThat(c.commands.stream().filter(new Cmd.Bell()::equals)).hasSize(2);
  }

  @Test
  void a_message_in_sight_rings_only_while_the_window_has_no_keyboard() {
    c.enter("/notify all").said("bob", "general", "one");
    assertThat(c.commands).doesNotContain(new Cmd.Bell());
    c.send(new Msg.Focused(false)).said("bob", "general", "two");
    assertThat(c.commands).contains(new Cmd.Bell());
  }

  @Test
  void after_a_long_interruption_a_snapshot_replaces_the_missed_events() {
    happened(10, Duration.ZERO);
    resume(900);
    assertThat(c.commands).doesNotContain(new Cmd.StartOver());
    resume(2_000);
    assertThat(c.commands).contains(new Cmd.StartOver());
  }

  @Test
  void a_healthy_cluster_is_polled_rarely() {
    c.commands.clear();
    c.pass(Duration.ofSeconds(1));
    for (int i = 0; i < 60; i++) {
      c.pass(Duration.ofSeconds(1));
    }
    assertThat(c.commands.stream().filter(new Cmd.PollHome()::equals).count()).isBetween(6L, 8L);
    assertThat(c.commands).doesNotContain(new Cmd.Poll());
  }

  private static SearchResults found(String... texts) {
    return new SearchResults(
        Arrays.stream(texts)
            .map(
                text ->
                    new ChatEvent(
                        1,
                        ChatEvent.Type.CHAT,
                        "bob",
                        text,
                        ConversationId.room("ops"),
                        "m1",
                        TestClient.START))
            .toList());
  }

  @Test
  void a_search_opens_a_page_and_shows_the_results_later() {
    c.enter("/search red fish");
    assertThat(c.requests()).contains(new Request.Search("red fish", Optional.empty()));
    assertThat(c.screen()).contains("SEARCH red fish").contains("searching ...");
    c.answerLast(Request.Search.class, new Outcome.Done<>(found("a red fish")));
    assertThat(c.screen()).contains("one message").contains("#ops bob").contains("  a red fish");
    c.press(Key.Name.ESCAPE);
    assertThat(c.model.pane().mode()).isEqualTo(new Mode.Typing());
  }

  @Test
  void search_results_do_not_interrupt_typing() {
    c.enter("/search fish").press(Key.Name.ESCAPE).type("hello");
    c.answerLast(Request.Search.class, new Outcome.Done<>(found("fish")));
    assertThat(c.model.pane().mode()).isEqualTo(new Mode.Typing());
    assertThat(c.model.pane().editor().text()).isEqualTo("hello");
  }

  @Test
  void search_results_scroll_to_their_end() {
    String[] texts = new String[40];
    Arrays.setAll(texts, i -> "line " + (i + 1) + ".");
    c.enter("/search line").answerLast(Request.Search.class, new Outcome.Done<>(found(texts)));
    assertThat(c.screen()).contains("40 messages").contains("line 1.").doesNotContain("line 40.");
    for (int i = 0; i < 10; i++) {
      c.press(Key.Name.PAGE_DOWN);
    }
    assertThat(c.screen()).contains("line 40.").doesNotContain("line 1.");
    c.press(Key.Name.PAGE_UP);
    assertThat(c.screen()).doesNotContain("line 40.");
  }

  @Test
  void older_results_are_loaded_at_the_end_of_the_list() {
    var first =
        new SearchResults(
            found("one", "two").lines(), Optional.empty(), Map.of(), Optional.of("c"), false);
    c.enter("/search from:bob").answerLast(Request.Search.class, new Outcome.Done<>(first));
    assertThat(c.screen()).contains("the newest 2 messages; there are older ones");
    c.press(Key.Name.DOWN);
    assertThat(c.requests()).contains(new Request.Search("from:bob", Optional.of("c")));

    c.answerLast(Request.Search.class, new Outcome.Unavailable<>("no node"));
    assertThat(c.screen()).contains("  two");
    c.answerLast(Request.Search.class, new Outcome.Done<>(found("three")));
    assertThat(c.screen()).contains("3 messages", "  three");
    assertThat(((Mode.Choosing) c.model.pane().mode()).at()).isEqualTo(1);
  }

  @Test
  void a_search_shows_since_when_messages_are_missing() {
    c.enter("/search fish").answerLast(Request.Search.class, new Outcome.Done<>(found()));
    assertThat(c.screen()).contains("nothing found").doesNotContain("can't be found yet");
    Optional<Instant> since = Optional.of(TestClient.START);
    for (SearchResults some : List.of(found(), found("fish"))) {
      c.press(Key.Name.ESCAPE).enter("/search fish");
      c.answerLast(
          Request.Search.class,
          new Outcome.Done<>(
              new SearchResults(some.lines(), since, Map.of(), Optional.empty(), false)));
      assertThat(c.screen()).contains("Messages since Fri 20 Nov 2026 14:00 can't be found yet");
    }
  }

  @Test
  void a_failed_search_shows_the_reason() {
    c.enter("/search").enter("/search fish");
    c.answerLast(Request.Search.class, new Outcome.Unavailable<>("127.0.0.1:9000 refused"));
    assertThat(c.screen()).contains("can't search: 127.0.0.1:9000 refused");
  }

  @Test
  void quitting_shows_first_what_it_deletes() {
    for (String way : List.of("/quit", "^C")) {
      c.pass(Duration.ofSeconds(20));
      c.model = c.model.loss(Optional.of("leaving deletes the demo"));
      quit(way);
      assertThat(c.commands).doesNotContain(new Cmd.Quit());
      assertThat(c.lastNote()).startsWith("leaving deletes the demo; ");
      quit(way);
      assertThat(c.commands).contains(new Cmd.Quit());
      c.commands.clear();
    }
  }

  private void quit(String way) {
    if (way.equals("^C")) {
      c.press(Key.control('c'));
    } else {
      c.enter(way);
    }
  }
}
