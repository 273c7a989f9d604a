package dchat.raft;

import dchat.raft.log.LogEntry;
import java.util.List;
import java.util.Optional;

/**
 * Applies committed commands. Every replica applies the same entries in the same order, so the
 * result must depend only on the state and the entries: no clock, no random numbers, no
 * configuration.
 *
 * <p>One actor on a blocking dispatcher calls all methods, never two at once.
 */
public interface StateMachine {

  /**
   * Returns the index of the last entry in the state, or 0 for an empty state. It is stored in the
   * same transaction as the state, so both always match.
   */
  long lastAppliedIndex();

  /**
   * Returns an id that distinguishes the history of this state from all others, even from those of
   * clusters with the same name. It never changes after the first entry. Empty before that. May be
   * called on any thread.
   *
   * <p>As long as any log contains the first entry, this must be {@link LogEntry#historyId} of its
   * timestamp. A leader that has applied nothing names that id, and nodes with another ignore it.
   */
  default Optional<String> historyId() {
    return Optional.empty();
  }

  /**
   * Applies committed entries, and stores the new {@link #lastAppliedIndex()} together with them.
   *
   * @param entries of every kind, consecutive, the first at {@code lastAppliedIndex() + 1}; kinds
   *     other than {@link LogEntry.Kind#COMMAND} only advance the last applied index
   * @return one result per entry, in order, for the client that proposed it; an empty array for an
   *     entry that isn't a command
   * @throws RuntimeException if the state couldn't be stored; {@link #lastAppliedIndex()} then
   *     shows whether the first entries were applied
   */
  List<byte[]> apply(List<LogEntry> entries);

  /**
   * Makes everything applied so far survive a power failure. Until then, the log must keep those
   * entries.
   *
   * @return the last applied index that is durable now
   */
  long makeDurable();

  /**
   * Opens a snapshot of the current state. It doesn't change while further entries are applied.
   * Unlike the other methods, this one may be called on any thread at any time.
   */
  SnapshotReader openSnapshot();

  /**
   * Returns whether a snapshot from {@link #openSnapshot} is being read for a backup, which slows
   * this node for a while. Cheap, and may be called on any thread.
   */
  default boolean isBeingBackedUp() {
    return false;
  }

  /**
   * Opens a snapshot that another replica will install. It may leave out what that replica has, see
   * {@link SnapshotReader#awaitsRequest}. Called on a thread that may block, at any time.
   *
   * @return empty if the state may not be sent yet; the leader asks again at its next heartbeat
   */
  default Optional<SnapshotReader> openSnapshotForPeer() {
    return Optional.of(openSnapshot());
  }

  /**
   * Returns the format of a command. Later versions add formats, and a replica can't continue after
   * a command that it can't read. So a leader proposes a command only when every member can apply
   * it. May be called on any thread, like the next two.
   */
  default int formatOf(byte[] command) {
    return 0;
  }

  /** Returns the highest format that this version can apply. */
  default int readableFormat() {
    return 0;
  }

  /** Returns the highest format applied so far, or the lowest one if there was none. */
  default int formatInUse() {
    return 0;
  }

  /**
   * Returns whether other replicas contradict this state, so that no peer gets a snapshot of it.
   * May be called on any thread.
   */
  default boolean isContradicted() {
    return false;
  }

  /** Starts receiving another replica's state. Drops an incomplete one received earlier. */
  SnapshotWriter receiveSnapshot();

  /** Returns the label of the last {@link SnapshotWriter#install}, or empty if there was none. */
  Optional<byte[]> installedLabel();

  /** A snapshot of the state. Used by one thread at a time. */
  interface SnapshotReader extends AutoCloseable {

    /** The last entry in the snapshot. */
    Position position();

    /**
     * Returns the next part.
     *
     * @param maxBytes its maximum length
     * @return empty at the end, and while a request is awaited
     */
    Optional<byte[]> nextChunk(int maxBytes);

    /**
     * Returns whether the parts so far have listed content that the receiver may already have, so
     * that the rest depends on its {@link SnapshotWriter#request}.
     */
    default boolean awaitsRequest() {
      return false;
    }

    /** Takes the awaited request. At least one more part follows. */
    default void request(byte[] request) {
      throw new IllegalStateException("this snapshot awaits no request");
    }

    @Override
    void close();
  }

  /** The position of a state in the log. All 0 for an empty state. */
  record Position(long index, long term, long timestampMillis) {}

  /** Receives another replica's state. Invisible until it is installed. */
  interface SnapshotWriter extends AutoCloseable {

    /** Takes the next part, in the order in which it was read. */
    void write(byte[] chunk);

    /**
     * Returns which of the listed content this replica lacks, in at most 64 KiB. Empty unless the
     * reader {@link SnapshotReader#awaitsRequest awaits} that after the latest part.
     */
    default Optional<byte[]> request() {
      return Optional.empty();
    }

    /**
     * Replaces the current state by the received one, together with its position and {@code label},
     * completely or not at all. Durable on return.
     *
     * @throws RuntimeException if listed content is neither here nor has arrived. Repeated messages
     *     can bring this writer the content that an earlier one has requested
     */
    void install(byte[] label);

    /** Drops what was received but not installed, except content that a later snapshot may list. */
    @Override
    void close();
  }
}
