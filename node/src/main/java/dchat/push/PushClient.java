package dchat.push;

import dchat.chat.push.PushHistory.Device;
import dchat.chat.push.PushHistory.Sender;
import dchat.http.api.AllowedTargets;
import dchat.http.api.HttpSettings;
import dchat.http.api.TargetClient;
import dchat.raft.cluster.Member;
import dchat.raft.cluster.RaftStatus;
import dchat.service.PushOutcomes;
import dchat.service.PushOutcomes.Attempt;
import dchat.service.PushOutcomes.Kind;
import dchat.service.Services;
import dchat.storage.RootCause;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.util.ByteString;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes encrypted notifications to push services. */
final class PushClient {
  private static final Logger LOG = LoggerFactory.getLogger(PushClient.class);
  private static final Duration ANSWER_WITHIN = Duration.ofSeconds(10);

  /** How long a service keeps a notification for a device that is switched off. */
  static final Duration KEPT = Duration.ofDays(1);

  /** The reason for a refusal is in the body, which may be large or never end. */
  private static final int MAX_REASON_BYTES = 2_048;

  private static final int MAX_REASON_CHARACTERS = 300;
  private static final Duration REASON_WITHIN = Duration.ofSeconds(2);

  /**
   * A notification before its encryption.
   *
   * @param kept how long the service may keep it for a device that is offline
   * @param topic a later notification with the same topic may replace this one at the service
   */
  record Push(byte[] content, Duration kept, String topic, long postedMillis, boolean isPage) {}

  /** What became of a notification. */
  sealed interface Result {
    /** The service has taken it. */
    record Taken() implements Result {}

    /** The device no longer exists, or its owner has forbidden notifications. */
    record Ended() implements Result {}

    /** The device may still exist, but the service hasn't taken its notification. */
    sealed interface Failure extends Result {
      String why();

      /** Returns the service's HTTP status, or 0 if it hasn't answered. */
      int status();

      default boolean isAnswer() {
        return status() != 0;
      }
    }

    /** The service can't take it now, or hasn't answered. */
    record Later(String why, Optional<Duration> wanted, int status) implements Failure {}

    /** Another attempt would fail, too. */
    record Refused(String why, int status) implements Failure {}
  }

  private final ActorSystem<?> system;
  private final TargetClient client;
  private final AllowedTargets allowed;
  private final Services services;
  private final PushOutcomes outcomes;
  private final SenderContact contact;
  private final SenderTokens tokens = new SenderTokens();

  PushClient(ActorSystem<?> system, HttpSettings settings, Services services) {
    this.system = system;
    this.services = services;
    outcomes = services.pushes();
    contact = new SenderContact(settings);
    allowed = settings.pushServices();
    // A name server that hangs must not occupy the threads that run queries.
    var lookups = Thread.ofPlatform().name("dchat-push-lookup").daemon().factory();
    client =
        new TargetClient(
            system, allowed, settings.outboundProxy(), Executors.newCachedThreadPool(lookups));
  }

  /**
   * Returns the domain and port of a device's push service. Some services have many hosts, which
   * are likely to fail together.
   */
  static String serviceOf(Device device) {
    URI url = URI.create(device.address());
    String host = url.getHost().toLowerCase(Locale.ROOT);
    return host.replaceFirst("^.*\\.([^.]+\\.[a-z][^.]*)$", "$1") + ":" + AllowedTargets.port(url);
  }

  /** Sends a notification, and records the result. Never fails. */
  CompletionStage<Result> send(Device device, Push push, Sender sender, long now) {
    var keys = new SenderKeys(sender.publicKey(), sender.privateKey());
    RaftStatus status = services.consensus().status();
    String address =
        contact.address(status.membership().find(status.self()).flatMap(Member::clientUrl));
    HttpRequest request;
    URI url;
    try {
      url = URI.create(device.address());
      request = request(device, push, tokens.authorization(keys, url, address, now));
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      outcomes.count(Kind.REFUSED);
      return CompletableFuture.completedFuture(new Result.Refused(RootCause.describe(e), 0));
    }
    return client
        .send(url, request, ANSWER_WITHIN, response -> result(url, response))
        .exceptionally(failure -> failure(url, failure))
        .whenComplete((result, never) -> record(device, push, result));
  }

