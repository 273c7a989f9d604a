package dchat.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dchat.node.config.NodeConfig;
import dchat.node.config.NodeSettings;
import dchat.process.Await;
import dchat.process.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/** Checks that the files in {@code conf/compose} fit together, without starting containers. */
class ComposeTest {
  private static final Path FOLDER = Path.of("..", "conf", "compose");

  /** The keys that the file uses. Anything else is probably a typo. */
  private static final Set<String> SERVICE_KEYS =
      Set.of(
          "image",
          "build",
          "pull_policy",
          "restart",
          "stop_grace_period",
          "read_only",
          "tmpfs",
          "cap_drop",
          "security_opt",
          "mem_limit",
          "networks",
          "healthcheck",
          "command",
          "ports",
          "volumes");

  @SuppressWarnings("unchecked")
  private static Map<String, Object> compose() throws IOException {
    LoaderOptions strict = new LoaderOptions();
    strict.setAllowDuplicateKeys(false);
    return (Map<String, Object>)
        new Yaml(new SafeConstructor(strict))
            .load(Files.readString(FOLDER.resolve("compose.yaml")));
  }

  private static NodeSettings settings(String node) {
    return NodeSettings.from(
        NodeConfig.load(Optional.of(FOLDER.resolve(node + ".conf")), ConfigFactory.empty()));
  }

  @Test
  @SuppressWarnings("unchecked")
  void each_container_publishes_the_port_of_its_node() throws IOException {
    Map<String, Object> file = compose();
    assertThat(file.keySet())
        .containsExactlyInAnyOrder("name", "x-node", "services", "networks", "volumes");
    Map<String, Map<String, Object>> services =
        (Map<String, Map<String, Object>>) file.get("services");
    Set<String> published = new HashSet<>();
    services.forEach(
        (name, service) -> {
          NodeSettings settings = settings(name);
          assertThat(service.keySet()).isSubsetOf(SERVICE_KEYS);
          assertThat(service.get("command"))
              .isEqualTo(List.of("node", "--config", "/etc/trial/" + name + ".conf"));
          assertThat(settings.id().value()).isEqualTo(name);
          assertThat(settings.peers()).hasSize(services.size() - 1);
          String url = settings.clientUrl();
          assertThat(service.get("ports"))
              .isEqualTo(List.of(url.replace("http://", "") + ":" + settings.http().port()));
          published.add(url);
          assertThat((List<String>) service.get("volumes"))
              .contains(name + ":/var/lib/dchat", ".:/etc/trial:ro");
          assertThat((Map<String, Object>) file.get("volumes")).containsKey(name);
        });
    assertThat(published).hasSize(3);
  }

  @Tag("gate")
  @Test
  @SuppressWarnings("unchecked")
  void the_health_check_succeeds_once_the_node_is_ready(@TempDir Path data) throws IOException {
    Map<String, Object> node = (Map<String, Object>) compose().get("x-node");
    Map<String, Object> check = (Map<String, Object>) node.get("healthcheck");
    List<Integer> ports = FreePorts.take(2);
    // The first word, CMD, means that there is no shell.
    List<String> command =
        ((List<String>) check.get("test"))
            .stream().skip(1).map(word -> word.replace("/9000", "/" + ports.getFirst())).toList();
    Map<String, Object> settings =
        Map.of(
            "dchat.node.id", "node0",
            "dchat.node.data", data.resolve("node0").toString(),
            "dchat.http.port", ports.getFirst(),
            "dchat.raft.port", ports.getLast());
    Node started =
        Node.start(
            NodeSettings.from(
                NodeConfig.load(Optional.empty(), ConfigFactory.parseMap(settings, "test"))));
    try {
      Await.until("healthy", Duration.ofSeconds(30), () -> succeeds(command));
    } finally {
      started.stop(new StopReason.Asked("test"));
      started.awaitEnd();
    }
  }

  private static boolean succeeds(List<String> command) {
    try {
      return new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .start()
              .onExit()
              .join()
              .exitValue()
          == 0;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void the_image_has_the_version_of_the_project() throws IOException {
    String pom = Files.readString(Path.of("..", "pom.xml"));
    String version = pom.replaceAll("(?s).*?<version>(.*?)</version>.*", "$1");
    assertThat(FOLDER.resolveSibling("container/service.yaml"))
        .content()
        .contains("dchat:" + version + "}");
    assertThat(compose().toString()).contains("image=dchat:" + version);
    assertThat(Path.of("..", "CHANGELOG.md")).content().contains("\n## " + version + "\n");
  }
}
