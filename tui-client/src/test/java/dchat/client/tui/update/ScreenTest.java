package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.accounts.DisplayName;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Session;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.messages.MessagePage;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.DisplayNames;
import dchat.client.tui.model.Msg;
import dchat.client.tui.model.Request;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a reader sees at first glance: the panes, the messages and the client's own notes. */
class ScreenTest {
  private final TestClient c = TestClient.live(80, 24, "ops");

  @Test
  void lines_separate_the_messages_from_the_rooms_and_the_people() {
    TestClient wide = TestClient.live(120, 40, "releases").said("bob", "general", "hello");

    assertThat(wide.screen().lines().skip(1).limit(37)).allMatch(row -> row.matches(".+│.+│.*"));
  }

  @ParameterizedTest
  @CsvSource({
    "ops, Bob",
    "ops, Robert Lindqvist",
    "a-room-with-a-very-long-name, Robert Lindqvist"
  })
  void at_80_columns_each_row_of_a_message_has_56(String room, String name) {
    TestClient client = TestClient.live(80, 24, room);
    client.people(new DisplayNames(Map.of("bob", new DisplayName(name, false))));

    client.said("bob", "general", "x".repeat(56) + " " + "y".repeat(56));

    assertThat(client.screen()).contains("ROOMS", "x".repeat(56), "y".repeat(56));
  }

  @ParameterizedTest
  @CsvSource({"100, 64", "120, 67"})
  void short_names_leave_their_room_to_the_text(int columns, int text) {
    TestClient client = TestClient.live(columns, 24).said("bob", "general", "x".repeat(text));

    assertThat(client.screen()).containsPattern("bob +" + "x".repeat(text));
  }

  @ParameterizedTest
  @CsvSource({"40, build-bot", "60, build-bot", "80, alertmanager", "120, alertmanager"})
  void a_long_name_leaves_the_rows_of_its_message_in_line(int columns, String name) {
    TestClient client = TestClient.live(columns, 24).said(name, "general", "%one\n%two");

    assertThat(client.screen().lines().map(row -> row.indexOf('%')).filter(at -> at >= 0))
        .hasSize(2)
        .satisfies(starts -> assertThat(starts.getFirst()).isEqualTo(starts.getLast()));
  }

  private static TestClient withoutHistory(TestClient client) {
    return client.answerLast(
        Request.Page.class, new Outcome.Done<>(new MessagePage(List.of(), false, false)));
  }

  @Test
  void an_empty_chat_says_what_to_do_until_the_first_message() {
    assertThat(c.screen()).as("still loading").doesNotContain("No messages");
    assertThat(withoutHistory(c).screen()).contains("Type a message", "/register", "F1  ");
    assertThat(c.said("bob", "general", "hi").screen()).doesNotContain("No messages");
  }

  @Test
  void a_member_is_not_asked_to_register() {
    withoutHistory(c.signedIn(new Session("ann", "token")).connect());

    assertThat(c.screen()).contains("Type a message").doesNotContain("/register");
  }

  @Test
  void the_usage_of_a_command_stays_until_the_next_line_is_entered() {
    assertThat(c.enter("/me").pass(Duration.ofMinutes(5)).type("/me wa").screen())
        .contains("add an action");
    assertThat(c.enter("ves").screen()).doesNotContain("add an action");
  }

  @Test
  void the_usage_of_a_command_goes_when_the_reader_leaves_the_room() {
    c.enter("/frobnicate").press(Key.alt("2")).press(Key.alt("1"));

    assertThat(c.screen()).doesNotContain("no command");
  }

  @Test
  void answers_and_other_errors_stay() {
    c.enter("/node").send(new Msg.Told("the disk is full", true));

    c.enter("/2").enter("/1").enter("hello").pass(Duration.ofHours(1));

    assertThat(c.screen()).contains("served by", "the disk is full");
  }

  @Test
  void the_warning_of_an_election_goes_with_it_also_in_another_room() {
    c.heartbeat(Optional.empty()).pass(Duration.ofSeconds(4));
    assertThat(c.pass(Duration.ofMinutes(5)).screen()).contains("no leader for");

    c.enter("/2").heartbeat(Optional.of("node2"));

    assertThat(c.screen()).contains("node2 leads now");
    assertThat(c.enter("/1").screen()).doesNotContain("no leader for");
    assertThat(c.pass(Duration.ofMinutes(2)).enter("/2").screen()).doesNotContain("leads now");
  }

  @Test
  void a_connection_that_comes_and_goes_leaves_at_most_one_note() {
    var offline = new StreamEvent.Offline(List.of(), Duration.ofSeconds(1));

    assertThat(c.stream(offline).connect("ops").screen()).contains("connected again");
    assertThat(c.stream(offline).screen()).doesNotContain("connected again");
    assertThat(c.connect("ops").screen()).containsOnlyOnce("connected again");
  }
}
