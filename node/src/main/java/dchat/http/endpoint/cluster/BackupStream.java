package dchat.http.endpoint.cluster;

import dchat.backup.HeldFiles;
import dchat.chat.snapshot.Backup;
import dchat.http.message.Problem;
import dchat.http.message.ProblemException;
import dchat.http.message.ProblemType;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.NotUsed;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * Sends backups. Only one at a time, because each keeps a database connection open and old pages
 * from being reused.
 */
final class BackupStream {
  private static final Duration KEEP_ALIVE = Duration.ofSeconds(5);

  private final Supplier<Backup> backup;
  private final AtomicBoolean underWay = new AtomicBoolean();

  BackupStream(Supplier<Backup> backup) {
    this.backup = backup;
  }

  /**
   * @param refusal no row is sent before it completes; a problem breaks the connection
   * @param files those to leave out, for an incremental backup
   * @param atEnd runs an action at the end of the request, even if its response is never sent
   */
  HttpResponse response(
      CompletableFuture<Optional<Problem>> refusal,
      Optional<HeldFiles> files,
      Consumer<Runnable> atEnd) {
    if (!underWay.compareAndSet(false, true)) {
      throw another();
    }
    // Whichever comes first, the stream or the request's end, is responsible for the next turn.
    var isTaken = new AtomicBoolean();
    atEnd.accept(
        () -> {
          if (!isTaken.getAndSet(true)) {
            underWay.set(false);
          }
        });
    Source<ByteString, NotUsed> bytes =
        Source.unfoldResource(
            () -> {
              if (isTaken.getAndSet(true)) {
                throw new CancellationException("the request has ended");
              }
              return open(refusal, files);
            },
            HeldBackup::next,
            held -> close(held.backup()));
    return HttpResponse.create()
        .withEntity(HttpEntities.create(ContentTypes.APPLICATION_OCTET_STREAM, bytes));
  }

  private HeldBackup open(CompletableFuture<Optional<Problem>> refusal, Optional<HeldFiles> files) {
    try {
      Backup opened = backup.get();
      files.ifPresent(opened::leaveOut);
      return new HeldBackup(opened, refusal, KEEP_ALIVE);
    } catch (RuntimeException e) {
      underWay.set(false);
      throw e;
    }
  }

  private void close(Backup ended) {
    try {
      ended.close();
    } finally {
      underWay.set(false);
    }
  }

  private static ProblemException another() {
    return Problem.of(ProblemType.OVERLOADED, "This node is already sending another backup.")
        .with("Retry-After", "5")
        .asException();
  }
}
