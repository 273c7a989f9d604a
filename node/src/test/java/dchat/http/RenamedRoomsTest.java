package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.chat.command.ModerationCommand;
import dchat.chat.command.Origin;
import dchat.chat.command.Restriction;
import dchat.http.HttpFixture.Reply;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A room keeps its messages, members and rules when it is renamed or archived. */
class RenamedRoomsTest extends HttpTest {
  private static final String OPS = "/v1/rooms/ops";
  private static final String SRE = "/v1/rooms/sre";

  private PopulatedChat chat;
  private Person olga;
  private Person ann;
  private Person bob;
  private long start;

  @BeforeEach
  void open() throws Exception {
    chat = new PopulatedChat(start());
    olga = chat.person("olga");
    ann = chat.person("ann");
    bob = chat.person("bob");
    chat.createRoom("ann", "ops");
    start = node.chat.lastAppliedIndex();
    ann.write(OPS, "m1", "before");
  }

  private Reply rename(Person who, String room, String name) {
    return who.patch(room, "{\"name\":\"" + name + "\"}");
  }

  private void renamed(String room, String name) {
    assertThat(rename(ann, room, name).status()).isEqualTo(200);
  }

  private Reply archive(Person who, String room, boolean archived) {
    return who.patch(room, "{\"archived\":" + archived + "}");
  }

  private static List<String> summary(List<JsonNode> events) {
    return events.stream()
        .map(event -> event.path("type").asText() + " " + event.path("room").asText())
        .toList();
  }

  @Test
  void both_names_lead_to_the_room_and_events_have_the_name_of_their_time() throws Exception {
    bob.put(OPS + "/read-marker", "{\"index\":" + (start + 1) + "}");
    renamed(OPS, "sre");
    assertThat(ann.write(OPS, "m2", "after").status()).isEqualTo(201);

    assertThat(bob.values(OPS + "/messages", "room")).containsExactly("sre", "sre");
    assertThat(bob.values(SRE + "/messages", "text")).containsExactly("before", "after");
    assertThat(bob.get(OPS).body()).contains("\"name\":\"sre\"", "\"formerNames\":[\"ops\"]");
    assertThat(bob.get("/v1/unread").body()).contains("{\"room\":\"sre\",\"unread\":1,");
    List<JsonNode> events = bob.eventsAfter(start);
    assertThat(summary(events))
        .containsExactly("chat ops", "read ops", "room_change sre", "chat sre");
    assertThat(events.get(2).path("renamedFrom").asText()).isEqualTo("ops");
    assertThat(rename(ann, OPS, "sre").header("Idempotency-Replayed")).hasValue("true");
  }

  @Test
  void a_message_that_is_repeated_under_another_name_is_stored_once() {
    renamed(OPS, "sre");
    assertThat(ann.write(SRE, "m1", "before").status()).isEqualTo(200);
    chat.createRoom("bob", "ops");

    assertThat(ann.write(OPS, "m1", "before").status()).isEqualTo(200);
    assertThat(ann.write(SRE, "m1", "before").status()).isEqualTo(200);
    assertProblem(ann.write(SRE, "m1", "another text"), 422, "id-reused");
    assertThat(ann.values(SRE + "/messages", "text")).containsExactly("before");
  }

  @Test
  void a_former_name_belongs_to_the_room_that_takes_it() {
    renamed(OPS, "sre");
    assertThat(bob.put(OPS, "").status()).isEqualTo(201);

    assertThat(bob.values(OPS + "/messages", "text")).isEmpty();
    assertThat(bob.get(SRE).json().has("formerNames")).isFalse();
    bob.delete(OPS);
    assertProblem(bob.get(OPS), 404, "unknown-room");
  }

