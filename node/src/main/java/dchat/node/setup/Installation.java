package dchat.node.setup;

import dchat.http.api.AdminToken;
import dchat.io.DurableFile;
import dchat.node.config.FirstStartMarker;
import dchat.node.config.NodeSettings;
import dchat.node.config.ShellWords;
import dchat.node.config.StartException.BadSettings;
import dchat.node.config.StartException.InTheWay;
import dchat.node.inspect.InspectCommand;
import dchat.node.setup.SetupFiles.Content;
import dchat.raft.cluster.Membership;
import dchat.storage.DataPlace;
import dchat.tls.CertificateAuthority;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Makes this machine a member of a cluster that is new to it: checks everything, moves old data
 * aside, writes the configuration, provides the new data, and starts the service.
 *
 * <p>That order makes a crash harmless. Until the configuration is complete, the node has neither
 * data nor a {@link FirstStartMarker}, so it can only wait, and the command can be repeated.
 */
final class Installation {
  private static final String ALTERNATIVES =
      " To replace its chat, add --restore FILE or --start-over. Both move the old data aside.";

  private final MachineOptions machine;
  private final NameOptions names;
  private final boolean mayReplace;
  private final Optional<SetupBackups> nightly;
  private final PrintStream out;
  private final InstantSource clock;
  private final Runnable afterStep;
  private final Optional<NodeSettings> before;
  private final Optional<Reconfiguration> change;

  /** Gives the configured node its data, or permission to start without. */
  interface DataStep {
    void run() throws IOException;
  }

  /**
   * @param mayReplace whether the machine may have a configuration or data
   */
  Installation(
      MachineOptions machine,
      NameOptions names,
      boolean mayReplace,
      Optional<SetupBackups> nightly,
      PrintStream out,
      InstantSource clock,
      Runnable afterStep) {
    this.machine = machine;
    this.names = names;
    this.mayReplace = mayReplace;
    this.nightly = nightly;
    this.out = out;
    this.clock = clock;
    this.afterStep = afterStep;
    if (Files.exists(machine.config()) && !mayReplace) {
      throw new InTheWay(
          "This machine is set up already, see " + machine.folder() + "." + ALTERNATIVES);
    }
    before = Optional.of(machine.config()).filter(Files::exists).map(SetupName::settings);
    if (before.isEmpty() && Files.exists(machine.folder())) {
      throw new InTheWay(
          "%s exists, but has no %s. Rename that folder first."
              .formatted(machine.folder(), SetupPlan.CONFIG));
    }
    change = before.flatMap(now -> Reconfiguration.of(machine, names, now, clock));
  }

  /** Returns the name of the cluster that the machine has belonged to so far. */
  Optional<String> formerCluster() {
    return before.map(NodeSettings::clusterName);
  }

  /** Returns the folder that contains the node's data folder, or will. */
  Path dataParent() {
    return before.isPresent() && before.get().data() instanceof DataPlace.Folder(Path data)
        ? data.toAbsolutePath().getParent()
        : machine.data();
  }

  /** Returns what {@code --backups} asks for. */
  Optional<SetupBackups> nightly() {
    return nightly;
  }

  /** Starts an empty chat. */
  void bootstrap() throws IOException, GeneralSecurityException {
    String cluster =
        machine
            .clusterName()
            .or(this::formerCluster)
            .orElseGet(() -> Prompt.ask("Name of the cluster", "chat"));
    SetupPlan plan = plan(cluster, Optional.empty(), Optional.empty());
    install(plan, () -> allowFirstStart(plan));
    explain(plan, "");
    out.println();
    out.println("For the first account, which owns the chat, run: sudo dchat invite");
  }

  /** Checks this machine and returns what to configure. */
  SetupPlan plan(String cluster, Optional<JoinCode> code, Optional<String> replaced) {
    if (!cluster.matches("[\\w.-]{1,64}")) {
      throw new BadSettings("The cluster's name must be 1 to 64 characters of A-Z a-z 0-9 _ . -");
    }
    if (code.isEmpty() && before.filter(NodeSettings::observer).isPresent()) {
      throw new InTheWay(
          "An observer can't start a cluster. Remove dchat.node.observer from %s first."
              .formatted(machine.config()));
    }
    SetupPlan plan =
        before.isPresent()
            ? keeping(before.get(), cluster)
            : machine.plan(
                cluster,
                code,
                replaced,
                address -> names.over(Optional.empty(), address, clock, Prompt::confirm));
    if (Files.exists(plan.data()) && !mayReplace) {
      throw new InTheWay(plan.data() + " has the data of an earlier node." + ALTERNATIVES);
    }
    if (code.isEmpty()) {
      before.ifPresent(now -> refuseSecondChat(now, plan.data()));
    }
    SetupChecks.requireSpace(plan.data().getParent());
    nightly.ifPresent(place -> place.prepare(SetupService.isInstalled()));
    return plan;
  }

  /** Two chats would run under one name, and the old one would lose its new messages later. */
  private void refuseSecondChat(NodeSettings now, Path data) {
    Optional<URI> ready;
    try (var peer =
        new SetupPeer(SetupRenewal.code(machine.folder().resolve(SetupPlan.JOIN_COMMAND)))) {
      ready = otherVoters(now, data).stream().filter(peer::isReady).findAny();
    } catch (IOException | GeneralSecurityException | InTheWay unusableCode) {
      // Damaged files must not prevent the command that replaces them.
      return;
    }
    if (ready.isPresent()) {
      throw new InTheWay(
          ("This machine's cluster still works: %s is ready. To replace its chat, first run 'sudo"
                  + " systemctl stop dchat' on all its servers. To repair only this machine, run a"
                  + " working server's join command here with --start-over --replace %s.")
              .formatted(ready.get(), now.id()));
    }
  }

