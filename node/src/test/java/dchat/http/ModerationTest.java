package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.chat.command.AccountCommand;
import dchat.chat.command.AccountCommand.SignInFailed;
import dchat.chat.command.Role;
import dchat.process.CapturedLog;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Moderation over HTTP, and the explanations that restricted members get. */
class ModerationTest extends HttpTest {
  private PopulatedChat chat;

  @BeforeEach
  void open() throws Exception {
    start();
    chat = new PopulatedChat(node);
    for (String name : List.of("olga", "mona", "rita", "bob")) {
      chat.join(name);
    }
    chat.promote("mona", Role.MODERATOR);
  }

  private HttpFixture.Reply restrict(String id, String body) {
    return chat.ask("mona", "PUT", "/v1/restrictions/" + id, body);
  }

  private String post(String name, String room) {
    String path = "/v1/rooms/" + room + "/messages/" + chat.id();
    return chat.ask(name, "PUT", path, "{\"text\":\"hi\"}").json().path("detail").asText();
  }

  @Test
  void a_muted_person_learns_for_how_long_and_why() {
    restrict(
        "r1", "{\"kind\":\"mute\",\"account\":\"bob\",\"duration\":\"3h\",\"reason\":\"spam\"}");

    assertThat(post("bob", "general"))
        .isEqualTo("A moderator has muted you for 3 more hours. Reason: spam");
  }

  @Test
  void a_person_who_is_banned_from_a_room_learns_that_it_is_only_the_room() {
    chat.createRoom("rita", "plans");
    chat.ask(
        "rita",
        "PUT",
        "/v1/restrictions/r1",
        "{\"kind\":\"ban\",\"account\":\"bob\",\"room\":\"plans\",\"duration\":\"10m\"}");

    assertThat(post("bob", "plans"))
        .isEqualTo("A moderator has banned you in plans for 10 more minutes.");
    assertThat(post("bob", "general")).isEmpty();
  }

  @Test
  void someone_who_was_kicked_may_return_after_a_minute() {
    restrict("r1", "{\"kind\":\"kick\",\"account\":\"bob\"}");

    assertThat(chat.ask("bob", "GET", "/v1/rooms", "").json().path("detail").asText())
        .isEqualTo("A moderator has banned you for 1 more minute.");
    node.nowMillis += 61_000;
    assertThat(chat.ask("bob", "GET", "/v1/rooms", "").json().path("detail").asText())
        .isEqualTo("A moderator has removed you. You can sign in again.");
  }

  @Test
  void a_muted_person_can_be_added_to_a_private_room_and_a_banned_one_cannot() {
    chat.createPrivateRoom("rita", "plans");
    restrict("r1", "{\"kind\":\"mute\",\"account\":\"bob\"}");
    String bob = "/v1/rooms/plans/members/bob";
    assertThat(chat.ask("rita", "PUT", bob, "{}").status()).isEqualTo(200);

    chat.ask("rita", "DELETE", bob, "");
    restrict("r2", "{\"kind\":\"ban\",\"account\":\"bob\"}");
    assertThat(chat.ask("rita", "PUT", bob, "{}").json().path("detail").asText())
        .isEqualTo("bob is banned. Lift the ban first.");
  }

  @Test
  void a_refusal_names_the_room_or_the_field_that_is_wrong() {
    String inNowhere = "{\"kind\":\"mute\",\"account\":\"bob\",\"room\":\"nowhere\"}";
    assertThat(restrict("r1", inNowhere).json().path("detail").asText())
        .isEqualTo("There is no room nowhere.");

    chat.createPrivateRoom("rita", "plans");
    HttpFixture.Reply owner = chat.ask("rita", "PATCH", "/v1/rooms/plans", "{\"owner\":\"bob\"}");
    assertProblem(owner, 404, "unknown-account", "owner");
  }

