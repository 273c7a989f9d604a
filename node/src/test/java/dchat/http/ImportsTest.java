package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.chat.command.RetentionCommand.CleanUp;
import dchat.http.HttpFixture.Reply;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Importing rooms of another chat, over HTTP. */
class ImportsTest extends HttpTest {
  private static final String MESSAGES =
      """
      {"messages":[
        {"id":"m1","user":"ann","account":"ann","text":"first","at":1355517523000,
          "reactions":[{"emoji":"👍","accounts":["bob","nobody"]},{"emoji":"x","accounts":["nobody"]}]},
        {"id":"m2","user":"carol","text":"second","at":1355517524000,"replyTo":"m1","pinned":true}]}
      """;

  private Person ann;
  private Person bob;

  @BeforeEach
  void open() throws Exception {
    start();
    ann = Person.registered(node, "ann");
    bob = Person.registered(node, "bob");
  }

  private Reply send(String method, String path, String body) {
    return administer(method, "/v1/imports/" + path, body);
  }

  private Reply administer(String method, String path, String body) {
    return node.send(
        node.request(path)
            .method(method, BodyPublishers.ofString(body))
            .header("Authorization", "Bearer " + node.adminToken.orElseThrow().text())
            .build());
  }

  private String begin(String id, String fields) {
    Reply reply = send("PUT", id, "{" + fields + "}");
    assertThat(reply.status()).as(reply.body()).isEqualTo(200);
    return reply.body();
  }

  @Test
  void an_import_can_be_repeated() {
    assertThat(begin("C1", "\"room\":\"ops\",\"preview\":true"))
        .isEqualTo("{\"room\":\"ops\",\"known\":false,\"visible\":false}");
    assertThat(begin("C1", "\"room\":\"ops\",\"topic\":\"On call\""))
        .isEqualTo("{\"room\":\"ops\",\"known\":false,\"visible\":false}");
    assertThat(begin("C1", "\"room\":\"other\""))
        .isEqualTo("{\"room\":\"ops\",\"known\":true,\"visible\":false}");
    assertThat(send("POST", "C1/messages", MESSAGES).body())
        .isEqualTo("{\"added\":2,\"updated\":0,\"known\":0}");
    assertThat(send("POST", "C1/messages", MESSAGES).body())
        .isEqualTo("{\"added\":0,\"updated\":0,\"known\":2}");
    assertThat(bob.get("/v1/rooms/ops/messages").code()).isEqualTo("unknown-room");
    assertThat(send("POST", "C1/end", "").status()).isEqualTo(200);

    JsonNode messages = bob.get("/v1/rooms/ops/messages").json().path("messages");
    assertThat(messages).hasSize(2);
    assertThat(messages.get(0).toString())
        .contains(
            "\"member\":true", "\"imported\":true", "{\"👍\":[\"bob\"]}", "2012-12-14T20:38:43");
    assertThat(messages.get(1).toString())
        .contains("\"user\":\"carol\"", "\"replyTo\":\"m1\"", "\"pinned\":true")
        .doesNotContain("member");

    Person.registered(node, "carol");
    String mapped = MESSAGES.replace("\"carol\"", "\"carol\",\"account\":\"carol\"");
    assertThat(send("POST", "C1/messages", mapped).body())
        .isEqualTo("{\"added\":0,\"updated\":1,\"known\":1}");
    assertThat(send("POST", "C1/messages", mapped).body())
        .isEqualTo("{\"added\":0,\"updated\":0,\"known\":2}");
    assertThat(bob.get("/v1/rooms/ops/messages").json().at("/messages/1/member").asBoolean())
        .isTrue();
  }

  @Test
  void a_room_that_exists_keeps_its_name() {
    assertThat(ann.put("/v1/rooms/Ops", "").status()).isEqualTo(201);
    assertThat(begin("C0", "\"room\":\"general\"")).contains("\"general\"");
    assertThat(begin("C1", "\"room\":\"ops\"")).contains("\"ops-imported\"");
    assertThat(begin("C2", "\"room\":\"ops\"")).contains("\"ops-imported-2\"");
    assertThat(ann.put("/v1/rooms/general/messages/a1", "{\"text\":\"hi\"}").status())
        .isEqualTo(201);
    assertThat(begin("C3", "\"room\":\"general\"")).contains("\"general-imported\"");
    String longest = "a".repeat(32);
    assertThat(begin("C4", "\"room\":\"" + longest + "\"")).contains(longest);
    assertThat(begin("C5", "\"room\":\"" + longest + "\"")).contains("a".repeat(23) + "-imported");
  }

  @Test
  void a_private_room_never_goes_into_general() {
    String fields = "\"room\":\"general\",\"members\":[\"ann\"]";
    assertThat(begin("C1", fields + ",\"preview\":true")).contains("\"general-imported\"");
    assertThat(begin("C1", fields)).contains("\"general-imported\"");
  }

