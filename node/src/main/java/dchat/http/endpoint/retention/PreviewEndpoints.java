package dchat.http.endpoint.retention;

import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.get;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.account.Link;
import dchat.chat.account.LinkQueries;
import dchat.chat.command.Policy;
import dchat.chat.command.Role;
import dchat.chat.command.SsoPolicy;
import dchat.chat.conversation.Room;
import dchat.chat.retention.Forecast;
import dchat.chat.retention.Retention;
import dchat.http.api.Authority;
import dchat.http.api.Context;
import dchat.http.api.Request;
import dchat.http.endpoint.Endpoint;
import dchat.http.endpoint.conversation.RoomSettingEndpoints;
import dchat.http.endpoint.moderation.PolicyEndpoints;
import dchat.http.message.Json;
import dchat.http.message.QueryParameters;
import dchat.service.OidcSettings;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.server.Route;

/**
 * What a change would erase or hide and whom it would lock out, for clients that ask before they
 * send it.
 */
public final class PreviewEndpoints extends Endpoint {
  private final Forecast forecast;

  public PreviewEndpoints(Context context) {
    super(context);
    forecast = new Forecast(services.history());
  }

  @Override
  public Route routes() {
    return concat(
        api.resource("/v1/policy/preview", () -> get(() -> asAuthority(this::policy))),
        api.resource(
            "/v1/rooms/{room}/preview",
            room -> get(() -> asAuthority((request, by) -> room(request, by, room)))));
  }

  private HttpResponse policy(Request request, Authority by) {
    String[] settings = {
      Retention.MESSAGES,
      Retention.DELETED_ROOMS,
      Retention.FILES,
      Policy.PASSWORDS,
      SsoPolicy.ADMIT_GROUPS
    };
    QueryParameters parameters = request.parameters(settings);
    Map<String, String> changes = new HashMap<>();
    for (String setting : settings) {
      parameters.text(setting).ifPresent(value -> changes.put(setting, value));
    }
    require(Role.MODERATOR, by);
    Policy present = services.policy();
    Policy next = PolicyEndpoints.changed(present, changes);
    return answerFromDatabase(
        () -> {
          ObjectNode body =
              add(Json.object(), forecast.of(present, next, services.clock().millis()));
          if (changes.containsKey(SsoPolicy.ADMIT_GROUPS)
              && present.sso().admitsMoreGroupsThan(next.sso())) {
            body.putPOJO("removedGroups", present.sso().groupsMissingIn(next.sso()))
                .put("admitted", admittedByGroups());
          }
          return changes.containsKey(Policy.PASSWORDS)
              ? body.put("unlinked", lockedOut(next))
              : body;
        });
  }

  /** A link doesn't record which group has admitted its person, so this counts those of all. */
  private long admittedByGroups() {
    return new LinkQueries(services.history())
        .all().stream()
            .filter(link -> link.wasInAdmittedGroup() && !link.refused())
            .filter(link -> services.accounts().withId(link.account()).isPresent())
            .count();
  }

  /** Counts the people who would have neither a password nor a link to the present provider. */
  private long lockedOut(Policy policy) {
    String issuer = services.accountSettings().oidc().map(OidcSettings::issuer).orElse("");
    Set<Long> linked =
        new LinkQueries(services.history())
            .all().stream()
                .filter(link -> link.identity().issuer().replaceFirst("/$", "").equals(issuer))
                .map(Link::account)
                .collect(Collectors.toSet());
    return services
        .accounts()
        .beginningWith("")
        .filter(
            account ->
                !policy.allowsPasswords(
                    services.moderation().role(account.id()),
                    services.moderation().isLimited(account.id())))
        .filter(account -> !linked.contains(account.id()))
        .count();
  }

  private static ObjectNode add(ObjectNode body, Stream<Forecast.Erasure> erasures) {
    return body.putPOJO("erasures", erasures.map(PreviewEndpoints::json).toList());
  }

  private static ObjectNode json(Forecast.Erasure erasure) {
    ObjectNode json =
        Json.object()
            .put("setting", erasure.setting())
            .put("former", erasure.former())
            .put("begins", Json.time(erasure.beginsAtMillis()));
    if (erasure.attachments() > 0) {
      json.put("attachments", erasure.attachments());
    }
    return switch (erasure.setting()) {
      case Retention.DELETED_ROOMS -> json.put("rooms", erasure.count());
      case Retention.FILES -> json.put("files", erasure.count()).put("people", erasure.people());
      default -> json.put("messages", erasure.count()).put("people", erasure.people());
    };
  }

  private HttpResponse room(Request request, Authority by, String name) {
    Optional<String> retention =
        request.parameters("retention").text("retention").map(RoomSettingEndpoints::retention);
    Room room = await(lookups.room(name, by.account()));
    return query(() -> preview(room, by, retention));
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
