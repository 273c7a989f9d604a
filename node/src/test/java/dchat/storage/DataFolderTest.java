package dchat.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("gate")
class DataFolderTest {
  private static final Identity NODE0 = new Identity("node0", "dchat");

  @TempDir Path temp;

  @Test
  void a_new_folder_has_both_databases_with_the_right_durability() throws Exception {
    try (DataFolder data = DataFolder.open(temp.resolve("a/b"), NODE0)) {
      assertThat(string(data.journal().jdbcUrl(), "PRAGMA synchronous")).isEqualTo("2");
      assertThat(string(data.journal().jdbcUrl(), "PRAGMA journal_mode")).isEqualTo("wal");
      for (DataSource chat : List.of(data.chat().writer(), data.chat().reader())) {
        assertThat(string(chat, "PRAGMA synchronous")).isEqualTo("1");
        assertThat(string(chat, "PRAGMA journal_mode")).isEqualTo("wal");
      }
      assertThat(string(data.journal().jdbcUrl(), "SELECT count(*) FROM event_journal"))
          .isEqualTo("0");
      assertThat(string(data.journal().jdbcUrl(), "SELECT node_id FROM node_identity"))
          .isEqualTo("node0");
    }
  }

  @Test
  void only_its_owner_can_enter_a_new_folder() throws Exception {
    Path folder = temp.resolve("a/b");
    DataFolder.open(folder, NODE0).close();
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(folder)))
        .isEqualTo("rwx------");
    assertThat(DataFolder.exposure(folder)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"rwxr-x---", "rwx-----x"})
  void for_a_folder_that_others_can_enter_the_command_that_closes_it_is_shown(String permissions)
      throws Exception {
    Files.setPosixFilePermissions(temp, PosixFilePermissions.fromString(permissions));
    assertThat(DataFolder.exposure(temp).orElseThrow()).endsWith("chmod -R go= " + temp);
  }

  @Test
  void committed_data_survives_a_restart() throws Exception {
    try (DataFolder data = DataFolder.open(temp, NODE0)) {
      execute(data.chat().writer(), "CREATE TABLE kept (a TEXT)");
      execute(data.chat().writer(), "INSERT INTO kept VALUES ('x')");
    }
    try (DataFolder data = DataFolder.open(temp, NODE0)) {
      assertThat(string(data.chat().reader(), "SELECT a FROM kept")).isEqualTo("x");
    }
  }

  @Test
  void readers_refuse_to_write() {
    try (DataFolder data = DataFolder.open(temp, NODE0)) {
      assertThatExceptionOfType(SQLException.class)
          .isThrownBy(() -> execute(data.chat().reader(), "CREATE TABLE t (a TEXT)"))
          .withMessageContaining("readonly");
    }
  }

  @Test
  void a_reader_has_a_consistent_view_while_the_writer_continues() throws Exception {
    try (DataFolder data = DataFolder.open(temp, NODE0)) {
      execute(data.chat().writer(), "CREATE TABLE t (a INTEGER)");
      try (Connection reader = data.chat().reader().getConnection()) {
        reader.setAutoCommit(false);
        assertThat(string(reader, "SELECT count(*) FROM t")).isEqualTo("0");
        execute(data.chat().writer(), "INSERT INTO t VALUES (1)");
        assertThat(string(reader, "SELECT count(*) FROM t")).isEqualTo("0");
        reader.rollback();
        assertThat(string(reader, "SELECT count(*) FROM t")).isEqualTo("1");
        reader.rollback();
      }
    }
  }

  @Test
  void the_write_ahead_log_shrinks_after_a_long_snapshot() throws Exception {
    try (DataFolder data = DataFolder.open(temp, NODE0)) {
      execute(data.chat().writer(), "CREATE TABLE t (a BLOB)");
      try (Connection snapshot = data.chat().snapshots().getConnection()) {
        snapshot.setAutoCommit(false);
        assertThat(string(snapshot, "SELECT count(*) FROM t")).isEqualTo("0");
        for (int i = 0; i < 10; i++) {
          execute(data.chat().writer(), "INSERT INTO t VALUES (zeroblob(10000000))");
        }
        snapshot.rollback();
      }
      assertThat(temp.resolve("chat.db-wal").toFile().length()).isGreaterThan(100_000_000);

      execute(data.chat().writer(), "PRAGMA wal_checkpoint");
      execute(data.chat().writer(), "INSERT INTO t VALUES ('x')");

      assertThat(temp.resolve("chat.db-wal").toFile().length()).isLessThanOrEqualTo(64 << 20);
    }
  }

  @Test
  void another_nodes_folder_is_refused_and_left_unchanged() throws Exception {
    DataFolder.open(temp, NODE0).close();
    byte[] before = Files.readAllBytes(temp.resolve("journal.db"));

    assertRefused(
        temp,
        new Identity("node1", "dchat"),
        temp.resolve("journal.db")
            + " belongs to node0 of cluster dchat, not to node1 of cluster dchat");

    assertThat(Files.readAllBytes(temp.resolve("journal.db"))).isEqualTo(before);
    DataFolder.open(temp, NODE0).close();
  }

  @Test
  void another_clusters_folder_is_refused() {
    DataFolder.open(temp, NODE0).close();
    assertRefused(temp, new Identity("node0", "other"), "belongs to node0 of cluster dchat");
  }

  @Test
  void the_owner_is_known_even_if_the_process_died_before_a_checkpoint() throws Exception {
    Path copy = Files.createDirectory(temp.resolve("copy"));
    try (DataFolder data = DataFolder.open(temp.resolve("live"), NODE0);
        Connection open = DriverManager.getConnection(data.journal().jdbcUrl());
        Statement statement = open.createStatement()) {
      statement.execute("UPDATE node_identity SET node_id = 'node7'");
      for (String name : List.of("journal.db", "journal.db-wal", "chat.db")) {
        Files.copy(temp.resolve("live").resolve(name), copy.resolve(name));
      }
    }
    assertRefused(copy, NODE0, "belongs to node7");
  }

  @Test
  void another_programs_database_is_refused_and_left_unchanged() throws Exception {
    Path file = temp.resolve("journal.db");
    try (Connection theirs = DriverManager.getConnection("jdbc:sqlite:" + file);
        Statement statement = theirs.createStatement()) {
      statement.execute("CREATE TABLE theirs (a TEXT)");
    }
    byte[] before = Files.readAllBytes(file);

    assertRefused(temp, NODE0, file + " belongs to another program");

    assertThat(Files.readAllBytes(file)).isEqualTo(before);
    assertThat(temp.resolve("chat.db")).doesNotExist();
  }

  @Test
  void a_file_that_is_not_a_database_is_refused_before_anything_is_created() throws Exception {
    Files.writeString(temp.resolve("journal.db"), "This file isn't a database.");
    assertRefused(temp, NODE0, temp.resolve("journal.db") + " isn't a database");
    assertThat(filesIn(temp)).containsExactly("journal.db");
  }

  @Test
  void a_chat_database_without_its_journal_is_refused() throws Exception {
    DataFolder.open(temp, NODE0).close();
    Files.delete(temp.resolve("journal.db"));
    assertRefused(temp, NODE0, "has a chat.db but no journal.db");
    assertThat(temp.resolve("journal.db")).doesNotExist();
  }

  @Test
  void a_journal_that_was_emptied_is_refused() throws Exception {
    DataFolder.open(temp, NODE0).close();
    Files.write(temp.resolve("journal.db"), new byte[0]);
    assertRefused(temp, NODE0, "has a chat.db but no journal.db");
  }

  @ParameterizedTest
  @ValueSource(strings = {"journal.db", "chat.db"})
  void for_a_damaged_database_the_way_out_is_shown(String name) throws Exception {
    DataFolder.open(temp, NODE0).close();
    cutInHalf(temp.resolve(name));
    assertRefused(
        temp,
        NODE0,
        temp.resolve(name)
            + ": the database is damaged; move this node's data aside, then let it rejoin, or"
            + " restore a backup if it is the only node");
  }

  @Test
  void a_damaged_search_index_is_made_again() throws Exception {
    DataFolder.open(temp, NODE0).close();
    cutInHalf(temp.resolve("search.db"));
    try (DataFolder data = DataFolder.open(temp, NODE0)) {
      assertThat(string(data.search().reader(), "SELECT log_index FROM search_progress"))
          .isEqualTo("0");
    }
  }

  @Test
  void a_search_index_can_be_renewed_while_it_is_used() throws Exception {
    try (DataFolder data = DataFolder.open(temp, NODE0);
        Connection open = data.search().reader().getConnection()) {
      execute(data.search().writer(), "UPDATE search_progress SET log_index = 5");

      data.renewSearch();

      assertThat(string(open, "SELECT log_index FROM search_progress")).isEqualTo("5");
      for (DataSource search : List.of(data.search().writer(), data.search().reader())) {
        assertThat(string(search, "SELECT log_index FROM search_progress")).isEqualTo("0");
      }
    }
  }

  @Test
  void a_link_to_a_disk_that_is_not_mounted_is_named() throws Exception {
    Path disk = temp.resolve("disk");
    Path link = Files.createSymbolicLink(temp.resolve("data"), disk);
    for (Path folder : List.of(link, link.resolve("node0"))) {
      assertRefused(folder, NODE0, link + " points to " + disk + ", which doesn't exist");
    }
  }

  @Test
  void a_running_node_learns_that_its_folder_was_deleted() throws Exception {
    try (DataFolder data = DataFolder.open(temp.resolve("a"), NODE0)) {
      assertThat(data.loss()).isEmpty();
      Files.move(temp.resolve("a"), temp.resolve("b"));
      assertThat(data.loss()).contains("its data folder was deleted: " + temp.resolve("a"));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"lock", "journal.db", "chat.db"})
  void a_running_node_learns_that_a_file_was_deleted_or_replaced(String name) throws Exception {
    Path file = temp.resolve(name);
    try (DataFolder data = DataFolder.open(temp, NODE0)) {
      Files.move(file, temp.resolve("aside"));
      assertThat(data.loss()).contains(file + " was deleted while the node was running");
      Files.copy(temp.resolve("aside"), file);
      assertThat(data.loss()).contains(file + " was replaced while the node was running");
    }
  }

  @Test
  void an_interrupted_first_start_can_be_repeated() throws Exception {
    Files.createFile(temp.resolve("journal.db"));
    DataFolder.open(temp, NODE0).close();
    assertThat(temp.resolve("chat.db")).exists();
  }

  @Test
  void a_journal_of_a_newer_version_is_refused() throws Exception {
    try (DataFolder data = DataFolder.open(temp, NODE0);
        Connection connection = DriverManager.getConnection(data.journal().jdbcUrl());
        Statement statement = connection.createStatement()) {
      statement.execute(
          "INSERT INTO flyway_schema_history SELECT 99, '99', 'later', type, 'V99__later.sql',"
              + " checksum, installed_by, installed_on, execution_time, success"
              + " FROM flyway_schema_history WHERE version = '1'");
    }
    assertRefused(
        temp,
        NODE0,
        temp.resolve("journal.db")
            + " was written by a newer DChat (its tables have version 99); use that version");
  }

  @Test
  void a_folder_that_cannot_be_created_is_refused() throws Exception {
    Path file = Files.createFile(temp.resolve("file"));
    assertRefused(file, NODE0, "data folder " + file + " is a file");
    assertRefused(file.resolve("below"), NODE0, "can't write to data folder " + file);
  }

  @Test
  void a_folder_open_in_this_process_is_refused() {
    DataFolder first = DataFolder.open(temp, NODE0);
    try {
      assertRefused(temp, NODE0, "is already open in this process");
    } finally {
      first.close();
    }
  }

  @Test
  void a_folder_that_another_process_has_open_is_refused_until_that_process_dies()
      throws Exception {
    Process holder =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                Holder.class.getName(),
                temp.toString())
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    try (BufferedReader output = holder.inputReader(StandardCharsets.UTF_8)) {
      assertThat(output.readLine()).isEqualTo("open");
      assertRefused(temp, NODE0, "is in use by a running node (process " + holder.pid() + ")");
    } finally {
      holder.destroyForcibly().waitFor();
    }
    DataFolder.open(temp, NODE0).close();
  }

  /** Holds a folder open until it is killed. */
  static final class Holder {
    public static void main(String[] args) throws IOException {
      DataFolder data = DataFolder.open(Path.of(args[0]), NODE0);
      System.out.println("open");
      System.in.read();
      data.close();
    }
  }

  private static void assertRefused(Path folder, Identity owner, String line) {
    assertThatExceptionOfType(StorageException.class)
        .isThrownBy(() -> DataFolder.open(folder, owner).close())
        .withMessageContaining(line)
        .satisfies(e -> assertThat(e.getMessage()).doesNotContain("\n"));
  }

  private static void cutInHalf(Path file) throws IOException {
    byte[] whole = Files.readAllBytes(file);
    Files.write(file, Arrays.copyOf(whole, whole.length / 2));
  }

  private static List<String> filesIn(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.map(f -> f.getFileName().toString()).toList();
    }
  }

  private static void execute(DataSource source, String sql) throws SQLException {
    try (Connection connection = source.getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private static String string(DataSource source, String sql) throws SQLException {
    try (Connection connection = source.getConnection()) {
      return string(connection, sql);
    }
  }

  private static String string(String url, String sql) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url)) {
      return string(connection, sql);
    }
  }

  private static String string(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(sql)) {
      assertThat(row.next()).isTrue();
      return row.getString(1);
    }
  }
}
