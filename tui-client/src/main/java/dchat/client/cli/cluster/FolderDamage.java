package dchat.client.cli.cluster;

import dchat.backup.BackupContent;
import dchat.backup.BackupFolder;
import dchat.backup.BackupFormat;
import dchat.backup.DatedBackup;
import dchat.backup.StoredFile;
import dchat.backup.UnusableBackup;
import dchat.client.local.PrivateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the damaged and missing files of a backup folder. A run normally reads a sample. One bad
 * file makes it read everything, and so does every later run until the folder is intact again.
 */
final class FolderDamage {
  private static final int DAYS_TO_READ_ALL = 29;

  /** Followed by the incident's id. The file is empty, so that it fits on a full disk. */
  private static final String MARKER = ".damage-";

  private final Path folder;
  private final Set<Path> bad = new TreeSet<>();
  private final boolean isSuspect;
  private boolean hasReadAll;
  private boolean hasRepaired;

  /** Reads a share of the folder for each day since its last backup. */
  FolderDamage(Path realFolder, LocalDate today) throws IOException {
    folder = realFolder;
    for (Path store : UnusedFiles.stores(folder)) {
      // The marker of 0.7.0.
      if (Files.exists(store.resolve("check-all")) && requestCheck(folder)) {
        Files.deleteIfExists(store.resolve("check-all"));
      }
    }
    long day = today.toEpochDay();
    long shares =
        BackupFolder.read(folder).dated().stream()
            .mapToLong(old -> day - Duration.ofMillis(old.header().madeAtMillis()).toDays())
            .min()
            .orElse(DAYS_TO_READ_ALL);
    LongPredicate sample =
        hash -> Math.floorMod(day - hash, DAYS_TO_READ_ALL) < Math.max(1, shares);
    scan(sample, sample);
    hasReadAll = shares >= DAYS_TO_READ_ALL;
    isSuspect = incident(folder).isPresent() || !bad.isEmpty();
    if (isSuspect && !hasReadAll) {
      // The new backup depends only on stored files. Reading old backups could delay it for hours.
      scan(hash -> true, hash -> false);
    }
  }

  /** Reads the rest of the folder if there is any sign of damage, or if forced. */
  void readRest(boolean isForced) throws IOException {
    if (!hasReadAll && (isSuspect || isForced)) {
      scan(hash -> !isSuspect, hash -> true);
      hasReadAll = true;
    }
  }

  private void scan(LongPredicate isDue, LongPredicate isBackupDue) throws IOException {
    Map<Path, Set<StoredFile>> present = new HashMap<>();
    UnusedFiles.stores(folder).forEach(store -> present.put(store, scan(store, isDue)));
    for (Path path : backups(folder)) {
      try {
        BackupContent backup = BackupContent.of(path);
        Set<StoredFile> stored =
            present.computeIfAbsent(backup.store(), store -> scan(store, isDue));
        backup
            .without(stored)
            .files()
            .forEach(file -> bad.add(backup.store().resolve(file.name())));
        if (isBackupDue.test(backup.header().madeAtMillis())) {
          BackupFormat.check(path);
        }
      } catch (UnusableBackup e) {
        bad.add(path);
      }
    }
    if (!bad.isEmpty()) {
      requestCheck(folder);
    }
  }

  private Set<StoredFile> scan(Path store, LongPredicate isDue) {
    Set<StoredFile> files =
        UnusedFiles.namesIfReadable(store)
            .flatMap(name -> StoredFile.named(name).stream())
            .collect(Collectors.toSet());
    for (StoredFile file : files) {
      if (!file.isIn(store)
          || isDue.test(file.fingerprint()) && !file.isIntactIn(store, chunk -> {})) {
        bad.add(store.resolve(file.name()));
      }
    }
    return files;
  }

  /** Returns the backups of all chats, including renamed and moved ones. */
  static List<Path> backups(Path folder) throws IOException {
    return UnusedFiles.possibleBackups(folder).stream().filter(FolderDamage::isBackup).toList();
  }

  private static boolean isBackup(Path file) {
    try {
      BackupFormat.header(file);
      return !file.toString().endsWith(".part");
    } catch (UnusableBackup e) {
      // Other programs use the suffix .backup too.
      return file.getFileName().toString().matches(".*(Z-[^.]+\\.backup|\\.incremental)");
    }
  }

  /** Returns the stored files and backups that are missing, damaged or unreadable. */
  Set<Path> files() {
    return Collections.unmodifiableSet(bad);
  }

  /** Returns the expired backups, except the newest intact one while a kept backup is broken. */
  List<Path> deletable(List<DatedBackup> own, List<DatedBackup> expired) {
    List<Path> files = new ArrayList<>(expired.stream().map(DatedBackup::file).sorted().toList());
    if (own.stream().anyMatch(kept -> !expired.contains(kept) && affects(kept.file()))) {
      files.reversed().stream().filter(old -> !affects(old)).findFirst().ifPresent(files::remove);
    }
    return files;
  }

  void replaced(Set<Path> files) {
    hasRepaired |= bad.removeAll(files);
  }

  boolean affects(Path path) {
    if (bad.isEmpty() || bad.contains(path)) {
      return !bad.isEmpty();
    }
    BackupContent backup = BackupContent.of(path);
    return backup.files().stream()
        .anyMatch(file -> bad.contains(backup.store().resolve(file.name())));
  }

  /** Returns what the owners should know, which is empty if all is well. */
  String summary() throws IOException {
    readRest(false);
    String text =
        list(false, "These backups in %s can't be restored: %s. ")
            + list(
                true,
                "Access to these backups in %s is denied: %s. Change their owner with chown -R.");
    return text.isEmpty() && hasRepaired
        ? "Files in " + folder + " were missing or damaged, and have been replaced."
        : text.strip();
  }

  private String list(boolean isDenied, String format) throws IOException {
    String names =
        backups(folder).stream()
            .filter(path -> affects(path) && BackupContent.isDenied(path) == isDenied)
            .map(path -> folder.relativize(path).toString())
            .collect(Collectors.joining(", "));
    return names.isEmpty() ? "" : format.formatted(folder, names);
  }

  /** Returns the id for reports of damage. Two servers may use one path for different disks. */
  static Optional<String> incident(Path folder) {
    return UnusedFiles.namesIfReadable(folder)
        .filter(name -> name.matches("\\" + MARKER + "[0-9a-f-]{36}"))
        .map(name -> name.substring(MARKER.length()))
        .findFirst();
  }

  static void endIncident(Path folder, String id) throws IOException {
    Files.deleteIfExists(folder.resolve(MARKER + id));
  }

  /** Makes the next runs read the whole folder. Returns false if it can't. */
  static boolean requestCheck(Path folder) {
    try {
      if (incident(folder).isEmpty()
          && Stream.of(BackupRotation.LOCK, StoredFile.FOLDER)
              .map(folder::resolve)
              .anyMatch(Files::exists)) {
        PrivateFile.create(folder.resolve(MARKER + UUID.randomUUID())).close();
      }
      return incident(folder).isPresent();
    } catch (IOException readOnly) {
      return false;
    }
  }
}
