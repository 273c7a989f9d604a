package dchat.http.endpoint.retention;

import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.get;
import static org.apache.pekko.http.javadsl.server.Directives.post;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.ChatView;
import dchat.chat.command.RetentionCommand.ConfirmTime;
import dchat.chat.command.Role;
import dchat.http.api.Authority;
import dchat.http.api.Context;
import dchat.http.api.Request;
import dchat.http.endpoint.Endpoint;
import dchat.http.message.Json;
import dchat.http.message.JsonFields;
import dchat.http.message.ProblemType;
import dchat.http.message.Responses;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.server.Route;

/** {@code /v1/clock}: the time that erasure goes by, and its confirmation after a jump. */
public final class ClockEndpoints extends Endpoint {

  public ClockEndpoints(Context context) {
    super(context);
  }

  @Override
  public Route routes() {
    return concat(
        api.resource("/v1/clock", () -> get(() -> asAuthority(this::clock))),
        api.resource("/v1/clock/confirm", () -> post(() -> asAuthority(this::confirm))));
  }

  private HttpResponse clock(Request request, Authority by) {
    request.parameters();
    require(Role.MODERATOR, by);
    await(services.consensus().awaitLatest());
    return Json.response(json());
  }

  private ObjectNode json() {
    ChatView chat = services.chat().get();
    ObjectNode json = Json.object().put("time", Json.time(services.clock().millis()));
    chat.countedTime().ifPresent(time -> json.put("counted", Json.time(time.countedAtMillis())));
    return json.put("needsConfirmation", chat.unconfirmedGap().isPresent());
  }

  private HttpResponse confirm(Request request, Authority by) {
    var command = new ConfirmTime(by.origin(), millis(await(request.fields("time"))));
    return proposals.submit(request, command, "", Responses::ok);
  }

  private static long millis(JsonFields fields) {
    try {
      return Instant.parse(fields.required("time")).toEpochMilli();
    } catch (DateTimeParseException | ArithmeticException e) {
      throw ProblemType.WRONG_FIELD_TYPE.exception(
          "time", "time must be the current time, such as 2026-03-01T09:30:00Z.");
    }
  }
}
