package dchat.client.cli.accounts;

import dchat.client.api.ClusterClient;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import dchat.client.api.common.Session;
import dchat.client.cli.common.Answers;
import dchat.client.cli.common.NameOption;
import dchat.client.cli.common.NodesOption;
import dchat.client.local.SessionFolder;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Ends the session on this machine. */
@Command(
    name = "logout",
    description = "End the session that 'dchat login' or the chat has stored on this machine.",
    footer = {"", "Examples:", "  dchat logout", "  dchat logout --name backup-bot"})
public final class LogoutCommand implements Callable<Integer> {
  private static final Duration PATIENCE = Duration.ofSeconds(3);

  @Spec private CommandSpec spec;
  @Mixin private NodesOption nodes;
  @Mixin private NameOption name;

  @Override
  public Integer call() throws IOException {
    try (ClusterClient client = nodes.connect()) {
      Optional<Session> session = NameOption.session(name.given(), client);
      if (session.isEmpty()) {
        return Answers.succeed(spec, "nobody is signed in");
      }
      Outcome<Reply> outcome = client.accounts(PATIENCE).signOut(session.get());
      SessionFolder.of(System.getenv(), client::nodes).delete(session.get());
      boolean ended = outcome instanceof Outcome.Done || outcome instanceof Outcome.Rejected;
      String where =
          ended
              ? ""
              : " on this machine; the cluster didn't answer, so the session expires there later";
      return Answers.succeed(spec, "signed out " + session.get().name() + where);
    }
  }
}
