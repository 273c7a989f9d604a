package dchat.raft;

import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Opens snapshots for the peers of one replica, but only a few at a time. Each one reads the whole
 * state, and all together would slow down everybody's messages. Thread-safe.
 */
final class SnapshotSource {
  static final int AT_A_TIME = 2;

  private final StateMachine stateMachine;
  private final Semaphore free = new Semaphore(AT_A_TIME);

  SnapshotSource(StateMachine stateMachine) {
    this.stateMachine = stateMachine;
  }

  /** Returns a snapshot, or empty if others have to be closed first or the state isn't ready. */
  Optional<StateMachine.SnapshotReader> open() {
    if (!free.tryAcquire()) {
      return Optional.empty();
    }
    Optional<StateMachine.SnapshotReader> opened = Optional.empty();
    try {
      opened = stateMachine.openSnapshotForPeer();
      return opened.map(reader -> new Counted(reader, free));
    } finally {
      if (opened.isEmpty()) {
        free.release();
      }
    }
  }

  /** Makes room for another snapshot when it is closed for the first time. */
  private record Counted(StateMachine.SnapshotReader reader, Semaphore free, AtomicBoolean closed)
      implements StateMachine.SnapshotReader {

    Counted(StateMachine.SnapshotReader reader, Semaphore free) {
      this(reader, free, new AtomicBoolean());
    }

    @Override
    public StateMachine.Position position() {
      return reader.position();
    }

    @Override
    public Optional<byte[]> nextChunk(int maxBytes) {
      return reader.nextChunk(maxBytes);
    }

    @Override
    public boolean awaitsRequest() {
      return reader.awaitsRequest();
    }

    @Override
    public void request(byte[] request) {
      reader.request(request);
    }

    @Override
    public void close() {
      if (!closed.getAndSet(true)) {
        try {
          reader.close();
        } finally {
          free.release();
        }
      }
    }
  }
}
