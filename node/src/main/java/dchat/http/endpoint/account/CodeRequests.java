package dchat.http.endpoint.account;

import dchat.chat.account.OneTimeCodes;
import dchat.chat.account.SecondFactor;
import dchat.chat.account.TwoFactorQueries;
import dchat.chat.command.ChatResult.Accepted;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.Origin;
import dchat.chat.command.TwoFactorCommand;
import dchat.chat.command.TwoFactorCommand.Code;
import dchat.chat.command.TwoFactorCommand.Purpose;
import dchat.http.api.Context;
import dchat.http.api.Rejections;
import dchat.http.api.Request;
import dchat.http.message.JsonFields;
import dchat.service.Caller;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiFunction;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Proposes the commands of requests that have the {@code code} of a second factor. */
public record CodeRequests(Context context) {

  /** Returns an account's second factor. Blocks on the disk. */
  public SecondFactor factorOf(long account) {
    return new TwoFactorQueries(context.services().history()).of(account);
  }

  Optional<Code> code(JsonFields fields) {
    return fields.optional("code").flatMap(text -> OneTimeCodes.typed(text, now()));
  }

  /** Proposes what a signed-in person has entered a code for. */
  public HttpResponse use(
      Request request,
      Caller member,
      JsonFields fields,
      Purpose purpose,
      BiFunction<Accepted, SecondFactor, HttpResponse> accepted) {
    Code code =
        code(fields)
            .orElseThrow(
                () ->
                    purpose == Purpose.LINK
                        ? Rejections.of(Reason.CODE_REQUIRED, "").asException()
                        : JsonFields.missing("code"));
    Origin origin = Origin.member(member.session(), request.addressName());
    var command = new TwoFactorCommand.UseCode(origin, request.idempotencyKey(), purpose, code);
    return submit(request, member.id(), command, accepted);
  }

  /**
   * Proposes a command.
   *
   * @param accepted creates the response from the second factor as it is afterwards
   */
  HttpResponse submit(
      Request request,
      long account,
      TwoFactorCommand command,
      BiFunction<Accepted, SecondFactor, HttpResponse> accepted) {
    return context
        .proposals()
        .submitAndQuery(
            request,
            command,
            done -> accepted.apply(done, factorOf(account)),
            reason -> rejected(reason, account));
  }

  private HttpResponse rejected(Reason reason, long account) {
    if (reason != Reason.TOO_MANY_CODES) {
      return Rejections.of(reason, "").response();
    }
    Duration wait = factorOf(account).waitAt(now());
    // A follower may not have applied the last wrong code yet.
    return Rejections.tooManyCodes(wait.isPositive() ? wait : Duration.ofSeconds(1)).response();
  }

  private long now() {
    return context.services().clock().millis();
  }
}
