package dchat.client.browser;

import com.microsoft.playwright.Page;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/** Clicks whatever the mouse can reach on a page. */
final class RandomClicks {
  /** Each visible kind is equally likely, so that messages don't crowd out the rare controls. */
  private static final List<String> KINDS =
      List.of(
          "nav li button",
          "nav button:not(li *)",
          ".top button",
          ".for-search, .for-pins, .for-threads",
          "h1, h2, [data-id]",
          ".deeds button",
          ".reactions button",
          ".replies",
          ".quote",
          ".what a",
          ".timeline button:not(.lines *)",
          ".composer :is(button, label)",
          ".thread button",
          "aside li button",
          "aside :is(button, label)");

  /**
   * Editing posts nothing new, the file chooser isn't part of the page, and the button for a code
   * block changes the draft on purpose.
   */
  private static final String CHOOSE =
      """
      ([kinds, user, first, second]) => {
        const target = (element) => {
          const { left, top, width, height } = element.getBoundingClientRect();
          const [x, y] = [left + width / 2, top + height / 2];
          const name = (element.ariaLabel || element.title || element.textContent).slice(0, 30);
          const isExcluded = element.matches('[aria-label=Edit], .attach, .format')
            || (element.matches('nav [data-chat]') && !element.textContent.match(`${user}-|general`));
          return !isExcluded && element.contains(document.elementFromPoint(x, y)) ? { x, y, name } : [];
        };
        const pick = (all, share) => all[Math.floor(all.length * share)];
        const groups = kinds.map((kind) => [...document.querySelectorAll(kind)].flatMap(target));
        return pick(pick(groups.filter((group) => group.length), first), second);
      }
      """;

  private final SlowChat chat;
  private final Page page;
  private final RandomGenerator random;
  private final List<String> steps = new ArrayList<>();

  RandomClicks(SlowChat chat, RandomGenerator random) {
    this.chat = chat;
    this.page = chat.page();
    this.random = random;
  }

  /** Clicks a few times, ends outside of dialogs and the search field, and returns the steps. */
  List<String> clickAround() {
    steps.clear();
    for (int left = random.nextInt(1, 4); left > 0 || has("[type=search]:focus"); left--) {
      if (has("[type=search]:focus:placeholder-shown")) {
        page.keyboard().type("oldest\n");
      }
      if (!steps.isEmpty() && random.nextBoolean()) {
        steps.add("(responses)");
        chat.releaseResponses();
        chat.holdResponses();
      }
      click(KINDS);
      if (has("dialog")) {
        closeDialog();
      }
      if (has(".admin")) {
        click(List.of(".admin .back", "nav li button"));
      }
    }
    return List.copyOf(steps);
  }

  private void closeDialog() {
    switch (random.nextInt(has(".dismiss:visible") ? 3 : 2)) {
      case 0 -> page.keyboard().press("Escape");
      case 1 -> page.mouse().click(2, 2);
      default -> DemoInBrowser.press(page, "Close dialog");
    }
    steps.add("(dialog closed)");
  }

  private void click(List<String> kinds) {
    var choice = List.of(kinds, chat.user(), random.nextDouble(), random.nextDouble());
    Map<?, ?> target = (Map<?, ?>) page.evaluate(CHOOSE, choice);
    steps.add((String) target.get("name"));
    page.mouse()
        .click(((Number) target.get("x")).doubleValue(), ((Number) target.get("y")).doubleValue());
    page.evaluate("new Promise(requestAnimationFrame)");
  }

  private boolean has(String selector) {
    return page.locator(selector).count() > 0;
  }
}
