package dchat.chat.search;

import dchat.chat.event.ChatEvent;
import java.util.List;
import java.util.Optional;

/**
 * The matches of one request, newest first.
 *
 * @param next the log index before which the search goes on; empty at the end
 * @param stoppedEarly whether the search stopped before the page was full, so it may be empty
 */
public record SearchPage(List<ChatEvent> items, Optional<Long> next, boolean stoppedEarly) {
  public SearchPage {
    items = List.copyOf(items);
  }

  static SearchPage last(List<ChatEvent> items) {
    return new SearchPage(items, Optional.empty(), false);
  }
}
