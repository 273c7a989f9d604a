package dchat.http.endpoint.moderation;

import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.delete;
import static org.apache.pekko.http.javadsl.server.Directives.get;
import static org.apache.pekko.http.javadsl.server.Directives.put;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.ChatView;
import dchat.chat.command.ModerationCommand;
import dchat.chat.command.Origin;
import dchat.chat.command.Role;
import dchat.chat.moderation.ReportHistory;
import dchat.http.api.Authority;
import dchat.http.api.Context;
import dchat.http.api.Request;
import dchat.http.endpoint.Endpoint;
import dchat.http.message.Json;
import dchat.http.message.JsonFields;
import dchat.http.message.Responses;
import dchat.http.message.Valid;
import dchat.service.Caller;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.server.Route;

/** {@code /v1/reports}: messages that people have reported to the moderators. */
public final class ReportEndpoints extends Endpoint {
  private static final int MAX_REASON_LENGTH = 256;

  private final ReportHistory history;

  public ReportEndpoints(Context context) {
    super(context);
    history = new ReportHistory(services.history());
  }

  @Override
  public Route routes() {
    return concat(
        api.resource("/v1/reports", () -> get(() -> asAuthority(this::list))),
        api.resource(
            "/v1/reports/{id}",
            id ->
                concat(
                    put(() -> asMember((request, member) -> report(request, member, id))),
                    delete(() -> asAuthority((request, by) -> close(request, by, id))))));
  }

  private HttpResponse list(Request request, Authority by) {
    request.parameters();
    return answerFromDatabase(() -> Json.object().putPOJO("reports", shownTo(by)));
  }

  private List<ObjectNode> shownTo(Authority by) {
    List<ReportHistory.Report> reports = history.reports(by.id());
    ChatView chat = services.chat().get();
    return reports.stream()
        .filter(report -> mayRead(by, report, chat))
        .map(report -> json(report, chat))
        .toList();
  }

  private static boolean mayRead(Authority by, ReportHistory.Report report, ChatView chat) {
    return by.role(chat.moderation()).includes(Role.MODERATOR)
        || chat.room(report.room())
            .filter(room -> by.moderates(room, chat.moderation()))
            .isPresent();
  }

  private ObjectNode json(ReportHistory.Report report, ChatView chat) {
    ObjectNode json =
        Json.object()
            .put("id", report.id())
            .put("at", Json.time(report.atMillis()))
            .put("by", report.by())
            .put("room", report.roomName())
            .put("message", report.message())
            .put("author", report.author())
            .put("text", report.text())
            .put("reason", report.reason());
    if (report.standing().isPresent()) {
      // A ban needs to know that the author has no account. It treats a webhook as a guest.
      json.put("authorKind", report.standing().get().code().orElse("guest"));
      Optional<String> room = Optional.of(report.roomName()).filter(name -> !name.isEmpty());
      chat.moderation()
          .restriction(report::isBy, room, services.clock().millis())
          .ifPresent(restriction -> json.put("restriction", restriction.kind().code()));
    }
    return json.put("deleted", report.isDeleted());
  }

  private HttpResponse report(Request request, Caller member, String id) {
    Valid.id("id", id);
    JsonFields fields = await(request.fields("room", "message", "reason"));
    String room = fields.name("room");
    return proposals.submit(
        request,
        new ModerationCommand.Report(
            Origin.member(member.session(), request.addressName()),
            id,
            room,
            fields.requiredId("message"),
            fields.optionalText("reason", MAX_REASON_LENGTH)),
        room,
        Responses::createdOrReplayed);
  }

  private HttpResponse close(Request request, Authority by, String id) {
    return proposals.submit(
        request,
        new ModerationCommand.CloseReport(by.origin(), Valid.id("id", id)),
        id,
        Responses::ok);
  }
}
