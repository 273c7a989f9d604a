package dchat.client.api.files;

import dchat.client.api.common.Outcome;
import dchat.client.api.transport.Bytes;
import dchat.client.api.transport.Failures;
import dchat.client.api.transport.LongAnswer;
import dchat.client.api.transport.Request;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.function.LongConsumer;

/**
 * Fetches a file of a message. If a node is lost, continues at another one. The checksum of the
 * whole file shows whether everything fits together.
 */
final class FileDownload {
  private static final int BUFFER_BYTES = 64 * 1024;

  /** An election or a restart takes less time than these rounds without any success. */
  private static final int MOST_ROUNDS = 10;

  private static final Duration BETWEEN_ROUNDS = Duration.ofMillis(500);

  private final Downloads downloads;
  private final SharedFile file;
  private final FileChannel out;
  private final LongConsumer received;
  private int rounds;
  private boolean damaged;

  FileDownload(Downloads downloads, SharedFile file, FileChannel out, LongConsumer received) {
    this.downloads = downloads;
    this.file = file;
    this.out = out;
    this.received = received;
  }

  Outcome<Long> run() throws IOException, InterruptedException {
    while (true) {
      long before = out.size();
      Outcome<Long> result = downloads.fromFirst(this::attempt);
      boolean hasWaitedInVain = downloads.foundNoRoom() && out.size() == before;
      if (!(result instanceof Outcome.Unavailable) || hasWaitedInVain || ++rounds >= MOST_ROUNDS) {
        return result;
      }
      Thread.sleep(BETWEEN_ROUNDS);
    }
  }

  /**
   * Leaves a broken download to the next node, unless nothing is left of it for the second time.
   */
  private Outcome<Long> attempt(URI node) throws IOException, InterruptedException {
    long before = out.size();
    Outcome<Long> result = fetch(node);
    if (!(result instanceof Outcome.Unknown(String detail)) || damaged && out.size() == 0) {
      return result;
    }
    damaged |= out.size() == 0;
    rounds = out.size() > before ? 0 : rounds;
    return new Outcome.Unavailable<>(detail);
  }

  private Outcome<Long> fetch(URI node) throws IOException, InterruptedException {
    // The last byte comes again if the file is complete, because a range can't be empty.
    long from = Math.min(out.size(), file.size() - 1);
    Request request = new Request("GET", "/v1/files/" + Request.encoded(file.id()));
    request.header("Want-Repr-Digest", "sha-256=1");
    if (from > 0) {
      request.header("Range", "bytes=" + from + "-");
    }
    return downloads.fetch(node, request, answer -> receive(node, answer, from));
  }

  private Outcome<Long> receive(URI node, LongAnswer answer, long from) {
    try {
      out.truncate(answer.status() == 206 ? from : 0);
      Optional<IOException> lost = copy(answer);
      return lost.isPresent()
          ? new Outcome.Unknown<>(Failures.show(node) + " " + Failures.describe(lost.get()))
          : check(node, answer.header("Repr-Digest"));
    } catch (IOException e) {
      // It is the disk, so another node wouldn't help.
      throw new UncheckedIOException(e);
    }
  }

  /** Returns why the connection was lost, if it was. Errors of the disk are thrown. */
  private Optional<IOException> copy(LongAnswer answer) throws IOException {
    byte[] buffer = new byte[BUFFER_BYTES];
    out.position(out.size());
    while (true) {
      int length;
      try {
        length = answer.read(buffer, 0, buffer.length);
      } catch (IOException e) {
        return Optional.of(e);
      }
      if (length < 0) {
        return Optional.empty();
      }
      Bytes.write(out, buffer, length);
      received.accept(out.position());
    }
  }

  private Outcome<Long> check(URI node, Optional<String> expected) throws IOException {
    if (out.size() < file.size()) {
      return new Outcome.Unknown<>(Failures.show(node) + " closed the connection");
    }
    String digest = digest();
    if (out.size() > file.size() || expected.filter(all -> !all.contains(digest)).isPresent()) {
      out.truncate(0);
      return new Outcome.Unknown<>(file.shownName() + " arrived damaged");
    }
    out.force(true);
    return new Outcome.Done<>(file.size());
  }

  /** Returns the checksum as RFC 9530 writes it. */
  private String digest() throws IOException {
    MessageDigest digest = Bytes.sha256();
    ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
    long at = 0;
    for (int read = out.read(buffer, at); read >= 0; read = out.read(buffer, at)) {
      at += read;
      digest.update(buffer.flip());
      buffer.clear();
    }
    return "sha-256=:" + Base64.getEncoder().encodeToString(digest.digest()) + ":";
  }
}
