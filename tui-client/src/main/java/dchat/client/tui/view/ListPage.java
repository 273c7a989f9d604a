package dchat.client.tui.view;

import dchat.client.api.common.Outcome;
import dchat.client.tui.model.Choices;
import dchat.client.tui.model.Loaded;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Source;
import dchat.client.tui.text.Row;
import dchat.client.tui.text.Tone;
import dchat.client.unicode.Grapheme;
import dchat.client.unicode.Sanitizer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The list: a heading, and the screenful of entries that contains the chosen one. */
public final class ListPage {
  public static final String SEARCH_FILTERS =
      "filters: from:ann in:ops in:@bob has:file before:2026-03-01 after:2026-02 on:today";

  private final Model model;
  private final Mode.Choosing list;
  private final Choices choices;
  private final EntryRows entries;
  private final List<Row> notices = new ArrayList<>();
  private final int first;
  private final int end;

  public ListPage(Timeline timeline, Model model, Mode.Choosing list, int width, int height) {
    this(timeline, model, list, width, height, true);
  }

  /** Returns the whole list, for a reader who has no keys to move in it. */
  public static ListPage plain(Timeline timeline, Model model, Mode.Choosing list, int width) {
    return new ListPage(timeline, model, list, width, Integer.MAX_VALUE, false);
  }

  private ListPage(
      Timeline timeline, Model model, Mode.Choosing list, int width, int height, boolean hasKeys) {
    this.model = model;
    this.list = list;
    choices = Choices.of(model, list);
    entries = new EntryRows(timeline, model, list, width);
    if (list.source() instanceof Source.Forward(var line, var comment, var from)) {
      String excerpt = ThreadRows.excerpt(model, line.user(), line.text());
      notices.add(Row.of(Grapheme.fit("| " + excerpt, width), Tone.QUIET));
      comment
          .lines()
          .limit(1)
          .forEach(first -> notices.add(Row.of(Grapheme.fit(first, width), Tone.OWN)));
      if (model.chat().isPrivate(from)) {
        String warning = "only members of " + from.label() + " can open the link";
        notices.addAll(Row.wrap(List.of(), warning, Tone.WARNING, width));
      }
    }
    notices.addAll(status(width, hasKeys));
    list.loaded()
        .missingSince()
        .map(timeline::dayAndTime)
        .map("Messages since %s can't be found yet: search is still being prepared."::formatted)
        .ifPresent(text -> notices.addAll(Row.wrap(List.of(), text, Tone.WARNING, width)));
    int start = 0;
    int next = 0;
    for (int used = 0; next < choices.all().size(); next++) {
      int rows = entries.height(choices.all().get(next));
      if (next > start && used + rows > height - 1 - notices.size()) {
        if (next > choices.at()) {
          break;
        }
        start = next;
        used = 0;
      }
      used += rows;
    }
    first = start;
    end = next;
  }

  public Choices choices() {
    return choices;
  }

  /** Returns the position of the first entry on the screen. */
  public int first() {
    return first;
  }

  /** Returns the position after the last entry on the screen. */
  public int end() {
    return end;
  }

  public List<Row> rows() {
    List<Row> rows = new ArrayList<>(List.of(Row.of(Sanitizer.line(heading()), Tone.HEADING)));
    rows.addAll(notices);
    for (int i = first; i < end; i++) {
      rows.addAll(entries.of(choices.all().get(i), i == choices.at()));
    }
    return rows;
  }

  private String heading() {
    String more = list.loaded().older().isPresent() ? "+" : "";
    String range =
        end == 0 ? "" : " %d-%d of %d%s".formatted(first + 1, end, choices.all().size(), more);
    String filter = list.filter().isBlank() ? "" : " with \"" + list.filter() + "\"";
    return switch (list.source()) {
      case Source.Switcher(boolean joins) -> (joins ? "JOIN" : "GO TO") + range + filter;
      case Source.Activity(boolean onlyUnread) ->
          onlyUnread
              ? "UNREAD ACTIVITY" + range + filter
              : "ACTIVITY" + range + filter + ", " + model.listing().mentions() + " unread";
      case Source.Threads(boolean onlyUnread) ->
          (onlyUnread ? "UNREAD THREADS" : "THREADS") + range + filter;
      case Source.Forward _ -> "FORWARD TO" + range + filter;
      case Source.Saved() -> "SAVED" + range + filter;
      case Source.Directory() -> "ROOMS" + range + filter;
      case Source.Search(String words, var _) ->
          "SEARCH " + words + (filter.isEmpty() ? "" : "," + range + filter);
    };
  }

