package dchat.node.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.ChatListener;
import dchat.chat.ChatStateMachine;
import dchat.chat.command.AccountCommand;
import dchat.chat.command.AccountCommand.AddBot;
import dchat.chat.command.AccountCommand.AllowReset;
import dchat.chat.command.AccountCommand.Invite;
import dchat.chat.command.LogCommand;
import dchat.chat.command.ModerationCommand.FoundPolicy;
import dchat.chat.command.Origin;
import dchat.chat.command.RetentionCommand.CleanUp;
import dchat.chat.command.WebhookCommand.AddHook;
import dchat.chat.event.PublicHistory;
import dchat.chat.snapshot.Backup;
import dchat.chat.webhook.Hook;
import dchat.node.LocalNode;
import dchat.node.Node;
import dchat.node.StopReason;
import dchat.node.config.CommandRunner;
import dchat.process.Await;
import dchat.process.FreePorts;
import dchat.raft.StateMachine;
import dchat.raft.log.LogEntry;
import dchat.storage.DataFolder;
import dchat.storage.NewData;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Backs up a running node and starts a new cluster from the backup. */
@Timeout(120)
@Tag("gate")
class RestoreCommandTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final String ANN =
      "{\"name\":\"ann\",\"password\":\"a pass phrase that nobody guesses\"}";

  private static final Origin ADMINISTRATOR = Origin.administrator("10.0.0.1");
  private static final long MADE_AT = Instant.parse("2026-01-02T03:04:05Z").toEpochMilli();

  @TempDir Path folder;
  private final HttpClient http = HttpClient.newHttpClient();
  private final Map<String, Integer> ports = new HashMap<>();
  private final List<Node> running = new ArrayList<>();

  @AfterEach
  void stop() {
    List.copyOf(running).forEach(this::stop);
    http.shutdownNow();
  }

  private void stop(Node node) {
    node.stop(new StopReason.Asked("the test"));
    node.awaitEnd();
    running.remove(node);
  }

  /** Starts a node and returns the URL that clients reach it at. */
  private URI start(String id, String cluster, Path data, Optional<URI> join) throws IOException {
    // A restarted node keeps the addresses that the others know.
    int port = ports.computeIfAbsent(id + " http", use -> FreePorts.one());
    int raftPort = ports.computeIfAbsent(id + " raft", use -> FreePorts.one());
    Map<String, ?> others =
        Map.of(
            "dchat.node.id", id,
            "dchat.node.cluster-name", cluster,
            "dchat.node.join", join.map(URI::toString).orElse(""));
    running.add(Node.start(LocalNode.settings(data, port, raftPort, others)));
    URI url = URI.create("http://127.0.0.1:" + port);
    Await.until(
        id + " is ready",
        TIMEOUT,
        () -> tryGet(url, "/ready").filter(answer -> answer.statusCode() == 200).isPresent());
    return url;
  }

  private HttpResponse<String> get(URI node, String path) throws IOException, InterruptedException {
    return http.send(HttpRequest.newBuilder(node.resolve(path)).build(), BodyHandlers.ofString());
  }

  /** Returns nothing if the node doesn't respond. */
  private Optional<HttpResponse<String>> tryGet(URI node, String path) {
    try {
      return Optional.of(get(node, path));
    } catch (IOException e) {
      return Optional.empty();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private HttpResponse<String> post(URI node, String path, String body)
      throws IOException, InterruptedException {
    return http.send(
        HttpRequest.newBuilder(node.resolve(path)).POST(BodyPublishers.ofString(body)).build(),
        BodyHandlers.ofString());
  }

  private boolean accepts(URI node, String line) {
    try {
      return post(node, "/chat", line).statusCode() == 200;
    } catch (IOException e) {
      return false;
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private Path backup(URI node, Path data) throws IOException, InterruptedException {
    String token = Files.readString(data.resolve("admin-token")).strip();
    HttpRequest request =
        HttpRequest.newBuilder(node.resolve("/v1/cluster/backup?consistency=linearizable"))
            .header("Authorization", "Bearer " + token)
            .build();
    HttpResponse<Path> answer =
        http.send(request, BodyHandlers.ofFile(folder.resolve("chat.backup")));
    assertThat(answer.statusCode()).isEqualTo(200);
    return answer.body();
  }

  /** Returns what was printed, and the exit code as the last line. */
  private static String restore(Path file, Path data, String... options) {
    var printed = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
    String[] args =
        Stream.concat(Stream.of(file.toString(), "--data", data.toString()), Stream.of(options))
            .toArray(String[]::new);
    int code = CommandRunner.run("restore", new RestoreCommand(out), args, out);
    return printed.toString(StandardCharsets.UTF_8) + code;
  }

  @Test
  void a_new_cluster_starts_with_the_messages_and_accounts_of_a_backup() throws Exception {
    URI old = start("node0", "old", folder.resolve("old"), Optional.empty());
    assertThat(post(old, "/v1/accounts", ANN).statusCode()).isEqualTo(201);
    for (int i = 0; i < 20; i++) {
      String line =
          "{\"type\":\"chat\",\"user\":\"bob\",\"text\":\"line\",\"room\":\"general\",\"id\":\"m%d\"}";
      assertThat(post(old, "/chat", line.formatted(i)).statusCode()).isEqualTo(200);
    }
    String messages = get(old, "/messages").body();
    Path file = backup(old, folder.resolve("old"));

    Path data = folder.resolve("new");
    assertThat(restore(file, data)).startsWith("restored cluster old up to entry ").endsWith("\n0");
    assertThat(restore(file, data)).contains(data + " already exists; ").endsWith("\n1");
    assertThat(refusalOf("node9", "old", data))
        .contains("new was restored from a backup of cluster old: it starts a new cluster");

    // The old cluster keeps running.
    URI first = start("first", "new", data, Optional.empty());
    assertThat(get(first, "/messages").body()).isEqualTo(messages);
    assertThat(post(first, "/v1/session", ANN).statusCode()).isEqualTo(201);
    URI second = start("second", "new", folder.resolve("second"), Optional.of(first));
    String later =
        "{\"type\":\"chat\",\"user\":\"bob\",\"text\":\"later\",\"room\":\"general\",\"id\":\"late\"}";
    // On a busy machine, the second node may lead already.
    Await.until(
        "a leader has the message",
        TIMEOUT,
        () -> Stream.of(first, second).anyMatch(node -> accepts(node, later)));
    String all =
        Await.value(
            "the first node has the later message",
            TIMEOUT,
            () ->
                tryGet(first, "/messages")
                    .map(HttpResponse::body)
                    .filter(body -> body.contains("\"late\"")));
    Await.until(
        "the second node has the history and the later message",
        TIMEOUT,
        () -> tryGet(second, "/messages").filter(answer -> answer.body().equals(all)).isPresent());
    assertThat(get(second, "/messages").body()).contains("\"late\"").startsWith(cut(messages));

    stop(running.get(1));
    URI again = start("first", "new", data, Optional.empty());
    assertThat(get(again, "/messages").body()).contains("\"late\"").startsWith(cut(messages));
  }

  /** Removes the end of the JSON array. */
  private static String cut(String list) {
    return list.substring(0, list.lastIndexOf('\n', list.length() - 2));
  }

  private String refusalOf(String id, String cluster, Path data) {
    try {
      start(id, cluster, data, Optional.empty());
      return "none";
    } catch (IOException | RuntimeException e) {
      return e.getMessage();
    }
  }

  /** Writes a backup that has a position but no tables. */
  private Path emptyBackup(long index, String schema) throws IOException {
    var state =
        new StateMachine.SnapshotReader() {
          @Override
          public StateMachine.Position position() {
            return new StateMachine.Position(index, Math.min(1, index), 0);
          }

          @Override
          public Optional<byte[]> nextChunk(int maxBytes) {
            return Optional.empty();
          }

          @Override
          public void close() {}
        };
    var bytes = new ByteArrayOutputStream();
    try (Backup backup = new Backup(state, "old", "node0", schema, 0)) {
      for (Optional<byte[]> next = backup.next(); next.isPresent(); next = backup.next()) {
        bytes.writeBytes(next.get());
      }
    }
    return Files.write(folder.resolve("empty.backup"), bytes.toByteArray());
  }

  /** Writes the backup of a chat after these commands. */
  private Path backupOf(LogCommand... commands) throws Exception {
    Path file = folder.resolve("chat.backup");
    try (DataFolder data = NewData.in(folder.resolve("old"));
        var chat =
            new ChatStateMachine(data.chat().writer(), data.chat().reader(), ChatListener.all())) {
      List<LogEntry> log = new ArrayList<>();
      for (LogCommand command : commands) {
        log.add(new LogEntry(log.size() + 1, 1, MADE_AT, LogEntry.Kind.COMMAND, command.encoded()));
      }
      chat.apply(log);
      try (var backup =
              new Backup(
                  chat.openSnapshot(), "old", "node0", data.chat().schemaVersion(), MADE_AT);
          var out = Files.newOutputStream(file)) {
        for (Optional<byte[]> next = backup.next(); next.isPresent(); next = backup.next()) {
          out.write(next.get());
        }
      }
    }
    return file;
  }

  @Test
  void a_restore_tells_who_can_enter_and_what_has_to_be_repeated() throws Exception {
    Path file =
        backupOf(
            new FoundPolicy(Map.of("registration", "open")),
            new AccountCommand.Register("r1", "ann", "phc"),
            new Invite(ADMINISTRATOR, "code1", 1, 1_000_000),
            new Invite(ADMINISTRATOR, "code2", 5, 1_000_000),
            new AllowReset(ADMINISTRATOR, 2, "hash", 1_000_000));

    assertThat(restore(file, folder.resolve("new")))
        .contains(
            "guests=allow registration=open ",
            "Guests can read and write, and everyone can register.",
            "dchat policy set guests=deny registration=invite",
            "2 invitations ",
            "since 2026-01-02T03:04:05Z");
    try (DataFolder data = NewData.in(folder.resolve("new"));
        Connection connection = data.chat().reader().getConnection();
        Statement statement = connection.createStatement()) {
      for (String table : List.of("chat_invitation", "chat_reset")) {
        ResultSet row = statement.executeQuery("SELECT count(*) FROM " + table);
        assertThat(row.getLong(1)).as(table).isZero();
      }
    }
  }

  private Path backupWithTokens() throws Exception {
    return backupOf(
        new FoundPolicy(Map.of()),
        new AccountCommand.Register("r1", "ann", "phc"),
        new AccountCommand.LogIn("s1", 2, 2, "of-ann", false, 999_999, 999_999, Optional.empty()),
        new AddHook(ADMINISTRATOR, "h1", "alerts", "general", "of-hook", Optional.empty()),
        new AddBot(ADMINISTRATOR, "b1", "deploy", "phc", "of-bot", 999_999));
  }

  @Test
  void webhooks_and_bots_stop_and_both_the_command_and_the_room_say_so() throws Exception {
    assertThat(restore(backupWithTokens(), folder.resolve("new")))
        .contains("webhooks are stopped: alerts.", "bots are stopped: deploy.", "--keep-tokens");

    try (DataFolder data = NewData.in(folder.resolve("new"));
        var chat =
            new ChatStateMachine(data.chat().writer(), data.chat().reader(), ChatListener.all())) {
      var history = new PublicHistory(data.chat().reader());
      assertThat(chat.view().moderation().hook("alerts").orElseThrow().isStopped()).isTrue();
      assertThat(chat.accounts().withToken("of-bot")).isEmpty();
      assertThat(history.password(5)).as("the bot's token is its password").isEmpty();
      assertThat(history.password(2)).hasValue("phc");

      for (long index = 6; index <= 8; index++) {
        byte[] cleanUp = new CleanUp().encoded();
        chat.apply(List.of(new LogEntry(index, 2, MADE_AT, LogEntry.Kind.COMMAND, cleanUp)));
      }
      assertThat(history.eventsAfter(5, 10, OptionalLong.empty()).toString())
          .containsOnlyOnce("restored from a backup")
          .contains("dchat hook renew alerts");
    }
  }

  @Test
  void on_request_webhooks_and_bots_keep_working_and_are_named() throws Exception {
    assertThat(restore(backupWithTokens(), folder.resolve("new"), "--keep-tokens"))
        .contains("even if revoked since: alerts.", "even if revoked since: deploy.");

    try (DataFolder data = NewData.in(folder.resolve("new"));
        var chat =
            new ChatStateMachine(data.chat().writer(), data.chat().reader(), ChatListener.all())) {
      assertThat(chat.view().moderation().hook("alerts").map(Hook::tokenHash)).hasValue("of-hook");
      assertThat(chat.accounts().withToken("of-bot")).isPresent();
      assertThat(chat.accounts().withToken("of-ann")).isEmpty();
    }
  }

  @Test
  void tables_of_another_version_and_an_empty_chat_are_refused_in_one_line() throws Exception {
    Path data = folder.resolve("data");
    assertThat(restore(emptyBackup(7, "4"), data))
        .contains("empty.backup has tables of version 4, but this DChat has version ")
        .endsWith("\n1")
        .hasLineCount(2);
    assertThat(restore(emptyBackup(7, "999"), data))
        .contains("restore it with the newer DChat")
        .endsWith("\n1");
    assertThat(restore(emptyBackup(7, "9"), data))
        .contains("the backup contains no last applied index")
        .endsWith("\n1");
    assertThat(restore(emptyBackup(0, "5"), data))
        .contains(" is the backup of an empty cluster")
        .endsWith("\n1");
    try (Stream<Path> left = Files.list(folder)) {
      assertThat(left).containsExactly(folder.resolve("empty.backup"));
    }
  }

  @Test
  void a_folder_gives_its_newest_backup_to_a_cluster_with_another_name() throws Exception {
    Path backups = Files.createDirectory(folder.resolve("backups"));
    Path file = backups.resolve("old-2026-01-02T030405Z-id.backup");
    Files.move(backupOf(new FoundPolicy(Map.of())), file);
    Path data = folder.resolve("new");

    assertThat(restore(backups, data, "--cluster-name", "old"))
        .contains("The new cluster needs another name")
        .endsWith("\n1");
    assertThat(data).doesNotExist();
    assertThat(restore(backups, data, "--cluster-name", "new"))
        .contains("the newest backup is " + file, "restored cluster old")
        .doesNotContain("dchat node")
        .endsWith("\n0");
  }

  @Test
  void a_failed_restore_leaves_no_files_behind() throws Exception {
    Path file = Files.writeString(folder.resolve("notes.txt"), "not a backup");
    Path data = folder.resolve("data");
    assertThat(restore(file, data))
        .isEqualTo("dchat restore: " + file + " isn't a DChat backup\n1");
    try (Stream<Path> left = Files.list(folder)) {
      assertThat(left).containsExactly(file);
    }
  }
}
