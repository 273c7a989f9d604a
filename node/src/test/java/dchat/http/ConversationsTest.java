package dchat.http;

import static dchat.http.Person.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.chat.command.RetentionCommand;
import dchat.http.HttpFixture.Reply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rooms, direct messages, unread counts and members' event streams, over HTTP. */
@Timeout(120)
class ConversationsTest extends HttpTest {
  private Person ann;
  private Person bob;

  @BeforeEach
  void open() throws Exception {
    start();
    ann = Person.registered(node, "ann");
    bob = Person.registered(node, "bob");
  }

  @Test
  void a_room_is_created_once_gets_a_topic_and_is_deleted() {
    assertThat(ann.put("/v1/rooms/ops", "").status()).isEqualTo(201);
    assertThat(bob.put("/v1/rooms/ops", "").status()).isEqualTo(200);
    assertThat(bob.put("/v1/rooms/ops/topic", "{\"topic\":\"on call\"}").status()).isEqualTo(200);
    assertThat(node.get("/v1/rooms").json().path("rooms").path(1).path("topic").asText())
        .isEqualTo("on call");
    assertThat(ann.delete("/v1/rooms/ops").status()).isEqualTo(200);
    assertThat(ann.delete("/v1/rooms/ops").code()).isEqualTo("unknown-room");
    assertThat(ann.delete("/v1/rooms/general").code()).isEqualTo("room-protected");
    assertThat(
            node.send(
                    node.request("/v1/rooms/ops")
                        .PUT(java.net.http.HttpRequest.BodyPublishers.noBody())
                        .build())
                .code())
        .isEqualTo("sign-in-required");
  }

  @Test
  void a_message_that_is_sent_twice_is_posted_once() {
    Reply first = ann.put("/v1/rooms/general/messages/m1", "{\"text\":\"hello\"}");
    assertThat(first.status()).isEqualTo(201);
    Reply again = ann.put("/v1/rooms/general/messages/m1", "{\"text\":\"hello\"}");
    assertThat(again.status()).isEqualTo(200);
    assertThat(again.json().path("index")).isEqualTo(first.json().path("index"));
    assertThat(ann.put("/v1/rooms/general/messages/m1", "{\"text\":\"other\"}").code())
        .isEqualTo("id-reused");
    assertThat(ann.put("/v1/rooms/nowhere/messages/m2", "{\"text\":\"hello\"}").code())
        .isEqualTo("unknown-room");
    assertThat(node.get("/messages").json()).hasSize(1);
  }

  @Test
  void a_late_copy_of_an_edit_changes_nothing() {
    ann.put("/v1/rooms/general/messages/m1", "{\"text\":\"first\"}");
    assertThat(edit("k1", "second").status()).isEqualTo(200);
    assertThat(edit("k2", "third").status()).isEqualTo(200);

    Reply late = edit("k1", "second");
    assertThat(late.status()).isEqualTo(200);
    assertThat(late.header("Idempotency-Replayed")).hasValue("true");
    assertThat(node.get("/messages").json().path(0).path("text").asText()).isEqualTo("third");
  }

  private Reply edit(String key, String text) {
    return Person.ask(
        node,
        "PATCH",
        "/v1/rooms/general/messages/m1",
        "{\"text\":\"" + text + "\"}",
        "Authorization",
        "Bearer " + ann.token(),
        "Idempotency-Key",
        key);
  }

  @Test
  void a_whole_number_may_have_a_decimal_point() {
    assertThat(ann.put("/v1/rooms/general/read-marker", "{\"index\":1.0}").status()).isEqualTo(200);
    for (String wrong : List.of("1.5", "-1.0", "1e300", "\"1\"")) {
      assertThat(ann.put("/v1/rooms/general/read-marker", "{\"index\":" + wrong + "}").code())
          .isEqualTo("wrong-field-type");
    }
  }

  @Test
  void reading_the_event_stream_keeps_the_session_alive() throws Exception {
    try (EventReader stream = eventsOf(ann, "/v1/events")) {
      next(stream, "snapshot");
      node.logMillis += Duration.ofDays(2).toMillis();
      node.nowMillis += Duration.ofDays(2).toMillis();
      // The stream's next periodic update is enough.
      while (node.chat.accounts().named("ann").orElseThrow().sessions().getFirst().usedAtMillis()
          < node.nowMillis) {
        stream.next().orElseThrow();
      }
    }
  }

