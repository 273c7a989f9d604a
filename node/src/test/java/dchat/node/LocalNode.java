package dchat.node;

import com.typesafe.config.ConfigFactory;
import dchat.node.config.NodeConfig;
import dchat.node.config.NodeSettings;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** The settings of a node that a test starts in its own process. */
public final class LocalNode {
  private LocalNode() {}

  /**
   * @param others more settings, which may also replace the name {@code node0}
   */
  public static NodeSettings settings(
      Path data, int httpPort, int raftPort, Map<String, ?> others) {
    Map<String, Object> own =
        Map.of(
            "dchat.node.id",
            "node0",
            "dchat.node.data",
            data.toString(),
            "dchat.http.port",
            httpPort,
            "dchat.raft.port",
            raftPort);
    return NodeSettings.from(
        NodeConfig.load(
            Optional.empty(),
            ConfigFactory.parseMap(others).withFallback(ConfigFactory.parseMap(own))));
  }
}
