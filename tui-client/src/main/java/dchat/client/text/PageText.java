package dchat.client.text;

import dchat.client.api.threads.PageCalls;
import dchat.client.api.threads.PageStatus;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Describes pages, in the same words in the terminal client and on the command line. */
public final class PageText {
  public static final String NONE_MINE = "none of your pages is open";

  private PageText() {}

  public static List<String> list(PageCalls.Open open) {
    return Formats.join(Formats.list(open.pages(), PageText::line, "no page is open"), more(open));
  }

  /** Returns a remark if the list is incomplete. */
  public static List<String> more(PageCalls.Open open) {
    return open.more() ? List.of("older pages appear when the newest are taken") : List.of();
  }

  public static String line(PageCalls.Item page) {
    PageCalls.Message said = page.message();
    String start = (page.mine() ? "* " : "  ") + page.id() + "  " + Formats.time(said.at());
    return "%s  %s  #%s %s: %s"
        .formatted(start, page.state().wireName(), said.room(), said.user(), said.text());
  }

  /** Counts the pages of each taker, because somebody else may have been faster. */
  public static List<String> taken(PageCalls.Taken answer) {
    Map<String, Integer> counts = new TreeMap<>();
    for (PageStatus page : answer.pages()) {
      String taker = "taken by " + page.takenBy().orElse("somebody");
      counts.merge(page.isTaken() ? taker : "that you aren't allowed to take", 1, Integer::sum);
    }
    return counts.keySet().stream()
        .map(outcome -> Formats.count(counts.get(outcome), "page", "pages") + " " + outcome)
        .toList();
  }
}
