package dchat.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dchat.node.config.NodeConfig;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HeapPlanTest {
  private static final long MIB = 1 << 20;
  private static final String CONNECTIONS = "dchat.http.max-connections";
  private static final String PER_ADDRESS = "dchat.http.limits.connections-per-address";
  private static final String LOG = "dchat.raft.compaction.keep-for-peers-bytes";
  private static final Config DEFAULTS = NodeConfig.load(Optional.empty(), ConfigFactory.empty());

  private static HeapPlan plan(long heapMib, String settings) {
    return HeapPlan.of(
        NodeConfig.load(Optional.empty(), ConfigFactory.parseString(settings)), heapMib * MIB);
  }

  @Test
  void the_defaults_fit_every_heap_from_128_mib_and_no_address_gets_all_connections() {
    long before = 0;
    for (long mib = 128; mib <= 8192; mib++) {
      HeapPlan plan = HeapPlan.of(DEFAULTS, mib * MIB);
      long connections = plan.settings().getLong(CONNECTIONS);
      assertThat(plan.warning()).as("%d MiB", mib).isEmpty();
      assertThat(connections).as("%d MiB", mib).isGreaterThanOrEqualTo(before);
      assertThat(plan.settings().getLong(PER_ADDRESS)).isLessThanOrEqualTo(connections * 3 / 4);
      assertThat(plan.budget().log() == 64 * MIB).as("%d MiB", mib).isEqualTo(mib >= 200);
      before = connections;
    }
  }

  @Test
  void a_large_heap_leaves_all_defaults_as_they_are() {
    HeapPlan.of(DEFAULTS, 2048 * MIB)
        .settings()
        .entrySet()
        .forEach(
            one ->
                assertThat(one.getValue().unwrapped().toString())
                    .isEqualTo(Long.toString(DEFAULTS.getBytes(one.getKey()))));
  }

  @Test
  void a_container_of_512_mib_has_room_for_1450_streams() {
    long connections = plan(204, "").settings().getLong(CONNECTIONS);
    assertThat(connections * 9 / 10).isGreaterThanOrEqualTo(1450);
  }

  @Test
  void a_setting_is_obeyed_with_a_warning_even_if_it_equals_the_default() {
    HeapPlan plan = plan(128, CONNECTIONS + " = 4096\n" + LOG + " = 64 MiB");
    assertThat(plan.settings().getLong(CONNECTIONS)).isEqualTo(4096);
    assertThat(plan.settings().getBytes(LOG)).isEqualTo(64 * MIB);
    assertThat(plan.warning()).get().asString().contains("128 MiB", "too small");
    assertThat(plan.budget().lendable()).isZero();
    assertThat(plan.budget().own()).isPositive();
  }

  @Test
  void the_other_defaults_make_room_for_a_setting() {
    HeapPlan plan = plan(256, LOG + " = 128 MiB");
    assertThat(plan.warning()).isEmpty();
    assertThat(plan.settings().getLong(CONNECTIONS))
        .isLessThan(plan(256, "").settings().getLong(CONNECTIONS));
  }

  @Test
  void a_heap_below_the_minimum_gets_a_warning_and_valid_settings() {
    HeapPlan plan = plan(64, "");
    assertThat(plan.warning()).isPresent();
    assertThat(plan.settings().getLong(CONNECTIONS)).isPositive();
    assertThat(plan.settings().getBytes(LOG)).isEqualTo(16 * MIB);
  }
}