  @Test
  void nobody_sees_a_muted_person_typing() throws Exception {
    try (EventReader olga = node.events("/v1/events", "Authorization", "Bearer token-olga")) {
      assertThat(olga.nextChange().type()).isEqualTo("snapshot");
      restrict("r1", "{\"kind\":\"mute\",\"account\":\"bob\"}");
      chat.ask("bob", "PUT", "/v1/rooms/general/typing", "");
      chat.ask("bob", "PUT", "/v1/dms/olga/typing", "");
      chat.ask("rita", "PUT", "/v1/rooms/general/typing", "");
      assertThat(olga.nextChange().data().path("user").asText()).isEqualTo("rita");
    }
  }

  @Test
  void guests_who_cannot_write_cannot_show_that_they_are_typing() {
    chat.ask("olga", "PATCH", "/v1/policy", "{\"guests\":\"read-only\"}");
    HttpFixture.Reply reply =
        chat.ask("guest", "PUT", "/v1/rooms/general/typing", "{\"user\":\"eve\"}");
    assertProblem(reply, 401, "sign-in-required");
  }

  @Test
  void the_same_person_reports_a_message_once() {
    String message = chat.post("bob", "general", "buy this");
    String report = "{\"room\":\"general\",\"message\":\"%s\"}".formatted(message);
    for (String reporter : List.of("rita", "rita", "olga")) {
      chat.ask(reporter, "PUT", "/v1/reports/" + chat.id(), report);
    }

    assertThat(chat.ask("mona", "GET", "/v1/reports", "").json().path("reports")).hasSize(2);
  }

  @Test
  void the_author_of_a_reported_message_never_sees_the_report() {
    chat.createRoom("rita", "plans");
    report("bob", "plans", chat.post("rita", "plans", "an insult"));
    report("bob", "general", chat.post("mona", "general", "another one"));

    assertThat(reported("rita")).isEmpty();
    assertThat(reported("mona")).containsExactly("an insult");
    assertThat(reported("olga")).containsExactly("an insult", "another one");
    JsonNode reports = chat.ask("olga", "GET", "/v1/reports", "").json().path("reports");
    for (int i = 0; i < 2; i++) {
      String path = "/v1/reports/" + reports.path(i).path("id").asText();
      chat.ask(i == 0 ? "rita" : "mona", "DELETE", path, "");
      assertThat(reported("olga")).hasSize(2);
    }
  }

  @Test
  void a_report_keeps_the_text_until_it_is_closed() {
    String message = chat.post("rita", "general", "an insult");
    report("bob", "general", message);
    String path = "/v1/rooms/general/messages/" + message;
    chat.ask("rita", "PATCH", path, "{\"text\":\"a compliment\"}");
    assertThat(reported("mona")).containsExactly("an insult");
    chat.ask("rita", "DELETE", path, "");
    assertThat(reported("mona")).containsExactly("an insult");

    JsonNode report = chat.ask("mona", "GET", "/v1/reports", "").json().path("reports").path(0);
    chat.ask("mona", "DELETE", "/v1/reports/" + report.path("id").asText(), "");
    assertThat(reported("mona")).isEmpty();
  }

  @Test
  void moderators_see_a_message_that_was_reported_in_a_private_room_but_not_the_room() {
    chat.createPrivateRoom("rita", "plans");
    chat.ask("rita", "PUT", "/v1/rooms/plans/members/bob", "");
    report("bob", "plans", chat.post("rita", "plans", "an insult"));

    for (String moderator : List.of("mona", "administrator")) {
      assertThat(reported(moderator)).containsExactly("an insult");
      assertThat(chat.ask(moderator, "GET", "/v1/reports", "").body()).doesNotContain("plans");
    }
    JsonNode report = chat.ask("mona", "GET", "/v1/reports", "").json().path("reports").path(0);
    chat.ask("mona", "DELETE", "/v1/reports/" + report.path("id").asText(), "");
    assertThat(reported("mona")).isEmpty();
    assertThat(chat.ask("olga", "GET", "/v1/audit", "").body())
        .contains("close-report")
        .doesNotContain("plans");
  }

