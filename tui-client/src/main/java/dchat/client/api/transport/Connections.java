package dchat.client.api.transport;

import dchat.client.api.common.ClientSettings;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.Optional;

/**
 * The pool of connections. Java's HTTP client can't close idle connections or change its timeout,
 * so this replaces the whole client. Thread-safe.
 */
public final class Connections implements AutoCloseable {
  private final ClientSettings settings;
  private final Routes routes;
  private Duration connectTimeout;
  private Optional<HttpClient> pool = Optional.empty();

  public Connections(ClientSettings settings, Routes routes) {
    this.settings = settings;
    this.routes = routes;
    connectTimeout = settings.connectTimeout();
  }

  /** Created on first use, because it takes a while and the first screen doesn't need it. */
  public synchronized HttpClient pool() {
    if (pool.isEmpty()) {
      pool = Optional.of(separate());
    }
    return pool.get();
  }

  /** Returns a client without connections, which the caller must shut down. */
  synchronized HttpClient separate() {
    HttpClient.Builder builder =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .followRedirects(HttpClient.Redirect.NEVER)
            .proxy(routes)
            .connectTimeout(connectTimeout);
    settings.trust().ifPresent(builder::sslContext);
    return builder.build();
  }

  public synchronized void connectWithin(Duration timeout) {
    connectTimeout = timeout;
    renew();
  }

  /** Makes later requests use new connections. Those under way continue. */
  public synchronized void renew() {
    pool.ifPresent(HttpClient::shutdown);
    pool = Optional.empty();
  }

  @Override
  public synchronized void close() {
    pool.ifPresent(HttpClient::shutdownNow);
  }
}
