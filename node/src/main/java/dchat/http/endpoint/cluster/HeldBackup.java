package dchat.http.endpoint.cluster;

import dchat.chat.snapshot.Backup;
import dchat.http.message.Problem;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.util.ByteString;

/**
 * Holds back the rows of a backup until they are verified. Meanwhile it sends the backup's header
 * byte by byte and then pads it, because clients and proxies close a silent connection.
 */
final class HeldBackup {
  /** Lasts for more than five hours, and keeps the header within what all releases read. */
  private static final int MAX_PADDING = 4096;

  private final Backup backup;
  private final CompletableFuture<Optional<Problem>> refusal;
  private final Duration keepAlive;
  private ByteString header;
  private int padding;
  private boolean isReleased;

  HeldBackup(Backup backup, CompletableFuture<Optional<Problem>> refusal, Duration keepAlive) {
    this.backup = backup;
    this.refusal = refusal;
    this.keepAlive = keepAlive;
    header = ByteString.fromArrayUnsafe(backup.next().orElseThrow());
  }

  Backup backup() {
    return backup;
  }

  /** Returns the next bytes, or empty at the end. Blocks. */
  Optional<ByteString> next() {
    if (isReleased) {
      return backup.next().map(ByteString::fromArrayUnsafe);
    }
    refusal
        .copy()
        .completeOnTimeout(Optional.empty(), keepAlive.toMillis(), TimeUnit.MILLISECONDS)
        .join();
    if (refusal.isDone()) {
      if (refusal.join().isPresent()) {
        throw refusal.join().get().asException();
      }
      isReleased = true;
      return Optional.of(header.concat(next().orElseThrow()));
    }
    if (header.isEmpty()) {
      if (++padding > MAX_PADDING) {
        throw new IllegalStateException("the verification before a backup doesn't end");
      }
      return Optional.of(ByteString.fromArrayUnsafe(backup.padding()));
    }
    ByteString next = header.take(1);
    header = header.drop(1);
    return Optional.of(next);
  }
}
