package dchat.http.endpoint.cluster;

import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.put;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.account.Account;
import dchat.chat.command.ChatResult;
import dchat.chat.command.MessageCommand;
import dchat.chat.command.Origin;
import dchat.chat.command.RequestIds;
import dchat.chat.command.RoomCommand;
import dchat.chat.command.ThreadRef;
import dchat.chat.conversation.Room;
import dchat.http.api.Context;
import dchat.http.api.Rejections;
import dchat.http.api.Request;
import dchat.http.endpoint.Endpoint;
import dchat.http.message.Json;
import dchat.http.message.JsonFields;
import dchat.http.message.Problem;
import dchat.http.message.ProblemType;
import dchat.http.message.Valid;
import dchat.service.CommandCheck;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.server.Directives;
import org.apache.pekko.http.javadsl.server.Route;

/**
 * {@code /v1/cluster/messages/{id}}: brings back a message that only the data of a single node
 * still contains. {@code /v1/cluster/message-lookup}: finds out which are missing. Used by {@code
 * dchat recover}.
 */
public final class RecoveryEndpoint extends Endpoint {
  private static final int MAX_READERS = 10_000;

  public RecoveryEndpoint(Context context) {
    super(context);
  }

  @Override
  public Route routes() {
    return concat(
        api.resource(
            "/v1/cluster/messages/{id}",
            id -> put(() -> asAdministrator(request -> recover(request, id)))),
        api.resource(
            "/v1/cluster/message-lookup",
            () -> Directives.post(() -> asAdministrator(this::lookUp))));
  }

  /** Tells which of many messages the chat has. The size of a request limits their number. */
  private HttpResponse lookUp(Request request) {
    request.parameters();
    JsonFields fields = await(request.fields("messages"));
    return answerFromDatabase(() -> known(fields));
  }

  private ObjectNode known(JsonFields fields) {
    ObjectNode answer = Json.object();
    ArrayNode known = answer.putArray("known");
    for (JsonFields message : fields.objects("messages", "id", "from", "account")) {
      String id = message.requiredId("id");
      // The sender may have another name by now, or be deleted, erased or a placeholder.
      boolean isOfAccount =
          message.has("account")
              && services
                  .history()
                  .findAccepted(RequestIds.direct(message.number("account"), id))
                  .isPresent();
      known.add(isKnown(id, message.optionalName("from")) || isOfAccount);
    }
    return answer;
  }

  private HttpResponse recover(Request request, String id) {
    Valid.id("id", id);
    JsonFields fields =
        await(
            request.fields(
                "user",
                "member",
                "room",
                "private",
                "to",
                "text",
                "at",
                "replyTo",
                "readers",
                "accounts",
                "confirmed",
                "thread",
                "alsoInRoom",
                "preview"));
    boolean isPreview = fields.flag("preview");
    // The chat may have a message that is longer than new ones may be.
    int maxLength = isPreview ? Integer.MAX_VALUE : settings.maxTextLength();
    var message =
        new MessageCommand.Recover(
            Origin.administrator(request.addressName()),
            id,
            fields.name("user"),
            fields.flag("member"),
            fields.optionalName("room"),
            fields.flag("private"),
            fields
                .optional("to")
                .map(to -> String.join(",", Valid.participants("to", to, fields.name("user")))),
            fields.text("text", maxLength),
            fields.number("at"),
            fields.id("replyTo"),
            fields.ids("readers", MAX_READERS));
    requireConversation(message);
    Optional<ThreadRef> thread = Valid.thread(fields.id("thread"), fields.flag("alsoInRoom"));
    if (!isPreview && fields.has("accounts")) {
      refuseNamesakes(message, fields);
    }
    return isPreview ? preview(message) : postWithRoom(request, message, thread);
  }

