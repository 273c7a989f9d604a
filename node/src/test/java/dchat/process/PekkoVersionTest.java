package dchat.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests run with mixed versions of Pekko because of its TestKit. The packaged node must not. */
@Tag("processes")
@Tag("extended")
@Tag("upgrades")
class PekkoVersionTest {
  /** These are separate projects, with their own versions. */
  private static final String NOT_CORE = "lib/pekko-(http|http-core|parsing|persistence-jdbc)_.*";

  @Test
  void every_shipped_core_module_has_the_same_version() throws IOException {
    try (var jar = new JarFile(NodeJar.path().toFile())) {
      String libraries = jar.getManifest().getMainAttributes().getValue("Class-Path");
      List<String> core =
          Stream.of(libraries.split(" "))
              .filter(name -> name.startsWith("lib/pekko-") && !name.matches(NOT_CORE))
              .toList();

      assertThat(core)
          .anyMatch(name -> name.startsWith("lib/pekko-remote_"))
          .allMatch(name -> name.endsWith("-1.7.1.jar"))
          .noneMatch(name -> name.contains("testkit"));
    }
  }

  @Test
  void no_shipped_configuration_allows_mixed_versions() throws IOException {
    try (var jar = new JarFile(NodeJar.path().toFile())) {
      for (JarEntry entry : Collections.list(jar.entries())) {
        if (entry.getName().endsWith(".conf")) {
          assertThat(new String(jar.getInputStream(entry).readAllBytes(), UTF_8))
              .as(entry.getName())
              .doesNotContain("fail-mixed-versions");
        }
      }
    }
  }
}
