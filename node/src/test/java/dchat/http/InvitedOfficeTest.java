package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.http.HttpFixture.Reply;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Many people register from one address. No limit refills while a test runs. */
@Tag("gate")
class InvitedOfficeTest extends HttpTest {
  private PopulatedChat chat;

  /** Starts a chat, and returns an invitation. */
  private String invite(String registration, int uses) throws Exception {
    chat =
        new PopulatedChat(
            start(
                "trusted-proxies = [\"127.0.0.1\"]",
                "accounts.limits.registrations { at-once = 20, then-every = 1 hour }",
                "accounts.limits.logins-per-address { at-once = 50, then-every = 1 hour }"));
    chat.join("ann");
    chat.ask("ann", "PATCH", "/v1/policy", "{\"registration\":\"" + registration + "\"}");
    Reply made = chat.ask("ann", "POST", "/v1/invitations", "{\"uses\":" + uses + "}");
    return made.json().path("code").asText();
  }

  private int post(String path, int person, String more) {
    String body =
        "{\"name\":\"person%d\",\"password\":\"seven blue herons\"%s}".formatted(person, more);
    return Person.ask(node, "POST", path, body, "X-Forwarded-For", "203.0.113.7").status();
  }

  private List<Integer> register(int from, int to, String code) {
    return IntStream.range(from, to)
        .mapToObj(person -> post("/v1/accounts", person, ",\"invitation\":\"" + code + "\""))
        .toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"invite", "open"})
  void sixty_invited_people_register_and_sign_in(String registration) throws Exception {
    assertThat(register(0, 60, invite(registration, 60))).containsOnly(201);
    assertThat(IntStream.range(0, 60).map(person -> post("/v1/session", person, "")))
        .containsOnly(201);
  }

  @Test
  void after_twenty_wrong_codes_the_right_one_gets_no_answer_either() throws Exception {
    String code = invite("invite", 60);

    assertThat(register(0, 20, "guess")).containsOnly(403);
    assertThat(register(20, 21, code)).containsExactly(429);
  }

  @Test
  void an_invitation_adds_only_its_uses_to_open_registration() throws Exception {
    String code = invite("open", 2);

    assertThat(register(0, 12, code)).containsOnly(201);
    assertThat(register(12, 22, "guess")).containsOnly(201);
    assertThat(register(22, 23, code)).containsExactly(429);
  }
}
