package dchat.client.cli.cluster;

import dchat.backup.BackupContent;
import dchat.backup.BackupFolder;
import dchat.backup.BackupFormat;
import dchat.backup.BackupHeader;
import dchat.backup.DatedBackup;
import dchat.backup.FileStore;
import dchat.backup.StoredFile;
import dchat.backup.UnusableBackup;
import dchat.client.api.files.Downloads;
import dchat.client.cli.common.Answers;
import dchat.client.cli.common.PartialFile;
import dchat.client.local.PrivateFile;
import dchat.io.DurableFile;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import picocli.CommandLine.Model.CommandSpec;

/** Adds a dated backup to a folder and deletes old ones. Only one run uses a folder at a time. */
final class BackupRotation implements AutoCloseable {
  /** Also contains the name of the last backup that was allowed to replace older ones. */
  static final String LOCK = ".lock";

  private static final String UNFINISHED = "unfinished";

  private final CommandSpec spec;
  private final Path folder;
  private final FileChannel lock;
  private final boolean isIncremental;
  private final Runnable afterStep;
  private final UnusedFiles unused;
  private Optional<FileStore> store = Optional.empty();
  private Set<String> namesAtBegin = Set.of();

  /**
   * Creates the folder if necessary, and waits until no other run is using it.
   *
   * @param afterStep runs between changes to the disk, so that tests see what a crash would leave
   */
  BackupRotation(CommandSpec spec, Path folder, boolean isIncremental, Runnable afterStep)
      throws IOException {
    this.spec = spec;
    this.folder = folder;
    this.isIncremental = isIncremental;
    this.afterStep = afterStep;
    unused = new UnusedFiles(folder, afterStep);
    if (Files.exists(folder) && !Files.isDirectory(folder)) {
      throw new IOException(folder + " isn't a folder");
    }
    if (!Files.exists(folder)) {
      PrivateFile.createFolder(folder);
    }
    if (isIncremental) {
      // Before the lock file, so that a failed first run doesn't change suitsIncremental.
      PrivateFile.createFolder(folder.resolve(StoredFile.FOLDER));
    }
    lock =
        FileChannel.open(
            folder.resolve(LOCK),
            Set.of(StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE),
            DurableFile.mode(folder, "rw-------"));
    try {
      if (lock.tryLock() == null) {
        Answers.note(spec, "waiting for another backup into " + folder);
        lock.lock();
      }
    } catch (IOException e) {
      // Some network file systems have no locks. No run deletes a backup later than its own.
    }
  }

  /** Returns false if the folder is used for full backups, which scripts may rely on. */
  static boolean suitsIncremental(Path folder) throws IOException {
    // A script may have moved all backups away.
    boolean ifEmpty =
        !Files.exists(folder.resolve(LOCK)) || Files.exists(folder.resolve(StoredFile.FOLDER));
    return !Files.isDirectory(folder)
        || BackupFolder.read(folder).dated().stream()
            .max(Comparator.comparing(backup -> backup.header().madeAt()))
            .map(DatedBackup::isIncremental)
            .orElse(ifEmpty);
  }

  private List<DatedBackup> backupsOf(String chat) throws IOException {
    return BackupFolder.read(folder).dated().stream()
        .filter(old -> old.chat().equals(chat))
        .toList();
  }

  static boolean isUnfinished(String name) {
    return name.startsWith(UNFINISHED + ".") && name.endsWith(".part");
  }

  /** Returns where shared files go, or empty for a full backup. */
  Optional<Downloads.Stores> stores() {
    return isIncremental ? Optional.of(this::store) : Optional.empty();
  }

  private FileStore store(String chat) throws IOException {
    if (store.filter(open -> open.chat().equals(chat)).isEmpty()) {
      Consumer<Path> damaged =
          file -> warn(file + " is damaged. It is fetched again if the chat still has it");
      LocalDate today = LocalDate.now(ZoneOffset.UTC);
      LocalDate last =
          backupsOf(chat).reversed().stream()
              .filter(DatedBackup::isIncremental)
              .map(backup -> LocalDate.ofInstant(backup.header().madeAt(), ZoneOffset.UTC))
              .findFirst()
              .orElse(today);
      store = Optional.of(new FileStore(folder, chat, last, today, damaged, afterStep));
    }
    return store.orElseThrow();
  }

  /** Creates the file for the download, and deletes those of killed runs. */
  PartialFile begin() throws IOException {
    var download = new PartialFile(folder.resolve(UNFINISHED));
    namesAtBegin = UnusedFiles.names(folder);
    namesAtBegin.remove(download.path().getFileName().toString());
    return download;
  }

