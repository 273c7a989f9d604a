package dchat.raft.log;

import dchat.storage.DataPlace;
import dchat.storage.Identity;
import dchat.storage.NodeData;
import dchat.storage.Postgres;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs the tests of the journal with PostgreSQL. */
@Tag("gate")
class JournalOnPostgresTest extends JournalOnSqliteTest {
  @RegisterExtension static final Postgres POSTGRES = new Postgres();

  @Override
  NodeData open(Path folder) {
    return new DataPlace.Postgres(POSTGRES.server().database("journal-" + folder.getFileName()))
        .open(new Identity("a", "test"));
  }

  /** Not a test here: PostgreSQL keeps deleted rows until it reuses their space. */
  @Override
  void compacted_commands_leave_the_bytes_of_the_journal() {}
}
