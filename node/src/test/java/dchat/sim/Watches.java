package dchat.sim;

import dchat.raft.cluster.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Notifies the watchers of a node that its process has ended: usually soon, sometimes late or
 * never, and sometimes although the process is still running.
 */
final class Watches {
  private static final long SOON_NANOS = 5_000_000;
  private static final long LATE_NANOS = 5_000_000_000L;

  private static final class Watch {
    private final NodeId watched;
    private final Runnable onEnded;
    private boolean over;

    private Watch(NodeId watched, Runnable onEnded) {
      this.watched = watched;
      this.onEnded = onEnded;
    }

    private void notifyWatcher() {
      if (!over) {
        over = true;
        onEnded.run();
      }
    }
  }

  private final Simulation simulation;
  private final RandomGenerator random;
  private final boolean hasFalseAlarms;
  private final List<Watch> watches = new ArrayList<>();

  Watches(Simulation simulation, boolean hasFalseAlarms) {
    this.hasFalseAlarms = hasFalseAlarms;
    this.simulation = simulation;
    this.random = simulation.random("watches");
  }

  /** Returns an action that ends the watch. */
  Runnable begin(NodeId watched, Runnable onEnded) {
    Watch watch = new Watch(watched, onEnded);
    watches.add(watch);
    if (hasFalseAlarms && random.nextInt(8) == 0) {
      simulation.after(random.nextLong(LATE_NANOS), watch::notifyWatcher);
    }
    return () -> {
      watch.over = true;
      watches.remove(watch);
    };
  }

  void ended(NodeId node) {
    for (Watch watch : List.copyOf(watches)) {
      if (watch.watched.equals(node) && random.nextInt(8) > 0) {
        long most = random.nextInt(8) == 0 ? LATE_NANOS : SOON_NANOS;
        simulation.after(random.nextLong(most), watch::notifyWatcher);
      }
    }
  }
}
