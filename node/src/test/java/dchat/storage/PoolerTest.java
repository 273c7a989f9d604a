package dchat.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dchat.process.Await;
import dchat.process.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Opens a node's database through a real PgBouncer. */
@Tag("extended")
@Tag("operations")
class PoolerTest {
  private static final Path PROGRAM = Path.of("/usr/sbin/pgbouncer");

  @RegisterExtension static final Postgres POSTGRES = new Postgres();

  private final List<Process> poolers = new ArrayList<>();
  private final PostgresSettings direct = POSTGRES.server().database("pooled" + System.nanoTime());
  @TempDir private Path folder;

  @AfterEach
  void stop() {
    poolers.forEach(Process::destroyForcibly);
  }

  private PostgresSettings through(String settings) throws IOException {
    assumeTrue(Files.isExecutable(PROGRAM), "needs pgbouncer");
    int port = FreePorts.one();
    String config =
        """
        [databases]
        * = host=127.0.0.1 port=%d user=dchat password='%s'
        [pgbouncer]
        listen_addr = 127.0.0.1
        listen_port = %d
        unix_socket_dir =
        auth_type = any
        %s
        %s
        """
            .formatted(
                direct.port(),
                PostgresServer.PASSWORD,
                port,
                System.getProperty("user.name").equals("root") ? "user = postgres" : "",
                settings);
    Path log = folder.resolve("log");
    Path file = Files.writeString(folder.resolve("pgbouncer.ini"), config);
    poolers.add(
        new ProcessBuilder(PROGRAM.toString(), file.toString())
            .redirectError(log.toFile())
            .start());
    Await.until("PgBouncer listens", Duration.ofSeconds(30), () -> has(log, "process up"));
    return new PostgresSettings(
        direct.host(), port, direct.database(), direct.user(), direct.password(), direct.ca());
  }

  private static boolean has(Path log, String text) {
    try {
      return Files.readString(log).contains(text);
    } catch (IOException e) {
      return false;
    }
  }

  @Test
  void session_mode_needs_no_other_setting() throws IOException {
    try (NodeData data = Postgres.open(through("pool_mode = session"))) {
      assertThat(data.writeTrouble()).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"transaction", "transaction\nserver_round_robin = 1", "statement"})
  void other_modes_are_refused_and_leave_no_lock(String mode) throws IOException {
    PostgresSettings pooled = through("pool_mode = " + mode);
    for (int attempt = 0; attempt < 3; attempt++) {
      assertThatExceptionOfType(StorageException.class)
          .isThrownBy(() -> new DataPlace.Postgres(pooled).isNew())
          .withMessageContaining("pool_mode = session");
    }
    Postgres.open(direct).close();
  }
}
