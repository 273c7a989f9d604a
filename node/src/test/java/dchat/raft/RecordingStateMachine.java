package dchat.raft;

import dchat.raft.log.LogEntry;
import dchat.raft.log.RaftCbor;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** A state machine that records its entries. The result of a command is the command itself. */
final class RecordingStateMachine implements StateMachine {

  private record Content(List<LogEntry> entries) {}

  private volatile CopyOnWriteArrayList<LogEntry> applied = new CopyOnWriteArrayList<>();
  private final List<Integer> batches = new CopyOnWriteArrayList<>();
  private volatile Optional<byte[]> label = Optional.empty();
  private volatile boolean hasSpace = true;
  private volatile boolean contradicted;
  private volatile int readableFormat = 2;
  private final AtomicInteger openSnapshots = new AtomicInteger();

  /** Sets whether there is enough disk space to make the state durable. */
  void hasSpace(boolean space) {
    hasSpace = space;
  }

  void reads(int format) {
    readableFormat = format;
  }

  void contradicted(boolean now) {
    contradicted = now;
  }

  @Override
  public boolean isContradicted() {
    return contradicted;
  }

  @Override
  public long lastAppliedIndex() {
    return applied.isEmpty() ? 0 : applied.getLast().index();
  }

  @Override
  public Optional<String> historyId() {
    return applied.stream().findFirst().map(first -> LogEntry.historyId(first.timestampMillis()));
  }

  @Override
  public List<byte[]> apply(List<LogEntry> entries) {
    applied.addAll(entries);
    batches.add(entries.size());
    return entries.stream().map(LogEntry::payload).toList();
  }

  @Override
  public long makeDurable() {
    if (!hasSpace) {
      throw new IllegalStateException("no space");
    }
    return lastAppliedIndex();
  }

  /** Commands with this prefix have format 2, all others format 1. */
  static final String NEW_FORMAT = "#2";

  @Override
  public int formatOf(byte[] command) {
    return new String(command, StandardCharsets.UTF_8).startsWith(NEW_FORMAT) ? 2 : 1;
  }

  @Override
  public int readableFormat() {
    return readableFormat;
  }

  @Override
  public int formatInUse() {
    return applied.stream().mapToInt(entry -> formatOf(entry.payload())).max().orElse(1);
  }

  @Override
  public SnapshotReader openSnapshot() {
    List<LogEntry> snapshot = List.copyOf(applied);
    byte[] bytes = RaftCbor.write(new Content(snapshot));
    openSnapshots.incrementAndGet();
    return new SnapshotReader() {
      private int position;

      @Override
      public Position position() {
        return snapshot.isEmpty()
            ? new Position(0, 0, 0)
            : new Position(
                snapshot.getLast().index(),
                snapshot.getLast().term(),
                snapshot.getLast().timestampMillis());
      }

      @Override
      public Optional<byte[]> nextChunk(int maxBytes) {
        if (position == bytes.length) {
          return Optional.empty();
        }
        // The chunks are small, so that even short tests have several.
        int end = Math.min(bytes.length, position + Math.min(maxBytes, 100));
        byte[] chunk = Arrays.copyOfRange(bytes, position, end);
        position = end;
        return Optional.of(chunk);
      }

      @Override
      public void close() {
        openSnapshots.decrementAndGet();
      }
    };
  }

  int openSnapshots() {
    return openSnapshots.get();
  }

  @Override
  public SnapshotWriter receiveSnapshot() {
    List<byte[]> chunks = new ArrayList<>();
    return new SnapshotWriter() {
      @Override
      public void write(byte[] chunk) {
        chunks.add(chunk);
      }

      @Override
      public void install(byte[] newLabel) {
        byte[] all = new byte[chunks.stream().mapToInt(p -> p.length).sum()];
        int position = 0;
        for (byte[] chunk : chunks) {
          System.arraycopy(chunk, 0, all, position, chunk.length);
          position += chunk.length;
        }
        applied = new CopyOnWriteArrayList<>(RaftCbor.read(all, Content.class).entries());
        label = Optional.of(newLabel);
      }

      @Override
      public void close() {}
    };
  }

  @Override
  public Optional<byte[]> installedLabel() {
    return label;
  }

  List<LogEntry> applied() {
    return applied;
  }

  /** Returns the sizes of the applied batches. */
  List<Integer> batches() {
    return batches;
  }

  /** Returns the applied commands as text. */
  List<String> commands() {
    return applied.stream()
        .filter(e -> e.kind() == LogEntry.Kind.COMMAND)
        .map(e -> new String(e.payload(), StandardCharsets.UTF_8))
        .toList();
  }
}
