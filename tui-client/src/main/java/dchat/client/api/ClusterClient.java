package dchat.client.api;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.client.api.accounts.Accounts;
import dchat.client.api.cluster.ClusterChange;
import dchat.client.api.cluster.StateRequest;
import dchat.client.api.cluster.Survey;
import dchat.client.api.events.EventStream;
import dchat.client.api.events.Records;
import dchat.client.api.events.Scope;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.files.Downloads;
import dchat.client.api.files.FileUpload;
import dchat.client.api.files.SharedFile;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.Command;
import dchat.client.api.messages.CommandRequest;
import dchat.client.api.messages.Library;
import dchat.client.api.transport.Addresses;
import dchat.client.api.transport.AdminTokens;
import dchat.client.api.transport.AnyNode;
import dchat.client.api.transport.ChatIds;
import dchat.client.api.transport.Connections;
import dchat.client.api.transport.Delivery;
import dchat.client.api.transport.Failures;
import dchat.client.api.transport.Home;
import dchat.client.api.transport.Json;
import dchat.client.api.transport.Paging;
import dchat.client.api.transport.Problem;
import dchat.client.api.transport.Request;
import dchat.client.api.transport.Routes;
import dchat.client.api.transport.TextBody;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.nio.channels.FileChannel;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;

/**
 * A client of the whole cluster. It sends commands to the leader and reads from any node that
 * answers. It follows redirects itself, because the HTTP client would turn a POST into a GET.
 * Thread-safe. Calls block and end early when interrupted.
 */
public final class ClusterClient implements AutoCloseable {
  private final ClientSettings settings;
  private final Addresses addresses;
  private final Routes routes;
  private final Connections connections;
  private final AdminTokens adminTokens;
  private final AtomicReference<Optional<Session>> session =
      new AtomicReference<>(Optional.empty());
  private final ChatIds chats;
  private final StateRequest states;
  private final AtomicReference<Optional<String>> chat = new AtomicReference<>(Optional.empty());
  private final AtomicLong seen = new AtomicLong();
  private final AtomicLong written = new AtomicLong();
  private volatile boolean unencryptedPasswords;
  private volatile Optional<Home> home = Optional.empty();

  public ClusterClient(ClientSettings settings) {
    this.settings = settings;
    this.addresses = new Addresses(settings.seeds(), settings.publicAddress());
    this.routes = new Routes(settings);
    this.connections = new Connections(settings, routes);
    this.chats = new ChatIds(this::http, settings.attemptTimeout());
    this.adminTokens = new AdminTokens(settings.adminToken());
    this.states = new StateRequest(this);
  }

  public HttpClient http() {
    return connections.pool();
  }

  public Connections connections() {
    return connections;
  }

  /** Stops using the open connections, because they may be dead. */
  public void renewConnections() {
    connections.renew();
    addresses.forgetConnections();
    home.ifPresent(Home::connectionsLost);
  }

  /** Makes this a terminal's client, whose requests follow its only event stream. */
  public void followStream() {
    home = Optional.of(new Home(addresses));
    // A busy node queues new connections like requests.
    connections.connectWithin(Timings.REQUEST_TIMEOUT);
  }

  public Optional<Home> home() {
    return home;
  }

  /**
   * Parses an address as people write it: {@code host}, {@code host:port} or an http(s) URL.
   * Returns empty if it is none of these.
   */
  public static Optional<URI> parseAddress(String text) {
    return parseAddress(text, "http");
  }

  /**
   * Same as the other method.
   *
   * @param scheme the default scheme, http or https
   */
  public static Optional<URI> parseAddress(String text, String scheme) {
    String stripped = text.strip();
    return Addresses.parse(stripped.contains("://") ? stripped : scheme + "://" + stripped)
        .map(Addresses::origin);
  }

  /** Uses this session from now on, or none. */
  public void use(Optional<Session> next) {
    session.set(next);
    next.ifPresent(s -> expect(s.chat()));
  }

  /** Returns the session in use. */
  public Optional<Session> session() {
    return session.get();
  }

  public ChatIds chats() {
    return chats;
  }

  public ClientSettings settings() {
    return settings;
  }

  public Addresses addresses() {
    return addresses;
  }

  /** Sends the next command to this node first. */
  public void prefer(URI node) {
    addresses.leaderIs(node);
  }

  public Routes routes() {
    return routes;
  }

  public AdminTokens adminTokens() {
    return adminTokens;
  }

  /** Returns the id of the chat that this client uses, or empty until a node has reported it. */
  public Optional<String> chat() {
    return chat.get();
  }

  /** Returns the id of the chat in that node's latest answer. */
  public Optional<String> chatAt(URI node) {
    return chats.of(node);
  }

  /** Accepts only nodes of this chat, unless the client already uses another one. */
  public void expect(Optional<String> id) {
    chat.updateAndGet(known -> known.or(() -> id));
  }

