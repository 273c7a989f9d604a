package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dchat.client.api.accounts.ActivePeople;
import dchat.client.api.common.Binding;
import dchat.client.api.common.Outcome;
import dchat.client.api.messages.Audience;
import dchat.client.api.transport.Json;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.Msg;
import dchat.client.tui.model.Request;
import java.io.File;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The line about people who can't be reached. The browser's tests run the same table. */
class AwayNotesTest {
  private static final String BOB = "@bob is signed out and won't be notified";

  private final TestClient c = new Account(120, 24, "ops").connect().enter("/room ops").c;

  static Stream<JsonNode> cases() throws IOException {
    File table = new File("../node/src/test/examples/away.json");
    return new ObjectMapper().readTree(table).required("cases").valueStream();
  }

  @ParameterizedTest
  @MethodSource("cases")
  void the_writer_is_told_once_and_never_asked(JsonNode row) {
    Outcome<Audience> answer =
        row.has("audience")
            ? Binding.read(row.get("audience"), Audience.class)
            : new Outcome.Rejected<>("invalid-request", "the text is empty");
    String where = row.get("in").asText();
    if (where.startsWith("@")) {
      c.enter("/dm " + where).answerLast(Request.Away.class, answer);
    }
    Outcome<Audience> checked = new Outcome.Done<>(answer.answer().orElse(Audience.NOBODY));
    c.enter("@bob hello").answerLast(Request.Reach.class, checked);

    assertThat(String.join("|", notes())).isEqualTo(row.get("says").asText());
    assertThat(c.sent()).hasSize(1);
    assertThat(c.screen()).doesNotContain("the text is empty");
  }

  @Test
  void a_direct_message_does_not_wait_for_the_answer() {
    assertThat(c.enter("/msg bob hello").sent()).hasSize(1);

    c.answerLast(Request.Away.class, bobIsAway());

    assertThat(notes()).containsExactly(BOB);
  }

  @Test
  void the_line_is_not_repeated_and_goes_when_the_person_connects() {
    c.enter("/dm bob").answerLast(Request.Away.class, bobIsAway()).enter("/room ops");
    c.enter("/dm bob").answerLast(Request.Away.class, bobIsAway()).pass(Duration.ofSeconds(3));
    assertThat(notes()).containsExactly(BOB);
    assertThat(c.requests(Request.Away.class)).hasSize(2);

    c.send(new Msg.PeopleCame(new ActivePeople(List.of("bob"), Set.of(), Map.of(), Set.of())));

    assertThat(notes()).isEmpty();
  }

  @Test
  void a_late_answer_stays_out_of_another_conversation() {
    c.enter("/dm bob").enter("/room ops").answerLast(Request.Away.class, bobIsAway());

    assertThat(notes()).isEmpty();
  }

  private static Outcome<Audience> bobIsAway() {
    var body = Json.object();
    body.putArray("away").add("bob");
    return Binding.read(body, Audience.class);
  }

  private List<String> notes() {
    return c.model.chat().shown().lines().stream()
        .map(Line::text)
        .filter(text -> text.contains("signed out"))
        .toList();
  }
}
