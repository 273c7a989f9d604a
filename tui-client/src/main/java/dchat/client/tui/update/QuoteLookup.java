package dchat.client.tui.update;

import dchat.client.api.common.Outcome;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.Library;
import dchat.client.api.messages.MessageLink;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.Link;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Quotes;
import dchat.client.tui.model.Quotes.Quote;
import dchat.client.tui.model.Request;
import dchat.client.tui.model.Step;
import dchat.client.tui.view.Timeline;
import dchat.client.tui.view.Viewport;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Fetches the messages behind the links on the screen, one at a time. */
final class QuoteLookup {
  /** The stream reports neither expiry nor edits in rooms that the reader hasn't joined. */
  private static final Duration REFRESH = Duration.ofMinutes(1);

  private static final int MAX_PER_SCREEN = 20;

  private QuoteLookup() {}

  static Step update(Model model, Timeline timeline) {
    Quotes quotes = model.chat().quotes();
    if (!model.link().isConnected()
        || quotes.byLink().values().stream().anyMatch(Quote::isLoading)) {
      return Step.of(model);
    }
    return model.visible().stream()
        .filter(pane -> model.chat().in(pane.place()).lines().stream().anyMatch(Quotes::mayLink))
        .map(pane -> Viewport.of(timeline, model.focus(pane.place())).shown().reversed())
        .flatMap(lines -> lines.stream().flatMap(line -> Quotes.linksIn(line).stream()))
        .distinct()
        .limit(MAX_PER_SCREEN)
        .filter(link -> !quotes.get(link).dueAt().isAfter(model.now()))
        .filter(link -> quotes.get(link).original().filter(o -> o.line().isTakenBack()).isEmpty())
        .findFirst()
        .map(link -> fetch(model, link))
        .orElse(Step.of(model));
  }

  private static Step fetch(Model model, MessageLink link) {
    Quote old = model.chat().quotes().get(link);
    Quote loading = new Quote(old.original(), model.now(), true, old.isRefused());
    return Step.of(
        with(model, link, loading),
        new Cmd.Query<>(
            new Request.Quoted(link),
            (m, outcome) -> Step.of(with(m, link, answered(model, m, link, outcome)))));
  }

  private static Quote answered(
      Model asking, Model model, MessageLink link, Outcome<ChatEvent> outcome) {
    Quote old = model.chat().quotes().get(link);
    Optional<List<ChatEvent>> later = model.chat().recent().after(asking.chat().lastIndex());
    if (later.isEmpty() || !asking.identity().equals(model.identity())) {
      return Quote.UNKNOWN;
    }
    var found = outcome.answer().map(one -> new Quotes.Original(one.conversation(), Line.of(one)));
    // A link may look foreign only because the client doesn't know all nodes yet.
    Quote quote =
        found.isPresent()
                || outcome instanceof Outcome.Rejected && !outcome.isRejected(Library.FOREIGN_LINK)
            ? new Quote(found, model.now().plus(REFRESH), false, found.isEmpty())
            : new Quote(old.original(), model.now().plus(Link.RETRY), false, old.isRefused());
    for (ChatEvent event : later.get()) {
      quote = quote.after(event);
    }
    return quote;
  }

  private static Model with(Model model, MessageLink link, Quote quote) {
    return model.chat(model.chat().quotes(model.chat().quotes().with(link, quote)));
  }
}
