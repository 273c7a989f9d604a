package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.http.HttpFixture.Reply;
import dchat.http.message.Json;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Statuses, pauses and groups over HTTP. Ann owns the chat, and Bob is a member. */
class StatusAndGroupsTest extends HttpTest {
  private static final String STATUS = "/v1/accounts/me/status";
  private static final String QUIET = "/v1/accounts/me/quiet-hours";
  private static final String PAUSE = "/v1/accounts/me/pause";

  private PopulatedChat chat;

  @BeforeEach
  void open() throws Exception {
    chat = new PopulatedChat(start());
    chat.join("ann");
    chat.join("bob");
  }

  /** Single quotes in the body stand for double ones. */
  private Reply ask(String who, String method, String path, String body) {
    return chat.ask(who, method, path, body.replace('\'', '"'));
  }

  private void done(String who, String method, String path, String body) {
    Reply reply = ask(who, method, path, body);
    assertThat(reply.status()).as(reply.body()).isEqualTo(200);
  }

  private JsonNode get(String who, String path) {
    return ask(who, "GET", path, "").json();
  }

  private String in(Duration time) {
    return Json.time(node.nowMillis + time.toMillis());
  }

  @Test
  void members_see_a_status_until_it_expires_and_guests_never() {
    String until = in(Duration.ofMinutes(5));
    done("bob", "PUT", STATUS, "{'text':' 🌴 away ','until':'" + until + "'}");

    assertThat(get("ann", "/v1/people").at("/people/0"))
        .hasToString(
            "{\"name\":\"bob\",\"status\":{\"text\":\"🌴 away\",\"until\":\"%s\"}}", until);
    assertThat(get("guest", "/v1/people").path("people")).isEmpty();
    node.nowMillis += Duration.ofMinutes(5).toMillis();
    assertThat(get("ann", "/v1/people").path("people")).isEmpty();
  }

  @Test
  void a_bad_status_is_refused_and_the_earlier_one_stays() {
    done("bob", "PUT", STATUS, "{'text':'" + "🌴".repeat(100) + "'}");

    Map.of(
            "{'text':' '}",
            "blank-field",
            "{'text':'" + "x".repeat(101) + "'}",
            "text-too-long",
            "{'text':'a\\nb'}",
            "forbidden-character",
            "{'text':'a\\u001b[2J'}",
            "forbidden-character",
            "{'text':'a\\u202eb'}",
            "forbidden-character",
            "{'text':'a\\u2028b'}",
            "forbidden-character",
            "{'text':'a','until':'Monday'}",
            "wrong-field-type",
            "{'text':'a','until':'1999-01-01T00:00:00Z'}",
            "wrong-field-type",
            "{'text':'a','until':'+999999999-01-01T00:00:00Z'}",
            "wrong-field-type")
        .forEach(
            (body, code) ->
                assertThat(ask("bob", "PUT", STATUS, body).code()).as(body).isEqualTo(code));
    assertThat(get("ann", "/v1/people").at("/people/0/status/text").asText()).startsWith("🌴");
  }

  @Test
  void a_moderator_clears_a_status_and_that_is_audited() {
    done("bob", "PUT", STATUS, "{'text':'rude'}");
    done("ann", "DELETE", "/v1/accounts/bob/status", "");

    assertThat(get("ann", "/v1/people").path("people")).isEmpty();
    assertThat(get("ann", "/v1/audit").toString()).contains("remove-status").doesNotContain("rude");
  }

  @Test
  void the_unread_counts_and_the_snapshot_have_the_own_pause_while_it_lasts() throws Exception {
    String until = in(Duration.ofMinutes(5));
    done("bob", "PUT", PAUSE, "{'until':'" + until + "'}");

    assertThat(pauseOf("bob")).containsOnly(until);
    assertThat(pauseOf("ann")).containsOnly("");
    node.nowMillis += Duration.ofMinutes(5).toMillis();
    assertThat(pauseOf("bob")).containsOnly("");
  }

  @Test
  void colleagues_see_the_local_time_and_only_the_person_sees_the_quiet_hours() {
    assertThat(get("ann", "/v1/accounts/bob/local-time")).isEmpty();
    done("bob", "PUT", QUIET, "{'timeZone':'tokyo','hours':'Tue 10pm-7am'}");
    assertThat(ask("bob", "PUT", QUIET, "{'timeZone':'UTC','hours':'10pm'}").body())
        .contains("needs a start and an end");

    assertThat(get("ann", "/v1/accounts/bob/local-time").path("localTime").asText())
        .endsWith("+09:00");
    assertThat(get("bob", "/v1/unread").path("quietHours").toString().replace('"', '\''))
        .isEqualTo(
            "{'timeZone':'Asia/Tokyo','hours':'tue"
                + " 22:00-07:00','periods':[{'from':2760,'to':3300}],'rooms':[]}");
    assertThat(get("bob", "/v1/accounts/bob/export").has("quietHours")).isTrue();
    assertThat(get("ann", "/v1/accounts/bob/export").has("quietHours")).isFalse();
    done("bob", "DELETE", QUIET, "");
    assertThat(get("bob", "/v1/unread").has("quietHours")).isFalse();
  }

