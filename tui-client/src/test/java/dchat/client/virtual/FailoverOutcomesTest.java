package dchat.client.virtual;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.virtual.VirtualCluster.Balancing;
import dchat.client.virtual.VirtualNode.State;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Records what each failure costs the terminal, in virtual time. {@code docs/develop/failover.md}
 * explains the table, and {@code -Ddchat.golden.write=true} updates it. {@code
 * -Ddchat.outcome=FROZEN,BALANCER,3 -Ddchat.trace=true} prints the requests of one seed.
 */
@Tag("gate")
@Isolated("a thread that waits for another test's lock would let the clock run ahead")
class FailoverOutcomesTest {
  private static final Path GOLDEN = Path.of("src/test/resources/golden/failover-outcomes.txt");
  private static final String ROW = "%-27s %-15s %7s %7s %9s %12s\n";

  private static final List<Variant> VARIANTS =
      List.of(
          new Variant(true, true, 0, 0),
          new Variant(false, false, 0, 0),
          new Variant(false, true, 1_500, 0),
          new Variant(true, false, 700, 2_000),
          new Variant(false, true, 0, 1_000),
          new Variant(true, false, 0, 7_000));

  private static final List<Integer> LATER_MESSAGES = List.of(3_000, 10_000, 20_000);
  private static final long WINDOW_MILLIS = 30_000;
  private static final long NEVER = Long.MAX_VALUE;

  private enum Fault {
    NONE,
    KILLED,
    FROZEN,
    FROZEN_AGAIN_SOON,
    FROZEN_AGAIN_AT_ONCE,
    CUT_OFF,
    STOPPING,
    LATE_HEARTBEATS,
    NETWORK_CHANGE,
    NETWORK_CHANGE_AGAIN_SOON,
    OTHER_LEADER_KILLED,
    OTHER_LEADER_FROZEN,
    OTHER_LEADER_CUT_OFF,
    KILLED_IN_A_CROWD,
    FROZEN_IN_A_CROWD,
    SLOW,
    SLOW_WITH_LATE_HEARTBEATS
  }

  private enum Route {
    OWN_URLS("http://node0.test"),
    ONE_NAME("http://chat.test"),
    BALANCER("http://balancer.test"),
    TCP_BALANCER("http://balancer.test"),
    BLIND_BALANCER("http://balancer.test");

    private final URI url;

    Route(String url) {
      this.url = URI.create(url);
    }
  }

  /**
   * The circumstances of one seed, with times in milliseconds.
   *
   * @param isNew a new terminal has many idle connections, and an older one has a standby
   * @param firstMessage a late one lets the stream recover unaided
   */
  private record Variant(boolean isNew, boolean leads, int sinceHeartbeat, int firstMessage) {}

  private record Row(Fault fault, Route route) {}

  private record Outcome(long stored, long stream, int requests, int connections) {
    Outcome worst(Outcome other) {
      return new Outcome(
          Math.max(stored, other.stored),
          Math.max(stream, other.stream),
          Math.max(requests, other.requests),
          Math.max(connections, other.connections));
    }
  }

  @TempDir private Path folder;

  @Test
  void every_failure_has_its_recorded_outcome() throws IOException {
    Optional.ofNullable(System.getProperty("dchat.outcome"))
        .map(one -> one.split(","))
        .ifPresent(this::trace);
    Map<Row, Outcome> outcomes = new LinkedHashMap<>();
    for (Row row : rows()) {
      IntStream.range(0, VARIANTS.size())
          .forEach(seed -> outcomes.merge(row, simulate(row, seed), Outcome::worst));
    }
    if (Boolean.getBoolean("dchat.golden.write")) {
      Files.writeString(GOLDEN, table(outcomes));
    }

    assertThat(table(outcomes)).isEqualTo(Files.readString(GOLDEN));
    outcomes.forEach(
        (row, outcome) -> checkTargets(row, outcome, outcomes.get(new Row(Fault.NONE, row.route))));
  }