  @Test
  void a_deleted_message_becomes_a_stub_everywhere() throws Exception {
    ann.put("/v1/rooms/general/messages/m1", "{\"text\":\"a slip\"}");
    try (EventReader stream = node.events("/v1/events?after=0")) {
      assertThat(stream.nextChange().data().path("text").asText()).isEqualTo("a slip");
      assertThat(bob.delete("/v1/rooms/general/messages/m1").code()).isEqualTo("not-yours");
      assertThat(ann.delete("/v1/rooms/general/messages/none").code()).isEqualTo("unknown-message");
      assertThat(ann.delete("/v1/rooms/general/messages/m1").status()).isEqualTo(200);
      EventReader.Event deletion = stream.nextChange();
      assertThat(deletion.type()).isEqualTo("message_delete");
      assertThat(deletion.data().path("message").asText()).isEqualTo("m1");
    }
    assertThat(ann.delete("/v1/rooms/general/messages/m1").header("Idempotency-Replayed"))
        .contains("true");
    assertThat(node.get("/messages").body()).doesNotContain("a slip").contains("\"deleted\":true");
    assertThat(node.get("/v1/rooms/general/messages").body()).doesNotContain("a slip");
    try (EventReader resumed = node.events("/v1/events?after=0")) {
      JsonNode stub = resumed.nextChange().data();
      assertThat(stub.path("deleted").asBoolean()).isTrue();
      assertThat(stub.path("text").asText()).isEmpty();
    }
  }

  @Test
  void messages_can_be_replied_to_edited_and_reacted_to() throws Exception {
    ann.put("/v1/rooms/general/messages/m1", "{\"text\":\"helo\"}");
    assertThat(
            bob.put("/v1/rooms/general/messages/m2", "{\"text\":\"hi\",\"replyTo\":\"m1\"}")
                .status())
        .isEqualTo(201);
    assertThat(
            bob.put("/v1/rooms/general/messages/m3", "{\"text\":\"x\",\"replyTo\":\"no\"}").code())
        .isEqualTo("unknown-message");
    String path = "/v1/rooms/general/messages/m1";
    assertThat(bob.patch(path, "{\"text\":\"bye\"}").code()).isEqualTo("not-yours");
    assertThat(ann.patch(path, "{\"text\":\"hello\"}").status()).isEqualTo(200);
    assertThat(bob.put(path + "/reactions/%F0%9F%91%8D", "").status()).isEqualTo(200);
    assertThat(bob.put(path + "/reactions/%E2%9D%A4", "").status()).isEqualTo(200);
    assertThat(bob.put(path + "/reactions/up", "").code()).isEqualTo("not-an-emoji");
    assertThat(bob.delete(path + "/reactions/%F0%9F%91%8D").status()).isEqualTo(200);

    JsonNode messages = node.get("/v1/rooms/general/messages").json().path("messages");
    assertThat(messages.path(0).path("text").asText()).isEqualTo("hello");
    assertThat(messages.path(0).path("editedAt").isTextual()).isTrue();
    assertThat(messages.path(0).path("reactions").toString()).isEqualTo("{\"❤️\":[\"bob\"]}");
    assertThat(messages.path(1).path("replyTo").asText()).isEqualTo("m1");
    assertThat(messages.path(1).path("quote").toString())
        .isEqualTo("{\"user\":\"ann\",\"text\":\"hello\"}");
    try (EventReader stream = node.events("/v1/events?after=0")) {
      assertThat(next(stream, "message_edit").data().path("text").asText()).isEqualTo("hello");
      assertThat(next(stream, "reaction_add").data().path("message").asText()).isEqualTo("m1");
    }
    assertThat(ann.get(path + "/versions").json().findValuesAsText("text"))
        .containsExactly("helo", "hello");
    assertThat(bob.get(path + "/versions").code()).isEqualTo("not-yours");
  }

