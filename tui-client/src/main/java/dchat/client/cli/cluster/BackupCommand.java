package dchat.client.cli.cluster;

import dchat.client.api.ClientSettings;
import dchat.client.api.ClusterClient;
import dchat.client.api.Outcome;
import dchat.client.api.cluster.Survey;
import dchat.client.api.files.Downloads;
import dchat.client.cli.common.AdminTokenOption;
import dchat.client.cli.common.Answers;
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
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.LongConsumer;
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
    footer = {"", "Example:", "  dchat backup --node 10.0.0.10:9000 monday.backup"})
public final class BackupCommand implements Callable<Integer> {
  private static final String UNVERIFIED =
      "dchat backup: warning: this copy couldn't be compared with a majority of the nodes, so it"
          + " may contain damage from that node's disk. Keep your earlier backups, check 'dchat"
          + " cluster status', and make another one when the nodes are up and upgraded.";

  private static final Duration LOOK = Duration.ofSeconds(2);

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

  @Parameters(paramLabel = "FILE", description = "The new file. It must not exist yet.")
  private Path file;

  private boolean showsProgress;

  @Override
  public Integer call() throws IOException, InterruptedException {
    showsProgress = Shell.isTerminal(2);
    List<URI> nodes = NodesOption.addresses(spec, from, trust);
    PartialFile.refuseDash(spec, file);
    if (Files.exists(file)) {
      throw new ParameterException(
          spec.commandLine(), file + " already exists; choose another name");
    }
    try (PartialFile partial = new PartialFile(file);
        ClusterClient client =
            new ClusterClient(
                ClientSettings.of(nodes, Optional.empty(), trust.context(), adminToken.token()))) {
      Downloads.BackupResult result = fetch(client, partial.channel());
      if (result.download() instanceof Outcome.Done) {
        partial.publish();
      }
      int code = tell(result.download());
      if (code == ExitCode.OK) {
        warn(result, client.survey(LOOK));
      }
      return code;
    }
  }

  private Downloads.BackupResult fetch(ClusterClient client, FileChannel out)
      throws IOException, InterruptedException {
    if (showsProgress) {
      spec.commandLine().getErr().print("waiting for the nodes to compare their data ...");
      spec.commandLine().getErr().flush();
    }
    try {
      return client.downloads().backup(!local, out, progress());
    } catch (IOException e) {
      throw new IOException("can't write to " + file + ": " + e.getMessage(), e);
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
  private void warn(Downloads.BackupResult result, Survey survey) {
    boolean foundNoMajority =
        survey.best().flatMap(best -> best.status().verification().latest()).stream()
            .anyMatch(latest -> latest.complete() && latest.agreeing().isEmpty());
    if (result.isUnverified() || foundNoMajority) {
      Answers.note(spec, UNVERIFIED);
    }
    // For example, the backup lacks a part of a file that is damaged on all nodes.
    survey.warnings().forEach(text -> Answers.note(spec, "warning: " + text));
  }

  private int tell(Outcome<Long> download) {
    if (showsProgress) {
      spec.commandLine().getErr().print("\r\u001b[K");
    }
    return switch (download) {
      case Outcome.Done(Long bytes) -> {
        String size = String.format(Locale.ROOT, "%,d bytes", bytes);
        spec.commandLine().getOut().println("backed up to " + file + ", " + size);
        yield ExitCode.OK;
      }
      case Outcome.Rejected(String code, String detail) -> Answers.refused(spec, code, detail);
      case Outcome.Unavailable(String detail) ->
          Answers.fail(spec, "no backup: " + detail, ExitCode.NO_LEADER);
      case Outcome.Unknown(String detail) ->
          Answers.fail(spec, "no backup: " + detail, ExitCode.FAILED);
    };
  }
}
