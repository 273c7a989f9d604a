package dchat.mail;

import static org.apache.pekko.http.javadsl.server.Directives.post;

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
  /** The answer must arrive before the client gives up, by default after 15 seconds. */
  private static final int DEADLINE_SECONDS = 12;

  /** Shorter than the deadline, so that a blocked port is reported as such. */
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  public MailTestEndpoint(Context context) {
    super(context);
  }

  @Override
  public Route routes() {
    return api.resource("/v1/mail/test", () -> post(() -> asAuthority(this::test)));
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

  private static Result send(MailSettings mail, String address, String node) {
    String text =
        "The chat at %s can send e-mail.\nThe node %s sent this test.\n"
            .formatted(mail.origin(), node);
    var test =
        new Mail("test." + Request.newId(), address, "DChat test mail", text, Optional.empty());
    var late =
        new Result.Failed("The mail server didn't finish within " + DEADLINE_SECONDS + " seconds.");
    return await(
        onVirtualThread(() -> new SmtpMailer(mail, TIMEOUT).send(test))
            .toCompletableFuture()
            .completeOnTimeout(late, DEADLINE_SECONDS, TimeUnit.SECONDS));
  }

  private static ObjectNode describe(Result result) {
    return switch (result) {
      case Result.Sent(String answer) -> outcome("accepted", answer);
      case Result.NoSuchAddress(String answer) -> outcome("failed", answer);
      case Result.Failed(String why) -> outcome("failed", why);
    };
  }

  private static ObjectNode outcome(String outcome, String answer) {
    return Json.object().put("outcome", outcome).put("answer", answer);
  }
}