  /** These hold whatever the golden file says. */
  private static void checkTargets(Row row, Outcome outcome, Outcome usual) {
    if (row.fault.name().startsWith("SLOW")) {
      assertThat(outcome.requests).as("%s", row).isLessThanOrEqualTo(usual.requests * 3 / 2);
    } else if (!row.equals(new Row(Fault.FROZEN, Route.BLIND_BALANCER))) {
      assertThat(outcome.stored).as("%s", row).isLessThanOrEqualTo(3_000);
      assertThat(outcome.stream).as("%s", row).isLessThanOrEqualTo(6_000);
    }
  }

  private void trace(String[] run) {
    var row = new Row(Fault.valueOf(run[0]), Route.valueOf(run[1]));
    throw new AssertionError(simulate(row, Integer.parseInt(run[2])));
  }

  private static List<Row> rows() {
    List<Row> rows = new ArrayList<>();
    for (Fault fault : Fault.values()) {
      for (Route route : Route.values()) {
        boolean isUsual = route != Route.TCP_BALANCER && route != Route.BLIND_BALANCER;
        if (isUsual || fault == Fault.FROZEN || fault == Fault.CUT_OFF) {
          rows.add(new Row(fault, route));
        }
      }
    }
    return rows;
  }

  private Outcome simulate(Row row, int seed) {
    Variant variant = VARIANTS.get(seed);
    try (var cluster = new VirtualCluster(seed)) {
      cluster.forwards = row.route != Route.OWN_URLS;
      cluster.hasPrivateUrls = row.route.url.equals(Route.BALANCER.url);
      cluster.spreadMillis = row.fault.name().endsWith("CROWD") ? 2_000 : 0;
      boolean leads = variant.leads && !row.fault.name().startsWith("OTHER_LEADER");
      cluster.leader = Optional.of(cluster.nodes.get(leads ? 0 : 1));
      cluster.start(() -> cluster.client.chat(row.route.url, folder));
      cluster.time.pass(variant.isNew ? 1_000 : 30_000);
      cluster.client.type("before\n");
      cluster.time.pass(500);
      awaitDelivery(cluster);
      cluster.time.pass(variant.sinceHeartbeat);
      assertThat(cluster.stored).containsExactly("before");
      cluster.balancing =
          switch (row.route) {
            case OWN_URLS, ONE_NAME, TCP_BALANCER -> Balancing.CONNECTIONS;
            case BALANCER -> Balancing.REQUESTS;
            case BLIND_BALANCER -> Balancing.BLIND;
          };
      inject(row.fault, cluster);
      return observe(cluster, variant.firstMessage);
    }
  }

  private static void inject(Fault fault, VirtualCluster cluster) {
    VirtualNode own = cluster.nodes.getFirst();
    VirtualNode other = cluster.nodes.get(1);
    switch (fault) {
      case NONE -> {}
      case KILLED, KILLED_IN_A_CROWD -> own.become(State.DEAD);
      case FROZEN, FROZEN_IN_A_CROWD -> own.become(State.FROZEN);
      case FROZEN_AGAIN_SOON -> {
        for (int i = 0; i < 4; i++) {
          VirtualNode frozen = serving(cluster);
          frozen.become(State.FROZEN);
          cluster.time.pass(8_000);
          frozen.become(State.UP);
          cluster.time.pass(2_000);
          awaitDelivery(cluster);
        }
        serving(cluster).become(State.FROZEN);
      }
      case FROZEN_AGAIN_AT_ONCE -> {
        own.become(State.FROZEN);
        awaitDelivery(cluster);
        own.become(State.UP);
        awaitDelivery(cluster);
        serving(cluster).become(State.FROZEN);
      }
      case CUT_OFF -> own.become(State.CUT_OFF);
      case STOPPING -> {
        own.become(State.STOPPING);
        cluster.lead(Optional.of(other));
        cluster.time.after(1_000, () -> own.become(State.DEAD));
      }
      case LATE_HEARTBEATS -> cluster.nodes.forEach(node -> node.heartbeatMillis = 4_500);
      case NETWORK_CHANGE -> cluster.changeNetwork();
      case NETWORK_CHANGE_AGAIN_SOON -> {
        cluster.changeNetwork();
        cluster.time.pass(20_000);
        cluster.changeNetwork();
      }
      case OTHER_LEADER_KILLED -> other.become(State.DEAD);
      case OTHER_LEADER_FROZEN -> other.become(State.FROZEN);
      case OTHER_LEADER_CUT_OFF -> other.become(State.CUT_OFF);
      case SLOW, SLOW_WITH_LATE_HEARTBEATS -> {
        for (VirtualNode node : cluster.nodes) {
          node.delayMillis = 2_500;
          node.heartbeatMillis = fault == Fault.SLOW ? 2_000 : 8_000;
        }
      }
    }
  }

