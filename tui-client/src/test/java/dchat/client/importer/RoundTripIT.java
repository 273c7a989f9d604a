package dchat.client.importer;

import static dchat.client.fake.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dchat.client.api.common.Session;
import dchat.client.demo.DemoCluster;
import dchat.client.demo.LocalNodes;
import dchat.client.fake.Cli;
import dchat.client.fake.PatientClient;
import dchat.client.fake.RealNodes;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Takes a random chat through a backup, an export and an import into a new cluster, and compares
 * what each person can read. {@code -Ddchat.export.seed=2} tries another chat.
 */
@Timeout(600)
@Tag("extended")
@Tag("upgrades")
class RoundTripIT {
  private static final int SEED = Integer.getInteger("dchat.export.seed", 1);
  private static final int STEPS = 400;
  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String PASSWORD = "correct horse";
  private static final String ADMINISTRATOR = "administrator";
  private static final String GUEST = "guest";

  /** Is never admitted to a room, and so shows which messages are for members only. */
  private static final String OUTSIDER = "zed";

  /** Deletes his account before the backup. */
  private static final String LEAVER = "leo";

  private static final List<String> PEOPLE =
      List.of("ann", "Bob", "c.d", "dan", "eve", "fay", "gil", "hal", OUTSIDER);
  private static final List<String> WRITERS = List.of("ann", "Bob", "c.d", LEAVER);
  private static final List<String> ROOMS = List.of("ops", "Q1.plans", "x", "town-square", "gone");
  private static final List<String> TEXTS =
      List.of("%s", "%s :tada: `:x:`", "\n%s\n\tb ", "%s Grüße 🎉 \"so\"\\", "=%s()");
  private static final List<String> FILES =
      List.of("a.txt", "20°.log", ".DS_Store", "import.jsonl", "channels.json", "..é");
  private static final List<String> EMOJI = List.of("👍", "👍🏽", "❤️", "🧑‍💻", "🇩🇪");

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Random random = new Random(SEED);

  /** Messages with the path under which their authors find them. */
  private record Posted(String author, String place, String id) {}

  private final List<Posted> posted = new ArrayList<>();

  @TempDir Path folder;

  @Test
  void everybody_reads_the_same_messages_threads_and_files_and_nobody_more() throws Exception {
    try (http;
        Chat old = new Chat("old");
        Chat fresh = new Chat("new")) {
      old.open();
      fresh.open();
      fill(old);
      for (Chat chat : List.of(old, fresh)) {
        chat.ok(ADMINISTRATOR, "PATCH", "/v1/policy", Map.of("guests", "deny"));
      }

      Path zip = export(old);
      assertThat(importAsAnn(fresh, zip)).doesNotContain("Also left out");

      for (String person : PEOPLE) {
        Map<String, List<String>> before = old.readBy(person);
        Map<String, List<String>> after = fresh.readBy(person);
        assertThat(missing(before, after))
            .as(() -> person + " now has " + missing(after, before))
            .isEmpty();
        assertThat(after).as(person).isEqualTo(before);
      }
      assertThat(old.readBy("ann").toString())
          .contains("members only", "in thread", "also in room", "quotes", "pinned", "edited")
          .contains("archived", "without account", "👍🏽", "20°.log", ".DS_Store");
      assertThat(importAsAnn(fresh, zip)).contains("Imported 0 messages.");
    }
  }

  /** Keeps a failure's message short. */
  private static List<?> missing(Map<String, ?> these, Map<String, ?> in) {
    return these.entrySet().stream().filter(one -> !in.entrySet().contains(one)).limit(6).toList();
  }

  private <T> T any(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }

