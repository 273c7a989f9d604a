package dchat.http.endpoint;

import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.delete;
import static org.apache.pekko.http.javadsl.server.Directives.get;
import static org.apache.pekko.http.javadsl.server.Directives.post;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.Account;
import dchat.chat.Hook;
import dchat.chat.HookSubjects;
import dchat.chat.Room;
import dchat.chat.command.ChatResult;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.ChatSyntax;
import dchat.chat.command.ModerationCommand.AddHook;
import dchat.chat.command.ModerationCommand.PostByHook;
import dchat.chat.command.ModerationCommand.RemoveHook;
import dchat.chat.command.ModerationCommand.RenewHook;
import dchat.chat.command.Role;
import dchat.http.api.Authority;
import dchat.http.api.Context;
import dchat.http.api.Rejections;
import dchat.http.api.Request;
import dchat.http.hook.ProgramMessage;
import dchat.http.message.Json;
import dchat.http.message.Problem;
import dchat.http.message.ProblemType;
import dchat.http.message.Responses;
import dchat.http.message.Valid;
import dchat.service.Tokens;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.server.Route;

/** {@code /v1/hooks}: addresses at which other programs post messages, as at Slack's. */
public final class HookEndpoints extends Endpoint {
  /** Alerts of a large outage may be longer than any command. The message is shortened. */
  private static final int MAX_BODY_BYTES = 1 << 20;

  private final Tokens tokens = new Tokens();

  public HookEndpoints(Context context) {
    super(context);
  }

  @Override
  public Route routes() {
    return concat(
        api.resource(
            "/v1/hooks",
            () ->
                concat(get(() -> api.authority(this::list)), post(() -> api.authority(this::add)))),
        api.resource(
            "/v1/hooks/{name}",
            name ->
                concat(
                    post(() -> api.authority((request, by) -> renew(request, by, name))),
                    delete(() -> api.authority((request, by) -> remove(request, by, name))))),
        api.resource(
            "/v1/hooks/{name}/{token}",
            (name, token) -> post(() -> api.anyone(request -> deliver(request, name, token)))));
  }

  // --- for moderators

  private CompletionStage<HttpResponse> list(Request request, Authority by) {
    request.parameters();
    require(Role.MODERATOR, by);
    ObjectNode body = Json.object();
    services.moderation().hooks().values().stream()
        .filter(hook -> room(hook).filter(room -> !room.isVisibleTo(by.account())).isEmpty())
        .sorted(Comparator.comparing(Hook::name))
        .map(this::json)
        .forEach(body.putArray("hooks")::add);
    return answer(body);
  }

  private ObjectNode json(Hook hook) {
    ObjectNode json = Json.object().put("name", hook.name());
    room(hook).ifPresent(room -> json.put("room", room.name()));
    hook.target().ifPresent(target -> json.put("to", target.url()).put("word", target.word()));
    json.put("by", maker(hook)).put("createdAt", Json.time(hook.madeAtMillis()));
    if (hook.isStopped()) {
      json.put("stopped", true);
    }
    if (hook.usedAtMillis() > 0) {
      json.put("lastUsed", Json.time(hook.usedAtMillis()));
    }
    return json;
  }

  private Optional<Room> room(Hook hook) {
    return services.chat().get().rooms().values().stream()
        .filter(room -> room.createdIndex() == hook.room())
        .findAny();
  }

  private String maker(Hook hook) {
    return hook.madeBy() == 0
        ? "administrator"
        : services.accounts().withId(hook.madeBy()).map(Account::name).orElse("a former member");
  }

  private CompletionStage<HttpResponse> add(Request request, Authority by) {
    String id = request.idempotencyKey();
    return request
        .fields("name", "room", "to", "word", ChosenToken.FIELD)
        .thenCompose(
            fields -> {
              String name = Valid.accountName("name", fields.name("name"));
              String room = fields.name("room");
              String token = ChosenToken.in(fields, tokens);
              if (fields.has("to")) {
                // Others mustn't find out which programs are allowed.
                require(Role.MODERATOR, by);
              }
              Optional<AddHook.Target> target = HookTarget.in(fields, settings.hookTargets());
              return proposals.submit(
                  request,
                  new AddHook(by.origin(), id, name, room, Tokens.hash(token), target),
                  accepted ->
                      secret(request, name, token, target.isPresent())
                          .withStatus(StatusCodes.CREATED),
                  reason -> refusal(reason, name, room).response());
            });
  }

