package dchat.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Accounts, sessions and bans on real nodes, some of which are killed. */
@Timeout(300)
@Tag("processes")
@Tag("extended")
@Tag("operations")
class AccountsProcessTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String PASSWORD = "a pass phrase that nobody guesses";
  private static final String OTHER_PASSWORD = "another phrase that nobody guesses";
  private static final String SECRET_WORDS = "meet me at the old harbour";

  @RegisterExtension
  static final ProcessCluster cluster = new ProcessCluster(3, "dchat.http.not-leader=forward");

  @BeforeEach
  void startAll() {
    cluster.startAll();
  }

  @Test
  void a_repeated_registration_succeeds_after_the_leader_was_killed() {
    NodeProcess leader = cluster.awaitLeader();
    List<NodeProcess> others = cluster.nodesExcept(leader);
    List<String> names = new ArrayList<>();
    for (int i = 0; i < 6; i++) {
      String name = "person" + i;
      String key = UUID.randomUUID().toString();
      names.add(name);
      var answer =
          cluster
              .http()
              .sendAsync(
                  request(leader, "POST", "/v1/accounts", credentials(name, PASSWORD), key),
                  BodyHandlers.ofString());
      if (i == 3) {
        leader.kill();
      }
      boolean registered;
      try {
        registered = answer.join().statusCode() == 201;
      } catch (CompletionException e) {
        registered = false;
      }
      if (!registered) {
        HttpRequest again =
            request(others.getFirst(), "POST", "/v1/accounts", credentials(name, PASSWORD), key);
        Await.until(
            name + " is registered",
            ProcessCluster.TIMEOUT,
            () -> send(again).filter(reply -> reply.statusCode() == 201).isPresent());
      }
      if (i >= 3) {
        leader = others.getLast();
      }
    }
    for (NodeProcess node : others) {
      Await.until(
          node.id() + " knows all accounts",
          ProcessCluster.TIMEOUT,
          () -> json(get(node, "/v1/accounts?prefix=person")).path("names").size() == names.size());
    }
    String token = logIn(others.getFirst(), names.get(3), PASSWORD);
    // A session is valid on every node.
    member(
        others.getLast(),
        token,
        "PUT",
        "/v1/rooms/general/messages/m1",
        "{\"text\":\"hello\"}",
        201);
  }

  /** Each code is computed just before its use, and is then valid for at least 30 seconds. */
  @Test
  void a_code_of_oathtool_works_once_although_the_leader_is_killed_after_the_password()
      throws Exception {
    assumeTrue(
        Stream.of(System.getenv("PATH").split(":"))
            .anyMatch(bin -> Files.isExecutable(Path.of(bin, "oathtool"))),
        "oathtool isn't on the path (apt-get install oathtool)");
    NodeProcess leader = cluster.awaitLeader();
    register(leader, "tina");
    String token = logIn(leader, "tina", PASSWORD);
    String totp = "/v1/accounts/me/totp";
    String password = "{\"password\":\"" + PASSWORD + "\"}";
    String secret = member(leader, token, "POST", totp, password, 200).path("secret").asText();
    String first = "{\"code\":\"" + oathtool(secret, 0) + "\"}";
    String recovery =
        member(leader, token, "PUT", totp, first, 200).at("/recoveryCodes/0").asText();
    assertThat(withCode(leader, "", "password")).isEqualTo("code-required");
    assertThat(withCode(leader, recovery, "unanswered")).isEqualTo("signed in");

    leader.kill();

    List<NodeProcess> others = cluster.nodesExcept(leader);
    assertThat(withCode(others.getFirst(), recovery, "unanswered")).isEqualTo("signed in");
    assertThat(withCode(others.getLast(), recovery, "again")).isEqualTo("wrong-code");
    String next = oathtool(secret, 30);
    var atOne = CompletableFuture.supplyAsync(() -> withCode(others.getFirst(), next, "one"));
    String atOther = withCode(others.getLast(), next, "other");
    assertThat(List.of(atOne.get(), atOther)).containsExactlyInAnyOrder("signed in", "code-used");
    for (NodeProcess node : cluster.nodes()) {
      assertThat(node.log(Integer.MAX_VALUE))
          .contains(" is listening: ")
          .doesNotContain(secret, recovery);
    }
  }

  private static String oathtool(String secret, int secondsAhead) throws Exception {
    String time = "@" + (Instant.now().getEpochSecond() + secondsAhead);
    Process tool = new ProcessBuilder("oathtool", "--totp", "-b", "--now", time, secret).start();
    String code = new String(tool.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
    assertThat(tool.waitFor()).isZero();
    return code.strip();
  }

  /** Retries like a client, and returns the problem's code if there is one. */
  private String withCode(NodeProcess node, String code, String key) {
    ObjectNode body = JSON.createObjectNode().put("name", "tina").put("password", PASSWORD);
    HttpRequest request =
        request(node, "POST", "/v1/session", body.put("code", code).toString(), key);
    HttpResponse<String> answer =
        Await.value(
            "an answer to " + key,
            ProcessCluster.TIMEOUT,
            () -> send(request).filter(reply -> reply.statusCode() < 500));
    return answer.statusCode() == 201 ? "signed in" : json(answer.body()).path("code").asText();
  }

  @Test
  void every_node_knows_who_is_connected_until_the_users_node_is_killed() throws Exception {
    NodeProcess home = cluster.nodesExcept(cluster.awaitLeader()).getFirst();
    NodeProcess other = cluster.nodesExcept(home).getFirst();
    register(home, "carol");
    String token = logIn(home, "carol", PASSWORD);
    HttpRequest stream =
        HttpRequest.newBuilder(home.uri("/v1/events"))
            .header("Authorization", "Bearer " + token)
            .build();
    try (var body = cluster.http().send(stream, BodyHandlers.ofInputStream()).body()) {
      assertThat(body.read()).isNotNegative();
      Await.until(
          "another node shows carol", ProcessCluster.TIMEOUT, () -> isConnected(other, "carol"));
      home.kill();
      Await.until(
          "carol isn't shown any more", Duration.ofSeconds(30), () -> !isConnected(other, "carol"));
    }
  }

  /** Prints how long it takes. */
  @Test
  void a_ban_ends_the_open_streams_on_every_node() throws Exception {
    NodeProcess leader = cluster.awaitLeader();
    register(leader, "mallory");
    String token = logIn(leader, "mallory", PASSWORD);
    List<CompletableFuture<Long>> ends = new ArrayList<>();
    for (NodeProcess node : cluster.nodes()) {
      HttpRequest stream =
          HttpRequest.newBuilder(node.uri("/v1/events"))
              .header("Authorization", "Bearer " + token)
              .build();
      var body = cluster.http().send(stream, BodyHandlers.ofInputStream()).body();
      var events = new BufferedReader(new InputStreamReader(body, StandardCharsets.UTF_8));
      awaitLine(events, "event: snapshot");
      ends.add(
          CompletableFuture.supplyAsync(
              () -> {
                awaitLine(events, "event: session-ended");
                return System.nanoTime();
              }));
    }

    long begun = System.nanoTime();
    String ban = "{\"kind\":\"ban\",\"account\":\"mallory\"}";
    assertThat(leader.administer("PUT", "/v1/restrictions/b1", ban)).hasValue(200);

    for (CompletableFuture<Long> end : ends) {
      long nanos = end.get(20, TimeUnit.SECONDS) - begun;
      System.out.printf("a ban ended a stream after %d ms%n", nanos / 1_000_000);
    }
    for (NodeProcess node : cluster.nodes()) {
      member(node, token, "GET", "/v1/rooms", "", 403);
    }
  }

  private static void awaitLine(BufferedReader events, String wanted) {
    try {
      for (String line = events.readLine(); line != null; line = events.readLine()) {
        if (line.equals(wanted)) {
          return;
        }
      }
    } catch (IOException e) {
      throw new AssertionError(e);
    }
    throw new AssertionError("the stream ended without " + wanted);
  }

  @Test
  void no_file_contains_secrets() throws IOException {
    NodeProcess node = cluster.node(0);
    register(node, "ann");
    register(node, "bob");
    String token = logIn(node, "ann", PASSWORD);
    member(
        node, token, "PUT", "/v1/dms/bob/messages/d1", "{\"text\":\"" + SECRET_WORDS + "\"}", 201);
    member(
        node,
        token,
        "PUT",
        "/v1/dms/bob/messages/d2",
        "{\"text\":\"" + SECRET_WORDS + "\\u0007\"}",
        422);
    member(node, token, "GET", "/v1/search?q=harbour", "", 200);
    member(node, token, "PUT", "/v1/rooms/harbour", "{\"private\":true}", 201);
    member(node, token, "PATCH", "/v1/rooms/harbour", "{\"slowMode\":5}", 200);
    member(node, token, "PUT", "/v1/rooms/harbour/members/bob", "{}", 200);
    member(
        node,
        token,
        "PUT",
        "/v1/accounts/me/password",
        "{\"old\":\"" + PASSWORD + "\",\"new\":\"" + OTHER_PASSWORD + "\"}",
        200);
    send(request(node, "POST", "/v1/session", credentials("ann", PASSWORD + "x"), "k9"));
    send(request(node, "POST", "/v1/session", "{\"password\":\"" + PASSWORD, "k10"));
    cluster.nodes().forEach(NodeProcess::terminate);
    cluster.nodes().forEach(NodeProcess::awaitExit);

    List<String> found = new ArrayList<>();
    for (Path file : files(cluster.node(0).data().getParent())) {
      String content = Files.readString(file, StandardCharsets.ISO_8859_1);
      for (String secret : List.of(PASSWORD, OTHER_PASSWORD, token)) {
        if (content.contains(secret)) {
          found.add(secret + " in " + file);
        }
      }
      if (file.toString().endsWith(".log") && content.contains("harbour")) {
        found.add("a direct message or a private room in " + file);
      }
    }
    assertThat(found).isEmpty();
  }

  private static List<Path> files(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      List<Path> all = files.filter(Files::isRegularFile).toList();
      assertThat(all).as("files to search").hasSizeGreaterThan(6);
      return all;
    }
  }

  private void register(NodeProcess node, String name) {
    HttpRequest request =
        request(node, "POST", "/v1/accounts", credentials(name, PASSWORD), "register-" + name);
    Await.until(
        name + " is registered",
        ProcessCluster.TIMEOUT,
        () -> send(request).filter(reply -> reply.statusCode() == 201).isPresent());
  }

  private String logIn(NodeProcess node, String name, String password) {
    HttpRequest request =
        request(
            node, "POST", "/v1/session", credentials(name, password), UUID.randomUUID().toString());
    return Await.value(
        name + " is signed in",
        ProcessCluster.TIMEOUT,
        () ->
            send(request)
                .filter(reply -> reply.statusCode() == 201)
                .map(reply -> json(reply.body()).path("token").asText()));
  }

  private JsonNode member(
      NodeProcess node, String token, String method, String path, String body, int status) {
    HttpRequest request =
        HttpRequest.newBuilder(node.uri(path))
            .header("Authorization", "Bearer " + token)
            .header("Idempotency-Key", UUID.randomUUID().toString())
            .timeout(Duration.ofSeconds(20))
            .method(method, BodyPublishers.ofString(body))
            .build();
    // Nodes may be electing a leader.
    HttpResponse<String> answer =
        Await.value(
            method + " " + path,
            ProcessCluster.TIMEOUT,
            () -> send(request).filter(reply -> reply.statusCode() < 500));
    assertThat(answer.statusCode()).as(path).isEqualTo(status);
    return json(answer.body());
  }

  private boolean isConnected(NodeProcess node, String name) {
    for (JsonNode connected : json(get(node, "/v1/users/active")).path("connected")) {
      if (connected.asText().equals(name)) {
        return true;
      }
    }
    return false;
  }

  private String get(NodeProcess node, String path) {
    URI uri = node.uri(path);
    return send(HttpRequest.newBuilder(uri).timeout(Duration.ofSeconds(5)).build())
        .map(HttpResponse::body)
        .orElse("{}");
  }

  private Optional<HttpResponse<String>> send(HttpRequest request) {
    try {
      return Optional.of(cluster.http().send(request, BodyHandlers.ofString()));
    } catch (IOException e) {
      return Optional.empty();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private static HttpRequest request(
      NodeProcess node, String method, String path, String body, String key) {
    return HttpRequest.newBuilder(node.uri(path))
        .timeout(Duration.ofSeconds(20))
        .header("Idempotency-Key", key)
        .method(method, BodyPublishers.ofString(body))
        .build();
  }

  private static String credentials(String name, String password) {
    return "{\"name\":\"" + name + "\",\"password\":\"" + password + "\"}";
  }

  private static JsonNode json(String text) {
    try {
      return JSON.readTree(text);
    } catch (IOException e) {
      throw new AssertionError("not JSON: " + text, e);
    }
  }
}
