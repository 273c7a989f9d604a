package dchat.client.tui.model;

import dchat.client.api.common.Outcome;
import dchat.client.api.messages.MessagePage;
import dchat.client.api.messages.Part;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * An unbroken part of a conversation, oldest line first. Notices of this program stand where they
 * were made.
 *
 * @param older whether there may be more messages before it
 * @param live whether it reaches up to now, so that new messages belong to it
 * @param wanted what has to be loaded
 */
public record Lines(List<Line> all, boolean older, boolean live, Optional<Wanted> wanted) {
  /** How many lines the open conversation keeps, and how many all others. */
  static final int MOST = 5_000;

  static final int MOST_IN_BACKGROUND = 100;

  /** Nothing is known yet. */
  static final Lines UNKNOWN = new Lines(List.of(), true, true, Optional.empty());

  /** A part that has to be loaded. */
  record Wanted(Part part, State state) {}

  /** What has happened to a request. */
  enum State {
    DUE,
    ASKED,

    /** No node answered. The request is repeated at the next tick. */
    LATER
  }

  public Lines {
    all = List.copyOf(all);
  }

  /** Returns the lines of a page. Newer messages belong to it if it was read up to the end. */
  static Lines of(Part part, MessagePage page) {
    boolean isForwards = part instanceof Part.After || part instanceof Part.Around;
    return new Lines(
        page.lines().stream().map(Line::of).toList(),
        page.older(),
        isForwards && !page.newer(),
        Optional.empty());
  }

  /** Adds a line that has just arrived, if this part reaches up to now. */
  Lines with(Line line, int most) {
    if (!live && !line.isLocal()) {
      return this;
    }
    return with(List.of(line), false).trimmed(most);
  }

  /** Adds lines at their positions in the log, or replaces them. */
  private Lines with(List<Line> added, boolean earlier) {
    List<Line> more = new ArrayList<>(all.size() + added.size());
    more.addAll(all);
    added.forEach(line -> put(more, line, earlier));
    return all(more);
  }

  private static void put(List<Line> lines, Line line, boolean earlier) {
    if (line.isLocal()) {
      lines.add(line);
      return;
    }
    int at = lines.size();
    while (at > 0 && (lines.get(at - 1).isLocal() || lines.get(at - 1).index() >= line.index())) {
      at--;
    }
    int next = at;
    while (next < lines.size() && lines.get(next).isLocal()) {
      next++;
    }
    if (next < lines.size() && lines.get(next).index() == line.index()) {
      // The reader's own message is first shown without its quote if that isn't loaded.
      boolean lacksQuote =
          lines.get(next).details().answered().isPresent() && line.details().answered().isEmpty();
      lines.set(next, lacksQuote && !line.isTakenBack() ? lines.get(next) : line);
      return;
    }
    // What happened before this program began stands above its notices.
    boolean first = earlier && at == 0;
    while (!first && at < next && (!earlier || lines.get(at).at().isBefore(line.at()))) {
      at++;
    }
    lines.add(at, line);
  }

  /**
   * Drops the oldest lines. They are loaded again when the reader scrolls there. Also drops a
   * request for older ones, because its answer would leave a gap.
   */
  Lines trimmed(int most) {
    // Not for each line, because it copies the rest.
    return all.size() <= most + most / 5
        ? this
        : new Lines(all.subList(all.size() - most, all.size()), true, live, Optional.empty());
  }

  /** Replaces everything but the notices by the latest messages. */
  Lines latest(List<Line> messages) {
    List<Line> notices = all.stream().filter(Line::isLocal).toList();
    return new Lines(notices, true, true, Optional.empty()).with(messages, true);
  }

  /** Goes to the messages around an index, which have to be loaded. */
  public Lines at(long index) {
    return new Lines(latest(List.of()).all, true, false, Optional.empty())
        .wanting(new Part.Around(index));
  }

  /** Drops the messages and loads the newest ones, or those to which the reader is going. */
  Lines reloaded() {
    return isJumping() ? askingAgain() : latest(List.of()).wanting(new Part.Newest());
  }

  /** Returns whether the messages to which the reader has gone are still missing. */
  public boolean isJumping() {
    return wanted.filter(w -> w.part() instanceof Part.Around).isPresent();
  }

  /** Returns to the newest messages. */
  public Lines atNow() {
    return live ? this : latest(List.of());
  }

  private Lines wanting(Part part) {
    return wanted(Optional.of(new Wanted(part, State.DUE)));
  }

  /** The reader has scrolled to the oldest line. */
  public Lines wantingOlder() {
    return older && wanted.isEmpty() && hasRoom() ? wanting(before()) : this;
  }

  private Part before() {
    return first().<Part>map(line -> new Part.Before(line.index())).orElseGet(Part.Newest::new);
  }

