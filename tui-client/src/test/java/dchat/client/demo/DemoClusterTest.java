package dchat.client.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DemoClusterTest {
  @TempDir private Path home;

  @ParameterizedTest
  @ValueSource(strings = {"node/target/dchat-node.jar", "node/dchat-node.jar"})
  void the_node_is_found_in_the_sources_and_in_a_release(String place) throws IOException {
    Path jar = home.resolve(place);
    Files.createDirectories(jar.getParent());
    Files.createFile(jar);
    assertThat(DemoCluster.nodeJar(home)).isEqualTo(jar);
  }

  @Test
  void without_the_node_the_error_says_what_to_do() {
    assertThatThrownBy(() -> DemoCluster.nodeJar(home))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("install the whole release");
  }

  @Tag("gate")
  @Test
  void https_replaces_no_certificate_in_the_folder_and_leaves_no_key() throws Exception {
    Path own = Files.writeString(home.resolve("node.pem"), "from dchat setup");
    Optional<Path> jar = Optional.of(home.resolve("never-started.jar"));
    try (var cluster = DemoCluster.prepare(3, Optional.of(home), jar, true, List.of(), any -> {})) {
      assertThat(cluster.clientSettings().trust()).isPresent();
    }
    assertThat(own).hasContent("from dchat setup");
    assertThat(home.toFile().list()).containsExactly("node.pem");
  }
}
