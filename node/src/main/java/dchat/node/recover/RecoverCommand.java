package dchat.node.recover;

import dchat.chat.command.ChatSyntax;
import dchat.http.api.AdminToken;
import dchat.lifecycle.JoinedCluster;
import dchat.lifecycle.Lifecycle;
import dchat.node.config.StartException.BadSettings;
import dchat.node.config.StartException.InTheWay;
import dchat.node.inspect.InspectCommand;
import dchat.node.join.Backoff;
import dchat.node.join.NodeClient;
import dchat.node.join.NodeClient.Answer;
import dchat.node.join.NodeClient.View;
import dchat.node.recover.LostMessages.Message;
import dchat.node.recover.RecoveryClient.Lookup;
import dchat.node.recover.RecoveryClient.Recovery;
import dchat.raft.cluster.Member;
import dchat.raft.cluster.NodeId;
import dchat.storage.DataFolder;
import dchat.storage.DataPlace;
import dchat.storage.ReadOnlyDatabase;
import dchat.storage.SetAside;
import dchat.storage.StorageException;
import dchat.storage.StoredStage;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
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
      "Exit codes: 0 the chat has all messages, 1 some are missing or unknown, 2 wrong options."
    })
public final class RecoverCommand implements Callable<Integer> {
  /** Beyond that, the list only hides the question below it. */
  private static final int MAX_SHOWN = 50;

  private static final String HIDDEN =
      "%d in %s can't be posted: this folder has restored the room, but it is still deleted in"
          + " the chat. Restore the room to bring them back, then run this command again.";

  private static final Duration PATIENCE = Duration.ofSeconds(30);

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Show this help.")
  private boolean help;

  @Option(
      names = "--data",
      required = true,
      defaultValue = "${env:DCHAT_DATA}",
      paramLabel = "DIR",
      description = {
        "The data folder, including any folders set aside in it, or one of those folders.",
        "Default: $DCHAT_DATA."
      })
  private Path data;

  @Option(
      names = "--node",
      paramLabel = "URL",
      description = "A node of the chat. Default: $DCHAT_NODES, or http://127.0.0.1:9000.")
  private URI node;

  @Option(
      names = "--ca",
      paramLabel = "FILE",
      description = "CA certificates (PEM) of https nodes. Default: $DCHAT_CA, or Java's own CAs.")
  private Optional<Path> ca = Optional.empty();

  @Option(
      names = "--admin-token-file",
      paramLabel = "FILE",
      description =
          "File with the cluster's admin token. Default: the token in $DCHAT_ADMIN_TOKEN, or the"
              + " file in $DCHAT_ADMIN_TOKEN_FILE.")
  private Optional<Path> adminTokenFile = Optional.empty();

  @Option(names = "--yes", description = "Don't ask before posting.")
  private boolean yes;

  @Option(
      names = "--confirm",
      paramLabel = "ACCOUNT",
      split = ",",
      description =
          "Confirm that these accounts, which were registered separately in the chat, belong to"
              + " the same people as in the folder. Then they get their private messages.")
  private List<String> samePeople = List.of();

  @Option(
      names = "--join-anyway",
      description = "Let the node join even if some messages aren't posted. Its data is kept.")
  private boolean joinAnyway;

  private final PrintStream out;

  /** The folders of which the chat may lack something even if all posts succeed. */
  private final Set<Path> incomplete = new HashSet<>();

  /** Those of them from which a later run can get more. Damage stays, so it doesn't count. */
  private final Set<Path> worthRepeating = new HashSet<>();

