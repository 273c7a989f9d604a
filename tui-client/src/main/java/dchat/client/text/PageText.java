package dchat.client.text;

import dchat.client.api.threads.PageCalls;
import dchat.client.api.threads.PageStatus;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Describes pages, in the same words in the terminal client and on the command line. */
public final class PageText {
  public static final String NONE = "no page is open";
  public static final String NONE_MINE = "none of your pages is open";
  public static final String ONLY_NEWEST =
      "only the newest " + PageCalls.MAX_PAGES + " pages were checked; repeat this for older ones";

  private PageText() {}

  /** Returns the badge of a page, with the name that {@code shown} gives to an account. */
  public static String badge(PageStatus page, UnaryOperator<String> shown) {
    return switch (page.state()) {
      case WAITING -> "Paging";
      case TAKEN -> page.takenBy().map(name -> "Taken by " + shown.apply(name)).orElse("Taken");
      case UNANSWERED -> "Nobody answered";
    };
  }

  /** Says what became of the pages that {@code me} wanted to take, with one line per outcome. */
  public static List<String> taken(List<Long> wanted, List<PageStatus> answer, String me) {
    Map<String, List<Long>> outcomes = new LinkedHashMap<>();
    for (long id : wanted) {
      Optional<PageStatus> page = answer.stream().filter(one -> one.id() == id).findAny();
      String outcome = page.map(one -> outcome(one, me)).orElse("no longer open: ");
      outcomes.computeIfAbsent(outcome, any -> new ArrayList<>()).add(id);
    }
    return outcomes.entrySet().stream().map(one -> one.getKey() + count(one.getValue())).toList();
  }

  private static String outcome(PageStatus page, String me) {
    if (page.state() != PageStatus.State.TAKEN) {
      return "you aren't allowed to take ";
    }
    String taker = page.takenBy().orElse("somebody");
    return page.takenBy().filter(me::equalsIgnoreCase).isPresent()
        ? "you have taken "
        : taker + " has already taken ";
  }

  private static String count(List<Long> ids) {
    return ids.size() == 1 ? "page " + ids.getFirst() : ids.size() + " pages";
  }
}
