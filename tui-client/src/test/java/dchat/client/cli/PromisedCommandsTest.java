package dchat.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.compat.PromisedInterface;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Scripts made for the previous release still find every command and option. */
@Tag("gate")
class PromisedCommandsTest {
  /** The launcher runs these with the node's program, whose tests check them. */
  private static final Set<String> OF_THE_NODE =
      Set.of("setup", "node", "inspect", "restore", "recover", "export");

  @Test
  void every_command_and_option_still_exists() {
    CommandLine root = Main.commandLine();
    for (Map.Entry<String, Set<String>> promised :
        PromisedInterface.groups("commands").entrySet()) {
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
      assertThat(command.getCommandSpec().optionsMap().keySet())
          .as("dchat " + promised.getKey())
          .containsAll(promised.getValue());
    }
  }
}