  private static Problem refusal(Reason reason, String name, String room) {
    return reason == Reason.NAME_TAKEN
        ? Problem.ofField(
            ProblemType.NAME_TAKEN,
            "name",
            "There is already a webhook or an account with the name "
                + name
                + ". Choose another name, or renew the webhook to get a new address.")
        : Rejections.of(reason, reason == Reason.UNKNOWN_ROOM ? room : name);
  }

  private CompletionStage<HttpResponse> renew(Request request, Authority by, String name) {
    return request
        .optionalFields(ChosenToken.FIELD)
        .thenCompose(
            fields -> {
              String token = ChosenToken.in(fields, tokens);
              return proposals.submit(
                  request,
                  new RenewHook(by.origin(), Valid.name("name", name), Tokens.hash(token)),
                  name,
                  accepted -> secret(request, name, token, hasTarget(name)));
            });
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
            : body.put("url", proposals.publicUrl(request) + "/v1/hooks/" + name + "/" + token));
  }

  private CompletionStage<HttpResponse> remove(Request request, Authority by, String name) {
    return proposals.submit(
        request, new RemoveHook(by.origin(), Valid.name("name", name)), name, Responses::ok);
  }

  // --- for programs

  private CompletionStage<HttpResponse> deliver(Request request, String name, String token) {
    String hash = Tokens.hash(token);
    return lookups
        .inMemory(
            () -> services.moderation().hook(name).filter(hook -> hook.tokenHash().equals(hash)),
            () -> Rejections.of(Reason.UNKNOWN_HOOK, name))
        .thenCompose(
            hook ->
                request
                    .body(MAX_BODY_BYTES)
                    // A large one takes a while.
                    .thenApplyAsync(ProgramMessage::of, blocking)
                    .thenCompose(message -> publish(request, hook, message)));
  }

  private CompletionStage<HttpResponse> publish(
      Request request, Hook hook, ProgramMessage message) {
    if (message.text().isEmpty()) {
      throw ProblemType.MISSING_FIELD.exception(
          "The message is empty. Send text, attachments or blocks as to Slack, or alerts as"
              + " Alertmanager does.");
    }
    String text = message.textFor(room(hook).map(Room::name).orElse(""), settings.maxTextLength());
    Optional<String> user =
        message
            .user()
            .map(wanted -> wanted.strip().replaceAll("\\s+", "-"))
            .filter(wanted -> ChatSyntax.isName(wanted) && !ChatSyntax.isReserved(wanted));
    Optional<String> keyHeader = keyHeader(request);
    Optional<String> key = keyHeader.flatMap(request::header);
    var delivery =
        key
            // The same id is always a repetition, whatever has happened since.
            .map(
                id ->
                    new PostByHook.Delivery(
                        Tokens.hash("id " + id), HookSubjects.proposed("id " + id), ""))
            .orElseGet(
                () ->
                    new PostByHook.Delivery(
                        Tokens.hash(String.join("\0", user.orElse(""), message.event(), text)),
                        HookSubjects.proposed(message.subject()),
                        message.state().name()));
    String id = key.map(given -> messageId(hook, given)).orElseGet(Request::newId);
    return proposals.submitPatiently(
        request,
        new PostByHook(hook.tokenHash(), id, user, text, delivery),
        HookEndpoints::ok,
        reason -> rejection(reason, keyHeader).response());
  }

  /**
   * The chat forgets a delivery after five minutes, but not the id of its message. The token is
   * part of the hash, so that nobody else can take the id first.
   */
  private static String messageId(Hook hook, String key) {
    return Tokens.hash(hook.tokenHash() + " " + key).substring(0, 32);
  }

  private static Problem rejection(Reason reason, Optional<String> keyHeader) {
    return reason == Reason.ID_REUSED && keyHeader.isPresent()
        ? Problem.ofField(
            ProblemType.ID_REUSED,
            keyHeader.get(),
            "This key was already used for a different message. Give each message a new one.")
        : Rejections.of(reason, "for this webhook any more");
  }

  /** Returns the header in which some programs identify a message and its repetitions. */
  private static Optional<String> keyHeader(Request request) {
    return Stream.of("Idempotency-Key", "X-GitHub-Delivery", "X-Gitlab-Event-UUID")
        .filter(name -> request.header(name).isPresent())
        .findFirst();
  }

  /** Grafana and others take any other answer for a failure. */
  private static HttpResponse ok(ChatResult.Accepted accepted) {
    return Responses.text("ok", accepted);
  }
}
