package dchat.chat.thread;

import dchat.chat.ChatFixture;
import dchat.storage.Postgres;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs {@link ThreadPropertyTest} with a follower on PostgreSQL. */
@Tag("extended")
@Tag("seeds")
class ThreadsOnPostgresTest extends ThreadPropertyTest {
  @RegisterExtension static final Postgres POSTGRES = new Postgres();

  @Override
  ChatFixture follower(Path folder, long seed) {
    return new ChatFixture(POSTGRES.emptyDatabase("threads" + seed));
  }
}
