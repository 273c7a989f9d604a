package dchat.http.endpoint.file;

import dchat.chat.command.ChatResult;
import dchat.chat.command.FileCommand.AddFile;
import dchat.chat.command.FileCommand.AddFilePart;
import dchat.chat.command.FileCommand.AddPreview;
import dchat.chat.command.LogCommand;
import dchat.chat.command.SharedFile;
import dchat.chat.file.CheckedFiles;
import dchat.chat.file.FileHistory;
import dchat.chat.file.FileHistory.Found;
import dchat.chat.file.PartKey;
import dchat.http.api.Rejections;
import dchat.http.message.Problem;
import dchat.http.message.ProblemType;
import dchat.service.Caller;
import dchat.service.Consensus;
import dchat.service.Outcome;
import dchat.service.Pacer;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import org.apache.pekko.NotUsed;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.util.ByteString;

/**
 * Stores the body of one request as parts of a file. Each part is a command in the log, and the
 * {@link Pacer} decides how many are in flight. Parts can be repeated, so this proposes them again
 * while the cluster elects a leader. A part counts when it is committed. The announcement and the
 * response fail if this node doesn't apply them in time.
 */
final class Upload {
  /** An election takes less than a second. */
  private static final long GIVE_UP_AFTER_NANOS = Duration.ofSeconds(30).toNanos();

  private static final long AGAIN_AFTER_NANOS = Duration.ofMillis(100).toNanos();

  /** A part that has been proposed, or needn't be. */
  private record Begun(CompletionStage<Found> stored) {}

  private final Consensus consensus;
  private final Pacer pacer;
  private final FileHistory history;
  private final CheckedFiles files;
  private final Executor blocking;
  private final Caller member;

  /** Set by the first part, before the others arrive. */
  private CompletionStage<Found> announced = CompletableFuture.failedFuture(new AssertionError());

  private volatile boolean hasAddedPart;

  Upload(
      Consensus consensus,
      Pacer pacer,
      FileHistory history,
      CheckedFiles files,
      Executor blocking,
      Caller member) {
    this.consensus = consensus;
    this.pacer = pacer;
    this.history = history;
    this.files = files;
    this.blocking = blocking;
    this.member = member;
  }

  /**
   * Begins a file, or repeats it.
   *
   * @param described returns the file that begins with these bytes
   */
  Flow<ByteString, Found, NotUsed> begin(Function<byte[], SharedFile> described) {
    return store(0, beginning -> announce(described.apply(beginning)));
  }

  /** Continues a file. */
  Flow<ByteString, Found, NotUsed> proceed(Found file, long firstPart) {
    return store(firstPart, bytes -> CompletableFuture.completedFuture(file));
  }

  /**
   * Stores the dimensions of a JPEG picture whose first part didn't contain them, if this upload
   * has completed it. Blocks on the disk.
   */
  CompletionStage<Found> addDimensions(Found found) {
    SharedFile file = found.file();
    if (!hasAddedPart
        || !Picture.JPEG.equals(file.type())
        || file.width() > 0
        || history.received(found) < file.size()) {
      return CompletableFuture.completedFuture(found);
    }
    int size = (int) Math.min(file.size(), Integer.MAX_VALUE);
    Picture picture =
        FileEndpoints.unlessDamaged(() -> Picture.ofJpeg(size, new StoredBytes(found)));
    SharedFile measured = file.withDimensions(picture.width(), picture.height());
    // The file is stored even if this fails.
    return propose(new AddFile(member.session(), measured)).handle((done, failure) -> found);
  }

  /** Stores a preview, unless the file has one. Blocks on the disk. */
  CompletionStage<Found> addPreview(Found file, byte[] jpeg) {
    byte[] bytes = PreviewJpeg.withoutMetadata(jpeg).orElseThrow(Upload::notAPreview);
    // The limits on files don't count previews, so a tiny file must not carry a large one.
    Picture picture =
        Picture.in(bytes)
            .filter(found -> AddPreview.fits(found.width(), found.height()))
            .filter(found -> bytes.length < file.file().size())
            .orElseThrow(Upload::notAPreview);
    if (FileEndpoints.unlessDamaged(() -> files.read(file.part(PartKey.PREVIEW))).isPresent()) {
      return CompletableFuture.completedFuture(file);
    }
    var command =
        new AddPreview(
            member.session(), file.file().id(), picture.width(), picture.height(), bytes);
    return proposeInTurn(command, bytes.length, file)
        .thenCompose(Begun::stored)
        .thenCompose(this::applied);
  }

  /** Returns the result when this node has applied everything that the upload has committed. */
  <T> CompletionStage<T> applied(T result) {
    return consensus.awaitOwnWrites().thenApply(done -> result);
  }

  private static RuntimeException notAPreview() {
    return ProblemType.BAD_REQUEST.exception(
        "A preview must be a JPEG with at most %d pixels on each side, and smaller than its file."
            .formatted(AddPreview.MAX_SIDE));
  }

  /** Reads single bytes of a file, with one part in memory. */
  private final class StoredBytes implements IntUnaryOperator {
    private final Found file;
    private int number = -1;
    private byte[] part = {};

    StoredBytes(Found file) {
      this.file = file;
    }

    @Override
    public int applyAsInt(int at) {
      if (at / SharedFile.PART_BYTES != number) {
        number = at / SharedFile.PART_BYTES;
        part = files.read(file.part(number)).orElseThrow(FileEndpoints::unknown);
      }
      return part[at % SharedFile.PART_BYTES];
    }
  }

  private CompletionStage<Found> announce(SharedFile file) {
    return propose(new AddFile(member.session(), file))
        .thenCompose(
            done ->
                consensus.find(
                    () -> history.find(file.id(), OptionalLong.of(member.id())), blocking))
        .thenApply(found -> found.orElseThrow(FileEndpoints::unknown));
  }

