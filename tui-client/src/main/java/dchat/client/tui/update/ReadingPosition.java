package dchat.client.tui.update;

import dchat.client.api.ConversationId;
import dchat.client.api.Outcome;
import dchat.client.api.messages.Cause;
import dchat.client.api.rooms.Activity;
import dchat.client.api.rooms.AttentionCalls;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Gaze;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Pane;
import dchat.client.tui.model.Place;
import dchat.client.tui.model.PlaceState;
import dchat.client.tui.model.Reading;
import dchat.client.tui.model.Step;
import dchat.client.tui.view.Timeline;
import dchat.client.tui.view.Viewport;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Opens a conversation at its first unread message, and counts as read what is on the screen. */
final class ReadingPosition {
  private final Timeline timeline;
  private final Scrolling scrolling;
  private final boolean isWatched;

  ReadingPosition(Timeline timeline, Scrolling scrolling, boolean isWatched) {
    this.isWatched = isWatched;
    this.scrolling = scrolling;
    this.timeline = timeline;
  }

  /** Records that the user is looking, and reads the screen before their key changes it. */
  Step attend(Model model, boolean hasFocus) {
    Gaze gaze = isWatched ? new Gaze(model.now(), model.chat().lastIndex(), hasFocus) : Gaze.AWAY;
    Model looking = model.ui(model.ui().gaze(gaze));
    if (Seen.upTo(model, model.chat().place()) == gaze.index()) {
      return Step.of(looking);
    }
    // An edit may have added a mention to a message that was checked already.
    looking = looking.attention(old -> old.checked(Set.of()));
    ConversationId id = model.chat().current();
    // A push notification is about to be sent for a message that has waited.
    return update(model, looking)
        .then(
            m ->
                Step.of(
                    m.listing().badge(id) < model.listing().badge(id)
                        ? m.marks(m.marks().hurried())
                        : m));
  }

  /** Follows a change of the model, in each pane on the screen. */
  Step update(Model before, Model after) {
    Step step = Step.of(after);

    for (Pane pane : after.visible()) {
      Place place = pane.place();
      if (after.chat().in(place).isCounted()) {
        step =
            step.then(m -> Step.of(open(m.focus(place))))
                .then(
                    m ->
                        isSame(before, m)
                            ? Step.of(m)
                            : Step.of(scrolling.settle(m))
                                .then(settled -> look(settled, Seen.upTo(after, place))))
                .then(m -> Step.of(m.focus(after.chat().place())));
      }
    }
    return step;
  }

  private static boolean isSame(Model before, Model after) {
    Pane pane = after.pane();
    return before.chat().currentRoom() == after.chat().currentRoom()
        && before.ui() == after.ui()
        && before.outbox() == after.outbox()
        && before.chat().attention().checked() == after.chat().attention().checked()
        && before.chat().attention().refresh().isPending()
            == after.chat().attention().refresh().isPending()
        && before.isVisible(pane.place())
        && before
            .chat()
            .panes()
            .showing(pane.place())
            .filter(old -> old.scroll().equals(pane.scroll()) && old.mode() == pane.mode())
            .isPresent();
  }

  private Model open(Model model) {
    PlaceState room = model.chat().shown();
    Reading.Phase phase = room.reading().phase();
    if (phase != Reading.Phase.OPENING && phase != Reading.Phase.LOADING) {
      return model;
    }
    if (!isWatched
        || model.pane().chosen().isPresent()
        || model.pane().anchor().isPresent()
        || !room.reading().hasNews()) {
      return model.changeShown(r -> r.phase(Reading.Phase.READING));
    }
    if (room.loaded().isJumping() || room.reading().awaitsMention()) {
      return model;
    }
    long start = room.reading().start();
    if (phase == Reading.Phase.OPENING && !room.loaded().covers(start)) {
      return model.changeShown(r -> r.loaded(all -> all.at(start)).phase(Reading.Phase.LOADING));
    }
    Model marked = withRule(model.changeShown(r -> r.phase(Reading.Phase.READING)));
    long first =
        start <= room.reading().seen() ? start : marked.chat().shown().newSince().orElse(start);
    return Viewport.of(timeline, marked)
        .startingAt(first)
        .anchored()
        .marks(marked.marks().hurried());
  }

