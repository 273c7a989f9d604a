package dchat.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FreeSpaceTest {
  private final AtomicLong nanos = new AtomicLong(Long.MAX_VALUE - 1);

  @Test
  void a_disk_is_almost_full_by_percentage_or_by_size() {
    long gib = 1L << 30;
    assertThat(FreeSpace.left(2 * gib, 1_000 * gib, 0)).isEqualTo(gib);
    assertThat(FreeSpace.left(gib / 2, 1_000 * gib, 0)).isNegative();
    assertThat(FreeSpace.left(gib / 2, 5 * gib, 0)).isEqualTo(gib / 4);
    assertThat(FreeSpace.left(gib / 5, 5 * gib, 0)).isNegative();
  }

  @Test
  void deleted_files_make_room_for_new_ones() throws SQLException {
    long gib = 1L << 30;
    assertThat(FreeSpace.left(gib * 9 / 10, 1_000 * gib, gib)).isPositive();
    assertThat(FreeSpace.left(gib / 3, 1_000 * gib, gib))
        .as("the journal can't use that room")
        .isNegative();

    Connection database = DriverManager.getConnection("jdbc:sqlite:");
    try (UnusedPages unused = new UnusedPages(database, () -> 0);
        Statement sql = database.createStatement()) {
      sql.execute("CREATE TABLE file (content BLOB)");
      sql.execute("INSERT INTO file VALUES (zeroblob(1000000))");
      assertThat(unused.bytes()).isZero();
      sql.execute("DELETE FROM file");
      assertThat(unused.bytes()).isBetween(990_000L, 1_100_000L);
    }
  }

  @Test
  void the_system_is_asked_once_a_second_however_many_messages_arrive() {
    var left = new AtomicLong(7);
    var questions = new AtomicInteger();
    var space =
        new FreeSpace(
            () -> {
              questions.incrementAndGet();
              return left.get();
            },
            nanos::get);
    left.set(0);
    nanos.addAndGet(Duration.ofMillis(999).toNanos());
    assertThat(space.left()).isEqualTo(7);
    nanos.addAndGet(Duration.ofMillis(1).toNanos());
    assertThat(space.left()).isZero();
    assertThat(space.left()).isZero();
    assertThat(questions).hasValue(2);
  }

  @Test
  void dropped_tables_count_as_free_before_a_checkpoint_has_shortened_the_file(@TempDir Path folder)
      throws SQLException {
    try (DataFolder data = NewData.in(folder);
        UnusedPages unused = data.chat().unusedPages();
        Statements sql = Statements.open(data.chat().writer())) {
      sql.execute("CREATE TABLE former AS SELECT zeroblob(1000000)");
      assertThat(unused.bytes()).isZero();
      data.emptyLogs();
      sql.execute("DROP TABLE former");
      assertThat(unused.bytes()).isBetween(1_000_000L, 1_100_000L);
      data.emptyLogs();
      assertThat(unused.bytes()).isZero();
    }
  }
}
