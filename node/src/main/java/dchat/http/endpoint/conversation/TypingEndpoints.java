package dchat.http.endpoint.conversation;

import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.put;

import dchat.chat.command.ChatCommand;
import dchat.chat.command.ChatResult;
import dchat.chat.command.LogCommand;
import dchat.chat.command.MemberCommand;
import dchat.http.api.Context;
import dchat.http.api.Rejections;
import dchat.http.api.Request;
import dchat.http.endpoint.Endpoint;
import dchat.http.message.JsonFields;
import dchat.http.message.Valid;
import dchat.presence.Typing;
import dchat.service.Caller;
import dchat.service.RateLimiter;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.server.Route;

/**
 * {@code PUT …/typing}: notifies others that someone is typing. Any node accepts it. Nothing is
 * stored, and the notice may get lost.
 */
public final class TypingEndpoints extends Endpoint {
  /** Far more than people need. There is a limit because each notice goes to many readers. */
  private static final RateLimiter.Rate NOTICES = new RateLimiter.Rate(10, Duration.ofSeconds(1));

  private final RateLimiter limiter = new RateLimiter(NOTICES, System::nanoTime);

  public TypingEndpoints(Context context) {
    super(context);
  }

  @Override
  public Route routes() {
    return concat(
        api.resource(
            "/v1/rooms/{room}/typing",
            room -> put(() -> api.reader((request, reader) -> inRoom(request, reader, room)))),
        api.resource(
            "/v1/dms/{user}/typing",
            user -> put(() -> api.member((request, member) -> toUser(request, member, user)))));
  }

  private CompletionStage<HttpResponse> inRoom(
      Request request, Optional<Caller> reader, String room) {
    request.parameters();
    return request
        .optionalFields("user")
        .thenCombine(
            lookups.room(room, Caller.idOf(reader)),
            (fields, found) -> {
              Optional<String> given = fields.optional("user");
              String user = reader.map(Caller::name).orElseGet(() -> guest(given));
              var message = new ChatCommand.Chat(Request.newId(), user, "...", found.name());
              return publish(
                  request,
                  reader
                      .<LogCommand>map(m -> new MemberCommand.AsMember(m.session(), message))
                      .orElse(message),
                  new Typing(user, Optional.of(found.name()), OptionalLong.empty()));
            });
  }

  private String guest(Optional<String> name) {
    if (!services.policy().guestsMayWrite()) {
      throw Rejections.of(ChatResult.Reason.SIGN_IN_REQUIRED, "").asException();
    }
    String user = Valid.ownName("user", name.orElseThrow(() -> JsonFields.missing("user")));
    if (services.accounts().named(user).isPresent()) {
      throw Rejections.of(ChatResult.Reason.NAME_REGISTERED, user).asException();
    }
    return user;
  }

  private CompletionStage<HttpResponse> toUser(Request request, Caller member, String user) {
    request.parameters();
    Valid.name("user", user);
    return request
        .optionalFields()
        .thenCompose(none -> lookups.account(user))
        .thenApply(
            recipient ->
                publish(
                    request,
                    new MemberCommand.SendDirect(
                        Request.newId(), member.session(), recipient.id(), "..."),
                    new Typing(member.name(), Optional.empty(), OptionalLong.of(recipient.id()))));
  }

  /**
   * @param message what the person may be about to send; if they are muted or banned, nobody sees
   *     that they are typing
   */
  private HttpResponse publish(Request request, LogCommand message, Typing typing) {
    if (services.restriction(message).isEmpty()
        && limiter.tryTake(request.addressName()).isEmpty()) {
      services.presence().publish(typing);
    }
    return HttpResponse.create().withStatus(StatusCodes.NO_CONTENT);
  }
}
