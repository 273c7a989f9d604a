package dchat.client.cli;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.client.api.ClusterClient;
import dchat.client.api.Session;
import dchat.client.exports.Export;
import dchat.client.exports.People;
import dchat.client.exports.Room;
import dchat.client.exports.Spool;
import dchat.client.tui.terminal.Shell;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Takes over the rooms and messages of another chat. */
@Command(
    name = "import",
    description = {
      "Take over the rooms and messages of Slack or Mattermost, while people use the chat.",
      "Only owners and administrators can do that. It can be repeated after a failure, with a newer"
          + " export, or when more people have registered: nothing appears twice."
    },
    footer = {
      "",
      "Examples:",
      "  dchat import --dry-run export.zip",
      "  dchat import export.zip",
      "  dchat import export.zip --account carol=caro --account bob="
    })
final class ImportCommand implements Callable<Integer> {
  private static final long DAY_MILLIS = 24L * 60 * 60_000;

  /** What to do with messages that are older than the policy allows. */
  enum Old {
    KEEP,
    SKIP
  }

  @Spec private CommandSpec spec;
  @Mixin private NodesOption nodes;
  @Mixin private NameOption name;
  @Mixin private AdminTokenOption adminToken;

  @Parameters(
      paramLabel = "EXPORT",
      description = "The .zip file of the export, or the folder with its files.")
  private Path file;

  @Option(names = "--dry-run", description = "Only show what would happen.")
  private boolean dryRun;

  @Option(names = "--yes", description = "Don't ask. Needed in scripts.")
  private boolean agreed;

  @Option(
      names = "--account",
      paramLabel = "NAME=ACCOUNT",
      description = {
        "The account of a person in the export. Repeat it for several people. Without an account"
            + " after the = the person gets none.",
        "Default: the account with the same name."
      })
  private Map<String, String> chosen = Map.of();

  @Option(
      names = "--old-messages",
      paramLabel = "WHAT",
      description =
          "What to do with messages that are older than this chat keeps them: 'keep' them in the"
              + " imported rooms, or 'skip' them.")
  private Optional<Old> old = Optional.empty();

  private PrintWriter out;
  private Importer importer;

  @Override
  public Integer call() throws IOException {
    out = spec.commandLine().getOut();
    try (ClusterClient client = nodes.connectAsUser(name.given(), adminToken.token());
        Spool spool = new Spool()) {
      importer = new Importer(spec, client);
      return run(client, spool);
    } catch (Importer.StoppedException e) {
      return e.exitCode;
    } finally {
      out.flush();
    }
  }

  private int run(ClusterClient client, Spool spool) throws IOException {
    // Reading a large export takes a while, so find out first whether this person may import it.
    importer.preview(new Room("dchat", "general", "", Optional.empty()));
    People people = new People(importer.accounts(), chosen);
    Optional<Long> keptDays = importer.keptDays();
    // An administrator has no account that could store files.
    Optional<String> sender =
        client.session().filter(user -> adminToken.token().isEmpty()).map(Session::name);
    try (Export export = Export.open(file, people, spool, sender)) {
      return run(export, spool, people, keptDays);
    }
  }

  private int run(Export export, Spool spool, People people, Optional<Long> keptDays)
      throws IOException {
    List<String> unknown = people.unknownChoices();
    if (!unknown.isEmpty()) {
      throw new ParameterException(
          spec.commandLine(),
          "--account: there is no "
              + String.join(", ", unknown)
              + "; --dry-run shows the names in the export");
    }
    long since =
        keptDays.map(days -> System.currentTimeMillis() - days * DAY_MILLIS).orElse(Long.MIN_VALUE);
    long tooOld = spool.rooms().stream().mapToLong(room -> room.sizeBefore(since)).sum();
    Map<Room, JsonNode> places = new HashMap<>();
    for (Spool.Contents room : spool.rooms()) {
      places.put(room.room(), importer.preview(room.room()));
    }
    new ImportPlan(out).print(export.chat(), spool, people, places);
    if (tooOld > 0) {
      out.printf(
          "%nThis chat keeps messages for %d days, and %,d of these are older. %s%n",
          keptDays.orElseThrow(),
          tooOld,
          old.map(
                  what ->
                      what == Old.KEEP
                          ? "The imported rooms keep all messages for ever."
                          : "They are left out.")
              .orElse(
                  "Add --old-messages=keep to keep all messages in the imported rooms, or"
                      + " --old-messages=skip to leave the old ones out."));
    }
    if (dryRun) {
      out.println("\nNothing was changed.");
      return ExitCode.OK;
    }
    if (tooOld > 0 && old.isEmpty()) {
      throw new ParameterException(
          spec.commandLine(), "choose --old-messages=keep or --old-messages=skip");
    }
    if (!agrees()) {
      return ExitCode.FAILED;
    }
    boolean keeps = tooOld > 0 && old.equals(Optional.of(Old.KEEP));
    int code = importer.take(export, spool, places, keeps, keeps ? Long.MIN_VALUE : since);
    importer.takeNames(people);
    return code;
  }

  private boolean agrees() {
    if (agreed) {
      return true;
    }
    out.flush();
    if (System.console() == null || !Shell.isTyped()) {
      throw new ParameterException(
          spec.commandLine(), "nothing was changed; add --yes to import this without a question");
    }
    return System.console()
        .readLine("%nImport this? [y/N] ")
        .strip()
        .toLowerCase(Locale.ROOT)
        .startsWith("y");
  }
}
