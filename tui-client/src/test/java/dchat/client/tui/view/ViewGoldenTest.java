package dchat.client.tui.view;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.ConversationId;
import dchat.client.api.accounts.Accounts;
import dchat.client.api.accounts.ActivePeople;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Session;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.MessagePage;
import dchat.client.api.messages.Part;
import dchat.client.api.messages.SearchResults;
import dchat.client.fake.Examples;
import dchat.client.tui.input.Key;
import dchat.client.tui.input.Secret;
import dchat.client.tui.model.Msg;
import dchat.client.tui.model.Request;
import dchat.client.tui.text.Frame;
import dchat.client.tui.text.Tones;
import dchat.client.tui.update.TestClient;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Compares whole screens, with text and tones, with stored files. After an intended change, run the
 * tests with {@code -Ddchat.golden.write=true} and review the differences in git.
 */
class ViewGoldenTest {
  private static final Path GOLDEN = Path.of("src", "test", "resources", "golden");

  private static void assertScreen(String name, TestClient client) throws IOException {
    Frame frame = client.view.draw(client.model);
    StringBuilder text = new StringBuilder();
    for (int row = 0; row < frame.rows(); row++) {
      text.append(frame.row(row)).append('\n');
    }
    text.append("cursor ").append(frame.cursorRow()).append(' ').append(frame.cursorColumn());
    text.append("\n\n");
    for (int row = 0; row < frame.rows(); row++) {
      text.append(Tones.of(frame, row).replaceAll("\\.+$", "")).append('\n');
    }
    Path file = GOLDEN.resolve(name + ".txt");
    if (Boolean.getBoolean("dchat.golden.write")) {
      Files.createDirectories(GOLDEN);
      Files.writeString(file, text);
    }
    assertThat(text.toString()).isEqualTo(Files.readString(file, StandardCharsets.UTF_8));
  }

  /** A chat with unread rooms, a mention and a message in every state. */
  private static TestClient morning(int columns, int rows) {
    TestClient c = TestClient.live(columns, rows, "docs", "ops");
    c.polled(Optional.of("node1"), 3);
    c.said("alice", "general", "morning, node3 is being patched today");
    c.pass(Duration.ofMinutes(2));
    c.guestSaid("bob", "general", "ok, expect one election");
    c.said(
        "carol",
        "general",
        "\u4f60\u597d \ud83d\ude00 and a line that is long enough to need more than one row on any"
            + " screen we have, which shows how it is wrapped between words");
    c.said("bob", "ops", "@ann can you look?");
    c.said("alice", "docs", "done");
    c.said("alice", "docs", "really done");
    c.happened(ChatEvent.Type.ROOM_ADD, "bob", "lunch", "", "x");
    c.pass(Duration.ofMinutes(3)).heartbeat(Optional.of("node1"));
    c.said("alice", "general", "@ann can you check the log on node2?");
    c.enter("looking").answered("id-1", Examples.committed(17, false));
    c.enter("this one is far too long");
    c.answered(
        "id-2", new Outcome.Rejected<>("text-too-long", "text has 4213 characters, at most 4096"));
    c.enter("leader lost after accept").answered("id-3", new Outcome.Unknown<>("outcome unknown"));
    c.enter("and one more");
    return c.type("not yet sent");
  }

  @ParameterizedTest
  @CsvSource({"120, 40", "80, 24", "60, 20", "40, 8"})
  void a_busy_chat_at_every_size(int columns, int rows) throws IOException {
    assertScreen("morning-" + columns + "x" + rows, morning(columns, rows));
  }

  /** A direct conversation of a signed-in user, with a pending message. */
  private static TestClient direct(int columns, int rows) {
    TestClient c = TestClient.live(columns, rows, "ops");
    c.polled(Optional.of("node1"), 3).signedIn(new Session("ann", "token"));
    c.happened(ChatEvent.Type.ROOM_TOPIC, "bob", "ops", "nodes and nothing else", "t");
    c.sentDirect("bob", "can I have the key to the server room?");
    c.sentDirect("carol", "lunch?").said("bob", "ops", "* bob looks for the key");
    c.send(
        new Msg.PeopleCame(
            new ActivePeople(
                List.of("ann", "carol"),
                Set.of(),
                Map.of("dave", c.model.now().minusSeconds(240)),
                Set.of("dave"))));
    c.enter("/dm bob")
        .answer(
            new Request.Page(
                ConversationId.direct("bob"), new Part.Before(4), OptionalLong.empty()),
            new Outcome.Done<>(new MessagePage(List.of(), false, false)));
    c.enter("it is in the drawer").answered("id-1", Examples.committed(20, false));
    c.happened(ChatEvent.Type.CHAT, "eve", "general", "", "x");
    return c.enter("the left one");
  }

  @ParameterizedTest
  @CsvSource({"120, 40", "80, 24", "60, 20", "40, 8"})
  void direct_messages_at_every_size(int columns, int rows) throws IOException {
    assertScreen("direct-" + columns + "x" + rows, direct(columns, rows));
  }

