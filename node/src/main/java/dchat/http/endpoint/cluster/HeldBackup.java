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
 * byte by byte, because clients and proxies close a silent connection.
 */
final class HeldBackup {

  private final Backup backup;
  private final CompletableFuture<Optional<Problem>> refusal;
  private final Duration keepAlive;
  private ByteString header;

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
    if (header.isEmpty()) {
      return backup.next().map(ByteString::fromArrayUnsafe);
    }
    refusal
        .copy()
        .completeOnTimeout(Optional.empty(), keepAlive.toMillis(), TimeUnit.MILLISECONDS)
        .join();
    int length = header.size();
    if (refusal.isDone()) {
      if (refusal.join().isPresent()) {
        throw refusal.join().get().asException();
      }
    } else if (length > 1) {
      length = 1;
    } else {
      throw new IllegalStateException("the verification before a backup doesn't end");
    }
    ByteString next = header.take(length);
    header = header.drop(length);
    return Optional.of(next);
  }
}
