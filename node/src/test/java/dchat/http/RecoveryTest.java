package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.command.RetentionCommand.CleanUp;
import dchat.http.HttpFixture.Reply;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Messages that only one node's data contained come back with their authors and times. */
class RecoveryTest extends HttpTest {

  private Reply recover(String id, String fields) {
    return node.send(
        node.request("/v1/cluster/messages/" + id)
            .method("PUT", BodyPublishers.ofString("{" + fields + "}"))
            .header("Authorization", "Bearer " + node.adminToken.orElseThrow().text())
            .build());
  }

  @Test
  void a_message_appears_once_with_its_own_time() throws Exception {
    start();
    String message = "\"user\":\"una\",\"room\":\"general\",\"text\":\"lost\",\"at\":1700000000000";

    assertThat(recover("m1", message + ",\"preview\":true").json().path("known").asBoolean())
        .isFalse();
    assertThat(node.get("/messages").body()).doesNotContain("lost");
    assertThat(recover("m1", message).json().path("known").asBoolean()).isFalse();
    assertThat(recover("m1", message).json().path("known").asBoolean()).isTrue();
    assertThat(recover("m1", message + ",\"preview\":true").json().path("known").asBoolean())
        .isTrue();

    assertThat(node.get("/messages").body())
        .containsOnlyOnce("\"text\":\"lost\"")
        .contains("2023-11-14T22:13:20");
  }

  @Test
  void a_reply_returns_to_its_thread_or_to_the_room_if_the_root_is_missing() throws Exception {
    start();
    var chat = new PopulatedChat(node);
    Person ann = chat.person("ann");
    Person bob = chat.person("bob");
    ann.write("/v1/rooms/general", "m1", "anybody?");
    String reply = "\"user\":\"bob\",\"member\":true,\"room\":\"general\",\"at\":1,";

    for (boolean isKnown : List.of(false, true)) {
      for (Reply answer :
          List.of(
              recover("r1", reply + "\"text\":\"yes\",\"thread\":\"m1\""),
              recover("r2", reply + "\"text\":\"orphan\",\"thread\":\"gone\""))) {
        assertThat(answer.json().required("known").asBoolean()).isEqualTo(isKnown);
      }
    }

    assertThat(ann.get("/v1/rooms/general/messages/m1/replies").json().path("messages"))
        .extracting(message -> message.path("text").asText())
        .containsExactly("yes");
    for (Person follower : List.of(ann, bob)) {
      assertThat(follower.values("/v1/rooms/general/messages?threads=collapsed", "text"))
          .containsExactly("anybody?", "orphan");
      assertThat(follower.values("/v1/rooms/general/messages?threads=collapsed", "following"))
          .containsExactly("true");
    }
    assertThat(recover("r3", reply + "\"text\":\"x\",\"alsoInRoom\":true").status()).isEqualTo(400);
  }

  /** Retention waits for the oldest message of a room, whatever its time. */
  @Test
  void a_time_in_the_future_becomes_the_present() throws Exception {
    start();
    var chat = new PopulatedChat(node);
    chat.join("ann");
    chat.join("bob");
    chat.apply(new CleanUp());
    String message = "\"user\":\"ann\",\"member\":true,\"text\":\"x\",\"at\":4102444800000,";

    recover("m1", message + "\"room\":\"general\"");
    recover("d1", message + "\"to\":\"bob\"");

    for (String path : List.of("/v1/rooms/general/messages", "/v1/dms/bob/messages")) {
      assertThat(chat.ask("ann", "GET", path, "").json().at("/messages/0/at").asText())
          .startsWith("2023-11-14");
    }
  }

  @Test
  void a_direct_message_belongs_to_the_accounts_of_these_names() throws Exception {
    start();
    var chat = new PopulatedChat(node);
    chat.join("ann");
    chat.join("bob");
    String message =
        "\"user\":\"ann\",\"member\":true,\"to\":\"bob\",\"text\":\"psst\",\"at\":1700000000000";

    assertThat(recover("d1", message).status()).isEqualTo(200);

    assertThat(recover("d1", message).json().path("known").asBoolean()).isTrue();
    assertThat(node.get("/messages").body()).doesNotContain("psst");
    assertProblem(recover("d2", message.replace("bob", "nobody")), 404, "unknown-account");

    Person carl = chat.person("carl");
    assertThat(recover("d3", message.replace("bob", "bob,carl")).status()).isEqualTo(200);
    assertThat(carl.values("/v1/dms/ann,bob/messages", "text")).containsExactly("psst");
  }

