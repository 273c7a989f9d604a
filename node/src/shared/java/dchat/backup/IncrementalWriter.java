package dchat.backup;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;

/**
 * Turns a node's answer into an incremental backup: shared files go to a {@link FileStore}, and all
 * other rows into the backup's own file.
 */
public final class IncrementalWriter {
  private final FileStore store;
  private final Optional<FileChannel> file;
  private final MessageDigest digest = BackupFormat.sha256();
  private final Deflater deflater = new Deflater(Deflater.BEST_SPEED);
  private final List<StoredFile> files = new ArrayList<>();
  private Optional<FileStore.Incoming> incoming = Optional.empty();
  private long tableBytes;
  private long ownBytes;

  private interface DiskWork {
    void run() throws IOException;
  }

  /** Creates a writer for one answer. Without a file, it writes nothing and only measures. */
  public IncrementalWriter(FileStore store, Optional<FileChannel> file) {
    this.store = store;
    this.file = file;
  }

  /**
   * Receives and checks the answer. Durable on return.
   *
   * @param progress receives the number of bytes so far
   * @return the size of the backup's own file, plus the space for new files in a dry run
   * @throws IOException if the connection is lost
   * @throws UncheckedIOException if the folder can't be written
   * @throws UnusableBackup if the answer is damaged
   */
  public long receive(InputStream answer, LongConsumer progress) throws IOException {
    try {
      BackupFormat.read(
          Path.of("the answer"),
          answer,
          header -> onDisk(() -> write(header.encoded(BackupFormat.INCREMENTAL))),
          (chunk, source, position) -> {
            onDisk(() -> add(chunk));
            progress.accept(position + chunk.length);
          });
      onDisk(this::finish);
      return ownBytes + (file.isEmpty() ? store.plan(files) : 0);
    } finally {
      deflater.end();
      incoming.ifPresent(unfinished -> onDisk(unfinished::close));
    }
  }

  private void add(byte[] chunk) throws IOException {
    if (chunk[0] != BackupRow.VERSION) {
      // The files of 0.3.0 stay among its rows.
      tableBytes += chunk.length;
      write(BackupFormat.framed(chunk));
      return;
    }
    var tables = new ByteArrayOutputStream();
    tables.write(BackupRow.VERSION);
    for (BackupRow row : BackupRow.split(chunk)) {
      if (incoming.isPresent() && !incoming.get().continuesWith(row)) {
        finishFile();
      }
      switch (row) {
        case BackupRow.Other(int start, int end) -> tables.write(chunk, start, end - start);
        case BackupRow.Held(long index, long fingerprint) ->
            files.add(store.use(index, fingerprint));
        case BackupRow.Part part -> {
          if (incoming.isEmpty()) {
            incoming = Optional.of(store.new Incoming(part.file(), file.isEmpty()));
          }
          incoming.get().add(part, chunk);
        }
      }
    }
    if (tables.size() > 1) {
      writeDeflated(tables);
    }
  }

  private void writeDeflated(ByteArrayOutputStream tables) throws IOException {
    tableBytes += tables.size();
    var chunk = new ByteArrayOutputStream();
    chunk.write(BackupContent.DEFLATED);
    deflater.reset();
    try (var deflating = new DeflaterOutputStream(chunk, deflater, 1 << 16)) {
      tables.writeTo(deflating);
    }
    write(BackupFormat.framed(chunk.toByteArray()));
  }

  private void finishFile() throws IOException {
    if (incoming.isPresent()) {
      files.add(incoming.get().finish());
      incoming = Optional.empty();
    }
  }

  private void finish() throws IOException {
    finishFile();
    store.sync();
    write(BackupFormat.framed(BackupContent.fileList(store.chat(), tableBytes, files)));
    write(BackupFormat.end(digest));
    if (file.isPresent()) {
      file.get().force(true);
    }
  }

  private void write(byte[] bytes) throws IOException {
    digest.update(bytes);
    ownBytes += bytes.length;
    if (file.isPresent()) {
      Channels.newOutputStream(file.get()).write(bytes);
    }
  }

  private static void onDisk(DiskWork work) {
    try {
      work.run();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
