package dchat.client.tui.view;

import dchat.client.api.ConversationId;
import dchat.client.api.Outcome;
import dchat.client.api.files.SharedFile;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.Matches;
import dchat.client.api.messages.Matches.Range;
import dchat.client.api.messages.SearchResults;
import dchat.client.tui.model.DisplayNames;
import dchat.client.tui.model.Mode;
import dchat.client.tui.text.Row;
import dchat.client.tui.text.Tone;
import dchat.client.unicode.Sanitizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A page with the results of a search. */
public final class SearchPage {
  public static final String FILTERS =
      "filters: from:ann in:ops in:@bob has:file before:2026-03-01 after:2026-02 on:today";

  private SearchPage() {}

  /** Returns the rows of the page: a heading, then the messages. */
  public static List<Row> rows(Timeline timeline, Mode.Search search, int width) {
    List<Row> rows = heading(timeline, search, width);
    List<ChatEvent> hits = search.hits();
    for (int i = 0; i < hits.size(); i++) {
      rows.addAll(rows(timeline, search, hits.get(i), i == search.chosen(), width));
    }
    return rows;
  }

  /** Returns the words, and how the search went. */
  private static List<Row> heading(Timeline timeline, Mode.Search search, int width) {
    List<Row> rows = new ArrayList<>();
    rows.add(Row.of("SEARCH " + Sanitizer.line(search.words()), Tone.HEADING));
    if (search.outcome().isEmpty()) {
      rows.add(Row.of("searching ...", Tone.QUIET));
      return rows;
    }
    switch (search.outcome().get()) {
      case Outcome.Failed<?> failed ->
          rows.addAll(Row.wrap(List.of(), "can't search: " + failed.detail(), Tone.ERROR, width));
      case Outcome.Done(SearchResults results) -> {
        rows.addAll(Row.wrap(List.of(), count(results), Tone.QUIET, width));
        results
            .missingSince()
            .ifPresent(
                since ->
                    rows.addAll(
                        Row.wrap(
                            List.of(),
                            "Messages since %s can't be found yet: search is still being prepared."
                                .formatted(timeline.dayAndTime(since)),
                            Tone.WARNING,
                            width)));
      }
    }
    return rows;
  }

  /** Returns the row at which a message begins, or the end of the page. */
  public static int firstRow(Timeline timeline, Mode.Search search, int message, int width) {
    return heading(timeline, search, width).size()
        + search.hits().stream()
            .limit(message)
            .mapToInt(hit -> rows(timeline, search, hit, false, width).size())
            .sum();
  }

  private static String count(SearchResults results) {
    int count = results.lines().size();
    if (results.older().isPresent()) {
      return "the newest " + count + " messages; there are older ones";
    }
    return switch (count) {
      case 0 -> "nothing found; a message must contain all words\n" + FILTERS;
      case 1 -> "one message";
      default -> count + " messages, newest first";
    };
  }

  private static List<Row> rows(
      Timeline timeline, Mode.Search search, ChatEvent line, boolean chosen, int width) {
    ConversationId id = line.conversation();
    String where = id.isGroup() ? DisplayNames.NONE.label(id, width / 2) : id.label();
    List<Row> rows = new ArrayList<>();
    rows.add(
        new Row(
            List.of(
                new Row.Span(
                    timeline.dayAndTime(line.at())
                        + " "
                        + where
                        + (line.root().isPresent() ? " (thread) " : " "),
                    chosen ? Tone.SELECTED : Tone.QUIET),
                new Row.Span(line.user(), Tone.of(line.user())))));
    Optional<Matches> matches =
        search.outcome().flatMap(Outcome::answer).map(found -> found.matches().get(line.index()));
    List<SharedFile> files = line.details().files();
    if (!SharedFile.isOnlyNames(line.text(), files)) {
      rows.addAll(
          matches
              .map(found -> MarkedText.excerpt(line.text(), found.text(), width))
              .orElseGet(() -> MarkedText.rows(line.text(), List.of(), width)));
    }
    for (int i = 0; i < files.size(); i++) {
      List<Range> inName = matches.isPresent() ? matches.get().inFile(i) : List.of();
      rows.addAll(MarkedText.rows(files.get(i).bracketed(), afterBracket(inName), width));
    }
    return rows;
  }

  private static List<Range> afterBracket(List<Range> ranges) {
    return ranges.stream().map(range -> new Range(range.start() + 1, range.end() + 1)).toList();
  }
}
