package dchat.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
@Tag("simulation")
class NetworkTest {
  private static final SimulatedSystem WORLD = SimulatedSystem.start();
  private static final int COUNT = 1_000;
  private static final int BYTES = 1_000;

  private final Simulation simulation = Simulation.begin(WORLD, 1, Trace.off());
  private final Network<Integer> network =
      new Network<>(simulation, UnaryOperator.identity(), Object::toString, message -> BYTES);
  private final List<Integer> arrived = new ArrayList<>();

  @AfterEach
  void closeSimulation() {
    simulation.close();
  }

  @AfterAll
  static void end() {
    WORLD.close();
  }

  private void sendAll(Network.Conditions conditions) {
    network.setConditions(conditions);
    network.attach("b", arrived::add);
    IntStream.range(0, COUNT).forEach(n -> network.send("a", "b", n));
    simulation.runFor(Duration.ofSeconds(10));
  }

  private static List<Integer> all() {
    return IntStream.range(0, COUNT).boxed().toList();
  }

  @Test
  void good_conditions_keep_everything_in_order() {
    sendAll(Network.Conditions.good());
    assertThat(arrived).containsExactlyElementsOf(all());
  }

  @Test
  void an_unordered_link_reorders_messages() {
    sendAll(new Network.Conditions(0, 1_000_000, 0, 0, 0, 0, false));
    assertThat(arrived).containsExactlyInAnyOrderElementsOf(all()).isNotEqualTo(all());
  }

  @Test
  void some_messages_are_lost_and_some_arrive_twice() {
    sendAll(new Network.Conditions(0, 1_000_000, 0.3, 0.3, 0, 0, false));
    long distinct = arrived.stream().distinct().count();
    assertThat(distinct).isBetween(COUNT * 6 / 10L, COUNT * 8 / 10L);
    assertThat((long) arrived.size()).isGreaterThan(distinct);
  }

  @Test
  void stragglers_arrive_long_after_the_others() {
    network.setConditions(new Network.Conditions(0, 1_000_000, 0, 0, 0.1, 5_000_000_000L, false));
    network.attach("b", arrived::add);
    all().forEach(n -> network.send("a", "b", n));
    simulation.runFor(Duration.ofMillis(2));
    assertThat(arrived.size()).isLessThan(COUNT);
    simulation.runFor(Duration.ofSeconds(5));
    assertThat(arrived).hasSize(COUNT);
  }

  @Test
  void a_slow_line_takes_half_a_round_trip_and_queues_what_exceeds_its_bandwidth() {
    network.setLine("a", "b", Line.of(200, 1));
    network.attach("b", arrived::add);
    all().forEach(n -> network.send("a", "b", n));
    simulation.runFor(Duration.ofMillis(107));
    assertThat(arrived).isEmpty();
    simulation.runFor(Duration.ofMillis(800));
    assertThat(arrived).hasSize(100);
  }

  @Test
  void a_lost_packet_holds_up_later_messages_and_loses_none() {
    network.setLine("a", "b", Line.of(100, 1_000).withNoise(Duration.ofMillis(20), 0.02));
    network.attach("b", arrived::add);
    all().forEach(n -> network.send("a", "b", n));
    simulation.runFor(Duration.ofMillis(300));
    assertThat(arrived).hasSizeLessThan(COUNT / 2);
    simulation.runFor(Duration.ofSeconds(10));
    assertThat(arrived).containsExactlyElementsOf(all());
  }

  @Test
  void a_cut_stops_one_direction_and_drops_messages_under_way() {
    List<Integer> back = new ArrayList<>();
    network.attach("a", back::add);
    network.attach("b", arrived::add);
    network.send("a", "b", 1);
    network.cut("a", "b");
    network.send("a", "b", 2);
    network.send("b", "a", 3);
    simulation.runFor(Duration.ofSeconds(1));
    assertThat(arrived).isEmpty();
    assertThat(back).containsExactly(3);
    network.heal("a", "b");
    network.send("a", "b", 4);
    simulation.runFor(Duration.ofSeconds(1));
    assertThat(arrived).containsExactly(4);
  }

  @Test
  void a_detached_node_receives_nothing() {
    network.attach("b", arrived::add);
    network.send("a", "b", 1);
    network.detach("b");
    simulation.runFor(Duration.ofSeconds(1));
    assertThat(arrived).isEmpty();
    assertThat(network.lost()).isEqualTo(1);
  }
}