  private void report(String by, String room, String message) {
    String body = "{\"room\":\"%s\",\"message\":\"%s\"}".formatted(room, message);
    assertThat(chat.ask(by, "PUT", "/v1/reports/" + chat.id(), body).status()).isEqualTo(201);
  }

  private List<String> reported(String reader) {
    return chat.ask(reader, "GET", "/v1/reports", "")
        .json()
        .path("reports")
        .findValuesAsText("text");
  }

  @Test
  void the_audit_log_has_what_administrators_and_guests_do() {
    chat.createRoom("rita", "plans");
    chat.ask("rita", "DELETE", "/v1/rooms/plans", "");
    chat.ask("administrator", "GET", "/v1/cluster/backup", "");
    chat.ask("administrator", "DELETE", "/v1/cluster/members/node3", "");

    List<String> entries = new ArrayList<>();
    for (JsonNode entry : chat.ask("mona", "GET", "/v1/audit", "").json().path("entries")) {
      entries.add(entry.path("actor").asText() + " " + entry.path("action").asText());
    }
    assertThat(entries)
        .startsWith("administrator members", "administrator backup", "rita room-delete");
  }

  @Test
  void guests_cannot_write_when_the_disk_is_almost_full() {
    node.diskIsAlmostFull = true;
    String body = "{\"type\":\"chat\",\"user\":\"eve\",\"text\":\"hi\",\"room\":\"general\"}";

    assertThat(chat.ask("guest", "POST", "/chat", body).json().path("detail").asText())
        .startsWith("The node's disk is almost full");
    assertThat(chat.ask("bob", "POST", "/chat", body.replace("eve", "bob")).status())
        .isEqualTo(200);
  }

  @Test
  void guessing_passwords_for_hours_does_not_fill_the_audit_log() {
    for (int i = 0; i < 200; i++) {
      chat.apply(new SignInFailed(chat.account("bob"), "10.0.0.66"));
    }

    assertThat(chat.ask("mona", "GET", "/v1/audit?limit=500", "").body().split("sign-in-failed"))
        .hasSizeLessThan(20);
  }

  @Test
  void an_export_contains_reactions_and_what_moderators_did() {
    String message = chat.post("rita", "general", "lunch?");
    chat.ask("bob", "PUT", "/v1/rooms/general/messages/" + message + "/reactions/👍", "");
    restrict("r1", "{\"kind\":\"mute\",\"account\":\"bob\",\"reason\":\"spam\"}");

    JsonNode export = chat.ask("bob", "GET", "/v1/accounts/bob/export", "").json();
    assertThat(export.path("reactions").findValuesAsText("emoji")).containsExactly("👍");
    JsonNode mute = export.path("audit").path(export.path("audit").size() - 1);
    assertThat(mute.path("actor").asText()).isEqualTo("mona");
    assertThat(mute.path("reason").asText()).isEqualTo("spam");
    assertThat(mute.has("address")).isFalse();
  }

  @Test
  void who_may_do_something_is_said_when_it_is_refused() {
    chat.createRoom("rita", "plans");
    assertThat(detail("mona", "PATCH", "/v1/policy", "{\"guests\":\"deny\"}"))
        .isEqualTo("Only owners may do this.");
    assertThat(detail("bob", "POST", "/v1/invitations", "{}"))
        .isEqualTo("Only moderators may do this.");
    assertThat(detail("bob", "PUT", "/v1/rooms/plans/topic", "{\"topic\":\"news\"}"))
        .isEqualTo("Only moderators and the room's owner may do this.");
  }

