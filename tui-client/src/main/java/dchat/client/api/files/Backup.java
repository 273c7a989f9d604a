package dchat.client.api.files;

import dchat.backup.FileStore;
import dchat.backup.IncrementalWriter;
import dchat.backup.UnusableBackup;
import dchat.client.api.common.Outcome;
import dchat.client.api.transport.Bytes;
import dchat.client.api.transport.Failures;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.LongConsumer;

/**
 * Receives the whole chat from a node. A backup ends with the SHA-256 of everything before, which
 * reveals a connection that was cut.
 */
final class Backup {
  private static final byte[] MAGIC = "DChat backup ".getBytes(StandardCharsets.US_ASCII);
  private static final int SHA_256_BYTES = 32;
  private static final int BUFFER_BYTES = 64 * 1024;

  private Backup() {}

  /**
   * Receives the backup and checks it. The last bytes are the checksum of the earlier ones.
   *
   * @throws IOException if the connection is lost
   * @throws UncheckedIOException if the file can't be written
   */
  static Outcome<Long> receive(
      URI node, InputStream body, Optional<FileChannel> file, LongConsumer progress)
      throws IOException {
    MessageDigest digest = Bytes.sha256();
    byte[] buffer = new byte[BUFFER_BYTES];
    int held = 0;
    long total = 0;
    boolean begun = false;
    for (int read = body.read(buffer, held, buffer.length - held);
        read >= 0;
        read = body.read(buffer, held, buffer.length - held)) {
      held += read;
      total += read;
      if (!begun && held >= MAGIC.length) {
        begun = true;
        if (!Arrays.equals(buffer, 0, MAGIC.length, MAGIC, 0, MAGIC.length)) {
          return new Outcome.Unknown<>(Failures.show(node) + " didn't send a backup");
        }
      }
      int ready = Math.max(0, held - SHA_256_BYTES);
      digest.update(buffer, 0, ready);
      store(file, buffer, ready, false);
      System.arraycopy(buffer, ready, buffer, 0, held - ready);
      held -= ready;
      progress.accept(total);
    }
    if (held < SHA_256_BYTES
        || !MessageDigest.isEqual(digest.digest(), Arrays.copyOf(buffer, held))) {
      return new Outcome.Unknown<>(Failures.show(node) + " sent an incomplete backup");
    }
    store(file, buffer, held, true);
    return new Outcome.Done<>(total);
  }

  /** The same for an incremental backup. */
  static Outcome<Long> receive(
      URI node,
      InputStream body,
      Optional<FileChannel> file,
      FileStore store,
      LongConsumer progress)
      throws IOException {
    try {
      return new Outcome.Done<>(new IncrementalWriter(store, file).receive(body, progress));
    } catch (UnusableBackup e) {
      return new Outcome.Unknown<>(Failures.show(node) + ": " + e.getMessage());
    }
  }

  private static void store(Optional<FileChannel> file, byte[] bytes, int length, boolean isLast) {
    if (file.isEmpty()) {
      return;
    }
    try {
      Bytes.write(file.get(), bytes, length);
      if (isLast) {
        file.get().force(true);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
