package dchat.http;

import static dchat.http.HttpFixture.NODE1;
import static dchat.http.HttpFixture.following;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.http.HttpFixture.Reply;
import dchat.raft.RaftActor;
import dchat.raft.RaftActor.Refusal;
import dchat.raft.cluster.Member;
import dchat.raft.cluster.NodeId;
import dchat.verification.Verdict;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Cluster administration over HTTP. */
@Tag("gate")
class AdminRoutesTest extends HttpTest {
  private static final String MEMBER = "/v1/cluster/members/node3";
  private static final String LEADER = "/v1/cluster/leader";
  private static final String BODY = "{\"raft\":\"10.0.0.3:10000\"}";

  /** Sends a request with the admin token. */
  private Reply send(String method, String path, String body, String... headers) {
    List<String> more = new ArrayList<>(List.of(headers));
    more.addAll(List.of("Authorization", "Bearer " + node.adminToken.orElseThrow().text()));
    return ask(method, path, body, more.toArray(String[]::new));
  }

  /** Sends a request with only these headers. */
  private Reply ask(String method, String path, String body, String... headers) {
    var request = node.request(path).method(method, BodyPublishers.ofString(body));
    if (headers.length > 0) {
      request.headers(headers);
    }
    return node.send(request.build());
  }

  @Test
  void adding_a_member_returns_the_members() throws Exception {
    start();
    Reply reply =
        send(
            "PUT",
            MEMBER,
            "{\"raft\":\"10.0.0.3:10000\",\"http\":\"http://10.0.0.3:9000/\",\"withoutData\":true}");
    assertThat(reply.status()).isEqualTo(200);
    assertThat(reply.body())
        .startsWith("{\"status\":\"ok\",\"detail\":\"done\",\"leader\":\"node0\",\"members\":[");
    assertThat(reply.json().path("members")).hasSize(2);
    assertThat(reply.json().path("members").get(1).path("id").asText()).isEqualTo("node1");
    assertThat(node.administration())
        .singleElement()
        .isInstanceOfSatisfying(
            RaftActor.AddMember.class,
            add -> {
              assertThat(add.id()).isEqualTo(new NodeId("node3"));
              assertThat(add.raftAddress()).isEqualTo("10.0.0.3:10000");
              assertThat(add.clientUrl()).hasValue("http://10.0.0.3:9000");
              assertThat(add.withoutData()).isTrue();
            });
  }

  @Test
  void damage_in_a_backup_folder_shows_in_the_health_until_that_folder_is_intact()
      throws Exception {
    start();
    assertThat(healthAfter("a", "Monday is broken.")).contains("Monday is broken.");
    assertThat(healthAfter("b", "")).contains("Monday is broken.");
    assertThat(healthAfter("a", "Tuesday" + "😀".repeat(600)))
        .contains("Tuesday")
        .doesNotContain("Monday");
    assertThat(healthAfter("a", ""))
        .doesNotContain("backup-damage")
        .contains("\"lastBackup\":null");
  }

  private String healthAfter(String incident, String damage) {
    Reply reply =
        send(
            "POST",
            "/v1/cluster/backup/stored",
            "{\"incident\":\"%s\",\"damage\":\"%s\"}".formatted(incident, damage));
    assertThat(reply.status()).as(reply.body()).isEqualTo(200);
    return send("GET", "/v1/cluster/health", "").body();
  }

  @Test
  void optional_fields_of_a_member_can_be_omitted() throws Exception {
    start();
    assertThat(send("PUT", MEMBER, BODY).status()).isEqualTo(200);
    assertThat(node.administration())
        .singleElement()
        .isInstanceOfSatisfying(
            RaftActor.AddMember.class,
            add -> {
              assertThat(add.clientUrl()).isEmpty();
              assertThat(add.withoutData()).isFalse();
            });
  }

  /** All members are in one log entry, which has to fit into a message between nodes. */
  @Test
  void an_endless_address_of_a_member_is_refused() throws Exception {
    start();
    String host = "a.".repeat(20_000) + "invalid";
    assertProblem(
        send("PUT", MEMBER, "{\"raft\":\"" + host + ":1\"}"), 413, "text-too-long", "raft");
    assertProblem(
        send("PUT", MEMBER, BODY.replace("}", ",\"http\":\"http://" + host + "\"}")),
        413,
        "text-too-long",
        "http");
    assertThat(node.administration()).isEmpty();
  }

  @Test
  void a_member_can_have_an_ipv6_address() throws Exception {
    start();
    assertThat(send("PUT", MEMBER, "{\"raft\":\"[2001:DB8::3]:10000\"}").status()).isEqualTo(200);
    assertThat(node.administration())
        .singleElement()
        .isInstanceOfSatisfying(
            RaftActor.AddMember.class,
            add -> assertThat(add.raftAddress()).isEqualTo("[2001:db8::3]:10000"));
  }

