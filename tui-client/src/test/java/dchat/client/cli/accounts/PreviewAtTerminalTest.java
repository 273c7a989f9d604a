package dchat.client.cli.accounts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dchat.client.fake.Cli;
import dchat.client.fake.FakeCluster;
import dchat.client.fake.FakeNode;
import dchat.client.fake.Tmux;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A person at a terminal learns what an action against an account would stop. */
@Tag("gate")
class PreviewAtTerminalTest {
  private static final String WARNING = "ann is the only person on call in @oncall.";

  @ParameterizedTest
  @CsvSource({"deactivate ann, no, 1, 1", "limit ann --rooms=ops, yes, 0, 2"})
  void the_warning_comes_before_the_question(
      String words, String answer, int exitCode, int requests, @TempDir Path folder) {
    assumeTrue(Tmux.isInstalled(), "tmux is not installed");
    try (var cluster = new FakeCluster(1)) {
      FakeNode node = cluster.node(0);
      node.respond("/v1/accounts/ann/", "{\"warnings\":[\"" + WARNING + "\"]}", "{\"index\":9}");
      String[] command = ("account " + words + " --node " + node.url()).split(" ");
      Map<String, String> environment = Map.of("XDG_STATE_HOME", folder.toString());
      try (var terminal = new Tmux(folder, 200, 24, environment, Cli.command(command))) {
        assertThat(terminal.awaitPattern("Type yes|exit").screen()).contains(WARNING, "Type yes");
        terminal.type(answer).press("Enter").awaitText("exit " + exitCode);
      }
      assertThat(node.requests()).hasSize(requests);
      assertThat(node.requests().getFirst().path()).startsWith("/v1/accounts/ann/preview");
    }
  }
}
