package dchat.acme;

import dchat.service.OutboundProxy;
import dchat.tls.Credentials;
import java.io.IOException;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.shredzone.acme4j.AccountBuilder;
import org.shredzone.acme4j.Authorization;
import org.shredzone.acme4j.Login;
import org.shredzone.acme4j.Order;
import org.shredzone.acme4j.Problem;
import org.shredzone.acme4j.Session;
import org.shredzone.acme4j.Status;
import org.shredzone.acme4j.challenge.Http01Challenge;
import org.shredzone.acme4j.connector.Connection;
import org.shredzone.acme4j.connector.NetworkSettings;
import org.shredzone.acme4j.exception.AcmeException;
import org.shredzone.acme4j.exception.AcmeNetworkException;
import org.shredzone.acme4j.exception.AcmeRateLimitedException;
import org.shredzone.acme4j.provider.GenericAcmeProvider;

/** Talks to the CA. Its methods block. */
public final class AcmeClient implements AutoCloseable {
  private static final Duration CONNECT = Duration.ofSeconds(10);

  /** For a validation, or for the certificate. */
  private static final Duration PATIENCE = Duration.ofSeconds(90);

  /** Longer than all of an order's timeouts combined. */
  static final Duration LONGEST_ORDER = Duration.ofMinutes(10);

  private static final int MAX_REASON_CHARACTERS = 600;

  private final URI directory;
  private final Duration lifetime;
  private final String route;
  private final HttpClient http;
  private final Session session;

  /** Ends all requests when it completes: with true after the lifetime, with false when closed. */
  private final CompletableFuture<Boolean> expired = new CompletableFuture<>();

  /** An order has failed, for the reason in the message. */
  static final class Refused extends Exception {
    private static final long serialVersionUID = 1;

    /** When the CA accepts the next order. */
    private final Instant notBefore;

    Refused(String message, Instant notBefore) {
      super(message);
      this.notBefore = notBefore;
    }

    Instant notBefore() {
      return notBefore;
    }
  }

  /**
   * Connects to nothing yet.
   *
   * @param ca the certificates to trust; empty for those that Java trusts
   * @param lifetime when to close itself. acme4j would wait for ever for the rest of a response
   */
  public AcmeClient(URI directory, Optional<Path> ca, OutboundProxy proxy, Duration lifetime) {
    this.lifetime = lifetime;
    route = proxy.route(directory);
    this.directory = directory;
    HttpClient.Builder builder =
        proxy.newClient().followRedirects(HttpClient.Redirect.NORMAL).connectTimeout(CONNECT);
    ca.ifPresent(
        file -> builder.sslContext(Credentials.clientContext(file, InstantSource.system())));
    http = builder.build();
    expired
        .completeOnTimeout(true, lifetime.toMillis(), TimeUnit.MILLISECONDS)
        .thenRun(http::shutdownNow);
    session =
        new Session(
            directory,
            new GenericAcmeProvider() {
              @Override
              public HttpClient createHttpClient(NetworkSettings settings) {
                return http;
              }

              @Override
              public Connection connect(URI server, NetworkSettings settings, HttpClient client) {
                return new LimitedConnection(createHttpConnector(settings, client), proxy);
              }
            });
  }

  /** Returns where the CA's terms of service are, or empty if it doesn't say. */
  public Optional<URI> terms() {
    try {
      return session.getMetadata().getTermsOfService();
    } catch (AcmeException | RuntimeException e) {
      return Optional.empty();
    }
  }

  /**
   * Orders a certificate for a new key.
   *
   * @param publish makes all nodes answer a token with a text
   * @return the key and the chain, in PEM
   */
  String order(KeyPair account, List<String> names, BiConsumer<String, String> publish)
      throws Refused, IOException, GeneralSecurityException, InterruptedException {
    try {
      Login login =
          new AccountBuilder().agreeToTermsOfService().useKeyPair(account).createLogin(session);
      Order order = login.newOrder().domains(names).create();
      for (Authorization name : order.getAuthorizations()) {
        if (name.getStatus() != Status.VALID) {
          validate(name, publish);
        }
      }
      order.waitUntilReady(PATIENCE);
      KeyPair key = AcmeFolder.newKey();
      order.execute(key);
      if (order.waitForCompletion(PATIENCE) != Status.VALID) {
        throw new AcmeException("it issued nothing: " + detail(order.getError()));
      }
      var pem = new StringWriter();
      byte[] encoded = key.getPrivate().getEncoded();
      pem.write("-----BEGIN PRIVATE KEY-----\n");
      pem.write(Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(encoded));
      pem.write("\n-----END PRIVATE KEY-----\n");
      order.getCertificate().writeCertificate(pem);
      return pem.toString();
    } catch (AcmeException | RuntimeException e) {
      throw refused(e);
    }
  }

  private static void validate(Authorization name, BiConsumer<String, String> publish)
      throws AcmeException, InterruptedException {
    Http01Challenge challenge =
        name.findChallenge(Http01Challenge.class)
            .orElseThrow(() -> new AcmeException("it offers no HTTP challenge"));
    publish.accept(challenge.getToken(), challenge.getAuthorization());
    challenge.trigger();
    if (challenge.waitForCompletion(PATIENCE) != Status.VALID) {
      throw new AcmeException(
          "it couldn't validate %s on port 80: %s"
              .formatted(name.getIdentifier().getDomain(), detail(challenge.getError())));
    }
  }

  private static String detail(Optional<Problem> problem) {
    return problem.map(Problem::toString).orElse("it gave no reason");
  }

  /** acme4j wraps the failures of lazy requests. */
  private Refused refused(Exception thrown) {
    Throwable failure = thrown.getCause() instanceof AcmeException cause ? cause : thrown;
    String what =
        failure instanceof AcmeNetworkException
            ? "can't be reached: " + failure.getCause()
            : "has refused the order: " + failure.getMessage();
    if (what.length() > MAX_REASON_CHARACTERS) {
      what = what.substring(0, MAX_REASON_CHARACTERS) + "...";
    }
    if (expired.getNow(false)) {
      what = "didn't finish the order within " + lifetime.toSeconds() + " s";
    }
    return new Refused(
        "The CA at %s%s %s".formatted(directory.getAuthority(), route, what),
        failure instanceof AcmeRateLimitedException limit
            ? limit.getRetryAfter().orElse(Instant.EPOCH)
            : Instant.EPOCH);
  }

  @Override
  public void close() {
    expired.complete(false);
  }
}
