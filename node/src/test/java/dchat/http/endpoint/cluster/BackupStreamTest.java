package dchat.http.endpoint.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dchat.backup.BackupFormat;
import dchat.chat.snapshot.Backup;
import dchat.http.message.Problem;
import dchat.http.message.ProblemException;
import dchat.http.message.ProblemType;
import dchat.raft.StateMachine;
import java.io.ByteArrayOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupStreamTest {
  private static final ActorTestKit KIT = ActorTestKit.create();
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  @AfterAll
  static void shutDown() {
    KIT.shutdownTestKit();
  }

  @Test
  void only_one_backup_runs_at_a_time() {
    var verified = CompletableFuture.completedFuture(Optional.<Problem>empty());
    var started = new CompletableFuture<Void>();
    var proceed = new CompletableFuture<Void>();
    var backups =
        new BackupStream(
            () -> {
              started.complete(null);
              proceed.join();
              return emptyBackup();
            });
    var firstEnded = new CompletableFuture<Void>();
    Supplier<HttpResponse> another = () -> backups.response(verified, Optional.empty(), _ -> {});
    HttpResponse first = backups.response(verified, Optional.empty(), firstEnded::thenRun);
    assertThatThrownBy(another::get).isInstanceOf(ProblemException.class);

    CompletableFuture<Done> made = read(first);
    started.join();
    firstEnded.complete(null);
    assertThatThrownBy(another::get).isInstanceOf(ProblemException.class);
    proceed.complete(null);
    assertThat(made).succeedsWithin(TIMEOUT);
    assertThat(read(another.get())).succeedsWithin(TIMEOUT);
  }

  @Test
  void a_backup_that_is_never_sent_blocks_no_other() {
    var verified = CompletableFuture.completedFuture(Optional.<Problem>empty());
    var backups = new BackupStream(BackupStreamTest::emptyBackup);
    backups.response(verified, Optional.empty(), Runnable::run);
    assertThat(read(backups.response(verified, Optional.empty(), _ -> {}))).succeedsWithin(TIMEOUT);
  }

  @Test
  void only_single_bytes_of_the_header_are_sent_before_the_verdict() {
    var refusal = new CompletableFuture<Optional<Problem>>();
    var held = new HeldBackup(emptyBackup(), refusal, Duration.ZERO);
    assertThat(held.next()).contains(ByteString.fromString("D"));
    assertThat(held.next()).contains(ByteString.fromString("C"));
    refusal.complete(Optional.empty());
    assertThat(held.next().orElseThrow().utf8String()).startsWith("hat backup 1\n").endsWith("}\n");
    assertThat(held.next()).isPresent();
    assertThat(held.next()).isEmpty();
  }

  @Test
  void a_verification_of_an_hour_leaves_the_backup_readable(@TempDir Path folder) throws Exception {
    var refusal = new CompletableFuture<Optional<Problem>>();
    var held = new HeldBackup(emptyBackup(), refusal, Duration.ZERO);
    var bytes = new ByteArrayOutputStream();
    for (var next = held.next(); next.isPresent(); next = held.next()) {
      bytes.write(next.get().toArray());
      if (bytes.size() == 720) {
        refusal.complete(Optional.empty());
      }
    }
    assertThat(refusal).isDone();
    BackupFormat.check(Files.write(folder.resolve("backup"), bytes.toByteArray()));
  }

  @Test
  void a_late_refusal_breaks_the_backup_off() {
    var refusal = new CompletableFuture<Optional<Problem>>();
    var held = new HeldBackup(emptyBackup(), refusal, Duration.ZERO);
    held.next();
    refusal.complete(Optional.of(Problem.of(ProblemType.NOT_READY, "It differs.")));
    assertThatThrownBy(held::next).isInstanceOf(ProblemException.class);
  }

  private static Backup emptyBackup() {
    return new Backup(new EmptySnapshot(), "test", "node0", "1", 0);
  }

  private static CompletableFuture<Done> read(HttpResponse response) {
    return response
        .entity()
        .getDataBytes()
        .runWith(Sink.ignore(), KIT.system())
        .toCompletableFuture();
  }

  /** The snapshot of an empty chat. */
  private static final class EmptySnapshot implements StateMachine.SnapshotReader {
    @Override
    public StateMachine.Position position() {
      return new StateMachine.Position(0, 0, 0);
    }

    @Override
    public Optional<byte[]> nextChunk(int maxBytes) {
      return Optional.empty();
    }

    @Override
    public void close() {}
  }
}
