package dchat.client.fake;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import dchat.client.api.files.SharedFile;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.MessageDetails;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/** One HTTP server of a {@link FakeCluster}. */
public final class FakeNode implements AutoCloseable {
  /** How a node responds to {@code POST /chat}. */
  public sealed interface Behavior {
    record Leader() implements Behavior {}

    record Follower(FakeNode leader) implements Behavior {}

    record Electing() implements Behavior {}

    record RedirectsTo(String location) implements Behavior {}

    /** Redirects, or forwards the command if the client asks for that. */
    record RedirectsOrForwards(String location) implements Behavior {}

    /** Commits, but reports an unknown outcome. */
    record LosesOutcome() implements Behavior {}

    /** Doesn't commit, and reports an unknown outcome. */
    record LosesCommand() implements Behavior {}

    /** Commits, but never responds. */
    record NeverResponds() implements Behavior {}

    record Overloaded(int retryAfterSeconds) implements Behavior {}

    record Refuses(int status, String code, String detail) implements Behavior {}

    /** Commits messages with at most this many characters. */
    record LimitsText(int longest) implements Behavior {}

    /** Another program at the node's address. */
    record OtherProgram(int status) implements Behavior {}
  }

  /** A request that the node received. */
  public record Request(String method, String path, String body, String prefer) {}

  private static final ObjectMapper MAPPER = new ObjectMapper();

  private final FakeCluster cluster;
  private final String id;
  private final HttpServer server;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final List<Request> requests = new CopyOnWriteArrayList<>();
  private final ConcurrentHashMap<Integer, Integer> answers = new ConcurrentHashMap<>();
  private final List<String> authorizations = new CopyOnWriteArrayList<>();
  private final List<String> resumedAfter = new CopyOnWriteArrayList<>();
  private final Set<HttpExchange> streams = ConcurrentHashMap.newKeySet();
  private final CountDownLatch stopped = new CountDownLatch(1);
  private volatile Behavior behavior = new Behavior.Electing();
  private volatile String lastAuthorization = "";
  private volatile boolean silent;
  private volatile Optional<Long> spreadMillis = Optional.empty();
  private volatile String heartbeatId = "";
  private volatile boolean cutsFiles;
  private volatile boolean damagesFiles;
  private volatile Optional<String> requiredToken = Optional.empty();
  private volatile Optional<String> refusedToken = Optional.empty();
  private final List<String> streamTokens = new CopyOnWriteArrayList<>();
  private final AtomicInteger refusalsLeft = new AtomicInteger();
  private final AtomicInteger fullFor = new AtomicInteger();
  private volatile String nameInSessions = "ann";
  private volatile Optional<Path> adminTokenFile = Optional.empty();
  private volatile Optional<ClosedPort> closedPort = Optional.empty();