  @ParameterizedTest
  @CsvSource({"120, 40", "80, 24", "60, 20", "40, 8"})
  void a_session_taken_over_at_every_size(int columns, int rows) throws IOException {
    TestClient c = direct(columns, rows).type("still typing");
    c.stream(
        new StreamEvent.SessionOver(
            c.model.identity().signedIn(), "session-superseded", "taken over", false));
    assertScreen("taken-over-" + columns + "x" + rows, c);
  }

  @ParameterizedTest
  @CsvSource({"120, 40", "80, 24", "60, 20", "40, 8"})
  void the_password_prompt_at_every_size(int columns, int rows) throws IOException {
    TestClient c = new TestClient(Optional.empty(), columns, rows).enter("alice").connect();
    c.answer(new Request.Names("alice"), new Outcome.Done<>(List.of("alice")));
    assertScreen("login-" + columns + "x" + rows, c.type("correct").type(" ").type("horse"));
  }

  @Test
  void a_takeover_needs_confirmation() throws IOException {
    TestClient c = TestClient.live(80, 24);
    c.send(
        new Msg.SignInEnded(
            "ann", Secret.EMPTY, new Outcome.Rejected<>(Accounts.SIGNED_IN_ELSEWHERE, "")));
    assertScreen("takeover-80x24", c);
  }

  @Test
  void too_small_for_a_chat() throws IOException {
    assertScreen("too-small-39x7", morning(39, 7));
  }

  @Test
  void the_first_run_asks_for_a_name() throws IOException {
    assertScreen("first-run-80x24", new TestClient(Optional.empty(), 80, 24).type("an"));
  }

  @Test
  void an_election() throws IOException {
    TestClient c = TestClient.live(80, 24);
    c.heartbeat(Optional.empty()).enter("typed meanwhile");
    assertScreen("electing-80x24", c.pass(Duration.ofMillis(1400)));
  }

  @Test
  void no_quorum() throws IOException {
    TestClient c = TestClient.live(80, 24);
    c.heartbeat(Optional.empty()).polled(Optional.empty(), 1).pass(Duration.ofSeconds(34));
    assertScreen("no-quorum-80x24", c);
  }

  @Test
  void offline() throws IOException {
    TestClient c = TestClient.live(80, 24);
    c.polled(Optional.of("node1"), 3);
    c.stream(
        new StreamEvent.Offline(
            List.of(
                new StreamEvent.Failure(URI.create("http://127.0.0.1:9000"), "refused"),
                new StreamEvent.Failure(URI.create("http://10.0.0.7:80"), "timeout")),
            Duration.ofSeconds(4)));
    assertScreen("offline-80x24", c.enter("kept here").pass(Duration.ofMillis(100)));
  }

  @Test
  void scrolled_back_while_messages_arrive() throws IOException {
    TestClient c = TestClient.live(80, 24);
    for (int i = 1; i <= 40; i++) {
      c.said("bob", "general", "line " + i);
    }
    c.press(Key.Name.PAGE_UP).said("bob", "general", "line 41").said("bob", "general", "line 42");
    assertScreen("scrolled-80x24", c);
  }

  @Test
  void a_room_with_unread_messages() throws IOException {
    TestClient c = TestClient.live(80, 24, "ops");
    c.said("bob", "ops", "old").enter("/2").enter("/1").pass(Duration.ofMinutes(10));
    c.said("bob", "ops", "new").said("bob", "ops", "newer").enter("/2");
    assertScreen("news-80x24", c);
  }

  @Test
  void choosing_a_room() throws IOException {
    TestClient c = TestClient.live(80, 24, "docs", "ops");
    assertScreen("browsing-80x24", c.press(Key.Name.TAB).press(Key.Name.DOWN));
  }

  @Test
  void the_help() throws IOException {
    assertScreen("help-80x24", TestClient.live(80, 24).enter("/help"));
    assertScreen("help-60x20", TestClient.live(60, 20).press(Key.Name.F1));
  }

  @Test
  void search_results() throws IOException {
    for (int columns : new int[] {80, 40}) {
      TestClient c = TestClient.live(columns, columns == 80 ? 24 : 8).enter("/search fish");
      c.answerLast(
          Request.Search.class,
          new Outcome.Done<>(
              new SearchResults(
                  List.of(
                      hit(
                          9,
                          "ops",
                          "bob",
                          "two fish, and a line that is too long for one row of a screen as"
                              + " small as ours",
                          TestClient.START),
                      hit(
                          4,
                          "general",
                          "carol",
                          "\u9c7c fish",
                          TestClient.START.minus(Duration.ofDays(1)))))));
      assertScreen(columns == 80 ? "search-80x24" : "search-40x8", c);
    }
  }

  private static ChatEvent hit(long index, String room, String user, String text, Instant at) {
    return new ChatEvent(
        index, ChatEvent.Type.CHAT, user, text, ConversationId.parse(room), "m" + index, at);
  }

  @Test
  void the_cluster() throws IOException {
    TestClient c = TestClient.live(80, 24).polled(Optional.of("node1"), 2);
    assertScreen("cluster-80x24", c.enter("/cluster"));
  }
}
