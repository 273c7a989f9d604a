package dchat.http.endpoint.moderation;

import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.get;
import static org.apache.pekko.http.javadsl.server.Directives.patch;
import static org.apache.pekko.http.javadsl.server.Directives.put;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.command.ModerationCommand;
import dchat.chat.command.Policy;
import dchat.chat.command.Role;
import dchat.chat.command.SsoPolicy;
import dchat.http.api.Authority;
import dchat.http.api.Context;
import dchat.http.api.Request;
import dchat.http.endpoint.Endpoint;
import dchat.http.message.Json;
import dchat.http.message.JsonFields;
import dchat.http.message.ProblemType;
import dchat.http.message.Responses;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.server.Route;

/** {@code /v1/policy} and the roles of accounts. */
public final class PolicyEndpoints extends Endpoint {

  public PolicyEndpoints(Context context) {
    super(context);
  }

  @Override
  public Route routes() {
    return concat(
        api.resource(
            "/v1/policy",
            () ->
                concat(
                    get(() -> asReaderOrAuthority(this::policy)),
                    patch(() -> asAuthority(this::change)))),
        api.resource(
            "/v1/accounts/{name}/role",
            name -> put(() -> asAuthority((request, by) -> setRole(request, by, name)))));
  }

  private HttpResponse policy(Request request, Optional<Authority> reader) {
    request.parameters();
    ObjectNode body = json(services.policy());
    if (reader.map(Authority::id).filter(services.moderation()::isLimited).isPresent()) {
      // These settings name groups.
      body.remove(services.policy().values().keySet().stream().filter(SsoPolicy::has).toList());
    }
    return Json.response(body);
  }

  private static ObjectNode json(Policy policy) {
    ObjectNode json = Json.object();
    policy
        .values()
        .forEach(
            (name, value) -> {
              if (!SsoPolicy.has(name) && value.chars().allMatch(Character::isDigit)) {
                json.put(name, Integer.parseInt(value));
              } else {
                json.put(name, value);
              }
            });
    return json;
  }

  private HttpResponse change(Request request, Authority by) {
    byte[] body = await(request.body());
    Map<String, String> changes = changes(body);
    requireAnotherWayIn(changes);
    return proposals.submit(
        request,
        new ModerationCommand.ChangePolicy(by.origin(), changes),
        "",
        accepted -> Json.response(json(services.policy().with(changes))));
  }

  private void requireAnotherWayIn(Map<String, String> changes) {
    if (!Policy.DEFAULT.with(changes).allowsPasswords(Role.MEMBER) && !services.sso().isEnabled()) {
      throw ProblemType.INVALID_POLICY.exception(
          "Without passwords, only owners could sign in. Set up single sign-on first.");
    }
  }

  private static Map<String, String> changes(byte[] body) {
    Map<String, String> changes = new LinkedHashMap<>();
    Json.readObject(body)
        .properties()
        .forEach(field -> changes.put(field.getKey(), field.getValue().asText()));
    changed(Policy.DEFAULT, changes);
    return changes;
  }

  /**
   * @throws dchat.http.message.ProblemException if a setting or a value is unknown
   */
  public static Policy changed(Policy policy, Map<String, String> changes) {
    try {
      return policy.with(changes);
    } catch (IllegalArgumentException e) {
      throw ProblemType.INVALID_POLICY.exception(e.getMessage());
    }
  }

  private HttpResponse setRole(Request request, Authority by, String name) {
    Role role = role(await(request.fields("role")));
    long account = await(lookups.account(name)).id();
    var command = new ModerationCommand.SetRole(by.origin(), account, role);
    return proposals.submit(request, command, name, Responses::ok);
  }

  private static Role role(JsonFields fields) {
    return Role.ofCode(fields.required("role"))
        .orElseThrow(
            () ->
                ProblemType.WRONG_FIELD_TYPE.exception(
                    "role", "role must be member, bot, moderator or owner."));
  }
}
