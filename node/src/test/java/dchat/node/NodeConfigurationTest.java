package dchat.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dchat.node.config.NodeConfig;
import dchat.node.config.NodeSettings;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** How a node sets up its libraries, in {@code dchat-node.conf}. */
class NodeConfigurationTest {

  @Test
  void a_slow_journal_has_as_much_time_as_its_setting_says() {
    Config config = load("dchat { node.id = node0, raft.journal.write-timeout = 1 minute }");
    assertThat(config.getDuration("jdbc-journal.circuit-breaker.call-timeout"))
        .isEqualTo(Duration.ofMinutes(1));
  }

  /** Reads for clients could fill the other threads for seconds. */
  @Test
  void names_are_looked_up_on_threads_of_their_own() {
    Config config = load("dchat.node.id = node0");
    String dispatcher = config.getString("pekko.io.dns.dispatcher");
    assertThat(dispatcher).isEqualTo("dchat-names");
    assertThat(config.getInt(dispatcher + ".thread-pool-executor.fixed-pool-size")).isPositive();
  }

  private static Config load(String settings) {
    return NodeSettings.from(NodeConfig.load(Optional.empty(), ConfigFactory.parseString(settings)))
        .config();
  }
}
