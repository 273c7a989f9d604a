package dchat.sim;

import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Puts the nodes of a run behind slow lines. Unlike faults, these stay until the end, so the
 * cluster has to recover on them.
 */
final class SlowLines {
  /** The cluster has to work up to this round trip. While faults last, lines may be slower. */
  private static final int MAX_ROUND_TRIP_MILLIS = 800;

  private static final int MAX_PAUSE_MILLIS = 6_000;

  /** Where the nodes are. */
  private enum Layout {
    EQUAL,
    /** One node is far from the others, which are near each other. */
    ONE_FAR,
    /** Every direction between two nodes has its own line. */
    UNEQUAL
  }

  private final Simulation simulation;
  private final Network<?> network;
  private final List<String> nodes;
  private final RandomGenerator random;
  private boolean hasChanged;
  private boolean over;

  SlowLines(SimulatedCluster cluster) {
    this.simulation = cluster.simulation();
    this.network = cluster.network();
    this.nodes = cluster.names();
    this.random = simulation.random("lines");
  }

  /** In half of the runs, the lines change again and again. */
  void start() {
    lay(false);
    if (random.nextBoolean()) {
      changeLater();
    }
  }

  /** Leaves lines on which the cluster has to work. */
  void end() {
    over = true;
    if (hasChanged) {
      lay(false);
    }
  }

  private void changeLater() {
    simulation.after(
        Duration.ofMillis(random.nextInt(MAX_PAUSE_MILLIS)).toNanos(),
        () -> {
          if (!over) {
            hasChanged = true;
            lay(random.nextBoolean());
            changeLater();
          }
        });
  }

  private void lay(boolean harsh) {
    Layout layout = Layout.values()[random.nextInt(Layout.values().length)];
    Line common = draw(harsh);
    String far = nodes.get(random.nextInt(Math.min(3, nodes.size())));
    for (String from : nodes) {
      for (String to : nodes) {
        if (!from.equals(to)) {
          network.setLine(
              from,
              to,
              switch (layout) {
                case EQUAL -> common;
                case ONE_FAR -> from.equals(far) || to.equals(far) ? common : Line.of(1, 1_000);
                case UNEQUAL -> draw(harsh);
              });
        }
      }
    }
  }

  /**
   * Commands are small here, so the bandwidth has to be low for a queue to form.
   *
   * @param harsh whether the line may be too bad for any progress
   */
  private Line draw(boolean harsh) {
    int longest = harsh ? 2 * MAX_ROUND_TRIP_MILLIS : MAX_ROUND_TRIP_MILLIS;
    Duration roundTrip = Duration.ofMillis(2 + random.nextInt(longest >> random.nextInt(4)));
    return new Line(
        roundTrip,
        (harsh ? 64_000L : 1_000_000L) << random.nextInt(7),
        random.nextBoolean() ? roundTrip.dividedBy(harsh ? 1 : 8) : Duration.ZERO,
        random.nextBoolean() ? random.nextDouble(harsh ? 0.1 : 0.02) : 0);
  }
}
