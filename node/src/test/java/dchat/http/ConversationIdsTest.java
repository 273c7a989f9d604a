package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.chat.command.AsMember;
import dchat.chat.command.ModerationCommand;
import dchat.chat.command.SessionRef;
import dchat.http.HttpFixture.Reply;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A message or marker with a {@code conversationId} is stored in that conversation or nowhere. */
@Tag("gate")
class ConversationIdsTest extends HttpTest {
  private static final String OPS = "/v1/rooms/ops";
  private static final String PRIVATE = "{\"private\":true}";

  private Person ann;
  private Person bob;
  private long ops;

  /** Starts a node on which Ann has a private room. */
  private void open() throws Exception {
    start();
    node.apply(new ModerationCommand.FoundPolicy(Map.of()).encoded());
    ann = Person.registered(node, "ann");
    bob = Person.registered(node, "bob");
    ops = ann.put(OPS, PRIVATE).json().path("index").asLong();
  }

  private static Reply post(Person author, String path, String id, long conversation) {
    return author.put(
        path + "/messages/" + id, "{\"text\":\"hi @bob\",\"conversationId\":" + conversation + "}");
  }

  private static String chat(String id, String room, long conversation) {
    return """
    {"type":"chat","user":"ann","text":"hi","room":"%s","id":"%s","conversationId":%d}
    """
        .formatted(room, id, conversation);
  }

  private static void assertChanged(Reply reply) {
    assertProblem(reply, 409, "conversation-changed", "conversationId");
  }

  private void replaceOps() {
    assertThat(ann.delete(OPS).status()).isEqualTo(200);
    assertThat(bob.put(OPS, "").status()).isEqualTo(201);
  }

  private long direct(String user) {
    for (JsonNode direct : ann.get("/v1/dms").json().path("dms")) {
      if (direct.path("user").asText().equals(user)) {
        return direct.required("conversationId").asLong();
      }
    }
    throw new AssertionError("no conversation with " + user);
  }

  private List<String> idsInEvents(Person reader, long after) throws IOException {
    return reader.eventsAfter(after).stream()
        .filter(event -> event.has("conversationId"))
        .map(event -> event.path("type").asText() + " " + event.path("conversationId"))
        .toList();
  }

  @Test
  void lists_and_snapshots_have_the_id_which_a_renaming_keeps() throws Exception {
    open();
    ann.patch(OPS, "{\"name\":\"sre\"}");

    for (String list : List.of("/v1/rooms", "/v1/rooms?unread=false", "/v1/unread")) {
      assertThat(ann.values(list, "conversationId")).containsExactly("0", "" + ops);
    }
    assertThat(ann.values(OPS, "conversationId")).containsExactly("" + ops);
    try (EventReader stream = node.events("/v1/events", "Authorization", "Bearer " + ann.token())) {
      assertThat(stream.nextChange().data().path("rooms").findValuesAsText("conversationId"))
          .containsExactly("0", "" + ops);
    }
    assertThat(post(ann, OPS, "m1", ops).status()).isEqualTo(201);
    assertThat(post(ann, "/v1/rooms/sre", "m2", ops).status()).isEqualTo(201);
    assertThat(post(ann, "/v1/rooms/general", "m3", 0).status()).isEqualTo(201);
  }

  @Test
  void events_that_bring_or_change_a_room_have_its_id() throws Exception {
    open();
    ann.put(OPS + "/members/bob", "");
    ann.patch(OPS, "{\"name\":\"sre\"}");

    assertThat(idsInEvents(ann, ops - 1)).containsExactly("room_add " + ops, "room_change " + ops);
    assertThat(idsInEvents(bob, ops)).containsExactly("room_add " + ops, "room_change " + ops);
    assertThat(bob.values("/v1/activity", "conversationId")).containsExactly("" + ops);

    long deleted = ann.delete("/v1/rooms/sre").json().path("index").asLong();
    assertThat(ann.ask("POST", "/v1/rooms/sre/restore", "").status()).isEqualTo(200);
    assertThat(idsInEvents(bob, deleted)).containsExactly("room_add " + ops);
    assertThat(post(ann, "/v1/rooms/sre", "m1", ops).status()).isEqualTo(201);
  }

  @Test
  void no_kind_of_message_reaches_another_room_with_the_same_name() throws Exception {
    open();
    replaceOps();
    bob.write(OPS, "root", "welcome");
    ann.put("/v1/files/f1?name=prices.txt", "secret");

    assertChanged(post(ann, OPS, "m1", ops));
    for (String fields : List.of("\"files\":[\"f1\"]", "\"text\":\"hi\",\"thread\":\"root\"")) {
      assertChanged(
          ann.put(OPS + "/messages/m1", "{" + fields + ",\"conversationId\":" + ops + "}"));
    }
    assertChanged(ann.ask("POST", "/chat", chat("m1", "ops", ops)));
    assertThat(bob.values(OPS + "/messages", "text")).containsExactly("welcome");
    assertThat(ann.write(OPS, "m1", "without an id").status()).isEqualTo(201);
  }

