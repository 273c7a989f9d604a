package dchat.client.tui.update;

import dchat.client.api.ConversationId;
import dchat.client.api.threads.OpenPages;
import dchat.client.api.threads.PageCalls;
import dchat.client.text.PageText;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Request;
import dchat.client.tui.model.Source;
import dchat.client.tui.model.Step;
import java.util.List;
import java.util.Optional;

/** {@code /take}. Taking a page stops its rounds for everybody, so it never guesses. */
final class PageCommands {
  private static final String AWAITED = "take";

  private PageCommands() {}

  static Step take(Model model, String argument, Picker picker) {
    if ("all".equalsIgnoreCase(argument)) {
      return Actions.send(model, new Request.Paged(), PageCommands::takeMine);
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
    ConversationId room = model.chat().current();
    return Actions.send(
        Moves.await(model, AWAITED), new Request.Paged(), (m, open) -> takeOnly(m, open, room));
  }

  private static Step takeMine(Model model, OpenPages open) {
    Model told = open.more() ? model.warning(PageText.ONLY_NEWEST) : model;
    return open.mine().isEmpty()
        ? Step.of(told.error(PageText.NONE_MINE))
        : send(told, ids(open.mine()));
  }

  private static Step takeOnly(Model model, OpenPages open, ConversationId room) {
    List<OpenPages.Item> here =
        open.all().stream().filter(page -> page.message().conversation().equals(room)).toList();
    List<OpenPages.Item> meant = here.isEmpty() ? open.mine() : here;
    if (meant.size() == 1) {
      String which = Reminders.excerpt(model, meant.getFirst().message());
      return send(model.note("taking the page from " + which), ids(meant));
    }
    if (meant.isEmpty()) {
      return Step.of(model.error("no page is open in " + room.label() + " or for your groups"));
    }
    Model refused = model.error("several pages are open, so none was taken; /pages lists them");
    return Moves.isAwaited(model, AWAITED)
        ? Lists.open(refused, new Source.Pages(true), "")
        : Step.of(refused);
  }

  static List<Long> ids(List<OpenPages.Item> pages) {
    return pages.stream().map(OpenPages.Item::id).toList();
  }

  private static Step send(Model model, List<Long> ids) {
    return Actions.send(
        model,
        PageCalls.take(ids),
        (m, reply) ->
            Step.of(
                Actions.show(
                    PageWatch.recheck(m),
                    PageText.taken(ids, PageCalls.taken(reply), m.me().orElse("")))));
  }
}
