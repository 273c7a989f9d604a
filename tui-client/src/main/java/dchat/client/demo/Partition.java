package dchat.client.demo;

import dchat.client.api.common.ClusterStatus;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * What the nodes have reported during one network partition, and its description. It states only
 * what those reports show. Thread-safe.
 */
final class Partition {
  private final List<String> named;
  private final List<String> minority;
  private final int size;
  private final Optional<ClusterStatus> before;
  private final Optional<String> oldLeader;

  /** Each node's latest answer. On a busy machine, a node misses some polls. */
  private final Map<String, ClusterStatus> latest = new HashMap<>();

  private OptionalLong firstCommit = OptionalLong.empty();
  private Optional<Duration> steppedDown = Optional.empty();
  private String whileCut = "";
  private long held;
  private long commitAtHealing;

  /**
   * @param named the nodes on either side of the cut
   * @param before the cluster's state just before the cut, if it had a leader
   */
  Partition(List<String> named, List<String> all, Optional<ClusterStatus> before) {
    this.named = named;
    this.before = before;
    size = all.size();
    minority = all.stream().filter(id -> named.contains(id) == named.size() <= size / 2).toList();
    oldLeader = before.flatMap(ClusterStatus::leader).filter(minority::contains);
  }

  List<String> minority() {
    return minority;
  }

  /** Returns the node that led before the cut, if it is in the minority. */
  Optional<String> oldLeader() {
    return oldLeader;
  }

  /** Records the states of the nodes that answered, that long after the cut. */
  synchronized void observe(List<ClusterStatus> states, Duration sinceCut) {
    states.forEach(state -> latest.put(state.node(), state));
    if (firstCommit.isEmpty()) {
      firstCommit = minorityCommit();
    }
    if (steppedDown.isEmpty() && ofOldLeader().filter(s -> !s.isOfLeader()).isPresent()) {
      steppedDown = Optional.of(sinceCut);
    }
  }

  /**
   * Returns whether no further change of leader is to be expected.
   *
   * @param canElect whether enough nodes run on the other side
   */
  synchronized boolean isSettled(boolean canElect) {
    return (oldLeader.isEmpty() || steppedDown.isPresent()) && (!canElect || leader().isPresent());
  }

  synchronized String describe() {
    String text = Words.list(minority) + (minority.size() == 1 ? " was" : " were") + " cut off";
    if (steppedDown.isPresent()) {
      text += minority.size() == 1 ? " and" : ", and " + oldLeader.orElseThrow();
      text += " stepped down after " + Words.seconds(steppedDown.get());
    }
    text += ". " + leader().map(this::leads).orElse("No leader answered on the other side.");
    text += commits();
    text +=
        uncommitted() > 0 ? " %s holds %s.".formatted(oldLeader.get(), entries(uncommitted())) : "";
    return named.size() == minority.size()
        ? text
        : text + " You named the majority, so the other side counts as cut off.";
  }

  synchronized void onHealing() {
    whileCut = commits();
    held = uncommitted();
    commitAtHealing =
        latest.values().stream().mapToLong(ClusterStatus::commitIndex).max().orElse(0);
  }

  /** Returns whether these answers show a majority with a leader, and the minority caught up. */
  synchronized boolean hasRejoined(List<ClusterStatus> states, List<String> alive) {
    long term = states.stream().mapToLong(ClusterStatus::term).max().orElse(0);
    List<String> rejoined =
        states.stream()
            .filter(s -> s.term() == term)
            .filter(s -> s.leader().isPresent() && s.appliedIndex() >= commitAtHealing)
            .map(ClusterStatus::node)
            .toList();
    return rejoined.size() > size / 2
        && minority.stream().filter(alive::contains).allMatch(rejoined::contains);
  }

  /** Describes the healing, and the old leader if it has rejoined and {@code dropped} is known. */
  synchronized String describeHealing(Optional<Long> dropped) {
    String text = "The network is healed." + whileCut;
    if (dropped.isEmpty() || ofOldLeader().isEmpty()) {
      return text;
    }
    ClusterStatus old = ofOldLeader().get();
    long kept = held - dropped.get();
    String keeps = kept > 0 ? ", kept " + kept + " that the majority had," : "";
    return old.isOfLeader()
        ? text + " " + leads(old)
        : "%s %s, the old leader, dropped %s%s and caught up."
            .formatted(text, old.node(), entries(dropped.get()), keeps);
  }

  /** Returns how many entries of the old leader's log it doesn't know to be committed. */
  private long uncommitted() {
    return ofOldLeader().map(s -> s.lastLogIndex() - s.commitIndex()).orElse(0L);
  }

  /** Returns a sentence with a leading space, or nothing if the minority hasn't answered. */
  private String commits() {
    OptionalLong now = minorityCommit();
    if (now.isEmpty()) {
      return "";
    }
    return now.getAsLong() > firstCommit.getAsLong()
        ? " The minority's commit index rose from %d to %d."
                .formatted(firstCommit.getAsLong(), now.getAsLong())
            + " It can still rise for entries that a majority stored just before the cut."
        : " The minority committed nothing, because an entry needs %d of %d nodes."
            .formatted(size / 2 + 1, size);
  }

  private static String entries(long count) {
    return count == 0 ? "no entries" : count + " uncommitted " + (count == 1 ? "entry" : "entries");
  }

  private String leads(ClusterStatus leader) {
    boolean isSame = before.filter(old -> old.term() == leader.term()).isPresent();
    return "%s %s in term %d."
        .formatted(leader.node(), isSame ? "still leads" : "leads", leader.term());
  }

  private Optional<ClusterStatus> leader() {
    return latest.values().stream()
        .filter(status -> status.isOfLeader() && !minority.contains(status.node()))
        .max(Comparator.comparingLong(ClusterStatus::term));
  }

  private Optional<ClusterStatus> ofOldLeader() {
    return oldLeader.map(latest::get);
  }

  private OptionalLong minorityCommit() {
    return ofMinority().mapToLong(ClusterStatus::commitIndex).max();
  }

  private Stream<ClusterStatus> ofMinority() {
    return latest.values().stream().filter(status -> minority.contains(status.node()));
  }
}
