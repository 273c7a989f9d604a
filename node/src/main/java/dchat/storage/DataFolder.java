package dchat.storage;

import dchat.io.DurableFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files of one node: {@code journal.db}, {@code chat.db}, {@code search.db} and the {@code
 * lock} that stops a second process from using them.
 */
public final class DataFolder implements NodeData {
  private static final Logger log = LoggerFactory.getLogger(DataFolder.class);

  private final FileChannel lock;
  private final SqliteDatabase journal;
  private final SqliteDatabase chat;
  private final SqliteDatabase search;
  private final Path root;
  private final WriteCheck writeCheck;
  private final UnusedPages unused;
  private final FreeSpace freeSpace;
  private final LogLimit logLimit;
  private final PresentFiles files;
  private final Identity owner;

  private DataFolder(
      Path root,
      Identity owner,
      FileChannel lock,
      SqliteDatabase journal,
      SqliteDatabase chat,
      SqliteDatabase search)
      throws IOException {
    this.owner = owner;
    this.lock = lock;
    this.journal = journal;
    this.chat = chat;
    this.search = search;
    this.root = root;
    writeCheck = new WriteCheck(() -> WriteCheck.write(root), System::nanoTime);
    unused = chat.unusedPages();
    freeSpace = FreeSpace.of(Files.getFileStore(root), unused::bytes);
    logLimit = chat.logLimit(chat.file().toFile()::getUsableSpace);
    journal.holdLog();
    chat.holdLog();
    files =
        new PresentFiles(
            root,
            List.of(
                "lock",
                "journal.db",
                "chat.db",
                WriteAheadLog.fileOf(root.resolve("journal.db")).toString(),
                WriteAheadLog.fileOf(root.resolve("chat.db")).toString()));
  }

  /**
   * Opens the databases of {@code owner} under {@code folder}, and creates or migrates them if
   * necessary. Checks everything before it creates or changes any database.
   *
   * @throws StorageException if the folder can't be written, is in use by another process, or
   *     contains data that isn't this owner's, or if a database doesn't support the durability it
   *     needs
   */
  public static DataFolder open(Path folder, Identity owner) {
    return open(folder, owner, database -> database.prepare(owner));
  }

  /**
   * Refuses another node's data and other programs' files, as {@link #open} does. Changes nothing
   * in the folder, which a node may be using.
   */
  public static void check(Path folder, Identity owner) {
    Path root = folder.toAbsolutePath().normalize();
    if (!SetAside.isInterrupted(root)) {
      SqliteDatabase journal = database(root, "journal.db");
      SqliteDatabase chat = database(root, "chat.db");
      refuseForeignFiles(root, journal, chat, database(root, "search.db"));
      journal.refuseOtherThanWithoutLog(owner);
      chat.refuseOtherThanWithoutLog(owner);
    }
  }

  private static SqliteDatabase database(Path root, String name) {
    return new SqliteDatabase(
        root.resolve(name),
        name.equals("journal.db") ? Durability.EVERY_COMMIT : Durability.EVERY_CHECKPOINT);
  }