  FakeNode(FakeCluster cluster, String id) {
    this.cluster = cluster;
    this.id = id;
    try {
      server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    server.setExecutor(threads);
    server.createContext("/chat", ifRoom(this::chat));
    server.createContext("/v1/cluster", this::status);
    server.createContext("/v1/events", ifRoom(this::events));
    server.createContext("/v1/session", ifRoom(this::signIn));
    server.createContext("/messages", this::messages);
    server.createContext("/v1/search", ifRoom(this::search));
    server.createContext("/v1/files", e -> problem(e, 404, "not-found", "No usage is known."));
    server.createContext("/v1/files/", ifRoom(this::file));
    server.createContext("/v1/rooms", this::room);
    server.createContext("/v1/cluster/backup", ifRoom(onceCaughtUp(this::backup)));
    server.createContext("/v1/cluster/backup/stored", e -> answer(e, 200, "{\"index\":1}"));
    server.createContext("/v1/cluster/members", this::change);
    server.createContext("/ready", onceCaughtUp(e -> answer(e, 200, "OK")));
    server.start();
  }

  public String id() {
    return id;
  }

  public URI url() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  public void setBehavior(Behavior next) {
    behavior = next;
  }

  /** Answers this many readiness probes or backup requests with 503. */
  public void catchUpAfter(int requests) {
    refusalsLeft.set(requests);
  }

  private HttpHandler onceCaughtUp(HttpHandler handler) {
    return exchange -> {
      if (refusalsLeft.getAndDecrement() > 0) {
        problem(exchange, 503, "not-ready", "The node is catching up.");
      } else {
        handler.handle(exchange);
      }
    };
  }

  /** Answers this many messages, streams, sign-ins, searches and transfers as a full node does. */
  public void becomeFull(int requests) {
    fullFor.set(requests);
  }

  private HttpHandler ifRoom(HttpHandler handler) {
    return exchange -> {
      if (fullFor.getAndDecrement() > 0) {
        exchange.getRequestBody().readAllBytes();
        exchange.getResponseHeaders().add("Retry-After", "1");
        exchange.getResponseHeaders().add("Connection", "close");
        problem(exchange, 503, "overloaded", "This node is full.");
      } else {
        handler.handle(exchange);
      }
    };
  }

  /** Signs every user in under this name from now on. */
  public void signInAs(String name) {
    nameInSessions = name;
  }

  /** Requires this token for reading from now on. */
  public void requireToken(String token) {
    requiredToken = Optional.of(token);
  }

  /** Refuses this token, as after the end of its session. Guests can still read. */
  public void refuseToken(String token) {
    refusedToken = Optional.of(token);
  }

  /** Requires the admin token in this file for changes and backups from now on. */
  public void requireAdminToken(Path file) {
    adminTokenFile = Optional.of(file);
  }

  /**
   * Responds to requests below this path, and records them. Each request gets the next answer, and
   * the last one is repeated.
   */
  public void respond(String path, String... answers) {
    Queue<String> rest = new ConcurrentLinkedQueue<>(List.of(answers));
    forget(path);
    server.createContext(
        path,
        exchange -> {
          record(exchange);
          answer(exchange, 200, rest.size() > 1 ? rest.remove() : rest.element());
        });
  }

  private void forget(String path) {
    try {
      server.removeContext(path);
    } catch (IllegalArgumentException e) {
      // The node had no answer there.
    }
  }

  /** Refuses requests below this path with status 401, and records them. */
  public void refuse(String path, String code, String detail) {
    forget(path);
    server.createContext(
        path,
        exchange -> {
          record(exchange);
          problem(exchange, 401, code, detail);
        });
  }

  /** Requires the admin token for requests below this path, and then refuses them with 409. */
  public void conflictForAdministrator(String path, String detail) {
    server.createContext(
        path,
        exchange -> {
          if (!refusesAdministrator(exchange)) {
            problem(exchange, 409, "conflict", detail);
          }
        });
  }

  /** Closes the connection of requests below this path, as if they had ended the node. */
  public void dieAt(String path) {
    server.createContext(
        path,
        exchange -> {
          record(exchange);
          exchange.close();
        });
  }

  /** Begins each response to these paths and never ends it, as if the power had failed. */
  public void stallAt(String... paths) {
    for (String path : paths) {
      server.removeContext(path);
      server.createContext(
          path,
          exchange -> {
            record(exchange);
            exchange.getResponseHeaders().add("X-DChat-Node", id);
            exchange.sendResponseHeaders(200, 100);
            exchange.getResponseBody().write('{');
            exchange.getResponseBody().flush();
            awaitStop();
          });
    }
  }

  private void record(HttpExchange exchange) throws IOException {
    String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
    lastAuthorization = authorization(exchange);
    requests.add(
        new Request(exchange.getRequestMethod(), exchange.getRequestURI().toString(), body, ""));
  }

  /** Ends the session with the first request at this path, but reports an unknown outcome. */
  public void endSessionAt(String path) {
    AtomicBoolean ended = new AtomicBoolean();
    server.createContext(
        path,
        exchange -> {
          if (ended.getAndSet(true)) {
            problem(exchange, 401, "session-ended", "This session has ended.");
          } else {
            problem(exchange, 504, "outcome-unknown", "leadership lost");
          }
        });
  }

  public List<Request> requests() {
    return requests;
  }

  /** Returns how many responses had this status. */
  public int answeredWith(int status) {
    return answers.getOrDefault(status, 0);
  }

  /** Returns the Authorization header of each administrative request, or an empty string. */
  public List<String> authorizations() {
    return authorizations;
  }

  /** Returns the Authorization header of the last request, or an empty string. */
  public String lastAuthorization() {
    return lastAuthorization;
  }

  /** Returns the Last-Event-ID of each requested stream, or an empty string. */
  public List<String> resumedAfter() {
    return resumedAfter;
  }

  /** Returns the Authorization header of each requested stream, or an empty string. */
  public List<String> streamTokens() {
    return streamTokens;
  }

  /** Keeps streams open but sends nothing from now on. */
  public void fallSilent() {
    silent = true;
  }

  /** Ends the connection after half of each file from now on. */
  public void cutFiles() {
    cutsFiles = true;
  }

  /** Changes the first byte of each file from now on. */
  public void damageFiles() {
    damagesFiles = true;
  }

  private void file(HttpExchange exchange) throws IOException {
    String file = exchange.getRequestURI().getPath().substring("/v1/files/".length());
    String query = Optional.ofNullable(exchange.getRequestURI().getQuery()).orElse("");
    requests.add(
        new Request(
            exchange.getRequestMethod(),
            exchange.getRequestURI().toString(),
            "",
            authorization(exchange)));
    if (behavior instanceof Behavior.Refuses(int status, String code, String detail)) {
      problem(exchange, status, code, detail);
      return;
    }
    if (exchange.getRequestMethod().equals("GET")) {
      sendFile(exchange, cluster.files().get(file));
      return;
    }
    byte[] body = exchange.getRequestBody().readAllBytes();
    boolean begins = exchange.getRequestMethod().equals("PUT");
    if (begins) {
      String name = query.replaceFirst("name=(.*)&size=.*", "$1");
      cluster.descriptions().put(file, new SharedFile(file, name, "text/plain", body.length, 0, 0));
    }
    int number = Integer.parseInt(query.replaceFirst(".*(size|offset)=", ""));
    byte[] content =
        cluster.files().computeIfAbsent(file, id -> new byte[begins ? number : body.length]);
    int offset = begins ? 0 : number;
    System.arraycopy(body, 0, content, offset, body.length);
    answer(exchange, 200, "{\"received\":" + (offset + body.length) + "}");
  }

  private void sendFile(HttpExchange exchange, byte[] content) throws IOException {
    String range =
        Optional.ofNullable(exchange.getRequestHeaders().getFirst("Range")).orElse("bytes=0-");
    int from = Integer.parseInt(range.substring("bytes=".length(), range.length() - 1));
    exchange.getResponseHeaders().add("Repr-Digest", "sha-256=:" + digest(content) + ":");
    byte[] sent = Arrays.copyOfRange(content, from, content.length);
    if (damagesFiles) {
      sent[0]++;
    }
    exchange.sendResponseHeaders(from > 0 ? 206 : 200, sent.length);
    try (OutputStream out = exchange.getResponseBody()) {
      out.write(sent, 0, cutsFiles ? sent.length / 2 : sent.length);
      out.flush();
      if (cutsFiles) {
        exchange.close();
      }
    }
  }

  private static String digest(byte[] content) {
    try {
      return Base64.getEncoder()
          .encodeToString(MessageDigest.getInstance("SHA-256").digest(content));
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError(e);
    }
  }

  /** Closes all open streams. */
  public void cutStreams() {
    streams.forEach(HttpExchange::close);
    streams.clear();
  }

  public void stop() {
    close();
    closedPort = Optional.of(new ClosedPort(server.getAddress().getPort()));
  }

  @Override
  public void close() {
    // The handlers close their own streams, which aren't thread-safe.
    stopped.countDown();
    server.stop(0);
    threads.shutdownNow();
    closedPort.ifPresent(ClosedPort::close);
  }

  private void chat(HttpExchange exchange) throws IOException {
    String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
    requests.add(
        new Request(
            exchange.getRequestMethod(),
            exchange.getRequestURI().getPath(),
            body,
            Optional.ofNullable(exchange.getRequestHeaders().getFirst("Prefer")).orElse("")));
    JsonNode command = MAPPER.readTree(body);
    switch (behavior) {
      case Behavior.Leader() -> commitAndAnswer(exchange, command);
      case Behavior.Follower(FakeNode leader) -> redirect(exchange, leader.url() + "/chat");
      case Behavior.RedirectsTo(String location) -> redirect(exchange, location);
      case Behavior.RedirectsOrForwards(String location) -> {
        if (requests.getLast().prefer().isEmpty()) {
          redirect(exchange, location);
        } else {
          commitAndAnswer(exchange, command);
        }
      }
      case Behavior.Electing() -> {
        exchange.getResponseHeaders().add("Retry-After", "1");
        answer(exchange, 302, "{\"status\":\"not_leader\",\"leader\":null}");
      }
      case Behavior.LosesOutcome() -> {
        commit(command);
        problem(exchange, 504, "outcome-unknown", "leadership lost");
      }
      case Behavior.LosesCommand() -> problem(exchange, 504, "outcome-unknown", "leadership lost");
      case Behavior.NeverResponds() -> {
        commit(command);
        awaitStop();
        exchange.close();
      }
      case Behavior.Overloaded(int seconds) -> {
        exchange.getResponseHeaders().add("Retry-After", Integer.toString(seconds));
        problem(exchange, 503, "overloaded", "too much in flight");
      }
      case Behavior.Refuses(int status, String code, String detail) ->
          problem(exchange, status, code, detail);
      case Behavior.LimitsText(int longest) -> {
        if (command.path("text").asText().length() > longest) {
          problem(exchange, 413, "text-too-long", "Too long.");
        } else {
          commitAndAnswer(exchange, command);
        }
      }
      case Behavior.OtherProgram(int status) -> {
        exchange.getResponseHeaders().add("Content-Type", "text/html");
        exchange.sendResponseHeaders(status, 0);
        try (OutputStream out = exchange.getResponseBody()) {
          out.write("<h1>no</h1>".getBytes(StandardCharsets.UTF_8));
        }
      }
    }
  }

  private void commitAndAnswer(HttpExchange exchange, JsonNode command) throws IOException {
    if (cluster.hasCommitted(command.path("id").asText())) {
      exchange.getResponseHeaders().add("Idempotency-Replayed", "true");
    }
    long index = commit(command);
    answer(exchange, 200, "{\"status\":\"ok\",\"index\":" + index + "}");
  }

  private long commit(JsonNode command) {
    for (ChatEvent.Type type : ChatEvent.Type.values()) {
      if (type.wireName().equals(command.path("type").asText())) {
        return cluster.commit(
            command.path("id").asText(),
            type,
            command.path("user").asText(),
            command.path("room").asText(),
            command.path("text").asText());
      }
    }
    throw new IllegalArgumentException("unknown type in " + command);
  }

  private void redirect(HttpExchange exchange, String location) throws IOException {
    exchange.getResponseHeaders().add("Location", location);
    answer(exchange, 302, "{\"status\":\"not_leader\",\"leader\":\"somebody\"}");
  }

  private Optional<String> leader() {
    return switch (behavior) {
      case Behavior.Leader() -> Optional.of(id);
      case Behavior.Follower(FakeNode leader) -> Optional.of(leader.id);
      default -> Optional.empty();
    };
  }

  private void status(HttpExchange exchange) throws IOException {
    if (refusesReader(exchange)) {
      return;
    }
    ObjectNode root = MAPPER.createObjectNode();
    root.put("node", id).put("role", "follower").put("leader", leader().orElse(null));
    root.put("term", 3).put("commitIndex", cluster.lastIndex());
    root.put("appliedIndex", cluster.lastIndex()).put("lastLogIndex", cluster.lastIndex());
    root.putNull("trouble").put("a-field-of-a-later-version", 1);
    ArrayNode members = root.putArray("members");
    for (FakeNode node : cluster.nodes()) {
      ObjectNode member = members.addObject();
      member.put("id", node.id).put("suffrage", "voter").put("raft", "127.0.0.1:1");
      member.put("http", node.url().toString());
      member.put("leader", leader().equals(Optional.of(node.id)));
      member.putNull("reachable").putNull("matchIndex").putNull("lag").putNull("lastContactMs");
    }
    answer(exchange, 200, root.toString());
  }

  private void messages(HttpExchange exchange) throws IOException {
    if (refusesReader(exchange)) {
      return;
    }
    String query = Optional.ofNullable(exchange.getRequestURI().getQuery()).orElse("");
    long after = query.startsWith("after=") ? Long.parseLong(query.substring(6)) : 0;
    answer(
        exchange,
        200,
        cluster.after(after).stream()
            .map(event -> Examples.of(event).toString())
            .collect(java.util.stream.Collectors.joining(",", "[", "]")));
  }

  private void search(HttpExchange exchange) throws IOException {
    if (behavior instanceof Behavior.Refuses(int status, String code, String detail)) {
      problem(exchange, status, code, detail);
      return;
    }
    String words = exchange.getRequestURI().getQuery().replaceFirst(".*q=", "").replace('+', ' ');
    List<String> found =
        cluster.log().reversed().stream()
            .filter(event -> event.text().contains(words))
            .map(event -> Examples.of(event).toString())
            .toList();
    answer(exchange, 200, "{\"messages\":[" + String.join(",", found) + "],\"indexedUpTo\":9}");
  }

  /** Responds with the two newest messages of the room, or those before or after an index. */
  private void room(HttpExchange exchange) throws IOException {
    if (behavior instanceof Behavior.Refuses(int status, String code, String detail)) {
      problem(exchange, status, code, detail);
      return;
    }
    String[] path = exchange.getRequestURI().getPath().split("/");
    String room = path[3];
    if (path.length == 4 && !cluster.rooms().contains(room)) {
      problem(exchange, 404, "unknown-room", "There is no such room.");
      return;
    }
    if (exchange.getRequestMethod().equals("PUT")) {
      JsonNode message = MAPPER.readTree(exchange.getRequestBody());
      List<SharedFile> files = new ArrayList<>();
      message.path("files").forEach(id -> files.add(cluster.descriptions().get(id.asText())));
      String text = message.path("text").asText();
      String shown = text.isEmpty() ? SharedFile.names(files) : text;
      if (cluster.log().stream().anyMatch(e -> e.id().equals(path[5]) && !e.text().equals(shown))) {
        problem(exchange, 422, "id-reused", "The id was used for another command.");
        return;
      }
      long index =
          cluster.commit(
              path[5],
              ChatEvent.Type.CHAT,
              nameInSessions,
              room,
              shown,
              MessageDetails.answering(Optional.empty(), files));
      answer(exchange, 201, "{\"index\":" + index + "}");
      return;
    }
    String query = exchange.getRequestURI().getQuery();
    boolean after = query.contains("after=");
    long index =
        query.matches(".*(before|after)=.*")
            ? Long.parseLong(query.replaceFirst(".*(?:before|after)=(\\d+).*", "$1"))
            : 1_000;
    List<ChatEvent> found =
        cluster.log().stream()
            .filter(e -> e.conversation().key().equals(room))
            .filter(e -> after ? e.index() > index : e.index() < index)
            .toList();
    int from = after ? 0 : Math.max(0, found.size() - 2);
    List<ChatEvent> page = found.subList(from, Math.min(found.size(), from + 2));
    String lines =
        String.join(",", page.stream().map(event -> Examples.of(event).toString()).toList());
    boolean more = page.size() < found.size();
    answer(exchange, 200, "{\"messages\":[" + lines + "],\"more\":" + more + "}");
  }

  /** Refuses a request without the admin token and names the file that has it. */
  private boolean refusesAdministrator(HttpExchange exchange) throws IOException {
    String given = authorization(exchange);
    authorizations.add(given);
    if (adminTokenFile.isEmpty()
        || Files.isReadable(adminTokenFile.get())
            && given.equals("Bearer " + Files.readString(adminTokenFile.get()).strip())) {
      return false;
    }
    problem(
        exchange,
        401,
        "admin-token-required",
        "This takes the admin token.",
        Map.of("adminTokenFile", adminTokenFile.get().toString()));
    return true;
  }

  private void change(HttpExchange exchange) throws IOException {
    if (refusesAdministrator(exchange)) {
      return;
    }
    if (behavior instanceof Behavior.Follower(FakeNode leader)) {
      redirect(exchange, leader.url() + exchange.getRequestURI().getPath());
    } else {
      answer(exchange, 200, "{\"status\":\"ok\",\"detail\":\"members: [...]\"}");
    }
  }

  private void signIn(HttpExchange exchange) throws IOException {
    record(exchange);
    if (behavior instanceof Behavior.Refuses(int status, String code, String detail)) {
      problem(exchange, status, code, detail);
      return;
    }
    ObjectNode body = MAPPER.createObjectNode().put("token", "a-token").put("name", nameInSessions);
    answer(exchange, 200, body.put("index", 1).toString());
  }

  private void backup(HttpExchange exchange) throws IOException {
    if (refusesAdministrator(exchange)) {
      return;
    }
    if (behavior instanceof Behavior.Refuses(int status, String code, String detail)) {
      problem(exchange, status, code, detail);
      return;
    }
    byte[] bytes = cluster.backup();
    cluster
        .backupVerified()
        .ifPresent(
            verified -> exchange.getResponseHeaders().add("DChat-Verified", verified.toString()));
    exchange.getResponseHeaders().add("X-DChat-Cluster", cluster.chat());
    exchange.sendResponseHeaders(200, bytes.length);
    try (OutputStream out = exchange.getResponseBody()) {
      out.write(bytes);
    }
  }

  private void events(HttpExchange exchange) throws IOException {
    String query = Optional.ofNullable(exchange.getRequestURI().getQuery()).orElse("");
    if (query.startsWith("follow=false")) {
      pastEvents(exchange, query);
      return;
    }
    String resume =
        Optional.ofNullable(exchange.getRequestHeaders().getFirst("Last-Event-ID")).orElse("");
    resumedAfter.add(resume);
    streamTokens.add(authorization(exchange));
    if (refusesReader(exchange)) {
      return;
    }
    exchange.getResponseHeaders().add("Content-Type", "text/event-stream");
    exchange.sendResponseHeaders(200, 0);
    streams.add(exchange);
    try (OutputStream out = exchange.getResponseBody()) {
      long cursor = resume.isEmpty() ? sendSnapshot(out) : Long.parseLong(resume);
      sendHeartbeat(out);
      while (stopped.getCount() > 0 && streams.contains(exchange)) {
        cluster.awaitAfter(cursor, 100);
        if (silent) {
          awaitStop();
        }
        for (ChatEvent event : cluster.after(cursor)) {
          // Sends every event twice because clients have to ignore repetitions.
          for (int i = 0; i < 2; i++) {
            send(
                out,
                event.type().wireName(),
                Long.toString(event.index()),
                Examples.of(event).toString());
          }
          cursor = event.index();
        }
        sendHeartbeat(out);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      exchange.close();
    }
  }

  private void pastEvents(HttpExchange exchange, String query) throws IOException {
    if (refusesReader(exchange)) {
      return;
    }
    if (behavior instanceof Behavior.Refuses(int status, String code, String detail)) {
      problem(exchange, status, code, detail);
      return;
    }
    exchange.sendResponseHeaders(200, 0);
    try (OutputStream out = exchange.getResponseBody()) {
      long cursor =
          query.contains("after=")
              ? Long.parseLong(query.replaceFirst(".*after=(\\d+).*", "$1"))
              : sendSnapshot(out);
      for (ChatEvent event : cluster.after(cursor)) {
        cursor = event.index();
        send(out, event.type().wireName(), "" + cursor, Examples.of(event).toString());
      }
      send(out, "end", "" + cursor, "{\"cursor\":" + cursor + "}");
    }
  }

  private long sendSnapshot(OutputStream out) throws IOException {
    List<ChatEvent> log = cluster.log();
    long cursor = log.isEmpty() ? 0 : log.getLast().index();
    ObjectNode root = MAPPER.createObjectNode();
    root.put("cursor", cursor);
    ArrayNode rooms = root.putArray("rooms");
    cluster
        .rooms()
        .forEach(r -> rooms.addObject().put("name", r).put("createdAt", "" + Instant.EPOCH));
    ArrayNode lines = root.putArray("lines");
    for (ChatEvent event : log) {
      lines.add(Examples.of(event));
    }
    send(out, "snapshot", Long.toString(cursor), root.toString());
    return cursor;
  }

  private void sendHeartbeat(OutputStream out) throws IOException {
    ObjectNode root = MAPPER.createObjectNode();
    root.put("node", id).put("leader", leader().orElse(null)).put("term", 3);
    root.put("commitIndex", cluster.lastIndex()).put("appliedIndex", cluster.lastIndex());
    ArrayNode nodes = root.putArray("nodes");
    cluster.nodes().forEach(node -> nodes.add(node.url().toString()));
    spreadMillis.ifPresent(millis -> root.put("reconnectSpreadMillis", millis));
    send(out, "cluster", heartbeatId, root.toString());
  }

  /** Lets heartbeats ask clients to spread their reconnects over this time. */
  public void spreadReconnects(long millis) {
    spreadMillis = Optional.of(millis);
  }

  /** Lets heartbeats report that the stream has skipped all messages up to an index. */
  public void skipTo(long index) {
    heartbeatId = Long.toString(index);
  }

  private static void send(OutputStream out, String event, String eventId, String data)
      throws IOException {
    String idLine = eventId.isEmpty() ? "" : "id: " + eventId + "\n";
    out.write(
        ("event: " + event + "\n" + idLine + "data: " + data + "\n\n")
            .getBytes(StandardCharsets.UTF_8));
    out.flush();
  }

  private boolean refusesReader(HttpExchange exchange) throws IOException {
    String token = authorization(exchange);
    boolean accepted = requiredToken.filter(t -> !token.equals("Bearer " + t)).isEmpty();
    boolean refused = refusedToken.filter(t -> token.equals("Bearer " + t)).isPresent();
    if (accepted && !refused) {
      return false;
    }
    problem(
        exchange,
        401,
        token.isEmpty() ? "sign-in-required" : "session-superseded",
        "Sign in first.",
        adminTokenFile.map(file -> Map.of("adminTokenFile", file.toString())).orElse(Map.of()));
    return true;
  }

  private static String authorization(HttpExchange exchange) {
    return Optional.ofNullable(exchange.getRequestHeaders().getFirst("Authorization")).orElse("");
  }

  private void problem(HttpExchange exchange, int status, String code, String detail)
      throws IOException {
    problem(exchange, status, code, detail, Map.of());
  }

  private void problem(
      HttpExchange exchange, int status, String code, String detail, Map<String, String> more)
      throws IOException {
    exchange.getResponseHeaders().add("Content-Type", "application/problem+json");
    ObjectNode body = MAPPER.createObjectNode();
    body.put("status", status).put("title", code).put("code", code).put("detail", detail);
    more.forEach(body::put);
    answer(exchange, status, body.toString());
  }

  private void answer(HttpExchange exchange, int status, String body) throws IOException {
    byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
    answers.merge(status, 1, Integer::sum);
    exchange.getResponseHeaders().add("X-DChat-Node", id);
    exchange.getResponseHeaders().add("X-DChat-Cluster", cluster.chat());
    exchange.sendResponseHeaders(status, bytes.length);
    try (OutputStream out = exchange.getResponseBody()) {
      out.write(bytes);
    }
  }

  private void awaitStop() {
    try {
      stopped.await(60, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
