package dchat.mail;

import static org.apache.pekko.http.javadsl.server.Directives.post;
import static org.apache.pekko.http.javadsl.server.Directives.withoutRequestTimeout;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.command.Role;
import dchat.http.api.Authority;
import dchat.http.api.Context;
import dchat.http.api.Request;
import dchat.http.endpoint.Endpoint;
import dchat.http.message.Json;
import dchat.mail.Mailer.Mail;
import dchat.mail.Mailer.Result;
import dchat.service.MailSettings;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.server.Route;

/** {@code /v1/mail/test}: sends a test mail from this node, and returns the server's answer. */
public final class MailTestEndpoint extends Endpoint {
  /** The answer must arrive before the client gives up, and proxies do after 60 seconds. */
  private static final Duration DEADLINE = Duration.ofSeconds(50);

  public MailTestEndpoint(Context context) {
    super(context);
  }

  @Override
  public Route routes() {
    return api.resource(
        "/v1/mail/test", () -> post(() -> withoutRequestTimeout(() -> asAuthority(this::test))));
  }

  private HttpResponse test(Request request, Authority by) {
    request.parameters();
    require(Role.OWNER, by);
    String address = MailAddressEndpoint.address(request);
    String node = consensus.status().self().value();
    ObjectNode body =
        services
            .mail()
            .map(mail -> describe(send(mail, address, node)))
            .orElseGet(() -> Json.object().put("outcome", "off"));
    return Json.response(body.put("node", node));
  }

  private Result send(MailSettings mail, String address, String node) {
    String text =
        "The chat at %s can send e-mail.\nThe node %s sent this test.\n"
            .formatted(mail.origin(), node);
    var test =
        new Mail("test." + Request.newId(), address, "DChat test mail", text, Optional.empty());
    var late =
        new Result.Unanswered(
            "The mail server didn't finish within %d seconds. The mail may still arrive."
                .formatted(DEADLINE.toSeconds()));
    return await(
        onVirtualThread(() -> attempt(mail, test))
            .toCompletableFuture()
            .completeOnTimeout(late, DEADLINE.toSeconds(), TimeUnit.SECONDS));
  }

  /** A success ends the pause and the warning of this node. */
  private Result attempt(MailSettings settings, Mail test) {
    Result result = Mailer.of(settings).send(test);
    if (result instanceof Result.Sent) {
      services.mails().sent();
    }
    return result;
  }

  private static ObjectNode describe(Result result) {
    return Json.object()
        .put("outcome", result instanceof Result.Sent ? "accepted" : "failed")
        .put("answer", result.answer());
  }
}
