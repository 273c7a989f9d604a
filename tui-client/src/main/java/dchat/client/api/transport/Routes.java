package dchat.client.api.transport;

import dchat.client.api.common.ClientSettings;
import dchat.client.api.common.Pauses;
import dchat.client.api.transport.Race.State;
import dchat.net.ProxyRules;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/**
 * Chooses among the addresses of a configured name, at first contact and after each failure, and
 * finds a better server for a request that is late. By itself, Java's HTTP client would only ever
 * try a name's first address. Thread-safe.
 */
public final class Routes extends ProxySelector implements AutoCloseable {
  private static final int MAX_HEADER_LINES = 64;

  private static final ProxyRules PROXY =
      new ProxyRules(variable("https_proxy"), variable("no_proxy"));

  private final ClientSettings settings;
  private final List<URI> seeds;
  private final Map<URI, InetAddress> chosen = new ConcurrentHashMap<>();
  private final Set<URI> choosing = ConcurrentHashMap.newKeySet();
  private final Map<InetSocketAddress, Relay> relays = new ConcurrentHashMap<>();

  // Each probe costs a handshake, which would delay a busy node or an election further.
  private final Backoff choices = new Backoff(Pauses.ADDRESSES);
  private final Backoff refusals = new Backoff(Pauses.REFUSED_ADDRESSES);
  private final Backoff races = new Backoff(Pauses.RACES);

  /** Creates the routes to the configured nodes. Looks nothing up yet. */
  public Routes(ClientSettings settings) {
    this.settings = settings;
    seeds = settings.seeds().stream().map(Addresses::origin).toList();
  }

  private static String variable(String name) {
    return System.getenv()
        .getOrDefault(name, System.getenv().getOrDefault(name.toUpperCase(Locale.ROOT), ""));
  }

  /** Begins a request, with the credentials for the user's proxy. */
  public static HttpRequest.Builder request(URI url) {
    return PROXY.authorize(HttpRequest.newBuilder(url), url);
  }

  /** Names the user's proxy for an error message, if requests to a node use it. */
  static String via(URI node) {
    return PROXY.serverFor(node).map(proxy -> " (via proxy " + proxy + ")").orElse("");
  }

  private static List<InetAddress> lookUp(String host) {
    try {
      return host.equals("localhost") ? List.of() : List.of(InetAddress.getAllByName(host));
    } catch (UnknownHostException e) {
      return List.of();
    }
  }

  /**
   * A URL, and the server behind it.
   *
   * @param address empty if the name has only one
   */
  public record Place(URI node, Optional<InetAddress> address) {}

  /** Blocks at first contact, while it chooses. */
  @Override
  public List<Proxy> select(URI request) {
    URI node = Addresses.origin(request);
    List<InetAddress> all = alternatives(node);
    if (all.isEmpty()) {
      return usual(request);
    }
    if (current(node, all).isEmpty()) {
      choose(node);
    }
    InetAddress address = current(node, all).orElse(all.getFirst());
    if (address.equals(all.getFirst())) {
      return List.of(Proxy.NO_PROXY);
    }
    // Without TLS, a server takes a request that is meant for a proxy like any other.
    var target = new InetSocketAddress(address, port(node));
    return List.of(new Proxy(Proxy.Type.HTTP, isEncrypted(node) ? relay(target) : target));
  }

  /** Returns where requests to a node go at the moment. */
  public Place placeOf(URI url) {
    URI node = Addresses.origin(url);
    List<InetAddress> all = alternatives(node);
    return new Place(node, current(node, all).or(() -> all.stream().findFirst()));
  }

  /** Chooses the address of a node again, in the background. */
  public void doubt(URI url) {
    chooseAgain(url, choices);
  }

  /** Chooses again soon if the connection was refused, because that server is dead or stopping. */
  public void failed(URI url, IOException e) {
    if (isRefusal(e)) {
      chooseAgain(url, refusals);
    }
  }

  static boolean isRefusal(IOException e) {
    return e instanceof ConnectException
        || e instanceof NoRouteToHostException
        || Failures.isFromRelay(e);
  }

  private void chooseAgain(URI url, Backoff pauses) {
    URI node = Addresses.origin(url);
    if (chosen.containsKey(node) && pauses.tryNow() && choosing.add(node)) {
      if (pauses != choices) {
        choices.postpone(Duration.ZERO);
      }
      Thread.startVirtualThread(
          () -> {
            choose(node);
            choosing.remove(node);
          });
    }
  }

