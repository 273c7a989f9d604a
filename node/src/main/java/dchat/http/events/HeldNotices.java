package dchat.http.events;

import dchat.service.RateLimiter;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.apache.pekko.util.ByteString;

/**
 * The typing notices of one stream that wait for its next write. People in busy rooms get more
 * notices than messages, and a write costs as much for one notice as for several. Thread-safe.
 */
final class HeldNotices {

  /** How many notices in a row are sent at once. */
  static final int BURST = 4;

  /** After a burst, one notice per interval is sent at once. */
  static final Duration INTERVAL = Duration.ofSeconds(2);

  /** A reader that accepts no data needs only the latest notices. */
  static final int MAX_BYTES = 4096;

  private ByteString held = ByteString.emptyByteString();

  private final RateLimiter immediate;

  HeldNotices(LongSupplier nanoTime) {
    immediate = new RateLimiter(new RateLimiter.Rate(BURST, INTERVAL), nanoTime);
  }

  /** Holds a notice back if the stream has had many. Returns false if it should be sent at once. */
  synchronized boolean hold(ByteString notice) {
    if (immediate.tryTake("").isEmpty()) {
      return false;
    }
    held = held.size() < MAX_BYTES ? held.concat(notice) : notice;
    return true;
  }

  /** Removes the held notices, and returns them in order. */
  synchronized ByteString take() {
    ByteString all = held;
    held = ByteString.emptyByteString();
    return all;
  }
}
