package dchat.node;

import dchat.node.LostMessages.Message;
import dchat.node.NodeClient.Answer;
import dchat.node.NodeClient.Recovery;
import dchat.node.NodeClient.View;
import dchat.node.StartException.InTheWay;
import dchat.raft.cluster.Member;
import dchat.raft.cluster.NodeId;
import dchat.storage.SetAside;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.random.RandomGenerator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Brings back messages that only one node still had: after disks were set back, or after a node was
 * started alone. Messages have ids, so none appears twice.
 */
@Command(
    name = "dchat recover",
    description = {
      "Show the messages in a data folder that the chat lacks, and post them there with their"
          + " authors",
      "and times. Safe to repeat."
    },
    sortOptions = false,
    footer = {
      "",
      "If the folder is that of a stopped node, its databases are then kept in a folder inside it,"
          + " and",
      "the node joins the chat without them at its next start.",
      "",
      "Missing public rooms are created. Files aren't posted, but saved in the data folder.",
      "",
      "DCHAT_ADMIN_TOKEN or DCHAT_ADMIN_TOKEN_FILE: the cluster's admin token.",
      "Exit codes: 0 the chat has all messages, 1 some are missing or unknown, 2 wrong options."
    })
final class RecoverCommand implements Callable<Integer> {
  /** Beyond that, the list only hides the question below it. */
  private static final int MAX_SHOWN = 50;

  private static final Duration PATIENCE = Duration.ofSeconds(30);

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Show this help.")
  private boolean help;

  @Option(
      names = "--data",
      required = true,
      paramLabel = "DIR",
      description = "The data folder, or one that a node has set aside.")
  private Path data;

  @Option(
      names = "--node",
      paramLabel = "URL",
      defaultValue = "http://127.0.0.1:9000",
      description = "A node of the chat. Default: ${DEFAULT-VALUE}.")
  private URI node;

  @Option(
      names = "--ca",
      paramLabel = "FILE",
      description = "CA certificates (PEM) of https nodes. Default: $DCHAT_CA, or Java's own CAs.")
  private Optional<Path> ca = Optional.empty();

  @Option(names = "--yes", description = "Don't ask before posting.")
  private boolean yes;

  @Option(
      names = "--join-anyway",
      description = "Let the node join even if some messages aren't posted. Its data is kept.")
  private boolean joinAnyway;

  private final PrintStream out;

  RecoverCommand(PrintStream out) {
    this.out = out;
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    Optional<NodeId> owner = Optional.empty();
    if (SetAside.isNodesFolder(data)) {
      SetAside.requireStopped(data);
      owner = LostMessages.ownerOf(data);
    }
    List<Message> all = LostMessages.in(data);
    try (NodeClient client = NodeClient.ofOperator(ca)) {
      List<Message> missing = new ArrayList<>();
      for (Message message : all) {
        if (!(send(client, message, true) instanceof Recovery.Known)) {
          missing.add(message);
        }
      }
      show(all.size(), missing);
      if (!missing.isEmpty() && !isConfirmed()) {
        return Main.FAILED;
      }
      // First, because a repetition doesn't look at messages that were posted.
      saveFiles(missing);
      boolean isComplete = post(client, missing);
      Path kept = data;
      if (owner.isPresent() && (isComplete || joinAnyway)) {
        admit(client, owner.get());
        kept = setAside();
      } else if (owner.isPresent()) {
        out.println("To let the node join now and post the rest later, add --join-anyway.");
      }
      if (!isComplete) {
        out.printf("To post the rest: dchat recover --data %s --node %s%n", kept, node);
      }
      out.flush();
      return isComplete ? Main.STOPPED : Main.FAILED;
    }
  }

  private Path setAside() {
    // Somebody may have started the node while the command was asking.
    SetAside.requireStopped(data);
    Path aside = SetAside.databases(data, Instant.now());
    out.println("The node's databases are now in " + aside + ".");
    out.println("Start the node again. It joins the chat and gets everything from the others.");
    return aside;
  }