  @Test
  void direct_messages_can_be_replied_to_edited_and_reacted_to() {
    ann.put("/v1/dms/bob/messages/d1", "{\"text\":\"psst\"}");
    assertThat(
            bob.put("/v1/dms/ann/messages/d2", "{\"text\":\"what?\",\"replyTo\":\"d1\"}").status())
        .isEqualTo(201);
    assertThat(ann.patch("/v1/dms/bob/messages/d1", "{\"text\":\"pssst\"}").status())
        .isEqualTo(200);
    assertThat(bob.put("/v1/dms/ann/messages/d1/reactions/%F0%9F%91%8D", "").status())
        .isEqualTo(200);
    JsonNode messages = bob.get("/v1/dms/ann/messages").json().path("messages");
    assertThat(messages.path(0).path("text").asText()).isEqualTo("pssst");
    assertThat(messages.path(0).path("reactions").path("👍").path(0).asText()).isEqualTo("bob");
    assertThat(messages.path(1).path("quote").path("text").asText()).isEqualTo("pssst");
    assertThat(ann.get("/v1/dms/bob/messages/d1/versions").json().findValuesAsText("text"))
        .containsExactly("psst", "pssst");
    assertThat(bob.get("/v1/dms/ann/messages/d1/versions").code()).isEqualTo("unknown-message");
  }

  @Test
  void messages_can_be_pinned_for_everyone() throws Exception {
    ann.put("/v1/rooms/general/messages/m1", "{\"text\":\"the rules\"}");
    ann.put("/v1/rooms/general/messages/m2", "{\"text\":\"hi\"}");
    ann.put("/v1/dms/bob/messages/d1", "{\"text\":\"the plan\"}");
    assertThat(bob.put("/v1/rooms/general/messages/m1/pin", "").status()).isEqualTo(200);
    assertThat(bob.put("/v1/dms/ann/messages/d1/pin", "").status()).isEqualTo(200);

    JsonNode pins = node.get("/v1/rooms/general/messages?pinned=true").json();
    assertThat(texts(pins)).containsExactly("the rules");
    assertThat(pins.path("messages").path(0).path("pinned").asBoolean()).isTrue();
    assertThat(texts(ann.get("/v1/dms/bob/messages?pinned=true").json()))
        .containsExactly("the plan");
    assertThat(node.get("/v1/rooms/general/messages?pinned=yes").status()).isEqualTo(400);
    try (EventReader stream = eventsOf(ann, "/v1/events?after=0")) {
      JsonNode inRoom = next(stream, "message_change").data();
      assertThat(inRoom.path("room").asText()).isEqualTo("general");
      assertThat(inRoom.path("message").asText()).isEqualTo("m1");
      assertThat(inRoom.path("changes").toString()).isEqualTo("{\"pinned\":true}");
      JsonNode direct = next(stream, "message_change").data();
      assertThat(direct.path("from").asText()).isEqualTo("bob");
      assertThat(direct.path("message").asText()).isEqualTo("d1");
    }

    assertThat(ann.delete("/v1/rooms/general/messages/m1/pin").status()).isEqualTo(200);
    assertThat(texts(node.get("/v1/rooms/general/messages?pinned=true").json())).isEmpty();
    assertThat(ann.get("/v1/rooms/general/pinning").body()).isEqualTo("{\"restricted\":false}");
  }

  @Test
  void paging_works_in_both_directions_without_gaps() {
    for (int i = 0; i < 25; i++) {
      ann.put("/v1/rooms/general/messages/m" + i, "{\"text\":\"line " + i + "\"}");
    }
    List<String> backwards = new ArrayList<>();
    JsonNode page = node.get("/v1/rooms/general/messages?limit=10").json();
    String newest = page.path("next").asText();
    while (true) {
      List<String> texts = texts(page);
      backwards.addAll(0, texts);
      if (page.path("prev").isNull()) {
        break;
      }
      page =
          node.get("/v1/rooms/general/messages?limit=10&before=" + page.path("prev").asText())
              .json();
    }
    assertThat(backwards).hasSize(25).startsWith("line 0").endsWith("line 24");
    List<String> forwards = new ArrayList<>(texts(page));
    while (forwards.size() < 25) {
      page =
          node.get("/v1/rooms/general/messages?limit=7&after=" + page.path("next").asText()).json();
      forwards.addAll(texts(page));
    }
    assertThat(forwards).isEqualTo(backwards);
    ann.put("/v1/rooms/general/messages/later", "{\"text\":\"later\"}");
    assertThat(texts(node.get("/v1/rooms/general/messages?after=" + newest).json()))
        .containsExactly("later");
    assertThat(node.get("/v1/rooms/general/messages?before=nonsense").code())
        .isEqualTo("invalid-parameter");
  }

