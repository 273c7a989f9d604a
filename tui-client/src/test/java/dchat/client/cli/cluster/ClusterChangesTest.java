package dchat.client.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dchat.client.cli.Main;
import dchat.client.cli.common.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the commands that change the cluster, with two fake nodes. */
@Tag("gate")
class ClusterChangesTest {
  private static final Reply NO_LEADER = new Reply(302, Map.of(), "{\"leader\":null}");

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();
  private Node follower;
  private Node leader;

  private record Reply(int status, Map<String, String> headers, String body) {
    static Reply done(String detail) {
      return new Reply(200, Map.of(), "{\"status\":\"ok\",\"detail\":\"" + detail + "\"}");
    }

    static Reply problem(int status, String code) {
      return new Reply(
          status, Map.of(), "{\"code\":\"%s\",\"detail\":\"about %s\"}".formatted(code, code));
    }
  }

  /** Returns the given replies and cluster states in order, and repeats the last ones. */
  private static final class Node {
    private final HttpServer server;
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final Deque<Reply> replies = new ConcurrentLinkedDeque<>();
    private final Deque<String> views = new ConcurrentLinkedDeque<>();

    Node() throws IOException {
      server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
      server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
      server.createContext("/", this::answer);
      server.start();
    }

    String url() {
      return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    private void answer(HttpExchange exchange) throws IOException {
      String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
      if (exchange.getRequestMethod().equals("GET")) {
        send(exchange, new Reply(200, Map.of(), next(views)));
      } else {
        requests.add(exchange.getRequestMethod() + " " + exchange.getRequestURI() + " " + body);
        send(exchange, next(replies));
      }
    }

    private static <T> T next(Deque<T> queue) {
      return queue.size() > 1 ? queue.poll() : queue.element();
    }

    private static void send(HttpExchange exchange, Reply reply) throws IOException {
      exchange.getResponseHeaders().add("X-DChat-Node", "node");
      reply.headers().forEach((name, value) -> exchange.getResponseHeaders().add(name, value));
      byte[] bytes = reply.body().getBytes(StandardCharsets.UTF_8);
      exchange.sendResponseHeaders(reply.status(), bytes.length);
      exchange.getResponseBody().write(bytes);
      exchange.close();
    }
  }

  @BeforeEach
  void start() throws IOException {
    follower = new Node();
    leader = new Node();
    follower.replies.add(
        new Reply(302, Map.of("Location", leader.url() + "/v1/cluster/x"), "{\"leader\":\"a\"}"));
    views(view("a", ""));
  }

  @AfterEach
  void stop() {
    follower.server.stop(0);
    leader.server.stop(0);
  }

  private void views(String... views) {
    for (Node node : List.of(follower, leader)) {
      node.views.clear();
      node.views.addAll(List.of(views));
    }
  }

  /** Returns a cluster state with both nodes and the members in {@code more}. */
  private String view(String leading, String more) {
    return """
    {"node":"a","role":"leader","leader":%s,"term":3,"commitIndex":9,"members":[
    {"id":"a","suffrage":"voter","http":"%s","leader":true},
    {"id":"b","suffrage":"voter","http":"%s","leader":false}%s]}\
    """
        .formatted(
            leading.isEmpty() ? "null" : "\"" + leading + "\"", leader.url(), follower.url(), more);
  }

  private static String node3(String suffrage, int lag, boolean reachable) {
    return ",{\"id\":\"node3\",\"suffrage\":\"%s\",\"lag\":%d,\"reachable\":%b}"
        .formatted(suffrage, lag, reachable);
  }

  private int cluster(String line) {
    return cluster(line, follower.url());
  }

  private int cluster(String line, String node) {
    return Main.run(
        new PrintWriter(out),
        new PrintWriter(err),
        ("cluster " + line + " --node " + node).split(" "));
  }

  /**
   * @param more further fields of the view, each followed by a comma
   */
  private String verified(
      long index, boolean complete, String agreeing, String silent, String more) {
    String verification =
        "\"verification\":{\"index\":%d,\"complete\":%b,\"agreeing\":[%s],\"silent\":[%s]},"
            .formatted(index, complete, agreeing, silent);
    return "{" + verification + more + view("a", "").substring(1);
  }

