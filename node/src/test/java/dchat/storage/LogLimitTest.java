package dchat.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A long read makes the write-ahead log grow, but never until the disk is full. */
class LogLimitTest {
  private static final long MIB = 1 << 20;

  private DataFolder data;
  private LogLimit limit;
  private long freeBytes = 20 * MIB;

  @BeforeEach
  void open(@TempDir Path folder) throws SQLException {
    data = NewData.in(folder);
    limit = data.chat().logLimit(() -> freeBytes);
    write("CREATE TABLE note (content BLOB)");
  }

  @AfterEach
  void close() {
    data.close();
  }

  @Test
  void erasure_pauses_before_a_read_is_aborted_and_only_while_it_lasts() throws SQLException {
    try (Statements backup = beginRead()) {
      assertThat(limit.isNear()).isFalse();
      growLog();
      limit.enforce();
      assertThat(limit.isNear()).isTrue();
      assertThat(backup.exists("SELECT 1 FROM note")).isFalse();
    }
    assertThat(limit.isNear()).isFalse();
  }

  @Test
  void an_aborted_read_fails_instead_of_ending_early_and_later_reads_work() throws SQLException {
    freeBytes = 10 * MIB;
    for (int i = 0; i <= Database.MAX_SNAPSHOTS; i++) {
      try (Statements backup = beginRead()) {
        ResultSet rows =
            backup.connection().createStatement().executeQuery("SELECT * FROM sqlite_master");
        assertThat(rows.next()).isTrue();
        growLog();

        limit.enforce();

        assertThat(data.chat().logBytes()).isZero();
        assertThat(limit.isNear()).isFalse();
        assertThatThrownBy(rows::next)
            .isInstanceOf(SQLException.class)
            .matches(e -> !Damage.isIn(e));
        assertThatThrownBy(() -> backup.exists("SELECT 1")).isInstanceOf(SQLException.class);
      }
    }
  }

  @Test
  void an_aborted_index_check_reports_no_damage() throws SQLException {
    freeBytes = 0;
    write("CREATE TABLE many AS SELECT a.name FROM sqlite_master a, sqlite_master b");
    try (Statements verification = beginRead()) {
      growLog();
      var checking = new CompletableFuture<Boolean>();
      CompletableFuture<Void> enforced = checking.thenRunAsync(limit::enforce);
      assertThatThrownBy(
              () -> {
                boolean isLast;
                do {
                  isLast = enforced.isDone();
                  assertThat(
                          IndexCheck.faultsOf(verification, "many", () -> checking.complete(true)))
                      .isEmpty();
                } while (!isLast);
              })
          .isInstanceOf(SQLException.class)
          .matches(e -> !Damage.isIn(e));
      enforced.join();
    }
  }

  @Test
  void a_full_disk_allows_a_backup_and_gets_the_space_of_the_log_without_a_commit()
      throws SQLException {
    growLog();
    freeBytes = 0;
    try (Statements backup = beginRead()) {
      limit.enforce();
      assertThat(backup.exists("SELECT 1 FROM note")).isTrue();
      assertThat(limit.isNear()).isFalse();
    }
    limit.enforce();
    assertThat(data.chat().logBytes()).isZero();
  }

  private Statements beginRead() throws SQLException {
    Statements sql = Statements.open(data.chat().snapshots());
    sql.begin();
    sql.exists("SELECT 1 FROM note");
    return sql;
  }

  private void growLog() throws SQLException {
    write("INSERT INTO note VALUES (zeroblob(" + 6 * MIB + "))");
  }

  private void write(String statement) throws SQLException {
    try (Statements sql = Statements.open(data.chat().writer())) {
      sql.execute(statement);
    }
  }
}
