package dchat.client.api.events;

import dchat.client.api.ConversationId;
import java.util.Set;
import java.util.stream.Collectors;

/** The rooms whose messages an event stream carries. Guests always get all public rooms. */
public sealed interface Scope {
  /** Every room that the user may read. */
  record All() implements Scope {}

  /**
   * The rooms that the user has joined, and mentions from all others.
   *
   * @param also at most five more rooms
   */
  record Joined(Set<ConversationId> also) implements Scope {
    public Joined {
      also = Set.copyOf(also);
    }
  }

  /** Returns the query for {@code /v1/events}. */
  default String query() {
    return switch (this) {
      case All() -> "";
      case Joined(Set<ConversationId> also) when also.isEmpty() -> "?scope=joined";
      case Joined(Set<ConversationId> also) ->
          also.stream()
              .map(ConversationId::name)
              .sorted()
              .collect(Collectors.joining(",", "?scope=joined&also=", ""));
    };
  }
}