  private void fill(Chat chat) throws Exception {
    chat.register(LEAVER);
    for (String room : ROOMS) {
      chat.ok("ann", "PUT", "/v1/rooms/" + room, Map.of("private", room.equals("town-square")));
    }
    for (int step = 0; step < STEPS; step++) {
      String room = "/v1/rooms/" + any(ROOMS);
      // The cluster refuses some of these, for example a message in a room that is private now.
      switch (posted.isEmpty() ? -1 : random.nextInt(20)) {
        case 0 -> chat.send("ann", "PATCH", room, Map.of("private", random.nextBoolean()));
        case 1 ->
            chat.send(
                "ann", any(List.of("PUT", "PUT", "DELETE")), room + "/members/" + any(WRITERS), "");
        case 2, 3, 4, 5, 6 -> change(chat, any(posted), "changed" + step);
        default -> post(chat, "m" + step, room);
      }
    }
    chat.ok("ann", "PUT", "/v1/rooms/ops/topic", Map.of("topic", ":tada: " + "t".repeat(249)));
    chat.ok("ann", "PATCH", "/v1/rooms/x", Map.of("archived", true));
    chat.ok("ann", "DELETE", "/v1/rooms/gone", "");
    chat.ok(LEAVER, "DELETE", "/v1/accounts/me", Map.of("password", PASSWORD));
  }

  private void post(Chat chat, String id, String room) throws Exception {
    Map<String, Object> body = new HashMap<>(Map.of("text", any(TEXTS).formatted(id)));
    String author = any(WRITERS);
    String place = room;
    switch (posted.isEmpty() ? -1 : random.nextInt(12)) {
      case 0 -> place = "/v1/dms/" + any(random.nextBoolean() ? WRITERS : PEOPLE);
      case 1 -> {
        author = "ann";
        place = "/v1/dms/" + String.join(",", PEOPLE.subList(1, any(List.of(3, 8, 9))));
      }
      case 2 -> {
        author = GUEST;
        body.put("user", "visitor");
      }
      case 3, 4, 5, 6, 7 -> {
        Posted earlier = any(posted.subList(Math.max(0, posted.size() - 40), posted.size()));
        place = earlier.place();
        author = place.startsWith("/v1/dms") ? earlier.author() : author;
        body.putAll(
            random.nextInt(4) == 0
                ? Map.of("replyTo", earlier.id())
                : Map.of("thread", earlier.id(), "alsoInRoom", random.nextInt(4) == 0));
      }
      default -> {}
    }
    if (!author.equals(GUEST) && random.nextInt(6) == 0) {
      String name = URLEncoder.encode(any(FILES), UTF_8);
      chat.ok(
          author, "PUT", "/v1/files/" + id + "?name=" + name, id.repeat(any(List.of(1, 9_999))));
      body.put("files", List.of(id));
    }
    if (chat.send(author, "PUT", place + "/messages/" + id, body).statusCode() < 300
        && !author.equals(GUEST)) {
      posted.add(new Posted(author, place, id));
    }
  }

  private void change(Chat chat, Posted message, String text) throws Exception {
    String path = message.place() + "/messages/" + message.id();
    switch (random.nextInt(5)) {
      case 0 -> chat.send(message.author(), "PATCH", path, Map.of("text", text));
      case 1 -> chat.send(message.author(), "DELETE", path, "");
      case 2 -> chat.send(message.author(), "PUT", path + "/pin", "");
      default ->
          chat.send(
              any(WRITERS), "PUT", path + "/reactions/" + URLEncoder.encode(any(EMOJI), UTF_8), "");
    }
  }

  /** Retries on 503 and 504 with the same idempotency key. */
  private <T> HttpResponse<T> exchange(HttpRequest.Builder builder, BodyHandler<T> handler) {
    HttpRequest request = builder.header("Idempotency-Key", UUID.randomUUID().toString()).build();
    var answer = new AtomicReference<HttpResponse<T>>();
    eventually(
        TIMEOUT,
        () -> {
          answer.set(http.send(request, handler));
          assertThat(answer.get().statusCode())
              .as("%s: %s", request, answer.get().body())
              .isNotIn(503, 504);
        });
    return answer.get();
  }

