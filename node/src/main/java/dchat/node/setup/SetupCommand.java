package dchat.node.setup;

import dchat.node.config.NodeSettings;
import dchat.node.config.StartException.BadSettings;
import dchat.node.config.StartException.InTheWay;
import dchat.node.restore.Restoration;
import dchat.storage.WorkFolder;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Checks the options, and runs an {@link Installation} or a {@link Reconfiguration}. */
@Command(
    name = "dchat setup",
    description = {
      "Make this machine the first of a new cluster, and print the command for the next machine.",
      "Connections are encrypted, and only people with an account can use the chat."
    },
    sortOptions = false,
    footer = {
      "",
      "Examples:",
      "  sudo dchat setup --address 10.0.0.10",
      "  sudo dchat setup --join CODE",
      "  sudo dchat setup --join CODE --replace node1",
      "  sudo dchat setup --restore chat.backup",
      "  sudo dchat setup --name chat.example.org --acme",
      "  sudo dchat setup --name chat.example.org --certificate fullchain.pem --key privkey.pem",
      "  sudo dchat setup --address 10.0.0.10 --name chat.example.org --proxy caddy",
      "  sudo dchat setup --backups /mnt/backups/dchat",
      "",
      "Keep the join code secret: anyone who has it can become a member and read everything.",
      "If the admin token was replaced, --join asks for it, or reads DCHAT_ADMIN_TOKEN or"
          + " DCHAT_ADMIN_TOKEN_FILE.",
      "Exit codes: 0 success, 1 failed, 2 wrong options."
    })
public final class SetupCommand implements Callable<Integer> {
  private final PrintStream out;
  private final InstantSource clock;
  private final Map<String, String> environment;
  private final Runnable afterStep;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Show this help.")
  private boolean help;

  @Option(
      names = "--join",
      paramLabel = "CODE",
      preprocessor = WrappedJoinCode.class,
      description =
          "Join the cluster of the machine that printed this code, and copy its shared settings.")
  private Optional<String> code = Optional.empty();

  @Option(
      names = "--replace",
      paramLabel = "ID",
      description = "With --join: take the place of a member whose machine is lost.")
  private Optional<String> replaced = Optional.empty();

  @Option(
      names = "--restore",
      paramLabel = "FILE",
      description = {
        "Make this machine the first of a new cluster with the chat in this backup, or in the"
            + " newest one in this folder.",
        "A machine that is set up already keeps its names and settings. Its data is moved aside."
      })
  private Optional<Path> backup = Optional.empty();

  @Option(
      names = "--keep-tokens",
      description =
          "With --restore: keep the tokens of webhooks and bots, even those revoked since the"
              + " backup.")
  private boolean keepTokens;

  @Option(
      names = "--skip-damaged-files",
      description =
          "With --restore: accept an incremental backup even if some of its shared files are"
              + " missing or damaged.")
  private boolean skipsFiles;

  @Option(
      names = "--start-over",
      description =
          "Move this machine's data aside, then join with --join, or else start an empty chat.")
  private boolean startOver;

  @Mixin private MachineOptions machine = new MachineOptions();

  @Mixin private NameOptions names = new NameOptions();

  @Option(
      names = "--backups",
      paramLabel = "DIR",
      description = {
        "Make a checked backup into this folder every night, and delete old ones. 'off' disables"
            + " this.",
        "This also works on a machine that is set up already."
      })
  private Optional<String> backups = Optional.empty();

  @Option(
      names = "--renew",
      description = {
        "Only renew the certificates that this command made, if they expire soon.",
        "The package does this every day."
      })
  private boolean renew;

  public SetupCommand(PrintStream out, InstantSource clock) {
    this(out, clock, System.getenv(), () -> {});
  }

  /**
   * @param afterStep runs after each change to the disk, so that tests see what a crash would leave
   */
  SetupCommand(
      PrintStream out, InstantSource clock, Map<String, String> environment, Runnable afterStep) {
    this.out = out;
    this.clock = clock;
    this.environment = environment;
    this.afterStep = afterStep;
  }

