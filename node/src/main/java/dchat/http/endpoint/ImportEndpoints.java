package dchat.http.endpoint;

import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.post;
import static org.apache.pekko.http.javadsl.server.Directives.put;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.Account;
import dchat.chat.Room;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.ChatSyntax;
import dchat.chat.command.MemberCommand.PostFiles;
import dchat.chat.command.ModerationCommand.EndImport;
import dchat.chat.command.ModerationCommand.ImportMessage;
import dchat.chat.command.ModerationCommand.ImportRoom;
import dchat.chat.command.Policy;
import dchat.chat.command.Role;
import dchat.chat.history.FileHistory;
import dchat.chat.history.FileHistory.Found;
import dchat.chat.history.ImportHistory;
import dchat.http.api.Authority;
import dchat.http.api.Context;
import dchat.http.api.Rejections;
import dchat.http.api.Request;
import dchat.http.message.Json;
import dchat.http.message.JsonFields;
import dchat.http.message.Problem;
import dchat.http.message.ProblemType;
import dchat.http.message.Responses;
import dchat.http.message.Valid;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.server.Route;

/**
 * {@code /v1/imports}: takes over rooms of another chat with their messages. Used by {@code dchat
 * import}. Everything can be repeated without doubling anything.
 */
public final class ImportEndpoints extends Endpoint {
  /** Longer than the messages that people can send here by default. */
  private static final int MAX_TEXT = 16_384;

  private static final int MAX_MEMBERS = 10_000;

  private final ImportHistory history;
  private final FileHistory files;

  public ImportEndpoints(Context context) {
    super(context);
    history = new ImportHistory(services.history());
    files = new FileHistory(services.history());
  }

  @Override
  public Route routes() {
    return concat(
        api.resource(
            "/v1/imports/{id}",
            id -> put(() -> api.authority((request, by) -> begin(request, by, id)))),
        api.resource(
            "/v1/imports/{id}/messages",
            id -> post(() -> api.authority((request, by) -> add(request, by, id)))),
        api.resource(
            "/v1/imports/{id}/end",
            id -> post(() -> api.authority((request, by) -> end(request, by, id)))));
  }

  private CompletionStage<HttpResponse> begin(Request request, Authority by, String given) {
    String id = Valid.id("id", given);
    return request
        .fields("room", "topic", "retention", "preview")
        .thenCompose(
            fields -> {
              require(Role.OWNER, by);
              String wanted = fields.name("room");
              String topic = fields.optionalText("topic", MAX_TEXT);
              Optional<String> retention =
                  fields.optional("retention").map(RoomSettingEndpoints::retention);
              return consensus
                  .awaitLatest()
                  .thenApplyAsync(latest -> history.knows(id), blocking)
                  .thenComposeAsync(
                      known -> {
                        boolean changes =
                            retention.equals(Optional.of(Policy.FOREVER))
                                && !fields.flag("preview");
                        if (known && !changes) {
                          return begun(id, true);
                        }
                        String name = freeName(wanted);
                        return fields.flag("preview")
                            ? CompletableFuture.completedFuture(state(name, false, false))
                            : proposals
                                .submit(
                                    request,
                                    new ImportRoom(by.origin(), id, name, topic, retention),
                                    name,
                                    Responses::ok)
                                .thenCompose(
                                    done ->
                                        done.status().isSuccess()
                                            ? begun(id, known)
                                            : CompletableFuture.completedFuture(done));
                      },
                      blocking);
            });
  }

  /** An existing room stays as it is, but the messages have to go somewhere. */
  private String freeName(String wanted) {
    Map<String, Room> rooms = services.chat().get().rooms();
    Predicate<String> isFree =
        name ->
            rooms.keySet().stream().noneMatch(name::equalsIgnoreCase)
                && !ChatSyntax.isDotSegment(name);
    if (isFree.test(wanted) || wanted.equals(Room.GENERAL) && !history.hasMessages(wanted)) {
      return wanted;
    }
    return Stream.concat(
            Stream.of("-imported"),
            IntStream.iterate(2, i -> i + 1).mapToObj(i -> "-imported-" + i))
        .map(
            end ->
                wanted.substring(
                        0, Math.min(wanted.length(), ChatSyntax.MAX_NAME_CHARACTERS - end.length()))
                    + end)
        .filter(isFree)
        .findFirst()
        .orElseThrow();
  }

  private CompletionStage<HttpResponse> begun(String id, boolean known) {
    return room(id)
        .thenApply(
            room ->
                state(
                    room.name(), known, room.settings().members().filter(Set::isEmpty).isEmpty()));
  }

  private static HttpResponse state(String room, boolean known, boolean visible) {
    return Json.response(
        Json.object().put("room", room).put("known", known).put("visible", visible));
  }

  private CompletionStage<Room> room(String id) {
    return lookups.inDatabase(
        () -> history.room(id, services.chat().get()),
        () ->
            Problem.ofField(
                ProblemType.UNKNOWN_ROOM,
                "id",
                "This import hasn't begun, or its room was deleted since."));
  }

