package dchat.node.setup;

import dchat.node.config.DataPath;
import dchat.node.config.HostPort;
import dchat.node.config.NodeSettings;
import dchat.node.config.StartException.BadSettings;
import dchat.node.config.StartException.InTheWay;
import dchat.raft.cluster.NodeId;
import dchat.storage.DataPlace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options of {@code dchat setup} about this machine's identity, ports and folders. */
final class MachineOptions {
  private static final int USUAL_PORT = 9000;
  static final String ANOTHER_HTTP_PORT = "choose another port with --http-port";
  private static final String ANOTHER_RAFT_PORT = "choose another port with --raft-port";

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Option(
      names = "--address",
      paramLabel = "HOST",
      description = "The address at which other machines and clients reach this one.")
  private Optional<String> address = Optional.empty();

  @Option(
      names = "--cluster-name",
      paramLabel = "NAME",
      description = "Default: chat, or a new name with --restore.")
  private Optional<String> clusterName = Optional.empty();

  @Option(
      names = "--open",
      description = "Let guests read and write. Once the chat has an owner, let anyone register.")
  private boolean open;

  @Option(names = "--id", paramLabel = "ID", description = "Default: this machine's name.")
  private Optional<String> id = Optional.empty();

  @Option(
      names = "--http-port",
      paramLabel = "PORT",
      description = "Port for clients. Default: 9000, or 443 with --acme.")
  private Optional<Integer> chosenPort = Optional.empty();

  @Option(
      names = "--raft-port",
      paramLabel = "PORT",
      defaultValue = "10000",
      description = "Port for the other machines. Default: ${DEFAULT-VALUE}.")
  private int raftPort;

  @Option(
      names = "--nat",
      description = "The address is translated (NAT), so this machine doesn't have it.")
  private boolean nat;

  @Option(
      names = "--config",
      paramLabel = "DIR",
      defaultValue = "/etc/dchat",
      description = "Folder to write the configuration to. Default: ${DEFAULT-VALUE}.")
  private Path folder;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      defaultValue = "/var/lib/dchat",
      description = "Folder for the databases. Default: ${DEFAULT-VALUE}.")
  private Path data;

  @Option(names = "--no-start", description = "Don't start the service.")
  private boolean noStart;

  Path folder() {
    return folder.toAbsolutePath().normalize();
  }

  Path config() {
    return folder().resolve(SetupPlan.CONFIG);
  }

  Path data() {
    return DataPath.of(data.toString()).toAbsolutePath().normalize();
  }

  Optional<Integer> httpPort() {
    return chosenPort;
  }

  boolean isOpen() {
    return open;
  }

  boolean startsService() {
    return !noStart && SetupService.isInstalled();
  }

  Optional<String> clusterName() {
    return clusterName;
  }

  /** Options may repeat what the machine has, so that a script can run one command again. */
  void requireSameMachine(NodeSettings now) {
    Path ownData = data().resolve(now.id().value());
    refuseChange("--address", address.equals(Optional.of(now.raft().host())));
    refuseChange("--id", id.equals(Optional.of(now.id().value())));
    refuseChange("--raft-port", raftPort == now.raft().port());
    refuseChange("--open", isOpen(now));
    refuseChange(
        "--data", !(now.data() instanceof DataPlace.Folder(Path own)) || own.equals(ownData));
  }

  void requireSameCluster(NodeSettings now) {
    refuseChange("--cluster-name", clusterName.equals(Optional.of(now.clusterName())));
  }

  static boolean isOpen(NodeSettings now) {
    return now.config().getString("dchat.accounts.guests").equals("allow");
  }

  private void refuseChange(String option, boolean isSame) {
    if (!isSame && spec.commandLine().getParseResult().hasMatchedOption(option)) {
      throw new BadSettings(
          "%s can't change a machine that is set up already. See %s.".formatted(option, config()));
    }
  }

  /**
   * Checks a new machine and returns what to configure.
   *
   * @param namesAt returns the names of a machine with this address
   */
  SetupPlan plan(
      String cluster,
      Optional<JoinCode> code,
      Optional<String> replaced,
      Function<String, Optional<SetupName>> namesAt) {
    String host = address.orElseGet(this::askForAddress);
    Optional<SetupName> chosen = namesAt.apply(host);
    boolean usesAcme = chosen.flatMap(SetupName::acme).isPresent();
    int httpPort = chosenPort.orElse(usesAcme ? SetupName.HTTPS : USUAL_PORT);
    String node = id.or(() -> replaced).orElseGet(MachineOptions::machineName);
    SetupPlan plan;
    try {
      plan =
          new SetupPlan(
              new NodeId(node).value(),
              cluster,
              new HostPort(host, httpPort).host(),
              httpPort,
              new HostPort(host, raftPort).port(),
              code.map(JoinCode::open).orElse(open),
              List.of(),
              chosen,
              folder(),
              data().resolve(node));
    } catch (IllegalArgumentException e) {
      throw new BadSettings(e.getMessage(), e);
    }
    chosen.ifPresent(name -> name.refuseAsAddress(node, host));
    chosen.ifPresent(name -> name.refuseProxyPort(httpPort, host));
    if (!nat) {
      SetupChecks.requireOwnAddress(host);
    }
    SetupChecks.requireFreePort(httpPort, ANOTHER_HTTP_PORT);
    if (usesAcme) {
      requirePortEighty();
    }
    SetupChecks.requireFreePort(raftPort, ANOTHER_RAFT_PORT);
    // dchat.presence.port, by default.
    SetupChecks.requireFreePort(raftPort + 1000, ANOTHER_RAFT_PORT);
    if (!data().startsWith(SetupService.DATA) && startsService()) {
      throw new InTheWay(
          "The service can write to %s only. To use another disk, mount it there, and leave out --data."
              .formatted(SetupService.DATA));
    }
    return plan;
  }

  static void requirePortEighty() {
    SetupChecks.requireFreePort(80, "use --certificate instead of --acme");
  }

  private String askForAddress() {
    List<String> own = SetupChecks.ownAddresses();
    if (own.isEmpty()) {
      throw new BadSettings("This machine has no address that others can reach. Give --address.");
    }
    if (own.size() > 1 && System.console() == null) {
      throw new BadSettings(
          "This machine has several addresses. Choose one with --address: "
              + String.join(", ", own));
    }
    return Prompt.ask("Address of this machine for the others and for clients", own.getFirst());
  }

  /** Returns the first part of the machine's name. It needn't be in DNS. */
  private static String machineName() {
    try {
      return Files.readString(Path.of("/proc/sys/kernel/hostname"))
          .strip()
          .replaceFirst("\\..*", "");
    } catch (IOException e) {
      throw new BadSettings("This machine has no name. Choose one for its node with --id.", e);
    }
  }
}
