package dchat.chat.thread;

import dchat.chat.paging.PageStatus;
import java.util.List;
import java.util.Optional;

/**
 * What a root shows about its thread.
 *
 * @param replies without deleted ones
 * @param lastReply its log index; 0 if there is none
 * @param authors of the last replies, the latest first; a guest's name begins with {@code ~}
 * @param state of an alert
 * @param version a log index; of two summaries, the one with the higher version is newer
 */
public record ThreadSummary(
    long replies,
    long lastReply,
    long lastReplyAtMillis,
    List<String> authors,
    Optional<String> state,
    Optional<PageStatus> page,
    long version) {

  /** The most names that a summary has. */
  public static final int MAX_AUTHORS = 5;

  /** Selects the text for {@link #parse} from {@link #TABLES}. Names have no space and no comma. */
  static final String COLUMN =
      "t.replies || ' ' || t.last_reply || ' ' || coalesce(l.at, 0) || ' ' || t.authors || ' ' ||"
          + " coalesce(t.state, '') || ' ' || coalesce((SELECT "
          + PageStatus.COLUMN
          + " FROM chat_page p WHERE p.root = t.root AND "
          + PageStatus.IS_SHOWN
          + "), '') || ' ' || t.changed_index";

  /** The thread {@code t} with its last reply {@code l}. */
  static final String TABLES = "chat_thread t LEFT JOIN chat_event l ON l.log_index = t.last_reply";

  /** Returns the summary of a thread whose replies are all deleted. */
  static ThreadSummary empty(long version) {
    return new ThreadSummary(0, 0, 0, List.of(), Optional.empty(), Optional.empty(), version);
  }

  static ThreadSummary parse(String stored) {
    String[] parts = stored.split(" ");
    return new ThreadSummary(
        Long.parseLong(parts[0]),
        Long.parseLong(parts[1]),
        Long.parseLong(parts[2]),
        parts[3].isEmpty() ? List.of() : List.of(parts[3].split(",")),
        Optional.of(parts[4]).filter(state -> !state.isEmpty()),
        Optional.of(parts[5]).filter(page -> !page.isEmpty()).map(PageStatus::parse),
        Long.parseLong(parts[6]));
  }
}