  /**
   * @param prepare gives a database its owner and this version's schema
   */
  static DataFolder open(Path folder, Identity owner, Consumer<SqliteDatabase> prepare) {
    Path root = folder.toAbsolutePath().normalize();
    SqliteDatabase journal = database(root, "journal.db");
    SqliteDatabase chat = database(root, "chat.db");
    SqliteDatabase search = database(root, "search.db");
    SetAside.finishIfInterrupted(root);
    refuseForeignFiles(root, journal, chat, search);
    boolean wasEmpty = !journal.exists() && !owner.isUnset();
    FileChannel lock = lock(root);
    exposure(root).ifPresent(log::warn);
    try {
      NativeLibrary.unpackUnder(root);
      WriteAheadLog.refuseIfDeleted(root.resolve("journal.db"));
      journal.refuseOtherThan(owner);
      chat.refuseOtherThan(owner);
      renewIfDamaged(search, owner, () -> search.refuseOtherThan(owner));
      // Create the journal first, because a node refuses to start with a state but no journal.
      prepare.accept(journal);
      prepare.accept(chat);
      renewIfDamaged(search, owner, () -> prepare.accept(search));
      syncDirectory(root);
      // If the data was set aside, the node has already logged why it starts without any.
      if (wasEmpty && SetAside.foldersIn(root).isEmpty()) {
        log.info(
            "{} was empty, so {} starts without data. That is normal on a node's first start."
                + " On a later one, check that its disk is mounted",
            root,
            owner.nodeId());
      }
      return new DataFolder(root, owner, lock, journal, chat, search);
    } catch (IOException e) {
      List.of(chat, journal).forEach(SqliteDatabase::close);
      closeQuietly(lock);
      throw new StorageException("can't read the disk of " + root + ": " + reason(e), e);
    } catch (RuntimeException e) {
      List.of(chat, journal).forEach(SqliteDatabase::close);
      closeQuietly(lock);
      throw e;
    }
  }

  /** The index only repeats what the chat's tables contain, so the node builds it again. */
  private static void renewIfDamaged(SqliteDatabase search, Identity owner, Runnable use) {
    try {
      use.run();
    } catch (StorageException e) {
      if (!Damage.isIn(e)) {
        throw e;
      }
      log.warn("The search index is damaged, so {} builds it again", owner.nodeId());
      search.renew(owner);
    }
  }

  /**
   * Creates a folder for data restored from a backup of {@code clusterName}. The first node that
   * opens it becomes its owner. Nodes of a cluster with that name can't.
   *
   * @throws StorageException for the same reasons
   */
  public static DataFolder openForRestore(Path folder, String clusterName) {
    return open(folder, Identity.restoredFrom(clusterName));
  }

  /** Returns whether the folder contains no node's data yet. */
  public static boolean isNew(Path folder) {
    return SetAside.isInterrupted(folder)
        || !Files.exists(folder.resolve("journal.db")) && !Files.exists(folder.resolve("chat.db"));
  }

  @Override
  public SqliteDatabase journal() {
    return journal;
  }

  /** {@inheritDoc} So its commits don't have to be on disk at once. */
  @Override
  public SqliteDatabase chat() {
    return chat;
  }

  @Override
  public SqliteDatabase search() {
    return search;
  }

  @Override
  public Optional<String> writeTrouble() {
    return writeCheck.trouble();
  }

  @Override
  public Optional<String> loss() {
    return files.loss();
  }

  @Override
  public String copyChatAside() {
    return SetAside.copyOfChat(root, chat, Instant.now()).toString();
  }

  @Override
  public void emptyLogs() {
    journal.emptyLog();
    chat.emptyLog();
  }

  @Override
  public void limitLog() {
    logLimit.enforce();
  }

  @Override
  public boolean isLogGrowing() {
    return logLimit.isNear();
  }

  @Override
  public void renewSearch() {
    search.renew(owner);
  }

  @Override
  public OptionalLong spaceLeft() {
    return OptionalLong.of(freeSpace.left());
  }

  @Override
  public Optional<Disk> disk() {
    long total = root.toFile().getTotalSpace();
    long reserve = FreeSpace.reserve(total);
    return total == 0
        ? Optional.empty()
        : Optional.of(new Disk(Math.min(freeSpace.left(), total - reserve) + reserve, total));
  }

  @Override
  public void close() {
    search.close();
    unused.close();
    chat.close();
    journal.close();
    closeQuietly(lock);
  }

  private static void refuseForeignFiles(
      Path root, SqliteDatabase journal, SqliteDatabase chat, SqliteDatabase search) {
    if (root.toString().indexOf('?') >= 0) {
      throw new StorageException(
          "data folder " + root + " has a '?' in its name; choose another folder");
    }
    if (Files.exists(root) && !Files.isDirectory(root)) {
      throw new StorageException("data folder " + root + " is a file");
    }
    journal.refuseIfNotADatabase();
    chat.refuseIfNotADatabase();
    if (!journal.exists()) {
      search.refuseIfNotADatabase();
    }
    if (chat.hasContent() && !journal.hasContent()) {
      // This node has lost its term, votes and entries. If it started without them, it could help
      // to elect a second leader (paper, section 5.1, "persistent state").
      throw new StorageException(
          "data folder "
              + root
              + " has a chat.db but no journal.db, so this node's votes and log entries are lost; "
              + Damage.REPLACE_NODE);
    }
  }

