package dchat.http.endpoint.imports;

import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.post;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.account.Account;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.FileCommand.PostFiles;
import dchat.chat.command.ImportCommand.EndDirectImport;
import dchat.chat.command.ImportCommand.ImportDirect;
import dchat.chat.command.ImportCommand.ImportMessage;
import dchat.chat.command.ImportCommand.ImportReply;
import dchat.chat.command.ImportCommand.Post;
import dchat.chat.command.LogCommand;
import dchat.chat.command.RequestIds;
import dchat.chat.conversation.Room;
import dchat.chat.file.FileHistory;
import dchat.chat.file.FileHistory.Found;
import dchat.chat.imports.ImportedPeople;
import dchat.http.api.Authority;
import dchat.http.api.Context;
import dchat.http.api.Rejections;
import dchat.http.api.Request;
import dchat.http.message.Json;
import dchat.http.message.JsonFields;
import dchat.http.message.Valid;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.server.Route;

/** Imports the messages of rooms and direct conversations. Each is accepted only once. */
public final class ImportMessageEndpoints extends ImportingEndpoint {
  private final FileHistory files;
  private final ImportedPeople people;

  public ImportMessageEndpoints(Context context) {
    super(context);
    files = new FileHistory(services.history());
    people = new ImportedPeople(services.history());
  }

  @Override
  public Route routes() {
    return concat(
        api.resource(
            "/v1/imports/{id}/messages",
            id -> post(() -> asAuthority((request, by) -> addToRoom(request, by, id)))),
        api.resource(
            "/v1/imports/{id}/direct-messages",
            id -> post(() -> asAuthority((request, by) -> addDirect(request, by, id)))));
  }

  private HttpResponse addToRoom(Request request, Authority by, String given) {
    String id = Valid.id("id", given);
    JsonFields fields = ownersFields(request, by, "messages", "preview");
    requireSpace();
    boolean isPreview = fields.flag("preview");
    List<JsonFields> messages = messages(fields);
    Room room = room(id);
    List<Post> posts = messages.stream().map(each -> parse(each, accountOf(each))).toList();
    MissingPosts missing =
        query(() -> MissingPosts.of(posts, history, UnaryOperator.identity(), Set.of()));
    return isPreview
        ? preview(by, missing, () -> history.newestIn(room))
        : add(
            request,
            by,
            missing,
            post ->
                post.thread().isPresent()
                    ? new ImportReply(by.origin(), room.createdIndex(), post)
                    : ImportMessage.of(by.origin(), room.name(), room.createdIndex(), post),
            () -> Json.response(missing.counts()));
  }

  private Optional<Long> accountOf(JsonFields message) {
    return message.optional("account").flatMap(services.accounts()::named).map(Account::id);
  }

  private HttpResponse addDirect(Request request, Authority by, String given) {
    String chat = Valid.name("id", given);
    JsonFields fields = ownersFields(request, by, "participants", "messages", "preview", "end");
    requireSpace();
    boolean isPreview = fields.flag("preview");
    boolean ends = fields.flag("end");
    Participants named = Participants.of(chat, fields, this::account);
    Participants known = query(() -> named.withPlaceholders(people));
    // Check the messages before anything is changed.
    MissingPosts missing = missing(fields, known);
    if (isPreview) {
      return preview(by, missing, () -> known.newestIn(history));
    }
    return proposals.submitAsOne(
        request,
        missing.posts().isEmpty() ? List.of() : known.missingPlaceholders(by.origin()),
        () -> {
          Participants all = query(() -> named.withPlaceholders(people));
          return addDirect(
              request, by, all, all.equals(known) ? missing : missing(fields, all), ends);
        });
  }

  private HttpResponse addDirect(
      Request request, Authority by, Participants all, MissingPosts missing, boolean ends) {
    Supplier<HttpResponse> answer = () -> Json.response(missing.counts());
    List<EndDirectImport> end = List.of(new EndDirectImport(by.origin(), all.accounts()));
    return add(
        request,
        by,
        missing,
        post -> new ImportDirect(by.origin(), all.resolved(), all.history(), post),
        ends
            ? () -> afterRecount(request, by, () -> proposals.submitAsOne(request, end, answer))
            : answer);
  }

  private MissingPosts missing(JsonFields fields, Participants participants) {
    List<Post> posts =
        messages(fields).stream()
            .map(each -> parse(each, Optional.of(participants.author(each.name("user")))))
            .toList();
    return query(
        () -> MissingPosts.of(posts, history, RequestIds::importedDirect, participants.replaced()));
  }

  private HttpResponse preview(
      Authority by, MissingPosts missing, Supplier<Optional<Long>> newest) {
    ObjectNode body = missing.preview(missingFiles(by, missing));
    // This reads the whole conversation, which would be too slow for every page of messages.
    if (missing.posts().isEmpty() && missing.known() == 0) {
      query(newest::get).ifPresent(at -> body.put("newestAt", at));
    }
    return Json.response(body);
  }

  private HttpResponse add(
      Request request,
      Authority by,
      MissingPosts missing,
      Function<Post, LogCommand> command,
      Supplier<HttpResponse> next) {
    // If a file is missing, nothing is imported. Otherwise the client would have to send a message
    // after later ones.
    List<String> absent = missingFiles(by, missing);
    if (!absent.isEmpty()) {
      throw Rejections.of(Reason.UNKNOWN_FILE, absent.getFirst()).asException();
    }
    return proposals.submitAsOne(request, missing.posts().stream().map(command).toList(), next);
  }

  private List<String> missingFiles(Authority by, MissingPosts missing) {
    OptionalLong sender = OptionalLong.of(by.id());
    return query(
        () ->
            missing.posts().stream()
                .flatMap(post -> post.files().stream())
                .filter(file -> files.find(file, sender).filter(Found::isComplete).isEmpty())
                .toList());
  }

  private static List<JsonFields> messages(JsonFields fields) {
    return fields.objects(
        "messages",
        "id",
        "user",
        "account",
        "text",
        "replyTo",
        "thread",
        "alsoInRoom",
        "at",
        "editedAt",
        "pinned",
        "reactions",
        "files");
  }

  private Post parse(JsonFields fields, Optional<Long> account) {
    Map<String, List<Long>> reactions = new LinkedHashMap<>();
    for (JsonFields reaction : fields.objects("reactions", "emoji", "accounts")) {
      List<Long> accounts = accounts(reaction, "accounts", MAX_MEMBERS);
      if (!accounts.isEmpty()) {
        reactions.put(Valid.emoji("emoji", reaction.required("emoji")), accounts);
      }
    }
    return new Post(
        fields.requiredId("id"),
        fields.name("user"),
        account,
        fields.text("text", MAX_TEXT),
        fields.id("replyTo"),
        Valid.thread(fields.optional("thread"), fields.flag("alsoInRoom")),
        fields.number("at"),
        fields.has("editedAt") ? fields.number("editedAt") : 0,
        fields.flag("pinned"),
        reactions,
        fields.ids("files", PostFiles.MAX_FILES));
  }
}
