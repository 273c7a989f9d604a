package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.client.api.Call;
import dchat.client.api.ConversationId;
import dchat.client.api.common.Reply;
import dchat.client.api.common.Session;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.rooms.QuietHours;
import dchat.client.api.transport.Json;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Request;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The tests begin on a Friday, at 23:00 in Tokyo. */
class QuietHoursTest {
  private static final int SATURDAY = 5 * 24 * 60;

  private final Account ann = new Account(83, 24, "ops", "alerts");
  private final TestClient c = ann.c;

  private static ObjectNode fridayNight() {
    ObjectNode quiet = Json.object().put("timeZone", "Asia/Tokyo").put("hours", "fri 22:00-07:00");
    quiet.withArray("periods").addObject().put("from", SATURDAY - 120).put("to", SATURDAY + 420);
    quiet.withArray("rooms").addObject().put("room", "alerts").put("conversationId", 7);
    return quiet;
  }

  @Test
  void only_chosen_rooms_ring_until_the_morning_and_badges_count() {
    ann.quietHours = Optional.of(fridayNight());
    ann.connect().mention("ops", "look");
    ann.settle().mention("@bob", "asleep?");
    assertThat(ann.settle().bells()).isZero();
    assertThat(c.requested(Cmd.Notify.class)).isEmpty();
    assertThat(c.statusLine()).contains("QUIET", "#ops 1!");

    ann.mention("alerts", "the disk is full");
    assertThat(ann.settle().bells()).isOne();
    c.pass(Duration.ofHours(8));
    ann.mention("ops", "good morning");
    assertThat(ann.settle().bells()).isEqualTo(2);
    assertThat(c.statusLine()).doesNotContain("QUIET");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void the_end_of_the_session_rings_only_if_alerts_would_be_missed(boolean isOnCall) {
    ObjectNode quiet = fridayNight();
    if (!isOnCall) {
      quiet.putArray("rooms");
    }
    ann.quietHours = Optional.of(quiet);
    ann.connect();
    var session = Optional.of(new Session("ann", "token"));
    c.stream(new StreamEvent.SessionOver(session, "session-ended", "It has ended.", true));

    assertThat(c.model.identity().locked()).isPresent();
    assertThat(ann.bells()).isEqualTo(isOnCall ? 1 : 0);
  }

  @Test
  void a_room_breaks_through_under_any_name_and_its_former_name_does_not() {
    QuietHours quiet = QuietHours.in(Json.object().set("quietHours", fridayNight()));

    assertThat(quiet.allow(ConversationId.room("pages"), OptionalLong.of(7))).isTrue();
    assertThat(quiet.allow(ConversationId.room("alerts"), OptionalLong.of(9))).isFalse();
  }

  @Test
  void the_hours_end_by_the_clock_when_it_has_changed() {
    var night = List.of(new QuietHours.Period(SATURDAY + 22 * 60, SATURDAY + 31 * 60));
    var quiet = new QuietHours("Europe/Berlin", "sat 22:00-07:00", night, List.of());

    assertThat(List.of("03-26T04:59", "03-26T05:00", "10-29T05:59", "10-29T06:00"))
        .map(time -> quiet.include(Instant.parse("2023-" + time + ":00Z")))
        .containsExactly(true, false, true, false);
  }

  @Test
  void the_first_minute_is_quiet_and_a_zone_that_this_device_lacks_never_is() {
    Instant start = Instant.parse("2026-11-20T13:00:00Z");
    QuietHours quiet = QuietHours.in(Json.object().set("quietHours", fridayNight()));

    assertThat(quiet.include(start.minusSeconds(1))).isFalse();
    assertThat(quiet.include(start)).isTrue();
    assertThat(new QuietHours("Mars/Olympus", "", quiet.periods(), List.of()).include(start))
        .isFalse();
  }

  @Test
  void the_command_keeps_what_it_does_not_name_and_begins_with_the_zone_of_the_device() {
    ann.connect();
    assertThat(stored("/quiet 10pm-7am", Json.object()))
        .isEqualTo(ZoneId.systemDefault() + " 10pm-7am");
    ObjectNode unread = Json.object().set("quietHours", fridayNight());
    assertThat(stored("/quiet mon-fri", unread)).isEqualTo("Asia/Tokyo mon-fri");
    assertThat(stored("/quiet Zone new york", unread)).isEqualTo("new york fri 22:00-07:00");
    assertThat(stored("/quiet OFF", unread)).isEqualTo("Asia/Tokyo ");
  }

  @Test
  void setting_hours_shows_when_notifications_arrive() {
    ann.connect();
    stored("/quiet fri 22-7", Json.object());
    answer(lastQuery(), fridayNight());
    answer(lastQuery(), Json.object().set("quietHours", fridayNight()));

    assertThat(c.screen())
        .contains("notified: mon tue wed thu sun all day; fri", "00:00-22:00; sat 07:00-24:00");
  }

  @Test
  void rooms_are_chosen_by_name_or_by_being_open() {
    ann.connect().changes.clear();
    ann.enter("/quiet allow #alerts").enter("/quiet deny").enter("/quiet allow @bob");
    ann.enter("/quiet allow two words");

    assertThat(ann.changes)
        .containsExactly(
            "PUT /v1/rooms/alerts/breakthrough", "DELETE /v1/rooms/general/breakthrough");
  }

  @Test
  void whois_adds_the_local_time() {
    ann.connect();
    c.enter("/whois bob");
    ObjectNode found = Json.object();
    found.withArray("names").add("bob");
    answer(lastQuery(), found);
    answer(
        lastQuery(),
        Json.object().put("timeZone", "Asia/Tokyo").put("localTime", "2026-11-20T23:00:04+09:00"));

    assertThat(c.screen()).contains("@bob: ", "local time: 23:00 (Asia/Tokyo)");
  }

  /** Returns the zone and the hours that a command sends. */
  private String stored(String command, ObjectNode unread) {
    c.enter(command);
    answer(lastQuery(), unread);
    Call<?> call = ((Request.Action<?>) lastQuery().request()).call();
    var body = call.body().orElseThrow();
    return body.path("timeZone").asText() + " " + body.path("hours").asText();
  }

  private Cmd.Query<?> lastQuery() {
    return c.requested(Cmd.Query.class).getLast();
  }

  private <T> void answer(Cmd.Query<T> query, ObjectNode body) {
    if (query.request() instanceof Request.Action<T>(Call<T> call)) {
      c.send(query.replied(call.read(new Reply(body, false))));
    }
  }
}
