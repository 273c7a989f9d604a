package dchat.client.api.transport;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.client.api.common.ClientSettings;
import dchat.client.api.common.Session;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** A request for {@link Delivery}, which isn't bound to a node. Built and sent by one thread. */
public final class Request {
  /** Special requirements of a request. */
  public enum Trait {
    /** Each node gets its own admin token. */
    ADMINISTRATIVE,
    /** Repeating the request might have a second effect. */
    ONCE,
    /** Contains a password, so the connection must be encrypted. */
    SECRET,
    /** If it succeeds, the session with which it was sent has ended. */
    ENDS_SESSION,
    /** Sending it may take longer than the budget, so the budget doesn't shorten an attempt. */
    LARGE,
    /** A person is waiting to see it posted, and a second copy is harmless. */
    MESSAGE,
    /** The terminal skips it while its node is busy. */
    OPTIONAL
  }

  private final String method;
  private final String path;
  private final Map<String, String> headers = new HashMap<>();
  private final Set<Trait> traits = EnumSet.noneOf(Trait.class);
  private BodyPublisher body = BodyPublishers.noBody();
  private Optional<Session> session = Optional.empty();
  private Optional<Duration> patience = Optional.empty();
  private Predicate<JsonNode> expected = answer -> true;

  public Request(String method, String path) {
    this.method = method;
    this.path = path;
  }

  /** Returns a request that is done only if the answer has a log index. */
  public static Request command(String method, String path) {
    return new Request(method, path).expecting(answer -> answer.path("index").isIntegralNumber());
  }

  /** Sends a JSON object, given as a map or as a tree. */
  public Request json(Object fields) {
    return body("application/json", Json.write(fields).getBytes(StandardCharsets.UTF_8));
  }

  public Request body(String type, byte[] bytes) {
    body = BodyPublishers.ofByteArray(bytes);
    return header("Content-Type", type);
  }

  public Request header(String name, String value) {
    headers.put(name, value);
    return this;
  }

  /** Repeated requests with the same key take effect only once. */
  public Request key(String key) {
    return header("Idempotency-Key", key);
  }

  /** Sends the session along, if there is one, and only to nodes of its chat. */
  public Request as(Optional<Session> holder) {
    session = holder;
    return this;
  }

  /** Waits this long for each node instead of {@link ClientSettings#attemptTimeout}. */
  public Request waiting(Duration longest) {
    patience = Optional.of(longest);
    return this;
  }

  /** Asks the next node if a successful answer doesn't pass this test. */
  public Request expecting(Predicate<JsonNode> test) {
    expected = test;
    return this;
  }

  public Request with(Trait trait) {
    traits.add(trait);
    return this;
  }

  boolean is(Trait trait) {
    return traits.contains(trait);
  }

  /** Returns whether it is short, and may be abandoned and repeated at any time. */
  boolean isOrdinary() {
    return !is(Trait.ONCE) && patience.isEmpty();
  }

  boolean expects(JsonNode answer) {
    return expected.test(answer);
  }

  /** Is equal for a request and its retries. */
  String signature() {
    return this + " " + headers.keySet();
  }

  /** Returns the chat of the session. */
  Optional<String> chat() {
    return session.flatMap(Session::chat);
  }

  public Optional<Duration> patience() {
    return patience;
  }

  public HttpRequest.Builder to(URI node) {
    HttpRequest.Builder request = Routes.request(node.resolve(path)).method(method, body);
    headers.forEach(request::header);
    session.ifPresent(s -> request.header("Authorization", s.authorization()));
    return request;
  }

  /** Doesn't contain secrets. */
  @Override
  public String toString() {
    return method + " " + path;
  }

  /** Encodes a text for a path or a query. */
  public static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }
}
