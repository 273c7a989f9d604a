package dchat.chat.event;

import dchat.chat.attention.Cause;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * The most recent events in memory, limited in number and size. Complete for all indexes above its
 * floor. Not thread-safe, but its slots are.
 */
final class EventRing<F> {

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
  private int first;
  private int size;
  private long weight;
  private long floor;
  private long earlierChanges;

  EventRing(int maxEvents, int maxWeight, Function<Event, F> render, long floor) {
    this.maxEvents = maxEvents;
    this.maxWeight = maxWeight;
    this.render = render;
    this.floor = floor;
    slots = new ArrayList<>(Collections.nCopies(maxEvents, null));
  }

  /** All events with a higher index are in the ring. */
  long floor() {
    return floor;
  }

  /** Returns the index of the newest event, or the floor if there is none. */
  long last() {
    return size == 0 ? floor : slot(size - 1).index();
  }

  /** Returns how often earlier events were changed, hidden, erased, restored or replaced. */
  long earlierChanges() {
    return earlierChanges;
  }

  void add(Event event) {
    switch (event) {
      case PersonalEvent.RoomHidden hidden -> {
        hide(hidden);
        return;
      }
      case PersonalEvent.HistoryChanged changed -> {
        // Only the tables have the current events.
        dropUpTo(changed.upTo());
        return;
      }
      case PersonalEvent.Audited audited -> {
        return;
      }
      default -> {}
    }
    if (event.changesEarlier()) {
      changeEarlier(event);
    }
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

  /**
   * Updates earlier events, so that readers never get deleted or replaced texts, even if they
   * resume from an earlier position.
   */
  private void changeEarlier(Event change) {
    earlierChanges++;
    for (int i = 0; i < size; i++) {
      int place = (first + i) % maxEvents;
      Event earlier = slots.get(place).event;
      Event changed = earlier.after(change);
      if (changed != earlier) {
        weight += changed.weight() - earlier.weight();
        slots.set(place, new Slot<>(changed, render));
      }
    }
  }

  /** Restricts the events of a room to its members, or hides them from everyone. */
  private void hide(PersonalEvent.RoomHidden hidden) {
    List<Event> kept = new ArrayList<>();
    for (int i = 0; i < size; i++) {
      Event event = slot(i).event;
      ChatEvent inRoom =
          switch (event) {
            case ChatEvent publicEvent -> publicEvent;
            case PersonalEvent.Addressed some when !some.toOthers() -> some.event();
            case PersonalEvent other -> null;
          };
      boolean concerned =
          inRoom != null
              && inRoom.room().equals(hidden.room())
              && event.index() >= hidden.firstIndex()
              && event.index() < hidden.index();
      if (!concerned) {
        kept.add(event);
      } else if (!hidden.members().isEmpty()) {
        kept.add(new PersonalEvent.Addressed(inRoom, hidden.members(), false));
      }
    }
    long completeFrom = floor;
    clear(completeFrom);
    kept.forEach(this::add);
  }

  private void dropUpTo(long index) {
    while (size > 0 && slot(0).index() <= index) {
      dropFirst();
    }
    floor = Math.max(floor, index);
    earlierChanges++;
  }

  /** Removes everything. Later events come after {@code newFloor}. */
  void clear(long newFloor) {
    while (size > 0) {
      dropFirst();
    }
    floor = newFloor;
    earlierChanges++;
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
        slice.add(slot(i));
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
    floor = dropped.index();
    weight -= dropped.event.weight();
    first = (first + 1) % maxEvents;
    size--;
  }
}
