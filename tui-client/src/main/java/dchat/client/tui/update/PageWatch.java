package dchat.client.tui.update;

import dchat.client.api.common.Outcome;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.threads.PageCalls.Item;
import dchat.client.api.threads.PageCalls.Open;
import dchat.client.tui.model.Attention.Paged;
import dchat.client.tui.model.Attention.Refresh;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Mentionable;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Request;
import dchat.client.tui.model.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Tracks whether a page is calling the reader. Any number of events cause one request. */
final class PageWatch {
  /** The pause between an answer and the next request. */
  private static final Duration PAUSE = Duration.ofSeconds(2);

  /** Nodes announce a page's end to those whom it has called, but not to its own sender. */
  private static final Duration POLL = Duration.ofSeconds(30);

  private PageWatch() {}

  /** Records that the reader's pages may have changed. Only people on call have any. */
  static Model stale(Model model) {
    Mentionable known = model.chat().presence().mentionable();
    boolean mayBeOnCall =
        known.groups().isEmpty() || model.me().filter(known::isOnCall).isPresent();
    Refresh now = paged(model).refresh();
    return mayBeOnCall || paged(model).isOpen()
        ? refresh(model, true, now.isAsking(), now.notBefore())
        : model;
  }

  /** Handles a change of the preferences, which also announces the end of a page. */
  static Model staleIfPaged(Model model) {
    return paged(model).isOpen() ? stale(model) : model;
  }

  static Model onEvent(Model model, ChatEvent event) {
    return event.pagesReader()
        ? stale(set(model, event.details().threading().page().orElseThrow().id(), true))
        : model;
  }

  /** Asks for the reader's pages if that is due. */
  static Step update(Model model) {
    Paged paged = paged(model);
    Refresh now = paged.refresh();
    Instant due = now.stale() ? now.notBefore() : now.notBefore().plus(POLL);
    boolean isDue = (now.stale() || paged.isOpen()) && !now.isAsking() && !due.isAfter(model.now());
    if (!isDue || !model.hasOwnRooms() || !model.link().isConnected()) {
      return Step.of(model);
    }
    Optional<String> me = model.me();
    return Step.of(
        refresh(model, false, true, now.notBefore()),
        new Cmd.Query<>(
            new Request.OwnPages(),
            (m, outcome) -> Step.of(onAnswer(m, paged.last(), outcome, m.me().equals(me)))));
  }

  private static Model onAnswer(
      Model model, long lastWhenAsked, Outcome<Open> outcome, boolean isSameReader) {
    Optional<List<Item>> answer = outcome.answer().filter(any -> isSameReader).map(Open::calling);
    boolean isRefused = isSameReader && outcome instanceof Outcome.Rejected;
    boolean isStale = answer.isEmpty() && !isRefused || paged(model).refresh().stale();
    Model next = refresh(model, isStale, false, model.now().plus(PAUSE));
    long last = paged(model).last();
    // The answer may be older than a page that has called since the request.
    if (answer.isEmpty() || last != lastWhenAsked) {
      return next;
    }
    return answer.get().isEmpty()
        ? set(next, last, false)
        : set(next, answer.get().getFirst().id(), true);
  }

  private static Paged paged(Model model) {
    return model.chat().attention().paged();
  }

  private static Model set(Model model, long last, boolean isOpen) {
    return model.attention(old -> old.paged(new Paged(last, isOpen, old.paged().refresh())));
  }

  private static Model refresh(Model model, boolean stale, boolean isAsking, Instant notBefore) {
    Paged old = paged(model);
    Paged next = new Paged(old.last(), old.isOpen(), new Refresh(stale, isAsking, notBefore));
    return model.attention(all -> all.paged(next));
  }
}
