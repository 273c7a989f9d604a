package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.chat.command.LogCommand;
import dchat.chat.command.RetentionCommand.CleanUp;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Event streams with {@code scope=joined}, and the {@code cause} of messages in all streams. */
@Timeout(60)
class ScopedEventsTest extends HttpTest {
  private static final String GENERAL = "/v1/rooms/general";
  private static final String OPS = "/v1/rooms/ops";
  private static final String SALES = "/v1/rooms/sales";
  private static final String ME = "/members/me";
  private static final String JOINED = "/v1/events?scope=joined";

  private PopulatedChat chat;
  private Person olga;
  private Person ann;
  private Person bob;
  private long begin;

  @BeforeEach
  void open() throws Exception {
    chat = new PopulatedChat(start());
    olga = chat.person("olga");
    ann = chat.person("ann");
    bob = chat.person("bob");
    chat.createRoom("olga", "ops");
    chat.createRoom("olga", "sales");
    begin = index(ann.delete(SALES + ME));
  }

  @Test
  void other_rooms_send_only_what_reaches_the_reader_live_and_after_a_restart() throws Exception {
    List<String> expected =
        List.of(
            "chat joined",
            "chat @ann look (mention)",
            "message_delete",
            "room_topic",
            "dm direct",
            "chat end");
    try (EventReader live = stream(ann, JOINED + "&after=" + begin)) {
      index(bob.write(OPS, "m1", "joined"));
      index(bob.write(SALES, "m2", "@here not joined"));
      index(bob.put(SALES + "/messages/m2/reactions/%F0%9F%91%8D", ""));
      index(bob.patch(SALES + "/messages/m2", "{\"text\":\"edited\"}"));
      index(bob.write(SALES, "m3", "@ann look"));
      index(bob.delete(SALES + "/messages/m2"));
      index(olga.put(SALES + "/topic", "{\"topic\":\"money\"}"));
      index(bob.write("/v1/dms/ann", "m4", "direct"));
      assertThat(untilEnd(live)).isEqualTo(expected);
    }
    restart();
    try (EventReader resumed = stream(ann, JOINED + "&after=" + begin)) {
      assertThat(until(resumed, "chat end")).isEqualTo(expected);
    }
  }

  @Test
  void a_replay_from_the_tables_has_nothing_of_other_peoples_conversations() throws Exception {
    index(bob.write("/v1/dms/olga", "m1", "between us"));
    chat.createPrivateRoom("olga", "board");
    index(olga.put("/v1/rooms/board/topic", "{\"topic\":\"merger\"}"));
    restart();
    index(bob.write(GENERAL, "last", "end"));

    try (EventReader resumed = stream(ann, JOINED + "&after=" + begin)) {
      assertThat(until(resumed, "chat end")).containsExactly("chat end");
    }
  }

  @Test
  void a_past_conversation_or_thread_can_be_read_alone_by_those_who_see_it() throws Exception {
    chat.createPrivateRoom("olga", "board");
    long secret = index(olga.write("/v1/rooms/board", "m0", "secret"));
    long root = index(bob.write(OPS, "m1", "root"));
    index(bob.write(OPS, "m2", "beside"));
    index(bob.put(OPS + "/messages/m3", "{\"text\":\"reply\",\"thread\":\"m1\"}"));
    index(bob.put(OPS + "/messages/m3/pin", ""));
    index(bob.put(OPS + "/messages/m2/pin", ""));
    index(bob.write(SALES, "m4", "elsewhere"));
    index(bob.write("/v1/dms/ann", "m5", "direct"));
    index(bob.write("/v1/dms/ann,olga", "m6", "group"));

    assertThat(selected("thread=" + root))
        .containsExactly("chat root", "chat reply", "message_change");
    assertThat(selected("room=sales")).containsExactly("chat elsewhere");
    assertThat(selected("dm=Bob")).containsExactly("dm direct");
    assertThat(selected("dm=olga,ann,bob")).containsExactly("dm group");
    for (String hidden : List.of("room=board", "room=nowhere", "dm=olga", "thread=" + secret)) {
      assertThat(selected(hidden)).as(hidden).isEmpty();
    }
    String past = "/v1/events?follow=false&after=0&";
    assertProblem(node.get(past + "dm=bob"), 401, "sign-in-required");
    for (String wrong :
        List.of(
            past + "room=ops&thread=1",
            past + "room=ops&scope=joined",
            "/v1/events?room=ops&after=0",
            "/v1/events?room=ops&follow=false")) {
      assertProblem(ann.get(wrong), 400, "invalid-parameter");
    }
  }

