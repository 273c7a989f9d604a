package dchat.http.endpoint;

import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.delete;
import static org.apache.pekko.http.javadsl.server.Directives.get;
import static org.apache.pekko.http.javadsl.server.Directives.put;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.Account;
import dchat.chat.Accounts;
import dchat.chat.command.ChatResult;
import dchat.chat.command.MemberCommand.SetPicture;
import dchat.chat.command.ModerationCommand.SetDisplayName;
import dchat.chat.command.SharedFile;
import dchat.chat.history.FileHistory;
import dchat.http.api.Api;
import dchat.http.api.Authority;
import dchat.http.api.Context;
import dchat.http.api.Proposals;
import dchat.http.api.Rejections;
import dchat.http.api.Request;
import dchat.http.message.Json;
import dchat.http.message.ProblemType;
import dchat.http.message.Responses;
import dchat.http.message.Valid;
import dchat.service.Caller;
import dchat.service.Services;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.server.Route;

/**
 * {@code /v1/people}: how people look, with their display names and pictures. Clients read that
 * once instead of getting it with each message. A picture is a file that belongs to an account.
 */
public final class PortraitEndpoints {
  /** Everybody loads the pictures of everybody. */
  private static final int MAX_BYTES = 128 * 1024;

  private final Api api;
  private final Proposals proposals;
  private final Services services;
  private final FileHistory history;
  private final Executor blocking;

  public PortraitEndpoints(Context context) {
    api = context.api();
    proposals = context.proposals();
    services = context.services();
    history = new FileHistory(services.history());
    blocking = context.blocking();
  }

  public Route routes() {
    return concat(
        api.resource("/v1/people", () -> get(() -> api.reader((request, reader) -> list(request)))),
        api.resource(
            "/v1/accounts/{name}/picture",
            name ->
                concat(
                    put(() -> api.member((request, member) -> choose(request, member, name))),
                    delete(() -> api.member((request, member) -> remove(request, member, name))))),
        api.resource(
            "/v1/accounts/{name}/display-name",
            name ->
                concat(
                    put(() -> api.authority((request, by) -> rename(request, by, name))),
                    delete(
                        () ->
                            api.authority(
                                (request, by) ->
                                    rename(request, by, name, Optional.<String>empty()))))));
  }

  private CompletionStage<HttpResponse> list(Request request) {
    request.parameters();
    return CompletableFuture.supplyAsync(
        () -> {
          Accounts accounts = services.accounts();
          Set<Long> mistakable = accounts.mistakable(services.clock().millis());
          Map<String, String> pictures = new HashMap<>();
          history.portraits().forEach(one -> pictures.put(one.user(), one.file()));
          ObjectNode body = Json.object();
          ArrayNode people = body.putArray("people");
          accounts
              .beginningWith("")
              .filter(a -> a.displayName().isPresent() || pictures.containsKey(a.name()))
              .forEach(
                  account -> {
                    ObjectNode person = people.addObject().put("name", account.name());
                    account.displayName().ifPresent(name -> person.put("displayName", name));
                    if (mistakable.contains(account.id())) {
                      person.put("mistakable", true);
                    }
                    if (pictures.containsKey(account.name())) {
                      person.put("picture", pictures.get(account.name()));
                    }
                  });
          return Json.response(body);
        },
        blocking);
  }

  private CompletionStage<HttpResponse> choose(Request request, Caller member, String name) {
    if (!name.equals("me") && !name.equals(member.name())) {
      throw Rejections.of(ChatResult.Reason.NOT_ALLOWED, name).asException();
    }
    return request
        .fields("file")
        .thenCompose(
            fields -> {
              String id = fields.requiredId("file");
              return services
                  .consensus()
                  .find(() -> history.find(id, OptionalLong.of(member.id())), blocking)
                  .thenCompose(
                      found -> {
                        requirePicture(
                            found
                                .orElseThrow(
                                    () ->
                                        Rejections.of(ChatResult.Reason.UNKNOWN_FILE, "")
                                            .asException())
                                .file());
                        return proposals.submit(
                            request,
                            new SetPicture(member.session(), member.id(), Optional.of(id)),
                            "",
                            Responses::ok);
                      });
            });
  }

  private static void requirePicture(SharedFile file) {
    if (file.width() == 0 || file.size() > MAX_BYTES) {
      throw ProblemType.NOT_A_PICTURE.exception(
          "file",
          "The picture of a person must be PNG, JPEG, GIF, WebP or AVIF, with at most 128 KiB.");
    }
  }

  private CompletionStage<HttpResponse> remove(Request request, Caller member, String name) {
    return (name.equals("me")
            ? CompletableFuture.completedFuture(member.account())
            : Names.account(services, name))
        .thenCompose(
            account ->
                proposals.submit(
                    request,
                    new SetPicture(member.session(), account.id(), Optional.empty()),
                    name,
                    Responses::ok));
  }

  private CompletionStage<HttpResponse> rename(Request request, Authority by, String name) {
    return request
        .fields("displayName")
        .thenCompose(
            fields ->
                rename(
                    request,
                    by,
                    name,
                    Optional.of(Valid.displayName("displayName", fields.required("displayName")))));
  }

  private CompletionStage<HttpResponse> rename(
      Request request, Authority by, String name, Optional<String> displayName) {
    return (name.equals("me") && by.member().isPresent()
            ? CompletableFuture.completedFuture(by.id())
            : Names.account(services, name).thenApply(Account::id))
        .thenCompose(
            account ->
                proposals.submit(
                    request,
                    new SetDisplayName(by.origin(), account, displayName),
                    name,
                    Responses::ok));
  }
}
