package dchat.client.mcp;

import dchat.client.api.ClusterClient;
import dchat.client.cli.common.ExitCode;
import dchat.client.cli.common.NameOption;
import dchat.client.cli.common.NodesOption;
import dchat.client.cli.common.TimeoutOption;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Serves the Model Context Protocol until standard input ends. */
@Command(
    name = "mcp",
    description = "Let an AI assistant read the chat: an MCP server on standard input and output.",
    footer = {
      "",
      "Your assistant starts this command. To set that up, see 'dchat manual mcp'.",
      "",
      "Example:",
      "  dchat mcp --name ann --rooms ops,sales"
    })
public final class McpCommand implements Callable<Integer> {
  @Mixin private NodesOption nodes;
  @Mixin private NameOption name;
  @Mixin private TimeoutOption timeout;

  @Option(names = "--allow-posting", description = "Let the assistant post in your name.")
  private boolean allowsPosting;

  @Option(names = "--rooms", paramLabel = "ROOM,...", description = "Hide all other conversations.")
  private Optional<String> rooms = Optional.empty();

  @Override
  public Integer call() throws IOException {
    // The SDK would warn that the client has no logging backend.
    System.setProperty("slf4j.internal.verbosity", "ERROR");
    try (ClusterClient client = nodes.connectLazily()) {
      var access = new Access(client, name.given(), who -> NameOption.session(who, client), rooms);
      var posting =
          Optional.of(new Posting(timeout.value(), InstantSource.system()))
              .filter(any -> allowsPosting);
      new Tools(access, posting, System.out).serve(System.in);
    }
    return ExitCode.OK;
  }
}
