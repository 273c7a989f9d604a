package dchat.http.endpoint.imports;

import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.post;
import static org.apache.pekko.http.javadsl.server.Directives.put;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.account.Account;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.ChatSyntax;
import dchat.chat.command.FileCommand.PostFiles;
import dchat.chat.command.ImportCommand.EndImport;
import dchat.chat.command.ImportCommand.ImportMessage;
import dchat.chat.command.ImportCommand.ImportRoom;
import dchat.chat.command.Policy;
import dchat.chat.command.Role;
import dchat.chat.conversation.Room;
import dchat.chat.file.FileHistory;
import dchat.chat.file.FileHistory.Found;
import dchat.chat.imports.ImportHistory;
import dchat.http.api.Authority;
import dchat.http.api.Context;
import dchat.http.api.Rejections;
import dchat.http.api.Request;
import dchat.http.endpoint.Endpoint;
import dchat.http.endpoint.conversation.RoomSettingEndpoints;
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
  private static final long DAY_MILLIS = 24L * 60 * 60_000;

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
        .fields("room", "topic", "retention", "members", "preview")
        .thenCompose(
            fields -> {
              require(Role.OWNER, by);
              var wanted =
                  new ImportRoom(
                      by.origin(),
                      id,
                      fields.name("room"),
                      fields.optionalText("topic", MAX_TEXT),
                      fields.optional("retention").map(RoomSettingEndpoints::retention));
              boolean isPreview = fields.flag("preview");
              return consensus
                  .awaitLatest()
                  .thenComposeAsync(
                      latest ->
                          isPreview
                              ? preview(by, wanted, members(fields))
                              : begin(request, wanted, members(fields)),
                      blocking);
            });
  }

  /** Returns the accounts that may read the room, or empty if it is public. */
  private Optional<List<Long>> members(JsonFields fields) {
    return fields.has("members") ? Optional.of(accounts(fields, "members")) : Optional.empty();
  }

  private CompletionStage<HttpResponse> preview(
      Authority by, ImportRoom wanted, Optional<List<Long>> members) {
    requireSpace();
    ObjectNode allowance = Json.object();
    if (by.member().isPresent()) {
      long sent = files.sent(by.id(), services.clock().millis() - DAY_MILLIS, "");
      allowance.put("fileAllowance", Math.max(0, services.policy().fileBytesPerDay() - sent));
    }
    CompletionStage<ObjectNode> state =
        history.knows(wanted.id())
            ? room(wanted.id()).thenApply(room -> state(room, true, members))
            : CompletableFuture.completedFuture(
                state(freeName(wanted.room(), members.isPresent()), false, false));
    return state.thenApply(body -> Json.response(body.setAll(allowance)));
  }

  private CompletionStage<HttpResponse> begin(
      Request request, ImportRoom wanted, Optional<List<Long>> members) {
    if (!history.knows(wanted.id())) {
      return propose(request, wanted, false, members);
    }
    return room(wanted.id())
        .thenComposeAsync(
            room -> {
              if (hasOtherReaders(room, members)) {
                throw ProblemType.ROOM_EXISTS.exception(
                    "members",
                    "This import uses the room %s, which has other readers than these members."
                        .formatted(room.name()));
              }
              return wanted.retention().equals(Optional.of(Policy.FOREVER))
                  ? propose(request, wanted, true, members)
                  : answer(state(room, true, members));
            },
            blocking);
  }

  private CompletionStage<HttpResponse> propose(
      Request request, ImportRoom wanted, boolean known, Optional<List<Long>> members) {
    String name = freeName(wanted.room(), members.isPresent());
    var command =
        new ImportRoom(wanted.origin(), wanted.id(), name, wanted.topic(), wanted.retention());
    return proposals
        .submit(request, command, name, Responses::ok)
        .thenCompose(
            done ->
                done.status().isSuccess()
                    ? room(wanted.id()).thenCompose(room -> answer(state(room, known, members)))
                    : CompletableFuture.completedFuture(done));
  }

  private static boolean hasOtherReaders(Room room, Optional<List<Long>> members) {
    return members.isPresent()
        && room.settings().members().filter(Set.copyOf(members.get())::containsAll).isEmpty();
  }

  /** An existing room stays as it is, but the messages have to go somewhere. */
  private String freeName(String wanted, boolean isPrivate) {
    Map<String, Room> rooms = services.chat().get().rooms();
    Predicate<String> isFree =
        name ->
            rooms.keySet().stream().noneMatch(name::equalsIgnoreCase)
                && services.room(name).isEmpty()
                && !ChatSyntax.isDotSegment(name);
    if (isFree.test(wanted)
        || !isPrivate && wanted.equals(Room.GENERAL) && !history.generalHasMessages()) {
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

  private static ObjectNode state(Room room, boolean known, Optional<List<Long>> members) {
    ObjectNode body =
        state(room.name(), known, room.settings().members().filter(Set::isEmpty).isEmpty());
    return members.isPresent() ? body.put("otherReaders", hasOtherReaders(room, members)) : body;
  }

  private static ObjectNode state(String room, boolean known, boolean visible) {
    return Json.object().put("room", room).put("known", known).put("visible", visible);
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
        .fields("messages", "preview")
        .thenCompose(
            fields -> {
              require(Role.OWNER, by);
              requireSpace();
              boolean isPreview = fields.flag("preview");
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
                  .thenComposeAsync(
                      room -> {
                        Missing missing =
                            missing(
                                messages.stream().map(each -> message(by, room, each)).toList());
                        return isPreview ? answer(preview(by, missing)) : add(request, by, missing);
                      },
                      blocking);
            });
  }

  private void requireSpace() {
    if (services.diskIsAlmostFull()) {
      throw ProblemType.STORAGE_FULL.exception(
          "The server's disk is almost full. Make room, then repeat the import.");
    }
  }

  /**
   * What the chat doesn't have yet.
   *
   * @param incomplete the ids of messages that are there, but without all accounts, reactions or
   *     files
   * @param known how many other messages were sent
   */
  private record Missing(List<ImportMessage> messages, List<String> incomplete, int known) {
    ObjectNode counts() {
      return Json.object()
          .put("added", messages.size() - incomplete.size())
          .put("updated", incomplete.size())
          .put("known", known);
    }
  }

  private ObjectNode preview(Authority by, Missing missing) {
    ObjectNode body = missing.counts();
    missing.messages().stream()
        .map(ImportMessage::id)
        .filter(Predicate.not(Set.copyOf(missing.incomplete())::contains))
        .forEach(body.putArray("missing")::add);
    missing.incomplete().forEach(body.putArray("incomplete")::add);
    missingFiles(by, missing).forEach(body.putArray("missingFiles")::add);
    return body;
  }

  private CompletionStage<HttpResponse> add(Request request, Authority by, Missing missing) {
    // If a file is missing, nothing is imported. Otherwise the client would have to send a message
    // after later ones.
    Optional<String> file = missingFiles(by, missing).findFirst();
    if (file.isPresent()) {
      throw Rejections.of(Reason.UNKNOWN_FILE, file.get()).asException();
    }
    return missing.messages().isEmpty()
        ? answer(missing.counts())
        : proposals.submitAsOne(request, missing.messages(), () -> answer(missing.counts()));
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

  private Missing missing(List<ImportMessage> messages) {
    Map<String, ImportHistory.Known> known =
        history.messages(messages.stream().map(ImportMessage::id).toList());
    List<ImportMessage> missing = new ArrayList<>();
    List<String> incomplete = new ArrayList<>();
    for (ImportMessage message : messages) {
      ImportHistory.Known there = known.get(message.id());
      if (there == null) {
        missing.add(message);
      } else if (isIncomplete(there, message)) {
        missing.add(there.files() > 0 ? message.withoutFiles() : message);
        incomplete.add(message.id());
      }
    }
    return new Missing(missing, incomplete, messages.size() - missing.size());
  }

  private static boolean isIncomplete(ImportHistory.Known there, ImportMessage message) {
    int reactions = message.reactions().values().stream().mapToInt(List::size).sum();
    return !there.deleted()
        && (message.account().isPresent() && !there.hasAccount()
            || reactions > there.reactions()
            || there.files() == 0 && !message.files().isEmpty());
  }

  private Stream<String> missingFiles(Authority by, Missing missing) {
    return missing.messages().stream()
        .flatMap(message -> message.files().stream())
        .filter(
            file -> files.find(file, OptionalLong.of(by.id())).filter(Found::isComplete).isEmpty());
  }

  private CompletionStage<HttpResponse> end(Request request, Authority by, String given) {
    String id = Valid.id("id", given);
    return request
        .optionalFields("members")
        .thenCompose(
            fields -> {
              require(Role.OWNER, by);
              var command = new EndImport(by.origin(), id, members(fields));
              return room(id).thenCompose(room -> end(request, room, command));
            });
  }

  private CompletionStage<HttpResponse> end(Request request, Room room, EndImport command) {
    if (command.members().isPresent() && !room.isPrivate()) {
      // Clients of 0.3.0 name the members only now. They must not believe that the room is private.
      throw ProblemType.ROOM_PUBLIC.exception(
          "members",
          "The room %s is public, so everybody can read the imported messages."
              .formatted(room.name()));
    }
    return proposals.submit(
        request,
        command,
        Responses::ok,
        reason ->
            reason == Reason.UNKNOWN_ACCOUNT
                ? Problem.ofField(
                        ProblemType.UNKNOWN_ACCOUNT,
                        "members",
                        "A private room needs at least one member with an account.")
                    .response()
                : Rejections.of(reason, "").response());
  }
}
