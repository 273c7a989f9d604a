package dchat.node.restore;

import dchat.backup.BackupHeader;
import dchat.node.config.DataPath;
import dchat.node.config.ShellWords;
import dchat.node.config.StartException;
import dchat.storage.WorkFolder;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Creates a node's data folder from a backup. It is filled under a temporary name and renamed when
 * it is complete.
 */
@Command(
    name = "dchat restore",
    description = {
      "Create the data folder for the first node of a new cluster from a backup.",
      "It contains all messages and accounts. Everyone must sign in again.",
      "Invitations and codes for lost passwords no longer work.",
      "Webhooks and bots stop until they get new tokens, unless you add --keep-tokens.",
      "Backups of earlier releases are upgraded."
    },
    sortOptions = false,
    footer = {
      "",
      "Start the node with that folder and a new cluster name, then let others join:",
      "  dchat node --id node0 --data DIR --cluster-name NEW",
      "  dchat node --id node1 --join http://127.0.0.1:9000 --cluster-name NEW ...",
      "",
      "Exit codes: 0 restored, 1 failed and nothing was changed, 2 wrong options."
    })
public final class RestoreCommand implements Callable<Integer> {
  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Show this help.")
  private boolean help;

  @Parameters(
      arity = "1",
      paramLabel = "FILE",
      description =
          "A file from 'dchat backup', or a folder from 'dchat backup --into' for its newest"
              + " backup.")
  private Path source;

  @Option(
      names = "--data",
      required = true,
      paramLabel = "DIR",
      description = "The folder to create. It must not exist.")
  private Path data;

  @Option(
      names = "--keep-tokens",
      description =
          "Let webhooks and bots work with the tokens in the backup, including tokens that were"
              + " revoked after it was made.")
  private boolean keepTokens;

  @Option(
      names = "--skip-damaged-files",
      description =
          "Restore an incremental backup even if some of its shared files are missing or damaged.")
  private boolean skipsFiles;

  @Option(
      names = "--cluster-name",
      paramLabel = "NAME",
      description =
          "The new cluster's name, if its nodes are already configured. Refuses the old cluster's"
              + " name now instead of at the first start.")
  private Optional<String> clusterName = Optional.empty();

  private final PrintStream out;

  public RestoreCommand(PrintStream out) {
    this.out = out;
  }

  @Override
  public Integer call() throws IOException {
    Path target = DataPath.of(data.toString()).toAbsolutePath().normalize();
    if (Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
      throw new StartException.InTheWay(data + " already exists; choose a new folder");
    }
    WorkFolder.deleteAbandoned(
        WorkFolder.Work.RESTORE,
        target.getParent(),
        Pattern.quote(target.getFileName().toString()),
        out);
    var restoration =
        new Restoration(source, target.getParent(), clusterName, keepTokens, skipsFiles, out);
    try (WorkFolder folder = new WorkFolder(WorkFolder.Work.RESTORE, target, out)) {
      Restoration.Restored restored = restoration.fill(folder.path());
      folder.publish();
      restoration.report(restored, data);
    } catch (SQLException e) {
      throw new StartException.InTheWay("can't write to " + data + ": " + e.getMessage(), e);
    }
    if (clusterName.isEmpty()) {
      printHowToStart(restoration.header());
    }
    out.flush();
    return ExitCode.OK;
  }

  private void printHowToStart(BackupHeader header) {
    out.println(
        "start it as the first node of a new cluster: dchat node --id node0 --data "
            + ShellWords.quoted(data)
            + " --cluster-name NEW, with NEW other than "
            + header.cluster());
    out.println("on a server that 'dchat setup' manages, use 'dchat setup --restore' instead");
  }
}
