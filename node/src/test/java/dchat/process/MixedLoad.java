package dchat.process;

import java.net.URI;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;

/**
 * People who do a bit of everything, at any node and without repeating a request. The requests
 * carry no keys, and many are refused because an earlier one was lost or is undone.
 */
final class MixedLoad implements AutoCloseable {

  private static final List<String> NAMES = List.of("ann", "bob", "cy");
  private static final Duration MAX_PAUSE = Duration.ofMillis(300);

  /** A method, a path and a body on each line. The placeholders are replaced at random. */
  private static final List<String> ACTIONS =
      """
      PUT /v1/rooms/ROOM
      PUT /v1/rooms/ROOM {"private":true}
      DELETE /v1/rooms/ROOM
      POST /v1/rooms/ROOM/restore
      PUT /v1/rooms/ROOM/members/NAME
      DELETE /v1/rooms/ROOM/members/NAME
      PUT /v1/rooms/ROOM/topic {"topic":"NEW"}
      PUT /v1/rooms/ROOM/messages/NEW {"text":"grüße 😀 @NAME"}
      PUT /v1/rooms/general/messages/NEW {"text":"NEW"}
      PUT /v1/rooms/general/messages/NEW {"text":"a reply","replyTo":"OLD"}
      PATCH /v1/rooms/general/messages/OLD {"text":"edited NEW"}
      DELETE /v1/rooms/general/messages/OLD
      PUT /v1/rooms/general/messages/OLD/reactions/%F0%9F%91%8D
      PUT /v1/rooms/general/messages/OLD/pin
      PUT /v1/dms/NAME/messages/NEW {"text":"hello"}
      PUT /v1/dms/ann/messages/NEW {"text":"hello"}
      PATCH /v1/dms/ann/messages/OLD {"text":"edited"}
      PUT /v1/files/NEW?name=a.txt&size=SIZE CONTENT
      PUT /v1/rooms/general/messages/NEW {"files":["OLD"]}
      PUT /v1/reports/NEW {"room":"general","message":"OLD","reason":"spam"}
      POST /v1/invitations {"uses":1,"expires":"1d"}
      POST HOOK {"attachments":[{"title":"[FIRING:1] NEW","color":"danger"}]}
      """
          .lines()
          .toList();

  private final List<NodeProcess> nodes;
  private final Map<String, Integer> accepted = new ConcurrentHashMap<>();
  private final List<Thread> threads = new ArrayList<>();
  private volatile boolean stopped;

  MixedLoad(ProcessCluster cluster, long seed) {
    nodes = cluster.nodes();
    NodeProcess first = nodes.getFirst();
    List<ApiClient> people =
        NAMES.stream().map(name -> ApiClient.registered(cluster.http(), first, name)).toList();
    String hook =
        URI.create(
                people
                    .getFirst()
                    .json(first, "POST", "/v1/hooks", "{\"name\":\"alerts\",\"room\":\"general\"}")
                    .required("url")
                    .asText())
            .getPath();
    for (int i = 0; i < people.size(); i++) {
      ApiClient person = people.get(i);
      String name = NAMES.get(i);
      var random = new Random(seed + i);
      threads.add(Thread.ofPlatform().daemon().start(() -> act(person, name, hook, random)));
    }
  }

  private void act(ApiClient person, String name, String hook, Random random) {
    for (int count = 0; !stopped; count++) {
      String action = ACTIONS.get(random.nextInt(ACTIONS.size()));
      int size = 1 + random.nextInt(random.nextInt(20) == 0 ? 300_000 : 3_000);
      String[] request =
          action
              .replace("ROOM", "room" + random.nextInt(6))
              .replace("NAME", NAMES.get(random.nextInt(NAMES.size())))
              .replace("NEW", name + count)
              .replace("OLD", name + (count - 1 - random.nextInt(10)))
              .replace("SIZE", Integer.toString(size))
              .replace("CONTENT", "x".repeat(size))
              .replace("HOOK", hook)
              .split(" ", 3);
      Optional<HttpResponse<String>> answer =
          person.attempt(
              nodes.get(random.nextInt(nodes.size())),
              request[0],
              request[1],
              request.length > 2 ? request[2] : "");
      if (answer.filter(found -> found.statusCode() < 300).isPresent()) {
        accepted.merge(action, 1, Integer::sum);
      }
      LockSupport.parkNanos(random.nextLong(MAX_PAUSE.toNanos()));
    }
  }

  /** Returns how often each action was accepted. */
  Map<String, Integer> accepted() {
    Map<String, Integer> counts = new TreeMap<>();
    ACTIONS.forEach(action -> counts.put(action, accepted.getOrDefault(action, 0)));
    return counts;
  }

  /** Returns when the last request has been answered. */
  void stop() throws InterruptedException {
    stopped = true;
    for (Thread thread : threads) {
      thread.join();
    }
  }

  @Override
  public void close() {
    stopped = true;
  }
}