  private static void awaitDelivery(VirtualCluster cluster) {
    long began = cluster.time.millis();
    cluster.millisUntil(() -> cluster.deliveredAt > began);
  }

  private static VirtualNode serving(VirtualCluster cluster) {
    return cluster.nodes.stream().filter(VirtualNode::hasStream).findFirst().orElseThrow();
  }

  /** Writes four messages, and counts the terminal's load until the window ends. */
  private static Outcome observe(VirtualCluster cluster, int firstMessage) {
    long began = cluster.time.millis();
    cluster.trace("the failure begins");
    cluster.requests.clear();
    cluster.accepted.clear();
    cluster.stored.clear();
    Map<String, Long> waiting = new HashMap<>();
    List<String> written = new ArrayList<>();
    List<Integer> delays = new ArrayList<>(LATER_MESSAGES);
    delays.addFirst(0);
    for (int delay : delays) {
      String text = "m" + delay;
      written.add(text);
      waiting.put(text, began + firstMessage + delay);
      cluster.time.after(firstMessage + delay - 1_000, () -> cluster.client.type(text));
      cluster.time.after(firstMessage + delay, () -> cluster.client.type("\n"));
    }
    long stored = 0;
    long stream = NEVER;
    long end = began + WINDOW_MILLIS;
    while (cluster.time.millis() < (waiting.isEmpty() ? end : end + WINDOW_MILLIS)) {
      cluster.time.pass(10);
      long now = cluster.time.millis();
      stream = cluster.deliveredAt > began ? Math.min(stream, now - began) : NEVER;
      for (String text : cluster.stored) {
        stored = waiting.containsKey(text) ? Math.max(stored, now - waiting.remove(text)) : stored;
      }
    }
    assertThat(List.copyOf(cluster.stored)).isEqualTo(written.subList(0, cluster.stored.size()));
    stored = waiting.isEmpty() ? stored : NEVER;
    return new Outcome(
        stored, stream, before(end, cluster.requests), before(end, cluster.accepted));
  }

  private static int before(long end, List<VirtualCluster.Load> loads) {
    return (int) loads.stream().filter(load -> load.millis() < end).count();
  }

  private static String table(Map<Row, Outcome> outcomes) {
    var text =
        new StringBuilder(
            ROW.formatted("failure", "route", "stored", "stream", "requests", "connections"));
    outcomes.forEach(
        (row, outcome) ->
            text.append(
                ROW.formatted(
                    words(row.fault),
                    words(row.route),
                    seconds(outcome.stored),
                    seconds(outcome.stream),
                    outcome.requests,
                    outcome.connections)));
    return text.toString();
  }

  private static String words(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  private static String seconds(long millis) {
    return millis == NEVER
        ? "stuck"
        : String.format(Locale.ROOT, "%.1f s", Math.ceilDiv(millis, 100) / 10.0);
  }
}