  /**
   * @throws StorageException if a node is using the folder
   */
  static void requireUnlocked(Path folder) {
    closeQuietly(lock(folder.toAbsolutePath().normalize()));
  }

  static FileChannel lock(Path root) {
    FileChannel channel = null;
    try {
      create(root);
      channel =
          FileChannel.open(
              root.resolve("lock"),
              StandardOpenOption.CREATE,
              StandardOpenOption.READ,
              StandardOpenOption.WRITE);
      FileLock lock = channel.tryLock();
      if (lock == null) {
        String holder = readHolder(channel);
        closeQuietly(channel);
        throw new StorageException("data folder " + root + " is in use by a running node" + holder);
      }
      channel.truncate(0);
      channel.write(ByteBuffer.wrap(pidLine().getBytes(StandardCharsets.UTF_8)), 0);
      return channel;
    } catch (OverlappingFileLockException e) {
      closeQuietly(channel);
      throw new StorageException("data folder " + root + " is already open in this process", e);
    } catch (IOException e) {
      closeQuietly(channel);
      throw new StorageException("can't write to data folder " + root + ": " + reason(e), e);
    }
  }

  /**
   * Creates the folder for its owner only, because it contains all direct messages and password
   * hashes.
   */
  private static void create(Path root) throws IOException {
    if (Files.isDirectory(root)) {
      return;
    }
    Files.createDirectories(root.getParent());
    Files.createDirectory(
        root, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
  }

  /** Returns a warning with a solution if other users can read the folder. */
  static Optional<String> exposure(Path root) {
    try {
      return Files.getPosixFilePermissions(root).stream()
              .allMatch(permission -> permission.name().startsWith("OWNER_"))
          ? Optional.empty()
          : Optional.of(
              "Other users of this machine can read "
                  + root
                  + ", with all direct messages and password hashes. To keep them out:"
                  + " chmod -R go= "
                  + root);
    } catch (IOException | UnsupportedOperationException e) {
      // Not every file system has permissions.
      return Optional.empty();
    }
  }

  private static String pidLine() {
    return ProcessHandle.current().pid() + "\n";
  }

  private static String readHolder(FileChannel channel) throws IOException {
    ByteBuffer content = ByteBuffer.allocate(32);
    channel.read(content, 0);
    String pid = new String(content.array(), 0, content.position(), StandardCharsets.UTF_8).strip();
    return pid.isEmpty() ? "" : " (process " + pid + ")";
  }

  /**
   * Syncs the directory, because a new file survives a power failure only if its directory entry
   * does.
   */
  static void syncDirectory(Path root) {
    DurableFile.syncFolder(root);
    Optional.ofNullable(root.getParent()).ifPresent(DurableFile::syncFolder);
  }

  static String reason(IOException e) {
    return switch (e) {
      case AccessDeniedException denied -> "permission denied";
      case FileAlreadyExistsException file -> whatIs(Path.of(file.getFile()));
      case NoSuchFileException missing -> missing.getFile() + " doesn't exist";
      default -> e.getMessage();
    };
  }

  /** Describes something that is where a folder belongs. */
  private static String whatIs(Path file) {
    try {
      return file + " points to " + Files.readSymbolicLink(file) + ", which doesn't exist";
    } catch (IOException | UnsupportedOperationException notALink) {
      return file + " is a file";
    }
  }

  private static void closeQuietly(FileChannel channel) {
    try {
      if (channel != null) {
        channel.close();
      }
    } catch (IOException e) {
      throw new StorageException("can't close the lock: " + e.getMessage(), e);
    }
  }
}