  @Test
  void a_member_is_removed() throws Exception {
    start();
    assertThat(send("DELETE", MEMBER, "").status()).isEqualTo(200);
    assertThat(node.administration())
        .singleElement()
        .isInstanceOfSatisfying(
            RaftActor.RemoveMember.class,
            remove -> assertThat(remove.id()).isEqualTo(new NodeId("node3")));
  }

  @Test
  void a_backup_needs_the_admin_token() throws Exception {
    start();
    Reply reply = send("GET", "/v1/cluster/backup", "");
    assertThat(reply.status()).isEqualTo(200);
    assertThat(reply.header("Content-Type")).hasValue("application/octet-stream");
    assertThat(reply.body())
        .startsWith("DChat backup 1\n{\"cluster\":\"test\",\"node\":\"node0\",");
    assertProblem(node.get("/v1/cluster/backup"), 401, "admin-token-required");
    assertThat(send("POST", "/v1/cluster/backup", "x".repeat(15)).status()).isEqualTo(400);
    assertThat(send("POST", "/v1/cluster/backup", "x".repeat(1 << 20)).body())
        .startsWith("DChat backup 2\n");
    assertThat(send("GET", "/v1/cluster/backup?local=true", "").status()).isEqualTo(400);
  }

  @ParameterizedTest
  @CsvSource({
    "VERIFIED, linearizable, 200, true",
    "UNVERIFIED, linearizable, 200, false",
    "DISPUTED, linearizable, 503, ",
    "DISPUTED, local, 200, false",
    "OUTVOTED, local, 503, "
  })
  void a_backup_depends_on_the_comparison_of_the_replicas(
      Verdict verdict, String consistency, int status, String verified) throws Exception {
    start();
    node.verdict.set(CompletableFuture.completedFuture(verdict));
    Reply reply = send("GET", "/v1/cluster/backup?consistency=" + consistency, "");
    assertThat(reply.status()).isEqualTo(status);
    assertThat(reply.header("DChat-Verified")).isEqualTo(Optional.ofNullable(verified));
  }

  @Test
  void only_administrators_start_a_verification() throws Exception {
    start();
    assertThat(send("POST", "/v1/cluster/verification", "").json().path("index").asLong())
        .isPositive();
    assertProblem(
        Person.ask(node, "POST", "/v1/cluster/verification", ""), 401, "admin-token-required");
  }

  @Test
  void administrators_see_the_cluster_without_a_session_even_if_no_majority_answers()
      throws Exception {
    start("accounts.guests = deny");
    node.readIndex = ask -> Optional.empty();
    assertThat(node.get("/v1/cluster").status()).isEqualTo(401);
    assertThat(send("GET", "/v1/cluster", "").status()).isEqualTo(200);
  }

  @ParameterizedTest
  @CsvSource({"'', ''", "'{}', ''", "'{\"to\":null}', ''", "'{\"to\":\"node1\"}', node1"})
  void leadership_is_transferred_to_the_named_member_or_to_any(String body, String to)
      throws Exception {
    start();
    node.admin = ask -> Optional.of(new RaftActor.Done("handed over", Optional.of(NODE1.id())));
    Reply reply = send("POST", LEADER, body);
    assertThat(reply.status()).isEqualTo(200);
    assertThat(reply.json().path("leader").asText()).isEqualTo("node1");
    assertThat(node.administration())
        .singleElement()
        .isInstanceOfSatisfying(
            RaftActor.TransferLeadership.class,
            transfer -> assertThat(transfer.to().map(NodeId::value).orElse("")).isEqualTo(to));
  }

  @ParameterizedTest
  @CsvSource({
    "CHANGE_UNDER_WAY, 409, change-under-way, 1",
    "MEMBER_EXISTS, 409, member-exists, ''",
    "LAST_VOTER, 409, last-voter, ''",
    "NOT_A_VOTER, 409, not-a-voter, ''",
    "TRANSFER_FAILED, 503, transfer-failed, 1",
    "OUTCOME_UNKNOWN, 504, outcome-unknown, ''"
  })
  void each_refusal_has_its_code(Refusal why, int status, String code, String retryAfter)
      throws Exception {
    start();
    node.admin = ask -> Optional.of(new RaftActor.Refused(why, "because of it"));
    Reply reply = send("PUT", MEMBER, BODY);
    assertProblem(reply, status, code);
    assertThat(reply.json().path("detail").asText()).startsWith("because of it");
    assertThat(reply.header("Retry-After").orElse("")).isEqualTo(retryAfter);
  }

  @Test
  void a_missing_response_is_an_unknown_outcome() throws Exception {
    start("propose-timeout = 100 ms");
    node.admin = ask -> Optional.empty();
    assertProblem(send("DELETE", MEMBER, ""), 504, "outcome-unknown");
  }

