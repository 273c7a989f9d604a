package dchat.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Most tests run on the class folder, but Maven silently leaves some names out of a jar. */
@Tag("processes")
@Tag("extended")
@Tag("operations")
class JarContentsTest {
  @Test
  void the_jar_has_every_class_resource_and_page_of_the_manual() throws IOException {
    Path classes = Path.of("target/classes");
    try (var jar = new JarFile(NodeJar.path().toFile());
        var files = Files.walk(classes)) {
      assertThat(files.filter(Files::isRegularFile).map(classes::relativize).map(Path::toString))
          .contains("manual/README.html")
          .filteredOn(name -> jar.getEntry(name) == null)
          .isEmpty();
    }
  }
}
