package dchat.chat.file;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps track of the parts that are damaged on this node, and reports them. Thread-safe. */
final class DamagedParts {
  private static final Logger LOG = LoggerFactory.getLogger(DamagedParts.class);
  private static final int MAX_WARNINGS = 10;

  /** Why a part is still damaged. */
  enum State {
    FOUND("The node is fetching a good copy from another node."),
    NO_COPY(
        "No other node has supplied a good copy, so it can't be downloaded here, and backups lack"
            + " the damaged parts. Start all nodes. If that doesn't help, delete its message and"
            + " send the file again."),
    NOT_STORED(
        "Downloads and backups use another node's copy, but this node can't store it. Check its"
            + " disk and its log.");

    private final String advice;

    State(String advice) {
      this.advice = advice;
    }
  }

  private record Entry(String fileId, State state) {
    String warning() {
      return "File %s is damaged. %s".formatted(fileId, state.advice);
    }
  }

  private final NavigableMap<PartKey, Entry> parts = new TreeMap<>();
  private long found;
  private long repaired;

  /** Returns whether the damage is new. */
  synchronized boolean add(PartKey key, String fileId) {
    if (parts.putIfAbsent(key, new Entry(fileId, State.FOUND)) != null) {
      return false;
    }
    found++;
    LOG.warn("part {} of file {} is damaged on this node", key.number(), fileId);
    return true;
  }

  /** Logs only changes, because a repair is attempted again and again. */
  synchronized void notRepaired(PartKey key, State state, String reason) {
    Entry before = parts.get(key);
    if (before != null && before.state() != state) {
      parts.put(key, new Entry(before.fileId(), state));
      LOG.error(
          "part {} of file {} can't be repaired: {}. {}",
          key.number(),
          before.fileId(),
          reason,
          state.advice);
    }
  }

  synchronized void repaired(PartKey key) {
    Entry entry = parts.remove(key);
    if (entry != null) {
      repaired++;
      LOG.info("part {} of file {} is repaired from another node", key.number(), entry.fileId());
    }
  }

  /** Forgets a part that was erased, or replaced by a snapshot. */
  synchronized void remove(PartKey key) {
    parts.remove(key);
  }

  /** Returns the next damaged part in a cycle through all of them. */
  synchronized Optional<PartKey> nextAfter(PartKey key) {
    return Optional.ofNullable(parts.higherKey(key))
        .or(() -> Optional.ofNullable(parts.higherKey(PartKey.BEFORE_ALL)));
  }

  synchronized int size() {
    return parts.size();
  }

  synchronized List<PartKey> of(long file) {
    return List.copyOf(
        parts.subMap(new PartKey(file, 0), new PartKey(file, Long.MAX_VALUE)).keySet());
  }

  synchronized FileHealth health(long checked) {
    List<String> all =
        parts.values().stream().distinct().limit(MAX_WARNINGS + 1).map(Entry::warning).toList();
    List<String> warnings = new ArrayList<>(all.subList(0, Math.min(all.size(), MAX_WARNINGS)));
    if (all.size() > MAX_WARNINGS) {
      warnings.add("More files are damaged. The node's log names them.");
    }
    return new FileHealth(checked, found, repaired, parts.size(), List.copyOf(warnings));
  }
}
