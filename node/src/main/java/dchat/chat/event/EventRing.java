package dchat.chat.event;

import dchat.chat.attention.Cause;
import dchat.chat.thread.ThreadSummary;
import dchat.chat.thread.Threading;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * The most recent events in memory, limited in number and size. Complete for all indexes above its
 * floor. Not thread-safe, but its slots are.
 *
 * <p>An event is never changed here, so it contains nothing that was written after its readers were
 * chosen. Only the tables know what has become of it: see {@link #staleUpTo}.
 */
final class EventRing<F> {
  private static final Set<ChatEvent.Type> WITHDRAWING =
      Set.of(
          ChatEvent.Type.MESSAGE_EDIT,
          ChatEvent.Type.MESSAGE_CHANGE,
          ChatEvent.Type.MESSAGE_DELETE,
          ChatEvent.Type.ROOM_DELETE);

  /** An event and its rendered form, which is created when the first reader needs it. */
  static final class Slot<F> {
    private final Event event;
    private final Function<Event, F> render;
    private final Map<Optional<Cause>, F> withCause = new ConcurrentHashMap<>();
    private volatile F frame;

    private Slot(Event event, Function<Event, F> render) {
      this.event = event;
      this.render = render;
    }

    long index() {
      return event.index();
    }

    Event event() {
      return event;
    }

    /** Returns the frame for a reader. Only readers with the same cause, or none, share one. */
    F frame(OptionalLong account) {
      if (event instanceof PersonalEvent.MessagesErased erased) {
        return render.apply(erased.forReader(account.orElse(0)));
      }
      if (account.isEmpty()) {
        return sharedFrame();
      }
      return switch (event) {
        case ChatEvent shared -> frame(shared, account.getAsLong());
        case PersonalEvent.Addressed some -> frame(some.event(), account.getAsLong());
        case PersonalEvent other -> sharedFrame();
      };
    }

    private F frame(ChatEvent message, long account) {
      ChatEvent own = message.forReader(account);
      return own == message
          ? sharedFrame()
          : withCause.computeIfAbsent(
              own.details().mentioned().cause(), cause -> render.apply(own));
    }

    private F sharedFrame() {
      F made = frame;
      if (made == null) {
        // Two threads may render it at the same time. That is harmless, because the results are
        // equal.
        made = render.apply(event);
        frame = made;
      }
      return made;
    }
  }

  private final int maxEvents;
  private final int maxWeight;
  private final Function<Event, F> render;
  private final List<Slot<F>> slots;

  /** The newest summary of each thread with a reply after {@link #staleUpTo}, by its root. */
  private final Map<Long, ThreadSummary> summaries = new HashMap<>();

  private int first;
  private int size;
  private long weight;
  private long floor;
  private long staleUpTo;
  private long withdrawals;

  EventRing(int maxEvents, int maxWeight, Function<Event, F> render, long floor) {
    this.maxEvents = maxEvents;
    this.maxWeight = maxWeight;
    this.render = render;
    this.floor = floor;
    staleUpTo = floor;
    slots = new ArrayList<>(Collections.nCopies(maxEvents, null));
  }

  /** All events with a higher index are in the ring. */
  long floor() {
    return floor;
  }

  /** Returns the index of the newest event, or the floor if that is higher. */
  long last() {
    return size == 0 ? floor : Math.max(floor, slot(size - 1).index());
  }

  /**
   * Returns the index up to which the tables may have other texts, details or readers than the
   * events here, for a stream that resumes after a position.
   */
  long staleUpTo(long after, StreamScope scope) {
    if (summaries.isEmpty()) {
      return staleUpTo;
    }
    long stale = staleUpTo;
    boolean hasReply = false;
    for (int i = firstAfter(Math.max(after, stale)); i < size; i++) {
      Event event = slot(i).event;
      hasReply |= threading(event) instanceof Threading.Within;
      // Leaving a thread or marking it as unread changes which of its replies reach the reader.
      if (hasReply && event instanceof PersonalEvent.PreferencesChanged && scope.includes(event)) {
        stale = event.index();
      }
    }
    return stale;
  }

  /** Returns how often something that guests could read may have been replaced or removed. */
  long withdrawals() {
    return withdrawals;
  }

  void add(Event event) {
    if (event instanceof PersonalEvent.HistoryChanged
        || event.forGuests().map(ChatEvent::type).filter(WITHDRAWING::contains).isPresent()) {
      withdrawals++;
    }
    if (!onlyAppends(event)) {
      staleUpTo = event.index();
      summaries.clear();
    } else if (threading(event) instanceof Threading.Within reply) {
      summaries.put(reply.root(), reply.summary());
    }
    switch (event) {
      case PersonalEvent.HistoryChanged changed -> dropChanged(changed);
      case PersonalEvent.Audited audited -> {}
      default -> append(event);
    }
  }

  /** Lists the harmless events and not the others, so that a new kind can't be forgotten. */
  private static boolean onlyAppends(Event event) {
    return switch (event) {
      case ChatEvent shared -> shared.type() == ChatEvent.Type.CHAT;
      case PersonalEvent.Addressed some -> onlyAppends(some.event());
      case PersonalEvent other ->
          other instanceof PersonalEvent.MarkerMoved
              || other instanceof PersonalEvent.PreferencesChanged
              || other instanceof PersonalEvent.SessionsChanged
              || other instanceof PersonalEvent.ReportsChanged
              || other instanceof PersonalEvent.Audited;
    };
  }

  private static Threading threading(Event event) {
    return message(event).map(message -> message.details().threading()).orElse(Threading.NONE);
  }

  private static Optional<ChatEvent> message(Event event) {
    return switch (event) {
      case ChatEvent shared -> Optional.of(shared);
      case PersonalEvent.Addressed some -> Optional.of(some.event());
      case PersonalEvent other -> Optional.empty();
    };
  }

  /**
   * Returns a copy with the thread's summary as the tables have it, if a later reply has changed
   * that. After {@link #staleUpTo}, nobody has lost access between the two.
   */
  private Slot<F> withCurrentSummary(Slot<F> slot) {
    Threading then = threading(slot.event);
    ThreadSummary summary =
        summaries.get(then instanceof Threading.Within reply ? reply.root() : slot.index());
    if (summary == null || slot.index() <= staleUpTo) {
      return slot;
    }
    Threading now =
        then instanceof Threading.Within reply
            ? new Threading.Within(reply.root(), reply.quote(), reply.threadOnly(), summary)
            : new Threading.Root(summary, false, false);
    return message(slot.event)
        .filter(message -> !now.equals(then))
        .map(message -> new Slot<>(message.with(now), render))
        .orElse(slot);
  }

  private static boolean isUnstored(Event event) {
    return event instanceof PersonalEvent.SessionsChanged
        || event instanceof PersonalEvent.RoleChanged
        || event instanceof PersonalEvent.PeopleChanged
        || event instanceof PersonalEvent.MessagesErased
        || event instanceof PersonalEvent.ReportsChanged
        || event instanceof PersonalEvent.AccessChanged;
  }

  private void append(Event event) {
    if (size == maxEvents) {
      dropFirst();
    }
    slots.set((first + size) % maxEvents, new Slot<>(event, render));
    size++;
    weight += event.weight();
    while (weight > maxWeight && size > 1) {
      dropFirst();
    }
  }

  /** Later events go, too: they may repeat an erased text as a quote, a root or a change. */
  private void dropChanged(PersonalEvent.HistoryChanged changed) {
    if (changed.upTo() > 0) {
      dropStored(Math.max(changed.upTo(), Math.min(last(), changed.index() - 1)));
    }
  }

  /** Leaves the events up to an index to the tables, and keeps those that no table has. */
  private void dropStored(long upTo) {
    List<Slot<F>> kept = new ArrayList<>();
    while (size > 0 && slot(0).index() <= upTo) {
      if (isUnstored(slot(0).event)) {
        kept.add(slot(0));
      }
      dropFirst();
    }
    for (Slot<F> slot : kept.reversed()) {
      first = Math.floorMod(first - 1, maxEvents);
      slots.set(first, slot);
      size++;
      weight += slot.event.weight();
    }
    floor = Math.max(floor, upTo);
  }

  /** Removes everything. Later events come after {@code newFloor}. */
  void clear(long newFloor) {
    while (size > 0) {
      dropFirst();
    }
    floor = newFloor;
    staleUpTo = newFloor;
    withdrawals++;
  }

  /** Returns the events of a scope between two indexes that no table has, also below the floor. */
  List<Event> unstored(long after, long upTo, StreamScope scope) {
    return IntStream.range(firstAfter(after), firstAfter(upTo))
        .mapToObj(i -> slot(i).event)
        .filter(event -> isUnstored(event) && scope.includes(event))
        .map(scope::shown)
        .toList();
  }

  /**
   * Returns the events of a scope after {@code after}, which must not be below the floor. Ends
   * after {@code max} events, beyond {@code maxSliceWeight}, or where the scope changes, but never
   * between two events of one index, because a position can't be there.
   */
  List<Slot<F>> slice(long after, int max, int maxSliceWeight, StreamScope scope) {
    List<Slot<F>> slice = new ArrayList<>();
    int sliceWeight = 0;
    long end = Long.MAX_VALUE;
    for (int i = firstAfter(after); i < size && slot(i).index() <= end; i++) {
      Event event = slot(i).event;
      if (scope.includes(event)) {
        slice.add(scope.openedAfter(event.index()) ? withCurrentSummary(slot(i)) : slot(i));
        sliceWeight += event.weight();
        if (slice.size() >= max || sliceWeight >= maxSliceWeight || scope.isOutdatedBy(event)) {
          end = event.index();
        }
      }
    }
    return slice;
  }

  private int firstAfter(long after) {
    int low = 0;
    int high = size;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (slot(middle).index() > after) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low;
  }

  private Slot<F> slot(int i) {
    return slots.get((first + i) % maxEvents);
  }

  private void dropFirst() {
    Slot<F> dropped = slots.set(first, null);
    floor = Math.max(floor, dropped.index());
    if (threading(dropped.event) instanceof Threading.Within reply) {
      summaries.remove(reply.root(), reply.summary());
    }
    weight -= dropped.event.weight();
    first = (first + 1) % maxEvents;
    size--;
  }
}
