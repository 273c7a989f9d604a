package dchat.chat.retention;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.ChatFixture;
import dchat.chat.People;
import dchat.chat.SqlDialect;
import dchat.chat.command.Conversation;
import dchat.chat.command.FileCommand;
import dchat.chat.command.LogCommand;
import dchat.chat.command.MessageCommand.SendDirect;
import dchat.chat.command.RetentionCommand.EraseAccount;
import dchat.chat.command.SessionRef;
import dchat.chat.command.SharedFile;
import dchat.chat.search.SearchIndex;
import dchat.chat.snapshot.SnapshotRows;
import dchat.chat.snapshot.SnapshotTables;
import dchat.process.Await;
import dchat.storage.Statements;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Searches the bytes of SQLite's files for what was erased. */
@Tag("gate")
class ErasedBytesTest {
  /** The search index stores only how a word differs from the previous one, so this is the end. */
  private static final String SECRET = "qzsecret";

  private static final int MESSAGES = 1_000;
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  @TempDir Path folder;
  private ChatFixture node;
  private People people;

  @BeforeEach
  void open() {
    node = new ChatFixture(folder);
    people = new People(node);
    people.join("olga");
    people.join("ann");
  }

  @AfterEach
  void close() {
    node.close();
  }

  @Test
  void erased_texts_and_files_leave_the_database_and_its_log() throws IOException {
    talk();
    byte[] content = (SECRET + " ").repeat(5_000).getBytes(StandardCharsets.US_ASCII);
    SessionRef ann = people.session("ann");
    var file = new SharedFile("f1", SECRET + ".txt", "text/plain", content.length, 0, 0);
    people.accepted(new FileCommand.AddFile(ann, file));
    people.accepted(new FileCommand.AddFilePart(ann, "f1", 0, content));
    var general = new Conversation.InRoom("general");
    people.accepted(
        new FileCommand.PostFiles(ann, "m1", general, List.of("f1"), "a file", Optional.empty()));
    assertThat(secretsIn("chat.db")).isGreaterThan(MESSAGES);

    eraseAnn();
    node.data().emptyLogs();

    assertThat(secretsIn("chat.db")).isZero();
  }

  @Test
  void a_new_database_returns_the_space_of_erased_files() throws IOException {
    SessionRef ann = people.session("ann");
    var file = new SharedFile("f1", "a.txt", "text/plain", 1 << 20, 0, 0);
    people.accepted(new FileCommand.AddFile(ann, file));
    for (int part = 0; part < file.parts(); part++) {
      people.accepted(
          new FileCommand.AddFilePart(ann, "f1", part, new byte[SharedFile.PART_BYTES]));
    }
    node.data().emptyLogs();
    long before = Files.size(folder.resolve("chat.db"));

    eraseAnn();
    node.data().emptyLogs();

    assertThat(before - Files.size(folder.resolve("chat.db"))).isGreaterThan(1_000_000);
  }

  @Test
  void the_tables_that_a_snapshot_replaces_leave_nothing_behind() throws Exception {
    talk();
    node.chat.close();
    try (var connection = node.data().chat().writer().getConnection()) {
      var tables = new SnapshotTables(connection, SqlDialect.SQLITE);
      tables.prepare();
      tables.insert(List.of(new SnapshotRows.Row("chat_applied", List.of(1L, 9L, 1L, 0L), false)));
      node.data().emptyLogs();

      tables.install(new byte[] {1});

      assertThat(Files.size(folder.resolve("chat.db-wal")))
          .as("the installation doesn't need the space of the tables once more")
          .isLessThan(Files.size(folder.resolve("chat.db")) / 2);
      tables.drop();
    }
    node.data().emptyLogs();
    assertThat(secretsIn("chat.db")).isZero();
  }

  @Test
  void erased_words_leave_the_search_index() throws Exception {
    try (var search = new SearchIndex(node.data(), node.queries, ForkJoinPool.commonPool())) {
      node.open(search);
      talk();
      long last = node.chat.lastAppliedIndex();
      Await.until("all are indexed", PATIENCE, () -> search.indexedIndex() == last);
      assertThat(secretsIn("search.db")).isPositive();

      eraseAnn();
      assertThat(search.purge()).succeedsWithin(PATIENCE);

      assertThat(secretsIn("search.db")).isZero();
      var question =
          new SearchIndex.Question("stays", OptionalLong.empty(), Optional.empty(), Long.MAX_VALUE);
      assertThat(search.search(question, 10).toString()).contains("stays");
    }
  }

