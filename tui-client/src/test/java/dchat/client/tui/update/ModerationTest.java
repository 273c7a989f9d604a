package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.Call;
import dchat.client.api.accounts.AccountCalls;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import dchat.client.api.common.Session;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.moderation.ModerationCalls;
import dchat.client.api.rooms.RoomCalls;
import dchat.client.api.transport.Json;
import dchat.client.tui.input.Enrolment;
import dchat.client.tui.input.Key;
import dchat.client.tui.input.Secret;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Msg;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ModerationTest {
  private final TestClient c = TestClient.live(80, 24, "ops").signedIn(new Session("ann", "token"));

  /** Answers the preview, if the last request is one. */
  private void previewed(String... warnings) {
    if (c.actions().getLast().path().contains("/preview?action=")) {
      c.reply(c.query(c.requests().getLast()), new ModerationCalls.Preview(List.of(warnings)));
    }
  }

  @Test
  void a_script_is_told_what_a_mute_stops_but_is_not_asked() {
    c.unwatched();
    c.signedIn(new Session("ann", "token")).enter("/mute bob 1h");
    previewed("The webhook db stops.");
    assertThat(c.actions()).map(Call::method).containsExactly("GET", "PUT");
    assertThat(c.screen()).contains("The webhook db stops.").doesNotContain("go on?");
  }

  @ParameterizedTest
  @CsvSource({
    "/mute bob 1h here, /v1/accounts/bob/preview?action=mute&room=general",
    "/kick bob, /v1/accounts/bob/preview?action=kick",
    "/deactivate bob, /v1/accounts/bob/preview?action=deactivate"
  })
  void what_an_action_would_stop_is_shown_first(String typed, String preview) {
    c.enter(typed);
    assertThat(c.actions()).map(Call::path).containsExactly(preview);
    previewed("The webhook db stops.");
    assertThat(c.screen()).contains("The webhook db stops.", "go on? y/n");
    assertThat(c.actions()).hasSize(1);
    c.enter("y");
    assertThat(c.actions()).map(Call::method).containsExactly("GET", "PUT");
  }

  /** Returns what the last action shows when it is done. */
  private String confirmation() {
    return c.reply(c.query(c.requests().getLast()), new Reply(Json.object(), false)).lastNote();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "/mod bob | PUT | /v1/accounts/bob/role | {\"role\":\"moderator\"}",
        "/mod bob member | PUT | /v1/accounts/bob/role | {\"role\":\"member\"}",
        "/ban bob 1h spam again | PUT | /v1/restrictions/ID |"
            + " {\"kind\":\"ban\",\"account\":\"bob\",\"duration\":\"1h\",\"reason\":\"spam"
            + " again\"}",
        "/mute ~eve here | PUT | /v1/restrictions/ID "
            + "| {\"kind\":\"mute\",\"guest\":\"eve\",\"room\":\"general\"}",
        "/ban 10.9.0.0/16 | PUT | /v1/restrictions/ID |"
            + " {\"kind\":\"ban\",\"address\":\"10.9.0.0/16\"}",
        "/kick bob | PUT | /v1/restrictions/ID | {\"kind\":\"kick\",\"account\":\"bob\"}",
        "/invite | POST | /v1/invitations | {\"uses\":1,\"expires\":\"7d\"}",
        "/invite bob | GET | /v1/people |",
        "/slow 10 | PATCH | /v1/rooms/general | {\"slowMode\":10}",
        "/slow off | PATCH | /v1/rooms/general | {\"slowMode\":0}",
        "/pins moderators | PUT | /v1/rooms/general/pinning | {\"restricted\":true}",
        "/pins members | PUT | /v1/rooms/general/pinning | {\"restricted\":false}",
        "/devices | GET | /v1/sessions |",
        "/devices s1 | DELETE | /v1/sessions/s1 |",
        "/reset bob | POST | /v1/accounts/bob/reset | {}",
        "/restore | GET | /v1/deleted-rooms |",
        "/audit | GET | /v1/audit?limit=20 |",
        "/policy guests=deny | PATCH | /v1/policy | {\"guests\":\"deny\"}"
      })
  void a_command_sends_one_request(String typed, String method, String path, String body) {
    c.enter(typed);
    previewed();
    assertThat(c.actions())
        .filteredOn(call -> !call.path().contains("/preview?action="))
        .singleElement()
        .returns(method, Call::method)
        .returns(
            path, request -> request.path().replaceFirst("restrictions/.{36}$", "restrictions/ID"))
        .returns(Optional.ofNullable(body), request -> request.body().map(json -> json.toString()));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/ban",
        "/ban b*b",
        "/mod bob king",
        "/pins bob",
        "/slow soon",
        "/slow 9999",
        "/policy guests",
        "/mute 10.0.0.1",
        "/reset"
      })
  void an_invalid_command_shows_its_usage_and_sends_nothing(String typed) {
    c.enter(typed);
    assertThat(c.actions()).isEmpty();
    assertThat(c.screen()).contains(typed.split(" ")[0] + " ");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "/ban carl 1w spam | carl is banned for 1w, everywhere | 1w | | spam",
        "/ban carl 1d12h spam | carl is banned for 1d12h, everywhere | 1d12h | | spam",
        "/mute bob 1h here | bob is muted for 1h, in #general | 1h | general |",
        "/mute bob Here 1h loud | bob is muted for 1h, in #general | 1h | general | loud",
        "/ban carl spam | carl is banned permanently, everywhere | | | spam",
        "/kick carl | carl was sent out for a minute, everywhere | | |"
      })
  void duration_and_place_come_in_any_order_and_are_confirmed(
      String typed, String done, String duration, String room, String reason) {
    c.enter(typed);
    previewed();
    assertThat(confirmation()).isEqualTo(done);
    var body = c.actions().getLast().body().orElseThrow();
    assertThat(Stream.of("duration", "room", "reason").map(field -> body.path(field).textValue()))
        .containsExactly(duration, room, reason);
  }

  @ParameterizedTest
  @ValueSource(strings = {"1y", "2 hours", "1.5h", "0h", "1M", "here 1h 30m", "for 2h", "-1d"})
  void a_duration_that_is_not_understood_restricts_nobody(String words) {
    c.enter("/ban carl " + words);
    assertThat(c.actions()).isEmpty();
    assertThat(c.screen()).contains("can't be the duration");
  }

  @Test
  void a_mistyped_place_changes_nothing() {
    c.enter("/mute bob #ops");
    assertThat(c.actions()).isEmpty();
    c.enter("/unmute bob her");
    assertThat(c.actions()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "/policy guests=read-only, without an account",
    "/policy guests=allow, without an account",
    "/policy registration=open, register",
    "/mod bob owner, your role"
  })
  void opening_the_chat_or_giving_it_away_asks_first(String typed, String warning) {
    c.enter(typed);
    assertThat(c.screen().replaceAll("[\\s│]+", " ")).contains(warning, "go on? y/n");
    c.enter("n");
    assertThat(c.actions()).isEmpty();
    c.enter(typed).enter("y");
    assertThat(c.actions()).hasSize(1);
  }

  @Test
  void rules_and_roles_are_completed() {
    c.type("/policy reg").press(Key.Name.TAB).press(Key.Name.TAB);
    assertThat(c.model.pane().editor().text()).isEqualTo("/policy registration=invite");
    c.press(Key.Name.ENTER).type("/mod bob mo").press(Key.Name.TAB);
    assertThat(c.model.pane().editor().text()).isEqualTo("/mod bob moderator");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "/private | /v1/rooms/general/preview",
        "/leave | /v1/rooms/general/preview",
        "/policy files.keep=1d | /v1/policy/preview?files.keep=1d",
        "/policy retention=1d guests=deny | /v1/policy/preview?retention=1d"
      })
  void what_others_lose_is_counted_first(String typed, String preview) {
    c.enter(typed);
    assertThat(c.actions()).extracting(Call::path).containsExactly(preview);
  }

  @Test
  void a_room_is_only_restored_with_a_valid_id() {
    c.enter("/restore #ops").enter("/restore ops-2 17").enter("/restore ops now");
    assertThat(c.actions()).containsExactly(RoomCalls.deleted(), RoomCalls.deleted());
  }

  @Test
  void a_report_is_about_the_last_message_of_the_user() {
    c.said("bob", "general", "first").said("eve", "general", "second");
    c.enter("/report bob rude");
    assertThat(c.actions().getFirst().body().orElseThrow().toString())
        .contains("\"room\":\"general\"", "\"reason\":\"rude\"");
    c.enter("/report nobody");
    assertThat(c.actions()).hasSize(1);
  }

  @Test
  void guests_are_asked_to_sign_in() {
    TestClient guest = TestClient.live(80, 24);
    guest.enter("/ban bob");
    assertThat(guest.actions()).isEmpty();
    assertThat(guest.screen()).contains("sign in first");
  }

  @Test
  void a_new_account_learns_its_role() {
    c.send(
        new Msg.SignInEnded(
            "ann",
            new Secret("correct horse"),
            Optional.of(Enrolment.register("K7QX")),
            new Outcome.Done<>(new Session("ann", "token"))));
    assertThat(c.actions()).containsExactly(AccountCalls.me());
  }

  private String afterDevices(String typed) {
    Instant at = Instant.parse("2030-01-01T00:00:00Z");
    var devices =
        new AccountCalls.Devices(
            List.of(
                new AccountCalls.Device("1", "here", "::1", at, true, true),
                new AccountCalls.Device("2", "script", "::1", at, false, false),
                new AccountCalls.Device("3", "tablet", "::1", at, false, true)),
            List.of(new AccountCalls.PagesOnly("4", "phone", at)));
    return c.enter(typed).reply(c.query(c.requests().getLast()), devices).lastNote();
  }

  @Test
  void a_device_without_a_session_is_listed_and_a_new_password_names_those_it_silences() {
    assertThat(afterDevices("/devices")).startsWith("4  phone, ").endsWith("still gets pages");
    assertThat(afterDevices("/passwd")).contains("no pages").endsWith(": tablet, phone");
    assertThat(c.model.pane().mode()).isInstanceOf(Mode.Asking.class);
  }

  @Test
  void a_one_time_code_leads_to_a_new_password() {
    TestClient guest = TestClient.live(80, 24);
    guest.enter("/login ann K7QX").enter("correct horse").enter("correct horse");
    assertThat(guest.commands)
        .filteredOn(Cmd.SignIn.class::isInstance)
        .singleElement()
        .extracting(command -> ((Cmd.SignIn) command).enrolment())
        .isEqualTo(Optional.of(Enrolment.reset("K7QX")));
  }

  @Test
  void a_new_report_is_announced() {
    c.stream(new StreamEvent.ReportsChanged(true));
    assertThat(c.lastNote()).isEqualTo("a message was reported: /reports shows it");
  }

  @Test
  void a_new_moderator_learns_what_the_role_is_good_for() {
    c.stream(new StreamEvent.RoleChanged("moderator"));
    assertThat(c.lastNote()).isEqualTo("your role is now: moderator");
    assertThat(c.actions()).containsExactly(AccountCalls.me());
  }
}