  @ParameterizedTest
  @CsvSource({"PUT, " + MEMBER, "DELETE, " + MEMBER, "POST, " + LEADER})
  void a_follower_redirects_to_the_same_path_at_the_leaders_own_address(String method, String path)
      throws Exception {
    start("public-host = chat.example.org");
    follow(Optional.of(NODE1));
    Reply reply = send(method, path, method.equals("PUT") ? BODY : "");
    assertThat(reply.status()).as("a 302 would turn it into a GET").isEqualTo(307);
    assertThat(reply.header("Location")).hasValue("http://127.0.0.1:9001" + path);
    assertThat(reply.json().path("status").asText()).isEqualTo("not_leader");
  }

  @Test
  void during_an_election_there_is_nowhere_to_redirect_to() throws Exception {
    start("read-timeout = 100 ms");
    follow(Optional.empty());
    Reply reply = send("POST", LEADER, "");
    assertProblem(reply, 503, "no-quorum");
    assertThat(reply.header("Location")).isEmpty();
    assertThat(reply.header("Retry-After")).hasValue("1");
  }

  @ParameterizedTest
  @CsvSource({
    "'', 400, malformed-json, ''",
    "'[]', 400, malformed-json, ''",
    "'{\"raft\":\"a:1\",\"raft\":\"b:1\"}', 400, malformed-json, ''",
    "'{\"raft\":\"a:1\"} {}', 400, malformed-json, ''",
    "'{}', 400, missing-field, raft",
    "'{\"raft\":1}', 400, wrong-field-type, raft",
    "'{\"raft\":\"a:1\",\"withoutData\":\"yes\"}', 400, wrong-field-type, withoutData",
    "'{\"raft\":\"a:1\",\"url\":\"http://a\"}', 400, unknown-field, url",
    "'{\"raft\":\"a\"}', 422, invalid-address, raft",
    "'{\"raft\":\"a:0\"}', 422, invalid-address, raft",
    "'{\"raft\":\"a:65536\"}', 422, invalid-address, raft",
    "'{\"raft\":\"0.0.0.0:1\"}', 422, invalid-address, raft",
    "'{\"raft\":\"[::]:1\"}', 422, invalid-address, raft",
    "'{\"raft\":\"::1:1\"}', 422, invalid-address, raft",
    "'{\"raft\":\"chat_3:1\"}', 422, invalid-address, raft",
    "'{\"raft\":\"chat..lan:1\"}', 422, invalid-address, raft",
    "'{\"raft\":\"10.0.3:1\"}', 422, invalid-address, raft",
    "'{\"raft\":\"a:1\",\"http\":\"a:1\"}', 422, invalid-address, http",
    "'{\"raft\":\"a:1\",\"http\":\"ftp://a\"}', 422, invalid-address, http",
    "'{\"raft\":\"a:1\",\"http\":\"http://a/b\"}', 422, invalid-address, http",
    "'{\"raft\":\"a:1\",\"http\":\"http://\"}', 422, invalid-address, http"
  })
  void an_invalid_body_is_refused_and_the_field_named(
      String body, int status, String code, String field) throws Exception {
    start();
    assertProblem(send("PUT", MEMBER, body), status, code, field);
    assertThat(node.administration()).isEmpty();
  }

  @Test
  void an_invalid_id_is_refused_and_the_field_named() throws Exception {
    start();
    assertProblem(send("PUT", "/v1/cluster/members/a%20b", BODY), 400, "invalid-id", "id");
    assertProblem(send("DELETE", "/v1/cluster/members/a%20b", ""), 400, "invalid-id", "id");
    assertProblem(send("POST", LEADER, "{\"to\":\"a b\"}"), 400, "invalid-id", "to");
  }

  @ParameterizedTest
  @CsvSource({
    "GET, " + MEMBER + ", 'DELETE, PUT'",
    "POST, " + MEMBER + ", 'DELETE, PUT'",
    "GET, " + LEADER + ", POST",
    "DELETE, " + LEADER + ", POST"
  })
  void other_methods_are_405(String method, String path, String allowed) throws Exception {
    start();
    Reply reply = send(method, path, "");
    assertProblem(reply, 405, "method-not-allowed");
    assertThat(reply.header("Allow")).hasValue(allowed);
  }

  @Test
  void requests_from_web_pages_are_refused_even_with_the_token() throws Exception {
    start();
    assertProblem(send("POST", LEADER, "", "Origin", node.uri("").toString()), 403, "admin-only");
    assertThat(node.administration()).isEmpty();
  }

