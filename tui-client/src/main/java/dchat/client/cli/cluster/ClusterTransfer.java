package dchat.client.cli.cluster;

import dchat.client.api.ClusterClient;
import dchat.client.api.cluster.ClusterChange;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Makes another node the leader without waiting for an election timeout. */
@Command(
    name = "transfer",
    description = "Make another voter the leader. Without an id, chooses the most up-to-date one.",
    footer = {"", "Examples:", "  dchat cluster transfer", "  dchat cluster transfer node2"})
final class ClusterTransfer implements Callable<Integer> {
  @Mixin private ChangeOptions options;

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "ID",
      description = "The id of the new leader.")
  private Optional<String> id = Optional.empty();

  @Override
  public Integer call() {
    try (ClusterClient client = options.connect()) {
      return options.change(client, ClusterChange.transfer(id.map(options::id)), options::tell);
    }
  }
}
