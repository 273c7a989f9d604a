package dchat.chat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dchat.chat.snapshot.SnapshotRows;
import dchat.storage.NewData;
import dchat.storage.NodeData;
import dchat.storage.Statements;
import java.nio.file.Path;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StorableValuesTest {
  @Test
  void every_indexed_text_column_is_known_as_a_key(@TempDir Path folder) throws Exception {
    try (NodeData data = NewData.in(folder);
        Statements sql = Statements.open(data.chat().reader())) {
      // The index of names is on an expression.
      List<String> keys = new ArrayList<>(List.of("chat_account.name"));
      for (String table : SnapshotRows.TABLES) {
        keys.addAll(
            sql.list(
                "SELECT DISTINCT c.name FROM pragma_index_list(?1) i, pragma_index_info(i.name) k,"
                    + " pragma_table_info(?1) c WHERE c.name = k.name AND c.type = 'TEXT'",
                row -> table + '.' + row.getString(1),
                table));
      }
      assertThat(StorableValues.KEYS).containsExactlyInAnyOrderElementsOf(keys);
    }
  }

  /** Both drivers would store a question mark, while the text in memory stays as it is. */
  @Test
  void half_of_a_surrogate_pair_is_refused() {
    for (String text : List.of("\ud83c", "a\udf89", "\udf89\ud83c")) {
      assertThatThrownBy(() -> StorableValues.check("SELECT ?", new Object[] {text}))
          .isInstanceOf(SQLDataException.class);
    }
  }

  @Test
  void only_keys_are_limited_in_length() {
    String insert = "INSERT INTO chat_file (place, name, id) VALUES (0, ?, ?)";
    String tooLong = "x".repeat(StorableValues.MAX_KEY_BYTES + 1);

    assertThatCode(() -> StorableValues.check(insert, new Object[] {tooLong, "id"}))
        .doesNotThrowAnyException();
    assertThatThrownBy(() -> StorableValues.check(insert, new Object[] {"name", tooLong}))
        .isInstanceOf(SQLDataException.class);
  }

  @ParameterizedTest
  @CsvSource({
    "invalid byte sequence, 22021, 0, true",
    "unique violation, 23505, 0, true",
    "index row too large, 54000, 0, true",
    "SQLITE_TOOBIG, , 18, true",
    "SQLITE_CONSTRAINT, , 19, true",
    "SQLITE_MISMATCH, , 20, true",
    "disk full, 53100, 0, false",
    "I/O error, 58030, 0, false",
    "connection failure, 08006, 0, false",
    "data corrupted, XX001, 0, false",
    "SQLITE_BUSY, , 5, false",
    "SQLITE_IOERR, , 10, false",
    "SQLITE_CORRUPT, , 11, false",
    "SQLITE_FULL, , 13, false",
    "no code at all, , 0, false"
  })
  void a_failure_of_one_node_is_never_taken_for_a_refused_value(
      String message, String state, int code, boolean refused) {
    assertThat(StorableValues.wereRefused(new SQLException(message, state, code)))
        .isEqualTo(refused);
  }
}
