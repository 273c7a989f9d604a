package dchat.node;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.storage.DataPlace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CrashCountTest {
  @TempDir Path folder;
  private Instant now = Instant.parse("2026-03-01T00:00:00Z");

  @Test
  void the_third_crash_in_a_row_is_a_warning_until_the_node_has_run_for_an_hour() {
    for (int i = 0; i < 3; i++) {
      assertThat(warning(startAfter(59))).isEmpty();
    }
    CrashCount count = startAfter(59);
    now = now.plus(Duration.ofMinutes(59));
    assertThat(warning(count))
        .contains("a keeps restarting: it has crashed or been killed 3 times in a row.");
    now = now.plus(Duration.ofMinutes(1));
    assertThat(warning(count)).isEmpty();
  }

  @Test
  void a_crash_after_a_long_run_begins_a_new_series() {
    startAfter(0);
    startAfter(1);
    assertThat(startAfter(1).crashes()).isEqualTo(2);
    assertThat(startAfter(60).crashes()).isEqualTo(1);
  }

  @Test
  void an_orderly_stop_is_no_crash_and_ends_the_series() {
    startAfter(0);
    assertThat(startAfter(1).crashes()).isEqualTo(1);
    CrashCount.recordStop(new DataPlace.Folder(folder));
    assertThat(startAfter(1).crashes()).isZero();
  }

  @Test
  void a_damaged_file_is_replaced() throws IOException {
    Files.write(folder.resolve("running"), new byte[] {0, -1});
    assertThat(startAfter(0).crashes()).isZero();
    assertThat(startAfter(1).crashes()).isEqualTo(1);
  }

  @Test
  void a_file_that_cannot_be_written_does_not_prevent_the_start() throws IOException {
    Files.createDirectory(folder.resolve("running"));
    assertThat(startAfter(0).crashes()).isZero();
  }

  private CrashCount startAfter(int minutes) {
    now = now.plus(Duration.ofMinutes(minutes));
    return CrashCount.recordStart(new DataPlace.Folder(folder), now);
  }

  private Optional<String> warning(CrashCount count) {
    return count.warning("a", now);
  }
}
