package dchat.client.cli;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dchat.client.fake.Cli;
import dchat.client.fake.FakeCluster;
import dchat.client.fake.Tmux;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the client as on Windows: under that name, and without {@code sh}. */
@Tag("gate")
class WindowsConsoleTest {
  @TempDir private Path state;

  @Test
  void the_chat_goes_on_after_a_mistake_and_says_where_to_sign_in() {
    assumeTrue(Tmux.isInstalled(), "tmux is not installed");
    try (FakeCluster cluster = new FakeCluster(1)) {
      String nodes = cluster.urls().stream().map(URI::toString).collect(Collectors.joining(","));
      List<String> command = new ArrayList<>(List.of("env", "PATH=/nowhere"));
      command.addAll(Cli.command("chat", "--name", "ann"));
      command.add(3, "-Dos.name=Windows");
      Map<String, String> environment =
          Map.of("DCHAT_NODES", nodes, "XDG_STATE_HOME", state.toString(), "LC_ALL", "C.UTF-8");
      try (Tmux terminal = new Tmux(state, 80, 24, environment, command)) {
        terminal.awaitText("LIVE").type("/join ops").press("Enter").awaitText("there is no room");
        terminal.type("/login").press("Enter").awaitText("sign in with 'dchat login' first");
        terminal.type("hello").press("Enter").awaitText("#general ann: hello");
        terminal.type("/quit").press("Enter").awaitText("exit 0");
      }
    }
  }
}