  @Test
  void a_message_with_the_right_id_keeps_its_thread_files_and_mentions() throws Exception {
    open();
    ann.put(OPS + "/members/bob", "");
    ann.write(OPS, "root", "prices");
    ann.put("/v1/files/f1?name=prices.txt", "secret");

    ann.put(
        OPS + "/messages/m1",
        "{\"text\":\"@bob\",\"thread\":\"root\",\"files\":[\"f1\"],\"conversationId\":"
            + ops
            + "}");

    JsonNode reply = bob.get(OPS + "/messages").json().path("messages").path(1);
    assertThat(reply.path("thread").asText()).isEqualTo("root");
    assertThat(reply.path("cause").asText()).isEqualTo("mention");
    assertThat(reply.path("files")).hasSize(1);
  }

  @Test
  void the_id_is_checked_when_the_message_is_applied() throws Exception {
    open();
    var account = node.chat.accounts().named("ann").orElseThrow();
    var session = new SessionRef(account.id(), account.sessions().getFirst().index());
    node.raft =
        propose -> {
          node.apply(new AsMember(session, HttpFixture.delete("d", "ops")).encoded());
          node.apply(new AsMember(session, HttpFixture.add("a", "ops")).encoded());
          return node.commit(propose);
        };

    assertChanged(post(ann, OPS, "m1", ops));
    assertThat(bob.values(OPS + "/messages", "text")).isEmpty();
  }

  @Test
  void a_repetition_gets_its_first_answer() throws Exception {
    open();
    Reply first = post(ann, OPS, "m1", ops);
    replaceOps();

    Reply again = post(ann, OPS, "m1", ops);

    assertThat(again.status()).isEqualTo(200);
    assertThat(again.body()).isEqualTo(first.body());
    assertProblem(
        ann.put(OPS + "/messages/m1", "{\"text\":\"other\",\"conversationId\":" + ops + "}"),
        422,
        "id-reused");
    assertThat(bob.values(OPS + "/messages", "text")).isEmpty();
  }

  @Test
  void a_hidden_room_is_refused_like_one_that_does_not_exist() throws Exception {
    open();
    Reply rightId = post(bob, OPS, "m1", ops);
    Reply wrongId = post(bob, OPS, "m1", ops + 1);
    ann.delete(OPS);
    Reply missing = post(bob, OPS, "m1", ops);

    assertChanged(missing);
    assertThat(List.of(rightId.body(), wrongId.body())).containsOnly(missing.body());
  }

  @Test
  void in_a_list_each_message_has_its_own_result() throws Exception {
    open();

    Reply reply =
        ann.ask(
            "POST", "/chat", "[" + chat("m1", "general", ops) + "," + chat("m2", "ops", ops) + "]");

    assertThat(reply.json().at("/results/0/code").asText()).isEqualTo("conversation-changed");
    assertThat(reply.json().at("/results/1/status").asText()).isEqualTo("ok");
  }

  @Test
  void a_direct_message_does_not_reach_the_next_holder_of_a_name() throws Exception {
    open();
    Person.registered(node, "carl");
    List<String> names = List.of("bob", "bob,carl", "ann");
    names.forEach(name -> ann.write("/v1/dms/" + name, "first-" + name, "hello"));
    List<Long> ids = names.stream().map(this::direct).toList();
    assertThat(ids).doesNotHaveDuplicates().allMatch(id -> id > 0 && id < 1L << 53 && id != ops);
    for (int i = 0; i < names.size(); i++) {
      assertThat(post(ann, "/v1/dms/" + names.get(i), "d" + i, ids.get(i)).status()).isEqualTo(201);
    }

    Person newBob = replaceBob();

    assertChanged(post(ann, "/v1/dms/bob", "m1", ids.get(0)));
    assertChanged(post(ann, "/v1/dms/bob,carl", "m2", ids.get(1)));
    assertThat(newBob.get("/v1/dms").json().path("dms")).isEmpty();
    assertThat(direct("account-" + ids.get(0))).isEqualTo(ids.get(0));
  }

  @Test
  void a_used_message_id_is_never_acknowledged_for_another_recipient() throws Exception {
    open();
    ann.write("/v1/dms/bob", "d1", "hello");
    long id = direct("bob");
    post(ann, "/v1/dms/bob", "d2", id);
    Person newBob = replaceBob();

    assertProblem(post(ann, "/v1/dms/bob", "d2", id), 422, "id-reused");
    assertThat(newBob.get("/v1/dms").json().path("dms")).isEmpty();
  }

