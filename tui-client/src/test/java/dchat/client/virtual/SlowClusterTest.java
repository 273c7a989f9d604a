package dchat.client.virtual;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.tui.update.SimulationTest;
import dchat.client.virtual.VirtualCluster.Load;
import dchat.client.virtual.VirtualNode.State;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks the invariant: whatever the nodes do, a terminal's requests and new connections per minute
 * stay within a budget, and it is live soon after they recover. All times are virtual. {@code
 * -Ddchat.seeds=17 -Ddchat.trace=true} prints the requests of one seed.
 */
@Tag("gate")
@Isolated("a thread that waits for another test's lock would let the clock run ahead")
class SlowClusterTest {
  // These include refused connections, and minutes in which all nodes fail in changing ways.
  private static final int MAX_REQUESTS_PER_MINUTE = 240;
  private static final int MAX_CONNECTIONS_PER_MINUTE = 160;

  /** Only these cost a node a handshake. */
  private static final int MAX_ACCEPTED_PER_NODE_AND_MINUTE = 60;

  private static final long MAX_RECOVERY_MILLIS = 30_000;

  private static final URI COMMON_NAME = URI.create("http://chat.test");
  private static final URI BALANCER = URI.create("http://balancer.test");
  private static final URI FIRST_NODE = URI.create("http://node0.test");

  @TempDir private Path folder;
  private final List<String> written = new ArrayList<>();
  private VirtualCluster cluster = new VirtualCluster(0);

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Tag("search")
  @Test
  void the_load_is_bounded_and_the_terminal_recovers() {
    SimulationTest.seeds("0-9").forEach(this::simulate);
  }

  /** These seeds are among the worst of several thousand. */
  @ParameterizedTest
  @ValueSource(longs = {504_407_673, 504_407_776, 504_407_806})
  void the_load_is_bounded_while_all_nodes_refuse_or_reset_connections(long seed) {
    simulate(seed);
  }

  private void simulate(long seed) {
    restart(seed);
    var random = new SplittableRandom(seed);
    cluster.spreadMillis = random.nextBoolean() ? 0 : 8_000;
    openTerminal(random.nextBoolean() ? COMMON_NAME : FIRST_NODE);
    for (int phase = 0; phase < 4; phase++) {
      long common = random.nextLong();
      boolean isCommon = random.nextBoolean();
      cluster.nodes.forEach(
          node -> disturb(node, isCommon ? new SplittableRandom(common) : random));
      chat(random.nextInt(8));
      cluster.time.pass(random.nextInt(3_000));
    }
    cluster.nodes.forEach(this::heal);
    long recovery = cluster.millisUntil(() -> isLive() && cluster.stored.containsAll(written));

    assertThat(busiestMinute(cluster.requests))
        .as("requests, seed %d", seed)
        .isLessThanOrEqualTo(MAX_REQUESTS_PER_MINUTE);
    assertThat(busiestMinute(cluster.connections))
        .as("connections, seed %d", seed)
        .isLessThanOrEqualTo(MAX_CONNECTIONS_PER_MINUTE);
    for (VirtualNode node : cluster.nodes) {
      var accepted = cluster.accepted.stream().filter(load -> load.target().equals(node.id));
      assertThat(busiestMinute(accepted.toList()))
          .as("accepted by %s, seed %d", node.id, seed)
          .isLessThanOrEqualTo(MAX_ACCEPTED_PER_NODE_AND_MINUTE);
    }
    assertThat(recovery).as("recovery, seed %d", seed).isLessThanOrEqualTo(MAX_RECOVERY_MILLIS);
    assertThat(List.copyOf(cluster.stored)).as("order, seed %d", seed).isEqualTo(written);
  }

  private void disturb(VirtualNode node, SplittableRandom random) {
    node.delayMillis =
        random.nextBoolean() ? 10 : random.nextInt(random.nextBoolean() ? 4_000 : 25_000);
    node.handshakeMillis = random.nextInt(3) > 0 ? 10 : random.nextInt(8_000);
    node.heartbeatMillis = random.nextInt(4) > 0 ? 2_000 : random.nextInt(2_000, 6_000);
    node.become(
        random.nextInt(3) == 0 ? State.UP : State.values()[random.nextInt(State.values().length)]);
    cluster.trace(
        "%s is %s: delay %d, handshake %d, heartbeat %d"
            .formatted(
                node.id, node.state, node.delayMillis, node.handshakeMillis, node.heartbeatMillis));
  }