  private int verify() {
    leader.replies.add(new Reply(200, Map.of(), "{\"status\":\"ok\",\"index\":7}"));
    return cluster("verify", leader.url());
  }

  @Test
  void verify_waits_for_its_own_result_and_ignores_earlier_differences() {
    String earlier = "\"differences\":[{\"node\":\"b\",\"index\":3,\"detail\":\"b differed\"}],";
    views(
        verified(3, true, "\"a\"", "", earlier),
        verified(7, false, "", "\"a\",\"b\"", earlier),
        verified(7, true, "\"a\",\"b\"", "", earlier));
    assertThat(verify()).isZero();
    assertThat(out.toString().lines())
        .containsExactly("verification at index 7: same tables on a, b");
  }

  @Test
  void verify_fails_on_a_difference_although_the_node_has_healed_meanwhile() {
    views(
        verified(
            12,
            true,
            "\"a\",\"b\"",
            "",
            "\"differences\":[{\"node\":\"b\",\"index\":7,\"detail\":\"b differed in"
                + " chat_room\"}],"));
    assertThat(verify()).isEqualTo(ExitCode.FAILED);
    assertThat(out.toString()).contains("b differed in chat_room");
  }

  @Test
  void verify_does_not_succeed_without_all_members() {
    views(verified(7, true, "\"a\"", "\"b\"", ""));
    assertThat(verify()).isEqualTo(ExitCode.UNKNOWN);
    assertThat(out.toString()).contains("no report from b");
  }

  @Test
  void status_shows_the_warnings_of_all_nodes_once() {
    views(verified(7, true, "\"a\"", "", "\"warnings\":[\"b differs\"],"));
    follower.views.clear();
    follower.views.add(
        verified(7, true, "\"a\"", "", "\"warnings\":[\"b differs\",\"a file is damaged\"],"));
    assertThat(cluster("status", leader.url())).isZero();
    assertThat(out.toString().lines())
        .endsWith(
            "verification at index 7: same tables on a",
            "warning: a file is damaged",
            "warning: b differs");
  }

  @Test
  void add_follows_redirects_waits_for_other_changes_and_shows_progress() {
    leader.replies.addAll(
        List.of(
            Reply.problem(409, "change-under-way"),
            Reply.problem(504, "outcome-unknown"),
            Reply.done("members: [a, b, node3]")));
    String silent = view("a", node3("learner", 900, false));
    String behind = view("a", node3("learner", 700, true));
    String voter = view("a", node3("voter", 0, true));
    views(silent, silent, behind, behind, voter);

    assertThat(cluster("add node3 --raft 10.0.0.3:10000 --http http://10.0.0.3:9000")).isZero();
    assertThat(leader.requests)
        .hasSize(3)
        .containsOnly(
            "PUT /v1/cluster/members/node3"
                + " {\"raft\":\"10.0.0.3:10000\",\"http\":\"http://10.0.0.3:9000\"}");
    assertThat(err.toString())
        .contains("about change-under-way; trying again")
        .contains("node3 doesn't answer at 10.0.0.3:10000; is it running? ...")
        .contains("node3 is catching up: 700 entries to go ...");
    assertThat(out.toString()).startsWith("node3 is now a voter; members: a (leader), b, node3");
  }

  @Test
  void add_can_return_at_once_and_reports_a_timeout() {
    leader.replies.add(Reply.done("members"));
    views(view("a", node3("learner", 7, true)));

    assertThat(cluster("add node3 --raft h:1 --no-wait")).isZero();
    assertThat(out.toString())
        .startsWith("node3 is a member and becomes a voter once it has caught up");
    assertThat(cluster("add node3 --raft h:1 --timeout 1")).isEqualTo(3);
    assertThat(err.toString()).contains("node3 is a member, but not a voter yet");
  }

  @Test
  void add_accepts_an_ipv6_address() {
    leader.replies.add(Reply.done("members"));
    views(view("a", node3("learner", 7, true)));

    assertThat(cluster("add node3 --raft [::1]:10000 --no-wait")).isZero();
    assertThat(leader.requests)
        .containsExactly("PUT /v1/cluster/members/node3 {\"raft\":\"[::1]:10000\"}");
  }

