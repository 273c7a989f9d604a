package dchat.client.cli.cluster;

import dchat.backup.BackupContent;
import dchat.backup.BackupFormat;
import dchat.backup.DatedBackup;
import dchat.backup.StoredFile;
import dchat.client.local.PrivateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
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
   * Marks, unmarks and deletes the files of all chats. Returns how many it has deleted.
   *
   * @throws UnusableBackup if it is unknown which files a backup needs
   */
  int sweep() throws IOException {
    int deleted = 0;
    for (Path store : stores(folder)) {
      Set<String> unused = names(store);
      unused.removeIf(StoredFile.ANY_NAME.asMatchPredicate().negate());
      Set<String> markers = new TreeSet<>();
      unused.removeIf(name -> name.endsWith(StoredFile.UNUSED) && markers.add(name));
      removeNeeded(store, unused, List.of());
      for (String name : unused) {
        markers.remove(name + StoredFile.UNUSED);
        afterStep.run();
        if (markOrDelete(store.resolve(name), store.resolve(name + StoredFile.UNUSED))) {
          deleted++;
        }
      }
      for (String obsolete : markers) {
        Files.deleteIfExists(store.resolve(obsolete));
        afterStep.run();
      }
    }
    return deleted;
  }

  private boolean markOrDelete(Path file, Path marker) throws IOException {
    // Read only now, because a run that has begun to use the file has removed the marker.
    long since = marker.toFile().lastModified();
    if (since == 0) {
      PrivateFile.create(marker).close();
    } else if (Math.abs(System.currentTimeMillis() - since) > GRACE.toMillis()) {
      Files.deleteIfExists(file);
      afterStep.run();
      Files.deleteIfExists(marker);
      return true;
    }
    return false;
  }

  /** Returns the stored files that no backup would need if these backups were deleted. */
  List<Path> without(List<Path> backups) throws IOException {
    List<Path> files = new ArrayList<>();
    for (Path store : stores(folder)) {
      Set<String> unused = names(store);
      unused.removeIf(
          name -> !StoredFile.ANY_NAME.matcher(name).matches() || name.endsWith(StoredFile.UNUSED));
      removeNeeded(store, unused, backups);
      unused.forEach(name -> files.add(store.resolve(name)));
    }
    return files;
  }

  /** Returns the names by which a run notices others on a disk without locks. */
  Set<String> runs() throws IOException {
    long abandoned = System.currentTimeMillis() - GRACE.toMillis();
    Set<String> names = names(folder);
    names.removeIf(
        name ->
            BackupRotation.isUnfinished(name)
                ? folder.resolve(name).toFile().lastModified() < abandoned
                : !name.contains(DatedBackup.INCREMENTAL_SUFFIX));
    return names;
  }

  /**
   * Returns whether no other run was under way at that call of {@link #runs}, or has been since.
   */
  boolean isAloneSince(Set<String> before) throws IOException {
    return before.stream().noneMatch(BackupRotation::isUnfinished) && before.containsAll(runs());
  }

  /** Recognizes backups by their content too, because people rename those they want to keep. */
  private void removeNeeded(Path store, Set<String> files, List<Path> ignored) throws IOException {
    for (Path subfolder : subfolders(folder)) {
      // Fails if it can't be listed, because it may contain a backup.
      names(subfolder);
    }
    for (Path path : possibleBackups(folder)) {
      if (!ignored.contains(path)
          && (path.toString().endsWith(DatedBackup.INCREMENTAL_SUFFIX)
              || BackupFormat.isIncremental(path))) {
        BackupContent backup = BackupContent.of(path);
        if (backup.store().endsWith(store.getFileName())) {
          backup.files().forEach(file -> files.remove(file.name()));
        }
      }
    }
  }

  /** Lists the folder's files, and the incremental backups that were moved to a subfolder. */
  static List<Path> possibleBackups(Path folder) throws IOException {
    List<Path> files = new ArrayList<>();
    for (String name : names(folder)) {
      // Closing the lock file would release the lock.
      if (!name.equals(BackupRotation.LOCK) && !BackupRotation.isUnfinished(name)) {
        files.add(folder.resolve(name));
      }
    }
    for (Path subfolder : subfolders(folder)) {
      namesIfReadable(subfolder)
          .filter(moved -> moved.contains(DatedBackup.INCREMENTAL_SUFFIX))
          .forEach(moved -> files.add(subfolder.resolve(moved)));
    }
    // macOS stores attributes in ._NAME.
    files.removeIf(
        file -> file.getFileName().toString().startsWith("._") || !Files.isRegularFile(file));
    return files;
  }

  /** Skips the recycle bin of a NAS, which would keep erased files, and separate backup folders. */
  private static List<Path> subfolders(Path folder) throws IOException {
    return names(folder).stream()
        .filter(name -> !name.matches("[.#@$].*|lost\\+found|System Volume Information"))
        .map(folder::resolve)
        .filter(path -> Files.isDirectory(path) && !Files.exists(path.resolve(StoredFile.FOLDER)))
        .toList();
  }

  static List<Path> stores(Path folder) {
    Path all = folder.resolve(StoredFile.FOLDER);
    return namesIfReadable(all).map(all::resolve).filter(Files::isDirectory).toList();
  }

  static Stream<String> namesIfReadable(Path folder) {
    return Stream.ofNullable(folder.toFile().list()).flatMap(Stream::of).sorted();
  }

  private static Set<String> names(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .map(file -> file.getFileName().toString())
          .collect(Collectors.toCollection(TreeSet::new));
    }
  }
}
