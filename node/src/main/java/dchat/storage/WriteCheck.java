package dchat.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Finds out whether writing to the disk works, by writing to it. Otherwise an idle node would
 * notice a full disk only when someone sends a message. Thread-safe. Blocks as long as the disk
 * does.
 */
final class WriteCheck {
  /** The shortest time between two test writes. */
  private static final Duration COUNTS_FOR = Duration.ofSeconds(5);

  /**
   * The size of a test write, about as much as the journal writes at once. It goes into a new file,
   * because even on a full disk, existing files can be overwritten.
   */
  private static final int BYTES = 128 * 1024;

  private final Supplier<Optional<String>> write;
  private final LongSupplier nanos;
  private Optional<Long> checkedAtNanos = Optional.empty();
  private Optional<String> trouble = Optional.empty();

  /**
   * @param write writes and returns the error, if any
   * @param nanos a clock that never jumps
   */
  WriteCheck(Supplier<Optional<String>> write, LongSupplier nanos) {
    this.write = write;
    this.nanos = nanos;
  }

  /** Returns the disk's error, or empty if writing works. */
  synchronized Optional<String> trouble() {
    long now = nanos.getAsLong();
    if (checkedAtNanos.isEmpty() || now - checkedAtNanos.get() >= COUNTS_FOR.toNanos()) {
      trouble = write.get();
      // Otherwise everyone who has waited for a slow check would repeat it.
      checkedAtNanos = Optional.of(nanos.getAsLong());
    }
    return trouble;
  }

  /** Writes a file into a folder and deletes it. */
  static Optional<String> write(Path folder) {
    Path file = folder.resolve("write-check");
    try {
      try (FileChannel channel =
          FileChannel.open(
              file,
              StandardOpenOption.CREATE,
              StandardOpenOption.WRITE,
              StandardOpenOption.TRUNCATE_EXISTING)) {
        ByteBuffer bytes = ByteBuffer.allocate(BYTES);
        while (bytes.hasRemaining()) {
          channel.write(bytes);
        }
        channel.force(false);
      } finally {
        Files.deleteIfExists(file);
      }
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of("can't write to " + folder + ": " + DataFolder.reason(e));
    }
  }
}
