package dchat.verification;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dchat.storage.DataFolder;
import dchat.storage.Database;
import dchat.storage.NewData;
import dchat.storage.Postgres;
import dchat.storage.Statements;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

class HashingTest {

  private static final List<Object[]> EVENTS =
      List.of(
          new Object[] {1, "first-id", "pay-1000 ü😀", 7},
          new Object[] {2, "second-id", "", 0},
          new Object[] {3, "third-id", null, null});

  @TempDir Path folder;
  private DataFolder data;

  @BeforeEach
  void fill() throws SQLException {
    data = NewData.in(folder);
    insert(data.chat(), EVENTS);
  }

  @AfterEach
  void close() {
    data.close();
  }

  @Nested
  @Tag("gate")
  @Tag("heavy")
  class OnPostgres {
    @RegisterExtension static final Postgres POSTGRES = new Postgres();

    @Test
    void both_databases_give_the_same_hashes_whatever_the_order_of_the_rows() throws SQLException {
      Database postgres = POSTGRES.emptyDatabase("hashing").chat();
      insert(postgres, EVENTS.reversed());
      assertThat(hashes(postgres)).isEqualTo(hashes(data.chat()));
    }
  }

  /** Another method would look like a difference while a cluster is being upgraded. */
  @Test
  void the_hash_of_a_table_is_what_it_always_was() throws SQLException {
    assertThat(hashes(data.chat())).containsEntry("chat_event", "a2f33812c69dfae4ac7f6beaf706f51b");
  }

  @Test
  void every_change_of_a_cell_changes_the_hash_of_its_table_only() throws SQLException {
    Map<String, String> before = hashes(data.chat());
    for (String change :
        List.of(
            "text = 'pay-9000' WHERE log_index = 1",
            "text = NULL WHERE log_index = 2",
            "account = NULL WHERE log_index = 2",
            "id = 'third-ida', author = 'nn' WHERE log_index = 3")) {
      update("UPDATE chat_event SET " + change);
      Map<String, String> after = hashes(data.chat());
      Map<String, String> earlier = before;
      assertThat(after.keySet())
          .filteredOn(table -> !after.get(table).equals(earlier.get(table)))
          .as(change)
          .containsExactly("chat_event");
      before = after;
    }
  }

  @Test
  void later_entries_are_stored_meanwhile_and_do_not_change_the_hashes() throws SQLException {
    Map<String, String> before = hashes(data.chat());
    Hashing hashing = Hashing.at(0, data.chat().snapshots());
    update("DELETE FROM chat_event");
    assertThat(hashing.run(true, idle())).isEqualTo(before);
  }

  @Test
  void a_cancelled_hashing_returns_its_connection() throws SQLException {
    for (int i = 0; i <= Database.MAX_SNAPSHOTS; i++) {
      Hashing hashing = Hashing.at(0, data.chat().snapshots());
      hashing.cancel();
      assertThatThrownBy(() -> hashing.run(true, idle())).isInstanceOf(CancellationException.class);
    }
  }

  @Test
  void a_changed_byte_in_an_index_is_damage() throws Exception {
    changePage(
        "SELECT rootpage FROM sqlite_master WHERE name = 'chat_event_by_conversation'",
        // Changes the last byte of the first cell, which begins with its length.
        page -> {
          int cells = ByteBuffer.wrap(page).getShort(5);
          page[cells + page[cells]] = 9;
        });
    assertThat(hashes(data.chat())).isEqualTo(Map.of("chat_event", Comparison.DAMAGED));
  }

  @Test
  void a_zeroed_page_is_damage() throws Exception {
    changePage(
        "SELECT rootpage FROM sqlite_master WHERE name = 'chat_event'",
        page -> Arrays.fill(page, (byte) 0));
    assertThat(hashes(data.chat())).isEqualTo(Map.of("chat_event", Comparison.DAMAGED));
  }

  private void changePage(String query, Consumer<byte[]> change) throws SQLException, IOException {
    int number;
    int size;
    try (Statements sql = Statements.open(data.chat().reader())) {
      number = sql.first(query, row -> row.getInt(1)).orElseThrow();
      size = sql.first("PRAGMA page_size", row -> row.getInt(1)).orElseThrow();
    }
    update("PRAGMA wal_checkpoint(TRUNCATE)");
    data.close();
    byte[] file = Files.readAllBytes(folder.resolve("chat.db"));
    byte[] page = Arrays.copyOfRange(file, (number - 1) * size, number * size);
    change.accept(page);
    System.arraycopy(page, 0, file, (number - 1) * size, size);
    Files.write(folder.resolve("chat.db"), file);
    data = NewData.in(folder);
  }

  private static Map<String, String> hashes(Database database) throws SQLException {
    return Hashing.at(0, database.snapshots()).run(true, idle());
  }

  private static Pace idle() {
    return new Pace(() -> 0, () -> 0);
  }

  private void update(String statement) throws SQLException {
    try (Statements sql = Statements.open(data.chat().writer())) {
      sql.execute(statement);
    }
  }

  private static void insert(Database database, List<Object[]> events) throws SQLException {
    try (Statements sql = Statements.open(database.writer())) {
      for (Object[] event : events) {
        sql.update(
            "INSERT INTO chat_event (log_index, id, text, account, type, author, conversation, at)"
                + " VALUES (?, ?, ?, ?, 'chat', 'ann', 0, 5)",
            event);
      }
    }
  }
}