  /**
   * Stores the bytes, and returns the file for each part.
   *
   * @param announce returns the file, which the first part of a new one describes
   */
  private Flow<ByteString, Found, NotUsed> store(
      long firstPart, Function<byte[], CompletionStage<Found>> announce) {
    return parts()
        .zipWithIndex()
        .mapAsync(
            1,
            part -> {
              byte[] bytes = part.first();
              long index = (long) part.second();
              if (index == 0) {
                announced = announce.apply(bytes);
              }
              return announced.thenCompose(file -> beginPart(file, firstPart + index, bytes));
            })
        .mapAsync(Pacer.MAX_PARTS, Begun::stored);
  }

  private static <T> CompletionStage<T> after(long nanos, T result) {
    return CompletableFuture.supplyAsync(
        () -> result, CompletableFuture.delayedExecutor(nanos, TimeUnit.NANOSECONDS));
  }

  /** Cuts a stream into parts of equal size. Only the last one may be smaller. */
  private static Flow<ByteString, byte[], NotUsed> parts() {
    return Flow.of(ByteString.class)
        .mapConcat(Pieces::new)
        .statefulMap(
            Upload::emptyPart,
            Upload::fill,
            last ->
                last.position() == 0
                    ? Optional.empty()
                    : Optional.of(Optional.of(Arrays.copyOf(last.array(), last.position()))))
        // A filter would read the next part ahead.
        .mapOption(part -> part);
  }

  private static ByteBuffer emptyPart() {
    return ByteBuffer.allocate(0);
  }

  /** Returns the unfinished part, and the one that this piece has completed, if any. */
  private static Pair<ByteBuffer, Optional<byte[]>> fill(ByteBuffer begun, ByteString piece) {
    ByteBuffer part = withRoom(begun, piece.size());
    ByteString rest = piece.drop(piece.copyToBuffer(part));
    if (part.position() < SharedFile.PART_BYTES) {
      return Pair.create(part, Optional.empty());
    }
    return Pair.create(fill(emptyPart(), rest).first(), Optional.of(part.array()));
  }

  /** The next part begins small, because the last one may still be waiting for its turn. */
  private static ByteBuffer withRoom(ByteBuffer begun, int bytes) {
    if (begun.remaining() >= bytes || begun.capacity() == SharedFile.PART_BYTES) {
      return begun;
    }
    return ByteBuffer.allocate(begun.position() == 0 ? bytes : SharedFile.PART_BYTES)
        .put(begun.flip());
  }

  /** Completes when the part is in flight, so that an upload reads no further ahead than that. */
  private CompletionStage<Begun> beginPart(Found file, long number, byte[] bytes) {
    var needless =
        CompletableFuture.completedFuture(new Begun(CompletableFuture.completedFuture(file)));
    long expected = file.file().bytesIn(number);
    if (bytes.length != expected || expected == 0) {
      // The client has sent a part incompletely, and continues with the whole part.
      return needless;
    }
    var command = new AddFilePart(member.session(), file.file().id(), number, bytes);
    return CompletableFuture.supplyAsync(() -> isThere(file, number, bytes), blocking)
        .thenCompose(there -> there ? needless : proposeInTurn(command, bytes.length, file));
  }

  private CompletionStage<Begun> proposeInTurn(LogCommand part, int bytes, Found file) {
    long deadlineNanos = System.nanoTime() + GIVE_UP_AFTER_NANOS;
    return pacer
        .start(bytes, () -> propose(part, deadlineNanos))
        .thenApply(
            proposed ->
                new Begun(
                    proposed.thenApply(
                        stored -> {
                          hasAddedPart = true;
                          return file;
                        })));
  }

  /** Repetitions needn't go through the log again. */
  private boolean isThere(Found file, long number, byte[] bytes) {
    Optional<byte[]> stored =
        file.parts() == 0
            ? Optional.empty()
            : FileEndpoints.unlessDamaged(() -> files.read(file.part(number)));
    if (stored.isPresent() && !Arrays.equals(stored.get(), bytes)) {
      throw Rejections.of(ChatResult.Reason.ID_REUSED, "").asException();
    }
    return stored.isPresent();
  }

  private CompletionStage<ChatResult.Accepted> propose(LogCommand command) {
    return propose(command, System.nanoTime() + GIVE_UP_AFTER_NANOS).thenCompose(this::applied);
  }

  private CompletionStage<ChatResult.Accepted> propose(LogCommand command, long deadlineNanos) {
    return consensus
        .submitUntilKnown(command)
        .thenCompose(
            outcome ->
                switch (outcome) {
                  case Outcome.Applied(ChatResult.Accepted done) ->
                      CompletableFuture.completedFuture(done);
                  case Outcome.Applied(ChatResult.Rejected(ChatResult.Reason reason)) ->
                      throw Rejections.of(reason, "").asException();
                  case Outcome.UpgradeUnderWay(String reason) ->
                      throw Rejections.upgradeUnderWay(reason).asException();
                  default -> {
                    if (deadlineNanos - System.nanoTime() <= 0) {
                      throw gaveUp(outcome).with("Retry-After", "1").asException();
                    }
                    yield after(AGAIN_AFTER_NANOS, command)
                        .thenCompose(again -> propose(again, deadlineNanos));
                  }
                });
  }

  private static Problem gaveUp(Outcome last) {
    return last instanceof Outcome.Overloaded(String reason)
        ? Problem.of(ProblemType.OVERLOADED, reason + " Continue the file later.")
        : Problem.of(ProblemType.NO_QUORUM, "No majority could store the file. Continue it later.");
  }
}
