package dchat.http.endpoint.file;

import dchat.chat.command.Sha256;
import dchat.chat.file.CheckedFiles;
import dchat.chat.file.FileHistory.Found;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Computes and caches the SHA-256 of whole files. Every reader can ask for one, so a single thread
 * does this, and not those that run queries and wake event streams. Thread-safe.
 */
final class FileDigests {
  private static final int MAX_CACHED = 10_000;

  private final CheckedFiles files;
  private final Executor hashing =
      new ThreadPoolExecutor(
          0,
          1,
          10,
          TimeUnit.SECONDS,
          new LinkedBlockingQueue<>(),
          Thread.ofPlatform().name("dchat-digests").daemon().factory());

  /** By the log index of the file, which never changes. The one that was used last comes last. */
  private final SequencedMap<Long, CompletableFuture<String>> cached = new LinkedHashMap<>();

  FileDigests(CheckedFiles files) {
    this.files = files;
  }

  /** Returns the digest of a complete file in Base64. */
  synchronized CompletionStage<String> of(Found file) {
    CompletableFuture<String> digest = cached.get(file.index());
    if (digest == null || digest.isCompletedExceptionally()) {
      digest =
          CompletableFuture.supplyAsync(
              () -> FileEndpoints.unlessDamaged(() -> compute(file)), hashing);
    }
    cached.putLast(file.index(), digest);
    if (cached.size() > MAX_CACHED) {
      cached.pollFirstEntry();
    }
    return digest;
  }

  private String compute(Found found) {
    MessageDigest digest = Sha256.newDigest();
    for (long number = 0; number < found.file().parts(); number++) {
      digest.update(files.read(found.part(number)).orElseThrow(FileEndpoints::unknown));
    }
    return Base64.getEncoder().encodeToString(digest.digest());
  }
}
