package dchat.storage.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dchat.storage.DataFolder;
import dchat.storage.NewData;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EventTableTest {
  @TempDir Path folder;
  private DataFolder data;
  private EventTable table;
  private int opened;

  @BeforeEach
  void open() {
    data = NewData.in(folder);
    table =
        new EventTable(
            () -> {
              opened++;
              return data.journal().writer().getConnection();
            });
  }

  @AfterEach
  void close() {
    table.close();
    data.close();
  }

  @Test
  void events_are_stored_in_order_on_one_connection() throws Exception {
    table.insert(events(1));
    table.insert(events(2, 3, 4));
    table.insert(events(5));
    assertThat(stored())
        .containsExactly("1 of raft-a", "2 of raft-a", "3 of raft-a", "4 of raft-a", "5 of raft-a");
    assertThat(opened).isEqualTo(1);
  }

  @Test
  void a_failed_write_leaves_nothing_behind_and_the_next_one_works() throws Exception {
    table.insert(events(1, 2));
    assertThatThrownBy(() -> table.insert(events(3, 2))).isInstanceOf(SQLException.class);
    assertThatThrownBy(() -> table.insert(events(1))).isInstanceOf(SQLException.class);
    table.insert(events(3));
    assertThat(stored()).containsExactly("1 of raft-a", "2 of raft-a", "3 of raft-a");
  }

  @Test
  void no_write_is_confirmed_after_the_write_ahead_log_was_deleted() throws Exception {
    table.insert(events(1));
    Path log = folder.resolve("journal.db-wal");
    Files.delete(log);
    assertThatThrownBy(() -> table.insert(events(2))).hasMessageStartingWith(log + " was deleted");
    Files.createFile(log);
    assertThatThrownBy(() -> table.insert(events(3))).hasMessageStartingWith(log + " was replaced");
  }

  @Test
  void nothing_is_written_after_closing() throws Exception {
    table.insert(events(1));
    table.close();
    assertThatThrownBy(() -> table.insert(events(2))).hasMessage("the journal is closed");
    assertThat(stored()).containsExactly("1 of raft-a");
  }

  @Test
  void old_events_are_deleted_in_batches_and_the_newest_always_stays() throws Exception {
    table.insert(events(1, 2, 3, 4, 5, 6));

    assertThat(table.deleteOldest(4, 3)).isEqualTo(3);
    assertThat(table.deleteOldest(4, 3)).isEqualTo(1);
    assertThat(table.deleteOldest(4, 3)).isZero();
    assertThat(stored()).containsExactly("5 of raft-a", "6 of raft-a");
    assertThat(table.deleteOldest(6, 3)).isEqualTo(1);
    assertThat(table.deleteOldest(6, 3)).isZero();

    assertThat(stored()).containsExactly("6 of raft-a");
  }

  @Test
  void deleting_waits_for_another_writer() throws Exception {
    table.insert(events(1, 2, 3));
    try (ExecutorService thread = Executors.newSingleThreadExecutor();
        Connection other = DriverManager.getConnection(data.journal().jdbcUrl())) {
      other.setAutoCommit(false);
      other.createStatement().execute("UPDATE node_identity SET node_id = node_id");

      Future<Integer> deleted = thread.submit(() -> table.deleteOldest(2, 3));

      assertThatThrownBy(() -> deleted.get(200, TimeUnit.MILLISECONDS))
          .isInstanceOf(TimeoutException.class);
      other.setAutoCommit(true);
      assertThat(deleted.get()).isEqualTo(2);
    }
  }

  @Test
  void a_page_ends_with_the_event_that_fills_it() throws Exception {
    int half = EventTable.PAGE_BYTES / 2;
    int[] sizes = {3 * half, half, half, half, 1, 1};
    for (int i = 0; i < sizes.length; i++) {
      table.insert(
          List.of(new EventTable.Row("raft-a", i + 1, "writer", 0, "", new byte[sizes[i]], 1, "")));
    }

    assertThat(page(1, 6)).containsExactly(1L);
    assertThat(page(2, 6)).containsExactly(2L, 3L);
    assertThat(page(4, 6)).containsExactly(4L, 5L, 6L);
    assertThat(page(4, 5)).containsExactly(4L, 5L);
    assertThat(page(7, 9)).isEmpty();
  }

  @Test
  void a_page_of_small_events_has_as_many_as_are_asked_for() throws Exception {
    table.insert(events(LongStream.rangeClosed(1, 1_001).toArray()));
    assertThat(page(1, Long.MAX_VALUE)).hasSize(1_000);
  }

  private List<Long> page(long from, long to) throws SQLException {
    return table.read(from, to, 1_000).stream().map(EventTable.Row::sequenceNumber).toList();
  }

  private static List<EventTable.Row> events(long... sequenceNumbers) {
    return LongStream.of(sequenceNumbers)
        .mapToObj(
            n ->
                new EventTable.Row(
                    "raft-a",
                    n,
                    "writer",
                    1_700_000_000_000L,
                    "",
                    (n + " of raft-a").getBytes(StandardCharsets.UTF_8),
                    1,
                    "manifest"))
        .toList();
  }

  private List<String> stored() throws SQLException {
    List<String> stored = new ArrayList<>();
    try (Connection connection = data.journal().reader().getConnection();
        Statement statement = connection.createStatement();
        ResultSet row =
            statement.executeQuery(
                "SELECT event_payload FROM event_journal WHERE NOT deleted ORDER BY"
                    + " sequence_number")) {
      while (row.next()) {
        stored.add(new String(row.getBytes(1), StandardCharsets.UTF_8));
      }
    }
    return stored;
  }
}