  private void saveFiles(List<Message> missing) {
    List<LostFiles.Saved> files;
    try {
      files = LostFiles.save(data, missing);
    } catch (IOException e) {
      throw new InTheWay(
          "can't save the messages' files in " + data + ", so nothing was posted: " + e, e);
    }
    if (!files.isEmpty()) {
      out.println("These files aren't posted. Give them to their authors, then delete them here:");
    }
    for (LostFiles.Saved file : files) {
      out.printf("  %s  %s: %s%n", file.message().where(), file.message().user(), file.path());
    }
  }

  /** A node that was started alone may not be a member of this chat yet. */
  private void admit(NodeClient client, NodeId owner) {
    Optional<Member> self = InspectCommand.journalIn(data).membership().find(owner);
    boolean isStranger =
        client.look(node).join() instanceof View.Cluster(String name, JoinedCluster cluster)
            && cluster.members().stream().noneMatch(member -> member.id().equals(owner));
    if (self.isEmpty() || !isStranger) {
      return;
    }
    Answer answer = NodeClient.askLeader(node, asked -> client.ask(asked, self.get(), true));
    if (answer instanceof Answer.Done) {
      out.println(owner + " is a member of the chat now.");
    } else {
      out.printf(
          "%s isn't a member of the chat yet. To add it: dchat cluster add %s --raft %s%n",
          owner, owner, self.get().raftAddress());
    }
  }

  private void show(int all, List<Message> missing) {
    out.printf("%s: %d messages, %d of which the chat lacks%n", data, all, missing.size());
    for (Message message : missing.subList(0, Math.min(MAX_SHOWN, missing.size()))) {
      out.printf(
          "  %s  %s  %s: %s%n",
          Instant.ofEpochMilli(message.atMillis()).truncatedTo(ChronoUnit.SECONDS),
          message.where(),
          message.user(),
          InspectCommand.shown(message.text()));
    }
    if (missing.size() > MAX_SHOWN) {
      out.printf("  and %d more%n", missing.size() - MAX_SHOWN);
    }
    out.flush();
  }

  private boolean isConfirmed() throws IOException {
    if (yes) {
      return true;
    }
    out.print("Post them to the chat at " + node + "? [y/N] ");
    out.flush();
    String answer =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).readLine();
    boolean confirmed = answer != null && answer.strip().toLowerCase(Locale.ROOT).startsWith("y");
    if (!confirmed) {
      out.println("Nothing was posted.");
    }
    return confirmed;
  }

  /** Returns whether the chat took all messages. */
  private boolean post(NodeClient client, List<Message> missing) throws InterruptedException {
    int posted = 0;
    Map<String, Integer> refusals = new LinkedHashMap<>();
    for (Message message : missing) {
      if (send(client, message, false) instanceof Recovery.Refused(String reason)) {
        refusals.merge(message.where() + ". The chat " + reason, 1, Integer::sum);
      } else {
        posted++;
      }
    }
    if (!missing.isEmpty()) {
      out.printf("Posted: %d%n", posted);
    }
    refusals.forEach((refusal, count) -> out.printf("Not posted: %d to %s%n", count, refusal));
    return refusals.isEmpty();
  }

  /** Repeats the request while the chat has no leader, or asks to slow down. */
  private Recovery send(NodeClient client, Message message, boolean preview)
      throws InterruptedException {
    Backoff pace =
        new Backoff(Duration.ofMillis(100), Duration.ofSeconds(2), RandomGenerator.getDefault());
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    while (true) {
      Recovery outcome = client.recover(node, message, preview).join();
      if (outcome instanceof Recovery.NotAllowed(String why)) {
        throw new InTheWay(node + " " + why);
      }
      if (!(outcome instanceof Recovery.NotNow(String reason))) {
        return outcome;
      }
      if (System.nanoTime() - deadline >= 0) {
        throw new InTheWay(node + " " + reason + "; run this again, nothing is posted twice");
      }
      Thread.sleep(pace.next());
    }
  }
}