  /** The rules find accounts by name, which somebody else may have registered in this copy. */
  private void refuseNamesakes(MessageCommand.Recover message, JsonFields fields) {
    Set<String> identities = Set.copyOf(fields.ids("accounts", MAX_READERS));
    List<String> confirmed = fields.names("confirmed", MAX_READERS);
    await(consensus.awaitLatest());
    List<String> namesakes =
        readers(message)
            .filter(one -> !identities.contains(one.id() + "@" + one.createdAtMillis()))
            .map(Account::name)
            .filter(name -> confirmed.stream().noneMatch(name::equalsIgnoreCase))
            .distinct()
            .sorted()
            .toList();
    if (!namesakes.isEmpty()) {
      throw ProblemType.UNKNOWN_ACCOUNT.exception(
          "accounts",
          "These accounts were registered separately, and may belong to other people: %s. If they don't, add --confirm=%s"
              .formatted(String.join(", ", namesakes), String.join(",", namesakes)));
    }
  }

  /** Returns the accounts that would get a private message because of their names. */
  private Stream<Account> readers(MessageCommand.Recover message) {
    Optional<Room> room = message.room().flatMap(services::room).filter(Room::isPrivate);
    Stream<String> names =
        message.room().isPresent()
            ? room.stream().flatMap(_ -> message.readers().stream())
            : Stream.concat(Stream.of(message.user()), message.recipients().stream());
    return names
        .flatMap(name -> services.accounts().named(name).stream())
        .filter(one -> room.isEmpty() || room.get().isVisibleTo(OptionalLong.of(one.id())));
  }

  private static void requireConversation(MessageCommand.Recover message) {
    if (message.room().isPresent() == message.recipient().isPresent()) {
      throw JsonFields.missing("room");
    }
  }

  /** Tells whether the chat has the message, without posting it. */
  private HttpResponse preview(MessageCommand.Recover message) {
    Optional<String> from = message.recipient().map(to -> message.user());
    return answerFromDatabase(() -> Json.object().put("known", isKnown(message.id(), from)));
  }

  /**
   * @param from the sender of a direct message; empty for a message in a room
   */
  private boolean isKnown(String id, Optional<String> from) {
    if (from.isEmpty()) {
      return services.history().findAccepted(id).isPresent();
    }
    return services
        .accounts()
        .named(from.get())
        .flatMap(sender -> services.history().findAccepted(RequestIds.direct(sender.id(), id)))
        .isPresent();
  }

  /** A missing room needs a command of its own, because a log entry has at most one event. */
  private HttpResponse postWithRoom(
      Request request, MessageCommand.Recover message, Optional<ThreadRef> thread) {
    Optional<String> missing = message.room().filter(room -> services.room(room).isEmpty());
    if (missing.isEmpty() || message.hidden()) {
      return post(request, message, thread);
    }
    return proposals.submit(
        request,
        new RoomCommand.RecoverRoom(message.origin(), missing.get()),
        created -> post(request, message, thread),
        reason -> rejected(reason, message));
  }

  private HttpResponse post(
      Request request, MessageCommand.Recover message, Optional<ThreadRef> thread) {
    return proposals.submit(
        request,
        CommandCheck.inThread(message, thread),
        accepted ->
            Json.response(
                Json.object().put("known", accepted.replayed()).put("index", accepted.index())),
        reason -> rejected(reason, message));
  }

  private HttpResponse rejected(ChatResult.Reason reason, MessageCommand.Recover message) {
    String where = message.room().or(message::recipient).orElse("");
    Problem problem =
        switch (reason) {
          case UNKNOWN_ROOM -> unknownRoom(where, message);
          case UNKNOWN_ACCOUNT ->
              unknownAccount(
                  Stream.concat(Stream.of(message.user()), message.recipients().stream())
                      .filter(name -> services.accounts().named(name).isEmpty())
                      .findFirst()
                      .orElse(where));
          default -> Rejections.of(reason, where);
        };
    return problem.response();
  }

  private static Problem unknownRoom(String room, MessageCommand.Recover message) {
    String detail =
        message.hidden()
            ? "There is no private room %s with only its former members (%s). One of them has to create it."
                .formatted(room, String.join(", ", message.readers()))
            : "The room %s was deleted or is private. Restore it, create it or make it public."
                .formatted(room);
    return Problem.ofField(ProblemType.UNKNOWN_ROOM, "room", detail);
  }

  private static Problem unknownAccount(String name) {
    return Problem.ofField(
        ProblemType.UNKNOWN_ACCOUNT,
        "user",
        name.matches("account-\\d+")
            ? "The account " + name + " was deleted, so its direct messages can't be posted."
            : "There is no account " + name + ". The same person has to register this name.");
  }
}
