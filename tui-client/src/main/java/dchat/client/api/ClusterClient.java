package dchat.client.api;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.client.api.accounts.Accounts;
import dchat.client.api.cluster.ClusterChange;
import dchat.client.api.common.ClientSettings;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Progress;
import dchat.client.api.common.Reply;
import dchat.client.api.common.Session;
import dchat.client.api.common.Survey;
import dchat.client.api.common.Timings;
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
import dchat.client.api.messages.EventJson;
import dchat.client.api.messages.Library;
import dchat.client.api.transport.Addresses;
import dchat.client.api.transport.Delivery;
import dchat.client.api.transport.Failures;
import dchat.client.api.transport.Home;
import dchat.client.api.transport.Paging;
import dchat.client.api.transport.Request;
import dchat.client.api.transport.StateRequest;
import dchat.client.api.transport.Transport;
import java.io.IOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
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
  private final Transport transport;
  private final StateRequest states;

  public ClusterClient(ClientSettings settings) {
    transport = new Transport(settings);
    states = new StateRequest(transport);
  }

  /** For the features in {@code dchat.client.api} only. */
  public Transport transport() {
    return transport;
  }

  /** Makes this a terminal's client, whose requests follow its only event stream. */
  public void followStream() {
    transport.followStream();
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
    transport.use(next);
  }

  /** Sets the name of the reader for streams that begin without a session. */
  public void useGuestName(Optional<String> name) {
    transport.guest.set(name);
  }

  /** Returns the session in use. */
  public Optional<Session> session() {
    return transport.session();
  }

  public ClientSettings settings() {
    return transport.settings;
  }

  /** Sends the next command to this node first. */
  public void prefer(URI node) {
    transport.addresses.leaderIs(node);
  }

  /** Returns the id of the chat that this client uses, or empty until a node has reported it. */
  public Optional<String> chat() {
    return transport.chat();
  }

  /** Returns the id of the chat in that node's latest answer. */
  public Optional<String> chatAt(URI node) {
    return transport.chats.of(node);
  }

  /** Accepts only nodes of this chat, unless the client already uses another one. */
  public void expect(Optional<String> id) {
    transport.expect(id);
  }

  /** Allows sending passwords over unencrypted connections. */
  public void allowUnencryptedPasswords() {
    transport.allowUnencryptedPasswords();
  }

  /** Returns access to accounts, with {@code budget} for each request. */
  public Accounts accounts(Duration budget) {
    return new Accounts(transport, budget);
  }

  public Library library() {
    return new Library(this);
  }

  public Downloads downloads() {
    return new Downloads(transport);
  }

  /** Returns the log index of the last command that this client has sent. */
  public long written() {
    return transport.written.get();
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
    Outcome<Reply> outcome = Delivery.send(transport, request, budget, progress);
    outcome
        .answer()
        .ifPresent(reply -> transport.written.accumulateAndGet(reply.index(), Math::max));
    return outcome;
  }

  /**
   * Requests a change to the cluster until its outcome is certain or {@code budget} is spent.
   * Follows the leader, and waits for elections and other changes to end.
   */
  public Outcome<Reply> change(ClusterChange change, Duration budget, Consumer<Progress> progress) {
    return Delivery.send(transport, change.request(), budget, progress);
  }

  /**
   * Sends a call until its outcome is certain or {@code budget} is spent. It takes effect at most
   * once. Authenticates with the admin token if the user gave one, otherwise with the session,
   * otherwise with the token of a node on this machine.
   */
  public <T> Outcome<T> call(Call<T> call, Duration budget, Consumer<Progress> progress) {
    Function<String, Outcome<Reply>> send =
        path -> {
          Request request = authorized(call.method(), path, call.body());
          return Delivery.send(
              transport,
              call.isOnce() ? request.with(Request.Trait.ONCE).waiting(budget) : request,
              budget,
              progress);
        };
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
    return Delivery.send(transport, authorized(method, path, body), budget, progress);
  }

  private Request authorized(String method, String path, Optional<JsonNode> body) {
    Request request = new Request(method, path);
    body.ifPresent(request::json);
    if (!method.equals("GET")) {
      request.key(UUID.randomUUID().toString());
    }
    return transport.isAdministrator()
        ? request.with(Request.Trait.ADMINISTRATIVE)
        : request.as(session());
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
    return survey(transport.addresses.all(), patience);
  }

  private Survey survey(List<URI> nodes, Duration patience) {
    List<CompletableFuture<Survey>> asked =
        nodes.stream().map(node -> state(node, patience)).toList();
    Survey survey = Survey.of(asked.stream().map(CompletableFuture::join).toList());
    // Use the best of several answers, because a node that lags behind or was removed reports an
    // old state.
    survey.best().ifPresent(reply -> transport.addresses.learn(reply.status()));
    survey
        .best()
        .filter(reply -> reply.status().isOfLeader())
        .ifPresent(reply -> transport.addresses.leaderIs(reply.from()));
    return survey;
  }

  /** The same, with the members that only other nodes reach, such as behind a tunnel. */
  public Survey surveyAll(Duration patience) {
    return states.withOthers(survey(patience), patience);
  }

  /** Asks only the stream's node, unless it is busy. Keeps a connection to the standby open. */
  public Survey surveyHome() {
    List<URI> own = transport.home().filter(h -> !h.isBusy()).flatMap(Home::node).stream().toList();
    Survey survey = survey(own, Timings.REQUEST_TIMEOUT);
    survey.best().ifPresent(reply -> transport.home().get().checkStandby(survey, states::ask));
    return survey;
  }

  /** Returns the cluster's state as reported by {@code node}, or empty if it doesn't answer. */
  public Optional<Survey.Reply> refresh(URI node) {
    return states.refresh(node);
  }

  /** Asks one node for the cluster's state in the background, and learns no members from it. */
  public CompletableFuture<Survey> state(URI node, Duration patience) {
    return states.ask(node, patience);
  }

  /** Returns why no known node answers, each in a few words. */
  public String reasons() {
    return transport.addresses.all().stream()
        .map(node -> Failures.show(node) + " " + states.obstacle(node))
        .collect(Collectors.joining(", "));
  }

  /** Returns whether {@code node} reports that it can serve requests. */
  public boolean isReady(URI node) {
    return whyNotReady(node).isEmpty();
  }

  /** Returns why {@code node} can't serve requests, or empty if it can. */
  public Optional<String> whyNotReady(URI node) {
    return states.whyNotReady(node);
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
        transport,
        transport.addresses,
        EventStream.Settings.standard(),
        after,
        new Scope.All(),
        records,
        listener);
  }

  /** Returns what a record means, or empty if this client doesn't know its type. */
  public Optional<ChatEvent> event(JsonNode record) {
    return EventJson.event(record, session().map(Session::name).orElse(""));
  }

  /** Returns every known node, the configured ones first. */
  public List<URI> nodes() {
    return transport.addresses.all();
  }

  @Override
  public void close() {
    transport.close();
  }
}
