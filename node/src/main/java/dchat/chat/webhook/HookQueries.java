package dchat.chat.webhook;

import dchat.chat.ReadOnlyJdbi;
import dchat.chat.event.PublicHistory;
import java.util.Optional;

/** Answers the senders of webhooks. Blocks on the disk, and may be called from any thread. */
public final class HookQueries {
  private final ReadOnlyJdbi reading;

  public HookQueries(PublicHistory history) {
    reading = history.reading();
  }

  /**
   * Returns the id of the root of a webhook's message, which is its own id unless it is a reply.
   * Empty if that message has been erased.
   */
  public Optional<String> rootId(long message) {
    return reading.withHandle(
        handle ->
            handle
                .createQuery(
                    "SELECT id FROM chat_event WHERE log_index ="
                        + " (SELECT coalesce(thread, log_index) FROM chat_event"
                        + " WHERE log_index = :message)")
                .bind("message", message)
                .mapTo(String.class)
                .findOne());
  }
}