  /** Returns the voters in the journal, or else the members through which this node has joined. */
  static List<URI> otherVoters(NodeSettings now, Path data) {
    Membership members;
    try {
      members = InspectCommand.journalIn(data).membership();
    } catch (RuntimeException lostOrDamaged) {
      return now.join();
    }
    return members.members().isEmpty()
        ? now.join()
        : members.voters().stream()
            .filter(voter -> !voter.id().equals(now.id()))
            .flatMap(voter -> voter.clientUrl().map(URI::create).stream())
            .toList();
  }

  private SetupPlan keeping(NodeSettings now, String cluster) {
    if (!(now.data() instanceof DataPlace.Folder(Path data))) {
      throw new InTheWay("This node uses PostgreSQL. See 'dchat manual operate/restore'.");
    }
    requireOwnFile(now, "dchat.raft.tls.ca", SetupPlan.AUTHORITY);
    requireOwnFile(now, "dchat.raft.tls.certificate", SetupPlan.CERTIFICATE);
    requireOwnFile(now, "dchat.raft.tls.key", SetupPlan.KEY);
    requireOwnFile(now, "dchat.http.admin-token-file", SetupPlan.ADMIN_TOKEN);
    return new SetupPlan(
        now.id().value(),
        cluster,
        now.raft().host(),
        change.map(Reconfiguration::port).orElse(now.http().port()),
        now.raft().port(),
        MachineOptions.isOpen(now),
        List.of(),
        change.map(Reconfiguration::chosen).or(() -> SetupName.of(now)),
        machine.folder(),
        data.toAbsolutePath());
  }

  /** With another file, the node would ignore the new secret and go on accepting the old one. */
  private void requireOwnFile(NodeSettings now, String key, String name) {
    Path own = machine.folder().resolve(name);
    if (!Path.of(now.config().getString(key)).normalize().equals(own)) {
      throw new InTheWay(
          "This command replaces %s, which the node doesn't use. Set %s to that file, or see 'dchat manual operate/restore'."
              .formatted(own, key));
    }
  }

  static void allowFirstStart(SetupPlan plan) throws IOException {
    Files.createDirectories(plan.data().getParent());
    DurableFile.replace(FirstStartMarker.of(plan.data()), "");
  }

  /** Installs the first node of a cluster. Its new CA locks out the nodes of any earlier one. */
  void install(SetupPlan plan, DataStep data) throws IOException, GeneralSecurityException {
    JoinCode code = plan.code(CertificateAuthority.newSecret());
    install(plan, code, code.firstAdminToken(), new CopiedSettings(), data);
  }

  void install(
      SetupPlan plan, JoinCode code, AdminToken token, CopiedSettings copied, DataStep data)
      throws IOException, GeneralSecurityException {
    Map<String, Content> files =
        before.isPresent() ? plan.changedFiles(code, token) : plan.files(code, token);
    copied.addTo(files, plan.folder());
    afterStep.run();
    new SetupAside(plan, out, afterStep).run(clock.instant());
    write(files);
    try {
      data.run();
      afterStep.run();
      start(plan, code);
    } catch (IOException | RuntimeException e) {
      if (before.isEmpty()) {
        // This attempt has created all three.
        Stream.of(plan.folder(), plan.data(), FirstStartMarker.of(plan.data()))
            .map(Optional::of)
            .forEach(SetupFiles::delete);
      }
      throw e;
    }
  }

  private void write(Map<String, Content> files) throws IOException {
    if (before.isEmpty()) {
      SetupFiles.write(machine.folder(), files);
    } else {
      for (Map.Entry<String, Content> file : files.entrySet()) {
        SetupFiles.replace(machine.folder().resolve(file.getKey()), file.getValue());
        afterStep.run();
      }
      change.ifPresent(Reconfiguration::write);
    }
    afterStep.run();
  }

  private void start(SetupPlan plan, JoinCode code) throws GeneralSecurityException {
    if (!machine.startsService()) {
      out.println("Configured. Start the node with this command:");
      out.println();
      out.println("  dchat node --config " + ShellWords.quoted(machine.config()));
      out.println();
      return;
    }
    out.println("Starting " + plan.id() + " ...");
    try (var peers = new SetupPeer(code)) {
      out.println(
          SetupService.start(() -> peers.isReady(plan.url()))
              ? plan.id() + " is ready at " + plan.url()
              : plan.id() + " isn't ready yet. 'journalctl -u dchat' shows what it is doing.");
    }
  }

  /**
   * Prints the DNS records or the proxy's configuration, and the join command.
   *
   * @param staleRecords which records to delete; may be empty
   */
  void explain(SetupPlan plan, String staleRecords) throws IOException {
    if (plan.name().isPresent()) {
      out.println(
          plan.name().get().instructions(plan.id(), plan.url(), plan.members(), plan.folder()));
      if (!staleRecords.isEmpty() && plan.name().get().proxy().isEmpty()) {
        out.printf("%s%n%n", staleRecords);
      }
    }
    Path command = plan.folder().resolve(SetupPlan.JOIN_COMMAND);
    out.printf(
        "To add another machine, install DChat there and run:%n%n  %s%n",
        Files.readString(command));
    out.println("Keep this command secret. Root can find it in " + command + ".");
  }
}
