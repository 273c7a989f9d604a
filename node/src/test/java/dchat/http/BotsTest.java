package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.http.HttpFixture.Reply;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Accounts for programs, which owners create without an invitation or a password. */
class BotsTest extends HttpTest {
  private PopulatedChat chat;

  @BeforeEach
  void open() throws Exception {
    start();
    chat = new PopulatedChat(node);
  }

  private Reply add(String name, String key) {
    return Person.ask(
        node,
        "POST",
        "/v1/bots",
        "{\"name\":\"" + name + "\"}",
        "Authorization",
        "Bearer " + node.adminToken.orElseThrow().text(),
        "Idempotency-Key",
        key);
  }

  private Reply me(Reply bot) {
    String token = "Bearer " + bot.json().path("token").asText();
    return Person.ask(node, "GET", "/v1/accounts/me", "", "Authorization", token);
  }

  @Test
  void a_bot_can_use_its_token_at_once_and_as_a_password() {
    chat.join("olga");
    chat.ask("olga", "PATCH", "/v1/policy", "{\"registration\":\"closed\"}");
    Reply bot = add("backup-bot", "k1");
    assertThat(bot.status()).as(bot.body()).isEqualTo(201);
    assertThat(me(bot).json().path("role").asText()).isEqualTo("bot");
    String credentials =
        "{\"name\":\"backup-bot\",\"password\":\"%s\"}"
            .formatted(bot.json().path("token").asText());
    assertThat(Person.ask(node, "POST", "/v1/session", credentials).status()).isEqualTo(201);
  }

  @Test
  void the_list_of_accounts_shows_bots_of_any_role_and_whether_they_have_stopped() {
    Person.registered(node, "olga");
    Person otto = Person.registered(node, "otto");
    var admin = new Person(node, "administrator", node.adminToken.orElseThrow().text());
    admin.put("/v1/accounts/otto/role", "{\"role\":\"owner\"}");
    otto.ask("POST", "/v1/bots", "{\"name\":\"ci\"}");
    admin.put("/v1/accounts/ci/role", "{\"role\":\"moderator\"}");
    assertThat(admin.values("/v1/accounts", "bot")).containsExactly("active");
    admin.put("/v1/accounts/otto/deactivation", "");
    assertThat(admin.values("/v1/accounts", "bot")).containsExactly("stopped");
    admin.ask("POST", "/v1/bots/ci", "");
    assertThat(admin.values("/v1/accounts", "bot")).containsExactly("active");
  }

  /** The answer with the token may have been lost. */
  @Test
  void a_repeated_request_gets_another_token() {
    chat.join("olga");
    Reply lost = add("backup-bot", "k1");
    Reply bot = add("backup-bot", "k1");
    assertThat(me(bot).status()).isEqualTo(200);
    assertThat(me(lost).status()).isEqualTo(401);
    assertProblem(add("backup-bot", "k2"), 409, "name-taken");
    assertProblem(add("Olga", "k3"), 409, "name-taken");
  }

  /** The first request may arrive after its repetition. */
  @Test
  void a_token_chosen_by_the_client_stays_valid() {
    chat.join("olga");
    String token = "t".repeat(43);
    String bot = "{\"name\":\"backup-bot\",\"token\":\"%s\"}".formatted(token);
    String admin = "Bearer " + node.adminToken.orElseThrow().text();
    for (int i = 0; i < 2; i++) {
      assertThat(
              Person.ask(
                      node,
                      "POST",
                      "/v1/bots",
                      bot,
                      "Authorization",
                      admin,
                      "Idempotency-Key",
                      "k1")
                  .json()
                  .path("token")
                  .asText())
          .isEqualTo(token);
    }
    assertThat(
            Person.ask(node, "GET", "/v1/accounts/me", "", "Authorization", "Bearer " + token)
                .status())
        .isEqualTo(200);
    assertProblem(
        chat.ask("olga", "POST", "/v1/bots", "{\"name\":\"b2\",\"token\":\"guess\"}"),
        400,
        "wrong-field-type",
        "token");
  }

  /** One program would otherwise post as the other, and in the other's room. */
  @Test
  void two_bots_or_two_webhooks_cannot_have_the_same_token() {
    chat.join("olga");
    String token = "\"token\":\"" + "t".repeat(43) + '"';
    String bot = "{\"name\":\"%s\",%s}";
    String hook = "{\"name\":\"%s\",\"room\":\"general\",%s}";
    String otherToken = token.replace("tt", "uu");
    assertThat(
            List.of(
                chat.ask("olga", "POST", "/v1/bots", bot.formatted("b1", token)),
                chat.ask("olga", "POST", "/v1/hooks", hook.formatted("h1", token)),
                chat.ask("olga", "POST", "/v1/hooks", hook.formatted("h2", otherToken))))
        .extracting(Reply::status)
        .containsOnly(201);
    for (Reply refused :
        List.of(
            chat.ask("olga", "POST", "/v1/bots", bot.formatted("b2", token)),
            chat.ask("olga", "POST", "/v1/hooks", hook.formatted("h3", token)),
            chat.ask("olga", "POST", "/v1/hooks/h2", "{" + token + "}"))) {
      assertProblem(refused, 400, "wrong-field-type", "token");
    }
    assertThat(chat.ask("olga", "POST", "/v1/hooks/H1", "{" + token + "}").status()).isEqualTo(200);
  }

  @Test
  void the_owner_of_the_chat_comes_first() {
    assertProblem(add("backup-bot", "k1"), 409, "last-owner");
    chat.join("olga");
    assertThat(chat.ask("olga", "GET", "/v1/accounts/me", "").json().path("role").asText())
        .isEqualTo("owner");
  }

  @Test
  void a_member_is_refused_before_anything_is_hashed_or_proposed() {
    chat.join("olga");
    chat.join("ann");
    node.proposed.clear();

    assertProblem(chat.ask("ann", "POST", "/v1/bots", "{\"name\":\"b1\"}"), 403, "not-allowed");
    assertThat(node.proposed).isEmpty();
  }

  @Test
  void a_new_bot_counts_once_towards_the_limit_of_its_maker() throws Exception {
    chat.join("olga");
    start("limits { commands-at-once = 1, commands-per-second = 1, exempt = [] }");
    IntFunction<Reply> add = i -> askAsOlga("{\"name\":\"b" + i + "\"}");

    assertThat(add.apply(0).status()).isEqualTo(201);
    assertThat(IntStream.range(1, 100).mapToObj(add).anyMatch(reply -> reply.status() == 429))
        .isTrue();
  }

  private Reply askAsOlga(String body) {
    return Person.ask(node, "POST", "/v1/bots", body, "Authorization", "Bearer token-olga");
  }
}
