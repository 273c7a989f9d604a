package dchat.backup;

import dchat.io.DurableFile;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Adds the shared files of one chat to a backup folder. */
public final class FileStore {
  private static final int BLOCK_BYTES = 4096;

  private final String chat;
  private final Path folder;
  private final Runnable afterStep;
  private final TreeSet<StoredFile> held =
      new TreeSet<>(
          Comparator.comparingLong(StoredFile::index).thenComparingLong(StoredFile::fingerprint));
  private final List<StoredFile> added = new ArrayList<>();
  private Set<StoredFile> planned = Set.of();

  /**
   * Lists the stored files.
   *
   * @param isDamaged selects the files that have to be fetched again
   * @param afterStep runs after each change to the disk, so that tests see what a crash would leave
   */
  public FileStore(Path backups, String chat, Predicate<Path> isDamaged, Runnable afterStep)
      throws IOException {
    this.chat = chat;
    this.afterStep = afterStep;
    folder = StoredFile.folderOf(backups, chat);
    Files.createDirectories(folder, DurableFile.mode(folder, "rwx------"));
    try (Stream<Path> paths = Files.list(folder)) {
      paths
          .filter(isDamaged.negate())
          .flatMap(path -> StoredFile.named(path.getFileName().toString()).stream())
          .filter(file -> file.isIn(folder))
          .forEach(held::add);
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

  /**
   * Notes the files of the next backup, and returns the space needed for those that aren't held.
   */
  long plan(List<StoredFile> files) {
    planned = Set.copyOf(files);
    long growth = 0;
    long largestReplaced = 0;
    for (StoredFile file : files) {
      if (!held.contains(file)) {
        long replaced = folder.resolve(file.name()).toFile().length();
        growth += Math.ceilDiv(file.bytes() - replaced, BLOCK_BYTES) * BLOCK_BYTES;
        largestReplaced = Math.max(largestReplaced, replaced);
      }
    }
    return growth + largestReplaced;
  }

  /** Returns whether the backup that was last measured needs this file. */
  public boolean isPlanned(Path file) {
    return file.startsWith(folder)
        && StoredFile.named(file.getFileName().toString()).filter(planned::contains).isPresent();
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
    Stream.iterate(folder.toAbsolutePath(), Path::getParent)
        .limit(3)
        .forEach(DurableFile::syncFolder);
  }

  /** A file whose parts are arriving. */
  final class Incoming implements AutoCloseable {
    private final long index;
    private final Path path;
    private final Optional<FileChannel> channel;
    private final Fingerprint fingerprint = new Fingerprint();
    private long bytes;

    Incoming(long index, boolean isDryRun) throws IOException {
      this.index = index;
      path =
          folder.resolve("%s-%016x.part".formatted(index, ThreadLocalRandom.current().nextLong()));
      channel =
          isDryRun
              ? Optional.empty()
              : Optional.of(
                  FileChannel.open(
                      path,
                      Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                      DurableFile.mode(path, "rw-------")));
    }

    boolean continuesWith(BackupRow row) {
      return row instanceof BackupRow.Part part && part.file() == index;
    }

    void add(BackupRow.Part part, byte[] chunk) throws IOException {
      fingerprint.add(part.number(), Fingerprint.checksumOf(part.bytes()));
      byte[] alone = Arrays.copyOfRange(chunk, part.start() - 1, part.end());
      alone[0] = BackupRow.VERSION;
      write(BackupFormat.framed(alone));
      afterStep.run();
    }

    private void write(byte[] data) throws IOException {
      bytes += data.length;
      if (channel.isPresent()) {
        Channels.newOutputStream(channel.get()).write(data);
      }
    }

    /** Reads the file back and gives it its name, unless the folder already has it. */
    StoredFile finish() throws IOException {
      write(new byte[Integer.BYTES]);
      var file = new StoredFile(index, fingerprint.value(), bytes);
      if (channel.isEmpty()) {
        return file;
      }
      if (!held.contains(file)) {
        channel.get().force(true);
        // Some network file systems can neither read nor rename a file that is open for writing.
        channel.get().close();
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
      try {
        if (channel.isPresent()) {
          channel.get().close();
        }
      } finally {
        Files.deleteIfExists(path);
      }
    }
  }
}