  @Test
  void on_the_same_machine_the_refusal_names_the_token_file() throws Exception {
    start();
    Reply refusal = ask("POST", LEADER, "");
    assertProblem(refusal, 401, "admin-token-required");
    assertThat(node.administration()).isEmpty();

    Path file = Path.of(refusal.json().path("adminTokenFile").asText());
    assertThat(file).isAbsolute().hasFileName("admin-token");
    String token = Files.readString(file).strip();
    assertThat(ask("POST", LEADER, "", "Authorization", "Bearer " + token).status()).isEqualTo(200);
  }

  @ParameterizedTest
  @ValueSource(strings = {"X-Forwarded-For", "Forwarded"})
  void behind_a_proxy_the_refusal_explains_how_to_configure_a_token(String header)
      throws Exception {
    start();
    Reply refusal = ask("POST", LEADER, "", header, "for=10.0.0.9");
    assertProblem(refusal, 401, "admin-token-required");
    assertThat(refusal.json().has("adminTokenFile")).isFalse();
    assertThat(refusal.json().path("detail").asText()).contains("dchat.http.admin-token-file");
  }

  @Test
  void a_configured_token_is_needed_from_every_address() throws Exception {
    start("admin-token = \"correct-horse-battery\"");
    Reply without = ask("POST", LEADER, "");
    assertProblem(without, 401, "admin-token-required");
    assertThat(without.header("WWW-Authenticate")).hasValue("Bearer realm=\"dchat admin\"");
    assertThat(without.json().has("adminTokenFile")).isFalse();
    for (String wrong :
        List.of("Bearer correct-horse-batterx", "Bearer ", "Basic correct-horse-battery")) {
      assertProblem(ask("DELETE", MEMBER, "", "Authorization", wrong), 401, "admin-token-required");
    }
    assertThat(node.administration()).isEmpty();
    String right = "Bearer correct-horse-battery";
    assertThat(
            ask("POST", LEADER, "", "Authorization", right, "X-Forwarded-For", "10.0.0.9").status())
        .isEqualTo(200);
  }

  @Test
  void wrong_tokens_are_rate_limited() throws Exception {
    start("admin-token = \"correct-horse-battery\"");
    for (int i = 0; i < 10; i++) {
      assertProblem(
          ask("POST", LEADER, "", "Authorization", "Bearer wrong" + i),
          401,
          "admin-token-required");
    }
    Reply reply = ask("POST", LEADER, "", "Authorization", "Bearer wrong");
    assertProblem(reply, 429, "too-many-attempts");
    assertThat(reply.header("Retry-After")).isPresent();
  }

  /** Otherwise administrators would read that their session has ended. */
  @Test
  void routes_for_both_tokens_tell_about_too_many_wrong_ones() throws Exception {
    start("admin-token = \"correct-horse-battery\"");
    for (int i = 0; i < 10; i++) {
      Reply wrong = ask("GET", "/v1/cluster", "", "Authorization", "Bearer wrong" + i);
      assertProblem(wrong, 401, "session-ended");
      assertThat(wrong.json().path("detail").asText()).contains("admin token");
    }
    String right = "Bearer correct-horse-battery";
    Reply reply = ask("GET", "/v1/cluster", "", "Authorization", right);
    assertProblem(reply, 429, "too-many-attempts");
    assertThat(reply.header("Retry-After")).isPresent();
    assertProblem(
        ask("PATCH", "/v1/policy", "{}", "Authorization", right), 429, "too-many-attempts");
  }

  @Test
  void the_token_of_a_session_is_no_wrong_admin_token() throws Exception {
    start("admin-token = \"correct-horse-battery\"");
    Person ann = Person.registered(node, "ann");
    for (int i = 0; i < 11; i++) {
      assertProblem(ann.get("/v1/cluster/backup"), 401, "admin-token-required");
    }
  }

  @Test
  void unknown_parameters_are_refused() throws Exception {
    start();
    assertProblem(send("DELETE", MEMBER + "?force=1", ""), 400, "invalid-parameter", "force");
  }

  @Test
  void a_removed_node_is_not_ready_and_reports_why() throws Exception {
    start();
    node.exclusion.set(Optional.of("node0 was removed from the cluster"));
    Reply ready = node.get("/ready");
    assertProblem(ready, 503, "not-ready");
    assertThat(ready.json().path("detail").asText())
        .isEqualTo("node0 was removed from the cluster");
    assertThat(node.get("/v1/cluster").json().path("trouble").asText())
        .isEqualTo("node0 was removed from the cluster");
    assertThat(node.get("/messages").status()).isEqualTo(200);
  }

  @Test
  void the_response_has_the_name_of_the_cluster() throws Exception {
    start();
    assertThat(node.get("/v1/cluster").json().path("cluster").asText()).isEqualTo("test");
  }

  private void follow(Optional<Member> leader) {
    node.status.set(following(3, leader));
    node.admin = ask -> Optional.of(new RaftActor.NotLeader(leader));
  }
}
