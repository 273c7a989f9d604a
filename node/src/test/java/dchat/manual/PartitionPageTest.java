package dchat.manual;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class PartitionPageTest {
  @Test
  void the_page_shows_the_test_that_the_build_runs() throws IOException {
    String test = Files.readString(Path.of("src/test/java/dchat/raft/MinorityPartitionTest.java"));
    new ManualPage("develop/partitions.md").assertSection("test", "```java\n" + test + "```");
  }
}
