package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.chat.command.RetentionCommand.CleanUp;
import dchat.http.HttpFixture.Reply;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a person holds, and what becomes of it when their access ends. Ann is an owner. */
@Tag("gate")
class OffboardingTest extends SsoTest {
  private static final Duration CHECK = Duration.ofMinutes(21);
  private static final String TOKEN = "t".repeat(32);
  private static final String HOLDINGS = "/v1/accounts/ann/holdings";

  private Person ann;
  private Person bot;
  private String alerts;

  @BeforeEach
  void ann_has_a_bot_and_two_webhooks() throws Exception {
    restart("hooks.allowed-targets = [\"%s\"]".formatted(provider.issuer()));
    node.apply(new CleanUp().encoded());
    ann = signIn("ann");
    ok(olga().put("/v1/accounts/ann/role", "{\"role\":\"owner\"}"));
    bot = signedIn(ann.ask("POST", "/v1/bots", "{\"name\":\"reader\"}"));
    String url = addHook("alerts", "general", "").path("url").asText();
    alerts = url.substring(url.indexOf("/v1/"));
    addHook("deploy", "general", ",\"word\":\"!go\",\"to\":\"" + provider.issuer() + "/go\"");
  }

  private JsonNode addHook(String name, String room, String more) {
    String body = "{\"name\":\"%s\",\"room\":\"%s\"%s}".formatted(name, room, more);
    return ok(ann.ask("POST", "/v1/hooks", body));
  }

  private static JsonNode ok(Reply reply) {
    assertThat(reply.status()).as(reply.body()).isBetween(200, 201);
    return reply.json();
  }

  private static boolean reads(Person person) {
    return person.get("/v1/accounts/me").status() == 200;
  }

  private void refuseAnn() {
    provider.disable("id-ann");
    after(CHECK);
  }

  private List<String> warnings() {
    return node.health().matters().stream()
        .filter(matter -> matter.name().startsWith("holdings"))
        .map(matter -> matter.text())
        .toList();
  }

  private Reply comeBack(String name, Optional<String> invitation) {
    atProvider(name);
    var visit = visit().put("newAccount", true);
    invitation.ifPresent(code -> visit.put("invitation", code));
    return finish(visit);
  }

  private Optional<String> invitation() {
    return Optional.of(ok(olga().ask("POST", "/v1/invitations", "{}")).path("code").asText());
  }

  @Test
  void deactivating_answers_with_what_is_left_to_decide() {
    signIn("bob");
    ok(ann.ask("POST", "/v1/invitations", "{}"));
    ok(ann.ask("POST", "/v1/accounts/bob/reset", ""));
    JsonNode before = ok(olga().get(HOLDINGS));
    assertThat(List.of("sessions", "bots", "hooks", "invitations", "resetCodes"))
        .map(kind -> before.path(kind).size())
        .containsExactly(1, 1, 2, 1, 1);
    assertThat(before.findValuesAsText("stopped")).containsOnly("false");

    JsonNode left = ok(olga().put("/v1/accounts/ann/deactivation", "")).path("holdings");

    assertThat(left.findValuesAsText("name")).containsExactly("reader", "alerts", "deploy");
    assertThat(left.findValuesAsText("stopped")).containsOnly("true");
    assertThat(left.path("sessions")).isEmpty();
    assertThat(left.path("invitations")).isEmpty();
    assertThat(warnings())
        .containsExactly(
            "The access of ann has changed. Stopped: the webhook alerts, the webhook deploy, the"
                + " bot reader.");
  }

  @Test
  void a_refusal_ends_the_stream_of_a_bot_and_leaves_alerts_alone() throws Exception {
    try (EventReader stream = node.events("/v1/events", "Authorization", "Bearer " + bot.token())) {
      stream.nextCluster();
      refuseAnn();
      olga().say("m1", "after she has left");

      for (var event = stream.next(); event.isPresent(); event = stream.next()) {
        assertThat(event.get().data().toString()).doesNotContain("after she has left");
      }
    }

    assertThat(Person.ask(node, "POST", alerts, "disk full").status()).isEqualTo(200);
    assertThat(warnings())
        .singleElement()
        .asString()
        .endsWith(
            "Stopped: the webhook deploy, the bot reader. Still working: the webhook alerts.");
  }

  @Test
  void taking_over_replaces_the_secrets_and_ends_the_warning() {
    refuseAnn();

    String token = "{\"token\":\"" + TOKEN + "\"}";
    ok(olga().ask("POST", "/v1/bots/reader", token));
    ok(olga().ask("POST", "/v1/bots/reader", token));
    ok(olga().ask("POST", "/v1/hooks/alerts", ""));
    ok(olga().delete("/v1/hooks/deploy"));

    assertThat(reads(bot)).isFalse();
    assertThat(reads(new Person(node, "reader", TOKEN))).isTrue();
    assertThat(olga().values(HOLDINGS, "name")).isEmpty();
    assertThat(olga().values("/v1/accounts/olga/holdings", "name"))
        .containsOnly("reader", "alerts");
    assertThat(warnings()).isEmpty();
  }

  @Test
  void a_former_token_or_a_person_cannot_be_renewed() {
    refuseAnn();

    String former = "{\"token\":\"" + bot.token() + "\"}";
    assertProblem(olga().ask("POST", "/v1/bots/reader", former), 400, "wrong-field-type", "token");
    assertProblem(olga().ask("POST", "/v1/bots/ann", ""), 403, "not-allowed");
  }