  /** Switches to that chat. */
  public void join(Optional<String> id) {
    chat.set(id);
    written.set(0);
  }

  /** Returns the chat of the current leader. */
  public Optional<String> chatOfLeader() {
    try {
      Optional<URI> leader = addresses.leader();
      return leader.isPresent() ? chats.ask(leader.get()) : chat();
    } catch (IOException e) {
      return chat();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return chat();
    }
  }

  /** Allows sending passwords over unencrypted connections. */
  public void allowUnencryptedPasswords() {
    unencryptedPasswords = true;
  }

  public boolean mayHavePasswords(URI node) {
    return unencryptedPasswords || Addresses.isPrivate(node);
  }

  /** Returns access to accounts, with {@code budget} for each request. */
  public Accounts accounts(Duration budget) {
    return new Accounts(this, budget);
  }

  public Library library() {
    return new Library(this);
  }

  public Downloads downloads() {
    return new Downloads(this);
  }

  /** Remembers the last event, which the answers to later questions have to include. */
  public void hasSeen(long index) {
    seen.set(index);
  }

  /** Returns the log index of the last command that this client has sent. */
  public long written() {
    return written.get();
  }

  public long seen() {
    return seen.get();
  }

  /**
   * Sends a command until its outcome is certain or {@code budget} is spent. Every attempt carries
   * the command's id, so it takes effect at most once. The session is sent along if it belongs to
   * the command's user.
   */
  public Outcome<Reply> send(Command command, Duration budget, Consumer<Progress> progress) {
    return send(command, session().filter(s -> s.name().equals(command.user())), budget, progress);
  }

  /** Same as the other method, with the given session, or as a guest. */
  public Outcome<Reply> send(
      Command command, Optional<Session> speaker, Duration budget, Consumer<Progress> progress) {
    Request request = CommandRequest.of(command).as(speaker).with(Request.Trait.MESSAGE);
    Outcome<Reply> outcome = deliver(request, budget, progress);
    outcome.answer().ifPresent(reply -> written.accumulateAndGet(reply.index(), Math::max));
    return outcome;
  }

  /** Moves a read marker. Gives up soon, because the next move makes up for it. */
  public Outcome<Reply> markRead(String path, Map<String, Long> body) {
    return deliver(
        Request.command("PUT", path).json(body).as(session()),
        settings.attemptTimeout(),
        progress -> {});
  }

  /**
   * Requests a change to the cluster until its outcome is certain or {@code budget} is spent.
   * Follows the leader, and waits for elections and other changes to end.
   */
  public Outcome<Reply> change(ClusterChange change, Duration budget, Consumer<Progress> progress) {
    return deliver(change.request(), budget, progress);
  }

  /**
   * Sends a call until its outcome is certain or {@code budget} is spent. It takes effect at most
   * once. Authenticates with the admin token if the user gave one, otherwise with the session,
   * otherwise with the token of a node on this machine.
   */
  public <T> Outcome<T> call(Call<T> call, Duration budget, Consumer<Progress> progress) {
    Function<String, Outcome<Reply>> send =
        path -> request(call.method(), path, call.body(), budget, progress);
    Outcome<Reply> reply =
        switch (call.pages()) {
          case FIRST -> send.apply(call.path());
          case ALL -> Paging.all(call.path(), send);
          case ALL_MESSAGES -> Paging.messages(call.path(), send);
        };
    return reply.flatMap(call::read);
  }

  /** Sends any request that returns an object, like {@link #call}. */
  public Outcome<Reply> request(
      String method,
      String path,
      Optional<JsonNode> body,
      Duration budget,
      Consumer<Progress> progress) {
    Request request = new Request(method, path);
    body.ifPresent(request::json);
    if (!method.equals("GET")) {
      request.key(UUID.randomUUID().toString());
    }
    return deliver(
        isAdministrator() ? request.with(Request.Trait.ADMINISTRATIVE) : request.as(session()),
        budget,
        progress);
  }

  /** Returns whether requests that need authority use an admin token instead of the session. */
  public boolean isAdministrator() {
    return adminTokens.isGiven() || session().isEmpty();
  }

  public Outcome<Reply> deliver(Request request, Duration budget, Consumer<Progress> progress) {
    try {
      return new Delivery(this, request, budget, progress).run();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new Outcome.Unknown<>("interrupted");
    }
  }

  /** Sends a request that changes nothing to the first node that answers. */
  public Outcome<Reply> askAnyNode(Request request) {
    try {
      return AnyNode.ask(this, request);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new Outcome.Unavailable<>("interrupted");
    }
  }

  /**
   * Stores a file for a message of the signed-in user. Rides out elections and lost nodes.
   *
   * @param patience how long to go on without any success. The file can be continued later
   * @param sent receives the number of bytes that the cluster has
   * @throws IOException if the content can't be read
   */
  public Outcome<Reply> upload(
      SharedFile file,
      FileChannel content,
      Duration patience,
      LongConsumer sent,
      Consumer<Progress> progress)
      throws IOException, InterruptedException {
    Optional<Session> sender = session();
    return sender.isEmpty()
        ? new Outcome.Rejected<>("sign-in-required", "Sign in to send files.")
        : new FileUpload(this, sender.get(), file, content).run(patience, sent, progress);
  }

