package dchat.client.cli.cluster;

import dchat.client.api.ClusterClient;
import dchat.client.api.cluster.ClusterChange;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Removes a member, dead or alive, possibly the leader itself. */
@Command(
    name = "remove",
    description = {
      "Remove a member, whether or not it is running. It may even be the leader.",
      "A removed node refuses webhooks, so delete its DNS records first."
    },
    footer = {"", "Example:", "  dchat cluster remove node1"})
final class ClusterRemove implements Callable<Integer> {
  @Mixin private ChangeOptions options;

  @Parameters(index = "0", paramLabel = "ID", description = "The member's id.")
  private String id;

  @Override
  public Integer call() {
    try (ClusterClient client = options.connect()) {
      return options.change(
          client,
          ClusterChange.remove(options.id(id)),
          detail ->
              options.tell(
                  detail.equals("isn't a member")
                      ? id + " isn't a member"
                      : id + " is no longer a member; you can stop its process"));
    }
  }
}
