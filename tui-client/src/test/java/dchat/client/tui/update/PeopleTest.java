package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.Call;
import dchat.client.api.ConversationId;
import dchat.client.api.accounts.AccountCalls;
import dchat.client.api.accounts.ActivePeople;
import dchat.client.api.accounts.DisplayName;
import dchat.client.api.accounts.ProfileCalls.Status;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import dchat.client.api.common.Session;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.rooms.Room;
import dchat.client.api.transport.Json;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.DisplayNames;
import dchat.client.tui.model.Mentionable;
import dchat.client.tui.model.Msg;
import dchat.client.tui.model.Request;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Who is in a room, who can read it, and who somebody is. */
class PeopleTest {
  private final TestClient c =
      TestClient.live(80, 24, "ops").signedIn(new Session("ann", "token")).connect("ops");

  @BeforeEach
  void meet() {
    c.people(
        new DisplayNames(Map.of("omar.h", new DisplayName("Omar Haddad", false))),
        new Mentionable(
            Map.of("omar.h", new Status("on call", Optional.empty())), Optional.empty()));
    c.send(new Msg.PeopleCame(new ActivePeople(List.of("omar.h"), Set.of(), Map.of(), Set.of())));
  }

  private <T> void answer(Call<T> call, String json) {
    Reply reply = new Reply(Json.tree(json.replace('\'', '"')).orElseThrow(), false);
    c.answer(new Request.Action<>(call), call.read(reply));
  }

  private void answer(String path, String json) {
    assertThat(c.actions().getLast().path()).contains(path);
    answer(c.actions().getLast(), json);
  }

  private void makePrivate() {
    c.stream(new StreamEvent.RoomChanged(ConversationId.room("ops")));
    String room =
        "{\"name\":\"ops\",\"private\":true,\"createdAt\":\"%s\"}".formatted(TestClient.START);
    c.found(new Outcome.Done<>(Room.of(Json.tree(room).orElseThrow())));
  }

  @Test
  void a_room_that_becomes_private_says_so_in_the_title_and_in_the_list() {
    assertThat(c.enter("/j ops").screen()).doesNotContainIgnoringCase("priv");
    makePrivate();
    assertThat(c.screen()).contains("2:#ops   PRIVATE").containsPattern("2 #ops +priv");
    assertThat(c.enter("/buffer 1").screen()).doesNotContain("PRIVATE");
  }

  @Test
  void somebody_who_is_idle_is_not_here() {
    c.send(
        new Msg.PeopleCame(
            new ActivePeople(List.of("bob", "zoe"), Set.of("zoe"), Map.of(), Set.of())));
    assertThat(c.enter("/who").screen()).contains("here: bob; idle: zoe");
    assertThat(c.screen()).contains("1 active");
    c.enter("/whois zoe");
    answer(
        "/v1/accounts",
        "{'names':['zoe'],'accounts':[{'name':'zoe','role':'member','online':true,'idle':true}]}");
    assertThat(c.screen()).contains("@zoe: member, idle");
  }

  @Test
  void members_are_listed_with_those_who_are_online_first() {
    makePrivate();
    c.enter("/join ops").enter("/members");
    answer("/v1/rooms/ops/members", "{'members':['zoe','bob','omar.h']}");
    assertThat(c.lastNote()).isEqualTo("3 members in the private #ops: *Omar Haddad, bob, zoe");
    assertThat(c.enter("/dm bob,zoe").enter("/members").lastNote())
        .isEqualTo("3 members in this conversation: ann, bob, zoe");
  }

  @Test
  void a_public_room_lists_who_has_joined_it_and_takes_colleagues() {
    c.enter("/join ops").enter("/invite bob, @zoe").externals();
    assertThat(c.actions()).map(Call::path).contains("/v1/rooms/ops/members/bob");
    answer("/v1/rooms/ops/members/zoe", "{'index':9}");
    assertThat(c.lastNote()).isEqualTo("zoe is in #ops now");
    c.enter("/members");
    answer("/v1/rooms/ops/members", "{'members':[],'joined':['zoe','bob']}");
    assertThat(c.lastNote()).isEqualTo("2 members in #ops: bob, zoe");
  }

  @Test
  void whois_shows_the_account_behind_a_name_with_its_role_and_status() {
    c.enter("/whois omar  haddad");
    answer(
        "search=omar.h",
        "{'names':['omar.h','omar.hu'],'accounts':[{'name':'omar.h','role':'owner','online':true}]}");
    assertThat(c.texts("general"))
        .endsWith("Omar Haddad, @omar.h: owner, here now", "status: on call");
  }

  @Test
  void whois_works_without_roles_and_does_not_guess() {
    c.enter("/whois @Bob");
    answer("search=Bob", "{'names':['bob']}");
    assertThat(c.lastNote()).isEqualTo("@bob: not here now");
    c.enter("/whois om");
    answer("search=om", "{'names':['omar.h','omar.hu']}");
    assertThat(c.lastNote()).isEqualTo("several people are called om: omar.h, omar.hu");
    c.enter("/whois xy");
    answer("search=xy", "{'names':[]}");
    assertThat(c.lastNote()).isEqualTo("nobody is called xy");
  }

  @Test
  void the_words_of_a_display_name_are_not_invited_as_accounts() {
    c.enter("/join ops").enter("/invite bob, omar  Haddad");
    assertThat(c.actions()).map(Call::path).noneMatch(path -> path.contains("/members/"));
    assertThat(c.lastNote()).isEqualTo("add people by their accounts: Omar Haddad is @omar.h");
  }

  private void openUnknown() {
    c.enter("/dm omar")
        .answerLast(Request.Page.class, new Outcome.Rejected<>("unknown-account", "No omar."));
  }

  @Test
  void a_conversation_with_an_unknown_name_takes_no_message_and_leaves_the_list() {
    openUnknown();
    assertThat(c.enter("a secret").sent()).isEmpty();
    assertThat(c.screen()).contains("No omar.", "[@omar x] ann> a secret");
    assertThat(c.press(Key.control('u')).press(Key.alt("1")).listed()).doesNotContain("@omar");
  }

  @Test
  void it_works_again_when_somebody_of_that_name_writes() {
    openUnknown();
    assertThat(c.sentDirect("omar", "here I am").enter("welcome").sent()).hasSize(1);
  }

  @Test
  void a_failed_request_for_the_role_is_repeated_once() {
    TestClient client = TestClient.live(80, 24).signedIn(new Session("ann", "token")).connect();
    var role = new Request.Api<>(AccountCalls.me());
    client.answer(role, new Outcome.Unavailable<>("no leader")).commands.clear();
    client.pass(Duration.ofSeconds(3)).pass(Duration.ofSeconds(3));
    assertThat(client.requests()).containsOnlyOnce(role);
  }

  @Test
  void long_room_names_hide_the_people_before_they_narrow_the_messages() {
    assertThat(TestClient.live(120, 24, "a".repeat(30)).screen()).doesNotContain("ACTIVE");
    assertThat(TestClient.live(121, 24, "a".repeat(30)).screen()).contains("ACTIVE");
  }
}