  /** Puts "new" above the first unread message. */
  private static Model withRule(Model model) {
    PlaceState room = model.chat().shown();
    OptionalLong first =
        room.unread() == 0 ? OptionalLong.empty() : room.firstUnread(model.reader());
    return model.changeShown(r -> r.reading(r.reading().since(first)));
  }

  /**
   * Records that a thread has an unread mention before its marker, as unfollowing or an edit can
   * leave one. Any move of the marker would read it. Nodes only report the number of mentions, so
   * the record stays until all of them are read. Outdated counts may include a mention that has
   * been read, so they only delay the marker.
   */
  private static Model withOlderMention(Model model) {
    if (!model.chat().place().isThread() || !model.hasOwnRooms()) {
      return model;
    }
    if (mentions(model) == 0) {
      return model.changeShown(r -> r.reading(r.reading().olderMention(OptionalLong.empty())));
    }
    OptionalLong root = model.chat().shown().root().stream().mapToLong(Line::index).findAny();
    return hasUnknownMention(model) && !model.chat().attention().refresh().isPending()
        ? model.changeShown(r -> r.reading(r.reading().olderMention(root)))
        : model;
  }

  /** Returns whether the counts have more mentions in a thread than its unread replies explain. */
  private static boolean hasUnknownMention(Model model) {
    PlaceState thread = model.chat().shown();
    Set<Long> checked = model.chat().attention().checked();
    long known =
        thread.lines().stream()
            .filter(line -> line.isOnlyInThread() && model.reader().isCalledBy(line))
            .filter(line -> !thread.isMarked(line.index()) || checked.contains(line.index()))
            .count();
    boolean isComplete =
        thread.loaded().live() && thread.loaded().covers(thread.reading().seen() + 1);
    return isComplete && mentions(model) > known;
  }

  private Step look(Model before, long upTo) {
    Model model = withOlderMention(before);
    PlaceState room = model.chat().shown();
    Reading reading = room.reading();
    boolean skips = reading.phase() == Reading.Phase.SKIPPING;
    boolean hasMore =
        reading.hasNews()
            || mentions(model) > 0
            || room.loaded().last().filter(line -> line.index() > reading.seen()).isPresent();
    boolean isLoaded =
        !room.loaded().isJumping() && (room.loaded().last().isPresent() || !room.loaded().older());
    if (!(skips || reading.phase() == Reading.Phase.READING && hasMore)
        || !isLoaded
        || upTo == Line.LOCAL) {
      return Step.of(model);
    }
    List<Line> shown = Seen.messages(timeline, model, model.chat().place());
    Step step = readMentions(model, shown, upTo);
    if (shown.isEmpty()) {
      return step;
    }
    long top = shown.getFirst().index();
    if (!skips && room.hasUnreadBefore(top, model.reader())) {
      return step;
    }
    // The marker would take along a mention that the reader has jumped over.
    long mention = firstMention(model);
    long end = mention < top ? mention - 1 : shown.getLast().index();
    boolean waited =
        skips && room.unread() > 0 || model.pane().anchor().isPresent() || room.unread() > 1;
    return step.then(
        m ->
            Step.of(
                m.changeShown(r -> r.seen(end, m.reader()).phase(Reading.Phase.READING))
                    .marks(waited ? m.marks().hurried() : m.marks())));
  }

  /**
   * Returns an index before which the pane has no unread mention. Nodes report none for threads.
   */
  private static long firstMention(Model model) {
    PlaceState room = model.chat().shown();
    long next = room.reading().seen() + 1;
    if (!model.chat().place().isThread() || room.mentions() > 0) {
      return room.reading().firstMention().orElse(Long.MAX_VALUE);
    }
    if (model.hasOwnRooms() && hasUnknownMention(model)) {
      return room.root().map(Line::index).orElse(next);
    }
    boolean mayBeCalled =
        mentions(model) + model.chat().currentRoom().main().mentions() > 0
            || model.chat().attention().refresh().isPending();
    return !mayBeCalled
        ? Long.MAX_VALUE
        : !room.loaded().covers(next)
            ? next
            : room.loaded().ofOthersAfter(next - 1, model.me()).stream()
                .filter(model.reader()::isCalledBy)
                .mapToLong(Line::index)
                .min()
                .orElse(Long.MAX_VALUE);
  }

