package dchat.chat.search;

import dchat.chat.ReadOnlyJdbi;
import dchat.chat.conversation.Conversations;
import dchat.chat.conversation.Visibility;
import dchat.chat.search.SearchWords.Scope;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The parts of rooms that a search has found to be hidden from its reader. Hidden messages must not
 * make a search stop, so the index has to skip them, or they would cost any number of lookups.
 */
final class HiddenRanges {
  /** The index knows rooms by name, so a deleted room shares its term with a later room. */
  private static final String OF_MESSAGES =
      """
      SELECT met.name, CASE WHEN c.id = met.id THEN c.private_from ELSE 0 END,
        CASE WHEN c.id = met.id THEN %s ELSE coalesce(c.id - 1, :end) END
      FROM chat_conversation met LEFT JOIN chat_conversation c ON c.name = met.name AND %s AND %s
      WHERE met.id >= 0
        AND met.id IN (SELECT conversation FROM chat_event WHERE log_index IN (<messages>))
      """
          .formatted(Visibility.MISSED_UNTIL, Conversations.IS_ROOM, Visibility.KNOWN);

  /** The log indexes from {@code first} to {@code last}. */
  private record Range(String room, long first, long last) {}

  private final Set<Range> ranges = new HashSet<>();

  /** Adds what the reader can't see of the rooms of these messages. */
  void add(ReadOnlyJdbi chat, List<Long> messages, long reader) {
    ranges.addAll(
        chat.withHandle(
            handle ->
                handle
                    .createQuery(OF_MESSAGES)
                    .bindList("messages", messages)
                    .bind("me", reader)
                    .bind("end", Long.MAX_VALUE)
                    .map(
                        (row, context) ->
                            new Range(row.getString(1), row.getLong(2), row.getLong(3)))
                    .list()));
  }

  /** Narrows a scope to the stretch before a log index in which the same rooms are hidden. */
  Scope narrow(Scope scope, long before) {
    Stream.Builder<String> hidden = Stream.builder();
    scope.hidden().forEach(hidden);
    long after = scope.after();
    for (Range range : ranges) {
      if (range.last < before - 1) {
        after = Math.max(after, range.last);
      } else if (range.first < before) {
        hidden.add(range.room);
        after = Math.max(after, range.first - 1);
      }
    }
    return new Scope(
        scope.reader(),
        scope.places(),
        hidden.build().toList(),
        after,
        scope.authors(),
        scope.needsFile(),
        scope.period());
  }
}
