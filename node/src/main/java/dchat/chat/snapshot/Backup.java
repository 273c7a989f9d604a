package dchat.chat.snapshot;

import dchat.backup.BackupFormat;
import dchat.backup.BackupHeader;
import dchat.backup.HeldFiles;
import dchat.chat.ChatStorageException;
import dchat.chat.command.Sha256;
import dchat.raft.StateMachine;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Optional;

/**
 * The whole chat at one moment as a stream of bytes in the {@link BackupFormat}. It is read in
 * parts, so memory use doesn't grow with the chat.
 */
public final class Backup implements AutoCloseable {
  /** Size of a part. Only a single large row can exceed it. */
  private static final int PART_BYTES = 128 * 1024;

  private enum Next {
    HEADER,
    END_OF_HEADER,
    PART,
    NOTHING
  }

  private final StateMachine.SnapshotReader state;
  private final BackupHeader header;
  private final MessageDigest digest = Sha256.newDigest();
  private Next next = Next.HEADER;
  private int format = BackupFormat.FULL;

  /**
   * @param state closed together with this backup
   * @param schema version of the tables that {@code state} comes from
   */
  public Backup(
      StateMachine.SnapshotReader state,
      String cluster,
      String node,
      String schema,
      long madeAtMillis) {
    this.state = state;
    StateMachine.Position last = state.position();
    this.header =
        new BackupHeader(
            cluster, node, last.index(), last.term(), last.timestampMillis(), schema, madeAtMillis);
  }

  /** Leaves out the files that the receiver has. Call it before {@link #next}. */
  public void leaveOut(HeldFiles files) {
    if (state instanceof ChatSnapshotReader chat) {
      chat.leaveOut(files);
      format = BackupFormat.INCREMENTAL;
    }
  }

  /** Returns a space, which may be sent between the first two results of {@link #next}. */
  public byte[] padding() {
    return digested(new byte[] {' '}).orElseThrow();
  }

  /**
   * Returns the next bytes, or empty at the end.
   *
   * @throws ChatStorageException if the tables can't be read
   */
  public Optional<byte[]> next() {
    return switch (next) {
      case HEADER -> {
        next = Next.END_OF_HEADER;
        byte[] lines = header.encoded(format);
        yield digested(Arrays.copyOf(lines, lines.length - 1));
      }
      case END_OF_HEADER -> {
        next = Next.PART;
        yield digested(new byte[] {'\n'});
      }
      case PART -> {
        Optional<byte[]> part = state.nextChunk(PART_BYTES);
        if (part.isPresent()) {
          yield digested(BackupFormat.framed(part.get()));
        }
        next = Next.NOTHING;
        yield Optional.of(BackupFormat.end(digest));
      }
      case NOTHING -> Optional.empty();
    };
  }

  private Optional<byte[]> digested(byte[] bytes) {
    digest.update(bytes);
    return Optional.of(bytes);
  }

  @Override
  public void close() {
    state.close();
  }
}
