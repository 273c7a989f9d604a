package dchat.client.cli.cluster;

import dchat.client.api.ClusterClient;
import dchat.client.api.cluster.ClusterChange;
import dchat.client.api.common.ClusterStatus;
import dchat.client.cli.common.ExitCode;
import java.net.URI;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Adds a node that can't join by itself, and waits until it is a voter. */
@Command(
    name = "add",
    description = {
      "Add a node to the cluster. It becomes a voter once it has caught up.",
      "Not needed for nodes started with 'dchat node --join', if they have the admin token."
    },
    footer = {
      "",
      "Example:",
      "  dchat cluster add node3 --raft 10.0.0.13:10000",
      "",
      "Exit code 3 can also mean that the node is a member, but not a voter yet."
    })
final class ClusterAdd implements Callable<Integer> {
  private static final Pattern RAFT =
      Pattern.compile("([A-Za-z0-9.-]+|\\[[0-9A-Fa-f:.]+]):[0-9]{1,5}");

  @Mixin private ChangeOptions options;

  @Parameters(index = "0", paramLabel = "ID", description = "The node's id.")
  private String id;

  @Option(
      names = "--raft",
      required = true,
      paramLabel = "HOST:PORT",
      description =
          "Where other members reach the node, host:port, as in its dchat.raft.host and port.")
  private String raft;

  @Option(
      names = "--http",
      paramLabel = "URL",
      description = "Where clients reach the node. Default: the URL that the node announces.")
  private Optional<String> http = Optional.empty();

  @Option(names = "--no-wait", description = "Don't wait until it has caught up and is a voter.")
  private boolean noWait;

  @Override
  public Integer call() {
    if (!RAFT.matcher(raft).matches()) {
      throw options.wrong(
          "--raft must be host:port, not '%s'. Host names have no '_'; IPv6 addresses need brackets"
              .formatted(raft));
    }
    Optional<URI> url = http.map(this::url);
    try (ClusterClient client = options.connect()) {
      return options.change(
          client,
          ClusterChange.add(options.id(id), raft, url),
          detail ->
              noWait
                  ? options.tell(id + " is a member and becomes a voter once it has caught up")
                  : awaitVote(client));
    }
  }

  private URI url(String text) {
    return ClusterClient.parseAddress(text)
        .orElseThrow(() -> options.wrong("--http must be a URL, not '" + text + "'"));
  }

  private int awaitVote(ClusterClient client) {
    String said = "";
    do {
      Optional<ClusterStatus> status = options.look(client);
      Optional<ClusterStatus.Member> member =
          status.flatMap(s -> s.members().stream().filter(m -> m.id().equals(id)).findFirst());
      if (member.filter(ClusterStatus.Member::isVoter).isPresent()) {
        return options.tell(
            id + " is now a voter; members: " + ChangeOptions.describe(status.orElseThrow()));
      }
      String now = describe(status, member);
      if (!now.equals(said)) {
        said = now;
        options.note(now);
      }
    } while (options.waitForMore());
    options.note(
        "dchat: " + id + " is a member, but not a voter yet; it becomes one automatically");
    return ExitCode.UNKNOWN;
  }

  private String describe(Optional<ClusterStatus> status, Optional<ClusterStatus.Member> member) {
    if (status.isEmpty() || status.get().leader().isEmpty()) {
      return "no leader at the moment ...";
    }
    if (member.isEmpty()) {
      return "the leader doesn't list " + id + " at the moment ...";
    }
    boolean silent = member.get().reachable().filter(reachable -> !reachable).isPresent();
    if (silent) {
      return id + " doesn't answer at " + raft + "; is it running? ...";
    }
    return member.get().lag().isPresent()
        ? id + " is catching up: " + member.get().lag().getAsLong() + " entries to go ..."
        : id + " is catching up ...";
  }
}