  @Test
  void a_name_must_be_free_and_only_those_who_moderate_a_room_change_it() {
    chat.createRoom("bob", "dev");

    assertProblem(rename(ann, OPS, "dev"), 409, "room-exists", "name");
    assertProblem(rename(ann, OPS, "Dev"), 409, "name-taken", "name");
    assertProblem(rename(ann, OPS, ".."), 422, "reserved-name", "name");
    assertProblem(rename(ann, OPS, "two words"), 400, "invalid-name", "name");
    assertProblem(rename(bob, OPS, "mine"), 403, "not-allowed");
    assertProblem(rename(olga, "/v1/rooms/general", "lobby"), 409, "room-protected");
    assertProblem(archive(olga, "/v1/rooms/general", true), 409, "room-protected");
    assertProblem(ann.patch(OPS, "{\"name\":\"sre\",\"private\":true}"), 400, "wrong-field-type");
    renamed(OPS, "OPS");
    renamed(OPS, "ops");
    assertThat(ann.get(OPS).body()).contains("\"formerNames\":[\"OPS\"]");
  }

  @Test
  void a_mute_follows_its_room() {
    chat.apply(
        new ModerationCommand.Restrict(
            Origin.member(chat.session("ann"), ""),
            "mute",
            Restriction.Kind.MUTE,
            Restriction.Subject.account(chat.account("bob"), "bob"),
            Optional.of("ops"),
            "spam",
            0));
    renamed(OPS, "sre");

    assertProblem(bob.write(SRE, "m2", "hi"), 403, "muted");
    assertThat(bob.write(OPS, "m2", "hi").body()).contains("\"muted\"", "spam");
    chat.createRoom("ann", "ops");
    assertThat(bob.write(OPS, "m2", "hi").status()).isEqualTo(201);
    assertProblem(bob.write(SRE, "m3", "hi"), 403, "muted");
  }

  @Test
  void hiding_a_renamed_room_hides_what_was_written_under_its_former_name() throws Exception {
    renamed(OPS, "sre");
    chat.makePrivate("ann", "sre");

    assertThat(summary(bob.eventsAfter(start))).containsExactly("room_delete sre");
    assertProblem(bob.get(OPS + "/messages"), 404, "unknown-room");
    assertProblem(bob.write(OPS, "m2", "hi"), 404, "unknown-room");
  }

  @Test
  void outsiders_never_learn_the_names_that_a_room_has_while_it_is_private() throws Exception {
    bob.put(OPS + "/read-marker", "{\"index\":" + (start + 1) + "}");
    chat.makePrivate("ann", "ops");
    renamed(OPS, "layoffs");
    ann.delete(OPS);
    assertThat(olga.get("/v1/deleted-rooms").body()).contains("ops").doesNotContain("layoffs");
    assertThat(bob.eventsAfter(0).toString()).doesNotContain("layoffs");

    ann.ask("POST", "/v1/rooms/layoffs/restore", "");
    renamed(OPS, "sre");
    ann.patch(SRE, "{\"private\":false}");
    assertThat(bob.get(SRE).body()).contains("\"formerNames\":[\"ops\"]");
    assertThat(bob.eventsAfter(0).toString()).contains("before").doesNotContain("layoffs");
  }

  @Test
  void the_former_name_of_a_private_room_goes_only_to_a_private_room_of_a_member() {
    chat.makePrivate("ann", "ops");
    renamed(OPS, "sre");

    assertProblem(ann.put(OPS, ""), 409, "name-taken");
    assertProblem(bob.put(OPS, "{\"private\":true}"), 409, "name-taken");
    assertThat(ann.put(OPS, "{\"private\":true}").status()).isEqualTo(201);
  }

  @Test
  void an_owner_undoes_a_hiding_without_learning_or_publishing_the_private_name() throws Exception {
    chat.makePrivate("ann", "ops");
    renamed(OPS, "layoffs");
    assertThat(olga.ask("POST", OPS + "/restore", "").status()).isEqualTo(200);

    assertThat(ann.eventsAfter(start).getLast().path("renamedFrom").asText()).isEqualTo("layoffs");
    assertThat(bob.values(OPS + "/messages", "text")).containsExactly("before");
    assertThat(bob.eventsAfter(0) + bob.get(OPS).body() + olga.get("/v1/audit").body())
        .doesNotContain("layoffs");
    assertProblem(ann.patch(OPS, "{\"private\":true}"), 409, "room-protected");
  }

