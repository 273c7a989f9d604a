package dchat.http.endpoint;

import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.get;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.Retention;
import dchat.chat.Room;
import dchat.chat.command.Policy;
import dchat.chat.command.Role;
import dchat.chat.history.Forecast;
import dchat.http.api.Api;
import dchat.http.api.Authority;
import dchat.http.api.Context;
import dchat.http.api.Request;
import dchat.http.message.Json;
import dchat.http.message.ProblemType;
import dchat.http.message.QueryParameters;
import dchat.service.Caller;
import dchat.service.Services;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.server.Route;

/** What a change would erase or hide, for clients that ask before they send it. */
public final class PreviewEndpoints {
  private final Api api;
  private final Services services;
  private final Forecast forecast;
  private final Executor blocking;

  public PreviewEndpoints(Context context) {
    api = context.api();
    services = context.services();
    forecast = new Forecast(services.history());
    blocking = context.blocking();
  }

  public Route routes() {
    return concat(
        api.resource("/v1/policy/preview", () -> get(() -> api.authority(this::policy))),
        api.resource(
            "/v1/rooms/{room}/preview",
            room -> get(() -> api.authority((request, by) -> room(request, by, room)))));
  }

  private CompletionStage<HttpResponse> policy(Request request, Authority by) {
    String[] settings = {Retention.MESSAGES, Retention.DELETED_ROOMS, Retention.FILES};
    QueryParameters parameters = request.parameters(settings);
    Map<String, String> changes = new HashMap<>();
    for (String setting : settings) {
      parameters.text(setting).ifPresent(value -> changes.put(setting, value));
    }
    by.require(Role.MODERATOR, services.chat().get().moderation());
    Policy present = services.policy();
    Policy next = with(present, changes);
    return CompletableFuture.supplyAsync(
        () -> {
          ObjectNode body = Json.object();
          add(body, forecast.of(present, next, services.clock().millis()));
          return Json.response(body);
        },
        blocking);
  }

  private static Policy with(Policy present, Map<String, String> changes) {
    try {
      return present.with(changes);
    } catch (IllegalArgumentException e) {
      throw ProblemType.INVALID_POLICY.exception(e.getMessage());
    }
  }

  private static void add(ObjectNode body, Stream<Forecast.Erasure> erasures) {
    ArrayNode list = body.putArray("erasures");
    erasures.forEach(
        erasure -> {
          ObjectNode one = list.addObject();
          one.put("setting", erasure.setting());
          one.put("former", erasure.former());
          one.put("begins", Json.time(erasure.beginsAtMillis()));
          switch (erasure.setting()) {
            case Retention.DELETED_ROOMS -> one.put("rooms", erasure.count());
            case Retention.FILES ->
                one.put("files", erasure.count()).put("people", erasure.people());
            default -> one.put("messages", erasure.count()).put("people", erasure.people());
          }
        });
  }

  private CompletionStage<HttpResponse> room(Request request, Authority by, String name) {
    Optional<String> retention =
        request.parameters("retention").text("retention").map(RoomSettingEndpoints::retention);
    return Names.room(services, name, Caller.idOf(by.member()))
        .thenApplyAsync(room -> preview(room, by, retention), blocking);
  }

  private HttpResponse preview(Room room, Authority by, Optional<String> retention) {
    Room next =
        retention
            .map(value -> room.keeping(retention.filter(own -> !own.equals("policy"))))
            .orElse(room);
    ObjectNode body = Json.object();
    Forecast.Messages written = forecast.in(room);
    body.put("messages", written.count());
    body.put("people", written.people());
    Forecast.Access access = forecast.access(room, by.id());
    body.put("members", access.members());
    if (room.isPrivate()) {
      body.put("wasPublic", access.wasPublic());
    } else {
      body.put("others", access.others());
    }
    body.put("keepDeleted", services.policy().keepDeletedDays() + "d");
    add(body, forecast.of(room, next, services.policy(), services.clock().millis()).stream());
    return Json.response(body);
  }
}
