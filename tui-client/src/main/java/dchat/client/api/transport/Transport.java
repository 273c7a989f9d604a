package dchat.client.api.transport;

import dchat.client.api.common.ClientSettings;
import dchat.client.api.common.Session;
import dchat.client.api.common.Timings;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The state that all requests and streams of one client share: addresses, connections, tokens and
 * log positions. {@link Delivery} and {@link AnyNode} send requests with it. Thread-safe.
 */
public final class Transport {
  public final ClientSettings settings;
  public final Addresses addresses;
  public final Routes routes;
  public final AdminTokens adminTokens;
  public final ChatIds chats;

  /** The log index of the last event, which later reads have to include. */
  public final AtomicLong seen = new AtomicLong();

  public final AtomicLong written = new AtomicLong();
  final Connections connections;
  private final AtomicReference<Optional<Session>> session =
      new AtomicReference<>(Optional.empty());
  private final AtomicReference<Optional<String>> chat = new AtomicReference<>(Optional.empty());

  /** The name that an event stream without a session states, so that a ban can end it. */
  public final AtomicReference<Optional<String>> guest = new AtomicReference<>(Optional.empty());

  private volatile boolean unencryptedPasswords;
  private volatile Optional<Home> home = Optional.empty();

  public Transport(ClientSettings settings) {
    this.settings = settings;
    this.addresses = new Addresses(settings.seeds(), settings.publicAddress());
    this.routes = new Routes(settings);
    this.connections = new Connections(settings, routes);
    this.chats = new ChatIds(this::http, settings.attemptTimeout());
    this.adminTokens = new AdminTokens(settings.adminToken());
  }

  public HttpClient http() {
    return connections.pool();
  }

  /** Stops using the open connections, because they may be dead. */
  public void renewConnections() {
    connections.renew();
    addresses.forgetConnections();
    home.ifPresent(Home::connectionsLost);
  }

  public void followStream() {
    home = Optional.of(new Home(addresses));
    // A busy node queues new connections like requests.
    connections.connectWithin(Timings.REQUEST_TIMEOUT);
  }

  public Optional<Home> home() {
    return home;
  }

  public void use(Optional<Session> next) {
    session.set(next);
    next.ifPresent(s -> expect(s.chat()));
  }

  public Optional<Session> session() {
    return session.get();
  }

  /** Returns the session if {@code node} is known to serve its chat. */
  public Optional<Session> sessionAt(URI node) {
    return session().filter(s -> chats.isHome(s, node));
  }

  /** Returns whether requests that need authority use an admin token instead of the session. */
  public boolean isAdministrator() {
    return adminTokens.isGiven() || session().isEmpty();
  }

  public Optional<String> chat() {
    return chat.get();
  }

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

  public void allowUnencryptedPasswords() {
    unencryptedPasswords = true;
  }

  boolean mayHavePasswords(URI node) {
    return unencryptedPasswords || Addresses.isPrivate(node);
  }

  /** Starts a request to one node. */
  public HttpRequest.Builder get(URI node, String path) {
    // Send the session, because clusters without guests answer only signed-in users.
    return new Request("GET", path).as(sessionAt(node)).to(node);
  }

  public void close() {
    connections.close();
    routes.close();
  }
}
