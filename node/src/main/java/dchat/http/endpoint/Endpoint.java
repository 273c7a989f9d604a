package dchat.http.endpoint;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.command.Role;
import dchat.http.api.Api;
import dchat.http.api.Authority;
import dchat.http.api.Consistency;
import dchat.http.api.Context;
import dchat.http.api.HttpSettings;
import dchat.http.api.Proposals;
import dchat.http.api.Rejections;
import dchat.http.message.Json;
import dchat.http.message.ProblemType;
import dchat.service.Consensus;
import dchat.service.Services;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.server.Route;

/** The routes of one resource, and what their handlers work with. */
public abstract class Endpoint {
  protected final Api api;
  protected final Proposals proposals;
  protected final Consistency consistency;
  protected final HttpSettings settings;
  protected final Services services;
  protected final Consensus consensus;
  protected final Lookups lookups;

  /** Runs queries. */
  protected final Executor blocking;

  protected Endpoint(Context context) {
    api = context.api();
    proposals = context.proposals();
    consistency = context.consistency();
    settings = context.settings();
    services = context.services();
    consensus = services.consensus();
    blocking = context.blocking();
    lookups = new Lookups(services, blocking);
  }

  public abstract Route routes();

  /**
   * Checks the role as this node knows it. The state machine checks it again for a command.
   *
   * @throws dchat.http.message.ProblemException if the sender has a lower role
   */
  protected final void require(Role role, Authority by) {
    if (!by.role(services.moderation()).includes(role)) {
      throw ProblemType.NOT_ALLOWED.exception(Rejections.onlyFor(role));
    }
  }

  protected static CompletionStage<HttpResponse> answer(ObjectNode body) {
    return CompletableFuture.completedFuture(Json.response(body));
  }

  /** Answers with a body that needs the database. */
  protected final CompletionStage<HttpResponse> answerFromDatabase(Supplier<ObjectNode> body) {
    return CompletableFuture.supplyAsync(() -> Json.response(body.get()), blocking);
  }
}
