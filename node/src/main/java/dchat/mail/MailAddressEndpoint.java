package dchat.mail;

import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.delete;
import static org.apache.pekko.http.javadsl.server.Directives.get;
import static org.apache.pekko.http.javadsl.server.Directives.put;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.command.MailCommand.RemoveAddress;
import dchat.chat.command.MailCommand.SetAddress;
import dchat.chat.mail.MailAddress;
import dchat.chat.mail.MailAddress.Status;
import dchat.chat.mail.MailAddresses;
import dchat.http.api.Consistency;
import dchat.http.api.Context;
import dchat.http.api.Rejections;
import dchat.http.api.Request;
import dchat.http.endpoint.Endpoint;
import dchat.http.message.Json;
import dchat.http.message.ProblemType;
import dchat.http.message.Responses;
import dchat.service.Caller;
import dchat.service.Tokens;
import java.net.IDN;
import java.util.List;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.server.Route;

/** {@code /v1/accounts/me/email}: where the sender gets mail while they are away. */
public final class MailAddressEndpoint extends Endpoint {
  private final MailAddresses addresses;
  private final Tokens tokens = new Tokens();

  /** Reads the addresses from this node's tables. */
  public MailAddressEndpoint(Context context) {
    super(context);
    addresses = new MailAddresses(services.history());
  }

  @Override
  public Route routes() {
    return api.resource(
        "/v1/accounts/me/email",
        () ->
            concat(
                get(() -> asMember(this::show)),
                put(() -> asMember(this::set)),
                delete(() -> asMember(this::remove))));
  }

  private HttpResponse show(Request request, Caller member) {
    await(consistency.await(request, request.parameters(Consistency.PARAMETER)));
    ObjectNode stored = query(() -> json(member.id()));
    if (stored.path("address").asText().isEmpty()) {
      requireMail();
    }
    return Json.response(stored);
  }

  private HttpResponse set(Request request, Caller member) {
    requireMail();
    return proposals.submitAndQuery(
        request,
        new SetAddress(member.session(), address(request), tokens.next()),
        done -> Responses.of(StatusCodes.OK, json(member.id()).put("index", done.index()), done),
        reason -> Rejections.of(reason, member.name()).response());
  }

  private HttpResponse remove(Request request, Caller member) {
    var command = new RemoveAddress(member.session());
    return proposals.submit(request, command, member.name(), Responses::ok);
  }

  /** Reads the address in a request's body. */
  static String address(Request request) {
    String address = withAsciiDomain(await(request.fields("address")).required("address").strip());
    if (!SetAddress.isAddress(address)) {
      throw ProblemType.INVALID_ADDRESS.exception(
          "address",
          "Enter an e-mail address such as ann@example.org, with unaccented Latin letters before"
              + " the @.");
    }
    return address;
  }

  private static String withAsciiDomain(String address) {
    int start = address.indexOf('@') + 1;
    String domain = address.substring(start);
    // Java follows IDNA 2003, which would turn these into another domain (UTS 46, section 1.3.2).
    if (domain.matches("(?s).*[ßẞς\\u200C\\u200D].*")) {
      throw ProblemType.INVALID_ADDRESS.exception(
          "address", "Enter this domain in the form that begins with xn--.");
    }
    try {
      return address.substring(0, start) + IDN.toASCII(domain);
    } catch (IllegalArgumentException _) {
      return address;
    }
  }

  private void requireMail() {
    if (services.mail().isEmpty()) {
      throw ProblemType.MAIL_OFF.exception("This chat sends no e-mail. Ask an administrator.");
    }
  }

  private ObjectNode json(long account) {
    List<MailAddress> all = addresses.all(account);
    if (all.isEmpty() || all.getLast().status() == Status.REMOVED) {
      return Json.object().put("address", "").put("status", "none");
    }
    MailAddress last = all.getLast();
    ObjectNode json =
        Json.object().put("address", last.address()).put("status", last.status().code());
    if (last.isUndelivered(services.clock().millis())) {
      json.put("undelivered", true);
    }
    if (all.size() > 1 && all.getFirst().status() == Status.CONFIRMED) {
      json.put("inUse", all.getFirst().address());
    }
    return json;
  }
}
