package dchat.chat.webhook;

import dchat.chat.command.NamedThread;
import dchat.chat.command.WebhookCommand.PostByHook;
import dchat.chat.command.WebhookCommand.PostByHook.Delivery;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * The messages about requests that were too large to read. The largest outages have the largest
 * requests, and otherwise only the sender's log would know.
 */
public final class OversizedRequests {
  // The keys of senders are hashes, so none has one of these.
  private static final String ALERT = "too-large";
  private static final String NOTICE = "too-large-notice";

  private static final Duration BETWEEN_NOTICES = Duration.ofHours(1);

  /** In a large outage, several groups of alerts take turns. */
  private static final int RECENT_LENGTHS = 5;

  private static final String TEXT =
      "A request was too large to read. Look at its sender for a large outage, and lower its"
          + " `max_alerts`.";

  private OversizedRequests() {}

  /** Returns an alert that names the length if the webhook pages, and otherwise a plain notice. */
  public static PostByHook report(Hook hook, String id, long bytes) {
    boolean pages = !hook.alarm().pages().isEmpty();
    String key = pages ? ALERT : NOTICE;
    List<String> length =
        pages
            ? List.of(HexFormat.of().toHexDigits(Math.clamp(bytes, 0, Integer.MAX_VALUE)))
            : List.of();
    Optional<NamedThread.State> state = Optional.of(NamedThread.State.FIRING).filter(_ -> pages);
    return new PostByHook(
        hook.tokenHash(),
        id,
        Optional.empty(),
        pages ? "🔴 " + TEXT : TEXT,
        Delivery.of(key + String.join("", length), key),
        Optional.empty(),
        Optional.empty(),
        Optional.of(new NamedThread(key, Optional.empty(), state, length, false)));
  }

  static boolean isNotice(NamedThread thread) {
    return NOTICE.equals(thread.key());
  }

  static boolean isAlert(NamedThread thread) {
    return ALERT.equals(thread.key());
  }

  static boolean isRecent(long noticeMillis, long nowMillis) {
    return Math.abs(nowMillis - noticeMillis) < BETWEEN_NOTICES.toMillis();
  }

  /** Senders repeat a refused request with new times and values, so its length may differ by 1%. */
  static boolean isNews(NamedThread alert, Reported before) {
    long length = lengths(alert.alerts()).sum();
    return lengths(before.alerts()).noneMatch(known -> Math.abs(length - known) * 100 <= known);
  }

  private static LongStream lengths(List<String> newestFirst) {
    return newestFirst.stream().limit(RECENT_LENGTHS).mapToLong(HexFormat::fromHexDigitsToLong);
  }
}
