package dchat.client.cli.cluster;

import dchat.backup.UnusableBackup;
import dchat.client.api.ClientSettings;
import dchat.client.api.ClusterClient;
import dchat.client.api.Outcome;
import dchat.client.api.cluster.ClusterCalls;
import dchat.client.api.cluster.Survey;
import dchat.client.api.files.Downloads;
import dchat.client.api.files.FileUsage;
import dchat.client.cli.common.AdminTokenOption;
import dchat.client.cli.common.Answers;
import dchat.client.cli.common.DurationConverter;
import dchat.client.cli.common.ExitCode;
import dchat.client.cli.common.NodesOption;
import dchat.client.cli.common.PartialFile;
import dchat.client.cli.common.TrustOption;
import dchat.client.local.Shell;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Writes the whole chat into a file while the cluster runs. */
@Command(
    name = "backup",
    description = {
      "Save the whole chat at one moment to a file, while the cluster keeps running.",
      "The nodes first compare their data, which may take minutes in a large chat.",
      "The file contains all accounts with their password hashes, and all direct messages, so only"
          + " its owner can read it. 'dchat restore' creates a new cluster from it."
    },
    footer = {
      "",
      "Examples:",
      "  dchat backup --node 10.0.0.10:9000 monday.backup",
      "  dchat backup --into /var/backups/dchat --incremental --keep-monthly 12",
      "  dchat backup --check /var/backups/dchat"
    })
public final class BackupCommand implements Callable<Integer> {
  private static final String UNVERIFIED =
      "dchat backup: warning: this copy couldn't be compared with a majority of the nodes, so it"
          + " may contain damage from that node's disk. Keep your earlier backups, check 'dchat"
          + " cluster status', and make another one when the nodes are up and upgraded.";

  private static final Duration LOOK = Duration.ofSeconds(2);
  private static final Duration RETRY_EVERY = Duration.ofSeconds(1);
  private static final Duration CONFIRM_WITHIN = Duration.ofSeconds(5);

  @Spec private CommandSpec spec;

  @Option(
      names = "--node",
      split = ",",
      paramLabel = "URL",
      description = {
        "The node to back up, or several, separated by commas, to try in this order.",
        "Default: $DCHAT_NODES, or 127.0.0.1 with ports 9000, 9001 and 9002."
      })
  private List<String> from = List.of();

  @Mixin private TrustOption trust;
  @Mixin private AdminTokenOption adminToken;

  @Option(
      names = "--local",
      description =
          "Save what the node has, even without a majority. The latest messages may be missing.")
  private boolean local;

  @Option(
      names = "--into",
      paramLabel = "DIR",
      description =
          "Instead of FILE: save to a file with a dated name in this folder, read it back, and"
              + " then delete old backups of the same chat there.")
  private Optional<Path> into = Optional.empty();

  @Option(
      names = "--incremental",
      arity = "0..1",
      paramLabel = "WHEN",
      fallbackValue = "true",
      defaultValue = "${env:DCHAT_BACKUP_INCREMENTAL:-false}",
      description = {
        "With --into: store each shared file only once, in DIR/dchat-files. Such a backup can't be"
            + " restored without that folder.",
        "WHEN is true, false, or auto: like the newest backup in DIR, and true in a new folder."
            + " Without this option: $DCHAT_BACKUP_INCREMENTAL, or false."
      })
  private String incremental;

  @Mixin private RetentionOptions keep;

  @Option(
      names = "--retry-for",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description = "How long to keep trying while no node can provide a backup. Default: 15s.")
  private Duration retryFor = Duration.ofSeconds(15);

  @Option(
      names = "--check",
      paramLabel = "PATH",
      description =
          "Make no backup: list the backups in this folder, or this one file, and read each"
              + " completely to check it.")
  private Optional<Path> check = Optional.empty();

  @Parameters(
      arity = "0..1",
      paramLabel = "FILE",
      description = "The new file. It must not exist yet.")
  private Optional<Path> file = Optional.empty();

  private boolean showsProgress;

