package dchat.http.leak;

import dchat.storage.Postgres;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Plays the histories of {@link LeakTest} on PostgreSQL. */
@ResourceLock(LeakFixture.LOG)
@Tag("extended")
@Tag("seeds")
class LeakOnPostgresTest {
  @RegisterExtension static final Postgres POSTGRES = new Postgres();

  @Test
  void some_histories(@TempDir Path folder) throws Exception {
    try (var nodes = new LeakFixture(folder, () -> Optional.of(POSTGRES.emptyDatabase("leaks")))) {
      new LeakSearch(nodes::play).run(1, 5);
      new LeakSearch(nodes::playWithLimits).run(1, 2);
      new LeakSearch(nodes::playWithPaging).run(1, 2);
    }
  }
}
