package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.chat.command.ChatCommand;
import dchat.chat.command.Role;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The node states the kind of each author, so that no client has to guess it. */
class AuthorKindsTest extends HttpTest {
  private static final String MESSAGES = "/v1/rooms/general/messages";

  private PopulatedChat chat;

  @BeforeEach
  void open() throws Exception {
    start();
    chat = new PopulatedChat(node);
    List.of("olga", "ann", "bob", "eve", "robot").forEach(chat::join);
    chat.promote("robot", Role.BOT);
    List.of("bob", "eve", "robot").forEach(name -> chat.post(name, "general", "hi"));
    chat.apply(new ChatCommand.Chat("g1", "max", "spam", "general"));
    String hook = "{\"name\":\"alerts\",\"room\":\"general\"}";
    String url = send("olga", "POST", "/v1/hooks", hook).path("url").asText();
    send("guest", "POST", URI.create(url).getPath(), "{\"text\":\"full\",\"username\":\"Disk\"}");
  }

  @Test
  void new_and_stored_messages_have_the_same_kinds() {
    List<String> kinds = List.of("member", "member", "bot", "guest", "webhook");
    assertThat(kinds(MESSAGES)).isEqualTo(kinds);
    assertThat(kinds(MESSAGES + "?before=999")).isEqualTo(kinds);
    assertThat(send("ann", "GET", MESSAGES, "").findValues("webhook")).isEmpty();
    assertThat(kinds("/v1/users/active")).containsExactlyInAnyOrderElementsOf(kinds);
  }

  @Test
  void a_kind_follows_its_account_and_outlasts_the_policy_the_webhook_and_the_text() {
    send("eve", "PUT", "/v1/dms/ann/messages/d1", "{\"text\":\"hi\"}");
    assertThat(kinds(MESSAGES)).hasSize(5);
    chat.promote("bob", Role.BOT);
    assertThat(kinds(MESSAGES)).startsWith("bot");

    send("olga", "DELETE", "/v1/accounts/eve", "");
    send("olga", "PATCH", "/v1/policy", "{\"guests\":\"deny\"}");
    send("olga", "DELETE", "/v1/hooks/alerts", "");
    send("olga", "DELETE", MESSAGES + "/" + ids().getLast(), "");

    assertThat(kinds(MESSAGES)).containsExactly("bot", "gone", "bot", "guest", "webhook");
    assertThat(kinds("/v1/dms/eve/messages")).containsExactly("gone");
  }

  @Test
  void a_report_tells_a_guest_from_the_account_that_took_the_name() {
    ids().forEach(this::report);
    send("olga", "DELETE", "/v1/accounts/eve", "");
    chat.join("max");

    assertThat(kinds("/v1/reports")).containsExactly("member", "gone", "bot", "guest", "webhook");
  }

  private void report(String message) {
    String body = "{\"room\":\"general\",\"message\":\"%s\"}".formatted(message);
    send("ann", "PUT", "/v1/reports/" + chat.id(), body);
  }

  private List<String> ids() {
    return send("ann", "GET", MESSAGES, "").findValuesAsText("id");
  }

  private List<String> kinds(String path) {
    return send(path.contains("dms") ? "ann" : "olga", "GET", path, "")
        .findValuesAsText("authorKind");
  }

  private JsonNode send(String who, String method, String path, String body) {
    HttpFixture.Reply reply = chat.ask(who, method, path, body);
    assertThat(reply.status()).as(reply.body()).isLessThan(300);
    return reply.body().startsWith("{") ? reply.json() : null;
  }
}