  @Test
  void only_the_two_members_see_a_direct_message() throws Exception {
    Person eve = Person.registered(node, "eve");
    try (EventReader bobs = eventsOf(bob, "/v1/events?after=0");
        EventReader eves = eventsOf(eve, "/v1/events?after=0");
        EventReader anybodys = node.events("/v1/events?after=0")) {
      assertThat(ann.put("/v1/dms/bob/messages/d1", "{\"text\":\"psst\"}").status()).isEqualTo(201);
      assertThat(ann.put("/v1/dms/bob/messages/d1", "{\"text\":\"psst\"}").status()).isEqualTo(200);
      ann.say("m1", "in public");

      EventReader.Event dm = next(bobs, "dm");
      assertThat(dm.data().path("from").asText()).isEqualTo("ann");
      assertThat(dm.data().path("text").asText()).isEqualTo("psst");
      assertThat(dm.id()).isPresent();
      assertThat(next(bobs, "chat").data().path("text").asText()).isEqualTo("in public");
      for (EventReader other : List.of(eves, anybodys)) {
        EventReader.Event seen = other.nextChange();
        while (!seen.type().equals("chat")) {
          assertThat(seen.type()).isEqualTo("session");
          seen = other.nextChange();
        }
      }
    }
    assertThat(node.get("/messages").body()).doesNotContain("psst");
    assertThat(eve.get("/v1/dms/ann/messages").body()).doesNotContain("psst");
    assertThat(eve.get("/v1/dms/bob/messages").body()).doesNotContain("psst");
    assertThat(eve.get("/v1/dms").json().path("dms")).isEmpty();
    assertThat(node.get("/v1/dms/bob/messages").code()).isEqualTo("sign-in-required");
    assertThat(bob.get("/v1/dms/ann/messages").body()).contains("psst");
    assertThat(ann.get("/v1/dms/bob/messages").body()).contains("psst");
    assertThat(ann.put("/v1/dms/nobody/messages/d2", "{\"text\":\"psst\"}").code())
        .isEqualTo("unknown-account");
  }

  @Test
  void messages_sent_while_a_member_is_away_are_counted_and_delivered_later() throws Exception {
    assertThat(bob.delete("/v1/session").status()).isEqualTo(200);
    long before = node.chat.lastAppliedIndex();
    ann.put("/v1/dms/bob/messages/d1", "{\"text\":\"one\"}");
    ann.put("/v1/dms/bob/messages/d2", "{\"text\":\"two\"}");
    ann.say("m1", "hello all");
    Reply login = Person.ask(node, "POST", "/v1/session", Person.credentials("bob", PASSWORD));
    JsonNode unread = login.json().path("unread");
    assertThat(unread.path("dms").path(0).path("user").asText()).isEqualTo("ann");
    assertThat(unread.path("dms").path(0).path("unread").asInt()).isEqualTo(2);
    assertThat(unread.path("rooms").path(0).path("unread").asInt()).isEqualTo(1);
    Person back = new Person(node, "bob", login.json().path("token").asText());
    try (EventReader stream = eventsOf(back, "/v1/events?after=" + before)) {
      assertThat(next(stream, "dm").data().path("text").asText()).isEqualTo("one");
      assertThat(next(stream, "dm").data().path("text").asText()).isEqualTo("two");
      assertThat(next(stream, "chat").data().path("text").asText()).isEqualTo("hello all");
    }
    assertThat(ann.get("/v1/unread").json().path("rooms").path(0).path("unread").asInt())
        .as("own messages count as read")
        .isZero();
  }

