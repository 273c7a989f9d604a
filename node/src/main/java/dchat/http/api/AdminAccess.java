package dchat.http.api;

import dchat.chat.command.Sha256;
import dchat.http.message.Problem;
import dchat.http.message.ProblemType;
import dchat.service.LockoutLog;
import dchat.service.RateLimiter;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.function.Predicate;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.RemoteAddress;

/** Decides who may administer the cluster: anyone who sends the admin token. */
public final class AdminAccess {
  /** Added by proxies. With these headers, the connection's address isn't the client's. */
  private static final List<String> FORWARDED = List.of("Forwarded", "X-Forwarded-For");

  private static final RateLimiter.Rate WRONG_TOKENS =
      new RateLimiter.Rate(10, Duration.ofSeconds(5));

  private static final int REMEMBERED_TOKENS = 64;
  private static final String WRONG_TOKEN = "Wrong admin token.";

  private static final String HOW_TO_CONFIGURE =
      "Configure one token on all nodes (DCHAT_ADMIN_TOKEN_FILE, or dchat.http.admin-token-file)"
          + " and send it.";

  private final Optional<AdminToken> token;
  private final ClientAddress addresses;
  private final Predicate<String> isSession;
  private final RateLimiter wrongTokens = new RateLimiter(WRONG_TOKENS, System::nanoTime);
  private final LockoutLog lockouts = new LockoutLog();

  /** The digests of the latest wrong tokens. */
  private final SequencedSet<ByteBuffer> refused = new LinkedHashSet<>();

  /**
   * @param token empty if nobody can administer this node
   * @param isSession returns whether a token belongs to a session, and so isn't a guess
   */
  public AdminAccess(
      Optional<AdminToken> token, ClientAddress addresses, Predicate<String> isSession) {
    this.token = token;
    this.addresses = addresses;
    this.isSession = isSession;
  }

  /** Returns why this request is refused; empty if it isn't. */
  public Optional<Problem> refusal(HttpRequest request) {
    if (request.getHeader("Origin").isPresent()) {
      // Browsers add this header to requests from scripts of any website.
      return Optional.of(
          Problem.of(ProblemType.ADMIN_ONLY, "The cluster can't be administered from a browser."));
    }
    if (token.isEmpty()) {
      return Optional.of(unauthorized("This node has no admin token. " + HOW_TO_CONFIGURE));
    }
    Optional<String> given = Request.bearer(request);
    if (given.isEmpty() || isSession.test(given.get())) {
      return Optional.of(
          refusal(request, token.get(), "Send the admin token: Authorization: Bearer TOKEN."));
    }
    String caller = addresses.name(request);
    Optional<Duration> wait = wrongTokens.tryTake(caller);
    if (wait.isPresent()) {
      lockouts.note(caller, "wrong admin tokens");
      return Optional.of(
          Problem.of(ProblemType.TOO_MANY_ATTEMPTS, "Too many wrong tokens. Wait a moment.")
              .with("Retry-After", Long.toString(wait.get().toSeconds() + 1)));
    }
    if (!token.get().matches(given.get())) {
      if (isRepeated(given.get())) {
        forgive(request);
        return Optional.of(refusal(request, token.get(), WRONG_TOKEN));
      }
      // The client may have read a replaced file before this node.
      token.get().refresh();
      if (!token.get().matches(given.get())) {
        return Optional.of(refusal(request, token.get(), WRONG_TOKEN));
      }
    }
    forgive(request);
    return Optional.empty();
  }

  /**
   * Remembers a wrong token. Sending it again is no further guess: nodes and scripts do that for
   * minutes while a new token reaches one machine after the other.
   */
  private synchronized boolean isRepeated(String wrong) {
    var digest = ByteBuffer.wrap(Sha256.of(wrong.getBytes(StandardCharsets.UTF_8)));
    boolean known = refused.remove(digest);
    refused.add(digest);
    if (refused.size() > REMEMBERED_TOKENS) {
      refused.removeFirst();
    }
    return known;
  }

  /** Reverts what {@link #refusal} has counted. */
  void forgive(HttpRequest request) {
    wrongTokens.giveBack(addresses.name(request));
  }

  /**
   * Returns the refusal for a token that is neither a session's nor the admin token, for routes
   * that accept both.
   *
   * @param refusal why it isn't accepted as the admin token
   */
  Problem neither(HttpRequest request, Problem refusal) {
    return refusal.type() == ProblemType.TOO_MANY_ATTEMPTS
        ? refusal
        : withFile(
            request,
            Rejections.unauthorized(
                ProblemType.SESSION_ENDED,
                "This is neither a session token nor the admin token. Sign in again."));
  }

  /**
   * Returns the refusal for a request without a token, for routes that accept a session or the
   * admin token. For clients on this machine, it contains the token's location.
   */
  Problem signInOrToken(HttpRequest request) {
    return withFile(
        request,
        Problem.of(ProblemType.SIGN_IN_REQUIRED, "Sign in first, or send the admin token.")
            .with("WWW-Authenticate", "Bearer realm=\"dchat\""));
  }

  private Problem withFile(HttpRequest request, Problem problem) {
    return token
        .flatMap(AdminToken::file)
        .filter(file -> isFromThisMachine(request) && request.getHeader("Origin").isEmpty())
        .map(file -> problem.withMember("adminTokenFile", file.toString()))
        .orElse(problem);
  }

  /**
   * For clients on this machine, the refusal contains the location of the generated token. File
   * permissions protect it.
   */
  private static Problem refusal(HttpRequest request, AdminToken right, String detail) {
    if (right.file().isEmpty()) {
      return unauthorized(detail);
    }
    String file = right.file().get().toString();
    return isFromThisMachine(request)
        ? unauthorized(detail + " This node's token is in " + file + ".")
            .withMember("adminTokenFile", file)
        : unauthorized(
            "This node's admin token can only be read on the node's own machine. "
                + HOW_TO_CONFIGURE);
  }

  private static boolean isFromThisMachine(HttpRequest request) {
    return FORWARDED.stream().noneMatch(name -> request.getHeader(name).isPresent())
        && request
            .getAttribute(AttributeKeys.remoteAddress)
            .flatMap(RemoteAddress::getAddress)
            .filter(InetAddress::isLoopbackAddress)
            .isPresent();
  }

  private static Problem unauthorized(String detail) {
    return Problem.of(ProblemType.ADMIN_TOKEN_REQUIRED, detail)
        .with("WWW-Authenticate", "Bearer realm=\"dchat admin\"");
  }
}
