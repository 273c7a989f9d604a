package dchat.http.endpoint.account;

import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.get;
import static org.apache.pekko.http.javadsl.server.Directives.post;
import static org.apache.pekko.http.javadsl.server.Directives.put;

import dchat.chat.account.Account;
import dchat.chat.account.Session;
import dchat.chat.command.AccountCommand.ApproveDevice;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.Origin;
import dchat.http.api.Context;
import dchat.http.api.Rejections;
import dchat.http.api.Request;
import dchat.http.endpoint.Endpoint;
import dchat.http.message.Json;
import dchat.http.message.JsonFields;
import dchat.http.message.ProblemType;
import dchat.http.message.Responses;
import dchat.service.Caller;
import dchat.service.DeviceCode;
import dchat.service.SignInLimits;
import dchat.service.Tokens;
import dchat.service.WaitingDevices;
import dchat.service.WaitingDevices.Device;
import java.util.Optional;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.server.Route;

/** Signs in with a link and a code: a new device shows them, and a signed-in one approves. */
public final class DeviceCodeEndpoints extends Endpoint {
  private static final int POLL_SECONDS = 2;

  private final WaitingDevices waiting;
  private final Tokens tokens = new Tokens();

  /** Creates the routes of one node. */
  public DeviceCodeEndpoints(Context context) {
    super(context);
    waiting = new WaitingDevices(services.peers(), consensus::status, services.clock());
  }

  @Override
  public Route routes() {
    return concat(
        api.resource("/v1/device-codes", () -> post(() -> asAnyone(this::issue))),
        api.resource("/v1/session/device", () -> post(() -> asAnyone(this::poll))),
        api.resource(
            "/v1/device-codes/{code}",
            code -> get(() -> asMember((request, member) -> describe(request, member, code)))),
        api.resource(
            "/v1/device-codes/{code}/approval",
            code -> put(() -> asMember((request, member) -> approve(request, member, code)))));
  }

  private HttpResponse issue(Request request) {
    JsonFields fields = await(request.optionalFields("device"));
    request.parameters();
    DeviceCode code = DeviceCode.issue(tokens, services.clock().millis());
    waiting.add(code, deviceName(fields), request.addressName());
    return Json.response(
            Json.object()
                .put("deviceCode", code.secret())
                .put("code", code.userCode())
                .put("link", publicUrl(request) + "/#code=" + code.userCode())
                .put("expiresInSeconds", DeviceCode.LIFETIME.toSeconds())
                .put("intervalSeconds", POLL_SECONDS))
        .withStatus(StatusCodes.CREATED);
  }

  private static String deviceName(JsonFields fields) {
    return fields.optionalText("device", SessionEndpoints.MAX_DEVICE_LENGTH);
  }

  /** Reads only this node's state. A node that lags behind finds the session with a later poll. */
  private HttpResponse poll(Request request) {
    JsonFields fields = await(request.fields("deviceCode", "device"));
    request.parameters();
    String name = deviceName(fields);
    long now = services.clock().millis();
    DeviceCode code =
        DeviceCode.parse(fields.required("deviceCode"))
            .filter(given -> given.isRedeemableAt(now))
            .orElseThrow(DeviceCodeEndpoints::expired);
    String tokenHash = Tokens.hash(code.token());
    Optional<Account> holder = services.accounts().withToken(tokenHash);
    if (holder.isEmpty()) {
      waiting.add(code, name, request.addressName());
      return Json.response(Json.object()).withStatus(StatusCodes.ACCEPTED);
    }
    if (holder.get().sessionWithToken(tokenHash).filter(s -> s.livesAt(now)).isEmpty()) {
      throw expired();
    }
    return Json.response(Json.object().put("token", code.token()).put("name", holder.get().name()))
        .withStatus(StatusCodes.CREATED);
  }

  private static RuntimeException expired() {
    return ProblemType.CODE_EXPIRED.exception("The code has expired. Ask for a new one.");
  }

  private HttpResponse describe(Request request, Caller member, String typed) {
    request.parameters();
    Device device = find(member, typed);
    if (services.accounts().withToken(device.tokenHash()).isPresent()) {
      throw unknown();
    }
    Session own = Reauthentication.sessionOf(member);
    return Json.response(
        Json.object()
            .put("code", DeviceCode.typed(typed).orElseThrow())
            .put("device", device.name())
            .put("address", device.address())
            .put("sameAddress", device.address().equals(request.addressName()))
            .put("endsThisSession", !services.policy().allowsManySessions())
            .put("sessionExpiresAt", Json.time(own.expiresAtMillis())));
  }

  private HttpResponse approve(Request request, Caller member, String typed) {
    boolean takeover = await(request.optionalFields("takeover")).flag("takeover");
    Device device = find(member, typed);
    var command =
        new ApproveDevice(
            Origin.member(member.session(), request.addressName()),
            device.tokenHash(),
            device.name(),
            device.address(),
            takeover);
    return proposals.submit(request, command, member.name(), Responses::ok);
  }

  private Device find(Caller member, String typed) {
    String code = DeviceCode.typed(typed).orElseThrow(DeviceCodeEndpoints::unknown);
    SignInLimits limits = services.authenticator().limits();
    limits.beforeCode(member.id());
    Device device = await(waiting.find(code)).orElseThrow(DeviceCodeEndpoints::unknown);
    limits.giveBackCode(member.id());
    return device;
  }

  private static RuntimeException unknown() {
    return Rejections.of(Reason.UNKNOWN_CODE, "").asException();
  }
}