  @Test
  void read_markers_are_sent_to_the_members_other_devices() throws Exception {
    long index = ann.say("m1", "hello").json().path("index").asLong();
    long dm =
        ann.put("/v1/dms/bob/messages/d1", "{\"text\":\"psst\"}").json().path("index").asLong();
    try (EventReader stream = eventsOf(bob, "/v1/events?after=" + dm)) {
      bob.put("/v1/rooms/general/read-marker", "{\"index\":" + index + "}");
      assertThat(next(stream, "read").data().path("room").asText()).isEqualTo("general");
      bob.put("/v1/dms/ann/read-marker", "{\"index\":" + dm + "}");
      assertThat(next(stream, "read").data().path("user").asText()).isEqualTo("ann");
    }
    JsonNode unread = bob.get("/v1/unread").json();
    assertThat(unread.path("rooms").path(0).path("unread").asInt()).isZero();
    assertThat(unread.path("dms").path(0).path("unread").asInt()).isZero();
    bob.put("/v1/rooms/general/read-marker", "{\"index\":1}");
    assertThat(bob.get("/v1/unread").json().path("rooms").path(0).path("unread").asInt())
        .as("a marker never moves back")
        .isZero();
  }

  @Test
  void a_direct_message_is_deleted_for_both_members() throws Exception {
    ann.put("/v1/dms/bob/messages/d1", "{\"text\":\"psst\"}");
    try (EventReader stream = eventsOf(bob, "/v1/events?after=" + node.chat.lastAppliedIndex())) {
      assertThat(bob.delete("/v1/dms/ann/messages/d1").code()).isEqualTo("unknown-message");
      assertThat(ann.delete("/v1/dms/bob/messages/d1").status()).isEqualTo(200);
      assertThat(next(stream, "dm_delete").data().path("message").asText()).isEqualTo("d1");
    }
    assertThat(ann.delete("/v1/dms/bob/messages/d1").status()).isEqualTo(200);
    assertThat(bob.get("/v1/dms/ann/messages").json().path("messages")).isEmpty();
    assertThat(ann.get("/v1/dms/bob/messages").json().path("messages")).isEmpty();
    try (EventReader resumed = eventsOf(bob, "/v1/events?after=0")) {
      EventReader.Event event = resumed.nextChange();
      while (!event.type().equals("dm_delete")) {
        assertThat(event.data().toString()).doesNotContain("psst");
        event = resumed.nextChange();
      }
    }
  }

  @Test
  void a_deleted_direct_message_keeps_its_place_and_stays_quoted() {
    node.apply(new RetentionCommand.CleanUp().encoded());
    ann.put("/v1/dms/bob/messages/d1", "{\"text\":\"psst\"}");
    bob.put("/v1/dms/ann/messages/d2", "{\"text\":\"yes\",\"replyTo\":\"d1\"}");
    ann.delete("/v1/dms/bob/messages/d1");

    JsonNode page = bob.get("/v1/dms/ann/messages?threads=collapsed").json();
    assertThat(texts(page)).containsExactly("", "yes");
    assertThat(page.at("/messages/0/deleted").asBoolean()).isTrue();
    assertThat(page.at("/messages/1/quote")).hasToString("{\"user\":\"ann\"}");
  }

  @Test
  void streams_learn_that_an_author_was_deleted_or_restored() throws Exception {
    node.apply(new RetentionCommand.CleanUp().encoded());
    try (EventReader stream = eventsOf(ann, "/v1/events?after=" + node.chat.lastAppliedIndex())) {
      bob.ask("DELETE", "/v1/accounts/me", "{\"password\":\"" + PASSWORD + "\"}");
      ann.say("m1", "gone");
      assertThat(stream.nextChange().data().path("authors").asBoolean()).isTrue();
      next(stream, "chat");

      var administrator = new Person(node, "", node.adminToken.orElseThrow().text());
      JsonNode code = administrator.ask("POST", "/v1/accounts/bob/reset", "").json().path("code");
      String change = "{\"resetCode\":%s,\"new\":\"%s\"}".formatted(code, PASSWORD);
      assertThat(Person.ask(node, "PUT", "/v1/accounts/bob/password", change).status())
          .isEqualTo(200);
      ann.say("m2", "back");
      assertThat(stream.nextChange().data().path("authors").asBoolean()).isTrue();
    }
  }

