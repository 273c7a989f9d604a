package dchat.sim;

import dchat.chat.command.LogCommand;
import dchat.raft.StateMachine;
import dchat.raft.log.LogEntry;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * A list of commands. Each is added once, however often it is committed, and its result is the
 * index at which it took effect. The state is on a disk: it survives the node, but a power cut
 * removes what wasn't made durable.
 */
final class SimulatedStateMachine implements StateMachine {
  /** The damage that a database notices by itself. */
  static final String UNREADABLE = "damaged";

  private static final Position EMPTY = new Position(0, 0, 0);

  private final RandomGenerator random;

  /** The commands that took effect, by index. */
  private final TreeMap<Long, String> effects = new TreeMap<>();

  /** The index at which each command took effect, to recognise repetitions. */
  private final Map<String, Long> seen = new HashMap<>();

  /** The state's positions since the last durable one. */
  private final TreeMap<Long, Position> positions = new TreeMap<>(Map.of(0L, EMPTY));

  /** By table, what a disk has changed. Snapshots copy it. */
  private final TreeMap<String, String> damage = new TreeMap<>();

  private boolean wasEverDamaged;
  private boolean isBeingBackedUp;
  private boolean isUnverifiedCopy;
  private Optional<String> history = Optional.empty();
  private Optional<byte[]> label = Optional.empty();
  private double failShare;
  private Runnable afterBatch = () -> {};
  private int paddingBytes;
  private long receivedBytes;

  SimulatedStateMachine(RandomGenerator random) {
    this.random = random;
  }

  /** Returns a copy of the state, as a backup of the whole disk contains it. */
  SimulatedStateMachine copy() {
    SimulatedStateMachine copy = new SimulatedStateMachine(random);
    copy.effects.putAll(effects);
    copy.seen.putAll(seen);
    copy.positions.clear();
    copy.positions.putAll(positions);
    copy.damage.putAll(damage);
    copy.history = history;
    copy.label = label;
    copy.paddingBytes = paddingBytes;
    return copy;
  }

  void damage(String table, String mark) {
    damage.put(table, mark);
    wasEverDamaged = true;
  }

  Map<String, String> damage() {
    return damage;
  }

  boolean isCorrect() {
    return damage.isEmpty();
  }

  boolean wasEverDamaged() {
    return wasEverDamaged;
  }

  /** Returns the hashes by table, as a verification reports them. */
  Map<String, String> hashes() {
    Map<String, String> hashes = new TreeMap<>(damage);
    if (damage.containsValue(UNREADABLE)) {
      hashes.values().removeIf(mark -> !mark.equals(UNREADABLE));
    } else {
      hashes.merge("chat_event", Integer.toHexString(effects.hashCode()), String::concat);
    }
    return hashes;
  }

  boolean isUnverifiedCopy() {
    return isUnverifiedCopy;
  }

  void confirmCopy() {
    isUnverifiedCopy = false;
  }

  /** Sets the share of operations that fail, 0 to 1. */
  void setFailShare(double share) {
    failShare = share;
  }

  /** Makes snapshots larger by that many bytes, and their chunks as large as allowed. */
  void setPadding(int bytes) {
    paddingBytes = bytes;
  }

  /** Returns how many bytes of snapshots have arrived. */
  long receivedBytes() {
    return receivedBytes;
  }

  /** Returns the ids of the commands that took effect, by index. */
  TreeMap<Long, String> effects() {
    return effects;
  }

  /** Returns the index that would survive a power cut. */
  long durableIndex() {
    return positions.firstKey();
  }

  /** Loses some of what isn't durable. */
  void losePower() {
    long most = lastAppliedIndex() - durableIndex();
    long kept = durableIndex() + random.nextLong(most + 1);
    positions.tailMap(kept, false).clear();
    effects.tailMap(kept, false).clear();
    seen.values().removeIf(index -> index > kept);
    positions.headMap(kept, false).clear();
    if (kept == 0) {
      history = Optional.empty();
    }
  }

  /** The time of the first entry, as in a real chat. */
  @Override
  public Optional<String> historyId() {
    return history;
  }

  @Override
  public long lastAppliedIndex() {
    return positions.lastKey();
  }

  @Override
  public List<byte[]> apply(List<LogEntry> entries) {
    failSometimes();
    List<byte[]> results = new ArrayList<>();
    for (LogEntry entry : entries) {
      if (entry.index() == 1) {
        history = Optional.of(LogEntry.historyId(entry.timestampMillis()));
      }
      positions.put(
          entry.index(), new Position(entry.index(), entry.term(), entry.timestampMillis()));
      boolean isClients =
          entry.kind() == LogEntry.Kind.COMMAND
              && LogCommand.formatOf(entry.payload()) != LogCommand.VERIFIED_REPLICAS;
      results.add(isClients ? applyCommand(entry) : new byte[0]);
    }
    afterBatch.run();
    return results;
  }

  void afterEachBatch(Runnable action) {
    afterBatch = action;
  }

