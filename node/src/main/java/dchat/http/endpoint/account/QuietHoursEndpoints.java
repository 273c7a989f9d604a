package dchat.http.endpoint.account;

import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.delete;
import static org.apache.pekko.http.javadsl.server.Directives.get;
import static org.apache.pekko.http.javadsl.server.Directives.put;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.account.PeopleQueries;
import dchat.chat.attention.HoursSyntax;
import dchat.chat.attention.QuietHours;
import dchat.chat.attention.TimeZones;
import dchat.chat.command.AttentionCommand.BreakThrough;
import dchat.chat.command.AttentionCommand.SetQuietHours;
import dchat.chat.command.Conversation;
import dchat.http.api.Context;
import dchat.http.api.Request;
import dchat.http.endpoint.Endpoint;
import dchat.http.message.Json;
import dchat.http.message.JsonFields;
import dchat.http.message.ProblemType;
import dchat.http.message.Responses;
import dchat.http.message.Valid;
import dchat.service.Caller;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.function.Supplier;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.server.Route;

/** A person's time zone and quiet hours, and the rooms that break through them. */
public final class QuietHoursEndpoints extends Endpoint {
  private static final int MAX_ZONE_CHARACTERS = 64;
  private static final int MAX_HOURS_CHARACTERS = 1_000;

  /** Creates the routes of one node. */
  public QuietHoursEndpoints(Context context) {
    super(context);
  }

  @Override
  public Route routes() {
    return concat(
        api.resource(
            "/v1/accounts/me/quiet-hours",
            () -> concat(put(() -> asMember(this::set)), delete(() -> asMember(this::remove)))),
        api.resource(
            "/v1/accounts/{name}/local-time",
            name -> get(() -> asMember((request, member) -> localTime(request, member, name)))),
        api.resource(
            "/v1/rooms/{room}/breakthrough",
            room ->
                concat(
                    put(() -> breakThrough(room, true)), delete(() -> breakThrough(room, false)))));
  }

  /** Answers with what was understood, so that clients need no parser. */
  private HttpResponse set(Request request, Caller member) {
    JsonFields fields = await(request.fields("timeZone", "hours"));
    String typedZone = fields.text("timeZone", MAX_ZONE_CHARACTERS);
    String typedHours = fields.optionalText("hours", MAX_HOURS_CHARACTERS);
    String zone = understood("timeZone", () -> TimeZones.typed(typedZone));
    String hours = understood("hours", () -> HoursSyntax.parse(typedHours).toString());
    return proposals.submit(
        request,
        new SetQuietHours(member.session(), zone, hours),
        member.name(),
        accepted ->
            Json.response(
                Json.object()
                    .put("index", accepted.index())
                    .put("timeZone", zone)
                    .put("hours", hours)));
  }

  private static String understood(String field, Supplier<String> read) {
    try {
      return read.get();
    } catch (IllegalArgumentException e) {
      throw ProblemType.WRONG_FIELD_TYPE.exception(field, e.getMessage());
    }
  }

  private HttpResponse remove(Request request, Caller member) {
    var command = new SetQuietHours(member.session(), "", "");
    return proposals.submit(request, command, member.name(), Responses::ok);
  }

  private HttpResponse localTime(Request request, Caller member, String name) {
    request.parameters();
    long account = name.equals("me") ? member.id() : await(lookups.account(name, member.id())).id();
    QuietHours quiet = query(() -> new PeopleQueries(services.history()).quietHours(account));
    ObjectNode body = Json.object();
    quiet
        .localTime(services.clock().instant().truncatedTo(ChronoUnit.SECONDS))
        .map(DateTimeFormatter.ISO_OFFSET_DATE_TIME::format)
        .ifPresent(time -> body.put("timeZone", quiet.timeZone()).put("localTime", time));
    return Json.response(body);
  }

  private Route breakThrough(String room, boolean allowed) {
    return asMember(
        (request, member) -> {
          var where = new Conversation.InRoom(Valid.name("room", room));
          var command = new BreakThrough(member.session(), where, allowed);
          return proposals.submit(request, command, room, Responses::ok);
        });
  }
}
