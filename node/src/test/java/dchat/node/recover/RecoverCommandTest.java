package dchat.node.recover;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.command.SharedFile;
import dchat.compat.OldData;
import dchat.node.LossReport;
import dchat.node.SingleNode;
import dchat.node.config.CommandRunner;
import dchat.node.inspect.InspectCommand;
import dchat.node.join.FakeNode;
import dchat.node.join.FakeNode.Answer;
import dchat.node.restore.RestoreCommand;
import dchat.process.Await;
import dchat.process.CapturedLog;
import dchat.storage.DataFolder;
import dchat.storage.DataPlace;
import dchat.storage.DiskDamage;
import dchat.storage.Identity;
import dchat.storage.NewData;
import dchat.storage.ReadOnlyDatabase;
import dchat.storage.SetAside;
import dchat.storage.Statements;
import dchat.storage.StoredStage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine.ExitCode;

/** Recovers the folder of a node that was started alone. */
@Tag("extended")
@Tag("disks")
class RecoverCommandTest {
  private static final String PLAN = "a".repeat(SharedFile.PART_BYTES) + "the end";

  @TempDir static Path original;
  @TempDir Path data;
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();

  @BeforeAll
  static void chatAlone() throws Exception {
    try (var alone = new SingleNode(original)) {
      String ann = alone.register("ann");
      alone.register("bob");
      alone.put(ann, "/v1/rooms/ops", "{}");
      alone.put(ann, "/v1/rooms/ops/messages/m1", "{\"text\":\"deploy?\"}");
      alone.put(
          ann,
          "/v1/rooms/ops/messages/m2",
          "{\"text\":\"done\",\"replyTo\":\"m1\",\"thread\":\"m1\"}");
      alone.put(ann, "/v1/rooms/board", "{\"private\":true}");
      alone.put(ann, "/v1/rooms/board/messages/m3", "{\"text\":\"secret\"}");
      alone.put(ann, "/v1/files/f1?name=plan.txt", PLAN);
      alone.put(ann, "/v1/dms/bob/messages/d1", "{\"files\":[\"f1\"]}");
      alone.put(
          ann,
          "/v1/dms/bob/messages/d2",
          "{\"text\":\"see?\",\"replyTo\":\"d1\",\"thread\":\"d1\",\"alsoInRoom\":true}");
      alone.backUp(original.resolve("chat.backup"));
    }
  }

