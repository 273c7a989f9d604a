package dchat.client.cli;

import dchat.client.api.ClusterClient;
import dchat.client.api.ConversationId;
import dchat.client.cli.common.ExitCode;
import dchat.client.cli.common.NameOption;
import dchat.client.cli.common.NodesOption;
import dchat.client.local.NameFile;
import dchat.client.local.SessionFolder;
import dchat.client.local.StateFolder;
import dchat.client.tui.ChatSession;
import dchat.client.tui.Host;
import dchat.client.tui.PlainChat;
import dchat.client.tui.ScreenChat;
import dchat.client.tui.files.OutboxFolder;
import dchat.client.tui.files.SettingsFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The chat for people. */
@Command(
    name = "chat",
    description = "Open the chat, full screen or line by line.",
    footer = {
      "",
      "Examples:",
      "  dchat chat",
      "  dchat chat --node https://10.0.0.10:9000 --ca ca.pem --name ann",
      "",
      "In the chat, F1 or /help explains keys, commands and symbols."
    })
final class ChatCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private NodesOption nodes;
  @Mixin private NameOption name;

  @Option(names = "--room", paramLabel = "ROOM", description = "The first room.")
  private Optional<String> room = Optional.empty();

  @Option(
      names = "--plain",
      description = "Line by line, for pipes and screen readers. The default without a terminal.")
  private boolean plain;

  @Override
  public Integer call() throws IOException, InterruptedException {
    boolean terminal = ScreenChat.isPossible();
    NameFile names = NameFile.of(System.getenv());
    try (ClusterClient client = nodes.connectLazily()) {
      ChatSession session =
          new ChatSession(
              client,
              name.given().or(names::read),
              room.map(ConversationId::parse),
              names,
              Optional.of(SessionFolder.of(System.getenv(), client::nodes)),
              SettingsFile.of(System.getenv()),
              outbox(client, terminal),
              Host.NONE);
      PrintWriter out = spec.commandLine().getOut();
      if (plain || !terminal) {
        return PlainChat.run(session, System.in, out);
      }
      ScreenChat.run(session).ifPresent(out::println);
      out.flush();
      return ExitCode.OK;
    }
  }

  /**
   * Returns no outbox for scripts, because they can repeat their input themselves. The exit code
   * shows whether they must.
   */
  private static Optional<OutboxFolder> outbox(ClusterClient client, boolean terminal) {
    return terminal
        ? Optional.of(
            new OutboxFolder(
                StateFolder.of(System.getenv()).resolve("outbox"), client::nodes, client::chat))
        : Optional.empty();
  }
}