  private Path export(Chat chat) throws Exception {
    Path backup = folder.resolve("chat.backup");
    var request = chat.request(ADMINISTRATOR, "/v1/cluster/backup?consistency=linearizable");
    Files.write(backup, exchange(request, BodyHandlers.ofByteArray()).body());
    Path zip = folder.resolve("chat.zip");
    Path jar = LocalNodes.nodeJar(Path.of(".."));
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    run(
        List.of(
            java,
            "-XX:TieredStopAtLevel=1",
            "-jar",
            jar.toString(),
            "export",
            backup.toString(),
            zip.toString()));
    return zip;
  }

  /** Files need an account, and the client finds its session through the environment. */
  private String importAsAnn(Chat chat, Path zip) throws Exception {
    String node = chat.cluster.urls().getFirst().toString();
    Session ann = chat.sessions.get("ann");
    JSON.writeValue(
        Files.createDirectories(folder.resolve("state/dchat/sessions"))
            .resolve("ann.json")
            .toFile(),
        Map.of("chat", ann.chat().orElseThrow(), "token", ann.token(), "nodes", List.of(node)));
    List<String> command =
        new ArrayList<>(
            Cli.command("import", "--dry-run", "--name", "ann", "--node", node, zip.toString()));
    Pattern.compile("--confirm-list=\\w+")
        .matcher(run(command))
        .results()
        .forEach(option -> command.add(option.group()));
    command.set(command.indexOf("--dry-run"), "--yes");
    return run(command);
  }

  private String run(List<String> command) throws Exception {
    var builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().keySet().removeIf(name -> name.startsWith("DCHAT_"));
    builder.environment().put("XDG_STATE_HOME", folder.resolve("state").toString());
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output;
  }

  /** One node, in which everybody is signed in. */
  private final class Chat implements AutoCloseable {
    private final Path data;
    private final DemoCluster cluster;
    private final Map<String, Session> sessions = new HashMap<>();
    private final Map<String, String> tokens = new HashMap<>();

    Chat(String name) throws IOException {
      data = Files.createDirectory(folder.resolve(name));
      cluster = RealNodes.prepare(1, data, Optional.empty());
      cluster.start();
    }

    void open() throws Exception {
      try (var client = PatientClient.of(cluster.urls())) {
        eventually(TIMEOUT, () -> assertThat(cluster.urls()).allMatch(client::isReady));
      }
      tokens.put(ADMINISTRATOR, Files.readString(data.resolve("node0/admin-token")).strip());
      PEOPLE.forEach(this::register);
      ok(ADMINISTRATOR, "PUT", "/v1/accounts/ann/role", Map.of("role", "owner"));
    }

    void register(String name) {
      try (var client = PatientClient.of(cluster.urls())) {
        client
            .accounts(TIMEOUT)
            .register(name, PASSWORD, "register-" + name)
            .answer()
            .orElseThrow();
        Session session =
            client.accounts(TIMEOUT).signIn(name, PASSWORD, false, name).answer().orElseThrow();
        sessions.put(name, session);
        tokens.put(name, session.token());
      }
    }

    HttpRequest.Builder request(String person, String path) {
      var request = HttpRequest.newBuilder(cluster.urls().getFirst().resolve(path));
      return person.equals(GUEST)
          ? request
          : request.header("Authorization", "Bearer " + tokens.get(person));
    }

    HttpResponse<String> send(String person, String method, String path, Object body)
        throws Exception {
      String text = body instanceof String plain ? plain : JSON.writeValueAsString(body);
      HttpResponse<String> answer =
          exchange(
              request(person, path).method(method, BodyPublishers.ofString(text)),
              BodyHandlers.ofString());
      assertThat(answer.statusCode()).as(answer.body()).isLessThan(429);
      return answer;
    }

    String ok(String person, String method, String path, Object body) throws Exception {
      HttpResponse<String> answer = send(person, method, path, body);
      assertThat(answer.statusCode()).as("%s: %s", path, answer.body()).isLessThan(300);
      return answer.body();
    }

    JsonNode get(String person, String path) throws Exception {
      return JSON.readTree(ok(person, "GET", path, ""));
    }

