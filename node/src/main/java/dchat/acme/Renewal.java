package dchat.acme;

import dchat.raft.cluster.RaftStatus;
import dchat.service.HostLookup;
import dchat.service.PeerCalls;
import dchat.tls.Credentials;
import dchat.tls.TlsException;
import dchat.tls.TlsFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Orders a certificate for the common name and this node's own, whenever it has none that will
 * last. Whatever fails, the present certificate stays in use. Thread-safe.
 */
public final class Renewal {
  private static final Logger LOG = LoggerFactory.getLogger(Renewal.class);
  private static final Duration LOOK_EVERY = Duration.ofSeconds(10);
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("d MMM 'at' HH:mm:ss 'UTC'", Locale.ENGLISH)
          .withZone(ZoneOffset.UTC);

  /**
   * How long a first order waits for the record of the node's own name, in units of retry-after.
   */
  private static final int PAUSES_FOR_RECORD = 3;

  /**
   * The names of one node.
   *
   * @param isChosen whether the administrator has chosen {@code own}, so that it can't be left out
   */
  public record Names(String common, Optional<String> own, boolean isChosen) {}

  private final AcmeSettings settings;
  private final Names names;
  private final Credentials keys;
  private final Supplier<RaftStatus> status;
  private final Challenges challenges;
  private final PortEighty port;
  private final AcmeFolder folder;
  private final InstantSource clock = InstantSource.system();

  private Optional<Credentials> present;
  private Optional<Instant> recordDeadline = Optional.empty();
  private volatile String trouble = "";
  private volatile boolean keepsFailing;

  private Renewal(
      AcmeSettings settings,
      Names names,
      Credentials keys,
      Supplier<RaftStatus> status,
      Challenges challenges,
      PortEighty port) {
    this.settings = settings;
    this.names = names;
    this.keys = keys;
    this.status = status;
    this.challenges = challenges;
    this.port = port;
    folder = new AcmeFolder(settings.folder());
    present = stored();
    present.ifPresent(keys::present);
  }

  /**
   * Makes {@code keys} present the stored certificate, if there is one. Everything else happens in
   * {@link #look}.
   *
   * @param bindHost where to listen on port 80
   * @param publicUrl where that port redirects to
   */
  public static Renewal start(
      ActorSystem<?> system,
      AcmeSettings settings,
      Names names,
      String bindHost,
      String publicUrl,
      Credentials keys,
      Supplier<RaftStatus> status,
      PeerCalls peers) {
    var challenges = new Challenges(peers);
    var port = new PortEighty(system, bindHost, publicUrl, challenges);
    return new Renewal(settings, names, keys, status, challenges, port);
  }

  /** Returns the pause between two calls of {@link #look}. */
  public Duration pause() {
    return settings.retryAfter().compareTo(LOOK_EVERY) < 0 ? settings.retryAfter() : LOOK_EVERY;
  }

  /** Returns why a certificate that is due hasn't come, or an empty text. */
  public String trouble() {
    return trouble;
  }

  /** Returns whether the trouble is unlikely to pass soon. */
  public boolean keepsFailing() {
    return keepsFailing;
  }

