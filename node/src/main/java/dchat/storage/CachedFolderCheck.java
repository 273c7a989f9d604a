package dchat.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Repeats a check of a folder's files only if a file was added, deleted or renamed there.
 *
 * <p>Reading the attributes of a file that is being written is expensive. Linux then gives the next
 * write a new, exact timestamp, so each fsync has to write the inode, too. Not thread-safe.
 */
final class CachedFolderCheck {
  /** Unlike the time of the last modification, programs can't set the ctime back. */
  private static final String STAMP = "unix:ctime,fileKey";

  /** Timestamps may be coarse, so a change soon after another one can leave them as they are. */
  private static final Duration SETTLES_WITHIN = Duration.ofSeconds(2);

  private final Path folder;
  private final Supplier<Optional<String>> check;
  private final InstantSource clock;
  private Optional<Map<String, Object>> passedWith = Optional.empty();

  /**
   * @param check returns what is wrong with the files directly in {@code folder}
   */
  CachedFolderCheck(Path folder, Supplier<Optional<String>> check, InstantSource clock) {
    this.folder = folder;
    this.check = check;
    this.clock = clock;
  }

  /** Returns what the check would return now. */
  Optional<String> trouble() {
    Optional<Map<String, Object>> stamp = stamp();
    if (stamp.isPresent() && stamp.equals(passedWith)) {
      return Optional.empty();
    }
    // Before the check, because a change during a slow check must get another timestamp.
    Optional<Map<String, Object>> settled = stamp.filter(this::hasSettled);
    Optional<String> trouble = check.get();
    passedWith = trouble.isEmpty() ? settled : Optional.empty();
    return trouble;
  }

  private boolean hasSettled(Map<String, Object> stamp) {
    return stamp.get("ctime") instanceof FileTime changed
        && changed.toInstant().plus(SETTLES_WITHIN).isBefore(clock.instant());
  }

  /** Returns empty if the folder is gone, or its file system has no ctime. */
  private Optional<Map<String, Object>> stamp() {
    try {
      return Optional.of(Files.readAttributes(folder, STAMP));
    } catch (IOException | UnsupportedOperationException e) {
      return Optional.empty();
    }
  }
}