  @Test
  void a_room_with_other_readers_takes_no_private_messages() {
    begin("C1", "\"room\":\"ops\"");
    send("POST", "C1/end", "");
    begin("C2", "\"room\":\"board\"");
    send("POST", "C2/end", "{\"members\":[\"ann\",\"bob\"]}");

    String forAnn = "\"room\":\"x\",\"members\":[\"ann\"]";
    for (String id : List.of("C1", "C2")) {
      assertThat(begin(id, forAnn + ",\"preview\":true")).contains("\"otherReaders\":true");
      assertProblem(send("PUT", id, "{" + forAnn + "}"), 409, "room-exists");
    }
    assertProblem(send("POST", "C1/end", "{\"members\":[\"ann\"]}"), 409, "room-public");
    assertThat(begin("C2", "\"room\":\"x\",\"members\":[\"ANN\",\"bob\",\"carol\"]"))
        .contains("\"otherReaders\":false");
  }

  @Test
  void a_preview_of_messages_names_what_is_missing_and_changes_nothing() {
    begin("C1", "\"room\":\"ops\"");
    send("POST", "C1/messages", MESSAGES);
    String newer =
        """
        {"preview":true,"messages":[
          {"id":"m1","user":"ann","account":"ann","text":"first","at":1},
          {"id":"m2","user":"bob","account":"bob","text":"second","at":2},
          {"id":"m3","user":"ann","text":"third","at":3,"files":["f1"]}]}
        """;

    for (int i = 0; i < 2; i++) {
      assertThat(send("POST", "C1/messages", newer).body())
          .isEqualTo(
              "{\"added\":1,\"updated\":1,\"known\":1,\"missing\":[\"m3\"],"
                  + "\"incomplete\":[\"m2\"],\"missingFiles\":[\"f1\"]}");
    }
  }

  @Test
  void a_preview_reports_what_is_left_of_the_daily_file_allowance() {
    // As a leader does at its start. The rules of 0.3.0 don't record uploads.
    node.apply(new CleanUp().encoded());
    administer("PUT", "/v1/accounts/ann/role", "{\"role\":\"owner\"}");
    assertThat(ann.put("/v1/files/f1?name=a.txt", "content").status()).isEqualTo(200);

    Reply preview = ann.put("/v1/imports/C1", "{\"room\":\"ops\",\"preview\":true}");

    assertThat(preview.json().path("fileAllowance").asLong()).isEqualTo((500L << 20) - 7);
  }

  @Test
  void files_are_stored_before_their_messages() {
    administer("PUT", "/v1/accounts/ann/role", "{\"role\":\"owner\"}");
    begin("C1", "\"room\":\"ops\"");
    String messages =
        "{\"messages\":[{\"id\":\"m1\",\"user\":\"zoe\",\"text\":\"before\",\"at\":1},"
            + "{\"id\":\"m2\",\"user\":\"ann\",\"account\":\"ann\",\"text\":\"a\","
            + "\"at\":2,\"files\":[\"f1\"]}]}";
    assertThat(ann.ask("POST", "/v1/imports/C1/messages", messages).code())
        .isEqualTo("unknown-file");
    assertThat(ann.put("/v1/files/f1?name=a.txt", "content").status()).isEqualTo(200);

    assertThat(ann.ask("POST", "/v1/imports/C1/messages", messages).body())
        .as("the first message wasn't imported without the second")
        .isEqualTo("{\"added\":2,\"updated\":0,\"known\":0}");
    assertThat(ann.ask("POST", "/v1/imports/C1/messages", messages).body())
        .isEqualTo("{\"added\":0,\"updated\":0,\"known\":2}");
    ann.ask("POST", "/v1/imports/C1/end", "");
    assertThat(bob.get("/v1/rooms/ops/messages").json().at("/messages/1/files/0/name").asText())
        .isEqualTo("a.txt");

    assertThat(ann.delete("/v1/rooms/ops/messages/m2").status()).isEqualTo(200);
    assertThat(ann.ask("POST", "/v1/imports/C1/messages", messages).body())
        .as("the file of a deleted message isn't wanted again")
        .isEqualTo("{\"added\":0,\"updated\":0,\"known\":2}");
  }

  @Test
  void mistakes_are_explained() throws Exception {
    assertProblem(send("POST", "C1/messages", MESSAGES), 404, "unknown-room");
    begin("C1", "\"room\":\"ops\"");
    assertProblem(
        send("POST", "C1/messages", "{\"messages\":[{\"id\":\"m1\"}]}"), 400, "missing-field");
    assertProblem(send("POST", "C1/messages", "{\"messages\":[1]}"), 400, "wrong-field-type");
    assertProblem(send("POST", "C1/end", "{\"members\":[\"nobody\"]}"), 404, "unknown-account");
    assertThat(bob.put("/v1/imports/C2", "{\"room\":\"dev\"}").code()).isEqualTo("not-allowed");
  }
}
