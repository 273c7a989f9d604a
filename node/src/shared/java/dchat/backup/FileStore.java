package dchat.backup;

import dchat.io.DurableFile;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Adds the shared files of one chat to a backup folder. */
public final class FileStore {
  private static final int DAYS_TO_CHECK_ALL = 29;

  private static final String CHECK_ALL = "check-all";

  private final boolean checksAll;
  private final String chat;
  private final Path folder;
  private final Runnable afterStep;
  private final TreeSet<StoredFile> held =
      new TreeSet<>(
          Comparator.comparingLong(StoredFile::index).thenComparingLong(StoredFile::fingerprint));
  private final List<StoredFile> added = new ArrayList<>();

  /**
   * Lists the stored files, and reads a share of them for each day since the last backup.
   *
   * @param last the day of that backup. So damage that a failed run has found is found again
   * @param damaged receives each file that has to be fetched again
   * @param afterStep runs after each change to the disk, so that tests see what a crash would leave
   */
  public FileStore(
      Path backups,
      String chat,
      LocalDate last,
      LocalDate day,
      Consumer<Path> damaged,
      Runnable afterStep)
      throws IOException {
    this.chat = chat;
    this.afterStep = afterStep;
    folder = StoredFile.folderOf(backups, chat);
    Files.createDirectories(folder, DurableFile.mode(folder, "rwx------"));
    checksAll = Files.exists(folder.resolve(CHECK_ALL));
    long shares = checksAll ? DAYS_TO_CHECK_ALL : Math.max(1, day.toEpochDay() - last.toEpochDay());
    try (Stream<Path> paths = Files.list(folder)) {
      paths
          .flatMap(path -> StoredFile.named(path.getFileName().toString()).stream())
          .forEach(
              file -> {
                boolean isDue =
                    Math.floorMod(day.toEpochDay() - file.fingerprint(), DAYS_TO_CHECK_ALL)
                        < shares;
                if (file.isIn(folder) && (!isDue || file.isIntactIn(folder, chunk -> {}))) {
                  held.add(file);
                } else {
                  damaged.accept(folder.resolve(file.name()));
                }
              });
    }
  }

  /** Makes the next run read all stored files of this backup's chat. Returns false if it can't. */
  public static boolean requestCheck(BackupContent backup) {
    try {
      DurableFile.replace(backup.store().resolve(CHECK_ALL), "");
      return true;
    } catch (IOException missingOrReadOnly) {
      return false;
    }
  }

  /** Returns the chat's id. */
  public String chat() {
    return chat;
  }

  /** Returns the encoded {@link HeldFiles}, including those from an interrupted download. */
  public byte[] held() {
    return HeldFiles.encode(held);
  }

  /** Returns the files that this run has written. */
  public List<StoredFile> added() {
    return Collections.unmodifiableList(added);
  }

  /** Returns a held file, and cancels its deletion. */
  StoredFile use(long index, long fingerprint) throws IOException {
    var key = new StoredFile(index, fingerprint, 0);
    if (!held.contains(key)) {
      throw new UnusableBackup("the node has left out a file that " + folder + " lacks");
    }
    StoredFile file = held.floor(key);
    Files.deleteIfExists(folder.resolve(file.name() + StoredFile.UNUSED));
    afterStep.run();
    return file;
  }

  /** Makes the names of new files durable, after the last one has arrived. */
  void sync() throws IOException {
    if (checksAll) {
      Files.deleteIfExists(folder.resolve(CHECK_ALL));
    }
    Stream.iterate(folder.toAbsolutePath(), Path::getParent)
        .limit(3)
        .forEach(DurableFile::syncFolder);
  }

  /** A file whose parts are arriving. */
  final class Incoming implements AutoCloseable {
    private final long index;
    private final Path path;
    private final FileChannel channel;
    private final Fingerprint fingerprint = new Fingerprint();

    Incoming(long index) throws IOException {
      this.index = index;
      path =
          folder.resolve("%s-%016x.part".formatted(index, ThreadLocalRandom.current().nextLong()));
      channel =
          FileChannel.open(
              path,
              Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
              DurableFile.mode(path, "rw-------"));
    }

    boolean continuesWith(BackupRow row) {
      return row instanceof BackupRow.Part part && part.file() == index;
    }

    void add(BackupRow.Part part, byte[] chunk) throws IOException {
      fingerprint.add(part.number(), Fingerprint.checksumOf(part.bytes()));
      byte[] alone = Arrays.copyOfRange(chunk, part.start() - 1, part.end());
      alone[0] = BackupRow.VERSION;
      Channels.newOutputStream(channel).write(BackupFormat.framed(alone));
      afterStep.run();
    }

    /** Reads the file back and gives it its name, unless the folder already has it. */
    StoredFile finish() throws IOException {
      Channels.newOutputStream(channel).write(new byte[Integer.BYTES]);
      var file = new StoredFile(index, fingerprint.value(), channel.size());
      if (!held.contains(file)) {
        channel.force(true);
        file.read(path, (chunk, source, position) -> {});
        Files.move(path, folder.resolve(file.name()), StandardCopyOption.ATOMIC_MOVE);
        held.add(file);
        added.add(file);
        afterStep.run();
      }
      close();
      return use(index, file.fingerprint());
    }

    @Override
    public void close() throws IOException {
      try (channel) {
        Files.deleteIfExists(path);
      }
    }
  }
}
