package dchat.http.endpoint.conversation;

import dchat.chat.command.AsMember;
import dchat.chat.command.ChatCommand;
import dchat.chat.command.ChatResult;
import dchat.chat.command.Conversation;
import dchat.chat.command.LogCommand;
import dchat.chat.command.MessageCommand;
import dchat.chat.conversation.Room;
import dchat.chat.conversation.VisiblePeople;
import dchat.http.api.Rejections;
import dchat.http.api.Request;
import dchat.http.message.JsonFields;
import dchat.http.message.Valid;
import dchat.presence.Typing;
import dchat.service.Caller;
import dchat.service.RateLimiter;
import dchat.service.Services;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/** Tells others that someone is typing, unless that person couldn't send the message. */
final class TypingNotices {

  /** Far more than people need. There is a limit because each notice goes to many readers. */
  private static final RateLimiter.Rate NOTICES = new RateLimiter.Rate(10, Duration.ofSeconds(1));

  private final RateLimiter limiter = new RateLimiter(NOTICES, System::nanoTime);
  private final Services services;

  TypingNotices(Services services) {
    this.services = services;
  }

  /**
   * @param fields {@code user} is the name that a guest has given
   */
  void inRoom(Request request, Room room, Optional<Caller> reader, JsonFields fields) {
    Optional<String> guest = fields.optional("user");
    Optional<String> thread = thread(fields);
    String user = reader.map(Caller::name).orElseGet(() -> guest(guest));
    var message = new ChatCommand.Chat(Request.newId(), user, "...", room.name());
    LogCommand command =
        reader.<LogCommand>map(member -> new AsMember(member.session(), message)).orElse(message);
    if (!room.isArchived() && mayPublish(request, reader, command)) {
      services
          .presence()
          .publish(
              new Typing(user, Optional.of(room.name()), OptionalLong.empty(), List.of(), thread));
    }
  }

  private static Optional<String> thread(JsonFields fields) {
    return fields.optional("thread").map(root -> Valid.id("thread", root));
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

  void direct(
      Request request,
      Conversation where,
      Caller member,
      JsonFields fields,
      Function<Long, VisiblePeople> visibleTo) {
    Optional<String> thread = thread(fields);
    List<String> participants = where.participants(member.name());
    if (mayPublish(
        request,
        Optional.of(member),
        MessageCommand.DirectMessage.of(
            Request.newId(), member.session(), where, "...", Optional.empty()))) {
      for (Conversation.With to : where.partners()) {
        VisiblePeople known = visibleTo.apply(to.partner());
        // Before the first message, a limited account may not know the people in the notice.
        if (!known.includes(member.id())
            || !where.partners().stream().allMatch(other -> known.includes(other.partner()))) {
          continue;
        }
        services
            .presence()
            .publish(
                new Typing(
                    member.name(),
                    Optional.empty(),
                    OptionalLong.of(to.partner()),
                    participants,
                    thread));
      }
    }
  }

  /** Nobody sees that someone is typing who is muted or banned. */
  private boolean mayPublish(Request request, Optional<Caller> typist, LogCommand message) {
    // A whole office may share one address.
    String sender = typist.map(member -> "account " + member.id()).orElseGet(request::addressName);
    return services.restriction(message).isEmpty() && limiter.tryTake(sender).isEmpty();
  }
}
