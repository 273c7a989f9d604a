package dchat.service;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.Map;
import java.util.Optional;

/**
 * Divides the maximum heap among everything that grows with the load, so that no load exhausts it.
 * A default that doesn't fit is lowered. A value that the administrator has set is obeyed.
 *
 * <pre>
 * maximum heap in MiB            128    200    400   1024
 * the idle node                   34     34     34     34
 * reserve                         16     20     40    102
 * password hashes                 20     20     39     39
 * a snapshot or backup             4      4      8     16
 * recent events                    3      4      8     20
 * the log                         20     64     64     64
 * connections                     20     50    134    134
 * the {@link HeapBudget}          12      4     72    614
 * </pre>
 *
 * @param settings the values that replace those of the configuration
 * @param budget what requests can borrow
 * @param warning says that the administrator's values need more heap than there is
 */
public record HeapPlan(Config settings, HeapBudget.Size budget, Optional<String> warning) {
  private static final long MIB = 1 << 20;

  /** Classes' data, the configuration, accounts and the browser client. */
  private static final long IDLE_NODE = 34 * MIB;

  /** An idle HTTPS connection takes 28 KiB, and an event stream 35. */
  private static final long CONNECTION = 32 << 10;

  /** A recent event is kept as text and as a frame. */
  private static final int BYTES_PER_EVENT_CHARACTER = 4;

  private static final long MIN_BUDGET = 4 * MIB;

  private static final String CONNECTIONS = "dchat.http.max-connections";
  private static final String PER_ADDRESS = "dchat.http.limits.connections-per-address";
  private static final String EVENT_CHARACTERS = "dchat.http.events.ring-characters";
  private static final String HASHES = "dchat.accounts.hashes-at-a-time";
  private static final String LOG = "dchat.raft.compaction.keep-for-peers-bytes";

  /**
   * Makes the plan for a node.
   *
   * @param config the complete configuration
   * @param heap the maximum heap in bytes
   */
  public static HeapPlan of(Config config, long heap) {
    // For the collector, and for work that only a few threads do at a time.
    long reserve = Math.max(16 * MIB, heap / 10);
    long hashes = atMost(config, HASHES, heap < 340 * MIB ? 1 : 2);
    long hash = config.getLong("dchat.accounts.argon2id.memory-kib") * 1056;
    long snapshot = Math.clamp(heap / 50, 4 * MIB, 16 * MIB);
    long characters = atMost(config, EVENT_CHARACTERS, heap / 50 / BYTES_PER_EVENT_CHARACTER);
    long events = characters * BYTES_PER_EVENT_CHARACTER;
    long usualLog = config.getBytes("dchat.raft.compaction.after-bytes");
    // From 20 MiB with a heap of 128 MiB to 64 MiB with one of 200 MiB.
    long log = atMost(config, LOG, Math.max(usualLog, 20 * MIB + (heap - 128 * MIB) * 44 / 72));
    long rest = heap - IDLE_NODE - reserve - hashes * hash - snapshot - events - log;

    long lendable = Math.max(0, log - usualLog);
    long forConnections = rest - Math.max(MIN_BUDGET, heap / 8 - lendable);
    // Even if other settings leave nothing, the node must serve a team.
    long affordable = Math.max(forConnections / CONNECTION * 20 / 21, Math.min(heap / MIB, 512));
    long connections = atMost(config, CONNECTIONS, affordable);
    long budget = rest - (connections + spare(connections)) * CONNECTION;

    Config settings =
        ConfigFactory.parseMap(
            Map.of(
                HASHES, hashes,
                EVENT_CHARACTERS, characters,
                LOG, log,
                CONNECTIONS, connections,
                PER_ADDRESS, atMost(config, PER_ADDRESS, Math.max(1, connections * 3 / 4))));
    return budget >= MIN_BUDGET
        ? new HeapPlan(settings, new HeapBudget.Size(budget, log, lendable), Optional.empty())
        : new HeapPlan(
            settings,
            new HeapBudget.Size(heap / 8, log, 0),
            Optional.of(shortage(heap, MIN_BUDGET - budget)));
  }

  /** Returns how many connections are accepted beyond the limit, for probes and refusals. */
  public static long spare(long connections) {
    return Math.max(32, connections / 20);
  }

  private static long atMost(Config config, String key, long affordable) {
    long value = key.equals(LOG) ? config.getBytes(key) : config.getLong(key);
    boolean isDefault = "reference.conf".equals(config.getValue(key).origin().resource());
    return isDefault ? Math.min(value, affordable) : value;
  }

  private static String shortage(long heap, long missing) {
    return ("The maximum heap of %d MiB is at least %d MiB too small for these settings, so heavy"
            + " load can stop this node. Give it more memory, or remove settings such as %s. See"
            + " `dchat manual reference/limits`.")
        .formatted(heap / MIB, Math.ceilDiv(missing, MIB), CONNECTIONS);
  }
}
