package dchat.http.api;

import dchat.http.message.JsonFields;
import dchat.http.message.ProblemType;
import dchat.http.message.QueryParameters;
import dchat.http.message.RequestBody;
import dchat.http.message.Valid;
import java.net.InetAddress;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** A request. Endpoints read its parts with these methods. */
public final class Request {
  private static final CompletionStage<Done> DONE =
      CompletableFuture.completedFuture(Done.getInstance());
  private static final String BEARER = "Bearer ";
  private static final int MAX_TOKEN_CHARACTERS = 128;

  private final HttpRequest http;
  private final RequestBody bodies;
  private final ClientAddress addresses;
  private volatile boolean bodyRead;
  private volatile boolean parametersRead;
  private volatile long readIndex;
  private volatile long receivedBytes;

  Request(HttpRequest http, RequestBody bodies, ClientAddress addresses) {
    this.http = http;
    this.bodies = bodies;
    this.addresses = addresses;
  }

  HttpRequest http() {
    return http;
  }

  /** Records that whatever the endpoint reads from now on includes the entries up to this index. */
  void readsFrom(long appliedIndex) {
    readIndex = appliedIndex;
  }

  long readIndex() {
    return readIndex;
  }

  /** Returns whether the path is below {@code /v1}. */
  boolean isVersioned() {
    return http.getUri().getPathString().startsWith("/v1/");
  }

  /** Returns the scheme and host by which the client has reached this node. */
  public Optional<String> origin() {
    return header("Host").map(host -> http.getUri().getScheme() + "://" + host);
  }

  public Optional<String> header(String name) {
    return http.getHeader(name).map(HttpHeader::value);
  }

  /**
   * @param known the parameters that this path supports
   * @throws dchat.http.message.ProblemException if there are other parameters, or one occurs twice
   */
  public QueryParameters parameters(String... known) {
    parametersRead = true;
    return QueryParameters.of(http, known);
  }

  /** Returns what the request takes from the node. */
  public Exchange exchange() {
    return http.getAttribute(Exchange.KEY).orElseThrow();
  }

  /** Reads the body. Call it once. */
  public CompletionStage<byte[]> body() {
    return body(bodies.maxBytes());
  }

  /** Reads a body that may be larger than a command; see {@link RequestBody}. Call it once. */
  public CompletionStage<byte[]> body(int maxBytes) {
    bodyRead = true;
    return bodies.read(http, maxBytes, exchange()::borrowForBody, bytes -> receivedBytes = bytes);
  }

  /** Returns the body's declared length, or for a chunked one, how much {@link #body} has read. */
  public long bodyLength() {
    return http.entity().getContentLengthOption().orElse(receivedBytes);
  }

  /** Returns the body as it arrives, whatever its length. Call it once. */
  public Source<ByteString, ?> stream() {
    bodyRead = true;
    // A connection that breaks is an everyday event on a phone, and no error of this node.
    return http.entity()
        .withoutSizeLimit()
        .getDataBytes()
        .mapError(
            Throwable.class, _ -> ProblemType.BAD_REQUEST.exception("The body can't be read."));
  }

  /** Returns the length of the body, if the client has announced it. */
  public Optional<Long> contentLength() {
    OptionalLong length = http.entity().getContentLengthOption();
    return length.isPresent() ? Optional.of(length.getAsLong()) : Optional.empty();
  }

  /** Returns the type of the body with its charset or boundary. */
  public ContentType entityType() {
    return http.entity().getContentType();
  }

  /** Returns the type of the body. */
  public String contentType() {
    return http.entity().getContentType().toString();
  }

  /**
   * Reads the body, which must be a JSON object.
   *
   * @param known the fields that it may contain
   */
  public CompletionStage<JsonFields> fields(String... known) {
    return body().thenApply(body -> JsonFields.of(body, known));
  }

  /** The same for a request that may have no body. */
  public CompletionStage<JsonFields> optionalFields(String... known) {
    return body()
        .thenApply(body -> body.length == 0 ? JsonFields.none() : JsonFields.of(body, known));
  }

  /**
   * Refuses parameters and a body that the endpoint hasn't read, because ignoring what a client
   * asks for could do something else than it wants.
   *
   * @return empty if there is nothing to wait for
   */
  Optional<CompletionStage<JsonFields>> refuseRest() {
    if (!parametersRead && http.getUri().rawQueryString().isPresent()) {
      parameters();
    }
    boolean empty = http.entity() instanceof HttpEntity.Strict strict && strict.getData().isEmpty();
    return bodyRead || empty ? Optional.empty() : Optional.of(optionalFields());
  }

  /** Drops the body if the endpoint hasn't read it. */
  CompletionStage<Done> skipBody() {
    return bodyRead ? DONE : bodies.skip(http);
  }

  /** Returns the {@code Idempotency-Key}, which identifies repetitions, or a new id. */
  public String idempotencyKey() {
    return chosenKey().orElseGet(Request::newId);
  }

  /** Returns the {@code Idempotency-Key} if the client has sent one. */
  Optional<String> chosenKey() {
    return header("Idempotency-Key").map(key -> Valid.id("Idempotency-Key", key));
  }

  /**
   * Returns a secret that only a repetition of this request in the same session has too. With the
   * admin token it is random, because what is derived from a weak token lets people guess it.
   */
  public String secret(Authority by) {
    return idempotencyKey()
        + ' '
        + by.member().flatMap(member -> token()).orElseGet(Request::newId);
  }

  /** Returns an id for a command whose client didn't choose one. */
  public static String newId() {
    return UUID.randomUUID().toString();
  }

  /** Returns the client's address; empty only if there is no connection, for example in a test. */
  public Optional<InetAddress> address() {
    return addresses.of(http);
  }

  /** Returns the client's address, or empty if a proxy seems to have passed the request on. */
  public Optional<InetAddress> directAddress() {
    return addresses.direct(http);
  }

  /** Returns whether the client has no limits. */
  boolean isFromExemptAddress() {
    return addresses.isExempt(http);
  }

  /** Returns the client's address as text, as a key for limits. */
  public String addressName() {
    return addresses.name(http);
  }

  /**
   * Returns the token of a session, valid or not.
   *
   * @throws dchat.http.message.ProblemException if the {@code Authorization} header contains none
   */
  public Optional<String> token() {
    Optional<String> token =
        bearer().filter(text -> !text.isEmpty() && text.length() <= MAX_TOKEN_CHARACTERS);
    if (token.isEmpty() && header("Authorization").isPresent()) {
      throw Rejections.unauthorized(
              ProblemType.SESSION_ENDED,
              "The Authorization header must be: Bearer TOKEN, with a session's token.")
          .asException();
    }
    return token;
  }

  /** Returns the token of a session, or the admin token. */
  Optional<String> bearer() {
    return bearer(http);
  }

  static Optional<String> bearer(HttpRequest request) {
    return request
        .getHeader("Authorization")
        .map(HttpHeader::value)
        .filter(value -> value.regionMatches(true, 0, BEARER, 0, BEARER.length()))
        .map(value -> value.substring(BEARER.length()).strip());
  }
}