  /**
   * Returns what has to be requested now, if anything.
   *
   * @param rows the height of the screen, which has to be filled
   * @param atEnd whether the reader is near the newest line of this part
   */
  public Optional<Part> due(int rows, BooleanSupplier atEnd) {
    if (wanted.isPresent()) {
      return wanted.filter(w -> w.state() == State.DUE).map(Wanted::part);
    }
    if (older && (all.size() < rows || first().isEmpty())) {
      return Optional.of(before());
    }
    return !live && atEnd.getAsBoolean()
        ? Optional.of(new Part.After(last().map(Line::index).orElse(0L)))
        : Optional.empty();
  }

  /** Returns whether the request that was sent in an earlier state is still the latest one. */
  public boolean awaitsSameAs(Lines earlier) {
    // An equal request may have been sent again, after the stream has left out events.
    return wanted.orElse(null) == earlier.wanted.orElseThrow();
  }

  public Lines asked(Part part) {
    return wanted(Optional.of(new Wanted(part, State.ASKED)));
  }

  /** Repeats a request whose answer may be outdated, or is lost because of a rename. */
  Lines askingAgain() {
    return wanted(wanted.map(w -> new Wanted(w.part(), State.DUE)));
  }

  public Lines wantingAgain() {
    return wanted(wanted.map(w -> w.state() == State.LATER ? new Wanted(w.part(), State.DUE) : w));
  }

  /** Applies the answer to a request, unless the reader has gone somewhere else meanwhile. */
  Lines answered(Part part, Outcome<Lines> outcome) {
    if (wanted.filter(w -> w.part().equals(part) && w.state() != State.DUE).isEmpty()) {
      return this;
    }
    return switch (outcome) {
      case Outcome.Done(Lines page) -> with(part, page);
      case Outcome.Failed<?> failed ->
          // After a failed search, the reader returns to the newest messages.
          !(failed instanceof Outcome.Rejected) && !(part instanceof Part.Around)
              ? wanted(Optional.of(new Wanted(part, State.LATER)))
              : live ? new Lines(all, false, true, Optional.empty()) : atNow();
    };
  }

  private Lines with(Part part, Lines page) {
    Predicate<Line> isNews = line -> !has(line.index()) || line.details().answered().isPresent();
    List<Line> longer = with(page.all.stream().filter(isNews).toList(), true).all;
    return switch (part) {
      case Part.After a -> new Lines(longer, older, page.live, Optional.empty()).trimmed(MOST);
      case Part.Around a -> new Lines(longer, page.older, page.live, Optional.empty());
      default -> new Lines(longer, page.older, live, Optional.empty());
    };
  }

  /** Removes the notes of this program, but not its warnings and errors. */
  public Lines withoutNotes() {
    return all(all.stream().filter(l -> !l.isLocal() || l.kind() != Line.Kind.NOTE).toList());
  }

  /** Removes some notices of this program. */
  public Lines withoutNotices(Predicate<Line> isStale) {
    Predicate<Line> goes = line -> line.isLocal() && isStale.test(line);
    return all.stream().anyMatch(goes) ? all(all.stream().filter(goes.negate()).toList()) : this;
  }

  /** Returns whether there is room for another page of older messages. */
  public boolean hasRoom() {
    return all.size() < MOST - MOST / 10;
  }

  public boolean has(long index) {
    for (int i = all.size() - 1; i >= 0; i--) {
      Line line = all.get(i);
      if (!line.isLocal() && line.index() <= index) {
        return line.index() == index;
      }
    }
    return false;
  }

  /** Returns whether a message with this index would be here, if it existed. */
  public boolean covers(long index) {
    return (!older || first().filter(line -> line.index() <= index).isPresent())
        && (live || last().filter(line -> line.index() >= index).isPresent());
  }

  /** Returns the message with this id. */
  public Optional<Line> message(String id) {
    return all.reversed().stream().filter(line -> line.isMessage(id)).findFirst();
  }

  /** Returns the first line from the log. */
  public Optional<Line> first() {
    return all.stream().filter(line -> !line.isLocal()).findFirst();
  }

  /** Returns the last line from the log. */
  public Optional<Line> last() {
    return all.reversed().stream().filter(line -> !line.isLocal()).findFirst();
  }

  /** Returns the messages of others after {@code index}. */
  public List<Line> ofOthersAfter(long index, Optional<String> me) {
    List<Line> found = new ArrayList<>();
    for (int i = all.size() - 1; i >= 0; i--) {
      Line line = all.get(i);
      if (!line.isLocal() && line.index() <= index) {
        break;
      }
      if (line.isSaid() && !line.isTakenBack() && !me.equals(Optional.of(line.user()))) {
        found.add(line);
      }
    }
    return found;
  }

  /** Changes each line. Returns the same object if none has changed. */
  Lines each(UnaryOperator<Line> change) {
    List<Line> next = null;
    for (int i = 0; i < all.size(); i++) {
      Line line = change.apply(all.get(i));
      if (line != all.get(i)) {
        next = next == null ? new ArrayList<>(all) : next;
        next.set(i, line);
      }
    }
    return next == null ? this : all(next);
  }

  private Lines all(List<Line> next) {
    return new Lines(next, older, live, wanted);
  }

  private Lines wanted(Optional<Wanted> next) {
    return next.equals(wanted) ? this : new Lines(all, older, live, next);
  }
}
