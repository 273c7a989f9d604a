package dchat.sim;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.InternalActorRef;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Adapter;

/**
 * One run: a seed, a virtual clock that starts at zero, and actors that take their steps one at a
 * time, in an order drawn from the seed. The same seed always gives the same run.
 */
final class Simulation implements AutoCloseable {
  private static final Duration MAX_SHUTDOWN_TIME = Duration.ofMinutes(5);

  private final long seed;
  private final SimulatedSystem world;
  private final EventLoop loop;
  private final Trace trace;
  private final SplittableSeed seeds;
  private final RandomGenerator picks;
  private final LogCapture log;
  private final Set<String> halted = new TreeSet<>();
  private final Deque<ActorRef<?>> actors = new ArrayDeque<>();
  private Optional<Violation> failure = Optional.empty();
  private boolean closing;

  private Simulation(SimulatedSystem world, long seed, Trace trace) {
    this.world = world;
    this.loop = world.loop();
    this.seed = seed;
    this.trace = trace;
    this.seeds = new SplittableSeed(seed);
    this.picks = seeds.forCourse("picks");
    this.log = LogCapture.of(this);
  }

  /** Begins a run. No other run may be under way in this world. */
  static Simulation begin(SimulatedSystem world, long seed, Trace trace) {
    Simulation simulation = new Simulation(world, seed, trace);
    RandomGenerator habits = simulation.random("habits");
    EventLoop.Order[] orders = EventLoop.Order.values();
    EventLoop.Order order = orders[habits.nextInt(orders.length)];
    long maxStepNanos = 1_000L << habits.nextInt(6);
    world.loop().begin(order, maxStepNanos);
    trace.useClock(world.loop()::nowNanos);
    trace.line(() -> "seed " + seed + ", " + order + ", steps up to " + maxStepNanos + " ns");
    return simulation;
  }

  SimulatedSystem world() {
    return world;
  }

  long seed() {
    return seed;
  }

  Trace trace() {
    return trace;
  }

  /**
   * Returns a separate source of random numbers for each purpose, so that using one more often
   * doesn't change the others. Renaming a purpose changes the course of every seed.
   */
  RandomGenerator random(String purpose) {
    return seeds.forPurpose(purpose);
  }

  /** The same for numbers that differ between the variations of a seed. */
  RandomGenerator varyingRandom(String purpose) {
    return seeds.forCourse(purpose);
  }

  /**
   * Returns the virtual nanoseconds since the run began. They are monotonic, like {@link
   * System#nanoTime}.
   */
  long nowNanos() {
    return loop.nowNanos();
  }

  long steps() {
    return loop.steps();
  }

  /**
   * Returns a fingerprint of the run so far. Equal runs have equal fingerprints, with or without a
   * trace.
   */
  long digest() {
    return loop.digest();
  }

  /**
   * Runs {@code action} after a virtual delay, between the steps of actors, unless the run has
   * ended.
   */
  void after(long delayNanos, Runnable action) {
    startTimer(delayNanos, action);
  }

  /** The same, for an action that may be cancelled. */
  EventLoop.Timer startTimer(long delayNanos, Runnable action) {
    return loop.schedule(
        delayNanos,
        () -> {
          if (!closing) {
            action.run();
          }
        });
  }

  /**
   * Starts an actor.
   *
   * @param name the node it belongs to, optionally followed by a dot and more
   */
  <T> ActorRef<T> spawn(Behavior<T> behavior, String name) {
    ActorRef<T> ref = Adapter.spawn(world.pekko(), behavior, name);
    actors.push(ref);
    return ref;
  }

  /**
   * Ends an actor and its children. None of them handles another message. The name is free again
   * after the steps that this takes.
   */
  void stop(ActorRef<?> actor) {
    actors.remove(actor);
    // ActorSystem.stop would ask the guardian, and the actor would continue until the guardian
    // runs.
    ((InternalActorRef) Adapter.toClassic(actor)).stop();
  }

  /** Stops a node as SIGSTOP does. Its timers and messages wait. */
  void halt(String node) {
    halted.add(node);
    loop.halt(loop.lane(node));
  }

  void resume(String node) {
    halted.remove(node);
    loop.resume(loop.lane(node));
  }

  /**
   * Ends the run after the current step. Used where an exception wouldn't arrive here, because an
   * actor's supervision catches it.
   */
  void fail(Violation violation) {
    if (failure.isEmpty() && !closing) {
      trace.line(() -> "VIOLATION " + violation.getMessage());
      trace.end();
      failure = Optional.of(violation);
    }
  }

  /**
   * Takes steps until the condition holds, which is checked after each. Returns whether it does.
   *
   * @throws Violation if a rule was violated
   */
  boolean runUntil(BooleanSupplier condition, Duration atMost) {
    long deadline = loop.nowNanos() + atMost.toNanos();
    while (!condition.getAsBoolean()) {
      if (loop.nowNanos() >= deadline || !loop.step(picks, deadline)) {
        return condition.getAsBoolean();
      }
      if (failure.isPresent()) {
        throw failure.get();
      }
    }
    return true;
  }

  /** Takes steps for a virtual time. */
  void runFor(Duration time) {
    runUntil(() -> false, time);
  }

  /**
   * Stops all actors, newest first, and waits until nothing is left, so that the next run finds an
   * empty world.
   *
   * @throws IllegalStateException if something continues, such as a timer that is never cancelled
   */
  @Override
  public void close() {
    failure = Optional.empty();
    closing = true;
    List.copyOf(halted).forEach(this::resume);
    while (!actors.isEmpty()) {
      stop(actors.peek());
    }
    boolean idle = runUntil(loop::isIdle, MAX_SHUTDOWN_TIME);
    log.close();
    if (!idle) {
      throw new IllegalStateException("stopped actors left something running: " + loop);
    }
  }
}
