package dchat.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Ten people chat while one client creates rooms and accounts, posts, guesses passwords and opens
 * connections as fast as it can. Prints how long the people wait.
 */
@Tag("benchmark")
@Tag("processes")
@Timeout(300)
@Tag("extended")
@Tag("load")
class HostileClientTest {
  private static final boolean BENCHMARK = Boolean.getBoolean("dchat.benchmark");
  private static final List<String> ATTACKS =
      List.of("rooms", "lines", "accounts", "passwords", "streams");
  private static final int PEOPLE = 10;
  private static final int MESSAGES_EACH = BENCHMARK ? 40 : 4;
  private static final int STREAMS = BENCHMARK ? 5_000 : 300;
  private static final Duration PAUSE = Duration.ofMillis(BENCHMARK ? 500 : 0);

  /** The statuses that each kind of attack has received. */
  private final Map<String, Set<Integer>> statuses = new ConcurrentHashMap<>();

  /** By default, requests from loopback are exempt from limits. */
  @RegisterExtension
  final ProcessCluster cluster =
      new ProcessCluster(
          3,
          "dchat.http.limits.exempt.0=10.0.0.0/8",
          "dchat.http.limits.connections-per-address=" + (BENCHMARK ? 1024 : STREAMS / 3),
          // On a busy machine, the client would register too slowly to reach the usual limit.
          "dchat.accounts.limits.registrations.at-once=" + (BENCHMARK ? 20 : 2),
          "dchat.accounts.limits.registrations.then-every=" + (BENCHMARK ? "10s" : "1h"),
          "dchat.http.not-leader=forward");