  @Test
  void after_an_erasure_only_the_reserved_name_selects_the_conversation() throws Exception {
    index(ann.write("/v1/dms/bob", "m1", "stays"));
    assertThat(olga.delete("/v1/accounts/bob?messages=erase").status()).isEqualTo(200);
    for (int step = 0; step < 10; step++) {
      chat.apply(new CleanUp(LogCommand.LATEST_FORMAT, 0));
    }
    String all = ann.get("/v1/events?follow=false&after=" + begin).body();
    String reserved =
        Pattern.compile("account-\\d+").matcher(all).results().toList().getFirst().group();

    assertThat(selected("dm=bob")).doesNotContain("dm stays");
    assertThat(selected("dm=" + reserved)).contains("dm stays");
  }

  private List<String> selected(String parameter) throws IOException {
    try (EventReader past =
        stream(ann, "/v1/events?follow=false&after=" + begin + "&" + parameter)) {
      // The event "end" has no type.
      List<String> events = until(past, "");
      return events.subList(0, events.size() - 1);
    }
  }

  @Test
  void joining_and_leaving_take_effect_in_the_open_stream() throws Exception {
    try (EventReader live = stream(ann, JOINED)) {
      assertThat(live.nextChange().type()).isEqualTo("snapshot");
      bob.write(SALES, "m1", "before");
      index(ann.put(SALES + ME, ""));
      bob.write(SALES, "m2", "meanwhile");
      assertThat(until(live, "chat meanwhile")).containsExactly("preferences", "chat meanwhile");
      index(ann.delete(SALES + ME));
      bob.write(SALES, "m3", "after");
      assertThat(untilEnd(live)).containsExactly("preferences", "chat end");
    }
  }

  @Test
  void the_snapshot_has_all_rooms_and_the_lines_of_followed_ones() throws Exception {
    chat.createRoom("olga", "random");
    chat.createPrivateRoom("olga", "secret");
    index(ann.delete("/v1/rooms/random" + ME));
    for (String room : List.of("ops", "sales", "random", "secret")) {
      index(olga.write("/v1/rooms/" + room, room, "@ann in " + room));
    }
    JsonNode snapshot = snapshot(ann, JOINED + "&also=random,secret,nowhere");
    assertThat(snapshot.path("rooms").findValuesAsText("name"))
        .containsExactly("general", "ops", "sales", "random");
    assertThat(snapshot.path("lines"))
        .map(ScopedEventsTest::summary)
        .containsExactly("chat @ann in ops (mention)", "chat @ann in random (mention)");
    assertThat(snapshot.path("unread")).isEqualTo(ann.get("/v1/unread?scope=joined").json());
  }

  @Test
  void a_room_in_also_is_followed_under_its_new_name_too() throws Exception {
    try (EventReader live = stream(ann, JOINED + "&also=sales&after=" + begin)) {
      bob.write(SALES, "m1", "before");
      index(olga.patch(SALES, "{\"name\":\"deals\"}"));
      bob.write("/v1/rooms/deals", "m2", "after");
      assertThat(untilEnd(live))
          .containsExactly("chat before", "room_change", "chat after", "chat end");
    }
  }

  @Test
  void only_the_reader_whom_a_message_reaches_gets_its_cause() throws Exception {
    index(olga.write(OPS, "m1", "@ann look"));
    index(olga.write("/v1/dms/ann,bob", "m2", "@bob look"));
    assertOwnCauses();
    restart();
    assertOwnCauses();
  }

  private void assertOwnCauses() throws IOException {
    assertThat(ann.eventsAfter(begin))
        .map(ScopedEventsTest::summary)
        .containsExactly("chat @ann look (mention)", "dm @bob look");
    assertThat(bob.eventsAfter(begin))
        .map(ScopedEventsTest::summary)
        .containsExactly("chat @ann look", "dm @bob look (mention)");
    assertThat(snapshot(ann, "/v1/events").findValuesAsText("cause")).containsExactly("mention");
    assertThat(snapshot(bob, "/v1/events").findValuesAsText("cause")).isEmpty();
    for (String path : List.of("/v1/events", "/v1/events?after=" + begin)) {
      try (EventReader guest = node.events(path)) {
        assertThat(guest.nextChange().data().toString())
            .contains("\"mentions\":[\"ann\"]")
            .doesNotContain("cause");
      }
    }
  }