  private byte[] applyCommand(LogEntry entry) {
    String id = Command.id(entry.payload());
    long index = seen.computeIfAbsent(id, unseen -> entry.index());
    if (index == entry.index()) {
      effects.put(index, id);
    }
    return Long.toString(index).getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public long makeDurable() {
    failSometimes();
    positions.headMap(positions.lastKey(), false).clear();
    return durableIndex();
  }

  @Override
  public Optional<byte[]> installedLabel() {
    return label;
  }

  @Override
  public SnapshotReader openSnapshot() {
    return chunksOf(encode(effects));
  }

  void setBeingBackedUp(boolean now) {
    isBeingBackedUp = now;
  }

  @Override
  public boolean isBeingBackedUp() {
    return isBeingBackedUp;
  }

  /** Half of the snapshots let their receiver choose, like those of a chat with files. */
  @Override
  public Optional<SnapshotReader> openSnapshotForPeer() {
    if (random.nextBoolean()) {
      return Optional.of(openSnapshot());
    }
    SimulatedStateMachine frozen = copy();
    return Optional.of(
        new ListedSnapshot(
            frozen.effects, frozen::chunksOf, wanted -> frozen.chunksOf(frozen.encode(wanted))));
  }

  private SnapshotReader chunksOf(byte[] bytes) {
    return new ChunkReader(positions.lastEntry().getValue(), bytes);
  }

  @Override
  public SnapshotWriter receiveSnapshot() {
    return new Staging();
  }

  private void failSometimes() {
    if (failShare > 0 && random.nextDouble() < failShare) {
      throw new IllegalStateException("no space for the state");
    }
  }

  private byte[] encode(Map<Long, String> content) {
    Position position = positions.lastEntry().getValue();
    StringBuilder text = new StringBuilder();
    text.append(position.index()).append(' ').append(position.term());
    text.append(' ').append(position.timestampMillis());
    text.append(' ').append(history.orElseThrow());
    damage.forEach(
        (table, mark) -> text.append(" " + table + " " + mark.replace(UNREADABLE, "torn")));
    text.append('\n');
    content.forEach((index, id) -> text.append(index + " " + id + "\n"));
    text.repeat('\n', paddingBytes);
    return text.toString().getBytes(StandardCharsets.UTF_8);
  }

  private void decode(byte[] bytes, Map<Long, String> kept) {
    String[] lines = new String(bytes, StandardCharsets.UTF_8).stripTrailing().split("\n");
    String[] head = lines[0].split(" ");
    Position position =
        new Position(Long.parseLong(head[0]), Long.parseLong(head[1]), Long.parseLong(head[2]));
    history = Optional.of(head[3]);
    isUnverifiedCopy = true;
    damage.clear();
    for (int i = 4; i < head.length; i += 2) {
      damage(head[i], head[i + 1]);
    }
    positions.clear();
    positions.put(position.index(), position);
    effects.clear();
    seen.clear();
    effects.putAll(kept);
    for (String line : List.of(lines).subList(1, lines.length)) {
      int gap = line.indexOf(' ');
      effects.put(Long.parseLong(line.substring(0, gap)), line.substring(gap + 1));
    }
    effects.forEach((index, id) -> seen.put(id, index));
  }

  /** Reads a snapshot in chunks of random sizes, so that each snapshot has several. */
  private final class ChunkReader implements SnapshotReader {
    private final Position position;
    private final byte[] bytes;
    private int read;

    private ChunkReader(Position position, byte[] bytes) {
      this.position = position;
      this.bytes = bytes;
    }

    @Override
    public Position position() {
      return position;
    }

    @Override
    public Optional<byte[]> nextChunk(int maxBytes) {
      if (read == bytes.length) {
        return Optional.empty();
      }
      int part = paddingBytes > 0 ? maxBytes : 1 + random.nextInt(Math.max(1, bytes.length / 3));
      int end = Math.min(bytes.length, read + Math.min(maxBytes, part));
      byte[] chunk = Arrays.copyOfRange(bytes, read, end);
      read = end;
      return Optional.of(chunk);
    }

    @Override
    public void close() {}
  }

  private final class Staging implements SnapshotWriter {
    private final ByteArrayOutputStream received = new ByteArrayOutputStream();
    private final Map<Long, String> kept = new TreeMap<>();
    private BitSet missing = new BitSet();
    private Optional<byte[]> request = Optional.empty();

    @Override
    public void write(byte[] chunk) {
      failSometimes();
      receivedBytes += chunk.length;
      if (ListedSnapshot.endsList(chunk)) {
        missing = ListedSnapshot.missing(received.toByteArray(), effects, kept);
        request = Optional.of(missing.toByteArray());
        received.reset();
      } else {
        request = Optional.empty();
        received.writeBytes(chunk);
      }
    }

    @Override
    public Optional<byte[]> request() {
      return request;
    }

    @Override
    public void install(byte[] newLabel) {
      failSometimes();
      String text = received.toString(StandardCharsets.UTF_8);
      if (!missing.stream().allMatch(index -> text.contains("\n" + index + " "))) {
        throw new IllegalStateException("the snapshot lacks a command");
      }
      decode(received.toByteArray(), kept);
      label = Optional.of(newLabel);
    }

    @Override
    public void close() {}
  }
}
