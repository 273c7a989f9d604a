package dchat.client.text;

import dchat.client.api.threads.PageCalls;
import dchat.client.api.threads.PageStatus;
import dchat.client.api.threads.ThreadSummary;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Describes pages, in the same words in the terminal client and on the command line. */
public final class PageText {
  public static final String NONE_MINE = "no page is calling you";

  /** The message of a large outage would fill the screen. */
  private static final Pattern LONG = Pattern.compile("(?s)^(.{200}).+");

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
    return line(page.mine(), page.id(), said.at(), page.state().wireName(), said);
  }

  private static String line(
      boolean mine, long id, Instant at, String state, PageCalls.Message said) {
    String text =
        said.text().isEmpty() ? "(deleted)" : LONG.matcher(said.text()).replaceFirst("$1…");
    return "%s %s  %s  %s  #%s %s: %s"
        .formatted(mine ? "*" : " ", id, Formats.time(at), state, said.room(), said.user(), text);
  }

  public static List<String> history(PageCalls.History history) {
    return Formats.list(history.pages(), PageText::past, "no page has started in that time");
  }

  private static String past(PageCalls.Past page) {
    String outcome =
        Stream.of(
                page.takenAt().map(at -> "taken by " + taker(page.takenBy()) + after(page, at)),
                page.resolvedAt().map(at -> "resolved" + after(page, at)))
            .flatMap(Optional::stream)
            .reduce((taken, resolved) -> taken + ", " + resolved)
            .orElse(page.state());
    String groups = page.groups().isEmpty() ? "" : "  @" + String.join(" @", page.groups());
    return line(page.mine(), page.id(), page.startedAt(), outcome + groups, page.message());
  }

  private static String after(PageCalls.Past page, Instant at) {
    return " after " + Formats.length(Duration.between(page.startedAt(), at));
  }

  /** Says who has taken a page, after {@link #NONE_MINE}. Returns empty if nobody has. */
  public static Optional<String> faster(PageCalls.Past page) {
    return page.takenAt()
        .map(at -> "; " + taker(page.takenBy()) + " took the last one on " + Formats.time(at));
  }

  /** Says why a thread has no page to take. */
  public static String over(ThreadSummary thread) {
    if (thread.state().equals(Optional.of(ThreadSummary.State.RESOLVED))) {
      return "this alert is resolved";
    }
    return thread
        .page()
        .map(page -> taker(page.takenBy()) + " has already taken this page")
        .orElse("this thread has no open page");
  }

  private static String taker(Optional<String> name) {
    return name.orElse("somebody");
  }

  /** Counts the pages of each taker, because somebody else may have been faster. */
  public static List<String> taken(PageCalls.Taken answer) {
    Map<String, Integer> counts = new TreeMap<>();
    for (PageStatus page : answer.pages()) {
      String taker = "taken by " + taker(page.takenBy());
      counts.merge(page.isTaken() ? taker : "that you aren't allowed to take", 1, Integer::sum);
    }
    return counts.keySet().stream()
        .map(outcome -> Formats.count(counts.get(outcome), "page", "pages") + " " + outcome)
        .toList();
  }
}
