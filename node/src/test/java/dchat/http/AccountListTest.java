package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.chat.command.AccountCommand;
import dchat.chat.command.Restriction;
import dchat.chat.command.Role;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The list of all accounts. */
class AccountListTest extends HttpTest {
  private PopulatedChat chat;

  @BeforeEach
  void open() throws Exception {
    start();
    chat = new PopulatedChat(node);
    for (String name : List.of("olga", "Mona", "rita", "bob", "bobby", "carl")) {
      chat.join(name);
    }
    chat.promote("Mona", Role.MODERATOR);
  }

  private JsonNode list(String person, String query) {
    return chat.ask(person, "GET", "/v1/accounts" + query, "").json();
  }

  private static List<String> names(JsonNode answer) {
    return answer.path("accounts").findValuesAsText("name");
  }

  private JsonNode one(String person, String name) {
    return list(person, "?limit=1&prefix=" + name).path("accounts").path(0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"Mona", "olga", "administrator"})
  void moderators_and_administrators_see_everybody(String person) {
    JsonNode all = list(person, "");
    assertThat(names(all)).containsExactly("bob", "bobby", "carl", "Mona", "olga", "rita");
    assertThat(all.path("accounts").findValuesAsText("role"))
        .containsExactly("member", "member", "member", "moderator", "owner", "member");
    assertThat(names(list(person, "?role=owner"))).containsExactly("olga");
    assertThat(names(list(person, "?prefix=b"))).containsExactly("bob", "bobby");
  }

  @Test
  void moderators_find_people_by_any_word_of_their_display_name() {
    chat.ask("bob", "PUT", "/v1/accounts/me/display-name", "{\"displayName\":\"Zoë Müller\"}");

    JsonNode found = list("Mona", "?search=mull");

    assertThat(names(found)).containsExactly("bob");
    assertThat(found.at("/accounts/0/displayName").asText()).isEqualTo("Zoë Müller");
  }

  @ParameterizedTest
  @ValueSource(strings = {"guest", "bob"})
  void others_find_only_names_whose_beginning_they_know(String person) {
    assertThat(list(person, "?prefix=bo")).hasToString("{\"names\":[\"bob\",\"bobby\"]}");
    assertThat(list(person, "").path("field").asText()).isEqualTo("prefix");
    for (String more : List.of("role=owner", "after=bob")) {
      assertProblem(
          chat.ask(person, "GET", "/v1/accounts?prefix=bo&" + more, ""), 403, "not-allowed");
    }
  }

  @Test
  void members_see_everybody_but_no_bans_if_strangers_cannot_register() {
    chat.ask("olga", "PATCH", "/v1/policy", "{\"registration\":\"invite\"}");
    chat.restrict("carl", Restriction.Kind.BAN);
    chat.promote("bobby", Role.BOT);

    assertThat(names(list("bob", "")))
        .containsExactly("bob", "bobby", "carl", "Mona", "olga", "rita");
    assertThat(one("bob", "carl").path("restrictions")).isEmpty();
    assertThat(names(list("guest", ""))).isEmpty();
    assertThat(names(list("bobby", ""))).isEmpty();
  }

  @Test
  void each_page_continues_after_the_previous_one() {
    List<String> seen = new ArrayList<>();
    JsonNode page = list("Mona", "?limit=4");
    seen.addAll(names(page));
    // People come and go while somebody reads.
    chat.apply(new AccountCommand.DeleteAccount(chat.session("Mona"), chat.account("Mona")));
    chat.join("anna");
    page = list("olga", "?limit=4&after=" + page.path("next").asText());
    seen.addAll(names(page));
    assertThat(seen).containsExactly("bob", "bobby", "carl", "Mona", "olga", "rita");
    assertThat(page.path("next").isNull()).isTrue();
  }

  @Test
  void it_shows_who_is_here_and_when_the_others_were() {
    chat.apply(new AccountCommand.LogOut(chat.session("carl")));
    Runnable leave = node.presence.enter(chat.account("bob"));

    assertThat(one("Mona", "bob").path("online").asBoolean()).isTrue();
    leave.run();
    assertThat(one("Mona", "bob").path("online").asBoolean()).isFalse();
    assertThat(one("Mona", "bob").path("lastUsed").asText()).startsWith("20").endsWith("Z");
    assertThat(one("Mona", "carl").path("lastUsed").isNull()).isTrue();
    assertThat(node.proposed).as("reading writes nothing to the log").isEmpty();
  }

  @Test
  void bans_and_mutes_stand_beside_the_person_unless_their_room_is_hidden() {
    chat.restrict("bob", Restriction.Kind.BAN);
    chat.createPrivateRoom("rita", "plans");
    String mute = "{\"kind\":\"mute\",\"account\":\"carl\",\"room\":\"plans\"}";
    assertThat(chat.ask("rita", "PUT", "/v1/restrictions/r1", mute).status()).isEqualTo(200);

    JsonNode ban = one("Mona", "bob").path("restrictions").path(0);
    assertThat(ban.path("kind").asText()).isEqualTo("ban");
    assertThat(ban.path("reason").asText()).isEqualTo("spam");
    assertThat(one("Mona", "bobby").path("restrictions")).isEmpty();
    assertThat(one("Mona", "carl").path("restrictions")).isEmpty();
    assertThat(
            chat.ask("Mona", "DELETE", "/v1/restrictions/" + ban.path("id").asText(), "").status())
        .isEqualTo(200);
    assertThat(one("Mona", "bob").path("restrictions")).isEmpty();
  }
}