  private static final class DiskFull extends IOException {
    DiskFull(IOException cause) {
      super(cause.getMessage(), cause);
    }
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (Stream.of(file, into, check).filter(Optional::isPresent).count() != 1) {
      throw new ParameterException(spec.commandLine(), "name either FILE, --into or --check");
    }
    if (into.isEmpty() && RetentionOptions.areGiven(spec)) {
      throw new ParameterException(spec.commandLine(), "the --keep options need --into");
    }
    if (into.isEmpty() && spec.commandLine().getParseResult().hasMatchedOption("--incremental")) {
      throw new ParameterException(spec.commandLine(), "--incremental needs --into");
    }
    if (check.isPresent()) {
      return BackupCheck.run(spec, check.get());
    }
    showsProgress = Shell.isTerminal(2);
    List<URI> nodes = NodesOption.addresses(spec, from, trust);
    try (ClusterClient client =
        new ClusterClient(
            ClientSettings.of(nodes, Optional.empty(), trust.context(), adminToken.token()))) {
      return into.isPresent() ? saveInto(client, into.get()) : saveAs(client, file.orElseThrow());
    }
  }

  private int saveAs(ClusterClient client, Path target) throws IOException, InterruptedException {
    PartialFile.refuseDash(spec, target);
    if (Files.exists(target)) {
      String advice =
          Files.isDirectory(target) ? "for a folder, use --into" : "choose another name";
      throw new ParameterException(spec.commandLine(), target + " already exists; " + advice);
    }
    try (PartialFile partial = new PartialFile(target)) {
      Downloads.BackupResult result = fetch(client, partial.channel(), Optional.empty(), target);
      if (result.download() instanceof Outcome.Done) {
        partial.publish();
      }
      int code = tell(result.download(), target);
      if (code == ExitCode.OK) {
        confirm(client);
        warnings(result.isUnverified(), client.survey(LOOK))
            .forEach(text -> Answers.note(spec, text));
      }
      return code;
    }
  }

  private int saveInto(ClusterClient client, Path folder) throws IOException, InterruptedException {
    BackupRetention retention = keep.retention(spec);
    try (var rotation = new BackupRotation(spec, folder, isIncremental(folder), () -> {})) {
      for (boolean isRetry = false; ; isRetry = true) {
        try {
          return addBackup(client, rotation, retention);
        } catch (UnusableBackup e) {
          return Answers.fail(spec, "no backup: " + e.getMessage(), ExitCode.FAILED);
        } catch (DiskFull e) {
          Survey survey = client.survey(LOOK);
          Optional<String> chat = survey.best().flatMap(best -> client.chatAt(best.from()));
          // Delete old backups only if a successful run would delete them too.
          boolean mayDelete = !isRetry && !local && warnings(false, survey).isEmpty();
          if (!rotation.makeRoom(mayDelete ? chat : Optional.empty(), retention)) {
            long needed = rotation.neededBytes(chat.orElse(""), sharedFileBytes(client));
            throw new IOException(e.getMessage() + ". " + rotation.spaceAdvice(needed), e);
          }
        }
      }
    }
  }

  private static long sharedFileBytes(ClusterClient client) {
    Outcome<FileUsage> usage = client.call(FileUsage.call(), CONFIRM_WITHIN, progress -> {});
    return usage instanceof Outcome.Done(FileUsage files) ? files.bytes() : 0;
  }

  private boolean isIncremental(Path folder) throws IOException {
    return switch (incremental) {
      case "true" -> true;
      case "false" -> false;
      case "auto" -> BackupRotation.suitsIncremental(folder);
      default ->
          throw new ParameterException(
              spec.commandLine(), "--incremental must be true, false or auto, not " + incremental);
    };
  }