  @BeforeEach
  void copyFolder() throws IOException {
    copy(original, data);
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.list(from)) {
      for (Path file : files.toList()) {
        Files.copy(file, to.resolve(file.getFileName()));
      }
    }
  }

  @Test
  void the_node_can_join_first_and_the_rest_follows_later(@TempDir Path other) throws Exception {
    try (var chat = new SingleNode(other)) {
      assertThat(recover(data, chat.url())).isEqualTo(ExitCode.SOFTWARE);
      assertThat(output())
          .contains("5 of which the chat lacks", "Posted: 2", "--join-anyway")
          .contains("no private room board")
          .containsOnlyOnce("no account ann");
      assertThat(DataFolder.isNew(data)).isFalse();

      assertThat(recover(data, chat.url(), "--join-anyway")).isEqualTo(ExitCode.SOFTWARE);
      assertThat(DataFolder.isNew(data)).isTrue();
      Path aside = find("chat.db").getFirst().getParent();
      assertThat(output()).contains("dchat recover --data " + aside + " --node " + chat.url());

      String ann = chat.register("ann");
      chat.register("bob");
      chat.put(ann, "/v1/rooms/board", "{\"private\":true}");
      assertThat(recover(aside, chat.url(), "--confirm=ann,bob")).as(this::output).isZero();
      assertThat(chat.get(ann, "/v1/rooms/ops/messages")).contains("done", "replyTo");
      assertThat(chat.get(ann, "/v1/rooms/board/messages")).contains("secret");
      assertThat(chat.get(ann, "/v1/dms/bob/messages")).contains("plan.txt", "replyTo");
      assertThat(chat.get(ann, "/v1/rooms/ops/messages/m1/replies"))
          .contains("done")
          .doesNotContain("alsoInRoom");
      assertThat(chat.get(ann, "/v1/dms/bob/messages/d1/replies")).contains("see?", "alsoInRoom");
    }
  }

  @Test
  void private_messages_reach_a_namesake_only_after_confirmation(@TempDir Path other)
      throws Exception {
    Path aside = SetAside.databases(data, Instant.now());
    try (var chat = new SingleNode(other)) {
      // In the same order as in the folder, so that the ids may be the same, too.
      String ann = chat.register("ann");
      String bob = chat.register("bob");
      chat.put(ann, "/v1/rooms/board", "{\"private\":true}");

      assertThat(recover(aside, chat.url())).isEqualTo(ExitCode.SOFTWARE);
      assertThat(output()).contains("Posted: 2", "--confirm=ann,bob");
      assertThat(chat.get(ann, "/v1/rooms/board/messages")).doesNotContain("secret");

      assertThat(recover(aside, chat.url(), "--confirm=ANN")).isEqualTo(ExitCode.SOFTWARE);
      assertThat(output()).contains("Posted: 1", "--confirm=bob");
      assertThat(chat.get(ann, "/v1/rooms/board/messages")).contains("secret");
      assertThat(chat.get(bob, "/v1/dms/ann/messages")).doesNotContain("see?");

      assertThat(recover(aside, chat.url(), "--confirm=ann,@bob")).isEqualTo(ExitCode.USAGE);
      assertThat(recover(aside, chat.url(), "--confirm=ann,bob")).as(this::output).isZero();
      assertThat(chat.get(bob, "/v1/dms/ann/messages")).contains("see?");
    }
  }

  @Test
  void only_accounts_from_before_the_copies_diverged_need_no_confirmation(@TempDir Path other)
      throws Exception {
    String cy;
    try (var chat = new SingleNode(data)) {
      cy = chat.register("cy");
      chat.put(cy, "/v1/rooms/plans", "{\"private\":true}");
    }
    copy(data, other);
    try (var chat = new SingleNode(data)) {
      chat.register("dee");
      chat.put(cy, "/v1/dms/ann,bob/messages/d4", "{\"text\":\"for both\"}");
      chat.put(cy, "/v1/dms/cy/messages/d5", "{\"text\":\"a note\"}");
      chat.put(cy, "/v1/rooms/plans/messages/m4", "{\"text\":\"a plan\"}");
      chat.put(cy, "/v1/dms/bob,dee/messages/d6", "{\"text\":\"for the first dee\"}");
    }
    Path aside = SetAside.databases(data, Instant.now());
    try (var chat = new SingleNode(other)) {
      String dee = chat.register("dee");

      assertThat(recover(aside, chat.url())).isEqualTo(ExitCode.SOFTWARE);

      assertThat(output()).contains("Posted: 3", "Not posted: 1 to @bob,dee", "--confirm=dee");
      assertThat(chat.get(dee, "/v1/unread")).doesNotContain("cy");
    }
  }

  @Test
  void folders_that_were_set_aside_are_read_too_while_the_node_runs_or_not() throws Exception {
    Path aside = SetAside.databases(data, Instant.now());
    try (var chat = new FakeNode(Answer.json(200, "{\"known\":false}"))) {
      assertThat(recover(data, chat.url())).as(this::output).isZero();
      assertThat(output()).contains(aside + ": 5 messages, 5 of which", "Posted: 5");

      try (DataFolder running = NewData.in(data)) {
        assertThat(recover(data, chat.url())).as(this::output).isZero();
        assertThat(output()).contains("Only the folders that were set aside", "Posted: 5");
        assertThat(running.loss()).isEmpty();
      }
    }
  }

  @Test
  void a_message_in_two_folders_is_posted_once_and_a_damaged_folder_is_named() throws Exception {
    Path damaged = Files.createDirectory(data.resolve("aside-1")).resolve("chat.db");
    Files.writeString(damaged, "not a database any more");
    Path copy = Files.createDirectory(data.resolve("aside-2"));
    Files.copy(data.resolve("chat.db"), copy.resolve("chat.db"));
    try (var chat = new FakeNode(Answer.json(200, "{\"known\":false}"))) {
      assertThat(recover(data, chat.url())).isEqualTo(ExitCode.SOFTWARE);

      assertThat(output())
          .contains("Skipped", damaged.toString(), "5 are in a folder above", "Start the node")
          .containsOnlyOnce("Posted: 5");
    }
  }

  @Test
  void the_admin_token_can_be_in_any_file() throws Exception {
    Path file = data.resolve("token");
    try (var chat = new FakeNode(Answer.json(200, "{\"known\":true}"))) {
      assertThat(recover(data, chat.url(), "--admin-token-file", file.toString()))
          .isEqualTo(ExitCode.USAGE);
      assertThat(output()).contains("can't read the admin token from " + file);

      Files.writeString(file, "a-token-of-the-operator\n");
      assertThat(recover(data, chat.url(), "--admin-token-file", file.toString())).isZero();
      assertThat(chat.authorizations).startsWith("Bearer a-token-of-the-operator");
    }
  }

  @Test
  void a_large_folder_takes_a_request_for_each_page_and_for_each_missing_message()
      throws Exception {
    try (var sql =
        new Statements(DriverManager.getConnection("jdbc:sqlite:" + data.resolve("chat.db")))) {
      sql.update(
          "WITH RECURSIVE n (i) AS (SELECT 1 UNION SELECT i + 1 FROM n WHERE i < ?)"
              + " INSERT INTO chat_event (log_index, type, id, author, conversation, text, at)"
              + " SELECT 1000 + i, 'chat', 'n' || i, 'una', id, 'text', 1"
              + " FROM n, chat_conversation WHERE name = 'ops'",
          2 * LostMessages.PAGE - 5);
    }
    String known = "true,".repeat(LostMessages.PAGE - 1);
    try (var chat =
        new FakeNode(
            Answer.json(200, "{\"known\":[" + known + "true]}"),
            Answer.json(200, "{\"known\":[" + known + "false]}"),
            Answer.json(200, "{\"known\":false}"))) {
      assertThat(recover(data, chat.url())).as(this::output).isZero();

      assertThat(output()).contains("800 messages, 1 of which", "Posted: 1");
      assertThat(chat.requests).filteredOn(request -> request.contains("/message")).hasSize(3);
      assertThat(chat.requests.get(0)).contains("{\"id\":\"m1\"}", "\"d1\",\"from\":\"ann\"");
      assertThat(chat.requests.get(2)).startsWith("PUT /v1/cluster/messages/n795 ");
    }
  }

  @Test
  void files_are_saved_and_named_without_their_previews() throws Exception {
    try (var sql =
        new Statements(DriverManager.getConnection("jdbc:sqlite:" + data.resolve("chat.db")))) {
      sql.update(
          "INSERT INTO chat_file_part SELECT file, -1, bytes FROM chat_file_part WHERE number = 1");
      sql.update(
          "INSERT INTO chat_file_checksum SELECT file, -1, checksum FROM chat_file_checksum"
              + " WHERE number = 1");
    }
    try (var chat = new FakeNode(Answer.json(200, "{\"known\":false}"))) {
      recover(data, chat.url());

      assertThat(output()).contains("5 of which the chat lacks");
      assertThat(find("plan.txt")).hasSize(1);
      Path saved = find("plan.txt").getFirst();
      assertThat(saved).hasContent(PLAN);
      assertThat(saved.getFileName().toString()).doesNotContain("damaged");
      assertThat(output()).contains(saved.toString());
    }
  }

  @Test
  void a_file_that_differs_from_its_checksums_is_named_damaged() throws Exception {
    try (var sql =
        new Statements(DriverManager.getConnection("jdbc:sqlite:" + data.resolve("chat.db")))) {
      sql.update("UPDATE chat_file_part SET bytes = CAST('the End' AS BLOB) WHERE number = 1");
    }
    try (var chat = new FakeNode(Answer.json(200, "{\"known\":false}"))) {
      recover(data, chat.url());

      assertThat(find("plan.txt").getFirst().getFileName().toString()).startsWith("damaged-");
    }
  }

  @Test
  void nothing_is_set_aside_without_the_admin_token() throws Exception {
    try (var chat = new FakeNode(Answer.problem(401, "admin-token-required", "No token."))) {
      assertThat(recover(data, chat.url())).isEqualTo(ExitCode.SOFTWARE);
      assertThat(recover(data, chat.url(), "--join-anyway")).isEqualTo(ExitCode.SOFTWARE);

      assertThat(output()).contains("No token.").doesNotContain("the chat lacks");
      assertThat(DataFolder.isNew(data)).isFalse();
    }
  }

  @Test
  void a_refused_message_is_not_taken_for_a_known_one() throws Exception {
    try (var chat = new FakeNode(Answer.problem(400, "invalid-name", "Not a name."))) {
      assertThat(recover(data, chat.url())).isEqualTo(ExitCode.SOFTWARE);

      assertThat(output()).contains("5 of which the chat lacks", "Not a name.");
    }
  }

  @Test
  void it_reads_a_restored_backup() throws Exception {
    Path restored = data.resolve("restored");
    String[] arguments = {data.resolve("chat.backup").toString(), "--data", restored.toString()};
    var stream = new PrintStream(output, true, UTF_8);
    assertThat(CommandRunner.run("restore", new RestoreCommand(stream), arguments, stream))
        .isZero();
    try (var chat = new FakeNode(Answer.json(200, "{\"known\":false}"))) {
      assertThat(recover(restored, chat.url())).as(this::output).isZero();

      assertThat(output()).contains("Posted: 5").doesNotContain("Start the node");
      assertThat(chat.requests).anyMatch(request -> request.contains("\"thread\":\"m1\""));
    }
    try (var chat = ReadOnlyDatabase.open(restored, "chat.db")) {
      assertThat(chat.rows("SELECT 1 FROM chat_thread WHERE replies = 1")).hasSize(2);
      assertThat(chat.rows("SELECT 1 FROM chat_follower")).hasSize(3);
    }
  }

  @Test
  void a_node_counts_once_when_it_has_the_chat_and_can_mark_the_folder(@TempDir Path other)
      throws Exception {
    Path aside = SetAside.databases(data, Instant.now());
    Path marker = aside.resolve(SetAside.UNRECOVERED);
    var hasTheChat = new AtomicBoolean();
    var now = new AtomicReference<>(Instant.EPOCH);
    try (var chat = new SingleNode(other);
        var log = new CapturedLog(LossReport.class.getName())) {
      chat.register("bob");
      chat.register("ann");
      recover(aside, chat.url(), "--confirm=ann,bob");
      Files.createSymbolicLink(data.resolve("chat.db"), other.resolve("chat.db"));
      var report = new LossReport(chat.settings, data, hasTheChat::get, now::get);
      report.run();
      assertThat(log.lines()).isEmpty();

      hasTheChat.set(true);
      Files.createDirectory(marker);
      report.run();
      assertThat(log.lines()).singleElement().asString().contains("keeps trying");

      Files.delete(marker);
      now.set(Instant.EPOCH.plusSeconds(300));
      report.run();
      assertThat(log.lines().getLast()).contains("lacks 1 of", "dchat recover --data " + aside);
      assertThat(marker).exists();

      Files.delete(marker);
      report.run();
      assertThat(marker).doesNotExist();
    }
  }

  /** Counts in {@code aside} again, as a node with the chat in {@code present} would. */
  private void count(SingleNode chat, Path present, Path aside) throws IOException {
    Files.deleteIfExists(aside.resolve(SetAside.COUNTED));
    Path link = Files.createSymbolicLink(data.resolve("chat.db"), present.resolve("chat.db"));
    new LossReport(chat.settings, data, () -> true, InstantSource.system()).run();
    Files.delete(link);
  }

  @Test
  void the_messages_in_a_folder_of_0_3_0_are_counted(@TempDir Path old, @TempDir Path empty)
      throws Exception {
    OldData.unpack("3020de5", old);
    new SingleNode(empty).close();

    assertThat(LostMessages.countLacking(old.resolve("node1"), empty))
        .isEqualTo(new LostMessages.Loss(258, List.of()));
  }

  @Test
  void a_damaged_page_hides_only_its_own_messages(@TempDir Path other) throws Exception {
    Path database = data.resolve("chat.db");
    try (var sql = new Statements(DriverManager.getConnection("jdbc:sqlite:" + database))) {
      // Each of these messages fills a page. The last one quotes the one that is damaged.
      sql.update(
          "WITH RECURSIVE n (i) AS (SELECT 1 UNION SELECT i + 1 FROM n WHERE i < 9)"
              + " INSERT INTO chat_event (log_index, type, id, author, conversation, text, at)"
              + " SELECT 1000 + i, 'chat', 'n' || i, 'una', id, 'text-' || i || ?, 1"
              + " FROM n, chat_conversation WHERE name = 'ops'",
          "x".repeat(3000));
      sql.update("INSERT INTO chat_reference (log_index, message) VALUES (1009, 1004)");
      sql.update("UPDATE chat_applied SET log_index = 1009");
    }
    DiskDamage.zeroPage(database, "text-4".getBytes(UTF_8), 0);
    DiskDamage.zeroPage(database, "text-5".getBytes(UTF_8), 0);
    Path aside = SetAside.databases(data, Instant.now());
    try (var chat = new SingleNode(other);
        var log = new CapturedLog(LossReport.class.getName())) {
      count(chat, other, aside);
      assertThat(String.join("\n", log.lines())).contains("lacks 12 of", "1004 to 1005");

      assertThat(recover(data, chat.url())).isEqualTo(ExitCode.SOFTWARE);

      assertThat(output())
          .contains("12 messages, 12 of which", "Posted: 9")
          .contains("can't be read at 2 of the log indexes 1004 to 1005.")
          .contains("quote or thread can't be read at 1 of the log indexes 1009 to 1009.")
          .doesNotContain("Skipped");
      assertThat(chat.get(chat.register("ann"), "/v1/rooms/ops/messages"))
          .contains("text-3", "text-6", "text-9");
    }
    try (var acceptsAll = new FakeNode(Answer.json(200, "{\"known\":false}"))) {
      assertThat(recover(aside, acceptsAll.url())).isEqualTo(ExitCode.SOFTWARE);
      assertThat(output()).contains("Posted: 12");
      assertThat(aside.resolve(SetAside.UNRECOVERED)).doesNotExist();
    }
  }

  @Test
  void a_damaged_page_of_a_file_does_not_stop_the_messages() throws Exception {
    try (var sql =
        new Statements(DriverManager.getConnection("jdbc:sqlite:" + data.resolve("chat.db")))) {
      byte[] part = ("a".repeat(50_000) + "zeroed" + "a".repeat(50_000)).getBytes(UTF_8);
      sql.update("UPDATE chat_file_part SET bytes = ? WHERE number = 0", part);
    }
    DiskDamage.zeroPage(data.resolve("chat.db"), "zeroed".getBytes(UTF_8), 0);
    try (var chat = new FakeNode(Answer.json(200, "{\"known\":false}"))) {
      recover(data, chat.url());

      assertThat(output()).contains("Posted: 5", "damaged-");
      assertThat(Files.readString(find("plan.txt").getFirst())).endsWith("the end");
    }
  }

  @Test
  void a_room_that_only_this_folder_has_restored_is_lacking(@TempDir Path other) throws Exception {
    String token;
    try (var chat = new SingleNode(data)) {
      token = chat.register("cy");
      for (String room : List.of("restored", "dropped")) {
        chat.put(token, "/v1/rooms/" + room, "{}");
        chat.put(token, "/v1/rooms/" + room + "/messages/" + room, "{\"text\":\"early\"}");
      }
      chat.put(token, "/v1/rooms/ops/messages/regretted", "{\"text\":\"oops\"}");
      send(chat, token, "DELETE", "/v1/rooms/dropped");
      send(chat, token, "POST", "/v1/rooms/dropped/restore");
      send(chat, token, "DELETE", "/v1/rooms/restored");
    }
    copy(data, other);
    try (var chat = new SingleNode(data)) {
      send(chat, token, "POST", "/v1/rooms/restored/restore");
      chat.put(token, "/v1/rooms/restored/messages/late", "{\"text\":\"late\"}");
    }
    Path aside = SetAside.databases(data, Instant.now());
    try (var chat = new SingleNode(other);
        var log = new CapturedLog(LossReport.class.getName())) {
      send(chat, token, "DELETE", "/v1/rooms/dropped");
      send(chat, token, "DELETE", "/v1/rooms/ops/messages/regretted");
      count(chat, other, aside);
      assertThat(log.lines().getLast()).contains("lacks 2 of");
      assertThat(recover(aside, chat.url())).isEqualTo(ExitCode.SOFTWARE);
      assertThat(output())
          .contains("2 of which the chat lacks", "1 in #restored", "Restore the room")
          .doesNotContain("dropped", "oops");
      assertThat(aside.resolve(SetAside.UNRECOVERED)).exists();

      send(chat, token, "POST", "/v1/rooms/restored/restore");
      assertThat(recover(aside, chat.url())).as(this::output).isZero();
      assertThat(chat.get(token, "/v1/rooms/restored/messages")).contains("early", "late");
      assertThat(aside.resolve(SetAside.UNRECOVERED)).doesNotExist();
      count(chat, other, aside);
      assertThat(log.lines().getLast()).contains("has all messages");
    }
  }

  @Test
  void health_notices_and_direct_messages_of_former_accounts_are_not_lacking(@TempDir Path other)
      throws Exception {
    copy(data, other);
    update(other, "UPDATE chat_account SET deleted_at = 1, name = 'gone' WHERE name = 'ann'");
    update(
        data,
        "INSERT INTO chat_event (log_index, type, id, author, account, conversation, text, at)"
            + " SELECT 1000, 'chat', 'health-1000', 'dchat', 999, id, 'A disk is full', 1"
            + " FROM chat_conversation WHERE id < 0");
    Path aside = SetAside.databases(data, Instant.now());
    try (var chat = new SingleNode(other)) {
      assertThat(LostMessages.countLacking(aside, other).messages()).isZero();
      assertThat(recover(aside, chat.url())).as(this::output).isZero();
      assertThat(output()).contains("5 messages, 0 of which").doesNotContain("see?");
    }
  }

  @Test
  void a_node_counts_a_copy_of_tables_that_it_finds_at_its_start(@TempDir Path other)
      throws Exception {
    Path copy;
    try (var disputed = DataFolder.open(data, new Identity("node0", "dchat"))) {
      copy = Path.of(disputed.copyChatAside());
    }
    new SingleNode(other).close();
    Path aside = Files.move(copy, other.resolve(copy.getFileName()));
    try (var chat = new SingleNode(other)) {
      Await.until(
          "it has counted",
          Duration.ofSeconds(60),
          () -> Files.exists(aside.resolve(SetAside.COUNTED)));
      assertThat(aside.resolve(SetAside.UNRECOVERED)).exists();
      recover(aside, chat.url());
      assertThat(output()).contains("5 of which the chat lacks");
    }
  }

  @Test
  void the_cluster_is_stored_for_a_node_that_has_neither_peers_nor_join() throws Exception {
    Files.writeString(data.resolve("lifecycle.json"), "damaged");

    recoverInto("dchat", ownAddress());

    assertThat(StoredStage.read(new DataPlace.Folder(data)).orElseThrow())
        .contains("repairing", "node1", "90")
        .doesNotContain("node0");
    assertThat(DataFolder.isNew(data)).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"dchat, 127.0.0.1:1", "other,"})
  void a_cluster_with_another_name_or_another_node0_is_left_to_join(String name, String address)
      throws Exception {
    recoverInto(name, address == null ? ownAddress() : address);

    assertThat(StoredStage.read(new DataPlace.Folder(data))).isEmpty();
    assertThat(output()).contains("with --join");
  }

  private String ownAddress() {
    return InspectCommand.journalIn(data).membership().members().getFirst().raftAddress();
  }

  private void recoverInto(String cluster, String addressOfNode0) throws Exception {
    String answer =
        """
        {"known":true,"cluster":"%s","term":4,"commitIndex":90,"members":[
          {"id":"node0","raft":"%s","suffrage":"voter"},
          {"id":"node1","raft":"127.0.0.1:2","suffrage":"voter"}]}
        """
            .formatted(cluster, addressOfNode0);
    try (var chat = new FakeNode(Answer.json(200, answer))) {
      assertThat(recover(data, chat.url())).as(this::output).isZero();
    }
  }

  @Test
  void a_garbled_cell_hides_only_its_own_message() throws Exception {
    allowAnyType("chat_event");
    update(data, "UPDATE chat_event SET at = 'noon' WHERE id = 'm3'");
    update(data, "UPDATE chat_event SET text = x'00ff' WHERE id = 'm2'");
    try (var chat = new FakeNode(Answer.json(200, "{\"known\":false}"))) {
      assertThat(recover(data, chat.url())).isEqualTo(ExitCode.SOFTWARE);

      assertThat(output()).contains("can't be read at 2 of", "Posted: 3");
    }
  }

  @Test
  void an_unreadable_file_does_not_stop_the_others() throws Exception {
    try (var chat = new SingleNode(data)) {
      String cy = chat.register("cy");
      chat.put(cy, "/v1/files/f2?name=later.txt", "intact");
      chat.put(cy, "/v1/dms/bob/messages/d3", "{\"files\":[\"f2\"]}");
    }
    allowAnyType("chat_file");
    update(data, "UPDATE chat_file SET name = x'00ff' WHERE name = 'plan.txt'");
    try (var chat = new FakeNode(Answer.json(200, "{\"known\":false}"))) {
      assertThat(recover(data, chat.url())).isEqualTo(ExitCode.SOFTWARE);

      assertThat(output()).contains("Not all files were saved", "Posted: 6");
      assertThat(find("later.txt").getFirst()).hasContent("intact");
    }
  }

  /** Damage ignores the types of columns. */
  private void allowAnyType(String table) throws Exception {
    try (var sql =
        new Statements(DriverManager.getConnection("jdbc:sqlite:" + data.resolve("chat.db")))) {
      sql.execute("PRAGMA writable_schema = ON");
      sql.update(
          "UPDATE sqlite_master SET sql = replace(sql, ') STRICT', ')') WHERE name = ?", table);
    }
  }

  private static void update(Path folder, String statement) throws Exception {
    try (var sql =
        new Statements(DriverManager.getConnection("jdbc:sqlite:" + folder.resolve("chat.db")))) {
      sql.update(statement);
    }
  }

  private static void send(SingleNode chat, String token, String method, String path)
      throws Exception {
    try (HttpClient http = HttpClient.newHttpClient()) {
      var request =
          HttpRequest.newBuilder(chat.url().resolve(path))
              .header("Authorization", "Bearer " + token)
              .method(method, HttpRequest.BodyPublishers.noBody());
      var reply = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
      assertThat(reply.statusCode()).as(reply.body()).isBetween(200, 299);
    }
  }

  private int recover(Path folder, URI node, String... options) {
    output.reset();
    var stream = new PrintStream(output, true, UTF_8);
    String[] arguments =
        Stream.concat(
                Stream.of("--data", folder.toString(), "--node", node.toString(), "--yes"),
                Stream.of(options))
            .toArray(String[]::new);
    return CommandRunner.run("recover", new RecoverCommand(stream), arguments, stream);
  }

  private List<Path> find(String ending) throws IOException {
    try (Stream<Path> files = Files.walk(data)) {
      return files.filter(file -> file.toString().endsWith(ending)).toList();
    }
  }

  private String output() {
    return output.toString(UTF_8);
  }
}