  @Test
  void people_can_still_chat_and_the_tables_stay_small() throws Exception {
    cluster.startAll();
    URI leader = cluster.awaitLeader().uri("");
    AtomicBoolean over = new AtomicBoolean();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      print("without a hostile client", chat(threads, leader, MESSAGES_EACH / 4));
      List<Future<?>> attackers = new ArrayList<>();
      for (String attack : ATTACKS) {
        attackers.add(threads.submit(() -> attack(attack, leader, over)));
      }
      try {
        for (String attack : ATTACKS) {
          Await.until(
              "the attack with " + attack + " reaches a limit",
              Duration.ofSeconds(60),
              () -> statuses.getOrDefault(attack, Set.of()).contains(429));
        }
        print("beside a hostile client", chat(threads, leader, MESSAGES_EACH));
      } finally {
        over.set(true);
        System.out.println("the hostile client received " + statuses);
      }
      for (Future<?> attacker : attackers) {
        attacker.get(60, TimeUnit.SECONDS);
      }
    }
    HttpResponse<String> rooms =
        cluster
            .http()
            .send(
                HttpRequest.newBuilder(leader.resolve("/v1/rooms")).build(),
                BodyHandlers.ofString());
    assertThat(rooms.body().split("\"name\"")).hasSizeLessThan(1_010);
  }

  private static void print(String when, long[] waits) {
    System.out.printf(
        "%d messages %s: median %d ms, 99 %% within %d ms%n",
        waits.length, when, waits[waits.length / 2], waits[waits.length * 99 / 100]);
  }

  /** Returns how long all messages took in milliseconds, in ascending order. */
  private static long[] chat(ExecutorService threads, URI leader, int messages) throws Exception {
    List<Future<long[]>> people =
        IntStream.range(0, PEOPLE)
            .mapToObj(
                i -> threads.submit(() -> chat("person" + i, "127.0.0.1" + i, leader, messages)))
            .toList();
    List<long[]> waits = new ArrayList<>();
    for (Future<long[]> person : people) {
      waits.add(person.get(200, TimeUnit.SECONDS));
    }
    return waits.stream().flatMapToLong(Arrays::stream).sorted().toArray();
  }

  /** Posts a message twice a second, and returns how long each took in milliseconds. */
  private static long[] chat(String name, String address, URI leader, int messages) {
    long[] waits = new long[messages];
    try (HttpClient client = from(address)) {
      for (int i = 0; i < messages; i++) {
        long begun = System.nanoTime();
        String line = line(name);
        // On a busy machine, the cluster may elect another leader meanwhile.
        Await.until(
            name + "'s message " + i + " is accepted",
            Duration.ofSeconds(30),
            () -> isAccepted(client, leader, line));
        waits[i] = (System.nanoTime() - begun) / 1_000_000;
        long due = begun + PAUSE.toNanos();
        Await.until("the next message is due", Duration.ofSeconds(60), () -> isOver(due));
      }
    }
    return waits;
  }

  private static boolean isAccepted(HttpClient client, URI node, String line) {
    try {
      return post(client, node, "/chat", line) == 200;
    } catch (IOException e) {
      return false;
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private static boolean isOver(long nanos) {
    return System.nanoTime() - nanos >= 0;
  }

  private void attack(String kind, URI leader, AtomicBoolean over) {
    HttpClient client = from("127.0.0.66");
    for (int i = 0; !over.get(); i++) {
      try {
        attack(kind, client, leader, i);
      } catch (IOException e) {
        // Requests of this client may fail.
      } catch (InterruptedException e) {
        throw new AssertionError(e);
      }
    }
    // close() would wait for the end of all streams.
    client.shutdownNow();
  }

  private void record(String kind, int status) {
    statuses.computeIfAbsent(kind, unused -> ConcurrentHashMap.newKeySet()).add(status);
  }

  private void attack(String kind, HttpClient client, URI leader, int i)
      throws IOException, InterruptedException {
    String name = "mallory" + i;
    switch (kind) {
      case "rooms" ->
          record(
              kind,
              post(
                  client,
                  leader,
                  "/chat",
                  IntStream.range(0, 20)
                      .mapToObj(n -> room(name, name + "-" + n))
                      .collect(Collectors.joining(",", "[", "]"))));
      case "lines" -> record(kind, post(client, leader, "/chat", line(name)));
      case "accounts" -> record(kind, post(client, leader, "/v1/accounts", credentials(name)));
      case "passwords" ->
          record(
              kind,
              post(
                  client,
                  leader,
                  "/v1/session",
                  credentials("mallory0").replace("correct", "wrong")));
      default -> {
        if (i < STREAMS) {
          client
              .sendAsync(
                  HttpRequest.newBuilder(leader.resolve("/v1/events")).build(),
                  BodyHandlers.ofInputStream())
              .thenAccept(answer -> record(kind, answer.statusCode()));
        } else {
          Await.pause();
        }
      }
    }
  }

  private static HttpClient from(String address) {
    try {
      return HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .localAddress(InetAddress.getByName(address))
          .connectTimeout(Duration.ofSeconds(10))
          .build();
    } catch (UnknownHostException e) {
      throw new AssertionError(e);
    }
  }

  private static int post(HttpClient client, URI node, String path, String body)
      throws IOException, InterruptedException {
    return client
        .send(
            HttpRequest.newBuilder(node.resolve(path))
                .timeout(Duration.ofSeconds(30))
                .POST(BodyPublishers.ofString(body))
                .build(),
            BodyHandlers.discarding())
        .statusCode();
  }

  private static String line(String name) {
    return "{\"type\":\"chat\",\"user\":\"%s\",\"text\":\"hello\",\"room\":\"general\",\"id\":\"%s\"}"
        .formatted(name, UUID.randomUUID());
  }

  private static String room(String name, String room) {
    return "{\"type\":\"room_add\",\"user\":\"%s\",\"room\":\"%s\",\"id\":\"%s\"}"
        .formatted(name, room, UUID.randomUUID());
  }

  private static String credentials(String name) {
    return "{\"name\":\"%s\",\"password\":\"correct horse %s\"}".formatted(name, name);
  }
}
