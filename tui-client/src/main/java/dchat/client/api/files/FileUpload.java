package dchat.client.api.files;

import dchat.client.api.ClusterClient;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Progress;
import dchat.client.api.common.Reply;
import dchat.client.api.common.Session;
import dchat.client.api.transport.Delivery;
import dchat.client.api.transport.Request;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * Sends a file in slices, each to whichever node answers, so that elections and the death of a node
 * only delay it. Storing a slice twice does no harm.
 */
public final class FileUpload {
  /** A multiple of the parts that nodes store, and not much for a slow connection. */
  private static final int SLICE = 4 * 128 * 1024;

  /** After a slice that took less, the next one is twice as large. */
  private static final Duration QUICK_SLICE = Duration.ofSeconds(2);

  /** How long a slice may take over a slow connection. */
  private static final Duration LONGEST_SLICE = Duration.ofSeconds(30);

  private static final String UNKNOWN_FILE = "unknown-file";
  private static final int MOST_RESTARTS = 3;

  private final ClusterClient cluster;
  private final Session session;
  private final SharedFile file;
  private final FileChannel content;

  public FileUpload(ClusterClient cluster, Session session, SharedFile file, FileChannel content) {
    this.cluster = cluster;
    this.session = session;
    this.file = file;
    this.content = content;
  }

  /**
   * @param patience how long to try each slice
   * @param sent receives the number of bytes that the cluster has
   * @return {@link Outcome.Unavailable} if it is incomplete. It can be continued later with the
   *     same id
   * @throws IOException if the content can't be read
   */
  public Outcome<Reply> run(Duration patience, LongConsumer sent, Consumer<Progress> progress)
      throws IOException, InterruptedException {
    long at = 0;
    int restarts = 0;
    Duration took = Duration.ZERO;
    while (true) {
      long began = System.nanoTime();
      Outcome<Reply> outcome =
          Delivery.send(cluster.transport(), slice(at, sliceBytes(at, took)), patience, progress);
      took = Duration.ofNanos(System.nanoTime() - began);
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      if (outcome instanceof Outcome.Done(Reply done)) {
        at = done.body().path("received").asLong();
        sent.accept(at);
        if (at >= file.size()) {
          sendPreview(patience, progress);
          return outcome;
        }
      } else if (outcome.isRejected(UNKNOWN_FILE) && at > 0 && restarts < MOST_RESTARTS) {
        // What was there is gone, for example because it was too old.
        restarts++;
        at = 0;
      } else {
        // A slice that may be stored changes nothing that people see.
        return outcome instanceof Outcome.Unknown(String detail)
            ? new Outcome.Unavailable<>(detail)
            : outcome;
      }
    }
  }

  /** The file is posted even if this fails. An upgrade may last hours, so it isn't waited for. */
  private void sendPreview(Duration patience, Consumer<Progress> progress)
      throws InterruptedException {
    Request request =
        new Request("PUT", "/v1/files/" + Request.encoded(file.id()) + "/preview")
            .as(Optional.of(session))
            .waiting(LONGEST_SLICE)
            .with(Request.Trait.ONCE);
    preview()
        .ifPresent(
            jpeg ->
                Delivery.send(
                    cluster.transport(), request.body("image/jpeg", jpeg), patience, progress));
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
  }

  private Optional<byte[]> preview() {
    try {
      return file.size() > PicturePreview.MAX_BYTES ? PicturePreview.of(content) : Optional.empty();
    } catch (IOException | RuntimeException | OutOfMemoryError | LinkageError e) {
      // The picture is damaged, or this Java runtime has no image libraries.
      return Optional.empty();
    }
  }

  /**
   * The lines between the nodes are idle for a round trip after each slice, so a long upload uses
   * the largest slices that proxies take by default, 1 MiB.
   *
   * @param took the time of the previous slice
   */
  static int sliceBytes(long at, Duration took) {
    boolean isLong = at >= 4 * SLICE && at % (2 * SLICE) == 0;
    return isLong && took.compareTo(QUICK_SLICE) < 0 ? 2 * SLICE : SLICE;
  }

  private Request slice(long at, int bytes) throws IOException {
    String path = "/v1/files/" + Request.encoded(file.id());
    Request request =
        at == 0
            ? new Request(
                "PUT", path + "?name=" + Request.encoded(file.name()) + "&size=" + file.size())
            : new Request("PATCH", path + "?offset=" + at);
    return request
        .body(file.type(), read(at, (int) Math.min(bytes, file.size() - at)))
        .as(Optional.of(session))
        .waiting(LONGEST_SLICE)
        .with(Request.Trait.LARGE)
        .expecting(answer -> answer.path("received").asLong() > at);
  }

  private byte[] read(long at, int length) throws IOException {
    ByteBuffer slice = ByteBuffer.allocate(length);
    while (slice.hasRemaining()) {
      if (content.read(slice, at + slice.position()) < 0) {
        throw new EOFException("the file has become shorter while it was sent");
      }
    }
    return slice.array();
  }
}