  private void heal(VirtualNode node) {
    node.delayMillis = 10;
    node.handshakeMillis = 10;
    node.heartbeatMillis = 2_000;
    node.become(State.UP);
    cluster.trace(node.id + " has recovered");
  }

  private static long busiestMinute(List<Load> loads) {
    int most = 0;
    for (int first = 0, last = 0; last < loads.size(); last++) {
      while (loads.get(last).millis() - loads.get(first).millis() >= 60_000) {
        first++;
      }
      most = Math.max(most, last - first + 1);
    }
    return most;
  }

  @Test
  void late_nodes_get_no_more_load_than_usual() {
    openTerminal(FIRST_NODE);
    chat(3);
    int usual = cluster.requests.size();
    resetCounts();

    cluster.nodes.forEach(node -> node.delayMillis = 2_500);
    chat(3);

    assertThat(cluster.requests).hasSizeLessThanOrEqualTo(usual * 3 / 2);
    assertThat(cluster.connections).hasSizeLessThanOrEqualTo(6);
    assertThat(requests("/ready")).isEmpty();
    assertThat(requests("/v1/events")).isEmpty();
    assertThat(cluster.stored).containsExactlyElementsOf(written);
  }

  @ParameterizedTest
  @EnumSource(names = {"DEAD", "FROZEN", "CUT_OFF"})
  void a_command_without_a_stream_fails_over_quickly(State fault) {
    var all = cluster.nodes.stream().map(node -> URI.create(node.url())).toList();
    for (List<URI> known : List.of(all, List.of(COMMON_NAME))) {
      restart(0);
      node(0).become(fault);
      cluster.start(() -> cluster.client.send(known, "hello"));
      assertThat(cluster.millisUntil(() -> !cluster.stored.isEmpty()))
          .as("%s", known)
          .isLessThan(1_900);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"OVERLOADED", "FAILING", "RESETTING"})
  void a_node_whose_requests_keep_failing_is_left_in_the_end(State fault) {
    openTerminal(FIRST_NODE);
    node(0).become(fault);
    chat(1);
    assertThat(hasMoved()).isFalse();
    chat(3);
    assertThat(hasMoved()).isTrue();
    assertThat(cluster.stored).containsExactlyElementsOf(written);
  }

  @ParameterizedTest
  @CsvSource({"1", "2"})
  void a_message_passes_nodes_that_refuse_connections(int other) {
    openTerminal(COMMON_NAME);
    for (VirtualNode node : List.of(node(0), node(other))) {
      node.become(State.DRAINING);
      // Closes the idle connections.
      node.life++;
    }
    assertThat(millisToStore("hello")).isLessThan(100);
    assertThat(hasMoved()).isFalse();
  }

  @Test
  void a_message_soon_follows_a_proxy_that_has_refused_connections() {
    for (int seed = 0; seed < 6; seed++) {
      restart(seed);
      cluster.hasPrivateUrls = true;
      openTerminal(BALANCER);
      for (VirtualNode node : cluster.nodes) {
        node.become(State.DRAINING);
        node.life++;
      }
      cluster.time.after(2_000, () -> cluster.nodes.forEach(this::heal));
      assertThat(millisToStore("hello")).as("seed %d", seed).isBetween(2_000L, 4_500L);
    }
  }

  @Test
  void a_message_leaves_its_dead_connection_when_the_stream_is_back() {
    cluster.hasPrivateUrls = true;
    openTerminal(BALANCER);
    cluster.nodes.forEach(node -> node.become(State.FROZEN));
    chat(1);
    heal(node(1));
    heal(node(2));
    cluster.millisUntil(this::hasMoved);
    assertThat(cluster.millisUntil(() -> cluster.stored.containsAll(written))).isLessThan(600);
  }