  /**
   * Reads the download back and gives it its name. Durable on return.
   *
   * @param chat the id that the node reported
   * @throws UnusableBackup if {@code dchat restore} would refuse the file
   */
  Path publish(PartialFile download, Optional<String> chat) throws IOException {
    BackupFormat.check(download.path());
    BackupContent content = BackupContent.of(download.path());
    BackupHeader header = content.header();
    if (header.isEmpty() || chat.isEmpty()) {
      throw new UnusableBackup(header.node() + " has no data. Choose another node with --node");
    }
    Path file = folder.resolve(DatedBackup.name(header, chat.get(), isIncremental));
    if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
      throw new UnusableBackup(file + " already exists. Try again in a second");
    }
    content.requirePresent();
    afterStep.run();
    download.publishAs(file);
    DurableFile.syncFolder(folder);
    afterStep.run();
    sweep();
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
    delete(expired);
    lock.truncate(0).write(StandardCharsets.UTF_8.encode(published.getFileName().toString()));
    Answers.succeed(spec, "backups of this chat: " + (own.size() - expired.size()));
    warnAboutHistory(own, fresh);
    if (own.size() < all.size()) {
      warn("backups of other chats stay until you delete them: " + (all.size() - own.size()));
    }
  }

  private void delete(List<DatedBackup> expired) throws IOException {
    for (DatedBackup backup : expired) {
      Files.deleteIfExists(backup.file());
      Answers.succeed(spec, "deleted " + backup.file());
      afterStep.run();
    }
    if (!expired.isEmpty()) {
      DurableFile.syncFolder(folder);
      sweep();
    }
  }

  private void sweep() {
    try {
      unused.sweep();
    } catch (IOException e) {
      warn("unused shared files can't be deleted: " + PrivateFile.describe(e));
    } catch (UnusableBackup e) {
      warn(
          "unused shared files are kept until you delete or replace this backup: "
              + e.getMessage());
    }
  }

  /** Call it before the download is deleted. The message alone may be in any language. */
  boolean isFull(IOException failure) {
    return freeBytes() < 32 << 20
        || failure.toString().matches("(?s).*(No space left|quota exceeded).*");
  }

  /**
   * Deletes the files that this failed run has added, because a node may use the same disk. Then
   * deletes what has expired even without a new backup.
   *
   * @param chat whose backups may be deleted
   * @return whether another attempt has more room
   */
  boolean makeRoom(Optional<String> chat, BackupRetention retention) throws IOException {
    try {
      if (store.isPresent()) {
        unused.discard(store.get(), namesAtBegin);
        store = Optional.empty();
      }
      long free = freeBytes();
      sweep();
      return chat.isPresent() && (deleteExpired(chat.get(), retention) || freeBytes() > free);
    } catch (UnusableBackup e) {
      warn("no old backup was deleted, because " + e.getMessage());
      return false;
    }
  }

  private boolean deleteExpired(String chat, BackupRetention retention) throws IOException {
    // Later backups were local or unverified, so they can't replace any.
    String name =
        new String(
            Channels.newInputStream(lock.position(0)).readAllBytes(), StandardCharsets.UTF_8);
    List<DatedBackup> own = backupsOf(chat);
    Optional<DatedBackup> verified =
        own.stream().filter(old -> old.file().getFileName().toString().equals(name)).findAny();
    List<DatedBackup> expired =
        verified.map(last -> retention.expired(own, last)).orElse(List.of());
    if (expired.isEmpty()) {
      return false;
    }
    BackupContent newest = BackupContent.of(verified.orElseThrow().file());
    newest.requireNone(newest.check(chunk -> {}), BackupContent.ADVICE);
    warn("the disk is full, so expired backups are deleted first");
    delete(expired);
    return true;
  }

  void reportInterruption() {
    if (store.filter(open -> !open.added().isEmpty()).isPresent()) {
      warn(
          "the download broke off. Check that the node is up; the next run reuses the files that"
              + " have arrived");
    }
  }

  void reportFiles() {
    store
        .map(FileStore::added)
        .ifPresent(
            added ->
                Answers.succeed(
                    spec,
                    String.format(
                        Locale.ROOT,
                        "new shared files: %,d (%,d bytes). Copy %s together with the backup",
                        added.size(),
                        added.stream().mapToLong(StoredFile::bytes).sum(),
                        folder.resolve(StoredFile.FOLDER))));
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

  /** Warns if two more backups like this one, with as many new files, wouldn't fit. */
  void warnIfNearlyFull(Path published) throws IOException {
    List<StoredFile> added = store.map(FileStore::added).orElse(List.of());
    // The first run fetches all files, which says nothing about the next night.
    boolean isFirst = added.size() == BackupContent.of(published).files().size();
    long growth = isFirst ? 0 : added.stream().mapToLong(StoredFile::bytes).sum();
    long needed = Files.size(published) + growth;
    if (freeBytes() < 2 * needed) {
      warn("the disk is nearly full. " + spaceAdvice(needed));
    }
  }

  /** Estimates the next backup from the last one of its kind, and the size of the chat's files. */
  long neededBytes(String chat, long fileBytes) throws IOException {
    for (DatedBackup last : backupsOf(chat).reversed()) {
      if (last.isIncremental() == isIncremental) {
        long own = Files.size(last.file());
        long stored =
            BackupContent.of(last.file()).files().stream().mapToLong(StoredFile::bytes).sum();
        return own + Math.max(0, fileBytes - (isIncremental ? stored : own));
      }
    }
    return fileBytes;
  }

  String spaceAdvice(long neededBytes) {
    return String.format(
        Locale.ROOT,
        "%s has %,d bytes free. The next backup needs %s before old ones are deleted. Enlarge the"
            + " disk, or keep fewer backups%s",
        folder,
        freeBytes(),
        neededBytes > 0 ? String.format(Locale.ROOT, "more than %,d bytes", neededBytes) : "room",
        isIncremental
            ? ""
            : ". To store each shared file only once, add --incremental (package: to"
                + " DCHAT_BACKUP_OPTIONS in /etc/default/dchat; Helm: set"
                + " backup.incremental=true)");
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