  /**
   * Only Mozilla gets a {@code Topic}, because it drops a subscription with a long backlog. Google
   * delivers only 20 pushes with a topic to a device, and then one every three minutes.
   */
  static HttpRequest request(Device device, Push push, String authorization)
      throws GeneralSecurityException {
    URI url = URI.create(device.address());
    byte[] secret = Curve.bytes(device.secret());
    HttpRequest request =
        HttpRequest.POST(TargetClient.path(url))
            .withEntity(
                ContentTypes.APPLICATION_OCTET_STREAM,
                Encryption.encrypt(push.content(), Curve.bytes(device.key()), secret))
            .addHeader(RawHeader.create("Content-Encoding", "aes128gcm"))
            .addHeader(RawHeader.create("TTL", Long.toString(push.kept().toSeconds())))
            .addHeader(RawHeader.create("Urgency", "high"))
            .addHeader(RawHeader.create("Authorization", authorization));
    return serviceOf(device).startsWith("mozilla.com:")
        ? request.addHeader(RawHeader.create("Topic", Encryption.topic(push.topic(), secret)))
        : request;
  }

  /** Returns false for a service that the settings have dropped, which the health ignores. */
  boolean isAllowed(Device device) {
    return allowed.refusal(URI.create(device.address())).isEmpty();
  }

  private void record(Device device, Push push, Result result) {
    outcomes.count(
        switch (result) {
          case Result.Taken taken -> Kind.ACCEPTED;
          case Result.Ended ended -> Kind.EXPIRED;
          case Result.Refused refused -> refused.isAnswer() ? Kind.REFUSED : Kind.FAILED;
          case Result.Later later -> Kind.FAILED;
        });
    String service = serviceOf(device);
    var attempt = new Attempt(device.account(), push.postedMillis(), push.isPage());
    if (result instanceof Result.Taken) {
      outcomes.accepted(service);
    } else if (result instanceof Result.Failure failure
        && isAllowed(device)
        && outcomes.failed(service, attempt, failure.status(), result instanceof Result.Refused)) {
      LOG.warn("a request to the push service {} has failed: {}", service, failure.why());
    }
  }

  private CompletionStage<Result> result(URI url, HttpResponse response) {
    int status = response.status().intValue();
    // Edge's service throttles with 406, and gives its reasons in a header.
    boolean isThrottled =
        status == 429 || status == 406 && response.getHeader("Retry-After").isPresent();
    boolean isTemporary = isThrottled || status == 408 || status >= 500;
    String header = response.getHeader("X-WNS-Error-Description").map(HttpHeader::value).orElse("");
    return switch (status) {
      case 200, 201, 202, 204 -> withoutBody(response, new Result.Taken());
      case 404, 410 -> withoutBody(response, new Result.Ended());
      default ->
          beginning(response)
              .thenApply(body -> oneLine(url, header + " " + body))
              .thenApply(reason -> "HTTP " + status + (reason.isEmpty() ? "" : ": " + reason))
              .thenApply(
                  why ->
                      isTemporary
                          ? new Result.Later(why, retryAfter(response), status)
                          : new Result.Refused(why, status));
    };
  }

  private CompletionStage<Result> withoutBody(HttpResponse response, Result result) {
    response.discardEntityBytes(system);
    return CompletableFuture.completedFuture(result);
  }

  private CompletionStage<String> beginning(HttpResponse response) {
    return response
        .entity()
        .getDataBytes()
        .takeWithin(REASON_WITHIN)
        .scan(ByteString.emptyByteString(), ByteString::concat)
        .takeWhile(body -> body.size() < MAX_REASON_BYTES, true)
        .runWith(Sink.last(), system)
        .thenApply(body -> body.take(MAX_REASON_BYTES).utf8String())
        .exceptionally(broken -> "");
  }

  /** Returns untrusted text as one short line, without the device's secret address. */
  private static String oneLine(URI url, String body) {
    String secret = TargetClient.path(url);
    String line =
        (secret.length() > 1 ? body.replace(secret, "...") : body)
            .replaceAll("<[^<>]*>|[\\p{C}\\p{Z}]", " ")
            .replaceAll(" +", " ")
            .strip();
    if (line.codePointCount(0, line.length()) > MAX_REASON_CHARACTERS) {
      return line.substring(0, line.offsetByCodePoints(0, MAX_REASON_CHARACTERS)) + "...";
    }
    return line;
  }

  /** Ignores dates, because the clocks may differ. */
  private static Optional<Duration> retryAfter(HttpResponse response) {
    return response
        .getHeader("Retry-After")
        .map(HttpHeader::value)
        .filter(value -> value.matches("[0-9]{1,6}"))
        .map(value -> Duration.ofSeconds(Long.parseLong(value)));
  }

  private Result failure(URI url, Throwable failure) {
    // RootCause would blame the disk for a timeout.
    String why =
        RootCause.of(failure) instanceof TimeoutException
            ? "no response within %d seconds".formatted(ANSWER_WITHIN.toSeconds())
            : oneLine(url, RootCause.describe(failure));
    return RootCause.of(failure) instanceof TargetClient.RefusedException
        ? new Result.Refused(why, 0)
        : new Result.Later(why, Optional.empty(), 0);
  }
}