  @Test
  void a_message_of_a_private_room_is_not_posted_to_a_public_one() throws Exception {
    start();

    assertProblem(
        recover(
            "m1",
            "\"user\":\"una\",\"room\":\"general\",\"private\":true,\"text\":\"secret\",\"at\":1"),
        404,
        "unknown-room");
  }

  @Test
  void a_missing_room_is_created_unless_it_was_private_or_deleted() throws Exception {
    start();
    node.apply(HttpFixture.add("r1", "old"));
    node.apply(HttpFixture.delete("r2", "old"));
    var chat = new PopulatedChat(node);
    chat.join("ann");
    String message = "\"user\":\"una\",\"text\":\"lost\",\"at\":1,\"room\":";

    assertThat(recover("m1", message + "\"ops\"").status()).isEqualTo(200);
    assertProblem(recover("m2", message + "\"old\""), 404, "unknown-room");
    assertProblem(recover("m3", message + "\"board\",\"private\":true"), 404, "unknown-room");
    assertProblem(recover("m4", message + "\"OPS\""), 409, "name-taken");
    recover("m5", message + "\"later\",\"preview\":true");

    assertThat(chat.ask("ann", "GET", "/v1/rooms/ops/messages", "").body()).contains("lost");
    assertThat(chat.ask("ann", "GET", "/v1/rooms", "").json().path("rooms")).hasSize(2);
  }

  @Test
  void a_private_room_of_other_people_does_not_get_the_message() throws Exception {
    start();
    var chat = new PopulatedChat(node);
    chat.join("eve");
    chat.createPrivateRoom("eve", "board");
    String message = "\"user\":\"ann\",\"room\":\"board\",\"private\":true,\"text\":\"x\",\"at\":1";

    assertProblem(recover("m1", message), 404, "unknown-room");
    assertProblem(recover("m1", message + ",\"readers\":[\"ann\"]"), 404, "unknown-room");
    assertThat(recover("m1", message + ",\"readers\":[\"ann\",\"Eve\"]").status()).isEqualTo(200);
  }

  @Test
  void a_reply_to_a_message_that_is_gone_is_posted_without_the_link() throws Exception {
    start();
    var chat = new PopulatedChat(node);
    chat.join("ann");
    chat.join("bob");
    String reply = "\"user\":\"ann\",\"member\":true,\"text\":\"x\",\"at\":1,\"replyTo\":\"gone\",";

    for (String where : List.of("\"room\":\"general\"", "\"to\":\"bob\"")) {
      assertThat(recover("m1", reply + where).status()).isEqualTo(200);
      assertThat(recover("m1", reply + where).json().path("known").asBoolean()).isTrue();
    }
  }

  @Test
  void a_known_message_may_be_longer_than_new_ones() throws Exception {
    start();
    String text = "a".repeat(17_000);
    node.apply(HttpFixture.say("m1", "general", text));
    String preview = "\"user\":\"una\",\"room\":\"general\",\"at\":1,\"preview\":true,\"text\":";

    assertThat(recover("m1", preview + '"' + text + '"').json().path("known").asBoolean()).isTrue();
  }

  @Test
  void one_request_tells_which_messages_the_chat_has() throws Exception {
    start();
    var chat = new PopulatedChat(node);
    chat.join("ann");
    chat.join("bob");
    recover("m1", "\"user\":\"ann\",\"room\":\"general\",\"text\":\"x\",\"at\":1");
    recover("d1", "\"user\":\"ann\",\"member\":true,\"to\":\"bob\",\"text\":\"x\",\"at\":1");
    String path = "/v1/cluster/message-lookup";
    String messages =
        """
        {"messages":[{"id":"m1"},{"id":"d1"},{"id":"d1","from":"ann"},{"id":"d1","from":"bob"}]}
        """;

    assertThat(chat.ask("administrator", "POST", path, messages).json())
        .hasToString("{\"known\":[true,false,true,false]}");
    assertThat(chat.ask("ann", "POST", path, messages).status()).as("an owner").isIn(401, 403);
  }

  @Test
  void only_administrators_can_do_that() throws Exception {
    start();

    Reply reply =
        node.send(
            node.request("/v1/cluster/messages/m1")
                .method("PUT", BodyPublishers.ofString("{}"))
                .build());

    assertProblem(reply, 401, "admin-token-required");
  }
}
