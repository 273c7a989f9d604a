package dchat.http.api;

import dchat.http.message.Json;
import dchat.http.message.Problem;
import dchat.http.message.ProblemType;
import dchat.raft.cluster.Member;
import dchat.service.Consensus;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;

/**
 * Decides what a node that doesn't lead does with a write. Below {@code /v1}, it forwards the write
 * to the leader, unless the client wants a redirect. For {@code POST /chat}, it redirects by
 * default, also without a leader, because programs rely on that.
 */
public final class Redirects {
  /** How a request chooses between forwarding and redirecting (RFC 7240, {@code Prefer}). */
  private static final String PREFERENCE = "dchat-not-leader=";

  private final HttpSettings settings;
  private final Consensus consensus;

  Redirects(HttpSettings settings, Consensus consensus) {
    this.settings = settings;
    this.consensus = consensus;
  }

  /**
   * Does expensive work that ends with a proposal. If this node would redirect the proposal anyway,
   * it redirects the request at once instead.
   */
  public HttpResponse orRedirect(Request request, Supplier<HttpResponse> work) {
    return consensus.status().isLeader() || forwards(request)
        ? work.get()
        : toLeader(request, consensus.status().leader());
  }

  boolean forwards(Request request) {
    return preference(request).orElseGet(() -> request.isVersioned() || settings.forward());
  }

  /** Changes of members are redirected by default, as in earlier versions. */
  public boolean forwardsChange(Request request) {
    return preference(request).orElse(settings.forward());
  }

  /** Returns whether the client wants the write to be forwarded, if it wants anything. */
  private static Optional<Boolean> preference(Request request) {
    for (HttpHeader header : request.http().getHeaders()) {
      if (header.is("prefer")) {
        for (String preference : header.value().split("[,;]")) {
          String wanted = preference.strip().toLowerCase(Locale.ROOT).replace("\"", "");
          // RFC 7240: ignore unknown preferences.
          if (wanted.equals(PREFERENCE + "forward")) {
            return Optional.of(true);
          }
          if (wanted.equals(PREFERENCE + "redirect")) {
            return Optional.of(false);
          }
        }
      }
    }
    return Optional.empty();
  }

  /**
   * Redirects to the public address if there is one, because clients may not be able to reach the
   * nodes directly.
   */
  public HttpResponse toLeader(Request request, Optional<Member> leader) {
    return to(
        leader.flatMap(member -> settings.publicUrl().or(member::clientUrl)), request, leader);
  }

  /**
   * Redirects to the leader's own address, for operators. The public address might lead to any
   * node.
   */
  public HttpResponse toNode(Request request, Optional<Member> leader) {
    return to(leader.flatMap(Member::clientUrl), request, leader);
  }

  /** Without a known URL of the leader, answers that there is no leader at the moment. */
  private HttpResponse to(Optional<String> base, Request request, Optional<Member> leader) {
    boolean redirects = !request.isVersioned() && !preference(request).orElse(false);
    if (base.isEmpty() && !redirects) {
      // Most clients take a redirect without an address for a success.
      return Problem.of(
              ProblemType.NO_QUORUM, "There is no leader at the moment, so nothing was changed.")
          .with("Retry-After", "1")
          .response();
    }
    var uri = request.http().getUri();
    String path = uri.getPathString() + uri.rawQueryString().map(query -> "?" + query).orElse("");
    var body = Json.object();
    body.put("status", "not_leader");
    body.put("leader", base.isPresent() ? leader.orElseThrow().id().value() : null);
    return Json.response(body)
        // After a 302, most clients would send a GET.
        .withStatus(StatusCodes.get(request.isVersioned() ? 307 : settings.redirectStatus()))
        .addHeader(
            base.map(url -> RawHeader.create("Location", url + path))
                .orElseGet(() -> RawHeader.create("Retry-After", "1")));
  }
}
