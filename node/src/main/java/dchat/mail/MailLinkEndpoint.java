package dchat.mail;

import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.get;
import static org.apache.pekko.http.javadsl.server.Directives.post;

import dchat.chat.account.Account;
import dchat.chat.command.ChatResult.Accepted;
import dchat.chat.command.MailCommand;
import dchat.chat.command.MailCommand.ConfirmAddress;
import dchat.chat.command.MailCommand.StopMail;
import dchat.chat.mail.MailAddress;
import dchat.chat.mail.MailAddress.Status;
import dchat.chat.mail.MailAddresses;
import dchat.http.api.Context;
import dchat.http.endpoint.Endpoint;
import dchat.http.message.Numbers;
import dchat.service.Outcome;
import dchat.service.Tokens;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCode;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.http.javadsl.server.Route;

/**
 * {@code /mail/{token}}: the pages that confirm an address and stop its mails, without a sign-in.
 * Only {@code POST} changes something, because mail scanners open every link.
 */
public final class MailLinkEndpoint extends Endpoint {
  private static final String PAGE =
      """
      <!doctype html>
      <html lang="en">
      <meta name="viewport" content="width=device-width, initial-scale=1">
      <meta name="color-scheme" content="light dark">
      <title>DChat</title>
      <style>
      body { font: 1.1rem/1.5 system-ui, sans-serif; max-width: 30rem; margin: 3rem auto; padding: 0 1rem }
      button { font: inherit; padding: .6rem 1.2rem }
      </style>
      <main><h1>%s</h1><p>%s</p>%s</main>
      """;
  private static final String POLICY =
      "default-src 'none'; style-src 'unsafe-inline'; form-action 'self'; frame-ancestors 'none'";
  private static final String BUTTON = "<form method=\"post\"><button>%s</button></form>";
  private static final String TO_CHAT = "<a href=\"/\">Open the chat</a>";

  /**
   * A valid link.
   *
   * @param name of the account, which has no characters that mean something in HTML
   */
  private record Link(MailAddress to, String name, boolean confirms) {
    boolean isDone() {
      return to.status() == (confirms ? Status.CONFIRMED : Status.STOPPED);
    }

    /** A confirmation doesn't undo a later stop, refusal or change of the address. */
    boolean works() {
      return !confirms || isDone() || to.status() == Status.UNCONFIRMED && !to.address().isEmpty();
    }

    MailCommand command() {
      return confirms
          ? new ConfirmAddress(to.account(), to.since())
          : new StopMail(to.account(), to.since());
    }
  }

  private final MailAddresses addresses;

  /** Reads the addresses from this node's tables. */
  public MailLinkEndpoint(Context context) {
    super(context);
    addresses = new MailAddresses(services.history());
  }

  @Override
  public Route routes() {
    return api.resource(
        "/mail/{token}",
        token ->
            concat(
                get(() -> asAnyone(request -> answer(token, false))),
                post(() -> asAnyone(request -> answer(token, true)))));
  }

  private HttpResponse answer(String token, boolean acts) {
    // A node that lags would call a new link invalid, or say that mails have stopped.
    try {
      await(consensus.awaitLatest());
    } catch (CompletionException noMajority) {
      return tryAgain();
    }
    Optional<Link> found = query(() -> link(token)).filter(Link::works);
    if (found.isEmpty()) {
      return invalid();
    }
    Link link = found.get();
    // Repetitions stay out of the log, because strangers have no limit for commands.
    if (link.isDone()) {
      return done(link);
    }
    if (!acts) {
      return question(link);
    }
    return await(consensus.submitUntilKnown(link.command())) instanceof Outcome.Applied(Accepted _)
        ? done(link)
        : tryAgain();
  }

  private Optional<Link> link(String token) {
    // Comparing hashes takes a time that says nothing about the token.
    String hash = Tokens.hash("/mail/" + token);
    Optional<Account> account =
        Numbers.nonNegative(token.split("-", 2)[0]).flatMap(services.accounts()::withId);
    return account.stream()
        .flatMap(
            owner ->
                Stream.concat(
                    addresses.all(owner.id()).stream(), addresses.unanswered(owner.id()).stream()))
        .filter(to -> to.status() != Status.REMOVED)
        .map(to -> new Link(to, account.get().name(), hash.equals(Tokens.hash(to.confirmPath()))))
        .filter(link -> link.confirms() || hash.equals(Tokens.hash(link.to().stopPath())))
        .findFirst();
  }

  private static HttpResponse question(Link link) {
    return link.confirms()
        ? page(
            StatusCodes.OK,
            "Confirm your address",
            "You'll get an e-mail when messages wait for the account <b>%s</b>. If it isn't yours, close this page."
                .formatted(link.name()),
            BUTTON.formatted("Confirm"))
        : page(
            StatusCodes.OK,
            "Stop these e-mails?",
            "You'll get no more e-mails about the account <b>%s</b>.%s"
                .formatted(
                    link.name(),
                    link.to().status() == Status.UNCONFIRMED
                        ? " It can't use this address for up to 30 days."
                        : ""),
            BUTTON.formatted("Stop e-mails"));
  }

  private static HttpResponse done(Link link) {
    return link.confirms()
        ? page(
            StatusCodes.OK,
            "Your address is confirmed",
            "You'll get an e-mail if somebody writes to you while you're away.",
            TO_CHAT)
        : page(
            StatusCodes.OK,
            "E-mails are stopped",
            "If the account is yours, you can set an address in the chat again.",
            TO_CHAT);
  }

  private static HttpResponse invalid() {
    return page(
        StatusCodes.NOT_FOUND,
        "This link doesn't work",
        "It is incomplete or out of date. You can set or remove your address in the chat.",
        TO_CHAT);
  }

  private static HttpResponse tryAgain() {
    return page(
        StatusCodes.SERVICE_UNAVAILABLE,
        "The chat isn't available",
        "Open this link again in a minute.",
        "");
  }

  private static HttpResponse page(StatusCode status, String title, String text, String action) {
    return HttpResponse.create()
        .withStatus(status)
        .addHeader(RawHeader.create("Content-Security-Policy", POLICY))
        .addHeader(RawHeader.create("Referrer-Policy", "no-referrer"))
        .withEntity(ContentTypes.TEXT_HTML_UTF8, PAGE.formatted(title, text, action));
  }
}
