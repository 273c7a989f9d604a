package dchat.client.cli.cluster;

import dchat.backup.BackupFolder;
import dchat.backup.BackupFormat;
import dchat.backup.BackupHeader;
import dchat.backup.DatedBackup;
import dchat.backup.UnusableBackup;
import dchat.client.cli.common.Answers;
import dchat.client.cli.common.PartialFile;
import dchat.client.local.PrivateFile;
import dchat.io.DurableFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;

/** Adds a dated backup to a folder and deletes old ones. Only one run uses a folder at a time. */
final class BackupRotation implements AutoCloseable {
  private final CommandSpec spec;
  private final Path folder;
  private final FileChannel lock;

  /** Creates the folder if necessary, and waits until no other run is using it. */
  BackupRotation(CommandSpec spec, Path folder) throws IOException {
    this.spec = spec;
    this.folder = folder;
    if (Files.exists(folder) && !Files.isDirectory(folder)) {
      throw new IOException(folder + " isn't a folder");
    }
    if (!Files.exists(folder)) {
      PrivateFile.createFolder(folder);
    }
    lock = PrivateFile.create(folder.resolve(".lock"));
    try {
      if (lock.tryLock() == null) {
        Answers.note(spec, "waiting for another backup into " + folder);
        lock.lock();
      }
    } catch (IOException e) {
      // Some network file systems have no locks. No run deletes a backup later than its own.
    }
  }

  /** Creates the file for the download, and deletes those of killed runs. */
  PartialFile begin() throws IOException {
    return new PartialFile(folder.resolve("unfinished"));
  }

  /**
   * Reads the download back and gives it its name. Durable on return.
   *
   * @param chat the id that the node reported
   * @throws UnusableBackup if {@code dchat restore} would refuse the file
   */
  Path publish(PartialFile download, Optional<String> chat) throws IOException {
    BackupHeader header = BackupFormat.check(download.path());
    if (header.isEmpty() || chat.isEmpty()) {
      throw new UnusableBackup(header.node() + " has no data. Choose another node with --node");
    }
    Path file = folder.resolve(DatedBackup.name(header, chat.get()));
    if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
      throw new UnusableBackup(file + " already exists. Try again in a second");
    }
    download.publishAs(file);
    DurableFile.syncFolder(folder);
    return file;
  }

  /** Deletes the expired backups of the same chat as {@code published}. */
  void thinOut(Path published, BackupRetention retention) throws IOException {
    List<DatedBackup> all = BackupFolder.read(folder).dated();
    DatedBackup fresh =
        all.stream()
            .filter(backup -> backup.file().equals(published))
            .findFirst()
            .orElseThrow(() -> new IOException("can't read " + published + " any more"));
    List<DatedBackup> own = all.stream().filter(fresh::isOfSameChat).toList();
    List<DatedBackup> expired = retention.expired(own, fresh);
    for (DatedBackup backup : expired) {
      Files.deleteIfExists(backup.file());
      Answers.succeed(spec, "deleted " + backup.file());
    }
    Answers.succeed(spec, "backups of this chat: " + (own.size() - expired.size()));
    warnAboutHistory(own, fresh);
    if (own.size() < all.size()) {
      warn("backups of other chats stay until you delete them: " + (all.size() - own.size()));
    }
  }

  private void warnAboutHistory(List<DatedBackup> own, DatedBackup fresh) {
    int position = own.indexOf(fresh);
    if (position > 0 && BackupRetention.hasShrunk(own.get(position - 1), fresh)) {
      warn(
          "this backup is less than half as large as "
              + own.get(position - 1).file()
              + ". If data was deleted by accident, restore that one");
    }
    for (DatedBackup backup : own) {
      if (BackupRetention.isLater(backup, fresh)) {
        warn(backup.file() + " has a later time than this backup, so it stays. Check the clocks");
      }
    }
  }

  /** Warns early, because a full disk stays full: only a successful backup deletes old ones. */
  void warnIfNearlyFull(long backupBytes) {
    if (freeBytes() < 2 * backupBytes) {
      warn("the disk is nearly full. " + spaceAdvice());
    }
  }

  String spaceAdvice() {
    return String.format(
        Locale.ROOT,
        "%s has %,d bytes free. Each backup needs room before old ones are deleted",
        folder,
        freeBytes());
  }

  private long freeBytes() {
    return folder.toFile().getUsableSpace();
  }

  private void warn(String text) {
    Answers.note(spec, "warning: " + text);
  }

  @Override
  public void close() throws IOException {
    lock.close();
  }
}
