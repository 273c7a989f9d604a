package dchat.http.endpoint;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.command.ModerationCommand;
import dchat.chat.command.Origin;
import dchat.chat.command.Role;
import dchat.chat.conversation.VisiblePeople;
import dchat.http.api.Api;
import dchat.http.api.Authority;
import dchat.http.api.Consistency;
import dchat.http.api.Context;
import dchat.http.api.Futures;
import dchat.http.api.HttpSettings;
import dchat.http.api.Proposals;
import dchat.http.api.Redirects;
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
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.server.Route;

/**
 * The routes of one resource, and what their handlers work with. A handler is a plain method that
 * runs on a virtual thread, and may {@link #await} results. Only posting, probes, uploads and
 * streams use the asynchronous directives of {@link Api}.
 */
public abstract class Endpoint {
  protected final Api api;
  protected final Proposals proposals;
  protected final Redirects redirects;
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
    redirects = context.redirects();
    consistency = context.consistency();
    settings = context.settings();
    services = context.services();
    consensus = services.consensus();
    blocking = context.blocking();
    lookups = new Lookups(services, blocking);
  }

  public abstract Route routes();

  /** For everyone. */
  protected final Route asAnyone(Function<Request, HttpResponse> handler) {
    return api.anyone(request -> onVirtualThread(() -> handler.apply(request)));
  }

  /** For signed-in users, and for guests where they are allowed. */
  protected final Route asReader(BiFunction<Request, Optional<Caller>, HttpResponse> handler) {
    return api.reader((request, reader) -> onVirtualThread(() -> handler.apply(request, reader)));
  }

  /** For signed-in users. */
  protected final Route asMember(BiFunction<Request, Caller, HttpResponse> handler) {
    return api.member((request, member) -> onVirtualThread(() -> handler.apply(request, member)));
  }

  /** For signed-in users and administrators. The state machine decides who may run a command. */
  protected final Route asAuthority(BiFunction<Request, Authority, HttpResponse> handler) {
    return asAnyone(request -> handler.apply(request, api.authorityOf(request)));
  }

  /** For readers and administrators. The sender is empty for a guest. */
  protected final Route asReaderOrAuthority(
      BiFunction<Request, Optional<Authority>, HttpResponse> handler) {
    return asAnyone(request -> handler.apply(request, api.readerOrAuthorityOf(request)));
  }

  /** The same if all of them get the same response. */
  protected final Route asReaderOrAdministrator(Function<Request, HttpResponse> handler) {
    return asReaderOrAuthority((request, sender) -> handler.apply(request));
  }

  /** For requests with the admin token. */
  protected final Route asAdministrator(Function<Request, HttpResponse> handler) {
    return api.withAdminToken(() -> asAnyone(handler));
  }

  protected static <T> CompletionStage<T> onVirtualThread(Supplier<T> work) {
    return CompletableFuture.supplyAsync(work, Thread::startVirtualThread);
  }

  /** Waits for a result. If it fails, the request is answered with that failure. */
  protected static <T> T await(CompletionStage<T> result) {
    return Futures.await(result);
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

  /** Returns whom a reader, 0 for a guest or an administrator, may know of. */
  protected final VisiblePeople peopleVisibleTo(long reader) {
    return services.moderation().isLimited(reader)
        ? query(() -> services.peopleVisibleTo(reader))
        : VisiblePeople.ALL;
  }

  /** Answers with a body that needs the database. */
  protected final HttpResponse answerFromDatabase(Supplier<ObjectNode> body) {
    return query(() -> Json.response(body.get()));
  }

  /** Adds something to the audit log that an administrator did outside of the chat. */
  protected final void auditNote(String address, String action, String target) {
    consensus.submitAndForget(
        new ModerationCommand.Note(Origin.administrator(address), action, target));
  }

  /** Returns the base URL for links that people can open. */
  protected final String publicUrl(Request request) {
    return settings.publicUrl().or(request::origin).orElse("");
  }
}
