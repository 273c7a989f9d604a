package dchat.client.tui.update;

import dchat.client.api.common.Outcome;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.MessageDetails;
import dchat.client.api.threads.OpenPages;
import dchat.client.api.threads.PageStatus;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Identity;
import dchat.client.tui.model.KnownPages;
import dchat.client.tui.model.Link;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Request;
import dchat.client.tui.model.Source;
import dchat.client.tui.model.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Keeps the list of open pages current. Asks nothing in a chat without paging. */
final class PageWatch {
  private static final Duration PAUSE = Duration.ofMillis(500);

  /** No event reports the end of a page in a room that the reader hasn't joined, until it calls. */
  private static final Duration RECHECK = Duration.ofMinutes(1);

  private PageWatch() {}

  /** Reads the list again after a gap in the stream, or a change of groups. */
  static Model reload(Model model) {
    return model.chat().presence().mentionable().pagingGroups().isEmpty()
        ? recheck(model)
        : stale(model);
  }

  /** Reads the list again after something that may end a page, but can't start one. */
  static Model recheck(Model model) {
    return model.pages().open().all().isEmpty() && !model.pages().isAsking() ? model : stale(model);
  }

  static Model onEvent(Model model, ChatEvent event) {
    Optional<PageStatus> page = event.details().threading().page();
    if (page.filter(one -> one.state() != PageStatus.State.TAKEN).isPresent()) {
      return stale(model);
    }
    boolean mayEndPage =
        switch (event.type()) {
          case CHAT ->
              page.isPresent()
                  || event.details().is(MessageDetails.PAGE_NOTICE)
                  || event.root().flatMap(root -> root.summary().state()).isPresent();
          case MESSAGE_DELETE, ROOM_CHANGE, ROOM_DELETE -> true;
          default -> false;
        };
    return mayEndPage ? recheck(model) : model;
  }

  private static Model stale(Model model) {
    KnownPages known = model.pages();
    return model.pages(new KnownPages(known.open(), true, known.isAsking(), known.notBefore()));
  }

  /** Asks for the list if that is due. A burst of alerts shares one request. */
  static Step update(Model model) {
    KnownPages known = model.pages();
    Instant due = known.isStale() ? known.notBefore() : known.notBefore().plus(RECHECK);
    boolean asks =
        !known.isAsking()
            && !due.isAfter(model.now())
            && (known.isStale() || !known.open().mine().isEmpty())
            && model.identity() instanceof Identity.Member
            && model.link().isConnected();
    return asks
        ? Step.of(
            model.pages(new KnownPages(known.open(), false, true, model.now().plus(PAUSE))),
            Cmd.Query.of(model, new Request.Paged(), PageWatch::onAnswer))
        : Step.of(model);
  }

  private static Step onAnswer(Model model, Outcome<OpenPages> outcome) {
    KnownPages known = model.pages();
    if (outcome instanceof Outcome.Unknown || outcome instanceof Outcome.Unavailable) {
      Instant retry = model.now().plus(Link.RETRY);
      return Step.of(model.pages(new KnownPages(known.open(), true, false, retry)));
    }
    OpenPages open = outcome.answer().orElse(OpenPages.NONE);
    Model next = model.pages(new KnownPages(open, known.isStale(), false, known.notBefore()));
    return Lists.reload(announce(next, known.open()), Source.Pages.class);
  }

  /** The page may be in another room, and the plain chat has no status line. */
  private static Model announce(Model model, OpenPages before) {
    List<OpenPages.Item> mine = model.pages().open().mine();
    if (PageCommands.ids(before.mine()).containsAll(PageCommands.ids(mine))) {
      return model;
    }
    return model.warning(
        mine.size() == 1
            ? "page %d for your group (/take), from %s"
                .formatted(
                    mine.getFirst().id(), Reminders.excerpt(model, mine.getFirst().message()))
            : mine.size() + " pages for your groups; /pages lists them, /take all takes them");
  }
}
