package dchat.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dchat.chat.file.FileHealth;
import dchat.compat.PromisedInterface;
import dchat.export.ExportCommand;
import dchat.http.api.HttpMeter;
import dchat.node.inspect.InspectCommand;
import dchat.node.recover.RecoverCommand;
import dchat.node.restore.RestoreCommand;
import dchat.node.setup.SetupCommand;
import dchat.raft.RaftActor.ClusterView;
import dchat.raft.RaftActor.PeerProgress;
import dchat.raft.cluster.Member;
import dchat.raft.cluster.Membership;
import dchat.raft.cluster.NodeId;
import dchat.raft.cluster.RaftStatus;
import dchat.raft.cluster.Timing;
import dchat.service.Overload;
import dchat.verification.VerificationStatus;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Scripts, configurations and dashboards made for the previous release still work. */
class PromisedNodeTest {
  @Test
  void every_option_of_the_node_still_exists() {
    Map<String, CommandLine> commands =
        Map.of(
            "node",
            Main.commandLine(System.err),
            "setup",
            new CommandLine(new SetupCommand(System.out, InstantSource.system())),
            "inspect",
            new CommandLine(new InspectCommand(System.out)),
            "restore",
            new CommandLine(new RestoreCommand(System.out)),
            "recover",
            new CommandLine(new RecoverCommand(System.out)),
            "export",
            new CommandLine(new ExportCommand(System.out, System.err)));
    Map<String, Set<String>> promised = PromisedInterface.groups("commands");
    commands.forEach(
        (name, command) ->
            assertThat(command.getCommandSpec().optionsMap().keySet())
                .as("dchat " + name)
                .containsAll(promised.get(name)));
  }

  @Test
  void every_setting_still_exists() {
    assertThat(
            ConfigFactory.defaultReference().entrySet().stream()
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet()))
        .containsAll(PromisedInterface.names("settings"));
  }

  @Test
  void every_metric_still_exists() {
    Member leader = Member.voter(new NodeId("node0"), "a:1");
    Member peer = Member.voter(new NodeId("node1"), "b:1");
    var status =
        new RaftStatus(
            leader.id(),
            RaftStatus.Role.LEADER,
            1,
            Optional.of(leader),
            1,
            1,
            1,
            1,
            Membership.of(leader, peer),
            true,
            false,
            Optional.empty());
    var progress = List.of(new PeerProgress(peer.id(), 1, Optional.of(1L)));
    Duration time = Duration.ofSeconds(1);
    var timing = new Timing(time, time, Map.of(peer.id(), time));
    try (var metrics = new NodeMetrics("chat", status)) {
      metrics.route("GET", "/ready").answered(200, 1);
      Set<String> names =
          metrics
              .page(
                  new HttpMeter.Moment(
                      new ClusterView(status, progress, List.of(), Optional.of(timing)),
                      true,
                      0,
                      VerificationStatus.NONE,
                      new FileHealth(0, 0, 0, 0, List.of()),
                      Overload.State.IDLE,
                      0))
              .lines()
              .filter(line -> line.startsWith("# TYPE dchat_"))
              .map(line -> line.split(" ")[2].substring("dchat_".length()))
              .collect(Collectors.toSet());
      assertThat(names).containsAll(PromisedInterface.names("metrics"));
    }
  }
}
