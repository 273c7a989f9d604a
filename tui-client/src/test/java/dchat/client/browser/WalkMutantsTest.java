package dchat.client.browser;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.browser.BrowserWalkMutantsIT.Mutant;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Notices without a browser when a change to the page or its bundler breaks a walk's mutant. */
@Tag("gate")
class WalkMutantsTest {
  @ParameterizedTest(name = "{0}")
  @EnumSource
  void a_mutant_matches_one_place_in_the_bundle(Mutant mutant) throws IOException {
    try (FileSystem jar = FileSystems.newFileSystem(Path.of("../node/target/dchat-node.jar"))) {
      assertThat(mutant.placesIn(Files.readString(jar.getPath("dchat/web/bundle.js")))).isOne();
    }
  }
}
