package dchat.client.api.messages;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The messages found, newest first.
 *
 * @param missingSince messages from this time on can't be found yet; empty if all can be
 * @param matches by the index of the message; none if the messages aren't from a search
 * @param older the cursor for the next page; empty after the last one
 * @param stoppedEarly whether the node stopped before the page was full, so it may be empty
 */
public record SearchResults(
    List<ChatEvent> lines,
    Optional<Instant> missingSince,
    Map<Long, Matches> matches,
    Optional<String> older,
    boolean stoppedEarly) {

  public SearchResults {
    lines = List.copyOf(lines);
    matches = Map.copyOf(matches);
  }

  /** Creates a complete list without matches. */
  public SearchResults(List<ChatEvent> lines) {
    this(lines, Optional.empty(), Map.of(), Optional.empty(), false);
  }
}
