package dchat.client.api.messages;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The result of a search. */
public sealed interface SearchOutcome {
  /**
   * The messages found, newest first.
   *
   * @param missingSince messages from this time on can't be found yet; empty if all can be
   */
  record Found(List<ChatEvent> lines, Optional<Instant> missingSince) implements SearchOutcome {
    public Found {
      lines = List.copyOf(lines);
    }

    /** Creates the result of a complete search. */
    public Found(List<ChatEvent> lines) {
      this(lines, Optional.empty());
    }
  }

  /** No node answered, or one refused; {@code reason} says which. */
  record Failed(String reason) implements SearchOutcome {}
}
