package dchat.client.browser;

import static dchat.client.browser.DemoInBrowser.PASSWORD;
import static dchat.client.browser.DemoInBrowser.TIMEOUT;
import static dchat.client.fake.Eventually.eventually;
import static dchat.client.fake.Eventually.found;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.client.demo.DemoNode;
import dchat.client.fake.RealNodes;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.text.Normalizer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Three nodes with an invented company: 60 people, and 45 rooms with some history. */
final class Company implements AutoCloseable {
  static final String OWNER = "olivia.berg";
  static final String SUPPORT = "maya.chen";
  static final String ON_CALL = "omar.haddad";
  static final String GENERAL = "/v1/rooms/general/messages";
  static final Duration PAGING_INTERVAL = Duration.ofSeconds(10);

  private static final List<String> NAMES =
      List.of(
          """
          Olivia Berg, Maya Chen, Omar Haddad, Priya Nair, Jonas Müller, Anna Schmidt, Anna Kowalska,
          Luis García, Fatima Zahra, Tom Becker, Sofia Rossi, Kenji Tanaka, Emma Dubois, Noah Fischer,
          Ingrid Larsen, David Cohen, Chloé Martin, Ravi Patel, Hannah Weber, Mateo Silva, Aisha Bello,
          Peter Novak, Lena Hoffmann, Sam Taylor, Yuki Mori, Carlos Ortega, Nina Petrova, Ben Walker,
          Zoe Adams, Ali Demir, Clara Jensen, Felix Braun, Grace Okafor, Hugo Lefevre, Isabel Costa,
          Jan de Vries, Katja Lind, Leo Marino, Mia Wagner, Nils Holm, Olga Ivanova, Paul Richter,
          Quinn Murphy, Rosa Alvarez, Stefan Huber, Tara Singh, Umar Farouk, Vera Klein, Will Turner,
          Xenia Papas, Yusuf Kaya, Zara Khan, Alex Kim, Alex Morgan, Bea Santos, Chris Evans, Dana Levi,
          Erik Nilsson, Freya Scott, Gabor Toth\
          """
              .split(",\\s"));

  /** A star marks a private room. */
  private static final List<String> ROOMS =
      List.of(
          """
          general announcements help-it people-ops office-berlin office-lisbon leadership* hiring*
          finance* legal* engineering backend frontend mobile data qa code-review releases architecture
          proj-checkout proj-search proj-migration-2025 proj-billing-v2 security* ops incidents infra
          databases on-call inc-2026-11-payment-outage product design support sales marketing
          customer-feedback customer-acme* deal-northwind* docs random lunch pets running books alerts\
          """
              .split("\\s"));

  private static final List<String> HISTORY =
      List.of(
          "Is anybody touching db-3 right now?",
          "Not me. I think that comes from the importer, let me check.",
          "Restarted the mail worker, memory is back to normal.",
          "Maintenance of the gateway on Thursday, 22:00 to 23:00.",
          "Who takes my on-call shift on Friday?",
          "I can do it.");

  /** Sixty people register at once. */
  private static final String[] OPTIONS = {
    "-Xmx256m", "-Ddchat.accounts.limits.registrations.at-once=100"
  };

  private static final int SIZE = 3;

  final JsonClient http = new JsonClient();
  private final List<DemoNode> nodes = new ArrayList<>();
  private final Map<String, String> tokens = new HashMap<>();

  /** Starts no node yet. */
  Company(Path folder) throws IOException {
    this(folder, RealNodes.NO_STRAY_ELECTIONS);
  }

  /** The same with other options for the nodes' JVMs. */
  Company(Path folder, List<String> options) throws IOException {
    int port = NamedChat.freePorts();
    String peers =
        IntStream.range(0, SIZE)
            .mapToObj(i -> "node" + i + "=127.0.0.1:" + (port + SIZE + i))
            .collect(Collectors.joining(","));
    for (int i = 0; i < SIZE; i++) {
      String id = "node" + i;
      List<String> command = NamedChat.java(OPTIONS);
      command.addAll(1, options);
      command.add(1, "-Ddchat.presence.port=" + (port + 2 * SIZE + i));
      command.addAll(List.of("--id", id, "--peers", peers));
      command.addAll(List.of("--http-port", "" + (port + i)));
      command.addAll(List.of("--raft-port", "" + (port + SIZE + i)));
      command.addAll(List.of("--data", folder.resolve(id).toString()));
      URI url = URI.create("http://127.0.0.1:" + (port + i));
      nodes.add(new DemoNode(id, url, command, folder.resolve(id + ".log"), words -> {}));
    }
  }

  void start() throws IOException {
    for (DemoNode node : nodes) {
      node.start();
    }
  }

  /** Registers everybody, and imports the rooms, so that their messages are old and read. */
  void fill() {
    register(NAMES);
    ROOMS.forEach(room -> importRoom(room.replace("*", ""), room.endsWith("*")));
  }