  @Test
  void a_stream_that_the_node_ends_aborts_no_request() {
    cluster.hasPrivateUrls = true;
    openTerminal(BALANCER);
    node(0).delayByPath.put("/v1/search", 5_000L);
    cluster.client.type("/search fish\n");
    cluster.time.pass(1_000);
    node(0).become(State.FLAPPING);
    heal(node(0));
    cluster.time.pass(5_000);
    assertThat(requests("/v1/events")).hasSize(1);
    assertThat(cluster.connections)
        .filteredOn(load -> load.target().equals(cluster.nowhere.id))
        .hasSize(3);
    assertThat(requests("/v1/search")).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"DEAD, 1000", "FROZEN, 3000"})
  void a_late_message_is_repeated_through_the_balancer(State privateUrls, long toStore) {
    cluster.hasPrivateUrls = true;
    cluster.nowhere.state = privateUrls;
    openTerminal(BALANCER, 1_000);
    node(0).delayByPath.put("/chat", 15_000L);
    cluster.time.after(100, node(0).delayByPath::clear);
    assertThat(millisToStore("hello")).isLessThan(toStore);
  }

  @Test
  void late_messages_to_two_rooms_both_use_the_standby() {
    openTerminal(FIRST_NODE);
    node(0).delayByPath.put("/chat", 15_000L);
    cluster.client.type("one\n/join ops\ntwo\n");
    assertThat(cluster.millisUntil(() -> cluster.stored.size() == 2)).isLessThan(1_000);
  }

  @Test
  void one_needless_copy_does_not_delay_the_next() {
    openTerminal(FIRST_NODE);
    cluster.nodes.forEach(node -> node.delayMillis = 800);
    millisToStore("one");
    cluster.nodes.forEach(this::heal);
    cluster.time.pass(1_000);
    node(0).delayByPath.put("/chat", 15_000L);
    assertThat(millisToStore("two")).isLessThan(1_000);
  }

  @Test
  void a_timeout_at_one_node_does_not_lengthen_the_wait_at_another() {
    openTerminal(FIRST_NODE);
    cluster.nodes.forEach(node -> node.become(node == node(0) ? State.DEAD : State.FROZEN));
    cluster.time.after(1_000, () -> heal(node(0)));
    assertThat(cluster.millisUntil(() -> !requests("node0 /v1/events").isEmpty()))
        .isLessThan(4_500);
  }

  @Test
  void queued_requests_expire() {
    openTerminal(FIRST_NODE);
    cluster.nodes.forEach(node -> node.delayByPath.put("/v1/search", 15_000L));
    cluster.client.type("/search fish\n\033".repeat(10));
    // A read is tried twice: with a minimum index, and without.
    cluster.time.pass(50_000);
    resetCounts();
    cluster.time.pass(60_000);
    assertThat(requests("node0 /v1/search")).isEmpty();
  }

  @Test
  void an_address_that_refuses_is_replaced_after_a_long_outage_too() {
    for (int seed = 0; seed < 6; seed++) {
      restart(seed);
      cluster.hasPrivateUrls = true;
      openTerminal(COMMON_NAME, 1_000);
      cluster.nodes.forEach(node -> node.become(State.DEAD));
      cluster.time.pass(60_000);
      heal(node(1));
      heal(node(2));
      // Two of the stream's longest pauses: one before the refusal, and one after it.
      assertThat(cluster.millisUntil(this::hasMoved)).isLessThan(16_000);
    }
  }

  @Test
  void a_long_search_for_a_leader_does_not_delay_leaving_a_frozen_node() {
    for (int seed = 0; seed < 6; seed++) {
      restart(seed);
      openTerminal(FIRST_NODE);
      cluster.nodes.forEach(node -> node.become(State.CUT_OFF));
      cluster.time.pass(60_000);
      cluster.nodes.forEach(this::heal);
      cluster.time.pass(1_000);
      node(0).become(State.FROZEN);
      assertThat(cluster.millisUntil(this::hasMoved)).isLessThan(3_500);
    }
  }

  @Test
  void a_heartbeat_is_enough_to_leave_a_node_that_is_catching_up() {
    openTerminal(FIRST_NODE);
    node(0).isCatchingUp = true;
    node(0).heartbeat();
    assertThat(cluster.millisUntil(this::hasMoved)).isLessThan(1_200);
  }

  @Test
  void the_longest_heartbeat_interval_causes_only_a_few_reconnects() {
    openTerminal(FIRST_NODE);
    cluster.nodes.forEach(node -> node.heartbeatMillis = 10_000);
    cluster.time.pass(300_000);
    assertThat(requests("/v1/events")).hasSizeLessThanOrEqualTo(4);
  }

  @Test
  void slow_searches_queue_and_hold_up_no_message() {
    openTerminal(FIRST_NODE);
    cluster.nodes.forEach(node -> node.delayByPath.put("/v1/search", 15_000L));
    cluster.client.type("/search fish\n\033".repeat(5));
    cluster.time.pass(5_000);
    assertThat(millisToStore("hello")).isLessThan(100);
    assertThat(requests("/v1/search")).hasSize(2);
    assertThat(requests("/typing")).isEmpty();
  }

  @Test
  void slow_mode_in_one_room_delays_no_other_and_moves_no_stream() {
    openTerminal(FIRST_NODE);
    cluster.client.type(VirtualCluster.TOO_SOON + "\n/join ops\n");
    cluster.time.pass(40_000);
    assertThat(millisToStore("hello")).isLessThan(100);
    assertThat(hasMoved()).isFalse();
  }

  @Test
  void a_slow_handshake_gets_time_to_finish() {
    cluster.spreadMillis = 8_000;
    openTerminal(FIRST_NODE, 1_000);
    cluster.nodes.forEach(node -> node.handshakeMillis = 6_000);
    node(0).become(State.DEAD);
    assertThat(cluster.millisUntil(() -> !requests("/v1/events").isEmpty())).isLessThan(15_000);
    assertThat(cluster.connections).filteredOn(load -> !load.target().equals("node0")).hasSize(1);
  }

  @Test
  void a_crowd_waits_for_its_turn_if_the_standby_has_died_too() {
    cluster.spreadMillis = 8_000;
    openTerminal(FIRST_NODE);
    cluster.time.pass(15_000);
    int standby = requests("node1 /v1/cluster").isEmpty() ? 2 : 1;
    assertThat(requests(node(standby).id + " /v1/cluster")).isNotEmpty();
    node(standby).become(State.DEAD);
    node(0).become(State.DEAD);
    assertThat(cluster.millisUntil(() -> !requests("/v1/events").isEmpty()))
        .isBetween(500L, 9_000L);
  }

  @Test
  void streams_honour_retry_after() {
    openTerminal(FIRST_NODE);
    cluster.nodes.forEach(node -> node.become(State.STOPPING));
    cluster.time.pass(VirtualNode.RETRY_AFTER_SECONDS * 1_000);
    assertThat(requests("/v1/events")).map(Load::target).hasSize(3).doesNotHaveDuplicates();
  }

  @Test
  void streams_that_end_at_once_do_not_reset_the_backoff() {
    openTerminal(FIRST_NODE);
    cluster.nodes.forEach(node -> node.become(State.FLAPPING));
    cluster.time.pass(60_000);
    resetCounts();
    cluster.time.pass(60_000);
    assertThat(requests("/v1/events")).hasSizeBetween(1, 15);
  }

  @Test
  void the_status_line_tells_an_election_from_a_lost_majority() {
    cluster.leader = Optional.of(node(1));
    openTerminal(FIRST_NODE);
    node(1).become(State.DEAD);
    cluster.time.pass(VirtualCluster.ELECTION_MILLIS - 10);
    assertThat(cluster.client.status()).contains("ELECTING");
    node(2).become(State.DEAD);
    cluster.time.pass(2_500);
    assertThat(cluster.client.status()).contains("NO QUORUM 1/3 up");
    chat(5);
    node(1).become(State.UP);
    assertThat(cluster.millisUntil(() -> cluster.stored.containsAll(written))).isLessThan(1_500);
  }

  private void restart(long seed) {
    cluster.close();
    cluster = new VirtualCluster(seed);
    written.clear();
  }

  private VirtualNode node(int number) {
    return cluster.nodes.get(number);
  }

  private void openTerminal(URI url) {
    openTerminal(url, 60_000);
  }

  private void openTerminal(URI url, long idleMillis) {
    cluster.start(() -> cluster.client.chat(url, folder));
    cluster.time.pass(idleMillis);
    assertThat(cluster.client.status()).startsWith("node0>").endsWith("LIVE");
    resetCounts();
  }

  private void resetCounts() {
    cluster.requests.clear();
    cluster.connections.clear();
    cluster.accepted.clear();
  }

  /** Writes a message every ten seconds. */
  private void chat(int messages) {
    for (int i = 0; i < messages; i++) {
      written.add("m" + written.size());
      cluster.client.type(written.getLast());
      cluster.time.pass(1_000);
      cluster.client.type("\n");
      cluster.time.pass(9_000);
    }
  }

  private long millisToStore(String text) {
    cluster.client.type(text + "\n");
    return cluster.millisUntil(() -> cluster.stored.contains(text));
  }

  private List<Load> requests(String ending) {
    return cluster.requests.stream().filter(load -> load.target().endsWith(ending)).toList();
  }

  private boolean isLive() {
    return cluster.client.status().endsWith("LIVE");
  }

  private boolean hasMoved() {
    return isLive() && !cluster.client.status().startsWith("node0");
  }
}
