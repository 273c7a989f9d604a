package dchat.push;

import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.delete;
import static org.apache.pekko.http.javadsl.server.Directives.get;
import static org.apache.pekko.http.javadsl.server.Directives.put;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.command.PushCommand.SetPush;
import dchat.chat.push.PushHistory;
import dchat.http.api.Context;
import dchat.http.api.Rejections;
import dchat.http.api.Request;
import dchat.http.endpoint.Endpoint;
import dchat.http.message.Json;
import dchat.http.message.JsonFields;
import dchat.http.message.ProblemType;
import dchat.http.message.Responses;
import dchat.service.Caller;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.server.Route;

/** {@code /v1/session/push}: notifications for this device while the chat is closed there. */
public final class PushEndpoint extends Endpoint {

  private final PushHistory history;

  public PushEndpoint(Context context) {
    super(context);
    history = new PushHistory(services.history());
  }

  @Override
  public Route routes() {
    return api.resource(
        "/v1/session/push",
        () ->
            concat(
                get(() -> asMember(this::state)),
                put(() -> asMember(this::begin)),
                delete(() -> asMember(this::end))));
  }

  /** Nobody needs the chat's keys before the first device asks for them. */
  private HttpResponse state(Request request, Caller member) {
    request.parameters();
    if (!services.policy().sendsPush()) {
      return Json.response(Json.object().put("on", false));
    }
    Optional<ObjectNode> state = query(() -> state(member));
    if (state.isPresent()) {
      return Json.response(state.get());
    }
    return proposals.submitAsOne(
        request,
        List.of(SenderKeys.create()),
        () -> answerFromDatabase(() -> state(member).orElseThrow()));
  }

  private Optional<ObjectNode> state(Caller member) {
    boolean on =
        history.devicesOf(member.account().id()).stream()
            .anyMatch(device -> device.session() == member.session().session());
    return history.sender().map(keys -> Json.object().put("on", on).put("key", keys.publicKey()));
  }

  private HttpResponse begin(Request request, Caller member) {
    JsonFields fields = await(request.fields("address", "key", "secret"));
    // A program may subscribe without asking for the keys, which every push needs.
    return query(history::sender).isPresent()
        ? subscribe(request, member, fields)
        : proposals.submitAsOne(
            request, List.of(SenderKeys.create()), () -> subscribe(request, member, fields));
  }

  private HttpResponse subscribe(Request request, Caller member, JsonFields fields) {
    // Checking the browser's key takes a key agreement.
    return proposals.prepareAndSubmit(
        request,
        noDevice(member),
        () -> device(fields, member),
        Responses::ok,
        reason -> Rejections.of(reason, member.name()).response());
  }

  private SetPush device(JsonFields fields, Caller member) {
    String address = settings.pushServices().checkedUrl("address", fields.required("address"));
    String key = fields.required("key");
    String secret = fields.required("secret");
    if (!Encryption.isUsable(key, secret)) {
      throw ProblemType.WRONG_FIELD_TYPE.exception(
          "key", "key and secret must be p256dh and auth of the browser's subscription.");
    }
    return new SetPush(member.session(), List.of(), address, key, secret);
  }

  private HttpResponse end(Request request, Caller member) {
    return proposals.submit(request, noDevice(member), member.name(), Responses::ok);
  }

  private static SetPush noDevice(Caller member) {
    return new SetPush(member.session(), List.of(), "", "", "");
  }
}