  @Test
  void owners_learn_that_a_webhook_of_a_private_room_has_stopped_but_not_its_name() {
    ok(ann.put("/v1/rooms/merger", "{\"private\":true}"));
    addHook("lawyers", "merger", "");
    ok(ann.put("/v1/rooms/merger/members/" + signIn("bob").name(), ""));

    ok(olga().delete("/v1/accounts/ann"));

    JsonNode left = ok(olga().get(HOLDINGS));
    assertThat(left.path("hiddenHooks").asInt()).isOne();
    assertThat(left + " " + warnings())
        .contains("a webhook of a private room")
        .doesNotContain("lawyers", "merger");
    after(Duration.ofDays(8));
    assertThat(warnings()).isEmpty();
  }

  @Test
  void a_bot_outlasts_a_demotion_but_not_the_deactivation_after_it() {
    ok(olga().put("/v1/accounts/ann/role", "{\"role\":\"member\"}"));
    for (int i = 0; i < 4; i++) {
      node.apply(new CleanUp().encoded());
    }
    assertThat(reads(bot)).isTrue();

    ok(olga().put("/v1/accounts/ann/deactivation", ""));

    assertThat(reads(bot)).isFalse();
  }

  @Test
  void an_owner_signs_out_one_device() {
    policy("sessions", "many");
    Person second = signIn("ann");
    String first = olga().values(HOLDINGS, "id").getFirst();

    ok(olga().delete("/v1/accounts/ann/sessions/" + first));

    assertThat(List.of(reads(ann), reads(second))).containsExactly(false, true);
  }

  @Test
  void a_mute_follows_a_person_to_a_new_account() {
    Person bob = signIn("bob");
    ok(olga().put("/v1/restrictions/r1", "{\"kind\":\"mute\",\"account\":\"bob\"}"));
    ok(bob.ask("POST", "/v1/accounts/me/deletion", "{\"password\":\"bob\"}"));

    Person again = signIn("bob");

    assertThat(again.name()).isEqualTo("bob-2");
    assertProblem(again.write("/v1/rooms/general", "m1", "hello"), 403, "muted");
  }

  @Test
  void a_muted_moderator_cannot_post_through_a_webhook_and_owners_are_told() {
    ok(olga().put("/v1/accounts/ann/role", "{\"role\":\"moderator\"}"));
    String url = ok(ann.ask("POST", "/v1/hooks/alerts", "")).path("url").asText();
    ok(olga().delete("/v1/hooks/deploy"));
    ok(ann.put("/v1/rooms/ops", "{}"));
    addHook("pager", "ops", "");

    String mute = "{\"kind\":\"mute\",\"account\":\"ann\",\"room\":\"general\"}";
    ok(olga().put("/v1/restrictions/r1", mute));

    String path = url.substring(url.indexOf("/v1/"));
    assertThat(Person.ask(node, "POST", path, "hello").status()).isEqualTo(404);
    assertProblem(ann.ask("POST", "/v1/hooks/alerts", ""), 403, "muted");
    String another = "{\"name\":\"voice\",\"room\":\"general\"}";
    assertProblem(ann.ask("POST", "/v1/hooks", another), 403, "muted");
    assertThat(warnings())
        .singleElement()
        .asString()
        .contains("Stopped: the webhook alerts. Still working: the webhook pager");
  }

  @Test
  void an_owner_restarts_a_webhook_under_its_former_url() {
    ok(olga().put("/v1/accounts/ann/deactivation", ""));
    String token = alerts.substring(alerts.lastIndexOf('/') + 1);

    ok(olga().ask("POST", "/v1/hooks/alerts", "{\"token\":\"" + token + "\"}"));

    assertThat(Person.ask(node, "POST", alerts, "disk full").status()).isEqualTo(200);
  }

  @Test
  void unlinking_does_not_free_anybody_from_a_later_deactivation() {
    ok(ann.delete("/v1/sso/links/ann"));
    ok(olga().put("/v1/accounts/ann/deactivation", ""));

    assertProblem(comeBack("ann", Optional.empty()), 403, "deactivated");
  }

  @Test
  void after_the_erasure_of_a_deactivated_account_only_a_new_invitation_admits_its_person() {
    Optional<String> earlier = invitation();
    ok(olga().put("/v1/accounts/ann/deactivation", ""));
    ok(olga().delete("/v1/accounts/ann?messages=erase"));
    after(Duration.ofMinutes(1));

    assertProblem(comeBack("ann", Optional.empty()), 403, "deactivated");
    assertProblem(comeBack("ann", earlier), 403, "deactivated");
    ok(comeBack("ann", invitation()));
  }

  @Test
  void a_refusal_revokes_a_reset_code_that_would_lift_it() {
    var administrator = new Person(node, "", node.adminToken.orElseThrow().text());
    JsonNode code = ok(administrator.ask("POST", "/v1/accounts/ann/recovery", "")).path("code");

    refuseAnn();

    String body = "{\"resetCode\":%s,\"new\":\"%s\"}".formatted(code, Person.PASSWORD);
    assertProblem(
        Person.ask(node, "PUT", "/v1/accounts/ann/password", body), 401, "bad-credentials");
  }
}
