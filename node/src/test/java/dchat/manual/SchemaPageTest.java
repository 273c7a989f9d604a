package dchat.manual;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.Schema;
import dchat.storage.DataFolder;
import dchat.storage.Database;
import dchat.storage.NewData;
import dchat.storage.SeparateConnection;
import dchat.storage.Statements;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SchemaPageTest {
  private static final String HEADER =
      """
      -- A node's tables on SQLite, after all migrations in node/src/main/resources/db, which also has PostgreSQL's.
      -- Nodes don't read this file. To regenerate it:
      --   mvn test -pl node -Dtest=SchemaPageTest -Ddchat.docs.write=true
      """;

  /** Leaves out the bookkeeping of SQLite, its full-text index and Flyway. */
  private static final String DEFINITIONS =
      """
      SELECT tbl_name, sql
      FROM sqlite_master
      WHERE sql IS NOT NULL
        AND tbl_name NOT LIKE 'sqlite%'
        AND tbl_name NOT LIKE 'flyway%'
        AND tbl_name NOT IN (SELECT name FROM pragma_table_list WHERE type = 'shadow')
      ORDER BY type <> 'table', name
      """;

  @Test
  void the_page_shows_the_migrated_tables_by_feature(@TempDir Path folder) throws Exception {
    var page = new StringBuilder(HEADER);
    try (DataFolder data = NewData.in(folder)) {
      Map<String, String> unclaimed = definitions(data.chat());
      Map<String, List<String>> byFeature = new TreeMap<>();
      for (Schema.Table table : Schema.TABLES) {
        assertThat(unclaimed).containsKey(table.name());
        byFeature
            .computeIfAbsent(table.feature(), feature -> new ArrayList<>())
            .add(unclaimed.remove(table.name()));
      }
      byFeature.forEach((feature, tables) -> page.append(section("chat.db: " + feature, tables)));
      page.append(section("chat.db: not replicated", unclaimed.values()));
      page.append(section("journal.db", definitions(data.journal()).values()));
      page.append(section("search.db", definitions(data.search()).values()));
    }
    new ManualPage("develop/schema.sql").assertText(page.toString());
  }

  private static String section(String title, Collection<String> tables) {
    return "\n-- ==== " + title + " ====\n\n" + String.join("\n", tables);
  }

  /** Returns the statements that create each table and its indexes, by the table's name. */
  private static Map<String, String> definitions(Database database) throws SQLException {
    Map<String, String> byTable = new TreeMap<>();
    try (var sql = new Statements(SeparateConnection.to(database))) {
      sql.list(DEFINITIONS, row -> Map.entry(row.getString(1), tidied(row.getString(2))))
          .forEach(each -> byTable.merge(each.getKey(), each.getValue(), String::concat));
    }
    return byTable;
  }

  /** SQLite quotes a renamed table's name, and appends added columns without a line break. */
  private static String tidied(String statement) {
    if (!statement.contains("\n")) {
      return statement + ";\n";
    }
    return statement
            .replaceAll("(TABLE|ON) \"(\\w+)\"", "$1 $2")
            .replaceAll("\n?, (\\w+ +(?:INTEGER|TEXT|BLOB))\\b", ",\n  $1")
            .replaceAll("(?<=.)\\) STRICT", "\n) STRICT")
        + ";\n";
  }
}
