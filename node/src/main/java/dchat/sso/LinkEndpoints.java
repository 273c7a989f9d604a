package dchat.sso;

import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.delete;
import static org.apache.pekko.http.javadsl.server.Directives.get;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.account.Account;
import dchat.chat.command.Role;
import dchat.chat.command.SsoCommand;
import dchat.http.api.Authority;
import dchat.http.api.Context;
import dchat.http.api.Request;
import dchat.http.endpoint.Endpoint;
import dchat.http.message.Json;
import dchat.http.message.Responses;
import java.util.Locale;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.server.Route;

/** {@code /v1/sso/links}: owners see and remove the links between accounts and the provider. */
public final class LinkEndpoints extends Endpoint {

  /** Creates the routes. They work without a provider, because its links outlast it. */
  public LinkEndpoints(Context context) {
    super(context);
  }

  @Override
  public Route routes() {
    return concat(
        api.resource("/v1/sso/links", () -> get(() -> asAuthority(this::list))),
        api.resource(
            "/v1/sso/links/{name}",
            name -> delete(() -> asAuthority((request, by) -> unlink(request, by, name)))));
  }

  private HttpResponse list(Request request, Authority by) {
    request.parameters();
    require(Role.OWNER, by);
    ObjectNode body = Json.object();
    ArrayNode list = body.putArray("links");
    for (Standing one : query(() -> Standing.all(services))) {
      ObjectNode link =
          list.addObject()
              .put("name", one.account().name())
              .put("identity", one.link().identity().label())
              .put("status", one.status().name().toLowerCase(Locale.ROOT))
              .put("checkedAt", Json.time(one.link().checkedAtMillis()));
      one.confirmedAtMillis().ifPresent(at -> link.put("confirmedAt", Json.time(at)));
      one.reason().ifPresent(reason -> link.put("reason", reason));
    }
    return Json.response(body);
  }

  private HttpResponse unlink(Request request, Authority by, String name) {
    Account account = await(lookups.account(name));
    var command = new SsoCommand.SsoUnlink(by.origin(), account.id());
    return proposals.submit(request, command, name, Responses::ok);
  }
}
