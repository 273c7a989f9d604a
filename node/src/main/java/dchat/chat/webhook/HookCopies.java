package dchat.chat.webhook;

import dchat.chat.Moment;
import dchat.chat.command.WebhookCommand.PostByHook.Arrival;
import dchat.storage.Statements;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Recognizes copies from a sender that posts every message to the URLs of several nodes. One URL
 * may lag behind, so a copy can arrive after the next message. An equal body is taken for a copy
 * only if all that has arrived since fits such a sender; "down, up, down" at one URL doesn't.
 */
public class HookCopies {
  /** A node holds a request for up to six seconds during an election. */
  private static final long WITHIN_MILLIS = 10_000;

  /**
   * A node that has hung passes a request on much later, and would bring back an old state. Alerts
   * can be compared for longer, because a second outage has another start, and so another body.
   */
  private static final long ALERTS_WITHIN_MILLIS = 5 * 60_000;

  /**
   * A recent request.
   *
   * @param message the log index of the message that it has posted, or of which it was a copy
   */
  protected record Request(long index, String host, String content, long message) {
    boolean wasPosted() {
      return index == message;
    }
  }

  private final Statements sql;

  public HookCopies(Statements sql) {
    this.sql = sql;
  }

  /** Returns the log index of the message that another URL got first. */
  Optional<Long> original(Hook hook, String content, Arrival arrival, long atMillis)
      throws SQLException {
    List<Request> recent =
        sql.list(
            "SELECT log_index, host, content, message FROM chat_hook_arrival"
                + " WHERE hook = ? AND alert_group = ? AND at > ? AND at <= ? ORDER BY log_index",
            row -> new Request(row.getLong(1), row.getString(2), row.getString(3), row.getLong(4)),
            hook.key(),
            arrival.group(),
            atMillis
                - (arrival.group().startsWith(Arrival.ALERTS)
                    ? ALERTS_WITHIN_MILLIS
                    : WITHIN_MILLIS),
            atMillis);
    // Each URL gets each message once, and in the sender's order.
    long reached =
        recent.stream()
            .filter(request -> request.host().equals(arrival.host()))
            .mapToLong(Request::message)
            .max()
            .orElse(0);
    return recent.stream()
        .filter(request -> request.wasPosted() && request.content().equals(content))
        .map(Request::message)
        .filter(
            message -> message > reached || message == reached && lags(arrival, message, recent))
        .findFirst()
        .filter(message -> !wasSkipped(message, recent));
  }

  /** Returns whether another URL has had more repeats of an alert, which weren't posted. */
  protected boolean lags(Arrival arrival, long message, List<Request> recent) {
    Map<String, Long> counts =
        recent.stream()
            .filter(request -> request.message() == message)
            .collect(Collectors.groupingBy(Request::host, Collectors.counting()));
    return arrival.group().startsWith(Arrival.ALERTS)
        && counts.get(arrival.host()) < Collections.max(counts.values());
  }

  /** Returns whether a URL got a later message without this one, as when URLs take turns. */
  private static boolean wasSkipped(long message, List<Request> recent) {
    Set<String> hosts =
        recent.stream()
            .filter(request -> request.message() == message)
            .map(Request::host)
            .collect(Collectors.toSet());
    return recent.stream()
        .anyMatch(later -> later.message() > message && !hosts.contains(later.host()));
  }

  void arrived(Hook hook, String content, Arrival arrival, long message, Moment now)
      throws SQLException {
    sql.update(
        "DELETE FROM chat_hook_arrival WHERE at <= ? AND (at <= ? OR alert_group NOT LIKE ?)",
        now.atMillis() - WITHIN_MILLIS,
        now.atMillis() - ALERTS_WITHIN_MILLIS,
        Arrival.ALERTS + "%");
    sql.update(
        "INSERT INTO chat_hook_arrival (log_index, hook, at, host, alert_group, content, message)"
            + " VALUES (?, ?, ?, ?, ?, ?, ?)",
        now.index(),
        hook.key(),
        now.atMillis(),
        arrival.host(),
        arrival.group(),
        content,
        message);
  }
}