  @Test
  void a_conversation_outlives_the_other_members_account() {
    bob.put("/v1/dms/ann/messages/d1", "{\"text\":\"farewell\"}");
    bob.ask("DELETE", "/v1/accounts/me", "{\"password\":\"" + PASSWORD + "\"}");
    assertThat(ann.get("/v1/dms").json().path("dms").path(0).path("gone").asBoolean()).isTrue();
    assertThat(ann.get("/v1/dms/bob/messages").body()).contains("farewell");
    assertThat(ann.put("/v1/dms/bob/messages/d2", "{\"text\":\"hello?\"}").code())
        .isEqualTo("unknown-account");
    Person other = Person.registered(node, "bob");
    assertThat(other.get("/v1/dms").json().path("dms")).isEmpty();
    assertThat(other.get("/v1/dms/ann/messages").body()).doesNotContain("farewell");
  }

  @Test
  void a_superseded_session_is_notified_on_its_stream() throws Exception {
    try (EventReader stream = eventsOf(ann, "/v1/events")) {
      assertThat(next(stream, "snapshot").data().path("unread").path("rooms")).isNotEmpty();
      String body = Person.credentials("ann", PASSWORD).replace("}", ",\"takeover\":true}");
      assertThat(Person.ask(node, "POST", "/v1/session", body).status()).isEqualTo(201);
      assertThat(next(stream, "session-ended").data().path("code").asText())
          .isEqualTo("session-superseded");
      assertThat(stream.next()).as("the stream ends").isEmpty();
    }
  }

  @Test
  void search_finds_only_messages_that_the_caller_can_read() {
    Person eve = Person.registered(node, "eve");
    ann.say("m1", "Grüße aus Köln, the deploy went well");
    ann.put("/v1/rooms/ops", "");
    ann.put("/v1/rooms/ops/messages/m2", "{\"text\":\"deploying again\"}");
    ann.put("/v1/dms/bob/messages/d1", "{\"text\":\"the deploy went badly\"}");
    ann.put("/v1/rooms/general/messages/m3", "{\"text\":\"deploy, and regret it\"}");
    ann.delete("/v1/rooms/general/messages/m3");
    node.awaitIndexed();
    assertThat(found(bob.get("/v1/search?q=deploy"))).containsExactly("d1", "m2", "m1");
    assertThat(found(eve.get("/v1/search?q=deploy"))).containsExactly("m2", "m1");
    assertThat(found(node.get("/v1/search?q=deploy"))).containsExactly("m2", "m1");
    assertThat(found(bob.get("/v1/search?q=deploy&room=ops"))).containsExactly("m2");
    assertThat(found(bob.get("/v1/search?q=koln+gr%C3%BC"))).containsExactly("m1");
    assertThat(found(bob.get("/v1/search?q=went+AND+NOT%22+deploy"))).isEmpty();
    for (String noWord : List.of("%22*", "%CC%B8")) {
      assertThat(node.get("/v1/search?q=" + noWord).code()).isEqualTo("invalid-parameter");
    }
    ann.delete("/v1/dms/bob/messages/d1");
    ann.delete("/v1/rooms/ops");
    assertThat(found(bob.get("/v1/search?q=deploy"))).containsExactly("m1");
  }

  @Test
  void a_search_tells_since_when_messages_cannot_be_found_yet() {
    ann.say("m1", "the deploy went well");
    node.awaitIndexed();
    node.search.close();
    ann.say("m2", "deploying again");
    node.nowMillis = HttpFixture.T0;
    assertThat(bob.get("/v1/search?q=deploy").json().has("missingSince")).isFalse();
    node.nowMillis += 60_000;
    JsonNode answer = bob.get("/v1/search?q=deploy").json();
    assertThat(answer.path("messages")).hasSize(1);
    assertThat(answer.path("missingSince").asText())
        .isEqualTo(bob.get("/v1/rooms/general/messages").json().at("/messages/1/at").asText());
  }

  @Test
  void connected_members_and_recent_authors_are_listed() throws Exception {
    ann.say("m1", "hello");
    try (EventReader stream = eventsOf(bob, "/v1/events")) {
      next(stream, "snapshot");
      JsonNode active = node.get("/v1/users/active").json();
      assertThat(active.path("connected").toString()).isEqualTo("[\"bob\"]");
      assertThat(active.path("spoke").path(0).path("user").asText()).isEqualTo("ann");
    }
    node.nowMillis += 6 * 60_000;
    assertThat(node.get("/v1/users/active").json().path("spoke")).isEmpty();
  }

