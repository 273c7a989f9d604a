package dchat.webhook;

import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.delete;
import static org.apache.pekko.http.javadsl.server.Directives.get;
import static org.apache.pekko.http.javadsl.server.Directives.patch;
import static org.apache.pekko.http.javadsl.server.Directives.post;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.account.Account;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.Role;
import dchat.chat.command.WebhookCommand.AddHook;
import dchat.chat.command.WebhookCommand.AlarmChange;
import dchat.chat.command.WebhookCommand.AllowLimitedCalls;
import dchat.chat.command.WebhookCommand.RemoveHook;
import dchat.chat.command.WebhookCommand.RenewHook;
import dchat.chat.command.WebhookCommand.SetHookAlarm;
import dchat.chat.conversation.Room;
import dchat.chat.webhook.Hook;
import dchat.http.api.Authority;
import dchat.http.api.Context;
import dchat.http.api.Rejections;
import dchat.http.api.Request;
import dchat.http.endpoint.ChosenToken;
import dchat.http.endpoint.Endpoint;
import dchat.http.message.Json;
import dchat.http.message.JsonFields;
import dchat.http.message.Problem;
import dchat.http.message.ProblemType;
import dchat.http.message.Responses;
import dchat.http.message.Valid;
import dchat.service.Tokens;
import java.util.Comparator;
import java.util.Optional;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.server.Route;

/** {@code /v1/hooks}: moderators add, change, renew and remove webhooks. */
public final class HookEndpoints extends Endpoint {
  private final Tokens tokens = new Tokens();

  public HookEndpoints(Context context) {
    super(context);
  }

  @Override
  public Route routes() {
    return concat(
        api.resource(
            "/v1/hooks",
            () -> concat(get(() -> asAuthority(this::list)), post(() -> asAuthority(this::add)))),
        api.resource(
            "/v1/hooks/{name}",
            name ->
                concat(
                    post(() -> asAuthority((request, by) -> renew(request, by, name))),
                    patch(() -> asAuthority((request, by) -> change(request, by, name))),
                    delete(() -> asAuthority((request, by) -> remove(request, by, name))))));
  }

  private HttpResponse list(Request request, Authority by) {
    request.parameters();
    require(Role.MODERATOR, by);
    ObjectNode body = Json.object();
    services.moderation().hooks().values().stream()
        .filter(hook -> room(hook).filter(room -> !room.isVisibleTo(by.account())).isEmpty())
        .sorted(Comparator.comparing(Hook::name))
        .map(this::json)
        .forEach(body.putArray("hooks")::add);
    return Json.response(body);
  }

  private ObjectNode json(Hook hook) {
    ObjectNode json = Json.object().put("name", hook.name());
    room(hook).ifPresent(room -> json.put("room", room.name()));
    hook.target()
        .ifPresent(
            target ->
                json.put("to", target.url())
                    .put("word", target.word())
                    .put("limited", target.allowsLimited()));
    json.put("by", maker(hook)).put("createdAt", Json.time(hook.madeAtMillis()));
    if (hook.isStopped()) {
      json.put("stopped", true);
    }
    if (hook.usedAtMillis() > 0) {
      json.put("lastUsed", Json.time(hook.usedAtMillis()));
    }
    AlarmFields.write(hook.alarm(), json);
    return json;
  }

  private Optional<Room> room(Hook hook) {
    return services.chat().get().room(hook.room());
  }

  private String maker(Hook hook) {
    return hook.madeBy() == 0
        ? "administrator"
        : services.accounts().withId(hook.madeBy()).map(Account::name).orElse("a former member");
  }

  private HttpResponse add(Request request, Authority by) {
    String id = request.idempotencyKey();
    JsonFields fields =
        await(
            request.fields(
                "name",
                "room",
                "to",
                "word",
                AlarmFields.PAGES,
                AlarmFields.EXPECT,
                ChosenToken.FIELD));
    String name = Valid.accountName("name", fields.name("name"));
    String room = fields.name("room");
    String token = ChosenToken.in(fields, tokens);
    if (fields.has("to")) {
      // Others mustn't find out which programs are allowed.
      require(Role.MODERATOR, by);
    }
    Optional<AddHook.Target> target = HookTarget.in(fields, settings.hookTargets());
    Optional<AlarmChange> alarm = AlarmFields.in(fields, "to");
    return proposals.submit(
        request,
        new AddHook(by.origin(), id, name, room, Tokens.hash(token), target, alarm),
        accepted ->
            secret(request, name, token, target.isPresent()).withStatus(StatusCodes.CREATED),
        reason ->
            refusal(reason, name, reason == Reason.NOT_PAGING ? group(alarm) : room).response());
  }

  private static String group(Optional<AlarmChange> alarm) {
    return alarm.flatMap(AlarmChange::pages).orElse("");
  }

  private static Problem refusal(Reason reason, String name, String missing) {
    return reason == Reason.NAME_TAKEN
        ? Problem.ofField(
            ProblemType.NAME_TAKEN,
            "name",
            "There is already a webhook or an account with the name "
                + name
                + ". Choose another name, or renew the webhook to get a new address.")
        : Rejections.of(
            reason, reason == Reason.UNKNOWN_ROOM || reason == Reason.NOT_PAGING ? missing : name);
  }

  private HttpResponse renew(Request request, Authority by, String name) {
    JsonFields fields = await(request.optionalFields(ChosenToken.FIELD));
    String token = ChosenToken.in(fields, tokens);
    return proposals.submit(
        request,
        new RenewHook(by.origin(), Valid.name("name", name), Tokens.hash(token)),
        name,
        accepted -> secret(request, name, token, hasTarget(name)));
  }

  private HttpResponse change(Request request, Authority by, String name) {
    JsonFields fields = await(request.fields("limited", AlarmFields.PAGES, AlarmFields.EXPECT));
    Optional<AlarmChange> alarm = AlarmFields.in(fields, "limited");
    String valid = Valid.name("name", name);
    String unknown =
        "There is no %s webhook with this name."
            .formatted(alarm.isPresent() ? "incoming" : "outgoing");
    return proposals.submit(
        request,
        alarm.isPresent()
            ? new SetHookAlarm(by.origin(), valid, alarm.get())
            : new AllowLimitedCalls(by.origin(), valid, fields.requiredFlag("limited")),
        Responses::ok,
        reason ->
            (reason == Reason.UNKNOWN_HOOK
                    ? Problem.of(ProblemType.UNKNOWN_HOOK, unknown)
                    : refusal(reason, name, group(alarm)))
                .response());
  }

  private boolean hasTarget(String name) {
    return services.moderation().hook(name).flatMap(Hook::target).isPresent();
  }

  /**
   * @param signs whether the secret signs requests to a program. Otherwise it is a part of the
   *     address at which the program posts
   */
  private HttpResponse secret(Request request, String name, String token, boolean signs) {
    ObjectNode body = Json.object().put("name", name);
    return Json.response(
        signs
            ? body.put("secret", Tokens.hash(token))
            : body.put("url", publicUrl(request) + "/v1/hooks/" + name + "/" + token));
  }

  private HttpResponse remove(Request request, Authority by, String name) {
    return proposals.submit(
        request, new RemoveHook(by.origin(), Valid.name("name", name)), name, Responses::ok);
  }
}
