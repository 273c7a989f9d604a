package dchat.http.endpoint.cluster;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.get;
import static org.apache.pekko.http.javadsl.server.Directives.post;

import dchat.backup.HeldFiles;
import dchat.http.api.Consistency;
import dchat.http.api.Context;
import dchat.http.api.Request;
import dchat.http.endpoint.Endpoint;
import dchat.http.message.Problem;
import dchat.http.message.ProblemType;
import dchat.http.message.QueryParameters;
import dchat.verification.Verdict;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.http.javadsl.server.Route;

/**
 * {@code GET /v1/cluster/backup}: the whole chat at one moment, including password hashes and
 * direct messages, read while it is being sent. Any node can answer. With {@code
 * consistency=linearizable}, the backup contains everything acknowledged before the request. The
 * node first compares its tables with those of the others. {@code POST} leaves out the files that
 * its body lists.
 */
public final class BackupEndpoint extends Endpoint {
  private static final String VERIFIED = "DChat-Verified";

  private final BackupStream stream;

  public BackupEndpoint(Context context) {
    super(context);
    stream = new BackupStream(services.backup());
  }

  @Override
  public Route routes() {
    return api.resource(
        "/v1/cluster/backup",
        () ->
            concat(
                get(() -> asAdministrator(request -> backup(request, Optional.empty()))),
                post(() -> asAdministrator(this::incremental))));
  }

  private HttpResponse incremental(Request request) {
    byte[] held = await(request.body(HeldFiles.MAX_BYTES));
    if (held.length % HeldFiles.BYTES_PER_FILE != 0) {
      throw ProblemType.BAD_REQUEST.exception("The body must have 16 bytes for each file.");
    }
    return backup(request, Optional.of(new HeldFiles(held)));
  }

  private HttpResponse backup(Request request, Optional<HeldFiles> held) {
    QueryParameters parameters = request.parameters(Consistency.PARAMETER);
    boolean local = !Consistency.isLinearizable(parameters);
    await(consistency.await(request, parameters));
    CompletableFuture<Verdict> verdict = services.verify().get().toCompletableFuture();
    // Clients and proxies don't wait for minutes, so a large chat is answered before its verdict.
    long wait = settings.proposeTimeout().plus(settings.readTimeout()).toMillis();
    Optional<Verdict> known =
        Optional.ofNullable(await(verdict.copy().completeOnTimeout(null, wait, MILLISECONDS)));
    Optional<Problem> problem = known.flatMap(found -> refusal(found, local));
    if (problem.isPresent()) {
      return problem.get().response();
    }
    request.exchange().admitBackup();
    HttpResponse response =
        stream.response(
            onVirtualThread(() -> refusal(await(verdict), local)).toCompletableFuture(),
            held,
            request.exchange()::atEnd);
    auditNote(request.addressName(), "backup", consensus.status().self().value());
    String verified =
        known.map(found -> Boolean.toString(found == Verdict.VERIFIED)).orElse("pending");
    return response.addHeader(RawHeader.create(VERIFIED, verified));
  }

  /** While the nodes differ, an administrator needs a local backup of each before repairing any. */
  private static Optional<Problem> refusal(Verdict verdict, boolean local) {
    return switch (verdict) {
      case VERIFIED, UNVERIFIED -> Optional.empty();
      case DISPUTED ->
          local
              ? Optional.empty()
              : Optional.of(
                  Problem.of(
                      ProblemType.NO_QUORUM,
                      "The nodes' tables differ, and no majority shows which are right. See dchat"
                          + " cluster status. To back up this node as it is, use --local."));
      case OUTVOTED ->
          Optional.of(
              Problem.of(
                      ProblemType.NOT_READY,
                      "This node's tables differ from the majority's. Ask another node.")
                  .with("Retry-After", "5"));
    };
  }
}
