package dchat.client.api.messages;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The messages found, newest first.
 *
 * @param missingSince messages from this time on can't be found yet; empty if all can be
 */
public record SearchResults(List<ChatEvent> lines, Optional<Instant> missingSince) {
  public SearchResults {
    lines = List.copyOf(lines);
  }

  /** Creates the results of a complete search. */
  public SearchResults(List<ChatEvent> lines) {
    this(lines, Optional.empty());
  }
}
