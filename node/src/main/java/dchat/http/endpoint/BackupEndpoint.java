package dchat.http.endpoint;

import static org.apache.pekko.http.javadsl.server.Directives.get;

import dchat.http.api.Consistency;
import dchat.http.api.Context;
import dchat.http.api.Request;
import dchat.http.message.QueryParameters;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.server.Route;

/**
 * {@code GET /v1/cluster/backup}: the whole chat at one moment, including password hashes and
 * direct messages, read while it is being sent. Any node can answer. With {@code
 * consistency=linearizable}, the backup contains everything acknowledged before the request.
 */
public final class BackupEndpoint extends Endpoint {
  private final BackupStream stream;

  public BackupEndpoint(Context context) {
    super(context);
    stream = new BackupStream(services.backup());
  }

  @Override
  public Route routes() {
    return api.resource("/v1/cluster/backup", () -> get(() -> api.administrator(this::backup)));
  }

  private CompletionStage<HttpResponse> backup(Request request) {
    QueryParameters parameters = request.parameters(Consistency.PARAMETER);
    return consistency
        .await(request, parameters)
        .thenApply(
            fresh -> {
              proposals.note(request, "backup", consensus.status().self().value());
              return stream.response();
            });
  }
}
