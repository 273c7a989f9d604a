package dchat.client.cli.cluster;

import dchat.client.api.ClusterClient;
import dchat.client.cli.common.Answers;
import dchat.client.cli.common.ExitCode;
import dchat.client.cli.common.NodesOption;
import dchat.client.cli.common.TimeoutOption;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Polls {@code /ready}. On a server, the launcher supplies the URL and CA of its own node. */
@Command(
    name = "ready",
    description = {
      "Wait until a node can serve clients, or show why it can't.",
      "If you name several nodes, one of them is enough."
    },
    footer = {"", "Example:", "  dchat cluster ready --node 10.0.0.10:9000 --timeout 5m"})
final class ClusterReady implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private NodesOption nodes;
  @Mixin private TimeoutOption timeout;

  @Override
  public Integer call() throws InterruptedException {
    long deadline = System.nanoTime() + timeout.value().toNanos();
    try (ClusterClient client = nodes.connectLazily()) {
      while (true) {
        List<String> reasons = new ArrayList<>();
        for (URI node : nodes.addresses()) {
          Optional<String> reason = client.whyNotReady(node);
          if (reason.isEmpty()) {
            return Answers.succeed(spec, node + " is ready");
          }
          reasons.add(node + " isn't ready: " + reason.get());
        }
        if (System.nanoTime() - deadline >= 0) {
          return Answers.fail(spec, String.join("; ", reasons), ExitCode.NO_LEADER);
        }
        Thread.sleep(client.settings().longestPause());
      }
    }
  }
}
