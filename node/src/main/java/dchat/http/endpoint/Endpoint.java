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
import dchat.http.api.Request;
import dchat.http.message.Json;
import dchat.http.message.ProblemType;
import dchat.service.Caller;
import dchat.service.Consensus;
import dchat.service.Services;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.server.Route;

/**
 * The routes of one resource, and what their handlers work with. A handler is a plain method that
 * runs on a virtual thread ({@link #asMember}, {@link #await}), or returns a future if it must not
 * change threads ({@link Api#member}).
 */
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

  /** Like {@link Api#reader}, for a handler that may wait. */
  protected final Route asReader(BiFunction<Request, Optional<Caller>, HttpResponse> handler) {
    return api.reader(onVirtualThread(handler));
  }

  /** Like {@link Api#member}, for a handler that may wait. */
  protected final Route asMember(BiFunction<Request, Caller, HttpResponse> handler) {
    return api.member(onVirtualThread(handler));
  }

  /** Like {@link Api#authority}, for a handler that may wait. */
  protected final Route asAuthority(BiFunction<Request, Authority, HttpResponse> handler) {
    return api.authority(onVirtualThread(handler));
  }

  private static <T> BiFunction<Request, T, CompletionStage<HttpResponse>> onVirtualThread(
      BiFunction<Request, T, HttpResponse> handler) {
    return (request, sender) ->
        CompletableFuture.supplyAsync(
            () -> handler.apply(request, sender), Thread::startVirtualThread);
  }

  /** Waits for a result. If it fails, the request is answered with that failure. */
  protected static <T> T await(CompletionStage<T> result) {
    return result.toCompletableFuture().join();
  }

  /**
   * Runs a query on another thread, because SQLite's native code would hold up all virtual ones.
   */
  protected final <T> T query(Supplier<T> query) {
    return await(CompletableFuture.supplyAsync(query, blocking));
  }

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
