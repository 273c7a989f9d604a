package dchat.client.tui.update;

import dchat.client.api.threads.PageCalls;
import dchat.client.api.threads.PageCalls.Item;
import dchat.client.api.threads.PageCalls.Open;
import dchat.client.text.PageText;
import dchat.client.tui.model.ApiAction;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Request;
import dchat.client.tui.model.Step;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** {@code /pages} and {@code /take}. Taking a page stops its rounds, so it never guesses. */
final class PageCommands {
  private static final Request<Open> LIST = new Request.Api<>(PageCalls.list());

  private PageCommands() {}

  static Step list(Model model, String argument) {
    return Actions.send(model, LIST, (m, open) -> Step.of(Actions.show(m, PageText.list(open))));
  }

  static Step take(Model model, String argument, Picker picker) {
    if ("all".equalsIgnoreCase(argument)) {
      return Actions.send(
          model, LIST, (m, open) -> takeListed(Actions.show(m, PageText.more(open)), open.mine()));
    }
    if (!argument.isEmpty()) {
      return argument.matches("\\d{1,18}")
          ? send(model, List.of(Long.parseLong(argument)))
          : Step.of(model.error("add nothing, or 'all', or the id of a page from /pages"));
    }
    boolean inThread = model.chat().place().isThread();
    Optional<Line> chosen = inThread ? model.chat().shown().root() : picker.highlighted(model);
    if (inThread || chosen.isPresent()) {
      String what = inThread ? "this thread" : "the highlighted message";
      return chosen
          .flatMap(line -> line.details().threading().page())
          .map(page -> send(model, List.of(page.id())))
          .orElseGet(() -> Step.of(model.error(what + " has no page; /pages lists the open ones")));
    }
    return Actions.send(model, LIST, (m, open) -> takeOnly(m, open, model.chat().current().key()));
  }

  private static Step takeOnly(Model model, Open open, String room) {
    Predicate<Item> isHere = page -> page.message().room().equals(room);
    // Another team's page in this room must not win over the reader's own elsewhere.
    boolean hasOwnHere = open.mine().stream().anyMatch(isHere);
    List<Item> meant =
        open.pages().stream().filter(isHere.or(page -> page.mine() && !hasOwnHere)).toList();
    Model shown = Actions.show(model, meant.stream().map(PageText::line).toList());
    return meant.size() > 1
        ? Step.of(shown.error("several pages are open, so none was taken; use /take ID or all"))
        : takeListed(shown, meant);
  }

  private static Step takeListed(Model model, List<Item> pages) {
    return pages.isEmpty()
        ? Step.of(model.error(PageText.NONE_MINE))
        : send(model, pages.stream().map(Item::id).toList());
  }

  private static Step send(Model model, List<Long> ids) {
    return Actions.ask(model, new ApiAction<>(PageCalls.take(ids), PageText::taken));
  }
}