  @Test
  void a_marker_does_not_reach_another_room_with_the_same_name() throws Exception {
    open();
    replaceOps();
    long present = ann.get(OPS + "/messages").json().required("conversationId").asLong();
    long mention = bob.write(OPS, "m1", "@ann").json().path("index").asLong();

    assertChanged(mark(OPS, mention, "conversationId", ops));
    assertThat(unreadMentions()).isEqualTo(1);
    assertThat(mark(OPS, mention, "conversationId", present).status()).isEqualTo(200);
    assertThat(unreadMentions()).isZero();
  }

  @Test
  void a_marker_does_not_reach_the_next_holder_of_a_name() throws Exception {
    open();
    Person.registered(node, "carl");
    assertThat(ann.values("/v1/dms/bob,carl/messages", "conversationId")).isEmpty();
    long pair = ann.get("/v1/dms/bob/messages").json().required("conversationId").asLong();
    List.of("bob", "bob,carl")
        .forEach(name -> ann.write("/v1/dms/" + name, "d" + name.length(), "hello"));
    long group = ann.get("/v1/dms/bob,carl/messages").json().required("conversationId").asLong();
    assertThat(List.of(pair, group)).containsExactly(direct("bob"), direct("bob,carl"));
    assertThat(mark("/v1/dms/bob", 1, "conversationId", pair).status()).isEqualTo(200);
    assertThat(mark("/v1/dms/bob,carl", 1, "conversationId", group).status()).isEqualTo(200);

    long index = replaceBob().write("/v1/dms/ann", "m1", "hi").json().path("index").asLong();

    assertChanged(mark("/v1/dms/bob", index, "conversationId", pair));
    assertChanged(mark("/v1/dms/bob,carl", index, "conversationId", group));
  }

  @Test
  void a_marker_leaves_a_mention_unread_that_an_unseen_edit_has_added() throws Exception {
    open();
    String general = "/v1/rooms/general";
    bob.write(general, "m1", "one");
    long second = bob.write(general, "m2", "two").json().path("index").asLong();
    long seen =
        bob.patch(general + "/messages/m1", "{\"text\":\"@ann\"}").json().path("index").asLong();
    bob.patch(general + "/messages/m2", "{\"text\":\"@ann\"}");
    long third = bob.write(general, "m3", "@ann, from a page").json().path("index").asLong();

    assertThat(mark(general, third, "seen", seen).status()).isEqualTo(200);

    assertThat(ann.get("/v1/activity?unread=true").json().findValues("message"))
        .extracting(message -> message.path("index").asLong())
        .containsExactly(second);
  }

  @Test
  void the_marker_of_a_thread_leaves_an_unseen_edit_unread() throws Exception {
    open();
    String general = "/v1/rooms/general";
    bob.write(general, "root", "plans");
    String reply = "{\"text\":\"one\",\"thread\":\"root\"}";
    long seen = bob.put(general + "/messages/m1", reply).json().path("index").asLong();
    bob.patch(general + "/messages/m1", "{\"text\":\"@ann\"}");

    assertThat(mark(general + "/messages/root", seen, "seen", seen).status()).isEqualTo(200);
    assertThat(unreadMentions()).isEqualTo(1);
    mark(general + "/messages/root", seen, "seen", seen + 1);
    assertThat(unreadMentions()).isZero();
  }

  private Reply mark(String path, long index, String field, long value) {
    return ann.put(
        path + "/read-marker", "{\"index\":%d,\"%s\":%d}".formatted(index, field, value));
  }

  private int unreadMentions() {
    return ann.get("/v1/unread").json().required("activity").asInt();
  }

  private Person replaceBob() {
    Reply deleted =
        bob.ask("DELETE", "/v1/accounts/me", "{\"password\":\"" + Person.PASSWORD + "\"}");
    assertThat(deleted.status()).as(deleted.body()).isEqualTo(200);
    // The name is reserved for a while.
    node.logMillis += Duration.ofDays(100).toMillis();
    node.nowMillis = node.logMillis;
    ann = Person.signedIn(node, "ann");
    return Person.registered(node, "bob");
  }

  @ParameterizedTest
  @ValueSource(strings = {"-1", "1.5", "\"7\"", "true", "[]", "99999999999999999999"})
  void an_id_must_be_a_whole_number(String value) throws Exception {
    open();
    String field = "\"text\":\"hi\",\"conversationId\":" + value + "}";

    assertProblem(
        ann.put(OPS + "/messages/m1", "{" + field), 400, "wrong-field-type", "conversationId");
    assertProblem(
        ann.ask("POST", "/chat", "{\"type\":\"chat\",\"user\":\"ann\",\"room\":\"ops\"," + field),
        400,
        "wrong-field-type",
        "conversationId");
  }
}
