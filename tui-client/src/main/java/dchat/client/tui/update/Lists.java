package dchat.client.tui.update;

import dchat.client.api.common.Outcome;
import dchat.client.api.rooms.Activity;
import dchat.client.api.rooms.AttentionCalls;
import dchat.client.api.rooms.RoomCalls;
import dchat.client.api.threads.FollowedThreads;
import dchat.client.api.threads.ThreadCalls;
import dchat.client.tui.model.Choices;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Entry;
import dchat.client.tui.model.Loaded;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Request;
import dchat.client.tui.model.Source;
import dchat.client.tui.model.Step;
import dchat.client.tui.text.Filter;
import dchat.client.tui.view.Layout;
import dchat.client.tui.view.ListPage;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Opens the list with one of its sources, and loads it page by page. */
final class Lists {
  private static final Pattern ARGUMENTS = Pattern.compile("(unread)?\\s*([1-9]\\d{0,3})?");

  /** What the reader waits for after a key that changes an entry. */
  static final String ACTION = "list action";

  /** A filter loads this many pages by itself, and then one for each key. */
  private static final int PAGES_FILTERED = 10;

  private Lists() {}

  static Step open(Model model, Source source, String filter) {
    return source instanceof Source.Activity && !model.hasOwnRooms()
        ? Step.of(OwnRooms.unavailable(model))
        : open(model, Mode.Choosing.loading(source).filter(filter));
  }

  private static Step open(Model model, Mode.Choosing list) {
    return load(show(model, list), list.source(), Optional.empty());
  }

  /** Opens the switcher. It works at once, also offline; threads and more people arrive later. */
  static Step switcher(Model model, String filter) {
    Mode.Choosing empty = Mode.Choosing.of(new Source.Switcher(false), Loaded.NONE);
    return open(model, empty.filter(filter)).then(m -> AccountSearch.find(m, empty));
  }

  static Model show(Model model, Mode.Choosing list) {
    return Choices.of(model, list).shown(model, list);
  }

  /** {@code /rooms}. Guests have every public room, so they only get the names. */
  static Step directory(Model model, String filter) {
    if (model.hasOwnRooms()) {
      return open(model, new Source.Directory(), filter);
    }
    List<String> names =
        model.chat().roomNames().stream()
            .map(name -> "#" + name)
            .filter(name -> new Filter(filter).rank(List.of(name), "").isPresent())
            .toList();
    return Step.of(model.note("rooms: " + (names.isEmpty() ? "none" : String.join(" ", names))));
  }

  /** {@code /search}. Without words, it returns to the result that was opened last. */
  static Step search(Model model, String words) {
    if (words.isEmpty() && model.ui().search().isPresent()) {
      Mode.Choosing last = model.ui().search().get();
      return restore(show(model, Mode.Choosing.loading(last.source())), last, Optional.empty());
    }
    return words.isEmpty()
        ? Step.of(
            model.error("add words to search for: /search red fish; " + ListPage.SEARCH_FILTERS))
        : open(model, new Source.Search(words, false), "");
  }

  /** Reads the pages of an earlier list again, because messages may have been deleted since. */
  private static Step restore(Model model, Mode.Choosing last, Optional<Loaded> known) {
    return read(
        model,
        last.source(),
        known.flatMap(Loaded::older),
        (m, page) -> {
          if (!(m.pane().mode() instanceof Mode.Choosing list
              && list.source().equals(last.source()))) {
            return Step.of(m);
          }
          Outcome<Loaded> all = known.map(first -> page.map(first::followedBy)).orElse(page);
          Optional<Loaded> partial =
              all.answer()
                  .filter(some -> some.older().isPresent() && some.pages() < last.loaded().pages());
          return partial.isPresent()
              ? restore(m, last, partial)
              : Step.of(show(m, (list.filter().isEmpty() ? last : list).outcome(all)));
        });
  }

  /** Empties an open list, and reads it again as far as it was loaded. */
  static Step readAgain(Model model, Mode.Choosing list) {
    return restore(show(model, Mode.Choosing.loading(list.source())), list, Optional.empty());
  }

  /** Asks again for an open list that no node has answered. */
  static Step retry(Model model) {
    return model.pane().mode() instanceof Mode.Choosing list
            && list.outcome()
                .filter(one -> one instanceof Outcome.Unavailable || one instanceof Outcome.Unknown)
                .isPresent()
        ? open(model, list.source(), list.filter())
        : Step.of(model);
  }

  /** {@code /activity} and {@code /threads}. With a number, they go to that entry at once. */
  static Step command(
      Model model, String argument, Function<Boolean, Source> onlyUnread, Picker picker) {
    Matcher typed = ARGUMENTS.matcher(argument);
    if (!typed.matches()) {
      return Step.of(model.error("add nothing, or 'unread', or a number to go to that one"));
    }
    Source source = onlyUnread.apply(typed.group(1) != null);
    if (typed.group(2) == null || source instanceof Source.Activity && !model.hasOwnRooms()) {
      return open(model, source, "");
    }
    int number = Integer.parseInt(typed.group(2));
    String request = source + " " + number;
    return read(
        Moves.await(model, request),
        source,
        Optional.empty(),
        (m, page) -> {
          List<Choices.Choice> all =
              Choices.of(m, Mode.Choosing.loading(source).outcome(page)).all();
          if (number <= all.size()) {
            return Moves.isAwaited(m, request)
                ? ListKeys.go(m, all.get(number - 1).entry(), picker)
                : Step.of(Moves.tooLate(m));
          }
          return Step.of(
              m.error(
                  page instanceof Outcome.Failed<?> failed
                      ? "can't read the list: " + failed.detail()
                      : "there is no number " + number + " among the newest items"));
        });
  }

