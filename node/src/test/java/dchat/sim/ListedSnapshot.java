package dchat.sim;

import dchat.raft.StateMachine;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** A snapshot that first lists its commands, and then contains only the requested ones. */
final class ListedSnapshot implements StateMachine.SnapshotReader {
  private final Map<Long, String> effects;
  private final Function<Map<Long, String>, StateMachine.SnapshotReader> content;
  private StateMachine.SnapshotReader chunks;
  private boolean isListed;
  private boolean isRequested;

  /**
   * @param split splits bytes into chunks
   * @param content opens a snapshot with only these commands
   */
  ListedSnapshot(
      Map<Long, String> effects,
      Function<byte[], StateMachine.SnapshotReader> split,
      Function<Map<Long, String>, StateMachine.SnapshotReader> content) {
    this.effects = effects;
    this.content = content;
    ByteBuffer list = ByteBuffer.allocate(effects.size() * (Long.BYTES + Integer.BYTES));
    effects.forEach((index, id) -> list.putLong(index).putInt(id.hashCode()));
    chunks = split.apply(list.array());
  }

  /** No other chunk is empty. */
  static boolean endsList(byte[] chunk) {
    return chunk.length == 0;
  }

  /** Returns the listed indexes that {@code own} lacks, and adds the others to {@code kept}. */
  static BitSet missing(byte[] list, Map<Long, String> own, Map<Long, String> kept) {
    var missing = new BitSet();
    ByteBuffer listed = ByteBuffer.wrap(list);
    while (listed.hasRemaining()) {
      long index = listed.getLong();
      int checksum = listed.getInt();
      if (own.containsKey(index) && own.get(index).hashCode() == checksum) {
        kept.put(index, own.get(index));
      } else {
        missing.set(Math.toIntExact(index));
      }
    }
    return missing;
  }

  @Override
  public StateMachine.Position position() {
    return chunks.position();
  }

  @Override
  public Optional<byte[]> nextChunk(int maxBytes) {
    Optional<byte[]> chunk = chunks.nextChunk(maxBytes);
    if (chunk.isPresent() || isListed) {
      return chunk;
    }
    isListed = true;
    return Optional.of(new byte[0]);
  }

  @Override
  public boolean awaitsRequest() {
    return isListed && !isRequested;
  }

  @Override
  public void request(byte[] request) {
    BitSet missing = BitSet.valueOf(request);
    var wanted = new TreeMap<>(effects);
    wanted.keySet().removeIf(index -> !missing.get(Math.toIntExact(index)));
    chunks = content.apply(wanted);
    isRequested = true;
  }

  @Override
  public void close() {}
}
