package dchat.chat.imports;

import dchat.chat.ReadOnlyJdbi;
import dchat.chat.event.PublicHistory;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Reads what imports have recorded about the users of other chats. The ids of a chat's people and
 * rooms begin with its name and a dot. All methods block on the disk.
 */
public final class ImportedPeople {
  private final ReadOnlyJdbi reading;

  public ImportedPeople(PublicHistory queries) {
    reading = queries.reading();
  }

  /** Returns the id of the placeholder that marks the separate conversations of a chat. */
  public static String history(String chat) {
    // The space distinguishes it from the ids of people.
    return chat + ". history";
  }

  /** Returns the accounts that owners have chosen, by the ids of people; 0 for none. */
  public List<Map.Entry<String, Long>> chosen(String chat) {
    return reading.withHandle(
        handle ->
            handle
                .select(
                    "SELECT id, account FROM chat_imported_person WHERE id >= ? AND id < ? AND"
                        + " account IS NOT NULL ORDER BY id",
                    chat + '.',
                    chat + '/')
                .map((row, context) -> Map.entry(row.getString(1), row.getLong(2)))
                .list());
  }

  /** Returns the log index at which the first import from a chat began. */
  public Optional<Long> began(String chat) {
    return reading.withHandle(
        handle ->
            handle
                .createQuery(
                    // The room general is older than its import, so its first message counts.
                    """
                    SELECT min(began) FROM (
                      SELECT nullif(log_index, 0) AS began FROM chat_accepted
                        WHERE id >= 'import ' || :first AND id < 'import ' || :end
                      UNION ALL SELECT log_index FROM chat_event WHERE log_index =
                        (SELECT min(log_index) FROM chat_event WHERE conversation = 0 AND type = 'chat')
                        AND substr(id, 1, length(:first)) = :first
                      UNION ALL SELECT placeholder FROM chat_imported_person WHERE id = :history
                    ) AS imports
                    """)
                .bind("first", chat + '.')
                .bind("end", chat + '/')
                .bind("history", history(chat))
                .mapTo(Long.class)
                .findOne());
  }

  /** Returns the accounts that were registered after a log index. */
  public List<String> accountsAfter(long index) {
    return reading.withHandle(
        handle ->
            handle
                .select(
                    "SELECT name FROM chat_account WHERE deleted_at IS NULL AND id > ? ORDER BY id",
                    index)
                .mapTo(String.class)
                .list());
  }

  /** Returns the placeholders that these people have. */
  public Map<String, Long> placeholders(List<String> people) {
    return reading.withHandle(
        handle ->
            handle
                .createQuery(
                    "SELECT id, placeholder FROM chat_imported_person WHERE id IN (<people>) AND"
                        + " placeholder IS NOT NULL")
                .bindList("people", people)
                .map((row, context) -> Map.entry(row.getString(1), row.getLong(2)))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
  }
}