  @Test
  void erased_words_leave_a_large_search_index_while_people_post() throws Exception {
    var random = new Random(1);
    for (int i = 0; i < 1_500; i++) {
      String words =
          random
              .longs(300, 1_000_000_000L, 9_999_999_999L)
              .mapToObj(Long::toString)
              .collect(Collectors.joining(" "));
      people.accepted(people.post("olga", "general", words));
    }
    people.accepted(people.post("ann", "general", SECRET));
    var posting = new AtomicBoolean();
    Executor afterPost =
        step ->
            ForkJoinPool.commonPool()
                .execute(
                    () -> {
                      synchronized (posting) {
                        if (posting.get()) {
                          people.accepted(people.post("olga", "general", "meanwhile"));
                        }
                      }
                      step.run();
                    });
    try (var search = new SearchIndex(node.data(), node.queries, afterPost)) {
      node.open(search);
      long last = node.chat.lastAppliedIndex();
      Await.until("all are indexed", PATIENCE, () -> search.indexedIndex() == last);
      // New segments stop a merge only if it has few segments itself.
      assertThat(search.purge()).succeedsWithin(PATIENCE);
      assertThat(secretsIn("search.db")).isPositive();
      eraseAnn();

      posting.set(true);
      assertThat(search.purge()).succeedsWithin(PATIENCE);
      synchronized (posting) {
        posting.set(false);
      }

      assertThat(secretsIn("search.db")).isZero();
      long posted = node.chat.lastAppliedIndex();
      Await.until("search catches up", PATIENCE, () -> search.indexedIndex() == posted);
    }
  }

  @Test
  void replaced_tables_that_cannot_be_dropped_at_the_start_are_dropped_later() throws Exception {
    leaveTableThatCannotBeDropped();
    node.reopen();
    node.chat.makeDurable();
    assertThat(node.rows("replaced_chat_event")).hasSize(1);

    node.sql("DROP TRIGGER failing");
    node.chat.makeDurable();

    node.data().emptyLogs();
    assertThat(secretsIn("chat.db")).isZero();
  }

  @Test
  void dropping_is_tried_again_after_a_snapshot_but_not_during_the_next_one() throws Exception {
    String staged = "sqlite_master WHERE name = 'staged_chat_event'";
    for (boolean anotherFollows : List.of(false, true)) {
      var writer = node.chat.receiveSnapshot();
      leaveTableThatCannotBeDropped();
      writer.close();
      node.sql("DROP TRIGGER failing");
      if (anotherFollows) {
        node.chat.receiveSnapshot();
      }

      node.chat.makeDurable();

      assertThat(node.rows("sqlite_master WHERE name GLOB 'replaced_*'")).isEmpty();
      assertThat(node.rows(staged)).hasSize(anotherFollows ? 1 : 0);
    }
  }

  private void leaveTableThatCannotBeDropped() throws Exception {
    node.sql("CREATE TABLE replaced_chat_event AS SELECT '" + SECRET + "' AS text");
    node.sql(
        "CREATE TRIGGER failing BEFORE DELETE ON replaced_chat_event"
            + " BEGIN SELECT RAISE(ABORT, 'the disk is full'); END");
  }

  @Test
  void what_an_earlier_version_has_deleted_is_overwritten_at_the_first_start() throws Exception {
    talk();
    node.close();
    try (var sql =
        new Statements(DriverManager.getConnection("jdbc:sqlite:" + folder.resolve("chat.db")))) {
      sql.execute("PRAGMA secure_delete = OFF");
      sql.execute("PRAGMA application_id = 0");
      sql.update("DELETE FROM chat_event WHERE account = ?", people.account("ann"));
    }
    assertThat(secretsIn("chat.db")).isPositive();

    node = new ChatFixture(folder);

    assertThat(secretsIn("chat.db")).isZero();
    assertThat(node.rows("chat_event WHERE text LIKE 'stays%'")).isNotEmpty();
  }

  /** Ann's messages lie between Olga's, and some need several pages. */
  private void talk() {
    var random = new Random(1);
    List<LogCommand> commands = new ArrayList<>();
    for (int i = 0; i < MESSAGES; i++) {
      String filling = " and so on".repeat(random.nextInt(random.nextInt(4) == 0 ? 900 : 12));
      String text = i + SECRET + filling + " " + i + SECRET;
      commands.add(
          i % 2 == 0
              ? people.post("ann", "general", text)
              : new SendDirect(people.id(), people.session("ann"), people.account("olga"), text));
      for (int more = random.nextInt(7); more > 0; more--) {
        commands.add(people.post("olga", "general", "stays " + i));
      }
    }
    people.acceptedTogether(commands);
  }

  private void eraseAnn() {
    people.accepted(new EraseAccount(People.ADMINISTRATOR, people.account("ann"), true));
    people.cleanUp();
  }

  private long secretsIn(String database) throws IOException {
    long found = 0;
    for (Path file : List.of(folder.resolve(database), folder.resolve(database + "-wal"))) {
      if (Files.exists(file)) {
        String bytes = Files.readString(file, StandardCharsets.ISO_8859_1);
        found += Pattern.compile(SECRET).matcher(bytes).results().count();
      }
    }
    return found;
  }
}