  @Test
  void the_audit_log_of_a_restore_leaves_out_the_private_name() {
    chat.makePrivate("ann", "ops");
    renamed(OPS, "layoffs");
    ann.delete(OPS);

    assertThat(olga.ask("POST", SRE + "/restore", "{\"id\":" + start + "}").status())
        .isEqualTo(200);
    assertThat(olga.get("/v1/audit").body()).contains("ops as sre").doesNotContain("layoffs");
  }

  @Test
  void a_ban_keeps_its_room_and_tells_no_later_private_name() {
    String ban = "{\"kind\":\"ban\",\"account\":\"bob\",\"room\":\"ops\"}";
    chat.makePrivate("ann", "ops");
    ann.put("/v1/restrictions/bob-in-ops", ban);
    renamed(OPS, "layoffs");
    ann.put(OPS, "{\"private\":true}");
    ann.put("/v1/restrictions/bob-in-ops", ban);

    assertThat(ann.values("/v1/restrictions", "room")).containsExactlyInAnyOrder("layoffs", "ops");
    assertThat(bob.get("/v1/accounts/bob/export").body())
        .contains("\"kind\":\"ban\"")
        .doesNotContain("layoffs");
  }

  @Test
  void somebody_who_is_muted_cannot_rename_a_room() {
    chat.restrict("ann", Restriction.Kind.MUTE);

    assertProblem(rename(ann, OPS, "buy-my-stuff"), 403, "muted");
  }

  @Test
  void the_last_twenty_names_lead_to_a_room() {
    for (int i = 0; i <= 20; i++) {
      renamed(OPS, "ops" + i);
    }

    assertProblem(bob.get(OPS), 404, "unknown-room");
    assertThat(bob.get(OPS + "0").json().path("formerNames")).hasSize(20);
  }

  @Test
  void an_archived_room_is_in_no_list_but_can_be_read_and_searched() throws Exception {
    assertThat(archive(ann, OPS, true).status()).isEqualTo(200);
    node.awaitIndexed();

    assertThat(bob.values("/v1/rooms", "name")).containsExactly("general");
    assertThat(bob.values("/v1/unread", "room")).containsExactly("general");
    assertThat(node.get("/v1/rooms").body()).doesNotContain("ops");
    try (EventReader stream = node.events("/v1/events")) {
      assertThat(stream.nextChange().data().toString()).doesNotContain("ops");
    }
    assertThat(bob.values("/v1/rooms?archived=true", "name")).containsExactly("ops");
    assertThat(bob.values(OPS + "/messages", "text")).containsExactly("before");
    assertThat(bob.values("/v1/search?q=before", "room")).containsExactly("ops");
    assertThat(bob.eventsAfter(start).getLast().path("archived").asBoolean()).isTrue();
  }

  @Test
  void an_archived_room_takes_nothing_new_until_it_is_unarchived() {
    archive(ann, OPS, true);

    for (Reply refused :
        List.of(
            ann.write(OPS, "m2", "after"),
            ann.patch(OPS + "/messages/m1", "{\"text\":\"edited\"}"),
            ann.put(OPS + "/messages/m1/pin", ""),
            ann.put(OPS + "/messages/m1/reactions/%F0%9F%91%8D", ""),
            ann.put(OPS + "/topic", "{\"topic\":\"new\"}"),
            bob.put(OPS, ""))) {
      assertProblem(refused, 409, "room-archived");
    }
    assertThat(ann.write(OPS, "m1", "before").status()).as("a repetition").isEqualTo(200);
    assertThat(ann.delete(OPS + "/messages/m1").status()).isEqualTo(200);

    assertThat(archive(ann, OPS, false).status()).isEqualTo(200);
    assertThat(ann.write(OPS, "m2", "after").status()).isEqualTo(201);
    assertThat(bob.values("/v1/rooms", "name")).containsExactly("general", "ops");
  }
}