    /** Returns the descriptions of all rooms and messages that a person can read. */
    Map<String, List<String>> readBy(String person) throws Exception {
      Map<String, List<String>> seen = new TreeMap<>();
      List<JsonNode> rooms = new ArrayList<>();
      get(person, "/v1/rooms").path("rooms").forEach(rooms::add);
      get(person, "/v1/rooms?archived=true").path("rooms").forEach(rooms::add);
      for (JsonNode room : rooms) {
        String name = room.path("name").asText();
        if (name.startsWith("group-")) {
          read(person, "/v1/rooms/" + name, "direct", seen);
          continue;
        }
        read(person, "/v1/rooms/" + name, name.replace("-private", ""), seen);
        if (!name.endsWith("-private")) {
          String kind = room.path("private").asBoolean() ? "private" : "public";
          String state = room.path("archived").asBoolean() ? "archived" : "active";
          seen.put("room " + name, List.of(kind, state, room.path("topic").asText()));
        }
      }
      for (JsonNode direct : get(person, "/v1/dms").path("dms")) {
        String partner = direct.path("user").asText();
        // Each cluster may warn its owner at any time, for example that the disk is nearly full.
        if (!partner.startsWith("dchat")) {
          read(person, "/v1/dms/" + partner, "direct", seen);
        }
      }
      return seen;
    }

    private List<JsonNode> messages(String person, String path) throws Exception {
      JsonNode page = JSON.readTree(send(person, "GET", path + "/messages?limit=200", "").body());
      assertThat(page.path("more").asBoolean()).isFalse();
      return page.path("messages").valueStream().filter(one -> !one.has("deleted")).toList();
    }

    /** Threads and quotes end where a room's private period begins. So does their order. */
    private void read(String person, String path, String place, Map<String, List<String>> seen)
        throws Exception {
      List<JsonNode> forAll = place.equals("direct") ? List.of() : messages(OUTSIDER, path);
      List<String> publicIds = forAll.stream().map(one -> one.path("id").asText()).toList();
      Map<String, String> texts = new HashMap<>();
      for (JsonNode message : messages(person, path)) {
        String id = message.path("id").asText();
        String text = message.path("text").asText();
        String part = place + (publicIds.contains(id) ? "" : ", members only");
        texts.put(part + " " + id, text);
        String root =
            texts.computeIfAbsent(part + " root " + message.path("thread").asText(id), key -> text);
        List<String> facts = new ArrayList<>(List.of(part));
        facts.add(author(message));
        facts.add("after " + Optional.ofNullable(texts.put(part + " last", text)).orElse(""));
        if (!root.equals(text)) {
          facts.add("in thread " + root + (message.has("alsoInRoom") ? ", also in room" : ""));
        }
        Optional.ofNullable(texts.get(part + " " + message.path("replyTo").asText()))
            .ifPresent(quoted -> facts.add("quotes " + quoted));
        facts.addAll(details(person, message));
        assertThat(seen.put(text, facts)).as(text).isNull();
      }
    }

    private List<String> details(String person, JsonNode message) throws Exception {
      List<String> facts = new ArrayList<>();
      facts.add(message.has("pinned") ? "pinned" : "");
      facts.add(message.has("editedAt") ? "edited" : "");
      message.path("reactions").properties().stream()
          .map(reaction -> reaction.getKey() + " " + sorted(reaction.getValue()))
          .sorted()
          .forEach(facts::add);
      for (JsonNode file : message.path("files")) {
        String content = ok(person, "GET", "/v1/files/" + file.path("id").asText(), "");
        facts.add(file.path("name").asText() + " " + content.length() + " " + content.hashCode());
      }
      return facts;
    }

    @Override
    public void close() {
      cluster.close();
    }
  }

  /** Direct messages don't say whether their sender still has an account. */
  private static String author(JsonNode message) {
    String name = message.path(message.has("from") ? "from" : "user").asText();
    boolean hasAccount =
        message.has("from")
            ? !List.of(LEAVER, LEAVER + "-deleted-imported").contains(name)
            : message.has("member");
    return hasAccount ? name : "without account";
  }

  private static String sorted(JsonNode names) {
    return names.valueStream().map(JsonNode::asText).sorted().collect(Collectors.joining(","));
  }
}
