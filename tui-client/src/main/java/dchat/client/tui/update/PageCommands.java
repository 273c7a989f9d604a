package dchat.client.tui.update;

import dchat.client.api.messages.MessageDetails;
import dchat.client.api.threads.PageCalls;
import dchat.client.api.threads.PageCalls.Item;
import dchat.client.api.threads.PageCalls.Open;
import dchat.client.api.threads.PageStatus;
import dchat.client.text.PageText;
import dchat.client.tui.model.ApiAction;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Request;
import dchat.client.tui.model.Step;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** {@code /pages} and {@code /take}. Taking a page stops its rounds, so it never guesses. */
final class PageCommands {
  private static final Request<Open> OWN = new Request.OwnPages();

  private PageCommands() {}

  /** The reader's pages come last, where any number of others can't push them off the screen. */
  static Step list(Model model, String argument) {
    return Actions.send(
        model,
        new Request.OpenPages(),
        (m, open) -> Step.of(Actions.show(m, PageText.list(open).reversed())));
  }

  static Step take(Model model, String argument, Picker picker) {
    if ("all".equalsIgnoreCase(argument)) {
      return Actions.send(
          model,
          OWN,
          (m, open) -> takeListed(Actions.show(m, PageText.more(open)), open.calling()));
    }
    if (!argument.isEmpty()) {
      return argument.matches("\\d{1,18}")
          ? send(model, List.of(Long.parseLong(argument)))
          : Step.of(model.error("add nothing, or 'all', or the id of a page from /pages"));
    }
    boolean inThread = model.chat().place().isThread();
    Optional<Line> chosen = inThread ? model.chat().shown().root() : picker.highlighted(model);
    Optional<PageStatus> page = chosen.flatMap(line -> line.details().threading().page());
    if (inThread && chosen.isEmpty()) {
      return Step.of(model.error("this thread isn't loaded yet; /pages lists the open pages"));
    }
    if (!inThread && chosen.isPresent() && page.isEmpty()) {
      return Step.of(
          model.error("the highlighted message has no page; /pages lists the open ones"));
    }
    if (page.filter(one -> !inThread || !one.isTaken()).isPresent()) {
      return send(model, List.of(page.get().id()));
    }
    if (inThread && isAboutPages(chosen.get(), model.chat().shown().lines())) {
      String why = PageText.over(chosen.get().summary());
      return Actions.send(
          model, OWN, (m, open) -> refuse(m, open, why, "; use /take ID for another"));
    }
    return Actions.send(
        model,
        OWN,
        (m, open) ->
            open.calling().size() > 1
                ? refuse(
                    m,
                    open,
                    "several pages are calling you",
                    ", so none was taken; use /take ID or /take all")
                : takeListed(listed(m, open), open.calling()));
  }

  /** In such a thread, the reader means its page, and may not have seen the others. */
  private static boolean isAboutPages(Line root, List<Line> lines) {
    return root.summary().page().isPresent()
        || root.summary().state().isPresent()
        || Stream.concat(Stream.of(root), lines.stream())
            .map(Line::details)
            .anyMatch(line -> line.is(MessageDetails.PAGED) || line.is(MessageDetails.PAGE_NOTICE));
  }

  private static Step refuse(Model model, Open open, String why, String advice) {
    return Step.of(listed(model, open).error(open.calling().isEmpty() ? why : why + advice));
  }

  private static Model listed(Model model, Open open) {
    return Actions.show(model, open.calling().stream().map(PageText::line).toList());
  }

  private static Step takeListed(Model model, List<Item> pages) {
    return pages.isEmpty()
        ? sayWhoWasFaster(model)
        : send(model, pages.stream().map(Item::id).toList());
  }

  /** Only reads the last page. It may still be open, if the reader has left its group. */
  private static Step sayWhoWasFaster(Model model) {
    long last = model.chat().attention().paged().last();
    if (last == 0) {
      return Step.of(model.error(PageText.NONE_MINE));
    }
    return Step.of(
        model,
        Cmd.Query.of(
            model,
            PageCalls.upTo(last),
            (m, outcome) -> {
              Optional<String> faster =
                  outcome.answer().stream()
                      .flatMap(history -> history.pages().stream())
                      .filter(page -> page.id() == last)
                      .findFirst()
                      .flatMap(PageText::faster);
              return Step.of(m.error(PageText.NONE_MINE + faster.orElse("")));
            }));
  }

  private static Step send(Model model, List<Long> ids) {
    return Actions.ask(model, new ApiAction<>(PageCalls.take(ids), PageText::taken));
  }
}
