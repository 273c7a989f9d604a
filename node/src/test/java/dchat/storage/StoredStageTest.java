package dchat.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** What a repair keeps outside the node's databases: its stage, and copies of disputed tables. */
@Tag("gate")
class StoredStageTest {
  private static final Identity NODE0 = new Identity("node0", "dchat");

  @RegisterExtension static final Postgres POSTGRES = new Postgres();

  @TempDir Path folder;

  @Test
  void a_stage_outlives_the_data_in_a_folder() throws Exception {
    requireStageOutlivesData(new DataPlace.Folder(folder));
  }

  @Test
  void a_stage_outlives_the_data_on_postgres() throws Exception {
    requireStageOutlivesData(new DataPlace.Postgres(POSTGRES.server().database("stored_stage")));
  }

  @Test
  void a_copy_in_a_folder_keeps_what_the_node_overwrites() throws Exception {
    try (NodeData data = new DataPlace.Folder(folder).open(NODE0);
        Statements sql = Statements.open(data.chat().writer())) {
      Path aside = Path.of(copyThenOverwrite(data, sql));

      assertThat(SetAside.foldersIn(folder)).containsExactly(aside);
      try (var copy = ReadOnlyDatabase.open(aside, "chat.db")) {
        assertThat(copy.rows("SELECT text FROM note").getFirst()).containsEntry("text", "disputed");
      }
    }
  }

  @Test
  void a_copy_on_postgres_keeps_what_the_node_overwrites() throws SQLException {
    var place = new DataPlace.Postgres(POSTGRES.server().database("copied_aside"));
    try (NodeData data = place.open(NODE0);
        Statements sql = Statements.open(data.chat().writer())) {
      String schema = copyThenOverwrite(data, sql).replace("the schema ", "");

      assertThat(sql.list("SELECT text FROM " + schema + ".note", row -> row.getString(1)))
          .containsExactly("disputed");
    }
  }

  /** The state machine holds the writer's connection all the time, as {@code sql} does here. */
  private static String copyThenOverwrite(NodeData data, Statements sql) throws SQLException {
    sql.execute("CREATE TABLE note (text TEXT)");
    sql.execute("INSERT INTO note VALUES ('disputed')");
    String where = data.copyChatAside();
    sql.execute("UPDATE note SET text = 'replaced'");
    return where;
  }

  private static void requireStageOutlivesData(DataPlace place) throws Exception {
    assertThat(StoredStage.read(place)).isEmpty();
    try (NodeData running = place.open(NODE0)) {
      StoredStage.write(place, Optional.of("first"));
      StoredStage.write(place, Optional.of("second"));
      assertThat(running.loss()).isEmpty();
    }

    assertThat(place.hasDataAside()).isFalse();
    assertThat(place.setAside()).isPresent();
    assertThat(place.hasDataAside()).isTrue();
    assertThat(place.setAside()).as("repeated after a crash").isEmpty();

    assertThat(place.isNew()).isTrue();
    assertThat(StoredStage.read(place)).contains("second");
    StoredStage.write(place, Optional.empty());
    assertThat(StoredStage.read(place)).isEmpty();
  }
}