  public RecoverCommand(PrintStream out) {
    this.out = out;
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    for (String name : samePeople) {
      if (!ChatSyntax.isName(name)) {
        throw new BadSettings("--confirm: '" + name + "' isn't the name of an account");
      }
    }
    Optional<AdminToken> token = adminTokenFile.map(RecoverCommand::readToken);
    SetAside.finishIfInterrupted(data);
    List<Path> asides = SetAside.foldersIn(data);
    boolean readsOwn = asides.isEmpty() || hasUnusedDatabases();
    Optional<NodeId> owner = Optional.empty();
    if (readsOwn && SetAside.isNodesFolder(data)) {
      SetAside.requireStopped(data);
      owner = LostMessages.ownerOf(data);
    }
    try (NodeClient client = NodeClient.ofOperator(ca, token)) {
      if (node == null) {
        node = UsualNode.in(System.getenv(), ca.isPresent(), client::reaches);
      }
      List<MissingMessages> missing = new ArrayList<>();
      for (Path aside : asides) {
        try {
          missing.add(findMissing(client, aside, missing));
        } catch (StorageException e) {
          // A node also sets damaged databases aside. They must not block the other folders.
          out.println("Skipped, so its messages are unknown: " + e.getMessage());
          incomplete.add(aside);
        }
      }
      if (readsOwn) {
        missing.add(findMissing(client, data, missing));
      }
      if (missing.stream().anyMatch(one -> one.count() > 0) && !isConfirmed()) {
        return ExitCode.SOFTWARE;
      }
      // First, because a repetition doesn't look at messages that were posted.
      missing.forEach(this::saveFiles);
      List<Path> unfinished = new ArrayList<>();
      for (MissingMessages one : missing) {
        if (!post(client, one)) {
          unfinished.add(one.folder());
        }
      }
      if (unfinished.isEmpty()) {
        missing.forEach(one -> endWarning(one.folder()));
      }
      if (owner.isPresent() && (unfinished.isEmpty() && !incomplete.contains(data) || joinAnyway)) {
        Path kept = setAside(admit(client, owner.get()));
        unfinished.replaceAll(folder -> folder.equals(data) ? kept : folder);
      } else if (owner.isPresent()) {
        out.println("To let the node join now and post the rest later, add --join-anyway.");
      }
      for (Path folder : unfinished) {
        out.printf("To post the rest: dchat recover --data %s --node %s%n", folder, node);
      }
      out.flush();
      return incomplete.isEmpty() && unfinished.isEmpty() ? ExitCode.OK : ExitCode.SOFTWARE;
    }
  }

  private void endWarning(Path folder) {
    try {
      if (!worthRepeating.contains(folder)) {
        Files.deleteIfExists(folder.resolve(SetAside.UNRECOVERED));
      }
    } catch (IOException e) {
      out.println("The owners' warning about " + folder + " stays until you delete it: " + e);
    }
  }

  private static AdminToken readToken(Path file) {
    try {
      return AdminToken.of(Files.readString(file).strip());
    } catch (IOException e) {
      throw new BadSettings("can't read the admin token from " + file, e);
    } catch (IllegalArgumentException e) {
      throw new BadSettings(file + ": " + e.getMessage(), e);
    }
  }

  /** Returns whether the folder itself has databases, and no node is using them. */
  private boolean hasUnusedDatabases() {
    try {
      if (SetAside.isNodesFolder(data)) {
        SetAside.requireStopped(data);
      }
      return !DataFolder.isNew(data);
    } catch (StorageException e) {
      out.println("Only the folders that were set aside are read: " + e.getMessage());
      return false;
    }
  }

