package dchat.client.tui.update;

import dchat.client.api.threads.PageCalls;
import dchat.client.api.threads.PageCalls.Item;
import dchat.client.api.threads.PageCalls.Open;
import dchat.client.api.threads.PageLists;
import dchat.client.api.threads.PageStatus;
import dchat.client.text.PageText;
import dchat.client.tui.model.ApiAction;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Request;
import dchat.client.tui.model.Step;
import dchat.client.unicode.Grapheme;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** {@code /pages} and {@code /take}. Taking a page stops its rounds, so it never guesses. */
final class PageCommands {
  private static final Request<Open> OWN = new Request.OwnPages(PageLists.MAX);

  /** More pages of other groups, or longer lines, would push the reader's own off the screen. */
  private static final int MAX_OTHERS = 5;

  private static final int MAX_OTHERS_COLUMNS = 80;

  private PageCommands() {}

  static Step list(Model model, String argument) {
    return Actions.send(
        model, new Request.OpenPages(), (m, open) -> Step.of(Actions.show(m, lines(open))));
  }

  private static List<String> lines(Open open) {
    List<String> all = PageText.list(open);
    int own = open.mine().size();
    if (own == 0) {
      return all;
    }
    int end = Math.min(open.pages().size(), own + MAX_OTHERS);
    List<String> lines = new ArrayList<>(all.subList(0, own));
    all.subList(own, end).forEach(line -> lines.add(Grapheme.fit(line, MAX_OTHERS_COLUMNS)));
    if (end < all.size()) {
      lines.add("more pages are open; 'dchat page list' shows them");
    }
    return lines;
  }

  static Step take(Model model, String argument, Picker picker) {
    if ("all".equalsIgnoreCase(argument)) {
      return Actions.send(
          model, OWN, (m, open) -> takeListed(Actions.show(m, PageText.more(open)), open.mine()));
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
    // The reader may still be working in the thread of an earlier page.
    return page.filter(one -> !inThread || one.takenBy().filter(model.reader()::is).isEmpty())
        .map(one -> send(model, List.of(one.id())))
        .orElseGet(() -> Actions.send(model, OWN, PageCommands::takeOnly));
  }

  private static Step takeOnly(Model model, Open open) {
    Model shown = Actions.show(model, open.mine().stream().map(PageText::line).toList());
    return open.mine().size() > 1
        ? Step.of(
            shown.error(
                "several of your pages are open, so none was taken; use /take ID or /take all"))
        : takeListed(shown, open.mine());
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