  @Test
  void a_refused_change_of_a_person_names_who_may_make_it() {
    assertThat(detail("mona", "PUT", "/v1/accounts/rita/display-name", "{\"displayName\":\"R\"}"))
        .isEqualTo("Only owners may change somebody else's display name.");
    assertThat(detail("bob", "DELETE", "/v1/accounts/rita/display-name", ""))
        .isEqualTo("Only moderators may remove somebody else's display name.");
    assertThat(detail("bob", "DELETE", "/v1/accounts/rita/picture", ""))
        .isEqualTo("Only moderators may remove somebody else's picture.");
    assertThat(detail("olga", "PUT", "/v1/accounts/rita/picture", "{\"file\":\"f1\"}"))
        .isEqualTo("Nobody may choose somebody else's picture.");
    assertProblem(
        chat.ask("bob", "PUT", "/v1/accounts/Bob/picture", "{\"file\":\"f1\"}"),
        404,
        "unknown-file");
  }

  @Test
  void an_invitation_that_nobody_could_use_is_refused() {
    chat.ask("olga", "PATCH", "/v1/policy", "{\"registration\":\"closed\"}");

    assertThat(detail("bob", "POST", "/v1/invitations", "{}"))
        .isEqualTo("Only moderators may do this.");
    HttpFixture.Reply refused = chat.ask("mona", "POST", "/v1/invitations", "{}");
    assertProblem(refused, 403, "registration-closed");
    assertThat(refused.json().path("detail").asText()).contains("registration=invite");
  }

  @Test
  void a_refusal_names_what_it_is_about() {
    chat.apply(new AccountCommand.DeleteAccount(chat.session("bob"), chat.account("bob")));
    String asBob = "{\"type\":\"chat\",\"user\":\"bob\",\"text\":\"hi\",\"room\":\"general\"}";
    HttpFixture.Reply reserved = chat.ask("guest", "POST", "/chat", asBob);
    assertProblem(reserved, 422, "reserved-name", "user");
    assertThat(reserved.json().path("detail").asText()).contains("bob").doesNotContain("general");

    chat.createRoom("rita", "plans");
    restrict("tb1", "{\"kind\":\"ban\",\"guest\":\"eve\",\"room\":\"plans\"}");
    chat.ask("rita", "DELETE", "/v1/rooms/plans", "");
    assertThat(detail("mona", "DELETE", "/v1/restrictions/tb1", ""))
        .isEqualTo("The room of this ban or mute doesn't exist any more.");
  }

  private String detail(String name, String method, String path, String body) {
    return chat.ask(name, method, path, body).json().path("detail").asText();
  }

  @Test
  void slow_mode_tells_how_long_to_wait() {
    chat.createRoom("rita", "plans");
    chat.ask("rita", "PATCH", "/v1/rooms/plans", "{\"slowMode\":600}");
    assertThat(post("bob", "plans")).isEmpty();
    node.nowMillis += 60_000;
    HttpFixture.Reply refused =
        chat.ask("bob", "PUT", "/v1/rooms/plans/messages/second", "{\"text\":\"hi\"}");
    assertProblem(refused, 429, "slow-mode");
    assertThat(refused.header("Retry-After"))
        .hasValueSatisfying(seconds -> assertThat(Integer.parseInt(seconds)).isBetween(530, 550));
    assertThat(refused.json().path("detail").asText()).contains("9 minutes");
  }

  @Test
  void settings_of_a_room_are_shown() {
    chat.createRoom("rita", "plans");
    chat.ask("rita", "PATCH", "/v1/rooms/plans", "{\"retention\":\"7d\"}");
    assertThat(chat.ask("bob", "GET", "/v1/rooms", "").json().findValuesAsText("retention"))
        .containsExactly("7d");
  }

  @Test
  void a_restriction_needs_a_subject() {
    assertProblem(restrict("r1", "{\"kind\":\"ban\"}"), 400, "missing-field", "account");
  }

  @Test
  @ResourceLock("dchat.audit")
  void a_reason_cannot_add_lines_to_the_log() {
    try (var log = new CapturedLog("dchat.audit")) {
      restrict(
          "r1",
          "{\"kind\":\"mute\",\"guest\":\"zoe\",\"reason\":\"spam)\\n"
              + "09:03 INFO ann role bob owner\"}");
      assertThat(log.lines()).anyMatch(line -> line.contains("(spam) 09:03 INFO ann role"));
    }
  }
}
