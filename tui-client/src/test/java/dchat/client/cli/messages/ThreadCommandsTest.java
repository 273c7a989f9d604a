package dchat.client.cli.messages;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.cli.Main;
import dchat.client.cli.common.ExitCode;
import dchat.client.fake.FakeCluster;
import dchat.client.fake.FakeNode;
import dchat.client.fake.FakeNode.Request;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Scripts write and read threads. */
class ThreadCommandsTest {
  private static final String ROOT = message(2, "root", "");
  private static final String FIRST = message(3, "first", "root");
  private static final String SECOND = message(6, "second", "root");
  private static final List<String> HISTORY =
      List.of(
          message(1, "before", ""),
          ROOT,
          FIRST,
          message(4, "other", "before"),
          message(5, "beside", ""),
          SECOND,
          change(7, "message_edit", "first", ",\"text\":\"better\""),
          change(8, "message_edit", "other", ",\"text\":\"worse\""),
          change(9, "message_delete", "second", ",\"thread\":\"root\""));

  private final FakeCluster cluster = new FakeCluster(1);
  private final FakeNode node = cluster.node(0);
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @AfterEach
  void stop() {
    cluster.close();
  }

  private int dchat(String words) {
    String[] all = words.replaceFirst(" ", " --node " + node.url() + " ").split(" ");
    return Main.run(new PrintWriter(out), new PrintWriter(err), all);
  }

  private static String message(int index, String id, String thread) {
    return "{\"index\":%d,\"type\":\"chat\",\"room\":\"ops\",\"user\":\"bob\",\"id\":\"%s\",%s}"
        .formatted(
            index,
            id,
            "\"text\":\"" + id + "\"" + (thread.isEmpty() ? "" : ",\"thread\":\"" + thread + "\""));
  }

  private static String change(int index, String type, String id, String more) {
    return "{\"index\":%d,\"type\":\"%s\",\"room\":\"ops\",\"user\":\"bob\",\"message\":\"%s\"%s}"
        .formatted(index, type, id, more);
  }

  private void serveThread() {
    String page = "{\"root\":" + ROOT + ",\"messages\":[%s],\"more\":%b}";
    node.respond(
        "/v1/rooms/ops/messages/root/replies",
        page.formatted(FIRST, true),
        page.formatted(SECOND, false),
        page.formatted("", false));
    node.respond("/v1/rooms/ops/messages", "{\"messages\":[]}");
    node.respond("/v1/rooms/ops", "{\"name\":\"ops\"}");
    node.respond("/v1/messages/2", ROOT);
  }

  private void serveEvents(Stream<String> frames) {
    node.respond(
        "/v1/events",
        frames.collect(Collectors.joining()) + "event: end\ndata: {\"cursor\":9}\n\n");
  }

  private void serveHistory() {
    serveEvents(HISTORY.stream().map(event -> "event: any\ndata: " + event + "\n\n"));
  }

  private List<String> printed() {
    return out.toString().lines().map(line -> line.substring("00:00 ".length())).toList();
  }