  @Test
  void a_connected_member_is_idle_five_minutes_after_the_last_sign_of_use() throws Exception {
    try (EventReader stream = eventsOf(bob, "/v1/events")) {
      next(stream, "snapshot");
      for (String sign : List.of("POST /v1/users/active", "PUT /v1/dms/ann/typing")) {
        assertThat(bob.ask(sign.split(" ")[0], sign.split(" ")[1], "").status()).isEqualTo(204);
        node.nowMillis += 4 * 60_000;
        assertThat(bob.get("/v1/users/active").json().path("idle")).hasToString("[]");
        node.nowMillis += 2 * 60_000;
        JsonNode active = node.get("/v1/users/active").json();
        assertThat(active.path("idle")).hasToString("[\"bob\"]");
        assertThat(active.path("connected")).hasToString("[\"bob\"]");
      }
    }
  }

  @Test
  void the_list_that_a_crowd_shares_is_not_for_those_who_may_not_read() throws Exception {
    for (long account = 1; account <= 200; account++) {
      node.presence.enter(account);
    }
    // The first request finds the crowd.
    JsonNode own = ann.get("/v1/users/active").json();
    assertThat(own.path("connected").toString()).contains("\"ann\"", "\"bob\"");
    assertThat(bob.get("/v1/users/active").json()).isEqualTo(own);
    assertThat(node.get("/v1/users/active", "Authorization", "Bearer revoked").status())
        .isEqualTo(401);
  }

  private static List<String> found(Reply reply) {
    assertThat(reply.status()).as(reply.body()).isEqualTo(200);
    List<String> ids = new ArrayList<>();
    reply.json().path("messages").forEach(message -> ids.add(message.path("id").asText()));
    return ids;
  }

  @ParameterizedTest
  @CsvSource({
    "PUT, /v1/rooms/a%20b, '', 400, invalid-name",
    "PUT, /v1/rooms/aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa, '', 400, invalid-name",
    "PUT, /v1/rooms/general/messages/a%20b, '{\"text\":\"x\"}', 400, invalid-id",
    "PUT, /v1/rooms/general/messages/%C3%A4, '{\"text\":\"x\"}', 400, invalid-id",
    "PUT, /v1/rooms/general/messages/m, '{}', 400, missing-field",
    "PUT, /v1/rooms/general/messages/m, '{\"text\":7}', 400, wrong-field-type",
    "PUT, /v1/rooms/general/messages/m, '{\"text\":\" \"}', 400, blank-field",
    "PUT, /v1/rooms/general/messages/m, '{\"text\":\"x\",\"user\":\"bob\"}', 400, unknown-field",
    "PUT, /v1/rooms/general/messages/m, '[', 400, malformed-json",
    "PUT, /v1/rooms/general/read-marker, '{\"index\":-1}', 400, wrong-field-type",
    "PUT, /v1/dms/%2e%2e/messages/m, '{\"text\":\"x\"}', 405, method-not-allowed",
    "PUT, /v1/dms/b%0Ab/messages/m, '{\"text\":\"x\"}', 400, invalid-name",
    "POST, /v1/rooms, '', 405, method-not-allowed",
    "GET, /v1/rooms/general/messages?limit=0, '', 400, invalid-parameter",
    "GET, /v1/rooms/general/messages?limt=1, '', 400, invalid-parameter",
  })
  void invalid_requests_get_a_clear_problem_and_never_reach_the_log(
      String method, String path, String body, int status, String code) {
    int before = node.proposed.size();
    Reply reply = ann.ask(method, path, body);
    assertThat(reply.status()).as(reply.body()).isEqualTo(status);
    assertThat(reply.code()).isEqualTo(code);
    assertThat(node.proposed).hasSize(before);
  }

  private EventReader eventsOf(Person person, String path) {
    return node.events(path, "Authorization", "Bearer " + person.token());
  }

  /** Returns the next event of this type and skips others. */
  private static EventReader.Event next(EventReader stream, String type) throws Exception {
    EventReader.Event event = stream.nextChange();
    while (!event.type().equals(type)) {
      event = stream.nextChange();
    }
    return event;
  }

  private static List<String> texts(JsonNode page) {
    List<String> texts = new ArrayList<>();
    page.path("messages").forEach(message -> texts.add(message.path("text").asText()));
    return texts;
  }
}
