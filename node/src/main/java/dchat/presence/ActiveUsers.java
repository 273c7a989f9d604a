package dchat.presence;

import dchat.chat.ChatListener;
import dchat.chat.Page;
import dchat.chat.event.ChatEvent;
import dchat.chat.event.Event;
import dchat.chat.event.PublicHistory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The users who have recently posted in public, on any node. Limited in size; drops the user with
 * the oldest message first. Thread-safe.
 */
public final class ActiveUsers implements ChatListener {
  private static final int MAX_SPEAKERS = 5_000;

  /** Number of events read at the start. */
  private static final int EVENTS_LOOKED_BACK = 2_000;

  /** An author and the time of the last message. */
  public record Speaker(String name, ChatEvent.Standing standing, long atMillis) {
    public boolean member() {
      return standing.hasAccount();
    }
  }

  private final PublicHistory queries;
  private final Map<String, Speaker> speakers =
      new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Speaker> eldest) {
          return size() > MAX_SPEAKERS;
        }
      };

  /** Starts with the newest part of the history. */
  public ActiveUsers(PublicHistory queries) {
    this.queries = queries;
    loadHistory();
  }

  /** Returns the users who have posted since {@code sinceMillis}, latest first. */
  public List<Speaker> since(long sinceMillis) {
    List<Speaker> recent;
    synchronized (this) {
      recent = new ArrayList<>(speakers.values());
    }
    return recent.stream()
        .filter(speaker -> speaker.atMillis() >= sinceMillis)
        .sorted(Comparator.comparingLong(Speaker::atMillis).reversed())
        .toList();
  }

  @Override
  public synchronized void onApplied(long appliedIndex, List<Event> events) {
    onEvents(events);
  }

  private void onEvents(List<? extends Event> events) {
    for (Event event : events) {
      event.forGuests().filter(line -> line.type() == ChatEvent.Type.CHAT).ifPresent(this::note);
    }
  }

  @Override
  public void onReset(long appliedIndex) {
    loadHistory();
  }

  private synchronized void loadHistory() {
    PublicHistory.Range rest =
        queries.history(Math.max(0, queries.appliedIndex() - EVENTS_LOOKED_BACK));
    for (boolean more = true; more; ) {
      Page<ChatEvent> page = queries.page(rest, EVENTS_LOOKED_BACK);
      onEvents(page.items());
      more = page.more();
      rest = more ? rest.after(page) : rest;
    }
  }

  private void note(ChatEvent line) {
    speakers.put(line.user(), new Speaker(line.user(), line.standing(), line.atMillis()));
  }
}