  @Override
  public Integer call() throws GeneralSecurityException {
    boolean installs = code.isPresent() || backup.isPresent() || startOver;
    refuseContradictions(installs);
    if (renew) {
      SetupRenewal.renew(machine.folder(), clock.instant())
          .forEach(file -> out.println("Renewed " + file));
      return ExitCode.OK;
    }
    Optional<SetupBackups> nightly =
        backups.map(to -> SetupBackups.of(to, List.of(machine.folder(), machine.data())));
    boolean moves =
        machine.httpPort().isPresent() && Files.exists(machine.folder().resolve(SetupName.CONFIG));
    boolean changes = names.areGiven() || moves || nightly.isPresent();
    if (!installs && changes && Files.exists(machine.config())) {
      reconfigure(nightly);
    } else {
      nightly = install(nightly);
    }
    boolean isBackedUp = nightly.map(this::schedule).orElse(true);
    out.flush();
    return isBackedUp ? ExitCode.OK : ExitCode.SOFTWARE;
  }

  private void refuseContradictions(boolean installs) {
    if (renew && (installs || names.areGiven() || replaced.isPresent() || backups.isPresent())) {
      throw new BadSettings("--renew can't be combined with options that change the machine.");
    }
    if (replaced.isPresent() && code.isEmpty()) {
      throw new BadSettings("--replace needs --join with the code from a working member.");
    }
    if (backup.isPresent() && (code.isPresent() || machine.isOpen())) {
      throw new BadSettings(
          "--restore starts a new cluster with the backup's policy. Leave out --join and --open.");
    }
    if (skipsFiles && backup.isEmpty()) {
      throw new BadSettings("--skip-damaged-files needs --restore.");
    }
    if (keepTokens && backup.isEmpty()) {
      throw new BadSettings("--keep-tokens needs --restore.");
    }
  }

  private void reconfigure(Optional<SetupBackups> nightly) {
    NodeSettings before = SetupName.settings(machine.config());
    machine.requireSameCluster(before);
    Optional<Reconfiguration> change = Reconfiguration.of(machine, names, before, clock);
    nightly.ifPresent(place -> place.prepare(SetupService.isInstalled()));
    if (change.isPresent()) {
      change.get().run(out);
    } else if (nightly.isEmpty()) {
      out.println("Nothing has changed.");
    }
  }

  /** Returns the backups to schedule: the given ones, or the cluster's. */
  private Optional<SetupBackups> install(Optional<SetupBackups> nightly)
      throws GeneralSecurityException {
    Optional<JoinCode> joined = code.map(JoinCode::parse);
    var installation =
        new Installation(
            machine, names, startOver || backup.isPresent(), nightly, out, clock, afterStep);
    try {
      if (joined.isPresent()) {
        return new SetupJoin(joined.get(), replaced, environment, out)
            .run(installation, machine, clock);
      }
      if (backup.isPresent()) {
        Path parent = installation.dataParent();
        WorkFolder.deleteAbandoned(WorkFolder.Work.RESTORE, parent, ".+", out);
        var restoration =
            new Restoration(
                backup.get(), parent, machine.clusterName(), keepTokens, skipsFiles, out);
        new SetupRestore(restoration, out).run(installation, machine);
      } else {
        installation.bootstrap();
      }
      return nightly;
    } catch (IOException | SQLException e) {
      throw new InTheWay(
          "The setup didn't finish: %s. No data was deleted. Check the free space, and run this again with sudo."
              .formatted(e.getMessage()),
          e);
    }
  }

  private boolean schedule(SetupBackups nightly) {
    if (SetupService.isInstalled()) {
      return nightly.enable(out, machine.data(), machine.startsService());
    }
    nightly.explain(out);
    return true;
  }
}
