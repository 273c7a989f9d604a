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
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
  private final BackupSpace space;
  private final FolderDamage damage;
  private Optional<FileStore> store = Optional.empty();
  private Set<String> runsAtBegin = Set.of();
  private boolean isPublished;

  /**
   * Creates the folder if necessary, waits until no other run is using it, and looks for damage.
   *
   * @param afterStep runs between changes to the disk, so that tests see what a crash would leave
   */
  BackupRotation(CommandSpec spec, BackupSpace space, boolean isIncremental, Runnable afterStep)
      throws IOException {
    Path folder = space.folder();
    this.spec = spec;
    this.isIncremental = isIncremental;
    this.afterStep = afterStep;
    if (Files.exists(folder) && !Files.isDirectory(folder)) {
      throw new IOException(folder + " isn't a folder");
    }
    if (!Files.exists(folder)) {
      PrivateFile.createFolder(folder);
    }
    this.folder = folder.toRealPath();
    unused = new UnusedFiles(this.folder, afterStep);
    this.space = space;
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
    damage = new FolderDamage(this.folder, LocalDate.now(ZoneOffset.UTC));
    damage.files().stream()
        .findFirst()
        .ifPresent(
            first ->
                warn(
                    "missing, damaged or unreadable files: %s, such as %s"
                        .formatted(damage.files().size(), first)));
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

  static boolean isUnfinished(String name) {
    return name.startsWith(UNFINISHED + ".") && name.endsWith(".part");
  }

  boolean isIncremental() {
    return isIncremental;
  }

  /** Returns where shared files go, or empty for a full backup. */
  Optional<Downloads.Stores> stores() {
    return isIncremental ? Optional.of(this::store) : Optional.empty();
  }

  private FileStore store(String chat) throws IOException {
    if (store.filter(open -> open.chat().equals(chat)).isEmpty()) {
      store = Optional.of(new FileStore(folder, chat, damage.files()::contains, afterStep));
    }
    return store.orElseThrow();
  }

  /** Creates the file for the download, and deletes those of killed runs. */
  PartialFile begin() throws IOException {
    var download = new PartialFile(folder.resolve(UNFINISHED));
    runsAtBegin = unused.runs();
    runsAtBegin.remove(download.path().getFileName().toString());
    return download;
  }

  /**
   * Reads the download back and gives it its name. Durable on return.
   *
   * @param chat the id that the node reported
   * @throws UnusableBackup if {@code dchat restore} would refuse the file
   */
  Path publish(PartialFile download, Optional<String> chat) throws IOException {
    // On SMB, the download's lock would keep even this process from reading it.
    download.channel().close();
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
    if (lock.size() == 0) {
      // Otherwise this backup would count as verified, because it becomes the newest.
      var verified = plan(chat.get()).lastVerified().map(last -> last.file().getFileName());
      lock.write(StandardCharsets.UTF_8.encode(verified.map(Path::toString).orElse("none")));
    }
    afterStep.run();
    download.publishAs(file);
    isPublished = true;
    damage.replaced(added());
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
    damage.readRest(false);
    List<Path> expired = damage.deletable(own, retention.expired(own, fresh));
    delete(expired);
    if (!expired.isEmpty()) {
      sweep();
    }
    lock.truncate(0).write(StandardCharsets.UTF_8.encode(published.getFileName().toString()));
    Answers.succeed(spec, "backups of this chat: " + (own.size() - expired.size()));
    warnAboutHistory(own, fresh);
    if (own.size() < all.size()) {
      warn("backups of other chats stay until you delete them: " + (all.size() - own.size()));
    }
  }

  private void delete(List<Path> expired) throws IOException {
    for (Path backup : expired) {
      Files.deleteIfExists(backup);
      Answers.succeed(spec, "deleted " + backup);
      afterStep.run();
    }
    DurableFile.syncFolder(folder);
  }

  private void sweep() {
    try {
      reportDeleted(unused.sweep());
    } catch (IOException e) {
      warn("unused attachments can't be deleted: " + PrivateFile.describe(e));
    } catch (UnusableBackup e) {
      warn(
          "unused attachments are kept until you delete or replace this backup: " + e.getMessage());
    }
  }

  private void reportDeleted(int files) {
    if (files > 0) {
      Answers.succeed(spec, "deleted attachments that no backup needs: " + files);
    }
  }

  /** Returns the stored files that this attempt has written. */
  Set<Path> added() {
    return store.stream()
        .flatMap(
            open ->
                open.added().stream()
                    .map(StoredFile::name)
                    .map(StoredFile.folderOf(folder, open.chat())::resolve))
        .collect(Collectors.toSet());
  }

  /**
   * Deletes the files that this attempt has added, except repairs, unless it has made a backup.
   *
   * @param isDiskFull whether to delete the leftovers of earlier runs too
   */
  void rollBack(boolean isDiskFull) throws IOException {
    if (!isPublished) {
      List<Path> created = added().stream().filter(file -> !damage.files().contains(file)).toList();
      damage.replaced(added());
      deleteNow(
          Stream.concat(created.stream(), isDiskFull ? unusedWithout(List.of()) : Stream.of()));
      sweep();
    }
  }

  /** Skips the grace period, because free space matters more than a copy that may be running. */
  private void deleteNow(Stream<Path> files) throws IOException {
    int deleted = 0;
    for (Path file : files.sorted().toList()) {
      afterStep.run();
      if (unused.isAloneSince(runsAtBegin) && Files.deleteIfExists(file)) {
        deleted++;
      }
    }
    reportDeleted(deleted);
    store = Optional.empty();
  }

  private Stream<Path> unusedWithout(List<Path> backups) {
    try {
      return unused.isAloneSince(runsAtBegin) ? unused.without(backups).stream() : Stream.empty();
    } catch (IOException | UnusableBackup e) {
      // Any file may be needed. The sweep at the end of the run reports why.
      return Stream.empty();
    }
  }

  /** Leaves out the files that the measured backup needs. */
  private Stream<Path> spareWithout(List<Path> backups) {
    return unusedWithout(backups)
        .filter(file -> store.filter(open -> open.isPlanned(file)).isEmpty());
  }

  SpacePlan plan(String chat) throws IOException {
    byte[] verified = Channels.newInputStream(lock.position(0)).readAllBytes();
    return new SpacePlan(
        folder,
        chat,
        new String(verified, StandardCharsets.UTF_8),
        space,
        damage,
        this::spareWithout);
  }

  /**
   * Makes room for a measured backup: first from unused files, then from expired backups.
   *
   * @param mayDelete whether a successful run would delete backups
   * @throws UnusableBackup if that wouldn't be enough. Nothing has been deleted then
   */
  void makeRoom(long bytes, String chat, boolean mayDelete, BackupRetention retention)
      throws IOException {
    if (space.shortfall(bytes) == 0) {
      return;
    }
    List<Path> expired = plan(chat).backupsToDelete(bytes, mayDelete, retention);
    if (!expired.isEmpty()) {
      warn("the disk is full, so expired backups are deleted first");
      delete(expired);
    }
    deleteNow(spareWithout(List.of()));
  }

  /** Warns of damage, and returns the text for the owners, which is empty if there is none. */
  String reportDamage() throws IOException {
    String text = damage.summary();
    if (!text.isEmpty()) {
      warn(text + " See 'dchat manual operate/backup'");
    }
    return text;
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
                        "new attachments: %,d (%,d bytes). Copy %s together with the backup",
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
    if (space.shortfall(2 * needed) > 0) {
      warn(space.warning(needed, isIncremental));
    }
  }

  private void warn(String text) {
    Answers.note(spec, "warning: " + text);
  }

  @Override
  public void close() throws IOException {
    lock.close();
  }
}