  private List<String> posted() {
    return node.requests().stream()
        .filter(request -> "/chat".equals(request.path()))
        .map(Request::body)
        .toList();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--thread 42 --also-in-room ops all done",
        "ops --thread 42 all done --also-in-room",
        "ops all done --also-in-room --thread=42",
        "ops all done --thread 42 --also-in-room"
      })
  void options_of_a_reply_never_become_its_text(String words) {
    assertThat(dchat("send " + words)).as("%s", err).isZero();
    assertThat(posted())
        .singleElement()
        .asString()
        .contains("\"text\":\"all done\",\"thread\":\"42\",\"alsoInRoom\":true");
  }

  @Test
  void a_script_learns_the_id_of_its_message() {
    assertThat(dchat("send ops -o json deploying")).isZero();
    assertThat(out.toString()).contains("\"id\":\"" + cluster.log().getFirst().id() + "\"");
    assertThat(posted()).singleElement().asString().doesNotContain("thread", "alsoInRoom");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "http://127.0.0.1:PORT/#/message/2",
        "<http://localhost:PORT/#/message/2>.",
        "127.0.0.1:PORT/#/message/2\r\n",
        "#/message/2",
        "https://chat.invalid/#/ops/pins/thread/r%6Fot"
      })
  void a_link_names_a_thread(String link) {
    serveThread();
    String copied = link.replace("PORT", Integer.toString(node.url().getPort()));
    assertThat(dchat("send ops --thread " + copied + " yes")).as("%s", err).isZero();
    assertThat(posted()).singleElement().asString().contains("\"thread\":\"root\"");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "ops --thread= yes | 2 | give a message's id or link",
        "ops --thread http://chat.invalid/#/ops yes | 2 | isn't the link to a message",
        "ops --thread http://chat.invalid/#/message/ yes | 2 | the link is incomplete",
        "ops yes --also-in-room | 2 | --also-in-room needs --thread",
        "ops try --keep-location | 2 | --keep-location needs --file",
        "ops --thread http://chat.invalid/#/message/2 yes | 4 | write '#/message/2'",
        "general --thread #/message/2 yes | 4 | That message is in #ops, not in #general."
      })
  void nothing_is_posted_if_the_thread_is_unclear(String words, int code, String reason) {
    serveThread();
    assertThat(dchat("send " + words)).isEqualTo(code);
    assertThat(err.toString()).contains(reason);
    assertThat(posted()).isEmpty();
  }

  @Test
  void a_refused_reply_is_not_posted_in_the_room() {
    node.setBehavior(new FakeNode.Behavior.Refuses(404, "unknown-thread", "No such message."));
    assertThat(dchat("send ops --thread 42 yes")).isEqualTo(ExitCode.REJECTED);
    assertThat(err.toString()).contains("No such message. (unknown-thread)", "'#/message/42'");
    assertThat(posted()).hasSize(1);
  }

  @Test
  void a_message_is_unknown_only_if_the_leader_agrees() {
    node.refuse("/v1/messages/2", "unknown-message", "No such message.");
    assertThat(dchat("send ops --thread #/message/2 yes")).isEqualTo(ExitCode.REJECTED);
    assertThat(node.requests().getLast().path()).endsWith("?consistency=linearizable");
  }

  @Test
  void tail_names_the_thread_of_replies_and_of_nothing_else() {
    serveHistory();
    assertThat(dchat("tail --all --no-follow")).as("%s", err).isZero();
    assertThat(printed())
        .startsWith("#ops bob: before", "#ops bob: root", "#ops [thread root] bob: first")
        .endsWith("#ops [thread root] -- bob deleted a message");
  }

  @ParameterizedTest
  @CsvSource({
    "--room ops --thread root --all, 2 3 6 7 9",
    "--thread #/message/2 --all, 2 3 6 7 9",
    "--room ops --thread root --after 5, 6 7 9"
  })
  void tail_prints_one_thread_with_the_changes_of_its_messages(String words, String indexes) {
    serveThread();
    serveHistory();
    assertThat(dchat("tail --no-follow -o json " + words)).as("%s", err).isZero();
    assertThat(out.toString().lines().map(line -> line.replaceAll("\\{\"index\":(\\d+).*", "$1")))
        .containsExactly(indexes.split(" "));
  }

  @Test
  void tail_begins_with_the_root_of_a_thread_that_the_snapshot_lacks() {
    serveThread();
    serveEvents(Stream.of("event: snapshot\ndata: {\"cursor\":9,\"lines\":[]}\n\n"));
    assertThat(dchat("tail --no-follow --room ops --thread root")).as("%s", err).isZero();
    assertThat(printed())
        .containsExactly(
            "#ops bob: root", "#ops [thread root] bob: first", "#ops [thread root] bob: second");
  }

  @Test
  void tail_does_not_wait_for_a_thread_that_it_can_not_find() {
    assertThat(dchat("tail --thread root")).isEqualTo(ExitCode.USAGE);
    node.refuse("/v1/rooms/ops/messages/root", "unknown-thread", "No such message.");
    assertThat(dchat("tail --room ops --thread root")).isEqualTo(ExitCode.REJECTED);
    assertThat(err.toString()).contains("needs --room", "No such message. (unknown-thread)");
  }

  @Test
  void activity_names_the_thread() {
    node.respond("/v1/accounts/", "{\"name\":\"ann\"}");
    node.respond(
        "/v1/activity",
        "{\"items\":[{\"index\":3,\"cause\":\"thread\",\"message\":" + FIRST + "}]}");
    assertThat(dchat("activity --unread")).as("%s", err).isZero();
    assertThat(out.toString()).contains("  thread   #ops [thread root] bob: first");
  }
}
