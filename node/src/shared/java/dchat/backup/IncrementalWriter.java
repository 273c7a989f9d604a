package dchat.backup;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;

/**
 * Turns a node's answer into an incremental backup: shared files go to a {@link FileStore}, and all
 * other rows into the backup's own file. The answer may also be a full backup from an older node.
 */
public final class IncrementalWriter {
  private final FileStore store;
  private final FileChannel file;
  private final DigestOutputStream out;
  private final Deflater deflater = new Deflater(Deflater.BEST_SPEED);
  private final List<StoredFile> files = new ArrayList<>();
  private Optional<FileStore.Incoming> incoming = Optional.empty();
  private long tableBytes;

  private interface DiskWork {
    void run() throws IOException;
  }

  /** Creates a writer for one answer. */
  public IncrementalWriter(FileStore store, FileChannel file) {
    this.store = store;
    this.file = file;
    out = new DigestOutputStream(Channels.newOutputStream(file), BackupFormat.sha256());
  }

  /**
   * Receives and checks the answer. Durable on return.
   *
   * @param progress receives the number of bytes so far
   * @throws IOException if the connection is lost
   * @throws UncheckedIOException if the folder can't be written
   * @throws UnusableBackup if the answer is damaged
   */
  public void receive(InputStream answer, LongConsumer progress) throws IOException {
    try {
      BackupFormat.read(
          Path.of("the answer"),
          answer,
          header -> onDisk(() -> out.write(header.encoded(BackupFormat.INCREMENTAL))),
          (chunk, source, position) -> {
            onDisk(() -> add(chunk));
            progress.accept(position + chunk.length);
          });
      onDisk(this::finish);
    } finally {
      deflater.end();
      incoming.ifPresent(unfinished -> onDisk(unfinished::close));
    }
  }

  private void add(byte[] chunk) throws IOException {
    if (chunk[0] != BackupRow.VERSION) {
      // The files of 0.3.0 stay among its rows.
      tableBytes += chunk.length;
      out.write(BackupFormat.framed(chunk));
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
            incoming = Optional.of(store.new Incoming(part.file()));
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
    out.write(BackupFormat.framed(chunk.toByteArray()));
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
    out.write(BackupFormat.framed(BackupContent.fileList(store.chat(), tableBytes, files)));
    out.write(BackupFormat.end(out.getMessageDigest()));
    file.force(true);
  }

  private static void onDisk(DiskWork work) {
    try {
      work.run();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
