package dchat.http.endpoint;

import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.delete;
import static org.apache.pekko.http.javadsl.server.Directives.get;
import static org.apache.pekko.http.javadsl.server.Directives.put;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.ChatView;
import dchat.chat.command.ModerationCommand;
import dchat.chat.command.Origin;
import dchat.chat.command.Role;
import dchat.chat.history.ReportHistory;
import dchat.http.api.Api;
import dchat.http.api.Authority;
import dchat.http.api.Context;
import dchat.http.api.Proposals;
import dchat.http.api.Request;
import dchat.http.message.Json;
import dchat.http.message.Responses;
import dchat.http.message.Valid;
import dchat.service.Caller;
import dchat.service.Services;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.server.Route;

/** {@code /v1/reports}: messages that people have reported to the moderators. */
public final class ReportEndpoints {
  private static final int MAX_REASON_LENGTH = 256;

  private final Api api;
  private final Proposals proposals;
  private final Services services;
  private final ReportHistory history;
  private final Executor blocking;

  public ReportEndpoints(Context context) {
    api = context.api();
    proposals = context.proposals();
    services = context.services();
    history = new ReportHistory(services.history());
    blocking = context.blocking();
  }

  public Route routes() {
    return concat(
        api.resource("/v1/reports", () -> get(() -> api.authority(this::list))),
        api.resource(
            "/v1/reports/{id}",
            id ->
                concat(
                    put(() -> api.member((request, member) -> report(request, member, id))),
                    delete(() -> api.authority((request, by) -> close(request, by, id))))));
  }

  private CompletionStage<HttpResponse> list(Request request, Authority by) {
    request.parameters();
    return CompletableFuture.supplyAsync(() -> history.reports(by.id()), blocking)
        .thenApply(
            reports -> {
              ChatView chat = services.chat().get();
              ObjectNode body = Json.object();
              ArrayNode list = body.putArray("reports");
              reports.stream()
                  .filter(report -> mayRead(by, report, chat))
                  .forEach(report -> write(list.addObject(), report));
              return Json.response(body);
            });
  }

  private static boolean mayRead(Authority by, ReportHistory.Report report, ChatView chat) {
    return by.role(chat.moderation()).includes(Role.MODERATOR)
        || chat.rooms().values().stream()
            .anyMatch(
                room ->
                    room.createdIndex() == report.room() && by.moderates(room, chat.moderation()));
  }

  private static void write(ObjectNode json, ReportHistory.Report report) {
    json.put("id", report.id());
    json.put("at", Json.time(report.atMillis()));
    json.put("by", report.by());
    json.put("room", report.roomName());
    json.put("message", report.message());
    json.put("author", report.author());
    json.put("text", report.text());
    json.put("reason", report.reason());
  }

  private CompletionStage<HttpResponse> report(Request request, Caller member, String id) {
    Valid.id("id", id);
    return request
        .fields("room", "message", "reason")
        .thenCompose(
            fields -> {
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
            });
  }

  private CompletionStage<HttpResponse> close(Request request, Authority by, String id) {
    return proposals.submit(
        request,
        new ModerationCommand.CloseReport(by.origin(), Valid.id("id", id)),
        id,
        Responses::ok);
  }
}