  private CompletionStage<HttpResponse> add(Request request, Authority by, String given) {
    String id = Valid.id("id", given);
    return request
        .fields("messages")
        .thenCompose(
            fields -> {
              require(Role.OWNER, by);
              if (services.diskIsAlmostFull()) {
                throw ProblemType.STORAGE_FULL.exception(
                    "The server's disk is almost full. Make room, then repeat the import.");
              }
              List<JsonFields> messages =
                  fields.objects(
                      "messages",
                      "id",
                      "user",
                      "account",
                      "text",
                      "replyTo",
                      "at",
                      "editedAt",
                      "pinned",
                      "reactions",
                      "files");
              return room(id)
                  .thenApplyAsync(
                      room ->
                          missing(
                              by, messages.stream().map(each -> message(by, room, each)).toList()),
                      blocking)
                  .thenCompose(missing -> add(request, messages.size(), missing));
            });
  }

  /**
   * What the chat doesn't have yet.
   *
   * @param updated how many of the messages are there, but without all accounts, reactions or files
   */
  private record Missing(List<ImportMessage> messages, int updated) {}

  private CompletionStage<HttpResponse> add(Request request, int sent, Missing missing) {
    ObjectNode body = Json.object();
    body.put("added", missing.messages().size() - missing.updated());
    body.put("updated", missing.updated());
    body.put("known", sent - missing.messages().size());
    return missing.messages().isEmpty()
        ? answer(body)
        : proposals.submitAsOne(request, missing.messages(), () -> answer(body));
  }

  private ImportMessage message(Authority by, Room room, JsonFields fields) {
    Map<String, List<Long>> reactions = new LinkedHashMap<>();
    for (JsonFields reaction : fields.objects("reactions", "emoji", "accounts")) {
      List<Long> accounts = accounts(reaction, "accounts");
      if (!accounts.isEmpty()) {
        reactions.put(Valid.emoji("emoji", reaction.required("emoji")), accounts);
      }
    }
    return new ImportMessage(
        by.origin(),
        fields.requiredId("id"),
        room.name(),
        room.createdIndex(),
        fields.name("user"),
        fields.optional("account").flatMap(services.accounts()::named).map(Account::id),
        fields.text("text", MAX_TEXT),
        fields.id("replyTo"),
        fields.number("at"),
        fields.has("editedAt") ? fields.number("editedAt") : 0,
        fields.flag("pinned"),
        reactions,
        fields.ids("files", PostFiles.MAX_FILES));
  }

  /** Leaves out the names that have no account here. */
  private List<Long> accounts(JsonFields fields, String field) {
    return fields.ids(field, MAX_MEMBERS).stream()
        .flatMap(name -> services.accounts().named(name).stream())
        .map(Account::id)
        .toList();
  }

  private Missing missing(Authority by, List<ImportMessage> messages) {
    Map<String, ImportHistory.Known> known =
        history.messages(messages.stream().map(ImportMessage::id).toList());
    List<ImportMessage> missing = new ArrayList<>();
    int updated = 0;
    for (ImportMessage message : messages) {
      ImportHistory.Known there = known.get(message.id());
      if (there == null) {
        missing.add(message);
      } else if (isIncomplete(there, message)) {
        missing.add(there.files() > 0 ? message.withoutFiles() : message);
        updated++;
      }
    }
    requireFiles(by, missing);
    return new Missing(missing, updated);
  }

  private static boolean isIncomplete(ImportHistory.Known there, ImportMessage message) {
    int reactions = message.reactions().values().stream().mapToInt(List::size).sum();
    return !there.deleted()
        && (message.account().isPresent() && !there.hasAccount()
            || reactions > there.reactions()
            || there.files() == 0 && !message.files().isEmpty());
  }

  /**
   * If a file is missing, nothing is imported. Otherwise the client would have to send a message
   * after later ones.
   */
  private void requireFiles(Authority by, List<ImportMessage> messages) {
    for (ImportMessage message : messages) {
      for (String file : message.files()) {
        if (files.find(file, OptionalLong.of(by.id())).filter(Found::isComplete).isEmpty()) {
          throw Rejections.of(Reason.UNKNOWN_FILE, file).asException();
        }
      }
    }
  }

  private CompletionStage<HttpResponse> end(Request request, Authority by, String given) {
    String id = Valid.id("id", given);
    return request
        .optionalFields("members")
        .thenCompose(
            fields -> {
              require(Role.OWNER, by);
              Optional<List<Long>> members =
                  fields.has("members")
                      ? Optional.of(accounts(fields, "members"))
                      : Optional.empty();
              return proposals.submit(
                  request,
                  new EndImport(by.origin(), id, members),
                  Responses::ok,
                  reason ->
                      reason == Reason.UNKNOWN_ACCOUNT
                          ? Problem.ofField(
                                  ProblemType.UNKNOWN_ACCOUNT,
                                  "members",
                                  "A private room needs at least one member with an account.")
                              .response()
                          : Rejections.of(reason, "").response());
            });
  }
}