  /** Returns the number of unread items of Activity in the pane's conversation or thread. */
  private static int mentions(Model model) {
    Place place = model.chat().place();
    return place.isThread()
        ? model.chat().attention().threads().mentions(place)
        : model.chat().shown().mentions();
  }

  /** Marks the items of Activity that are on the screen as read, wherever the marker is. */
  private static Step readMentions(Model model, List<Line> shown, long upTo) {
    PlaceState room = model.chat().shown();
    if (!model.hasOwnRooms() || mentions(model) == 0) {
      return Step.of(model);
    }
    // Being added to a room is an item, but may have no line. It lies between two lines, or beyond.
    List<Line> all = room.lines().stream().filter(line -> !line.isLocal()).toList();
    if (shown.isEmpty() && !all.isEmpty()) {
      return Step.of(model);
    }
    boolean atStart =
        !room.loaded().older() && (all.isEmpty() || shown.getFirst() == all.getFirst());
    boolean atEnd = room.loaded().live() && (all.isEmpty() || shown.getLast() == all.getLast());
    long from = atStart ? 0 : shown.getFirst().index();
    long to = atEnd ? upTo : shown.getLast().index();
    Set<Long> items =
        LongStream.concat(
                shown.stream().filter(model.reader()::isCalledBy).mapToLong(Line::index),
                room.reading().firstMention().stream()
                    .filter(index -> from <= index && index <= to))
            .boxed()
            .collect(Collectors.toSet());
    Range range =
        new Range(
            model.chat().place(),
            from,
            to,
            shown.stream().map(Line::index).collect(Collectors.toSet()),
            upTo);
    return model.chat().attention().checked().containsAll(items)
        ? Step.of(model)
        : Step.of(
            model.attention(
                old ->
                    old.checked(
                        Stream.concat(old.checked().stream(), items.stream())
                            .collect(Collectors.toSet()))),
            findItems(model, range, OptionalLong.empty()));
  }

  /**
   * The messages of a pane between two log indexes, including these.
   *
   * @param known the reader hasn't seen the edits after this index
   */
  private record Range(Place place, long from, long to, Set<Long> shown, long known) {
    boolean contains(Activity.Item item) {
      long index = item.message().index();
      return item.cause() != Cause.REMINDER
          && place.shows(item.message())
          && item.index() <= known
          && (item.cause() == Cause.ADDED ? from <= index && index <= to : shown.contains(index));
    }
  }

  /** An item has to be looked up, because one that an edit has caused has the index of the edit. */
  private static Cmd findItems(Model model, Range range, OptionalLong before) {
    return Cmd.Query.of(
        model,
        AttentionCalls.activity(true, before),
        (m, outcome) -> {
          Activity page =
              outcome
                  .answer()
                  .map(reply -> Activity.of(reply.body(), m.me().orElse("")))
                  .orElse(Activity.EMPTY);
          List<Cmd> next = new ArrayList<>();
          page.items().stream()
              .filter(item -> range.contains(item))
              .forEach(item -> next.add(markRead(m, item)));
          if (page.more() && page.items().getLast().index() > range.from()) {
            next.add(findItems(m, range, OptionalLong.of(page.items().getLast().index())));
          }
          return new Step(outcome instanceof Outcome.Done ? m : Badges.stale(m), next);
        });
  }

  /** If this fails, the next counts lead to another attempt while the item is on the screen. */
  static Cmd markRead(Model model, Activity.Item item) {
    return Cmd.Query.of(
        model,
        AttentionCalls.markItemRead(item.index()),
        (m, outcome) -> Step.of(outcome instanceof Outcome.Done ? m : Badges.stale(m)));
  }
}
