package dchat.client.cli.cluster;

import dchat.backup.BackupContent;
import dchat.backup.BackupFormat;
import dchat.backup.DatedBackup;
import dchat.backup.FileStore;
import dchat.backup.StoredFile;
import dchat.client.local.PrivateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Deletes the stored files that no backup needs. One run marks them and a later one deletes them,
 * because an off-site copy, or a server that can't lock the folder, may still be using them.
 */
record UnusedFiles(Path folder, Runnable afterStep) {
  /** Longer than a run may take, and shorter than the time between two nights. */
  private static final Duration GRACE = Duration.ofHours(20);

  /**
   * Marks, unmarks and deletes the files of all chats.
   *
   * @throws UnusableBackup if it is unknown which files a backup needs
   */
  void sweep() throws IOException {
    for (Path store : stores()) {
      Set<String> unused = names(store);
      unused.removeIf(StoredFile.ANY_NAME.asMatchPredicate().negate());
      Set<String> markers = new TreeSet<>();
      unused.removeIf(name -> name.endsWith(StoredFile.UNUSED) && markers.add(name));
      removeNeeded(store, unused);
      for (String name : unused) {
        markers.remove(name + StoredFile.UNUSED);
        afterStep.run();
        markOrDelete(store.resolve(name), store.resolve(name + StoredFile.UNUSED));
      }
      for (String obsolete : markers) {
        Files.deleteIfExists(store.resolve(obsolete));
        afterStep.run();
      }
    }
  }

  private void markOrDelete(Path file, Path marker) throws IOException {
    // Read only now, because a run that has begun to use the file has removed the marker.
    long since = marker.toFile().lastModified();
    if (since == 0) {
      PrivateFile.create(marker).close();
    } else if (Math.abs(System.currentTimeMillis() - since) > GRACE.toMillis()) {
      Files.deleteIfExists(file);
      afterStep.run();
      Files.deleteIfExists(marker);
    }
  }

  /**
   * Deletes what a failed run has added, unless another run may have begun to use it.
   *
   * @param before what else the folder contained when the run began
   */
  void discard(FileStore failed, Set<String> before) throws IOException {
    Path store = StoredFile.folderOf(folder, failed.chat());
    Set<String> unused = new TreeSet<>(failed.added().stream().map(StoredFile::name).toList());
    removeNeeded(store, unused);
    for (String name : unused) {
      afterStep.run();
      if (before.stream().noneMatch(BackupRotation::isUnfinished) && before.equals(names(folder))) {
        Files.deleteIfExists(store.resolve(name));
      }
    }
  }

  /** Recognizes backups by their content too, because people rename those they want to keep. */
  private void removeNeeded(Path store, Set<String> files) throws IOException {
    for (String name : names(folder)) {
      Path path = folder.resolve(name);
      // Closing the lock file would release the lock. macOS stores attributes in ._NAME.
      if (!name.equals(BackupRotation.LOCK)
          && !name.startsWith("._")
          && !BackupRotation.isUnfinished(name)
          && Files.isRegularFile(path)
          && (name.endsWith(DatedBackup.INCREMENTAL_SUFFIX) || BackupFormat.isIncremental(path))) {
        BackupContent backup = BackupContent.of(path);
        if (backup.store().endsWith(store.getFileName())) {
          backup.files().forEach(file -> files.remove(file.name()));
        }
      }
    }
  }

  private List<Path> stores() throws IOException {
    Path all = folder.resolve(StoredFile.FOLDER);
    return Files.isDirectory(all)
        ? names(all).stream().map(all::resolve).filter(Files::isDirectory).toList()
        : List.of();
  }

  static Set<String> names(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .map(file -> file.getFileName().toString())
          .collect(Collectors.toCollection(TreeSet::new));
    }
  }
}