  private int addBackup(ClusterClient client, BackupRotation rotation, BackupRetention retention)
      throws IOException, InterruptedException {
    Path folder = into.orElseThrow();
    Downloads.BackupResult result;
    Path published;
    try (PartialFile partial = rotation.begin()) {
      try {
        result = fetch(client, partial.channel(), rotation.stores(), folder);
      } catch (IOException e) {
        throw rotation.isFull(e) ? new DiskFull(e) : e;
      }
      if (!(result.download() instanceof Outcome.Done)) {
        rotation.reportInterruption();
        return tell(result.download(), folder);
      }
      published = rotation.publish(partial, result.chat());
    }
    tell(result.download(), published);
    rotation.reportFiles();
    confirm(client);
    List<String> warnings = warnings(result.isUnverified(), client.survey(LOOK));
    warnings.forEach(text -> Answers.note(spec, text));
    if (local || !warnings.isEmpty()) {
      Answers.note(spec, "no old backup was deleted, because this one may lack something");
    } else {
      rotation.thinOut(published, retention);
    }
    rotation.warnIfNearlyFull(published);
    return ExitCode.OK;
  }

  /** Nodes of 0.3.0 refuse this. They don't warn of old backups either. */
  private void confirm(ClusterClient client) {
    if (!local
        && client.call(ClusterCalls.backupStored(), CONFIRM_WITHIN, progress -> {})
            instanceof Outcome.Unavailable<?>(String detail)) {
      Answers.note(spec, "the backup is complete, but the cluster hasn't recorded it: " + detail);
    }
  }

  private Downloads.BackupResult fetch(
      ClusterClient client, FileChannel out, Optional<Downloads.Stores> stores, Path target)
      throws IOException, InterruptedException {
    if (showsProgress) {
      spec.commandLine().getErr().print("waiting for the nodes to compare their data ...");
      spec.commandLine().getErr().flush();
    }
    long started = System.nanoTime();
    try {
      while (true) {
        Downloads.BackupResult result = client.downloads().backup(!local, out, stores, progress());
        if (!(result.download() instanceof Outcome.Unavailable)
            || !retryFor.minusNanos(System.nanoTime() - started).isPositive()) {
          return result;
        }
        Thread.sleep(RETRY_EVERY);
      }
    } catch (IOException e) {
      throw new IOException("can't write to " + target + ": " + e.getMessage(), e);
    } finally {
      if (showsProgress) {
        spec.commandLine().getErr().print("\r\u001b[K");
        spec.commandLine().getErr().flush();
      }
    }
  }

  private LongConsumer progress() {
    PrintWriter err = spec.commandLine().getErr();
    long[] shownMegabytes = {0};
    return showsProgress
        ? bytes -> {
          long megabytes = bytes >> 20;
          if (megabytes > shownMegabytes[0]) {
            shownMegabytes[0] = megabytes;
            err.printf("\r\u001b[K%d MiB ...", megabytes);
            err.flush();
          }
        }
        : bytes -> {};
  }

  /** The node of a large chat answers before it has a verdict, so its status has to tell. */
  private static List<String> warnings(boolean isUnverified, Survey survey) {
    List<String> warnings = new ArrayList<>();
    boolean foundNoMajority =
        survey.best().flatMap(best -> best.status().verification().latest()).stream()
            .anyMatch(latest -> latest.complete() && latest.agreeing().isEmpty());
    if (isUnverified || foundNoMajority) {
      warnings.add(UNVERIFIED);
    }
    // For example, the backup lacks a part of a file that is damaged on all nodes.
    survey.warnings().forEach(text -> warnings.add("warning: " + text));
    return warnings;
  }

  private int tell(Outcome<Long> download, Path target) {
    return switch (download) {
      case Outcome.Done(Long bytes) -> {
        String size = String.format(Locale.ROOT, "%,d bytes", bytes);
        yield Answers.succeed(spec, "backed up to " + target + ", " + size);
      }
      case Outcome.Rejected(String code, String detail) -> Answers.refused(spec, code, detail);
      case Outcome.Unavailable(String detail) ->
          Answers.fail(spec, "no backup: " + detail, ExitCode.NO_LEADER);
      case Outcome.Unknown(String detail) ->
          Answers.fail(spec, "no backup: " + detail, ExitCode.FAILED);
    };
  }
}
