package dchat.storage;

import java.util.Optional;
import java.util.OptionalLong;

/**
 * All data of one node. While it is open, no other process can use it. Open it once per process,
 * and close it when the databases are no longer used.
 */
public sealed interface NodeData extends AutoCloseable permits DataFolder, PostgresData {

  /** Data that must survive a power failure as soon as a commit returns. */
  Database journal();

  /**
   * Data that can be derived from the journal again, as long as the journal still contains its
   * beginning.
   */
  Database chat();

  /** The search index. It can be built again from the chat's tables. */
  Database search();

  /**
   * Writes to the disk and returns the error, or empty if writing works. Thread-safe. Blocks as
   * long as the disk does, but writes at most once every 5 s.
   */
  Optional<String> writeTrouble();

  /**
   * Returns what happened if the data was deleted while the node was using it. The node must stop
   * then, because nothing that it confirms would survive. Cheap, but may block as long as the disk
   * does.
   */
  default Optional<String> loss() {
    return Optional.empty();
  }

  /**
   * Keeps a durable copy of the chat's tables, named like data that was set aside. Call it on the
   * thread that writes them.
   *
   * @return where the copy is
   * @throws StorageException if that isn't possible
   */
  String copyChatAside();

  /**
   * Empties the write-ahead logs of the journal and the chat, which keep old copies of pages and so
   * of erased data. Skips a log that is in use. Thread-safe.
   */
  default void emptyLogs() {}

  /**
   * Empties the chat's write-ahead log if it threatens to fill the disk. Aborts reads from {@link
   * Database#snapshots} that are in the way. Thread-safe.
   */
  default void limitLog() {}

  /** Returns whether a long read is making the chat's write-ahead log large. May block. */
  default boolean isLogGrowing() {
    return false;
  }

  /** Replaces a damaged search index by an empty one. */
  default void renewSearch() {}

  /**
   * Returns how many bytes can be stored before the node has to save what space is left; cheap.
   * Empty if it isn't known.
   */
  default OptionalLong spaceLeft() {
    return OptionalLong.empty();
  }

  /**
   * The disk that holds the data.
   *
   * @param freeBytes includes the room that erased data has left in the databases
   */
  record Disk(long freeBytes, long totalBytes) {}

  /** Returns the disk's size, if it is known. May block as long as the disk does. */
  default Optional<Disk> disk() {
    return Optional.empty();
  }

  /** Closes the databases and releases them for other processes. */
  @Override
  void close();
}