  /**
   * @param above the missing messages of the folders before. They aren't listed again
   */
  private MissingMessages findMissing(NodeClient client, Path folder, List<MissingMessages> above)
      throws InterruptedException {
    Set<UUID> listed = new HashSet<>();
    for (MissingMessages earlier : above) {
      earlier.pages().forEach(page -> page.forEach(message -> listed.add(message.fingerprint())));
    }
    LongStream.Builder indexes = LongStream.builder();
    long all = 0;
    long repeated = 0;
    Map<String, Long> hidden = new TreeMap<>();
    List<String> notes = new ArrayList<>();
    List<String> damage;
    try (ReadOnlyDatabase chat = ReadOnlyDatabase.open(folder, "chat.db")) {
      var messages = new LostMessages(chat);
      Set<Long> restored = RestoredRooms.in(chat, () -> deletedRooms(client, notes));
      for (List<Message> page : messages.pages()) {
        all += page.size();
        List<Message> unknown = unknown(client, page);
        page.stream()
            .filter(message -> message.isIn(restored) && !unknown.contains(message))
            .forEach(message -> hidden.merge(message.where(), 1L, Long::sum));
        for (Message message : unknown) {
          if (listed.contains(message.fingerprint())) {
            repeated++;
          } else {
            indexes.add(message.index());
          }
        }
      }
      damage = messages.damage();
    }
    hidden.forEach((room, count) -> notes.add(HIDDEN.formatted(count, room)));
    if (!notes.isEmpty()) {
      worthRepeating.add(folder);
    }
    damage.forEach(sentence -> notes.add("The database is damaged. " + sentence));
    var missing = new MissingMessages(folder, indexes.build().toArray());
    out.printf(
        "%s: %d messages, %d of which the chat lacks%s%n",
        folder,
        all,
        missing.count() + repeated + hidden.values().stream().mapToLong(count -> count).sum(),
        repeated == 0 ? "" : " (" + repeated + " are in a folder above, too)");
    show(missing);
    notes.forEach(note -> reportIncomplete(folder, note));
    return missing;
  }

  private Map<Long, Long> deletedRooms(NodeClient client, List<String> notes) {
    Optional<Map<Long, Long>> rooms = new RecoveryClient(client).deletedRooms(node).join();
    if (rooms.isEmpty()) {
      notes.add(node + " didn't list its deleted rooms, so their messages aren't counted.");
    }
    return rooms.orElse(Map.of());
  }

  private void reportIncomplete(Path folder, String note) {
    incomplete.add(folder);
    out.println("  " + note);
  }

  /**
   * Returns the messages that the chat lacks. If the node refuses to answer for all at once, asks
   * for each.
   */
  private List<Message> unknown(NodeClient client, List<Message> page) throws InterruptedException {
    Lookup lookup =
        patiently(
            () -> new RecoveryClient(client).lookUp(node, page),
            answer ->
                answer instanceof Lookup.NotNow(var why) ? Optional.of(why) : Optional.empty());
    if (lookup instanceof Lookup.Lacking(var messages)) {
      return messages;
    }
    List<Message> unknown = new ArrayList<>();
    for (Message message : page) {
      if (!(send(client, message, true) instanceof Recovery.Known)) {
        unknown.add(message);
      }
    }
    return unknown;
  }

  /**
   * @param cluster the one that the node joins at its next start, whatever its options are
   */
  private Path setAside(Optional<JoinedCluster> cluster) {
    // Somebody may have started the node while the command was asking.
    SetAside.requireStopped(data);
    cluster.ifPresent(Lifecycle.resume(new GivenUp(new DataPlace.Folder(data)))::repair);
    Path aside = SetAside.databases(data, Instant.now());
    out.println("The node's databases are now in " + aside + ".");
    out.printf(
        "Start the node again%s. It joins the chat and gets everything from the others.%n",
        cluster.isPresent() ? "" : ", with --join and the URL of a member unless it has --peers");
    return aside;
  }

  /** Data that is given up, so that its stored stage no longer matters, and may be damaged. */
  private record GivenUp(DataPlace place) implements Lifecycle.Place {
    @Override
    public Optional<String> readStage() {
      return Optional.empty();
    }

    @Override
    public void writeStage(Optional<String> stage) {
      StoredStage.write(place, stage);
    }

    @Override
    public void setAside() {
      place.setAside();
    }
  }

  private void saveFiles(MissingMessages missing) {
    List<String> lines = new ArrayList<>();
    try {
      int unreadable =
          LostFiles.save(
              missing,
              (message, path) ->
                  lines.add("  " + message.where() + "  " + message.user() + ": " + path));
      if (unreadable > 0) {
        reportIncomplete(
            missing.folder(),
            "Not all files were saved: the database is damaged at %d messages."
                .formatted(unreadable));
      }
    } catch (IOException e) {
      throw new InTheWay(
          "can't save the messages' files in " + missing.folder() + ", so nothing was posted: " + e,
          e);
    } catch (StorageException e) {
      reportIncomplete(missing.folder(), "Not all files were saved: " + e.getMessage());
    }
    if (!lines.isEmpty()) {
      out.println("These files aren't posted. Give them to their authors, then delete them here:");
    }
    lines.forEach(out::println);
  }

