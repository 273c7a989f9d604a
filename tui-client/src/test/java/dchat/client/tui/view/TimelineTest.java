package dchat.client.tui.view;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.accounts.DisplayName;
import dchat.client.api.common.Session;
import dchat.client.api.events.EventDecoder;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.messages.EventJson;
import dchat.client.api.transport.Json;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.DisplayNames;
import dchat.client.tui.text.Row;
import dchat.client.tui.text.Tone;
import dchat.client.tui.update.TestClient;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimelineTest {
  private final TestClient c =
      TestClient.live(60, 24).signedIn(new Session("ann", "token")).connect();
  private int index;

  private void receive(String fields) {
    String event =
        """
        {"index":%d,"room":"general","user":"bob","member":true,"at":"2026-11-20T14:00:00Z",%s}
        """
            .formatted(++index, fields.replace('\'', '"'));
    c.stream(
        new StreamEvent.Happened(EventJson.event(Json.tree(event).orElseThrow(), "ann").get()));
  }

  private List<Row> lastMessage() {
    return c.view
        .timeline()
        .rows(c.model, c.model.chat().currentRoom().main().lines().getLast(), 59);
  }

  private String in(Tone tone) {
    return lastMessage().getFirst().spans().stream()
        .filter(span -> span.tone() == tone)
        .map(Row.Span::text)
        .collect(Collectors.joining());
  }

  @Test
  void only_the_nodes_decide_what_is_highlighted_also_after_an_edit() {
    String snapshot =
        """
        {"rooms":[{"name":"general"}],
         "unread":{"rooms":[{"room":"general","level":"mentions","joined":true}]}}
        """;
    c.stream(EventDecoder.snapshot(Json.tree(snapshot).orElseThrow()));
    receive("'type':'chat','id':'m','text':'@ann @carl','mentions':['carl']");
    assertThat(in(Tone.MENTION)).isEmpty();
    assertThat(in(Tone.NOTICE)).isEqualTo("@carl");
    receive(
        "'type':'message_edit','message':'m','text':'hi"
            + " @crew','mentions':['crew'],'cause':'group'");
    assertThat(in(Tone.MENTION)).isEqualTo("hi @crew");
    receive("'type':'message_edit','message':'m','text':'hi @crew'");
    assertThat(in(Tone.MENTION) + in(Tone.NOTICE)).isEmpty();
  }

  @Test
  void a_message_that_arrives_deleted_has_no_quote_like_one_that_is_deleted_later() {
    receive("'type':'chat','id':'m','deleted':true,'replyTo':'q','quote':{'user':'a','text':'b'}");
    assertThat(c.model.chat().shown().lines().getLast().details().answered()).isEmpty();
  }

  @Test
  void a_long_name_is_never_cut_and_the_text_continues_below_it() {
    var name = new DisplayName("Robert Lindqvist-Berg", true);
    c.people(new DisplayNames(Map.of("bob", name)));
    receive("'type':'chat','id':'m','text':'hello, this is too long for one row'");
    assertThat(lastRows())
        .containsExactly(
            "14:00 Robert Lindqvist-Berg @bob  ", "      hello, this is too long for one row");
    c.said("bob", "general", "```\nls\npwd\n```");
    assertThat(lastRows())
        .containsExactly("14:00 Robert Lindqvist-Berg @bob  ", "        ls", "        pwd");
  }

  @Test
  void a_name_that_fills_the_row_stands_above_its_message() {
    String name = "Robert " + "o".repeat(40);
    c.people(new DisplayNames(Map.of("bob", new DisplayName(name, false))));
    receive("'type':'chat','id':'m','text':'hello'");
    assertThat(lastRows()).containsExactly("14:00 " + name, "      hello");
  }

  @Test
  void without_the_rooms_short_and_long_texts_share_a_column_beside_full_names() {
    TestClient small = TestClient.live(80, 24).press(Key.Name.F7);
    small.people(new DisplayNames(Map.of("bob", new DisplayName("Robert Lindqvist", false))));
    small.said("bob", "general", "Short").said("bob", "general", "Long " + "word ".repeat(20));
    assertThat(small.screen()).containsPattern("(?m)^.{24}Short").containsPattern("(?m)^.{24}Long");
  }

  private List<String> lastRows() {
    return lastMessage().stream()
        .map(row -> row.spans().stream().map(Row.Span::text).collect(Collectors.joining()))
        .toList();
  }

  private static TestClient office(int columns, int rows) {
    TestClient office = TestClient.live(columns, rows, "a-room-with-a-very-long-name");
    office.people(
        new DisplayNames(
            Map.of(
                "bob", new DisplayName("Robert Lindqvist", false),
                "carl", new DisplayName("Carl Weber", false))));
    return office;
  }

  @ParameterizedTest
  @CsvSource({"80, 24, 21", "160, 45, 42"})
  void each_short_message_takes_one_row(int columns, int rows, int fitting) {
    TestClient office = office(columns, rows);
    for (int i = 0; i < 50; i++) {
      office.said(i % 2 == 0 ? "bob" : "carl", "general", "the build is green again " + i);
    }
    assertThat(office.screen().lines())
        .filteredOn(row -> row.matches(".*14:00 (Robert Lindqvist|Carl Weber)  +the build is.*"))
        .hasSize(fitting);
  }

  @Test
  void a_name_is_not_repeated_but_always_on_the_screen() {
    TestClient office = office(80, 24);
    for (int i = 0; i < 50; i++) {
      office.said("bob", "general", "line " + i);
    }
    assertThat(office.screen())
        .containsOnlyOnce("Robert")
        .contains("14:00 Robert Lindqvist  line 29", "14:00                   line 30");
    office.said("carl", "general", "stop").said("bob", "general", "* bob stops");
    office.said("bob", "general", "* bob waves").said("bob", "general", "one");
    office.said("bob", "general", "two");
    assertThat(office.screen())
        .contains("* Robert Lindqvist waves", "Robert Lindqvist  one", "     two");
    assertThat(office.press(Key.control('x')).screen()).contains("Robert Lindqvist  two");
  }

  @Test
  void a_text_never_begins_next_to_the_column_of_names() {
    TestClient office = office(80, 24);
    office.said("m", "general", "hi").said("m", "general", "Carl Weber  approved");
    assertThat(office.screen()).contains("14:00                   Carl Weber  approved");
  }

  @Test
  void a_hint_covers_no_part_of_a_text() {
    TestClient office = office(80, 24);
    for (int i = 0; i < 50; i++) {
      office.said("bob", "general", "the build is green again " + i);
    }
    assertThat(office.press(Key.Name.PAGE_UP).screen().lines())
        .filteredOn(row -> row.contains("v older lines"))
        .singleElement()
        .asString()
        .doesNotContain("14:00");
  }
}