  @Test
  void quiet_hours_name_no_room_that_the_person_has_lost() {
    chat.createPrivateRoom("ann", "staff");
    done("ann", "PUT", "/v1/rooms/staff/members/bob", "");
    done("bob", "PUT", "/v1/rooms/staff/breakthrough", "");
    assertThat(get("bob", "/v1/unread").at("/quietHours/rooms/0/room").asText()).isEqualTo("staff");

    done("ann", "DELETE", "/v1/rooms/staff/members/bob", "");
    assertThat(get("bob", "/v1/unread").has("quietHours")).isFalse();
  }

  @Test
  void neither_a_deleted_room_nor_the_heir_of_its_name_breaks_through() {
    chat.createRoom("ann", "alerts");
    done("bob", "PUT", "/v1/rooms/alerts/breakthrough", "");
    done("ann", "DELETE", "/v1/rooms/alerts", "");
    chat.createRoom("ann", "alerts");

    assertThat(get("bob", "/v1/unread").has("quietHours")).isFalse();
  }

  private Stream<String> pauseOf(String who) throws IOException {
    try (EventReader stream = node.events("/v1/events", "Authorization", "Bearer token-" + who)) {
      return Stream.of(
              get(who, "/v1/unread"),
              get(who, "/v1/unread?scope=joined"),
              stream.nextChange().data().path("unread"))
          .map(unread -> unread.path("pausedUntil").asText());
    }
  }

  @Test
  void the_export_has_status_and_groups_and_for_the_person_also_the_pause() {
    String until = in(Duration.ofDays(366));
    done("bob", "PUT", STATUS, "{'text':'away'}");
    done("bob", "PUT", PAUSE, "{'until':'" + until + "'}");
    done("ann", "PUT", "/v1/groups/oncall", "{'members':['bob']}");
    assertThat(ask("bob", "PUT", PAUSE, "{'until':'" + in(Duration.ofDays(367)) + "'}").body())
        .contains("at most a year ahead");

    JsonNode own = get("bob", "/v1/accounts/bob/export");
    assertThat(own.at("/status/text").asText()).isEqualTo("away");
    assertThat(own.path("pausedUntil").asText()).isEqualTo(until);
    assertThat(own.path("groups")).hasToString("[\"oncall\"]");
    assertThat(get("ann", "/v1/accounts/bob/export").has("pausedUntil")).isFalse();
  }

  @Test
  void groups_are_set_changed_and_deleted_whatever_the_case_of_names() {
    done("ann", "PUT", "/v1/groups/OnCall", "{'members':['BOB','bob']}");
    done("administrator", "PUT", "/v1/groups/dba", "{'members':[]}");
    done("ann", "PATCH", "/v1/groups/oncall", "{'add':['ann']}");
    assertThat(get("bob", "/v1/groups").toString().replace('"', '\''))
        .isEqualTo(
            "{'groups':[{'name':'dba','members':[]},{'name':'oncall','members':['ann','bob']}]}");

    done("ann", "PATCH", "/v1/groups/oncall", "{'remove':['bob']}");
    done("ann", "DELETE", "/v1/groups/DBA", "");
    assertThat(get("administrator", "/v1/groups").toString().replace('"', '\''))
        .isEqualTo("{'groups':[{'name':'oncall','members':['ann'],'withoutPush':['ann']}]}");
  }

  @Test
  void a_mistake_in_the_members_is_named_and_changes_nothing() {
    done("ann", "PUT", "/v1/groups/oncall", "{'members':['bob']}");
    String tooMany = String.join(",", Collections.nCopies(1_001, "'ann'"));

    assertThat(ask("ann", "PUT", "/v1/groups/oncall", "{'members':['ann','bbo']}").body())
        .contains("There is no account bbo.");
    assertThat(ask("ann", "PUT", "/v1/groups/oncall", "{}").code()).isEqualTo("missing-field");
    assertThat(ask("ann", "PUT", "/v1/groups/oncall", "{'members':[" + tooMany + "]}").body())
        .contains("at most 1000 names");
    assertThat(get("bob", "/v1/groups").at("/groups/0/members")).hasToString("[\"bob\"]");
  }
}