  @Test
  void edits_and_deletions_correct_the_mentions_of_earlier_events() throws Exception {
    index(olga.write(OPS, "m1", "@ann look"));
    index(olga.patch(OPS + "/messages/m1", "{\"text\":\"@ann and @bob\"}"));
    index(olga.patch(OPS + "/messages/m1", "{\"text\":\"@bob look\"}"));
    index(olga.write(OPS, "m2", "@bob oops"));
    index(olga.delete(OPS + "/messages/m2"));
    List<JsonNode> ofAnn = ann.eventsAfter(begin);
    List<JsonNode> ofBob = bob.eventsAfter(begin);
    assertThat(ofAnn.toString()).doesNotContain("cause", "\"ann\"");
    assertThat(ofBob)
        .map(event -> event.path("mentions") + event.path("cause").asText())
        .containsExactly("[\"bob\"]mention", "[\"bob\"]mention", "[\"bob\"]mention", "", "");

    restart();
    assertThat(ann.eventsAfter(begin)).isEqualTo(ofAnn);
    assertThat(bob.eventsAfter(begin)).isEqualTo(ofBob);
  }

  @Test
  void a_reader_learns_that_an_edit_has_removed_a_mention_in_another_room() throws Exception {
    index(bob.write(SALES, "m1", "@ann look"));
    long seen = index(bob.write(OPS, "m2", "@ann look"));
    List<String> expected = List.of("preferences", "message_edit never mind", "chat end");
    try (EventReader live = stream(ann, JOINED + "&after=" + seen)) {
      index(bob.patch(SALES + "/messages/m1", "{\"text\":\"never mind\"}"));
      index(bob.patch(OPS + "/messages/m2", "{\"text\":\"never mind\"}"));
      assertThat(untilEnd(live)).isEqualTo(expected);
    }
    restart();
    try (EventReader resumed = stream(ann, JOINED + "&after=" + seen)) {
      assertThat(until(resumed, "chat end")).isEqualTo(expected);
    }
  }

  @Test
  void typing_comes_only_from_followed_rooms() throws Exception {
    try (EventReader live = stream(ann, JOINED)) {
      assertThat(live.nextChange().type()).isEqualTo("snapshot");
      assertThat(bob.put(SALES + "/typing", "").status()).isLessThan(300);
      assertThat(untilEnd(live)).containsExactly("chat end");
      olga.put(OPS + "/typing", "");
      assertThat(live.nextChange().data().path("room").asText()).isEqualTo("ops");
    }
  }

  @Test
  void heartbeats_report_how_far_the_stream_has_skipped() throws Exception {
    try (EventReader live = stream(ann, JOINED + "&after=" + begin)) {
      long skipped = index(bob.write(SALES, "m1", "elsewhere"));
      EventReader.Event heartbeat = live.nextCluster();
      while (heartbeat.id().isEmpty()) {
        heartbeat = live.nextCluster();
      }
      assertThat(heartbeat.id()).hasValue(Long.toString(skipped));
    }
  }

  @Test
  void bad_parameters_are_refused() {
    assertProblem(ann.get("/v1/events?scope=mine"), 400, "invalid-parameter", "scope");
    assertProblem(ann.get("/v1/events?also=ops"), 400, "invalid-parameter", "also");
    assertProblem(ann.get(JOINED + "&also=a,b,c,d,e,f"), 400, "invalid-parameter", "also");
    assertProblem(node.get(JOINED), 401, "sign-in-required");
  }

  private void restart() throws Exception {
    start();
    ann = new Person(node, ann.name(), ann.token());
    bob = new Person(node, bob.name(), bob.token());
  }

  private static long index(HttpFixture.Reply reply) {
    assertThat(reply.status()).as(reply.body()).isIn(200, 201);
    return reply.json().path("index").asLong();
  }

  private EventReader stream(Person reader, String path) {
    return node.events(path, "Authorization", "Bearer " + reader.token());
  }

  private JsonNode snapshot(Person reader, String path) throws IOException {
    try (EventReader events = stream(reader, path)) {
      return events.nextChange().data();
    }
  }

  /** Posts a last message, and returns the events up to it. */
  private List<String> untilEnd(EventReader events) throws IOException {
    index(olga.write(GENERAL, "last", "end"));
    return until(events, "chat end");
  }

  private static List<String> until(EventReader events, String last) throws IOException {
    List<String> seen = new ArrayList<>();
    while (!seen.contains(last)) {
      seen.add(summary(events.nextChange().data()));
    }
    return seen;
  }

  private static String summary(JsonNode event) {
    String cause = event.has("cause") ? " (" + event.path("cause").asText() + ")" : "";
    return (event.path("type").asText() + " " + event.path("text").asText()).strip() + cause;
  }
}
