package dchat.client.tui.update;

import dchat.client.api.messages.ChatEvent;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Step;
import dchat.client.tui.view.Help;
import dchat.client.tui.view.Layout;
import dchat.client.tui.view.PreviewPage;
import dchat.client.tui.view.SearchPage;
import dchat.client.tui.view.Timeline;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/** Handles keys on the pages with the help, a text file and the results of a search. */
final class Pages {
  private final Timeline timeline;
  private final Picker picker;

  Pages(Timeline timeline, Picker picker) {
    this.timeline = timeline;
    this.picker = picker;
  }

  Step help(Model model, Mode.Help help, Key key) {
    int rows = Help.rows(help.commands(), pageWidth(model)).size();
    return page(model, key, help.scroll(), rows, scroll -> new Mode.Help(help.commands(), scroll));
  }

  static Step preview(Model model, Mode.Preview open, Key key) {
    int rows = PreviewPage.rows(open, pageWidth(model)).size();
    return page(
        model, key, open.scroll(), rows, at -> new Mode.Preview(open.file(), open.text(), at));
  }

  Step search(Model model, Mode.Search search, Key key) {
    List<ChatEvent> hits = search.hits();
    if (!hits.isEmpty() && key.name() == Key.Name.ENTER) {
      ChatEvent hit = hits.get(search.chosen());
      return picker.open(Prompts.back(model), hit);
    }
    if (!hits.isEmpty() && (key.name() == Key.Name.UP || key.name() == Key.Name.DOWN)) {
      int step = key.name() == Key.Name.UP ? -1 : 1;
      int chosen = Math.clamp(search.chosen() + step, 0, hits.size() - 1);
      Model moved = choose(model, search, chosen);
      return chosen == hits.size() - 1 ? Searches.loadOlder(moved, search) : Step.of(moved);
    }
    int rows = SearchPage.rows(timeline, search, pageWidth(model)).size();
    boolean scrollsDown = key.name() == Key.Name.PAGE_DOWN || key.name() == Key.Name.WHEEL_DOWN;
    if (scrollsDown && search.scroll() + Layout.of(model).height() >= rows) {
      return Searches.loadOlder(model, search);
    }
    return page(
        model,
        key,
        search.scroll(),
        rows,
        scroll -> new Mode.Search(search.words(), search.outcome(), scroll, search.chosen()));
  }

  /** Chooses a message that was found, and scrolls until it can be seen. */
  private Model choose(Model model, Mode.Search search, int chosen) {
    int first = SearchPage.firstRow(timeline, search, chosen, pageWidth(model));
    int next = SearchPage.firstRow(timeline, search, chosen + 1, pageWidth(model));
    int lowest = Math.max(0, next - Layout.of(model).height());
    int scroll = chosen == 0 ? 0 : Math.clamp(search.scroll(), Math.min(lowest, first), first);
    return showing(model, new Mode.Search(search.words(), search.outcome(), scroll, chosen));
  }

  /** Returns the item of a list that a key chooses, or empty if the key doesn't move. */
  static Optional<Integer> choice(Key key, int chosen, int items, int perScreen) {
    Optional<Integer> step =
        switch (key.name()) {
          case UP, WHEEL_UP -> Optional.of(-1);
          case DOWN, WHEEL_DOWN -> Optional.of(1);
          case PAGE_UP -> Optional.of(-perScreen);
          case PAGE_DOWN -> Optional.of(perScreen);
          case HOME -> Optional.of(-items);
          case END -> Optional.of(items);
          default -> Optional.empty();
        };
    return step.map(by -> Math.clamp(chosen + by, 0, Math.max(0, items - 1)));
  }

  private static int pageWidth(Model model) {
    return model.ui().size().columns() - 2;
  }

  /** A key that doesn't scroll closes the page. */
  private static Step page(Model model, Key key, int scroll, int rows, IntFunction<Mode> at) {
    int height = Layout.of(model).height();
    int last = Math.max(0, rows - height);
    return Step.of(
        switch (key.name()) {
          case PAGE_DOWN -> showing(model, at.apply(Math.min(last, scroll + height - 1)));
          case PAGE_UP -> showing(model, at.apply(Math.max(0, scroll - height + 1)));
          case DOWN -> showing(model, at.apply(Math.min(last, scroll + 1)));
          case UP -> showing(model, at.apply(Math.max(0, scroll - 1)));
          case WHEEL_DOWN -> showing(model, at.apply(Math.min(last, scroll + Keys.WHEEL_ROWS)));
          case WHEEL_UP -> showing(model, at.apply(Math.max(0, scroll - Keys.WHEEL_ROWS)));
          default -> Prompts.back(model);
        });
  }

  private static Model showing(Model model, Mode mode) {
    return model.mode(mode);
  }
}
