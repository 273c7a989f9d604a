package dchat.http.endpoint.conversation;

import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.delete;
import static org.apache.pekko.http.javadsl.server.Directives.put;

import dchat.chat.command.AttentionCommand;
import dchat.chat.command.AttentionCommand.SetLevel;
import dchat.chat.command.AttentionCommand.SetReminder;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.Conversation;
import dchat.chat.command.SessionRef;
import dchat.http.api.Context;
import dchat.http.api.Rejections;
import dchat.http.api.Request;
import dchat.http.message.JsonFields;
import dchat.http.message.Problem;
import dchat.http.message.ProblemType;
import dchat.http.message.Responses;
import dchat.http.message.Valid;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.http.javadsl.server.Route;

/** What a person wants from one conversation: a star, notifications and reminders. */
public final class SubscriptionEndpoints extends ConversationResource {
  private static final Duration LATEST_REMINDER = Duration.ofDays(10 * 366);

  /** Makes a command from the sender's session and the conversation in the path. */
  private interface Change extends BiFunction<SessionRef, Conversation, AttentionCommand> {}

  public SubscriptionEndpoints(Context context) {
    super(context);
  }

  @Override
  Route routes(Kind kind) {
    return concat(
        api.resource(
            kind.path + "/star",
            name ->
                concat(
                    put(() -> change(kind, name, request -> star(true))),
                    delete(() -> change(kind, name, request -> star(false))))),
        api.resource(
            kind.path + "/notifications",
            name -> put(() -> change(kind, name, SubscriptionEndpoints::setLevel))),
        api.resource(
            kind.path + "/unread",
            name -> put(() -> change(kind, name, SubscriptionEndpoints::markUnread))),
        api.resource(
            kind.path + "/messages/{id}/saved",
            (name, id) ->
                concat(
                    put(() -> change(kind, name, request -> save(id, request))),
                    delete(() -> change(kind, name, request -> save(id, false))))));
  }

  /**
   * @param read checks the rest of the request
   */
  private Route change(Kind kind, String name, Function<Request, Change> read) {
    return asMember(
        (request, member) -> {
          Supplier<Conversation> conversation = named(kind, name, Optional.of(member));
          AttentionCommand command =
              read.apply(request).apply(member.session(), conversation.get());
          return proposals.submit(
              request, command, Responses::ok, reason -> refusal(reason, command, name).response());
        });
  }

  private static Problem refusal(Reason reason, AttentionCommand command, String name) {
    return reason == Reason.UNKNOWN_MESSAGE
            && (command instanceof SetLevel || command instanceof AttentionCommand.Star)
        ? Problem.ofField(
            ProblemType.UNKNOWN_MESSAGE, "user", "This group has no messages yet. Write one first.")
        : Rejections.of(reason, name);
  }

  private static Change star(boolean starred) {
    return (session, where) -> new AttentionCommand.Star(session, where, starred);
  }

  private static Change setLevel(Request request) {
    String level = await(request.fields("level")).required("level");
    if (!SetLevel.LEVELS.contains(level)) {
      throw JsonFields.wrongType("level", "one of " + String.join(", ", SetLevel.LEVELS));
    }
    return (session, where) -> new SetLevel(session, where, level);
  }

  private static Change markUnread(Request request) {
    long index = await(request.fields("index")).number("index");
    return (session, where) -> new AttentionCommand.MarkUnread(session, where, index);
  }

  /** The rule refuses a time in the past, because only it can tell a late repetition. */
  private Change save(String id, Request request) {
    String message = Valid.id("id", id);
    JsonFields fields = await(request.optionalFields("remindAt"));
    if (fields.isNull("remindAt")) {
      return (session, where) -> new SetReminder(session, where, message, SetReminder.NEVER);
    }
    if (!fields.has("remindAt")) {
      return save(id, true);
    }
    Instant at = fields.time("remindAt");
    if (!at.isAfter(Instant.ofEpochSecond(1))) {
      throw Rejections.of(Reason.TIME_PASSED, id).asException();
    }
    if (at.isAfter(services.clock().instant().plus(LATEST_REMINDER))) {
      throw JsonFields.wrongType("remindAt", "at most 10 years ahead");
    }
    return (session, where) -> new SetReminder(session, where, message, at.toEpochMilli());
  }

  private static Change save(String id, boolean saved) {
    String message = Valid.id("id", id);
    return (session, where) -> new AttentionCommand.Save(session, where, message, saved);
  }
}
