package dchat.http;

import static dchat.http.LargeCompany.ACCOUNTS;
import static dchat.http.LargeCompany.MESSAGES;
import static dchat.http.LargeCompany.MISSED;
import static dchat.http.LargeCompany.OWNER;
import static dchat.http.LargeCompany.ROOMS;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.http.HttpFixture.Reply;
import dchat.process.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Sends the requests of a client's first screen in a {@link LargeCompany}, mentions everybody, and
 * prints how long each takes. {@code -Ddchat.many.accounts=1000 -Ddchat.many.rooms=1000
 * -Ddchat.many.messages=1000000} sets the size, and {@code -Ddchat.many.folder=DIR} keeps the data
 * for later runs of the same size.
 */
@Timeout(1_200)
@Tag("benchmark")
@Tag("extended")
@Tag("load")
class FirstScreenTest extends HttpTest {
  private static final Optional<Path> KEPT =
      Optional.ofNullable(System.getProperty("dchat.many.folder")).map(Path::of);

  /** As many rounds warm the node up first. */
  private static final int ROUNDS =
      Integer.getInteger("dchat.many.rounds", Boolean.getBoolean("dchat.benchmark") ? 5 : 1);

  private PopulatedChat chat;

  @Test
  void a_reader_who_has_missed_a_lot_gets_exact_numbers() throws Exception {
    open();
    System.out.printf("%d accounts, %d rooms, %d messages%n", ACCOUNTS, ROOMS, MESSAGES);
    firstScreen(LargeCompany.FEW, LargeCompany.OWN_ROOMS + 1);
    firstScreen(LargeCompany.ALL, ROOMS + 1);

    // The state machine applies one entry at a time, so all other messages wait for this one.
    List<Long> applying = new CopyOnWriteArrayList<>();
    node.raft =
        propose -> {
          long begun = System.nanoTime();
          var reply = node.commit(propose);
          applying.add(System.nanoTime() - begun);
          return reply;
        };
    for (String text : List.of("hello", "@channel")) {
      applying.clear();
      time("posting " + text, () -> post(text));
      System.out.printf(
          "    %-46s %s%n", "others wait for it", summary(applying.subList(ROUNDS, 2 * ROUNDS)));
    }
    assertThat(get(LargeCompany.FEW, "/v1/activity").json().path("unread").asInt())
        .isEqualTo(MISSED + 2 * ROUNDS);
    String everybody = "{\"text\":\"@channel\"}";
    Reply audience =
        time(
            "audience of @channel",
            () -> chat.ask(OWNER, "POST", "/v1/rooms/general/audience", everybody));
    assertThat(audience.json().path("notified").asInt()).isEqualTo(ACCOUNTS - 1);
  }

  private void firstScreen(String reader, int joined) throws Exception {
    System.out.printf("a reader in %d rooms, with %d unread mentions%n", joined, MISSED);
    JsonNode snapshot = time("snapshot of /v1/events?scope=joined", () -> snapshot(reader));
    assertThat(snapshot.path("lines")).isNotEmpty();

    JsonNode unread = timeGet(reader, "/v1/unread?scope=joined");
    assertThat(unread.path("rooms")).filteredOn(r -> r.path("joined").asBoolean()).hasSize(joined);
    assertThat(unread.findValues("mentions").stream().mapToInt(JsonNode::asInt).sum())
        .isEqualTo(MISSED);
    assertThat(snapshot.at("/unread/rooms")).isEqualTo(unread.path("rooms"));

    assertThat(timeGet(reader, "/v1/people").path("people")).hasSize(ACCOUNTS);
    long marker =
        unread
            .path("rooms")
            .valueStream()
            .filter(room -> "room1".equals(room.path("room").asText()))
            .findAny()
            .orElseThrow()
            .path("marker")
            .asLong();
    for (String page : List.of("", "&after=" + marker)) {
      assertThat(timeGet(reader, "/v1/rooms/room1/messages?limit=100" + page).path("messages"))
          .hasSize(100);
    }
    for (String filter : List.of("", "?unread=true")) {
      assertThat(timeGet(reader, "/v1/activity" + filter).path("unread").asInt()).isEqualTo(MISSED);
    }
    assertThat(timeGet(reader, "/v1/rooms?unread=false").path("rooms"))
        .hasSameSizeAs(snapshot.path("rooms"));
  }

  private JsonNode snapshot(String reader) throws IOException {
    try (EventReader stream =
        node.events("/v1/events?scope=joined", "Authorization", "Bearer token-" + reader)) {
      EventReader.Event first = stream.nextChange();
      assertThat(first.type()).isEqualTo("snapshot");
      return first.data();
    }
  }

  private Reply post(String text) {
    // Ids of the kept data mustn't be used again.
    String path = "/v1/rooms/general/messages/new-" + chat.id();
    return succeeded(chat.ask(OWNER, "PUT", path, "{\"text\":\"" + text + "\"}"));
  }

  private Reply get(String reader, String path) {
    return succeeded(chat.ask(reader, "GET", path, ""));
  }

  private static Reply succeeded(Reply reply) {
    assertThat(reply.status()).as(reply::body).isBetween(200, 299);
    return reply;
  }

  private JsonNode timeGet(String reader, String path) throws Exception {
    return time(path, () -> get(reader, path)).json();
  }

  /** Returns the last answer. */
  private static <T> T time(String what, Callable<T> request) throws Exception {
    List<T> answers = new ArrayList<>();
    List<Long> nanos = new ArrayList<>();
    for (int i = 0; i < ROUNDS; i++) {
      request.call();
    }
    Duration before = cpuTime();
    for (int i = 0; i < ROUNDS; i++) {
      long begun = System.nanoTime();
      answers.add(request.call());
      nanos.add(System.nanoTime() - begun);
    }
    long cpuMillis = cpuTime().minus(before).dividedBy(ROUNDS).toMillis();
    System.out.printf("  %-48s %s, CPU %d ms%n", what, summary(nanos), cpuMillis);
    return answers.getLast();
  }

  /** Of node and client together. Unlike the time of a request, it hardly depends on other load. */
  private static Duration cpuTime() {
    return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
  }

  private static String summary(List<Long> nanos) {
    List<Long> sorted = nanos.stream().sorted().toList();
    return "median %6.1f ms, worst of %d %6.1f ms"
        .formatted(sorted.get(ROUNDS / 2) / 1e6, ROUNDS, sorted.getLast() / 1e6);
  }

  /** Starts a node on a copy of the kept data, because the test adds messages. */
  private void open() throws Exception {
    if (KEPT.filter(kept -> Files.exists(kept.resolve("chat.db"))).isPresent()) {
      copyDatabases(KEPT.get(), folder);
    } else {
      LargeCompany.fill(new PopulatedChat(start()));
      // Otherwise, indexing would compete with the requests.
      Await.until(
          "every message is indexed",
          Duration.ofMinutes(10),
          () -> node.search.indexedIndex() == node.chat.lastAppliedIndex());
      closeNode();
      if (KEPT.isPresent()) {
        copyDatabases(folder, Files.createDirectories(KEPT.get()));
      }
    }
    chat = new PopulatedChat(start());
    node.nowMillis += node.chat.lastAppliedIndex();
  }

  private static void copyDatabases(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.list(from)) {
      for (Path file : files.filter(f -> f.getFileName().toString().contains(".db")).toList()) {
        Files.copy(file, to.resolve(file.getFileName()));
      }
    }
  }
}
