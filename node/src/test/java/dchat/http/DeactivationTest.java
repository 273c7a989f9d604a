package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.chat.command.Role;
import dchat.http.HttpFixture.Reply;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Deactivated accounts over HTTP. Ann owns the chat. */
class DeactivationTest extends HttpTest {
  private static final String BOB = "/v1/accounts/bob/deactivation";
  private static final String DORA = "{'name':'dora','password':'seven blue herons'}";

  private PopulatedChat chat;

  @BeforeEach
  void open() throws Exception {
    chat = new PopulatedChat(start());
    chat.join("ann");
    chat.join("bob");
    chat.join("carl");
  }

  /** Single quotes in the body stand for double ones. */
  private Reply ask(String who, String method, String path, String body) {
    return chat.ask(who, method, path, body.replace('\'', '"'));
  }

  private JsonNode done(String who, String method, String path, String body) {
    Reply reply = ask(who, method, path, body);
    assertThat(reply.status()).as(reply.body()).isBetween(200, 201);
    return reply.json();
  }

  private JsonNode get(String who, String path) {
    return done(who, "GET", path, "");
  }

  @Test
  void every_way_in_ends_and_the_password_works_again_afterwards() {
    done("guest", "POST", "/v1/accounts", DORA);
    String token = done("guest", "POST", "/v1/session", DORA).path("token").asText();
    String code = done("ann", "POST", "/v1/accounts/dora/reset", "").path("code").asText();
    String reset = "{'resetCode':'" + code + "','new':'nine green owls'}";

    done("ann", "PUT", "/v1/accounts/dora/deactivation", "");

    Reply ended = node.get("/v1/accounts/me", "Authorization", "Bearer " + token);
    assertProblem(ended, 401, "session-ended");
    assertThat(ended.body()).contains("Your account is deactivated", "\"reason\":\"revoked\"");
    assertProblem(ask("guest", "POST", "/v1/session", DORA), 403, "deactivated");
    assertProblem(ask("guest", "PUT", "/v1/accounts/dora/password", reset), 401, "bad-credentials");
    assertProblem(ask("ann", "POST", "/v1/accounts/dora/reset", ""), 409, "account-deactivated");

    done("ann", "DELETE", "/v1/accounts/dora/deactivation", "");
    done("guest", "POST", "/v1/session", DORA);
    assertThat(node.get("/v1/accounts/me", "Authorization", "Bearer " + token).status())
        .isEqualTo(401);
    assertThat(get("ann", "/v1/audit").findValuesAsText("action"))
        .contains("deactivate", "reactivate");
  }

  @Test
  void invitations_and_webhooks_end_and_the_role_stays() {
    chat.promote("bob", Role.MODERATOR);
    done("bob", "POST", "/v1/invitations", "{}");
    done("bob", "POST", "/v1/hooks", "{'name':'alerts','room':'general'}");

    done("ann", "PUT", BOB, "");

    assertThat(get("ann", "/v1/invitations").path("invitations")).isEmpty();
    assertThat(get("ann", "/v1/hooks").at("/hooks/0/stopped").asBoolean()).isTrue();
    JsonNode bob = get("ann", "/v1/accounts?prefix=bob").at("/accounts/0");
    assertThat(bob.path("role").asText()).isEqualTo("moderator");
    assertThat(bob.path("deactivated").asBoolean()).isTrue();
    assertThat(get("ann", "/v1/accounts/bob/export").path("deactivated").asBoolean()).isTrue();
  }

  @Test
  void colleagues_see_it_and_can_neither_reach_nor_add_the_person() {
    done("ann", "PUT", "/v1/groups/oncall", "{'members':['bob','carl']}");
    done("carl", "PUT", "/v1/dms/ann,bob/messages/g1", "{'text':'hi'}");
    chat.createPrivateRoom("carl", "board");

    done("ann", "PUT", BOB, "");

    assertThat(get("carl", "/v1/people").path("people"))
        .hasToString("[{\"name\":\"bob\",\"deactivated\":true}]");
    assertThat(get("carl", "/v1/accounts?prefix=bo").path("names")).isEmpty();
    String refused = "account-deactivated";
    assertProblem(ask("carl", "PUT", "/v1/dms/bob/messages/d1", "{'text':'hi'}"), 409, refused);
    assertProblem(ask("carl", "PUT", "/v1/rooms/board/members/bob", ""), 409, refused);
    assertProblem(ask("ann", "PUT", "/v1/groups/new", "{'members':['bob']}"), 409, refused);
    done("carl", "PUT", "/v1/dms/ann,bob/messages/g2", "{'text':'just us'}");
    assertThat(
            done("ann", "POST", "/v1/rooms/general/audience", "{'text':'@channel @oncall @bob'}")
                .path("notified")
                .asInt())
        .isEqualTo(1);
    assertThat(get("ann", "/v1/groups").at("/groups/0/members")).hasToString("[\"carl\"]");

    done("ann", "PUT", "/v1/groups/oncall", "{'members':['ann']}");
    done("ann", "DELETE", BOB, "");
    assertThat(get("ann", "/v1/groups").at("/groups/0/members")).hasToString("[\"ann\",\"bob\"]");
    done("carl", "PUT", "/v1/dms/bob/messages/d1", "{'text':'hi'}");
  }

  @Test
  void a_private_room_passes_to_a_member_and_comes_back() {
    chat.createPrivateRoom("bob", "board");
    done("bob", "PUT", "/v1/rooms/board/members/carl", "");

    done("ann", "PUT", BOB, "");
    assertThat(get("carl", "/v1/rooms/board").path("owner").asText()).isEqualTo("carl");
    assertProblem(
        ask("carl", "PATCH", "/v1/rooms/board", "{'owner':'bob'}"), 409, "account-deactivated");

    done("ann", "DELETE", BOB, "");
    assertThat(get("carl", "/v1/rooms/board").path("owner").asText()).isEqualTo("bob");
  }

  @Test
  void an_active_owner_always_remains() {
    chat.promote("bob", Role.OWNER);
    assertProblem(ask("bob", "PUT", BOB, ""), 403, "not-allowed");
    done("ann", "PUT", BOB, "");

    assertProblem(
        ask("administrator", "PUT", "/v1/accounts/ann/deactivation", ""), 409, "last-owner");
    assertProblem(
        ask("ann", "PUT", "/v1/accounts/ann/role", "{'role':'member'}"), 409, "last-owner");
  }

  @Test
  void erasure_removes_the_mark() {
    done("ann", "PUT", BOB, "");
    done("ann", "DELETE", "/v1/accounts/bob?messages=erase", "");

    assertThat(get("ann", "/v1/people").path("people")).isEmpty();
    assertProblem(ask("ann", "DELETE", BOB, ""), 404, "unknown-account");
  }
}
