package dchat.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigSyntax;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Compares the package's systemd unit with the node's settings. */
class DebianServiceTest {
  private static Config properties(String text) {
    return ConfigFactory.parseString(
        text, ConfigParseOptions.defaults().setSyntax(ConfigSyntax.PROPERTIES));
  }

  @Test
  void systemd_waits_longer_than_the_node_which_has_time_to_move_its_clients() {
    Config unit = properties(Manifests.text(Path.of("../conf/package/debian/dchat.service")));
    Duration stopWithin =
        ConfigFactory.defaultReferenceUnresolved()
            .withFallback(properties(unit.getString("Environment")))
            .resolve()
            .getDuration("dchat.node.stop-within");

    assertThat(stopWithin).hasSeconds(130);
    assertThat(Duration.ofSeconds(unit.getLong("TimeoutStopSec"))).isGreaterThan(stopWithin);
  }
}