  @Test
  void remove_reports_whether_there_was_such_a_member() {
    leader.replies.addAll(List.of(Reply.done("members: [a]"), Reply.done("isn't a member")));
    assertThat(cluster("remove b")).isZero();
    assertThat(out.toString()).startsWith("b is no longer a member; you can stop its process");
    assertThat(leader.requests).containsExactly("DELETE /v1/cluster/members/b ");
    out.getBuffer().setLength(0);
    assertThat(cluster("remove b")).isZero();
    assertThat(out.toString()).startsWith("b isn't a member\n");
  }

  @Test
  void transfer_reports_the_new_leader_or_why_it_failed() {
    leader.replies.addAll(
        List.of(Reply.done("b leads now"), Reply.problem(503, "transfer-failed")));
    assertThat(cluster("transfer b")).isZero();
    assertThat(leader.requests).containsExactly("POST /v1/cluster/leader {\"to\":\"b\"}");
    assertThat(out.toString()).startsWith("b leads now");
    assertThat(cluster("transfer a")).isEqualTo(4);
    assertThat(err.toString()).contains("refused: about transfer-failed");
    assertThat(leader.requests).hasSize(2);
  }

  @Test
  void a_refusal_exits_with_4_and_its_reason_without_a_retry() {
    leader.replies.add(Reply.problem(409, "last-voter"));
    assertThat(cluster("remove a")).isEqualTo(4);
    assertThat(err.toString()).contains("refused: about last-voter (last-voter)");
    assertThat(leader.requests).hasSize(1);
  }

  @Test
  void an_unknown_outcome_exits_with_3() {
    leader.replies.add(Reply.problem(504, "outcome-unknown"));
    assertThat(cluster("remove b --timeout 1")).isEqualTo(3);
    assertThat(err.toString()).contains("outcome unknown", "it is safe to run the command again");
    leader.requests.clear();
    // Without a target, a retry could transfer the leadership twice.
    assertThat(cluster("transfer")).isEqualTo(3);
    assertThat(leader.requests).hasSize(1);
  }

  @Test
  void no_leader_within_the_timeout_exits_with_5() {
    follower.replies.clear();
    follower.replies.add(NO_LEADER);
    assertThat(cluster("remove b --timeout 1")).isEqualTo(5);
    assertThat(err.toString())
        .contains("waiting for the cluster to elect a leader")
        .contains("nothing was changed: no leader elected");
  }

  @Test
  void refused_connections_exit_with_5() throws IOException {
    // The port of a stopped server could be taken by another test. A port that is bound without
    // listening refuses connections.
    try (Socket port = new Socket()) {
      port.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      String node = "http://127.0.0.1:" + port.getLocalPort();
      assertThat(cluster("remove b --timeout 1", node)).as("%s", err).isEqualTo(5);
    }
  }

  @Test
  void a_change_is_never_redirected_to_an_unknown_address() throws IOException {
    follower.replies.clear();
    leader.replies.add(NO_LEADER);
    Node stranger = new Node();
    stranger.replies.add(Reply.done("mine"));
    follower.replies.add(
        new Reply(302, Map.of("Location", stranger.url() + "/v1/cluster/members/b"), "{}"));
    assertThat(cluster("remove b --timeout 1")).isEqualTo(5);
    assertThat(stranger.requests).isEmpty();
    stranger.server.stop(0);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "add",
        "add node3",
        "add node3 --raft nowhere",
        "add node3 --raft chat_3:1",
        "add node3 --raft ::1:1",
        "add node/3 --raft h:1",
        "add node3 --raft h:1 --http ftp://x",
        "remove",
        "remove a/b",
        "remove a --timeout 0",
        "transfer a b"
      })
  void wrong_usage_exits_with_2_and_sends_nothing(String line) {
    assertThat(cluster(line)).isEqualTo(2);
    assertThat(err.toString()).startsWith("dchat: ");
    assertThat(follower.requests).isEmpty();
  }
}