  /** Places an order if one is due and allowed. Blocks, and never throws. */
  public synchronized void look() {
    String before = trouble;
    try {
      Optional<String> closed = port.listen();
      RaftStatus now = status.get();
      // The others take challenges only from members.
      boolean isMember = now.membership().find(now.self()).isPresent();
      String problem = isMember ? renewIfDue() : "";
      trouble = (closed.orElse("") + " " + problem).strip();
    } catch (IOException | RuntimeException e) {
      trouble = "it can't use %s: %s".formatted(settings.folder(), e);
      keepsFailing = true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    if (!trouble.isEmpty() && !trouble.equals(before)) {
      LOG.warn("This node can't get a new certificate, and keeps the present one: {}", trouble);
    }
  }

  private String renewIfDue() throws IOException, InterruptedException {
    folder.applyRetryRequest();
    List<String> wanted = wanted();
    Orders orders = folder.orders().at(settings.directory().toString(), wanted);
    keepsFailing = orders.keepFailing(clock.instant());
    boolean isOfThisCa = orders.directory().equals(settings.directory().toString());
    if (isOfThisCa && present.filter(certificate -> lasts(certificate, wanted)).isPresent()) {
      return "";
    }
    if (awaitsOwnRecord(wanted)) {
      return "%s has no DNS record. The node waits for it until %s."
          .formatted(names.own().orElseThrow(), TIME.format(recordDeadline.orElseThrow()));
    }
    List<String> obstacles = port.obstacles(wanted, HostLookup::system);
    Instant now = clock.instant();
    if (orders.next(now, settings.retryAfter(), obstacles.isEmpty()).equals(now)) {
      orders = order(orders.begun(now, !obstacles.isEmpty()), wanted);
      folder.save(orders);
      if (orders.failures() == 0) {
        return "";
      }
    }
    // The time comes first, because health shortens a long text.
    Instant next = orders.next(clock.instant(), settings.retryAfter(), obstacles.isEmpty());
    String reasons = (String.join(" ", obstacles) + " " + orders.error()).strip();
    return "the next attempt is on %s. %s".formatted(TIME.format(next), reasons);
  }

  /**
   * A new node usually starts before its record exists. Certificates for the common name alone
   * count against a weekly limit that all nodes share.
   */
  private boolean awaitsOwnRecord(List<String> wanted) {
    if (hasCertificateFor(names.common()) || names.own().stream().allMatch(wanted::contains)) {
      return false;
    }
    if (recordDeadline.isEmpty()) {
      recordDeadline =
          Optional.of(clock.instant().plus(settings.retryAfter().multipliedBy(PAUSES_FOR_RECORD)));
    }
    return clock.instant().isBefore(recordDeadline.get());
  }

  private boolean hasCertificateFor(String name) {
    return present.filter(known -> includes(known, name)).isPresent();
  }

  /** A default name without a record would make the order for the common name fail, too. */
  private List<String> wanted() {
    Optional<String> own =
        names
            .own()
            .filter(
                name ->
                    names.isChosen()
                        || hasCertificateFor(name)
                        || !HostLookup.system(name).isEmpty()
                        || !hasCertificateFor(names.common())
                            && HostLookup.system(names.common()).isEmpty());
    return Stream.concat(Stream.of(names.common()), own.stream()).distinct().toList();
  }

  private boolean lasts(Credentials certificate, List<String> wanted) {
    return !certificate.isInLastThird() && wanted.stream().allMatch(n -> includes(certificate, n));
  }

  private boolean includes(Credentials certificate, String name) {
    return certificate.presentsOneCertificateFor(names.common(), name);
  }

  private Orders order(Orders begun, List<String> wanted) throws IOException, InterruptedException {
    folder.save(begun);
    LOG.info("ordering a certificate for {} from {}", wanted, settings.directory());
    try (var client =
        new AcmeClient(
            settings.directory(), settings.ca(), settings.proxy(), AcmeClient.LONGEST_ORDER)) {
      install(client.order(folder.accountKey(), wanted, challenges::publish), wanted);
      LOG.info("got a certificate for {}", wanted);
      return begun.succeeded(settings.directory().toString());
    } catch (AcmeClient.Refused e) {
      return begun.failed(e.getMessage(), e.notBefore());
    } catch (IOException | GeneralSecurityException | TlsException e) {
      return begun.failed(e.toString(), Instant.EPOCH);
    }
  }

  /** Replaces the present certificate only with one that loads and won't be due again at once. */
  private void install(String pem, List<String> wanted) throws IOException {
    Path candidate = settings.folder().resolve("candidate.pem");
    try {
      folder.replace(candidate, pem);
      if (!lasts(load(candidate), wanted)) {
        throw new IOException(
            "the new certificate is already due for renewal; check this machine's clock");
      }
      folder.replace(settings.certificate(), pem);
    } finally {
      Files.deleteIfExists(candidate);
    }
    present = Optional.of(load(settings.certificate()));
    keys.present(present.get());
  }

  private Optional<Credentials> stored() {
    try {
      Optional<Credentials> found =
          Optional.of(settings.certificate()).filter(Files::exists).map(this::load);
      found.ifPresent(Credentials::requireValid);
      return found;
    } catch (TlsException e) {
      LOG.warn("The stored certificate can't be used, so another is ordered: {}", e.getMessage());
      return Optional.empty();
    }
  }

  private Credentials load(Path file) {
    var files = new TlsFiles(file, file, Optional.empty());
    return Credentials.load(files, Credentials.Use.CLIENTS, names.common(), clock);
  }
}
