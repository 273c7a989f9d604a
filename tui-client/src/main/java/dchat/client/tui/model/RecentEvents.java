package dchat.client.tui.model;

import dchat.client.api.messages.ChatEvent;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The latest events of the stream, which are replayed on the answers that they have overtaken.
 *
 * @param since all events after this log index are here
 * @param lastIndex the last log index that was read
 */
public record RecentEvents(long since, long lastIndex, Optional<Entry> newest) {
  private static final int MAX_EVENTS = 10_000;

  /** A linked list, because there may be thousands of events a second. */
  static final class Entry {
    private final ChatEvent event;
    private final Optional<Entry> previous;
    private final int size;

    private Entry(ChatEvent event, Optional<Entry> previous) {
      this.event = event;
      this.previous = previous;
      size = previous.map(entry -> entry.size).orElse(0) + 1;
    }
  }

  /** Returns the state after a snapshot. */
  static RecentEvents at(long index) {
    return new RecentEvents(index, index, Optional.empty());
  }

  /** Adds an event, unless it is an older one that is applied again. */
  RecentEvents with(ChatEvent event) {
    if (event.index() < lastIndex) {
      return this;
    }
    RecentEvents kept =
        newest.filter(entry -> entry.size >= MAX_EVENTS).isPresent() ? newerHalf() : this;
    return new RecentEvents(kept.since, event.index(), Optional.of(new Entry(event, kept.newest)));
  }

  RecentEvents passed(long index) {
    return new RecentEvents(since, Math.max(lastIndex, index), newest);
  }

  private RecentEvents newerHalf() {
    List<ChatEvent> all = all();
    RecentEvents half = at(all.get(MAX_EVENTS / 2 - 1).index());
    for (ChatEvent event : all.subList(MAX_EVENTS / 2, all.size())) {
      half = half.with(event);
    }
    return half;
  }

  /** Returns the events after an index, oldest first, or empty if some of them are missing. */
  public Optional<List<ChatEvent>> after(long index) {
    return index < since ? Optional.empty() : Optional.of(keptAfter(index));
  }

  /** Returns the events after an index as far as they are kept, oldest first. */
  public List<ChatEvent> keptAfter(long index) {
    return newestFirst().takeWhile(event -> event.index() > index).toList().reversed();
  }

  /** Returns the events that are kept, oldest first. */
  public List<ChatEvent> all() {
    return newestFirst().toList().reversed();
  }

  private Stream<ChatEvent> newestFirst() {
    return Stream.iterate(newest, Optional::isPresent, entry -> entry.orElseThrow().previous)
        .map(entry -> entry.orElseThrow().event);
  }
}
