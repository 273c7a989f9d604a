package dchat.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.command.SharedFile;
import dchat.http.HttpFixture.Reply;
import dchat.process.Await;
import dchat.service.HeapBudget.Loan;
import dchat.service.HeapBudget.Use;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a node refuses and what it still serves when its connections or its memory are used up. */
@Tag("gate")
class FullNodeTest extends HttpTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final String ROOM = "/v1/rooms/general/messages";

  private final List<Socket> sockets = new ArrayList<>();

  @AfterEach
  void disconnect() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
  }

  /** Each connection has another address, and takes as few bytes as possible. */
  private Socket send(String request) throws IOException {
    return send("127.0.0." + (2 + (sockets.size() + 1) % 200), request);
  }

  private Socket send(String from, String request) throws IOException {
    var socket = new Socket();
    sockets.add(socket);
    socket.setReceiveBufferSize(1);
    socket.setSoTimeout((int) TIMEOUT.toMillis());
    socket.bind(new InetSocketAddress(from, 0));
    socket.connect(node.server.address());
    socket.getOutputStream().write(request.getBytes(ISO_8859_1));
    return socket;
  }

  private static String get(String path, String... headers) {
    return "GET %s HTTP/1.1\r\nHost: localhost\r\n%s\r\n".formatted(path, String.join("", headers));
  }

  private static String status(Socket socket) throws IOException {
    return new String(socket.getInputStream().readNBytes(12), ISO_8859_1).substring(9);
  }

  private static String rest(Socket socket) throws IOException {
    return new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
  }

  /** Takes all that this use may take. */
  private Loan useUp(Use use) {
    Loan loan = node.budget.loan();
    long bytes = 0;
    while (loan.tryBorrow(use, bytes + 1024)) {
      bytes += 1024;
    }
    loan.hold(use, bytes + 1024);
    return loan;
  }

  private void awaitNothingBorrowed() {
    Await.until("all memory is back", TIMEOUT, () -> node.budget.usage() == 0);
  }

  private Reply upload(Person sender, String id, int bytes) {
    return node.send(
        node.request("/v1/files/" + id + "?name=a.bin")
            .header("Authorization", "Bearer " + sender.token())
            .PUT(BodyPublishers.ofByteArray(new byte[bytes]))
            .build());
  }

  private Reply say(String text) {
    return node.post(
        "{\"type\":\"chat\",\"room\":\"general\",\"user\":\"guest\",\"text\":\"%s\"}"
            .formatted(text));
  }

  private void writeLongMessages(int count) {
    IntStream.range(0, count)
        .forEach(i -> node.apply(HttpFixture.say("m" + i, "general", "x".repeat(16_000))));
  }

  @Test
  void streams_leave_connections_for_reading_and_writing() throws Exception {
    start("max-connections = 40");
    for (int i = 0; i < 36; i++) {
      assertThat(status(send(get("/v1/events")))).isEqualTo("200");
    }
    assertThat(rest(send(get("/v1/events"))))
        .startsWith("HTTP/1.1 503")
        .contains("Retry-After", "\"overloaded\"");
    assertThat(say("hi").status()).isEqualTo(200);
    assertThat(node.get(ROOM).body()).contains("\"hi\"");
    assertThat(upload(Person.registered(node, "ann"), "f1", 200_000).status()).isEqualTo(200);
  }

  @Test
  void somebody_who_is_connected_to_a_full_node_can_replace_their_stream() throws Exception {
    start("max-connections = 40");
    Person ann = Person.registered(node, "ann");
    String session = "Authorization: Bearer " + ann.token() + "\r\n";
    assertThat(status(send(get("/v1/events", session)))).isEqualTo("200");
    Await.until("ann is connected", TIMEOUT, () -> !node.presence.connected().isEmpty());
    for (int i = 0; i < 35; i++) {
      assertThat(status(send(get("/v1/events")))).isEqualTo("200");
    }
    assertThat(rest(send(get("/v1/events")))).startsWith("HTTP/1.1 503");
    Await.until(
        "ann gets a second stream",
        TIMEOUT,
        () -> ann.get("/v1/events?follow=false").status() == 200);
  }

  @Test
  void a_full_node_closes_the_connection_that_has_been_idle_longest() throws Exception {
    start("max-connections = 3");
    Socket stream = send(get("/v1/events"));
    assertThat(status(stream)).isEqualTo("200");
    Socket oldest = send("");
    Socket newer = send(get("/health"));
    assertThat(status(newer)).isEqualTo("200");

    assertThat(status(send(get("/v1/events")))).isEqualTo("200");

    assertThat(rest(oldest)).isEmpty();
    newer.getOutputStream().write(get("/live", "Connection: close\r\n").getBytes(ISO_8859_1));
    assertThat(rest(newer)).contains("HTTP/1.1 200");
  }

  @Test
  void a_transfer_waits_for_memory_and_nothing_else_waits_behind_it() throws Exception {
    start();
    Person ann = Person.registered(node, "ann");
    assertThat(upload(ann, "large", 3 * SharedFile.PART_BYTES).status()).isEqualTo(200);
    assertThat(upload(ann, "small", 50_000).status()).isEqualTo(200);
    awaitNothingBorrowed();

    Loan others = useUp(Use.TRANSFER);
    var download = CompletableFuture.supplyAsync(() -> ann.get("/v1/files/large"));
    assertThat(ann.get("/v1/files/small").body()).hasSize(50_000);
    assertThat(ann.say("m1", "x".repeat(16_000)).status()).isBetween(200, 201);
    assertThat(Person.registered(node, "bob").get(ROOM).status()).isEqualTo(200);
    assertThat(download).isNotDone();

    others.close();
    assertThat(download.join().body()).hasSize(3 * SharedFile.PART_BYTES);
    awaitNothingBorrowed();
  }

  @Test
  void an_upload_that_gets_no_memory_is_refused_and_works_later() throws Exception {
    start();
    Person ann = Person.registered(node, "ann");
    Loan others = useUp(Use.TRANSFER);
    Reply refused = upload(ann, "f1", 3 * SharedFile.PART_BYTES);
    assertProblem(refused, 503, "overloaded");
    assertThat(refused.header("Retry-After")).isPresent();
    others.close();
    assertThat(upload(ann, "f1", 3 * SharedFile.PART_BYTES).status()).isEqualTo(200);
  }

  @Test
  void slow_readers_keep_out_only_large_answers_and_a_live_stream_goes_on() throws Exception {
    start();
    try (EventReader live = node.events("/v1/events?after=" + node.feed.last())) {
      live.nextCluster();
      useUp(Use.ANSWER);
      writeLongMessages(2);
      assertThat(live.nextChange().data().toString()).contains("x".repeat(16_000));
      assertProblem(node.get(ROOM), 503, "overloaded");
      assertThat(node.get("/v1/rooms").status()).isEqualTo(200);
    }
  }

  @Test
  void without_any_memory_probes_and_short_messages_still_work() throws Exception {
    start();
    useUp(Use.MESSAGE);
    assertThat(node.get("/ready").status()).isEqualTo(200);
    assertThat(node.get("/v1/cluster").status()).isEqualTo(200);
    assertThat(status(send(get("/v1/events?after=" + node.feed.last())))).isEqualTo("200");
    assertThat(say("hi").status()).isEqualTo(200);
    assertProblem(say("x".repeat(5_000)), 503, "overloaded");
    assertThat(rest(send("GET /live HTTP/1.1\r\nCookie: " + "x".repeat(20_000))))
        .startsWith("HTTP/1.1 503")
        .contains("Retry-After", "\"overloaded\"");
  }

  @Test
  void unfinished_bodies_from_one_address_leave_memory_for_others() throws Exception {
    start("body-timeout = 5m");
    String unfinished =
        "POST /chat HTTP/1.1\r\nHost: localhost\r\nContent-Length: 64000\r\n\r\n"
            + " ".repeat(63_000);
    for (int i = 0; i < 8; i++) {
      send("127.0.0.1", unfinished);
    }
    // Three copies of each body take 1.1 % of the budget.
    Await.until("the bodies are counted", TIMEOUT, () -> node.budget.usage() > 0.085);
    assertThat(say("x".repeat(16_000)).status()).isEqualTo(200);

    Loan others = useUp(Use.ANSWER);
    assertProblem(say("x".repeat(16_000)), 503, "overloaded");
    assertThat(say("hi").status()).isEqualTo(200);
    String body = "{\"type\":\"chat\",\"room\":\"general\",\"user\":\"gus\",\"text\":\"hi\"}";
    assertThat(status(send(unfinished.stripTrailing() + "\r\n\r\n" + "%-64000s".formatted(body))))
        .isEqualTo("200");

    disconnect();
    Await.until(
        "the address has no more bodies", TIMEOUT, () -> say("x".repeat(16_000)).status() == 200);
    others.close();
    awaitNothingBorrowed();
  }

  @Test
  void a_shortage_ends_connections_that_keep_a_large_head_waiting() throws Exception {
    start();
    Socket stalled = send("GET /live HTTP/1.1\r\nCookie: " + "x".repeat(20_000));
    Await.until("the head is counted", TIMEOUT, () -> node.budget.usage() > 0);
    Loan others = useUp(Use.MESSAGE);
    assertThat(CompletableFuture.runAsync(() -> awaitEnd(stalled))).succeedsWithin(TIMEOUT);
    others.close();
    awaitNothingBorrowed();
  }

  private static void awaitEnd(Socket socket) {
    try {
      rest(socket);
    } catch (SocketException _) {
      // A reset is an end, too.
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void slow_readers_of_the_whole_history_leave_room_for_pages_and_new_streams() throws Exception {
    start();
    writeLongMessages(400);
    int readers = 0;
    while (status(send(get("/messages"))).equals("200")) {
      assertThat(++readers).isLessThan(100);
    }
    assertThat(node.get(ROOM).status()).isEqualTo(200);
    assertThat(status(send(get("/v1/events")))).isEqualTo("200");
  }

  @Test
  void slow_readers_of_the_page_share_its_bytes() throws Exception {
    start();
    var script = Pattern.compile("/web/[^\"]*bundle\\.js").matcher(node.get("/").body());
    assertThat(script.find()).isTrue();
    for (int i = 0; i < 40; i++) {
      assertThat(status(send(get(script.group()).repeat(20)))).isEqualTo("200");
    }
    Await.until("their writes wait", TIMEOUT, () -> node.budget.usage() > 0.05);
    assertThat(node.budget.usage()).isLessThan(0.1);
    assertThat(node.get(ROOM).status()).isEqualTo(200);
  }

  @Test
  void a_client_that_pipelines_without_reading_holds_one_answer() throws Exception {
    start();
    writeLongMessages(16);
    Socket greedy = send(get(ROOM).repeat(100));
    assertThat(status(greedy)).isEqualTo("200");
    for (int i = 0; i < 50; i++) {
      assertThat(node.get(ROOM).status()).isEqualTo(200);
      assertThat(node.budget.usage()).as("two answers, of 16 MiB").isLessThan(0.04);
    }
    greedy.close();
    awaitNothingBorrowed();
  }

  @Test
  void every_kind_of_response_gives_its_memory_and_its_connection_back() throws Exception {
    start();
    Person ann = Person.registered(node, "ann");
    writeLongMessages(40);
    upload(ann, "f1", 5 * SharedFile.PART_BYTES);
    String session = "Authorization: Bearer " + ann.token() + "\r\n";
    String cookie = ("Cookie: " + "x".repeat(6_000) + "\r\n").repeat(2);
    for (String path :
        List.of(
            ROOM,
            "/messages",
            "/v1/files/f1",
            "/v1/accounts/ann/export",
            "/v1/events?after=0&follow=false",
            "/")) {
      String request = get(path, session, cookie);
      assertThat(status(send(request))).as(path).isEqualTo("200");
      sockets.getLast().close();
      String head = request.replaceFirst("GET", "HEAD");
      Socket whole = send(head + get("/health", "Connection: close\r\n"));
      assertThat(rest(whole)).as(path).startsWith("HTTP/1.1 200").endsWith("OK");
      assertThat(ann.get(path).status()).as(path).isEqualTo(200);
      awaitNothingBorrowed();
    }
  }
}
