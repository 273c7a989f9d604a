package dchat.http.endpoint.conversation;

import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.delete;
import static org.apache.pekko.http.javadsl.server.Directives.patch;
import static org.apache.pekko.http.javadsl.server.Directives.put;

import dchat.chat.command.ChatCommand;
import dchat.chat.command.ChatResult;
import dchat.chat.command.Conversation;
import dchat.chat.command.LogCommand;
import dchat.chat.command.MemberCommand;
import dchat.chat.command.MemberCommand.PostFiles;
import dchat.chat.command.SessionRef;
import dchat.http.api.Context;
import dchat.http.api.Request;
import dchat.http.endpoint.Endpoint;
import dchat.http.message.JsonFields;
import dchat.http.message.Responses;
import dchat.http.message.Valid;
import dchat.service.Caller;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.server.Route;

/** What members do with messages. It is the same in rooms and in direct messages. */
final class ConversationEndpoints extends Endpoint {

  /** Finds the conversation that a valid name in the path stands for. */
  interface Finder {
    CompletionStage<Conversation> find(Caller member, String name);
  }

  /** A request about the message {@code id} in the conversation {@code name}. */
  private record MessageCall(Request request, Caller member, String name, String id) {
    SessionRef session() {
      return member.session();
    }
  }

  private final String path;
  private final String kind;
  private final Finder conversations;

  /**
   * @param path of one conversation, with its name as a parameter
   * @param kind what the name is called in error messages
   */
  ConversationEndpoints(Context context, String path, String kind, Finder conversations) {
    super(context);
    this.path = path;
    this.kind = kind;
    this.conversations = conversations;
  }

  @Override
  public Route routes() {
    return concat(
        api.resource(
            path + "/read-marker",
            name -> put(() -> api.member((request, member) -> markRead(request, member, name)))),
        api.resource(
            path + "/messages/{id}",
            (name, id) ->
                concat(
                    put(() -> about(name, id, this::post)),
                    patch(() -> about(name, id, this::edit)),
                    delete(() -> about(name, id, this::remove)))),
        api.resource(
            path + "/messages/{id}/pin",
            (name, id) ->
                concat(
                    put(() -> about(name, id, call -> pin(call, true))),
                    delete(() -> about(name, id, call -> pin(call, false))))),
        api.resource(
            path + "/messages/{id}/reactions/{emoji}",
            (name, id, emoji) ->
                concat(
                    put(() -> about(name, id, call -> react(call, emoji, true))),
                    delete(() -> about(name, id, call -> react(call, emoji, false))))));
  }

  /** For members. Checks the name and the id in the path before the handler runs. */
  private Route about(
      String name, String id, Function<MessageCall, CompletionStage<HttpResponse>> handler) {
    return api.member(
        (request, member) ->
            handler.apply(
                new MessageCall(request, member, Valid.name(kind, name), Valid.id("id", id))));
  }

  private CompletionStage<HttpResponse> markRead(Request request, Caller member, String name) {
    Valid.name(kind, name);
    return request
        .fields("index")
        .thenApply(fields -> fields.number("index"))
        .thenCompose(
            index ->
                conversations
                    .find(member, name)
                    .thenApply(
                        where -> new MemberCommand.MoveMarker(member.session(), where, index)))
        .thenCompose(command -> proposals.submit(request, command, name, Responses::ok));
  }

  private CompletionStage<HttpResponse> post(MessageCall call) {
    return call.request()
        .fields("text", "replyTo", "files")
        .thenCompose(fields -> submit(call, message(call, fields), Responses::createdOrReplayed));
  }

  /** Checks the fields, and returns the command for each kind of conversation. */
  private Function<Conversation, LogCommand> message(MessageCall call, JsonFields fields) {
    List<String> files = fields.ids("files", PostFiles.MAX_FILES);
    int maxLength = settings.maxTextLength();
    String text =
        files.isEmpty() ? fields.text("text", maxLength) : fields.optionalText("text", maxLength);
    Optional<String> replyTo = fields.id("replyTo");
    if (!files.isEmpty()) {
      return where -> new PostFiles(call.session(), call.id(), where, files, text, replyTo);
    }
    return where ->
        switch (where) {
          case Conversation.InRoom(String room) ->
              new MemberCommand.AsMember(
                  call.session(),
                  new ChatCommand.Chat(call.id(), call.member().name(), text, room, replyTo));
          case Conversation.With(long partner, String name) ->
              new MemberCommand.SendDirect(call.id(), call.session(), partner, text, replyTo);
        };
  }

  private CompletionStage<HttpResponse> edit(MessageCall call) {
    return call.request()
        .fields("text")
        .thenApply(fields -> fields.text("text", settings.maxTextLength()))
        .thenCompose(
            text ->
                submit(
                    call,
                    where ->
                        new MemberCommand.EditMessage(call.session(), where, call.id(), text)));
  }

  private CompletionStage<HttpResponse> remove(MessageCall call) {
    return submit(
        call,
        where ->
            switch (where) {
              case Conversation.InRoom(String room) ->
                  new MemberCommand.DeleteMessage(call.session(), room, call.id());
              case Conversation.With(long partner, String name) ->
                  new MemberCommand.DeleteDirect(call.session(), partner, call.id());
            });
  }

  private CompletionStage<HttpResponse> pin(MessageCall call, boolean pinned) {
    return submit(call, where -> new MemberCommand.Pin(call.session(), where, call.id(), pinned));
  }

  private CompletionStage<HttpResponse> react(MessageCall call, String emoji, boolean added) {
    String reaction = Valid.emoji("emoji", emoji);
    return submit(
        call, where -> new MemberCommand.React(call.session(), where, call.id(), reaction, added));
  }

  private CompletionStage<HttpResponse> submit(
      MessageCall call, Function<Conversation, LogCommand> command) {
    return submit(call, command, Responses::ok);
  }

  private CompletionStage<HttpResponse> submit(
      MessageCall call,
      Function<Conversation, LogCommand> command,
      Function<ChatResult.Accepted, HttpResponse> accepted) {
    return conversations
        .find(call.member(), call.name())
        .thenCompose(
            where -> proposals.submit(call.request(), command.apply(where), call.name(), accepted));
  }
}