  /** Reports an error. The list would cover it, so it closes unless the reader went on. */
  static Model failed(Model model, String error) {
    boolean closes = model.pane().mode() instanceof Mode.Choosing && Moves.isAwaited(model, ACTION);
    return (closes ? Prompts.back(model) : model).error(error);
  }

  /** Reads the first page again, if such a list is open and the reader hasn't gone beyond it. */
  static Step reload(Model model, Class<? extends Source> kind) {
    return model.pane().mode() instanceof Mode.Choosing list
            && kind.isInstance(list.source())
            && list.loaded().pages() == 1
        ? load(model, list.source(), Optional.empty())
        : Step.of(model);
  }

  /** Asks for a page. It is dropped if the reader has left the list by then. */
  static Step load(Model model, Source source, Optional<String> cursor) {
    return read(model, source, cursor, (m, page) -> arrived(m, source, cursor, page));
  }

  static Step arrived(Model model, Source source, Optional<String> cursor, Outcome<Loaded> page) {
    return model.pane().mode() instanceof Mode.Choosing list && list.source().equals(source)
        ? complete(with(model, list, cursor, page), list)
        : Step.of(model);
  }

  /** Asks for what the filter may still find, after it or the entries have changed. */
  static Step complete(Model model, Mode.Choosing before) {
    if (!(model.pane().mode() instanceof Mode.Choosing list)) {
      return Step.of(model);
    }
    Optional<String> older = list.loaded().older();
    boolean needsOlder =
        older.isPresent()
            && !(older.equals(before.loaded().older()) && list.filter().equals(before.filter()))
            && !list.filter().isBlank()
            && list.loaded().pages() < PAGES_FILTERED
            && Choices.of(model, list).all().size() < Layout.of(model).height();
    return needsOlder ? load(model, list.source(), older) : AccountSearch.find(model, before);
  }

  private static Model with(
      Model model, Mode.Choosing list, Optional<String> cursor, Outcome<Loaded> page) {
    Loaded known = list.loaded();
    if (list.source() instanceof Source.Switcher || list.source() instanceof Source.Forward) {
      Loaded all = known.and(page.answer().orElse(Loaded.NONE));
      return show(model, list.outcome(new Outcome.Done<>(all)));
    }
    // The answer to an earlier request may come last.
    if (cursor.isPresent() ? !cursor.equals(known.older()) : known.pages() > 1) {
      return model;
    }
    if (list.outcome().flatMap(Outcome::answer).isEmpty()) {
      return show(model, list.outcome(page).filter(list.filter()));
    }
    if (page instanceof Outcome.Failed<?> failed) {
      return cursor.isPresent() ? model.error("can't load older ones: " + failed.detail()) : model;
    }
    return show(model, list.outcome(cursor.isPresent() ? page.map(known::followedBy) : page));
  }

  private static Step read(
      Model model,
      Source source,
      Optional<String> cursor,
      BiFunction<Model, Outcome<Loaded>, Step> then) {
    String me = model.me().orElse("");
    Reading reading = new Reading(model, then);
    return switch (source) {
      case Source.Switcher _ -> read(model, new Source.Threads(false), cursor, then);
      case Source.Forward _ -> Step.of(model);
      case Source.Activity(boolean onlyUnread) ->
          reading.of(
              new Request.Api<>(AttentionCalls.activity(onlyUnread, index(cursor))),
              reply -> Loaded.of(Activity.of(reply.body(), me)));
      // Guests follow nothing, but the list has their drafts and mentions.
      case Source.Threads _ when !model.hasOwnRooms() ->
          then.apply(model, new Outcome.Done<>(Loaded.NONE));
      case Source.Threads(boolean onlyUnread) ->
          reading.of(
              new Request.Api<>(ThreadCalls.followed(onlyUnread, index(cursor))),
              reply -> Loaded.of(FollowedThreads.of(reply.body(), me)));
      case Source.Saved() ->
          reading.of(
              new Request.Saved(),
              all ->
                  Loaded.of(
                      all.stream().map(one -> new Entry.Saved(one.message(), one.remindAt()))));
      case Source.Directory() ->
          reading.of(new Request.Api<>(RoomCalls.directory()), all -> rooms(model, all));
      case Source.Search one -> reading.of(new Request.Search(one.words(), cursor), Loaded::of);
    };
  }

  private record Reading(Model model, BiFunction<Model, Outcome<Loaded>, Step> then) {
    <T> Step of(Request<T> request, Function<T, Loaded> page) {
      return Step.of(
          model, Cmd.Query.of(model, request, (m, outcome) -> then.apply(m, outcome.map(page))));
    }
  }

  private static OptionalLong index(Optional<String> cursor) {
    return cursor.stream().mapToLong(Long::parseLong).findAny();
  }

  /** Returns the rooms by name, first those that the reader hasn't joined. */
  private static Loaded rooms(Model model, RoomCalls.RoomList all) {
    return Loaded.of(
        all.rooms().stream()
            .map(Entry.Listed::new)
            .sorted(
                Comparator.comparing((Entry.Listed one) -> one.isJoined(model.chat()))
                    .thenComparing(one -> one.room().name(), String.CASE_INSENSITIVE_ORDER))
            .map(Entry.class::cast));
  }
}
