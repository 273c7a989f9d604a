package dchat.client.cli.messages;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.cli.Main;
import dchat.client.cli.common.ExitCode;
import dchat.client.fake.Examples;
import dchat.client.fake.FakeCluster;
import dchat.client.fake.FakeNode;
import dchat.client.fake.FakeNode.Request;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RoomCommandsTest {
  /** The room "ops" becomes "old" and then "attic". Another room takes the name "ops". */
  private static final List<String> HISTORY =
      List.of(
          "1 ops a1",
          "2 old <ops",
          "3 old a2",
          "4 ops b1",
          "5 attic <old",
          "6 attic a3",
          "7 ops b2");

  private final FakeCluster cluster = new FakeCluster(1);
  private final FakeNode node = cluster.node(0);
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @AfterEach
  void stop() {
    cluster.close();
  }

  private int dchat(String words) {
    String[] all = (words + " --node " + node.url()).split(" ");
    return Main.run(new PrintWriter(out), new PrintWriter(err), all);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "rename #ops #work | {\"name\":\"work\"} | #ops is now #work",
        "archive ops | {\"archived\":true} | #ops is archived",
        "default ops --off | {\"default\":false} | people find #ops in the directory",
        "unarchive ops | {\"archived\":false} | #ops is active again"
      })
  void a_room_is_changed_by_one_request(String words, String body, String printed) {
    node.respond("/v1/rooms/ops", "{\"index\":7}");
    assertThat(dchat("room " + words)).as("%s", err).isZero();
    assertThat(node.requests().getLast())
        .isEqualTo(new Request("PATCH", "/v1/rooms/ops", body, ""));
    assertThat(out.toString()).startsWith(printed);
  }

  @ParameterizedTest
  @CsvSource({
    "room create x, 2",
    "room posting x, 2",
    "room posting x --name bob, 1",
    "room create x --name bob, 0"
  })
  void the_admin_token_follows_a_demand_to_sign_in_unless_a_user_is_named(
      String words, int requests, @TempDir Path folder) throws IOException {
    Path token = Files.writeString(folder.resolve("admin-token"), "secret");
    node.refuse("/v1/rooms/x", "sign-in-required", "Sign in first.");
    dchat(words + " --admin-token-file " + token);
    assertThat(node.requests()).hasSize(requests);
    assertThat(node.lastAuthorization().contains("secret")).isEqualTo(requests == 2);
  }

  @Test
  void a_room_is_created_unless_it_exists() {
    node.respond("/v1/rooms/pay", "{\"index\":7}", "{\"name\":\"pay\"}");
    assertThat(dchat("room create #pay --private")).as("%s", err).isZero();
    assertThat(node.requests().getLast())
        .isEqualTo(new Request("PUT", "/v1/rooms/pay", "{\"private\":true}", ""));
    assertThat(dchat("room create pay")).isZero();
    assertThat(out.toString().lines()).containsExactly("#pay is created", "#pay already exists");
  }

  @Test
  void a_search_prints_one_line_for_each_message_and_its_notes_elsewhere() {
    node.respond(
        "/v1/search",
        """
        {"prev":"9","messages":[{"index":9,"type":"chat","room":"ops","user":"bob","id":"m",
          "text":"disk\\nfull","at":"2026-11-20T12:00:00Z"}]}
        """,
        "{\"messages\":[]}");
    assertThat(dchat("search disk in:ops")).as("%s", err).isZero();
    assertThat(dchat("search disk in:ops --before 9")).isZero();
    assertThat(out.toString()).matches("9 2026-11-2. ..:.. #ops bob: disk.+full\\R");
    assertThat(err.toString()).contains("add --before 9", "nothing was found");
  }

  @Test
  void a_search_that_stopped_early_says_how_to_go_on() {
    node.respond(
        "/v1/search", "{\"messages\":[],\"more\":true,\"prev\":\"9\",\"stoppedEarly\":true}");
    assertThat(dchat("search 10.0.4.12")).isZero();
    assertThat(out.toString()).isEmpty();
    assertThat(err.toString().strip())
        .isEqualTo("the search stopped early; to search older messages, add --before 9");
  }

  @Test
  void a_private_room_is_left_only_with_consent() {
    node.respond("/v1/rooms/ops", "{\"index\":7,\"private\":true,\"members\":3}");
    assertThat(dchat("room leave ops")).isEqualTo(2);
    assertThat(err.toString()).contains("#ops is private", "add --yes");
    assertThat(node.requests()).extracting(Request::method).containsOnly("GET");
    assertThat(dchat("room leave ops --yes")).as("%s", err).isZero();
    assertThat(node.requests().getLast())
        .isEqualTo(new Request("DELETE", "/v1/rooms/ops/members/me", "", ""));
    assertThat(dchat("room join ops")).as("%s", err).isZero();
    assertThat(node.requests().getLast())
        .isEqualTo(new Request("PUT", "/v1/rooms/ops/members/me", "", ""));
  }

  @Test
  void activity_is_listed_with_causes_and_the_way_to_older_items() {
    node.respond("/v1/accounts/", "{\"name\":\"ann\"}");
    node.respond(
        "/v1/activity",
        """
        {"more":true,"items":[
          {"index":9,"cause":"reply","read":false,
           "message":{"index":9,"type":"dm","from":"bob","to":"ann","text":"yes\\nsure"}},
          {"index":5,"cause":"added","read":true,
           "message":{"index":5,"type":"room_add","user":"carl","room":"ops"}}]}
        """);
    assertThat(dchat("activity --unread --before 12")).as("%s", err).isZero();
    assertThat(node.requests().getLast().path()).endsWith("&unread=true&before=12");
    assertThat(out.toString().replaceAll("\\d+ \\w{3} \\d\\d:\\d\\d", "TIME").lines())
        .containsExactly(
            "* TIME  reply    @bob bob: yes sure",
            "  TIME  added    #ops carl added you",
            "for older ones, add --before 5");
  }

  @Test
  void a_name_that_is_taken_is_reported() {
    node.refuse("/v1/rooms/ops", "room-exists", "That room exists.");
    assertThat(dchat("room rename ops general")).isEqualTo(ExitCode.REJECTED);
    assertThat(err.toString()).contains("That room exists. (room-exists)");
  }

  @Test
  void archived_rooms_are_listed_with_former_names_and_topics() {
    node.respond(
        "/v1/rooms",
        """
        {"rooms":[{"name":"attic","topic":"old\\u001b[2J things","private":true,"formerNames":["old"]},
                  {"name":"launch"}]}
        """);
    assertThat(dchat("room list --archived")).as("%s", err).isZero();
    assertThat(node.requests().getLast().path()).isEqualTo("/v1/rooms?archived=true");
    assertThat(out).hasToString("#attic (private, formerly #old)  old[2J things\n#launch\n");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "room list",
        "room list --archived",
        "pin ops",
        "pin ops m1",
        "pin ops --allow members"
      })
  void routes_for_people_get_no_admin_token(String words, @TempDir Path folder) throws IOException {
    Path token = Files.writeString(folder.resolve("admin-token"), "secret");
    node.respond("/v1/rooms", "{\"rooms\":[]}");
    dchat(words + " --admin-token-file " + token);
    assertThat(node.requests().getLast().path()).startsWith("/v1/rooms");
    assertThat(node.lastAuthorization()).isEmpty();

    dchat("room archive ops --admin-token-file " + token);
    assertThat(node.lastAuthorization()).isEqualTo("Bearer secret");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "room archive @bob",
        "room rename ops a/b",
        "send @bob, carl hi",
        "pin @bob,,carl",
        "save @,bob",
        "tail --room @bob,c/d"
      })
  void a_malformed_name_is_wrong_usage_and_sends_nothing(String words) {
    assertThat(dchat(words)).isEqualTo(ExitCode.USAGE);
    assertThat(err.toString()).contains("isn't a");
    assertThat(node.requests()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "attic, attic, 0, 1, 1 2 3 5 6",
    "old, attic, 0, 1, 1 2 3 5 6",
    "old, attic, 2, 3, 3 5 6",
    "attic, attic, 5, 6, 6",
    "ops, ops, 0, 4, 4 7",
    "ops, ops, 4, 7, 7"
  })
  void tail_prints_one_room_whichever_names_it_had(
      String given, String present, int after, int firstMessage, String indexes) {
    node.respond("/v1/rooms/" + present + "/messages", Examples.page(firstMessage));
    node.respond("/v1/rooms/" + given, "{\"name\":\"" + present + "\"}");
    String events = HISTORY.stream().map(RoomCommandsTest::frame).collect(Collectors.joining());
    node.respond("/v1/events", events + "event: end\ndata: {\"cursor\":7}\n\n");

    assertThat(dchat("tail --no-follow -o json --after " + after + " --room " + given))
        .as("%s", err)
        .isZero();

    assertThat(out.toString().lines().map(line -> line.replaceAll("\\{\"index\":(\\d+).*", "$1")))
        .containsExactly(indexes.split(" "));
  }

  private static String frame(String event) {
    String[] words = event.split(" ");
    boolean isRename = words[2].startsWith("<");
    return "event: %s\ndata: {\"index\":%s,\"room\":\"%s\",\"%s\":\"%s\"}\n\n"
        .formatted(
            isRename ? "room_change" : "chat",
            words[0],
            words[1],
            isRename ? "renamedFrom" : "text",
            words[2].replace("<", ""));
  }
}