  /** Says how the request went, unless the entries show it. */
  private List<Row> status(int width, boolean hasKeys) {
    boolean isSearch = list.source() instanceof Source.Search;
    if (list.outcome().isEmpty()) {
      return List.of(Row.of(isSearch ? "searching ..." : "loading ...", Tone.QUIET));
    }
    if (list.outcome().get() instanceof Outcome.Failed<?> failed) {
      String what = isSearch ? "can't search: " : "can't read the list: ";
      return Row.wrap(List.of(), what + failed.detail(), Tone.ERROR, width);
    }
    if (!list.filter().isBlank() && list.loaded().older().isPresent()) {
      String limit = "only the newest %d are filtered; Down loads older ones";
      return Row.wrap(
          List.of(), limit.formatted(list.loaded().entries().size()), Tone.QUIET, width);
    }
    if (list.loaded().stoppedEarly()) {
      String cursor = Sanitizer.line(list.loaded().older().orElse(""));
      String next =
          hasKeys
              ? "Down searches older messages"
              : "'dchat search --before " + cursor + "' with the same words goes on";
      String stop = choices.all().size() + " found so far; the search stopped early, and " + next;
      return Row.wrap(List.of(), stop, Tone.WARNING, width);
    }
    if (choices.all().isEmpty()) {
      return Row.wrap(List.of(), whyEmpty(), Tone.QUIET, width);
    }
    return isSearch ? Row.wrap(List.of(), count(list.loaded()), Tone.QUIET, width) : List.of();
  }

  private String whyEmpty() {
    if (!list.filter().isBlank()) {
      return "nothing matches";
    }
    return switch (list.source()) {
      case Source.Activity _ ->
          "nothing here; mentions of you and replies to you appear in this list";
      case Source.Threads _ ->
          model.hasOwnRooms()
              ? "nothing here; you follow the threads that you start, write in or are mentioned in"
              : "nothing here; sign in to follow threads: /login";
      case Source.Saved() -> "nothing is saved; ^X chooses a message, and b saves it";
      case Source.Search _ -> "nothing found; a message must contain all words\n" + SEARCH_FILTERS;
      default -> "nothing here";
    };
  }

  private static String count(Loaded found) {
    int count = found.entries().size();
    if (found.older().isPresent()) {
      return "the newest " + count + " messages; there are older ones";
    }
    return count == 1 ? "one message" : count + " messages, newest first";
  }

  /** Returns the keys of a list. A narrow screen only names them. */
  static String keys(Source source, boolean isNarrow) {
    Stream<String> own =
        switch (source) {
          case Source.Switcher(boolean joins) when joins -> Stream.of("Enter joins");
          case Source.Forward _ -> Stream.of("# rooms", "@ people", "Enter forwards");
          case Source.Switcher _ -> Stream.of("# rooms", "@ people", "Enter opens");
          case Source.Activity(boolean onlyUnread) -> Stream.of("Enter opens", tab(onlyUnread));
          case Source.Threads(boolean onlyUnread) ->
              Stream.of("Enter opens", tab(onlyUnread), "Delete unfollows");
          case Source.Saved() -> Stream.of("Enter opens", "Tab sets a reminder", "Delete removes");
          case Source.Directory() -> Stream.of("Enter opens", "Tab joins or leaves a public room");
          case Source.Search search when search.isPins() -> Stream.of("Enter opens");
          case Source.Search _ -> Stream.of("Enter opens", "Alt-/ returns here");
        };
    return Stream.concat(own, Stream.of("Esc closes"))
        .map(key -> isNarrow ? key.split(" ")[0] : key)
        .collect(Collectors.joining(isNarrow ? " " : ", "));
  }

  private static String tab(boolean onlyUnread) {
    return onlyUnread ? "Tab shows all" : "Tab shows unread";
  }
}