  /**
   * Asks every known node for the cluster's state, all at once, and waits {@code patience} for
   * answers.
   */
  public Survey survey(Duration patience) {
    return survey(addresses.all(), patience);
  }

  private Survey survey(List<URI> nodes, Duration patience) {
    List<CompletableFuture<Survey>> asked =
        nodes.stream().map(node -> states.ask(node, patience)).toList();
    Survey survey = Survey.of(asked.stream().map(CompletableFuture::join).toList());
    // Use the best of several answers, because a node that lags behind or was removed reports an
    // old state.
    survey.best().ifPresent(reply -> addresses.learn(reply.status()));
    survey
        .best()
        .filter(reply -> reply.status().isOfLeader())
        .ifPresent(reply -> addresses.leaderIs(reply.from()));
    return survey;
  }

  /** The same, with the members that only other nodes reach, such as behind a tunnel. */
  public Survey surveyAll(Duration patience) {
    return states.withOthers(survey(patience), patience);
  }

  /** Asks only the stream's node, unless it is busy. Keeps a connection to the standby open. */
  public Survey surveyHome() {
    List<URI> own = home.filter(h -> !h.isBusy()).flatMap(Home::node).stream().toList();
    Survey survey = survey(own, Timings.REQUEST_TIMEOUT);
    survey.best().ifPresent(reply -> home.get().checkStandby(survey, states));
    return survey;
  }

  /** Returns the cluster's state as reported by {@code node}, or empty if it doesn't answer. */
  public Optional<Survey.Reply> refresh(URI node) {
    CompletableFuture<Survey> answer = states.ask(node, settings.attemptTimeout());
    try {
      Optional<Survey.Reply> reply = answer.get().best();
      reply.ifPresent(r -> addresses.learn(r.status()));
      return reply;
    } catch (ExecutionException e) {
      return Optional.empty();
    } catch (InterruptedException e) {
      answer.cancel(true);
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  /** Returns why no known node answers, each in a few words. */
  public String reasons() {
    return addresses.all().stream()
        .map(node -> Failures.show(node) + " " + states.obstacle(node))
        .collect(Collectors.joining(", "));
  }

  /** Returns whether {@code node} reports that it can serve requests. */
  public boolean isReady(URI node) {
    return whyNotReady(node).isEmpty();
  }

  /** Returns why {@code node} can't serve requests, or empty if it can. */
  public Optional<String> whyNotReady(URI node) {
    try {
      HttpRequest request = get(node, "/ready").timeout(settings.attemptTimeout()).build();
      var response = Failures.requireTunnel(http().send(request, TextBody.of(request)));
      int status = response.statusCode();
      return status == 200
          ? Optional.empty()
          : Optional.of(Problem.of(status, response.body()).detail(Failures.answered(status)));
    } catch (IOException e) {
      return Optional.of(Failures.describe(e));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.of("interrupted");
    }
  }

  /**
   * Passes every committed event after {@code after} to {@code each}, in log order, as {@code node}
   * knows it.
   */
  public Outcome<Long> messages(URI node, long after, Consumer<ChatEvent> each)
      throws InterruptedException {
    return downloads().history(node, after, record -> event(record).ifPresent(each));
  }

  /**
   * Streams events as they happen, from any node.
   *
   * @param after index of the last known event; if empty, a snapshot comes first
   */
  public EventStream events(OptionalLong after, Consumer<StreamEvent> listener) {
    return events(after, Records.NONE, listener);
  }

  /**
   * Same as the other method.
   *
   * @param records receives the events as the node sends them, before the listener
   */
  public EventStream events(OptionalLong after, Records records, Consumer<StreamEvent> listener) {
    return new EventStream(
        this,
        addresses,
        EventStream.Settings.standard(),
        after,
        new Scope.All(),
        records,
        listener);
  }

  /** Returns what a record means, or empty if this client doesn't know its type. */
  public Optional<ChatEvent> event(JsonNode record) {
    return Json.event(record, session().map(Session::name).orElse(""));
  }

  /** Returns every known node, the configured ones first. */
  public List<URI> nodes() {
    return addresses.all();
  }

  @Override
  public void close() {
    connections.close();
    routes.close();
  }

  /** Starts a request to one node. */
  public HttpRequest.Builder get(URI node, String path) {
    // Send the session, because clusters without guests answer only signed-in users.
    return new Request("GET", path).as(sessionAt(node)).to(node);
  }

  /** Returns the session if {@code node} is known to serve its chat. */
  public Optional<Session> sessionAt(URI node) {
    return session().filter(s -> chats.isHome(s, node));
  }
}
