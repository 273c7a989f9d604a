package dchat.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.raft.RaftActor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks that each node shows the writes that it has acknowledged, while disks and tables are slow
 * and nodes are cut off. The clients take the steps of {@code Consensus}, which runs on real time:
 * they forward a command, and then wait until their node has applied its entry.
 */
@Tag("simulation")
@Tag("gate")
class OwnWritesSimulationTest {
  private static final long DEFAULT_RUNS = 20;

  @Test
  void a_node_shows_each_write_that_it_has_acknowledged() {
    var withheld = new AtomicInteger();
    new Seeds(OwnWritesSimulationTest.class)
        .forEach(
            DEFAULT_RUNS,
            (world, seed, trace) -> {
              try (Sites sites = new Sites(world, seed, Line.of(1, 1000))) {
                withheld.addAndGet(new Run(sites).run());
              }
            });
    assertThat(withheld)
        .as("committed writes that their node didn't show in time")
        .hasPositiveValue();
  }

  private static final class Run {
    private static final int FAULTS = 6;
    private static final Duration TIMEOUT = Duration.ofSeconds(6);

    private final Sites sites;
    private final Simulation simulation;
    private final RandomGenerator random;
    private final Requests requests;
    private final Map<SimulatedNode, List<String>> acknowledged = new HashMap<>();
    private int sent;
    private int withheld;

    Run(Sites sites) {
      this.sites = sites;
      this.simulation = sites.cluster().simulation();
      this.random = simulation.random("own writes");
      this.requests = new Requests(simulation);
    }

    /** Returns how many committed writes weren't acknowledged, because their node lagged. */
    int run() {
      sites.settle();
      List<SimulatedNode> nodes = sites.cluster().nodes();
      for (SimulatedNode node : nodes) {
        acknowledged.put(node, new ArrayList<>());
        writeNext(node);
      }
      for (int i = 0; i < FAULTS; i++) {
        inject(nodes.get(random.nextInt(nodes.size())));
        nodes.forEach(this::requireOwnWrites);
      }
      sites.await(
          "each node acknowledges a write",
          () -> acknowledged.values().stream().noneMatch(List::isEmpty));
      return withheld;
    }

    private void inject(SimulatedNode node) {
      Duration lasts = Duration.ofMillis(random.nextLong(1_000, 12_000));
      long end = simulation.nowNanos() + lasts.toNanos();
      long slowNanos = Duration.ofMillis(random.nextLong(100, 8_000)).toNanos();
      if (random.nextBoolean()) {
        setWriteTime(node, slowNanos);
      } else {
        node.slowTables(slowNanos, () -> simulation.nowNanos() < end);
      }
      sites.runFor(lasts);
      if (random.nextBoolean()) {
        cutOff(node);
        sites.runFor(TIMEOUT);
        requireOwnWrites(node);
        sites.cluster().network().healAll();
      }
      setWriteTime(node, Duration.ofMillis(2).toNanos());
    }

    private static void setWriteTime(SimulatedNode node, long nanos) {
      node.disk().setSpeed(new Disk.Speed(nanos / 2, nanos, 0, 0, 0));
    }

    private void cutOff(SimulatedNode node) {
      for (String other : sites.cluster().names()) {
        sites.cluster().network().cut(node.id().value(), other);
        sites.cluster().network().cut(other, node.id().value());
      }
    }

    private void writeNext(SimulatedNode node) {
      later(() -> write(node, "w-" + ++sent));
    }

    private void write(SimulatedNode node, String id) {
      requests.<RaftActor.Command, RaftActor.ProposeReply>ask(
          node.raft().orElseThrow(),
          replyTo -> new RaftActor.Propose(Command.encode(id, 10), true, replyTo),
          TIMEOUT,
          reply -> {
            if (reply.orElse(null) instanceof RaftActor.Committed committed) {
              simulation.after(1, () -> awaitApplied(node, id, committed.index()));
            } else {
              later(() -> write(node, id));
            }
          });
    }

    private void awaitApplied(SimulatedNode node, String id, long index) {
      requests.<RaftActor.Command, RaftActor.ReadReply>ask(
          node.raft().orElseThrow(),
          replyTo -> new RaftActor.AwaitApplied(index, replyTo),
          TIMEOUT,
          reply -> {
            if (reply.orElse(null) instanceof RaftActor.ReadReady) {
              acknowledged.get(node).add(id);
              requireOwnWrites(node);
            } else {
              withheld++;
            }
            writeNext(node);
          });
    }

    private void later(Runnable action) {
      simulation.after(random.nextLong(Duration.ofSeconds(1).toNanos()), action);
    }

    private void requireOwnWrites(SimulatedNode node) {
      List<String> missing = new ArrayList<>(acknowledged.get(node));
      missing.removeAll(node.state().effects().values());
      if (!missing.isEmpty()) {
        simulation.fail(new Violation(node.id() + " doesn't show its own writes " + missing));
      }
    }
  }
}
