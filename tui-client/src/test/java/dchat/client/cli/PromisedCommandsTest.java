package dchat.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Scripts made for earlier releases still find every command and option. */
@Tag("gate")
class PromisedCommandsTest {
  private static final Path PROMISED = Path.of("../node/src/test/resources/compat");

  /** The launcher runs these with the node's program, whose tests check them. */
  private static final Set<String> OF_THE_NODE =
      Set.of("setup", "node", "inspect", "restore", "recover", "export");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "4f279f9", "3020de5", "224c263", "68bc6cf", "3b85a65", "44c0db0", "10201d4", "83c4353",
        "ed19a31", "1baaeef"
      })
  void every_command_and_option_still_exists(String commit) throws IOException {
    Path release = PROMISED.resolve(commit + ".interface.json");
    JsonNode commands = new ObjectMapper().readTree(release.toFile()).required("commands");
    CommandLine root = Main.commandLine();
    for (Map.Entry<String, JsonNode> promised : commands.properties()) {
      if (OF_THE_NODE.contains(promised.getKey())) {
        continue;
      }
      CommandLine command = root;
      for (String name : promised.getKey().split(" ")) {
        if (!name.isEmpty()) {
          assertThat(command.getSubcommands()).containsKey(name);
          command = command.getSubcommands().get(name);
        }
      }
      Set<String> options = new TreeSet<>();
      promised.getValue().forEach(option -> options.add(option.asText()));
      assertThat(command.getCommandSpec().optionsMap().keySet())
          .as("dchat " + promised.getKey())
          .containsAll(options);
    }
  }
}
