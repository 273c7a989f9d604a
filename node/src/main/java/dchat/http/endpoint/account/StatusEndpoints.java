package dchat.http.endpoint.account;

import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.delete;
import static org.apache.pekko.http.javadsl.server.Directives.put;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.account.PeopleQueries;
import dchat.chat.command.Origin;
import dchat.chat.command.PeopleCommand;
import dchat.chat.command.PeopleCommand.SetPause;
import dchat.chat.command.PeopleCommand.SetStatus;
import dchat.http.api.Authority;
import dchat.http.api.Context;
import dchat.http.api.Request;
import dchat.http.endpoint.Endpoint;
import dchat.http.message.Json;
import dchat.http.message.JsonFields;
import dchat.http.message.ProblemType;
import dchat.http.message.Responses;
import dchat.http.message.Valid;
import dchat.service.Caller;
import java.time.Duration;
import java.time.Instant;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.server.Route;

/** A person's status, and the pause of their notifications. */
public final class StatusEndpoints extends Endpoint {
  /** Long enough for a leap year. */
  private static final Duration YEAR = Duration.ofDays(366);

  private static final int MAX_STATUS_YEARS = 10;

  /** Creates the routes of one node. */
  public StatusEndpoints(Context context) {
    super(context);
  }

  @Override
  public Route routes() {
    return concat(
        api.resource(
            "/v1/accounts/{name}/status",
            name ->
                concat(
                    put(() -> asMember((request, member) -> setStatus(request, member, name))),
                    delete(() -> asAuthority((request, by) -> clearStatus(request, by, name))))),
        api.resource(
            "/v1/accounts/me/pause",
            () ->
                concat(
                    put(() -> asMember(this::pause)),
                    delete(
                        () ->
                            asMember(
                                (request, member) ->
                                    setPause(request, member, OptionalLong.empty()))))));
  }

  static ObjectNode json(PeopleQueries.Status status) {
    ObjectNode json = Json.object().put("text", status.text());
    status.untilMillis().ifPresent(until -> json.put("until", Json.time(until)));
    return json;
  }

  private HttpResponse setStatus(Request request, Caller member, String name) {
    if (!name.equals("me") && !name.equalsIgnoreCase(member.name())) {
      throw ProblemType.NOT_ALLOWED.exception("Nobody may set somebody else's status.");
    }
    JsonFields fields = await(request.fields("text", "until"));
    String text = statusText(fields.required("text"));
    OptionalLong until =
        fields.has("until")
            ? OptionalLong.of(until(fields, MAX_STATUS_YEARS))
            : OptionalLong.empty();
    return submit(request, new SetStatus(origin(request, member), member.id(), text, until), name);
  }

  private static String statusText(String given) {
    String text = Valid.notBlank("text", given).strip();
    OptionalInt forbidden = SetStatus.forbiddenCharacter(text);
    if (forbidden.isPresent()) {
      throw ProblemType.FORBIDDEN_CHARACTER.exception(
          "text",
          "A status is one line without control characters. Remove U+%04X."
              .formatted(forbidden.getAsInt()));
    }
    return Valid.text("text", text, PeopleCommand.MAX_STATUS_CHARACTERS);
  }

  private HttpResponse clearStatus(Request request, Authority by, String name) {
    long account =
        name.equals("me") && by.member().isPresent() ? by.id() : await(lookups.account(name)).id();
    return submit(request, new SetStatus(by.origin(), account, "", OptionalLong.empty()), name);
  }

  private HttpResponse pause(Request request, Caller member) {
    return setPause(request, member, OptionalLong.of(until(await(request.fields("until")), 1)));
  }

  private HttpResponse setPause(Request request, Caller member, OptionalLong until) {
    return submit(request, new SetPause(origin(request, member), until), member.name());
  }

  private long until(JsonFields fields, int maxYears) {
    Instant until = fields.time("until");
    Instant now = services.clock().instant();
    if (!until.isAfter(now)) {
      throw JsonFields.wrongType("until", "in the future");
    }
    if (until.isAfter(now.plus(YEAR.multipliedBy(maxYears)))) {
      throw JsonFields.wrongType(
          "until", "at most " + (maxYears == 1 ? "a year" : maxYears + " years") + " ahead");
    }
    return until.toEpochMilli();
  }

  private static Origin origin(Request request, Caller member) {
    return Origin.member(member.session(), request.addressName());
  }

  private HttpResponse submit(Request request, PeopleCommand command, String name) {
    return proposals.submit(request, command, name, Responses::ok);
  }
}
