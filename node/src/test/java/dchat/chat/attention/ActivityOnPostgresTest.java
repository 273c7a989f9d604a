package dchat.chat.attention;

import dchat.chat.ChatFixture;
import dchat.storage.Postgres;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs {@link ActivityPropertyTest} with a follower on PostgreSQL. */
@Tag("extended")
@Tag("seeds")
class ActivityOnPostgresTest extends ActivityPropertyTest {
  @RegisterExtension static final Postgres POSTGRES = new Postgres();

  @Override
  ChatFixture follower(Path folder, long seed) {
    return new ChatFixture(POSTGRES.emptyDatabase("activity" + seed));
  }
}