  /** Registers only three people. Omar is paged every ten seconds, and Maya is his backup. */
  void setUpPaging() {
    register(NAMES.subList(0, 3));
    send("PUT", "/v1/groups/oncall", OWNER, Map.of("members", List.of(ON_CALL)));
    send("PUT", "/v1/groups/backup", OWNER, Map.of("members", List.of(SUPPORT)));
    Map<String, Object> paging = Map.of("every", PAGING_INTERVAL.toSeconds(), "then", "backup");
    send("PUT", "/v1/groups/oncall/paging", OWNER, paging);
  }

  /** Returns the rounds that a node has in the thread of this message of {@code general}. */
  List<JsonNode> rounds(URI node, JsonNode root) {
    return get(node, GENERAL + "/" + root.required("id").asText() + "/replies", OWNER)
        .path("messages")
        .valueStream()
        .filter(reply -> reply.path("round").asBoolean())
        .toList();
  }

  /** Waits for a waiting page, and returns the message that has started it. */
  JsonNode awaitPage() {
    return found(
            TIMEOUT,
            () -> get(working(), "/v1/pages", OWNER).path("pages").valueStream().findFirst())
        .required("message");
  }

  /** Returns the log's time of a message. */
  static Instant timeOf(JsonNode message) {
    return Instant.parse(message.required("at").asText());
  }

  /** Returns at this time. Only for placing a fault, never for awaiting a result. */
  static void waitUntil(Instant time) {
    while (Instant.now().isBefore(time)) {
      LockSupport.parkUntil(time.toEpochMilli() + 1);
    }
  }

  private void register(List<String> names) {
    awaitReady();
    for (String name : names) {
      Map<String, String> person =
          Map.of("name", account(name), "displayName", name, "password", PASSWORD);
      send("POST", "/v1/accounts", "", person);
    }
    for (String name : List.of(OWNER, SUPPORT, ON_CALL)) {
      JsonNode session =
          send("POST", "/v1/session", "", Map.of("name", name, "password", PASSWORD));
      tokens.put(name, session.required("token").asText());
    }
  }

  private static String account(String name) {
    return Normalizer.normalize(name, Normalizer.Form.NFKD)
        .replaceAll("\\p{M}", "")
        .replace(' ', '.')
        .toLowerCase(Locale.ROOT);
  }

  private void importRoom(String room, boolean isPrivate) {
    var random = new Random(room.hashCode());
    long at = System.currentTimeMillis() - Duration.ofDays(3).toMillis();
    List<String> writers = new ArrayList<>(List.of(OWNER));
    List<Map<String, Object>> messages = new ArrayList<>();
    for (String text : HISTORY) {
      String writer = account(NAMES.get(random.nextInt(tokens.size(), NAMES.size())));
      writers.add(writer);
      at += Duration.ofMinutes(random.nextInt(1, 90)).toMillis();
      String id = room + "-" + messages.size();
      messages.add(Map.of("id", id, "user", writer, "account", writer, "text", text, "at", at));
    }
    String path = "/v1/imports/" + room;
    send("PUT", path, OWNER, Map.of("room", room, "topic", "All about " + room.replace('-', ' ')));
    send("POST", path + "/messages", OWNER, Map.of("messages", messages));
    List<String> members = writers.stream().distinct().toList();
    send("POST", path + "/end", OWNER, isPrivate ? Map.of("members", members) : Map.of());
  }

  /** Adds a webhook, and returns its URL at each node. */
  List<URI> addWebhook(String name, String room) {
    JsonNode made = send("POST", "/v1/hooks", OWNER, Map.of("name", name, "room", room));
    String path = URI.create(made.required("url").asText()).getPath();
    return urls().stream().map(node -> node.resolve(path)).toList();
  }

  JsonNode send(String method, String path, String user, Object body) {
    return http.send(method, working().resolve(path), tokens.getOrDefault(user, ""), body);
  }

  /** Reads from one node, as {@link #OWNER}, {@link #SUPPORT} or {@link #ON_CALL}. */
  JsonNode get(URI node, String path, String user) {
    return http.get(node.resolve(path), tokens.get(user));
  }

  List<URI> urls() {
    return nodes.stream().map(DemoNode::url).toList();
  }

  /** Returns a node that wasn't killed last, and so isn't starting. */
  URI working() {
    return nodes.getFirst().url();
  }

  /** Kills the leader, and returns it. */
  DemoNode killLeader() throws InterruptedException {
    return kill(leader());
  }

  DemoNode kill(DemoNode node) throws InterruptedException {
    node.kill();
    nodes.remove(node);
    nodes.add(node);
    return node;
  }

  DemoNode leader() {
    return found(
        TIMEOUT,
        () -> {
          String id = get(working(), "/v1/cluster", OWNER).path("leader").asText();
          return nodes.stream().filter(node -> node.id().equals(id)).findAny();
        });
  }

  /** Waits until all nodes work, and answer pages that come from each other. */
  void awaitReady() {
    for (URI node : urls()) {
      http.text(node.resolve("/ready"));
      eventually(
          TIMEOUT,
          () ->
              assertThat(http.get(node.resolve("/v1/cluster"), "").path("members"))
                  .hasSize(SIZE)
                  .allMatch(member -> member.hasNonNull("http")));
    }
  }

  @Override
  public void close() {
    http.close();
    try {
      for (DemoNode node : nodes) {
        node.kill();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
