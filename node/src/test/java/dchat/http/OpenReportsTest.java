package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.chat.command.ChatCommand;
import dchat.chat.command.Role;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Moderators learn of new reports, and see what was done about them. */
class OpenReportsTest extends HttpTest {
  private PopulatedChat chat;

  @BeforeEach
  void open() throws Exception {
    chat = new PopulatedChat(start());
    List.of("olga", "mona", "rita", "bob").forEach(chat::join);
    chat.promote("mona", Role.MODERATOR);
    chat.createRoom("rita", "ops");
  }

  @ParameterizedTest
  @CsvSource({"olga, true false", "rita, true false", "mona, ''", "bob, ''"})
  void those_who_may_read_a_report_get_events_but_never_the_author(String reader, String added)
      throws Exception {
    String message = chat.post("mona", "ops", "rude");
    try (EventReader stream =
        node.events("/v1/events", "Authorization", "Bearer token-" + reader)) {
      stream.nextChange();
      report(message);
      send("olga", "DELETE /v1/reports/r1");
      chat.post("bob", "general", "done");

      List<String> seen = new ArrayList<>();
      for (var event = stream.nextChange();
          !event.type().equals("chat");
          event = stream.nextChange()) {
        seen.add(event.data().path("added").asText());
      }
      assertThat(String.join(" ", seen)).isEqualTo(added);
    }
  }

  @Test
  void a_report_shows_the_deletion_and_only_the_ban_of_its_own_author() {
    chat.apply(new ChatCommand.Chat("g1", "max", "spam", "ops"));
    report("g1");
    chat.join("max");
    send("mona", "PUT /v1/restrictions/b1 {'kind':'ban','account':'max'}");
    assertThat(shown().has("restriction")).isFalse();
    assertThat(shown().path("deleted").asBoolean()).isFalse();

    send("mona", "PUT /v1/restrictions/b2 {'kind':'ban','guest':'max'}");
    send("mona", "DELETE /v1/rooms/ops/messages/g1");

    assertThat(shown().path("restriction").asText()).isEqualTo("ban");
    assertThat(shown().path("deleted").asBoolean()).isTrue();
    assertThat(shown().path("text").asText()).isEqualTo("spam");
  }

  private void report(String message) {
    send("bob", "PUT /v1/reports/r1 {'room':'ops','message':'" + message + "'}");
  }

  private JsonNode shown() {
    return send("mona", "GET /v1/reports").path("reports").path(0);
  }

  private JsonNode send(String who, String request) {
    String[] parts = request.replace('\'', '"').split(" ", 3);
    HttpFixture.Reply reply = chat.ask(who, parts[0], parts[1], parts.length == 3 ? parts[2] : "");
    assertThat(reply.status()).as(reply.body()).isLessThan(300);
    return reply.json();
  }
}