  private void choose(URI node) {
    try {
      Place usual = placeOf(node);
      if (otherThan(usual, List.of()).isEmpty()) {
        usual.address().ifPresent(address -> chosen.putIfAbsent(node, address));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Tells a server that hangs or is cut off from a slow connection, without waiting for a timeout.
   * Probes all on new connections, so that none has an advantage, but less and less often. Blocks.
   *
   * @return where to go instead, or empty if no place is better. It is the same URL if its name now
   *     leads to another server
   */
  public Optional<URI> betterThan(Place late, List<URI> others) throws InterruptedException {
    return races.tryNow() ? otherThan(late, others) : Optional.empty();
  }

  /**
   * Returns where a new connection works, which may be the silent place itself, or empty if none
   * does. Blocks.
   */
  public Optional<URI> working(Place silent, List<URI> others) throws InterruptedException {
    // Nothing can be probed behind the user's proxy, and the next node is the safer guess.
    return PROXY.serverFor(silent.node()).isPresent()
        ? others.stream().findFirst()
        : race(rivals(silent, others)).map(Place::node);
  }

  /** The same, for one place alone. */
  public Optional<URI> working(Place silent) throws InterruptedException {
    return race(List.of(silent)).map(Place::node);
  }

  /** Blocks. Behind the user's proxy, the answer is always no. */
  public boolean isReadyOnNewConnection(Place place) {
    return PROXY.serverFor(place.node()).isEmpty() && probe(place) == State.READY;
  }

  private Optional<URI> otherThan(Place late, List<URI> others) throws InterruptedException {
    List<Place> all = rivals(late, others);
    return all.size() == 1
        ? Optional.empty()
        : race(all).filter(best -> !best.equals(late)).map(Place::node);
  }

  /** Returns a place, the other addresses of its name, and the other nodes. */
  private List<Place> rivals(Place first, List<URI> others) {
    Stream<Place> sameName =
        alternatives(first.node()).stream().map(one -> new Place(first.node(), Optional.of(one)));
    return Stream.of(Stream.of(first), sameName, others.stream().map(this::placeOf))
        .flatMap(Function.identity())
        .distinct()
        .toList();
  }

  private Optional<Place> race(List<Place> all) throws InterruptedException {
    Place first = all.getFirst();
    // Probes would bypass the proxy.
    Optional<Place> best =
        PROXY.serverFor(first.node()).isPresent()
            ? Optional.of(first)
            : Race.winner(
                all,
                one -> CompletableFuture.supplyAsync(() -> probe(one), Thread::startVirtualThread));
    best.filter(place -> !place.equals(first))
        .ifPresent(
            place -> place.address().ifPresent(address -> chosen.put(place.node(), address)));
    return best;
  }

  private Optional<InetAddress> current(URI node, List<InetAddress> all) {
    return Optional.ofNullable(chosen.get(node)).filter(all::contains);
  }

  /** Returns none unless there is a choice. Behind the user's own proxy, that one chooses. */
  private List<InetAddress> alternatives(URI node) {
    boolean isDirect = seeds.contains(node) && usual(node).getFirst().type() == Proxy.Type.DIRECT;
    List<InetAddress> all = isDirect ? lookUp(node.getHost()) : List.of();
    return all.size() > 1 ? all : List.of();
  }

  private static List<Proxy> usual(URI request) {
    return Optional.ofNullable(
            PROXY.serverFor(request).isPresent() ? PROXY : ProxySelector.getDefault())
        .map(selector -> selector.select(request))
        .filter(proxies -> !proxies.isEmpty())
        .orElse(List.of(Proxy.NO_PROXY));
  }

  private InetSocketAddress relay(InetSocketAddress target) {
    return relays.computeIfAbsent(target, this::startRelay).address();
  }

  private Relay startRelay(InetSocketAddress target) {
    try {
      return new Relay(target, settings.connectTimeout());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private State probe(Place place) {
    URI node = place.node();
    String request =
        "GET /ready HTTP/1.1\r\nHost: %s\r\nConnection: close\r\n\r\n"
            .formatted(node.getAuthority());
    try (Socket plain = new Socket()) {
      int millis = Math.toIntExact(settings.attemptTimeout().toMillis());
      InetAddress address =
          place.address().isPresent()
              ? place.address().get()
              : InetAddress.getByName(node.getHost());
      plain.connect(new InetSocketAddress(address, port(node)), millis);
      plain.setSoTimeout(millis);
      plain.setTcpNoDelay(true);
      Socket socket = isEncrypted(node) ? encrypted(plain, node) : plain;
      socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
      List<String> head =
          new BufferedReader(
                  new InputStreamReader(socket.getInputStream(), StandardCharsets.ISO_8859_1))
              .lines()
              .limit(MAX_HEADER_LINES)
              .takeWhile(line -> !line.isEmpty())
              .map(line -> line.toLowerCase(Locale.ROOT))
              .toList();
      if (head.stream().noneMatch(line -> line.startsWith("x-dchat-node:"))) {
        return State.SILENT;
      }
      return head.getFirst().matches("\\S+ 200\\b.*") ? State.READY : State.NOT_READY;
    } catch (IOException | UncheckedIOException e) {
      return State.SILENT;
    }
  }

  private Socket encrypted(Socket plain, URI node) throws IOException {
    SSLSocketFactory factory =
        settings
            .trust()
            .map(SSLContext::getSocketFactory)
            .orElseGet(() -> (SSLSocketFactory) SSLSocketFactory.getDefault());
    var socket = (SSLSocket) factory.createSocket(plain, node.getHost(), port(node), true);
    SSLParameters parameters = socket.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    socket.setSSLParameters(parameters);
    return socket;
  }

  private static boolean isEncrypted(URI node) {
    return node.getScheme().equals("https");
  }

  private static int port(URI node) {
    if (node.getPort() >= 0) {
      return node.getPort();
    }
    return isEncrypted(node) ? 443 : 80;
  }

  @Override
  public void connectFailed(URI request, SocketAddress address, IOException failure) {
    doubt(request);
  }

  @Override
  public void close() {
    relays.values().forEach(Relay::close);
  }
}
