package dchat.chat.paging;

import java.util.Optional;

/**
 * What a thread shows about its page.
 *
 * @param id the log index of the message that paged
 * @param state {@code waiting}, {@code taken} or {@code unanswered}
 * @param takenBy empty unless it is taken and that account still exists
 */
public record PageStatus(long id, String state, Optional<String> takenBy) {

  /** Selects the text for {@link #parse} from the page {@code p}. */
  public static final String COLUMN =
      """
      p.message || ',' || p.state || ',' || coalesce((SELECT name FROM chat_account
        WHERE id = p.taker AND deleted_at IS NULL), '')\
      """;

  /** The condition that the page {@code p} has a status. */
  public static final String IS_SHOWN = "(p.state = 'taken' OR " + StoredPage.IS_OPEN + ")";

  /** Parses {@link #COLUMN}. */
  public static PageStatus parse(String stored) {
    String[] parts = stored.split(",", -1);
    return new PageStatus(
        Long.parseLong(parts[0]), parts[1], Optional.of(parts[2]).filter(name -> !name.isEmpty()));
  }
}