  /** Returns the cluster as it was before the owner's admission; empty if the node doesn't tell. */
  private Optional<JoinedCluster> admit(NodeClient client, NodeId owner) {
    if (!(client.look(node).join() instanceof View.Cluster view)) {
      return Optional.empty();
    }
    if (view.standing().members().stream().noneMatch(member -> member.id().equals(owner))) {
      addStranger(client, owner);
    }
    // Otherwise --join finds the conflict, and says what to do about it.
    Optional<String> address =
        InspectCommand.journalIn(data).membership().find(owner).map(Member::raftAddress);
    boolean fits =
        LostMessages.clusterOf(data).equals(Optional.of(view.name()))
            && view.standing().members().stream()
                .allMatch(
                    member ->
                        member.id().equals(owner)
                            == address.equals(Optional.of(member.raftAddress())));
    return Optional.of(view.standing().without(owner))
        .filter(others -> fits && !others.members().isEmpty());
  }

  /** A node that was started alone may not be a member of this chat yet. */
  private void addStranger(NodeClient client, NodeId owner) {
    Optional<Member> self = InspectCommand.journalIn(data).membership().find(owner);
    if (self.isEmpty()) {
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

  private void show(MissingMessages missing) {
    for (Message message : missing.first(MAX_SHOWN)) {
      out.printf(
          "  %s  %s  %s: %s%n",
          Instant.ofEpochMilli(message.atMillis()).truncatedTo(ChronoUnit.SECONDS),
          message.where(),
          message.user(),
          InspectCommand.shown(message.text()));
    }
    if (missing.count() > MAX_SHOWN) {
      out.printf("  and %d more%n", missing.count() - MAX_SHOWN);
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
      out.println(answer == null ? "Nothing was posted. Add --yes." : "Nothing was posted.");
    }
    return confirmed;
  }

  /** Returns whether the chat took all messages. */
  private boolean post(NodeClient client, MissingMessages missing) throws InterruptedException {
    int posted = 0;
    Map<String, Integer> refusals = new LinkedHashMap<>();
    for (List<Message> page : missing.pages()) {
      for (Message message : page) {
        if (send(client, message, false) instanceof Recovery.Refused(String reason)) {
          refusals.merge(message.where() + ". The chat " + reason, 1, Integer::sum);
        } else {
          posted++;
        }
      }
    }
    if (missing.count() > 0) {
      out.printf("Posted: %d%n", posted);
    }
    refusals.forEach((refusal, count) -> out.printf("Not posted: %d to %s%n", count, refusal));
    return refusals.isEmpty();
  }

  /** Repeats the request while the chat has no leader, or asks to slow down. */
  private Recovery send(NodeClient client, Message message, boolean preview)
      throws InterruptedException {
    Recovery outcome =
        patiently(
            () -> new RecoveryClient(client).recover(node, message, preview, samePeople).join(),
            answer ->
                answer instanceof Recovery.NotNow(var why) ? Optional.of(why) : Optional.empty());
    if (outcome instanceof Recovery.NotAllowed(String why)) {
      throw new InTheWay(node + " " + why);
    }
    return outcome;
  }

  /** Repeats a request while its answer names an obstacle that may pass. */
  private <T> T patiently(Supplier<T> request, Function<T, Optional<String>> obstacle)
      throws InterruptedException {
    Backoff pace =
        new Backoff(Duration.ofMillis(100), Duration.ofSeconds(2), RandomGenerator.getDefault());
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    while (true) {
      T answer = request.get();
      Optional<String> reason = obstacle.apply(answer);
      if (reason.isEmpty()) {
        return answer;
      }
      if (System.nanoTime() - deadline >= 0) {
        throw new InTheWay(node + " " + reason.get() + "; run this again, nothing is posted twice");
      }
      Thread.sleep(pace.next());
    }
  }
}
