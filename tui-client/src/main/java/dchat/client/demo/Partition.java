package dchat.client.demo;

import dchat.client.api.cluster.ClusterStatus;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * What the nodes have reported during one network partition, and its description. It states only
 * what those reports show. Thread-safe.
 */
final class Partition {
  private final List<String> minority;
  private final int size;
  private final Optional<ClusterStatus> before;
  private final Optional<String> oldLeader;
  private List<ClusterStatus> latest = List.of();
  private OptionalLong firstCommit = OptionalLong.empty();
  private Optional<Duration> steppedDown = Optional.empty();

  /**
   * @param size the number of nodes in the cluster
   * @param before the cluster's state just before the cut, if it had a leader
   */
  Partition(List<String> minority, int size, Optional<ClusterStatus> before) {
    this.minority = List.copyOf(minority);
    this.size = size;
    this.before = before;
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
    latest = List.copyOf(states);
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
    long uncommitted = uncommitted();
    return text
        + commits()
        + (uncommitted > 0 ? " " + oldLeader.get() + " holds " + entries(uncommitted) + "." : "");
  }

  /** Returns how many entries of the old leader's log it doesn't know to be committed. */
  synchronized long uncommitted() {
    return ofOldLeader().map(s -> s.lastLogIndex() - s.commitIndex()).orElse(0L);
  }

  /** Returns a sentence with a leading space, or nothing if the minority hasn't answered. */
  synchronized String commits() {
    OptionalLong now = minorityCommit();
    if (now.isEmpty()) {
      return "";
    }
    // An acknowledgement may have arrived just before the cut.
    return now.getAsLong() > firstCommit.getAsLong()
        ? " The minority's commit index rose from %d to %d."
            .formatted(firstCommit.getAsLong(), now.getAsLong())
        : " The minority committed nothing, because an entry needs %d of %d nodes."
            .formatted(size / 2 + 1, size);
  }

  static String entries(long count) {
    return count == 0
        ? "no entries"
        : String.format(Locale.ROOT, "%d uncommitted %s", count, count == 1 ? "entry" : "entries");
  }

  private String leads(ClusterStatus leader) {
    boolean isSame = before.filter(old -> old.term() == leader.term()).isPresent();
    return "%s %s in term %d."
        .formatted(leader.node(), isSame ? "still leads" : "leads", leader.term());
  }

  private Optional<ClusterStatus> leader() {
    return latest.stream()
        .filter(status -> status.isOfLeader() && !minority.contains(status.node()))
        .max(Comparator.comparingLong(ClusterStatus::term));
  }

  private Optional<ClusterStatus> ofOldLeader() {
    return ofMinority().filter(s -> oldLeader.filter(s.node()::equals).isPresent()).findFirst();
  }

  private OptionalLong minorityCommit() {
    return ofMinority().mapToLong(ClusterStatus::commitIndex).max();
  }

  private Stream<ClusterStatus> ofMinority() {
    return latest.stream().filter(status -> minority.contains(status.node()));
  }
}
