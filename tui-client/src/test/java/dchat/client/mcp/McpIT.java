package dchat.client.mcp;

import static dchat.client.fake.Eventually.eventually;
import static dchat.client.mcp.ToolException.unwrap;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.client.api.Call;
import dchat.client.api.ClusterClient;
import dchat.client.api.ConversationId;
import dchat.client.api.accounts.Accounts;
import dchat.client.api.common.ClusterStatus;
import dchat.client.api.common.Reply;
import dchat.client.api.common.Session;
import dchat.client.api.messages.Command.Say;
import dchat.client.api.rooms.RoomCalls;
import dchat.client.api.transport.Json;
import dchat.client.demo.DemoCluster;
import dchat.client.demo.DemoNode;
import dchat.client.fake.Eventually;
import dchat.client.fake.PatientClient;
import dchat.client.fake.RealNodes;
import dchat.client.local.SessionFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code dchat mcp} between the official client and three real nodes. */
@Tag("extended")
@Tag("operations")
class McpIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(180);

  @TempDir private Path folder;

  @Test
  void every_tool_respects_permissions_and_survives_the_death_of_the_leader() throws Exception {
    OfficialClient.install(folder);
    try (DemoCluster cluster = RealNodes.prepare(3, folder.resolve("data"), Optional.empty());
        ClusterClient admin = PatientClient.of(cluster.urls());
        ClusterClient bob = PatientClient.of(cluster.urls())) {
      cluster.start();
      eventually(TIMEOUT, () -> assertThat(cluster.urls()).allMatch(admin::isReady));
      register(bob, "ann");
      register(bob, "lee");
      bob.use(Optional.of(register(bob, "bob")));
      change(bob, RoomCalls.create("ops", false));
      change(bob, RoomCalls.create("board", true));
      ObjectNode limit = Json.object();
      limit.putArray("rooms").add("ops");
      change(admin, Call.of("PUT", "/v1/accounts/lee/limited", limit));
      String secret = say(bob, "board", "@ann @lee plan: layoffs");
      String internal = say(bob, "general", "@ann @lee plan: party");
      String open = say(bob, "ops", "@ann @lee plan: Grüße");
      DemoNode leader =
          Eventually.found(
              TIMEOUT,
              () -> cluster.ledStatus(admin).flatMap(ClusterStatus::leader).flatMap(cluster::node));

      for (String options : List.of("--name=lee", "--name=ann --rooms=ops")) {
        try (var narrow = new OfficialClient(folder, leader.url(), options.split(" "))) {
          assertThat(narrow.tools()).doesNotContain("post");
          assertThat(readEverything(narrow)).doesNotContain("general", "party", "board", "layoffs");
          assertHidden(narrow, "general", internal);
        }
      }

      // It is given only the leader, and has to learn of the other nodes.
      try (var ann = new OfficialClient(folder, leader.url(), "--name=ann", "--allow-posting")) {
        assertThat(ann.tools())
            .containsExactly("unread", "mentions", "search", "read", "list_conversations", "post");
        JsonNode unread = ann.call("unread").get("items");
        assertThat(readEverything(ann)).contains("party").doesNotContain("board", "layoffs");
        assertHidden(ann, "board", secret);
        assertThat(ann.call("unread").get("items")).isEqualTo(unread);
        assertThat(unwrap(bob.library().people()).connected()).isEmpty();

        List<String> replies = IntStream.range(0, 12).mapToObj(i -> "reply " + i).toList();
        for (String reply : replies) {
          ann.send("post", "thread", open, "text", reply);
        }
        ann.result(false);
        leader.kill();
        for (int i = 1; i < replies.size(); i++) {
          ann.result(false);
        }
        assertThat(ann.call("read", "message", open).get("items").findValuesAsText("text"))
            .isEqualTo(replies);
        assertThat(readEverything(ann)).contains("party").doesNotContain("board", "layoffs");
        assertThat(ann.error("post", "conversation", "@bo", "text", "done")).contains("mean @bob?");
        ann.call("post", "conversation", "@bob", "text", "done");
        ann.call("post", "conversation", "@bob", "text", "done");
        assertThat(ann.call("read", "conversation", "@bob").findValuesAsText("text"))
            .containsExactly("done");
      }

      try (var restarted = new OfficialClient(folder, leader.url(), "--name=ann")) {
        assertThat(restarted.call("read", "conversation", "@bob").findValuesAsText("text"))
            .as("although its only given node is still down")
            .containsExactly("done");
      }
    }
  }

  private static String readEverything(OfficialClient client) throws IOException {
    // Nodes index messages in the background.
    eventually(
        TIMEOUT,
        () -> assertThat(client.call("search", "query", "plan").toString()).contains("Grüße"));
    List<JsonNode> results =
        List.of(
            client.call("search", "query", "plan"),
            client.call("unread"),
            client.call("mentions"),
            client.call("read", "conversation", "#ops", "since", "2020-01-01"));
    assertThat(results).allSatisfy(result -> assertThat(result.toString()).contains("Grüße"));
    String conversations = client.call("list_conversations").toString();
    assertThat(conversations).contains("#ops");
    return results + conversations;
  }

  private static void assertHidden(OfficialClient client, String room, String message)
      throws IOException {
    assertThat(client.error("read", "message", message)).doesNotContain("plan", room);
    assertThat(client.error("read", "conversation", room)).contains("not found");
    assertThat(client.error("search", "query", "in:" + room)).doesNotContain("plan");
  }

  private Session register(ClusterClient client, String name) throws IOException {
    String password = "seven blue herons";
    Accounts accounts = client.accounts(TIMEOUT);
    unwrap(accounts.register(name, password, "", "register-" + name));
    Session session = unwrap(accounts.signIn(name, password, false, "sign-in-" + name));
    new SessionFolder(folder.resolve("dchat/sessions"), client::nodes).writeForScripts(session);
    return session;
  }

  private static String say(ClusterClient bob, String room, String text) {
    Say say = new Say("in-" + room, "bob", ConversationId.room(room), text);
    return Long.toString(unwrap(bob.send(say, TIMEOUT, progress -> {})).index());
  }

  private static void change(ClusterClient client, Call<Reply> call) {
    unwrap(client.call(call, TIMEOUT, progress -> {}));
  }
}
