package dchat.client.cli.cluster;

import dchat.backup.BackupContent;
import dchat.backup.BackupFolder;
import dchat.backup.DatedBackup;
import dchat.backup.StoredFile;
import dchat.backup.UnusableBackup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Works out how much space a chat's next backup needs, and what has to go for it. Deletes nothing.
 *
 * @param verifiedName the last backup that was allowed to replace older ones; empty if unknown
 * @param spareWithout returns the stored files that are no longer needed without these backups
 */
record SpacePlan(
    Path folder,
    String chat,
    String verifiedName,
    BackupSpace space,
    FolderDamage damage,
    Function<List<Path>, Stream<Path>> spareWithout) {
  private static final BackupRetention ONLY_NEWEST = new BackupRetention(1, 0, 0, 0);

  /** Estimates the next backup from the last one of its kind, and the size of the chat's files. */
  long neededBytes(boolean isIncremental, long fileBytes) throws IOException {
    for (DatedBackup last : backups().reversed()) {
      if (last.isIncremental() == isIncremental) {
        long own = Files.size(last.file());
        long stored =
            BackupContent.of(last.file()).files().stream().mapToLong(StoredFile::bytes).sum();
        return own + Math.max(0, fileBytes - (isIncremental ? stored : own));
      }
    }
    return fileBytes;
  }

  /**
   * Returns the expired backups that must go, or none if deleting unused files is enough.
   *
   * @param mayDelete whether a successful run would delete backups
   * @throws UnusableBackup if both together wouldn't be enough
   */
  List<Path> backupsToDelete(long bytes, boolean mayDelete, BackupRetention retention)
      throws IOException {
    long shortfall = space.shortfall(bytes);
    if (gain(List.of()) >= shortfall) {
      return List.of();
    }
    // A sample isn't enough to delete anything, because no new backup exists yet.
    damage.readRest(mayDelete && gain(expired(retention)) >= shortfall);
    List<Path> expired = mayDelete ? expired(retention) : List.of();
    if (gain(expired) < shortfall) {
      throw refusal(bytes, mayDelete);
    }
    return expired;
  }

  private List<DatedBackup> backups() throws IOException {
    return BackupFolder.read(folder).dated().stream()
        .filter(old -> old.chat().equals(chat))
        .toList();
  }

  /** Returns the space that the measured backup gains if these backups and all unused files go. */
  private long gain(List<Path> backups) {
    return Stream.concat(backups.stream(), spareWithout.apply(backups))
        .mapToLong(file -> file.toFile().length())
        .sum();
  }

  /** Returns what has expired even without a new backup, if the last verified one is intact. */
  private List<Path> expired(BackupRetention retention) throws IOException {
    List<DatedBackup> own = backups();
    return damage.deletable(
        own, lastVerified().map(last -> retention.expired(own, last)).orElse(List.of()));
  }

  /**
   * Later backups were local or unverified, so they can't replace any. 0.6.0 recorded no name, so
   * the newest backup counts in its folders.
   */
  Optional<DatedBackup> lastVerified() throws IOException {
    return backups().reversed().stream()
        .filter(
            old ->
                verifiedName.isEmpty() || old.file().getFileName().toString().equals(verifiedName))
        .findFirst()
        .filter(verified -> !damage.affects(verified.file()));
  }

  /** Says what takes the space, and advises only what would free enough. */
  private UnusableBackup refusal(long bytes, boolean mayDelete) throws IOException {
    List<Path> own = backups().stream().map(DatedBackup::file).toList();
    List<Path> others =
        FolderDamage.backups(folder).stream().filter(file -> !own.contains(file)).toList();
    long shortfall = space.shortfall(bytes);
    String advice = "";
    if (mayDelete && gain(expired(ONLY_NEWEST)) >= shortfall) {
      advice = ", or lower the --keep options";
    } else if (gain(others) >= shortfall) {
      advice =
          ", or copy the folder to another disk and then delete these here: "
              + others.stream().map(folder::relativize).toList();
    } else if (lastVerified().isEmpty() && gain(own) >= shortfall) {
      advice =
          ", or delete old backups by hand. None expire, as the last verified one is gone or"
              + " broken";
    }
    long spare = gain(List.of());
    return new UnusableBackup(
        String.format(
            Locale.ROOT,
            "the disk is too full. %s. Apart from attachments that are still needed, this chat's"
                + " backups take %,d bytes, and other backups %,d. Enlarge"
                + " the disk%s",
            space.describe(bytes),
            gain(own) - spare,
            gain(others) - spare,
            advice));
  }
}
