package dchat.sim;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * A simulated network, which may deliver messages late, twice, out of order or not at all. A link
 * may also have a slow {@link Line}, whose delays come on top.
 *
 * @param <M> the type of message
 */
final class Network<M> {

  /**
   * How the network treats messages.
   *
   * @param minNanos the shortest delay
   * @param maxNanos the longest ordinary delay
   * @param dropShare of messages that never arrive, 0 to 1
   * @param duplicateShare of messages that arrive twice
   * @param straggleShare of messages that take up to {@code maxStraggleNanos} instead
   * @param inOrder whether a link keeps the order, as a TCP connection does
   */
  record Conditions(
      long minNanos,
      long maxNanos,
      double dropShare,
      double duplicateShare,
      double straggleShare,
      long maxStraggleNanos,
      boolean inOrder) {

    /** Delays of at most half a millisecond. Nothing is lost or reordered. */
    static Conditions good() {
      return new Conditions(50_000, 500_000, 0, 0, 0, 0, true);
    }

    /** Slow, but nothing is lost. */
    static Conditions slow(long maxNanos, boolean inOrder) {
      return new Conditions(50_000, maxNanos, 0, 0, 0, 0, inOrder);
    }
  }

  private record Link(String from, String to) {}

  /** The messages on a slow line. The queue has no limit. */
  private static final class Traffic {
    private Line line;
    private long busyUntilNanos;
    private long lastArrivalNanos;
    private long bytes;
  }

  private final Simulation simulation;
  private final RandomGenerator random;
  private final UnaryOperator<M> wire;
  private final Function<M, String> text;
  private final ToIntFunction<M> size;
  private final Map<Link, Traffic> lines = new HashMap<>();
  private final Map<String, Consumer<M>> inboxes = new HashMap<>();
  private final Map<Link, Long> lastArrivals = new HashMap<>();
  private final Set<Link> cut = new HashSet<>();
  private Conditions conditions = Conditions.good();
  private Duration longestRoundTrip = Duration.ZERO;
  private long delivered;
  private long lost;

  /** Creates a network whose messages need no bandwidth. */
  Network(Simulation simulation, UnaryOperator<M> wire, Function<M, String> text) {
    this(simulation, wire, text, message -> 0);
  }

  /**
   * @param wire transforms each message on its way, for example by a serializer and back
   * @param text formats messages for the trace
   * @param size returns the bytes of a message
   */
  Network(
      Simulation simulation,
      UnaryOperator<M> wire,
      Function<M, String> text,
      ToIntFunction<M> size) {
    this.size = size;
    this.simulation = simulation;
    this.random = simulation.varyingRandom("network");
    this.wire = wire;
    this.text = text;
  }

  void setConditions(Conditions conditions) {
    this.conditions = conditions;
    simulation.trace().line(() -> "network " + conditions);
  }

  Conditions conditions() {
    return conditions;
  }

  /** Sets the line of one direction. Messages under way keep their time of arrival. */
  void setLine(String from, String to, Line line) {
    lines.computeIfAbsent(new Link(from, to), link -> new Traffic()).line = line;
    longestRoundTrip =
        lines.values().stream().map(t -> t.line.roundTrip()).max(Duration::compareTo).orElseThrow();
    simulation.trace().line(() -> "line " + from + " -> " + to + " " + line);
  }

  /** Returns when everything that is on the slow lines now will have arrived. */
  long lastArrivalNanos() {
    return lines.values().stream().mapToLong(traffic -> traffic.lastArrivalNanos).max().orElse(0);
  }

  Duration longestRoundTrip() {
    return longestRoundTrip;
  }

  /** Returns how many bytes were sent on a slow line. */
  long sentBytes(String from, String to) {
    return lines.get(new Link(from, to)).bytes;
  }

  /** Delivers messages for {@code node} to {@code inbox} from now on. */
  void attach(String node, Consumer<M> inbox) {
    inboxes.put(node, inbox);
  }

  /** Drops messages that arrive at {@code node} from now on. */
  void detach(String node) {
    inboxes.remove(node);
  }

  /** Cuts one direction. Messages under way are lost. */
  void cut(String from, String to) {
    cut.add(new Link(from, to));
    simulation.trace().line(() -> "cut " + from + " -> " + to);
  }

  void heal(String from, String to) {
    cut.remove(new Link(from, to));
    simulation.trace().line(() -> "heal " + from + " -> " + to);
  }

  void healAll() {
    cut.clear();
    simulation.trace().line(() -> "heal all links");
  }

  long delivered() {
    return delivered;
  }

  long lost() {
    return lost;
  }

  void send(String from, String to, M message) {
    M carried = wire.apply(message);
    if (cut.contains(new Link(from, to)) || random.nextDouble() < conditions.dropShare()) {
      lose(from, to, carried);
      return;
    }
    simulation.trace().line(() -> from + " -> " + to + " " + text.apply(carried));
    deliverLater(from, to, carried);
    if (random.nextDouble() < conditions.duplicateShare()) {
      deliverLater(from, to, wire.apply(message));
    }
  }

  private void deliverLater(String from, String to, M message) {
    Link link = new Link(from, to);
    long arrival = crossLine(link, message) + drawDelay();
    if (conditions.inOrder()) {
      arrival = Math.max(arrival, lastArrivals.getOrDefault(link, 0L) + 1);
      lastArrivals.put(link, arrival);
    }
    simulation.after(arrival - simulation.nowNanos(), () -> arrive(link, message));
  }

  /** Returns when the message reaches the end of the link's line; at once if it has none. */
  private long crossLine(Link link, M message) {
    Traffic traffic = lines.get(link);
    if (traffic == null) {
      return simulation.nowNanos();
    }
    int bytes = size.applyAsInt(message);
    traffic.bytes += bytes;
    traffic.busyUntilNanos =
        Math.max(traffic.busyUntilNanos, simulation.nowNanos())
            + traffic.line.transmissionNanos(bytes);
    long arrival = traffic.busyUntilNanos + traffic.line.drawTravelNanos(bytes, random);
    traffic.lastArrivalNanos = Math.max(traffic.lastArrivalNanos, arrival);
    return traffic.lastArrivalNanos;
  }

  private long drawDelay() {
    boolean straggles =
        conditions.straggleShare() > 0 && random.nextDouble() < conditions.straggleShare();
    long most = straggles ? conditions.maxStraggleNanos() : conditions.maxNanos();
    return conditions.minNanos() + random.nextLong(Math.max(1, most - conditions.minNanos()));
  }

  private void arrive(Link link, M message) {
    Consumer<M> inbox = inboxes.get(link.to());
    if (inbox == null || cut.contains(link)) {
      lose(link.from(), link.to(), message);
    } else {
      delivered++;
      simulation.trace().line(() -> link.to() + " <- " + link.from() + " " + text.apply(message));
      inbox.accept(message);
    }
  }

  private void lose(String from, String to, M message) {
    lost++;
    simulation.trace().line(() -> from + " -x " + to + " " + text.apply(message));
  }
}
