package dchat.client.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IdleCostTest {
  @TempDir Path proc;

  @Test
  void the_wake_ups_of_all_threads_are_added() throws IOException {
    ProcessHandle self = ProcessHandle.current();
    thread(self, 1, 40);
    thread(self, 2, 2);

    assertThat(new IdleCost(proc).of(List.of(self)).wakeUps()).hasValue(42);
  }

  @Test
  void a_system_without_proc_reports_processor_time_only() throws IOException {
    ProcessHandle self = ProcessHandle.current();

    assertThat(new IdleCost(proc).of(List.of(self)).wakeUps()).isEmpty();
  }

  @Test
  void the_cost_is_given_per_node_and_second() {
    var before = new IdleCost.Use(Duration.ofSeconds(50), OptionalLong.of(1_000));
    var after = new IdleCost.Use(Duration.ofMillis(50_900), OptionalLong.of(4_000));

    assertThat(IdleCost.describe(before, after, 3, Duration.ofSeconds(10)))
        .isEqualTo("an idle node: 3.0 % of a core, 100 wake-ups per second");
  }

  private void thread(ProcessHandle process, int id, long switches) throws IOException {
    Path folder = proc.resolve(process.pid() + "/task/" + id);
    Files.createDirectories(folder);
    Files.writeString(
        folder.resolve("status"),
        "Name:\tjava\nvoluntary_ctxt_switches:\t%d\nnonvoluntary_ctxt_switches:\t7\n"
            .formatted(switches));
  }
}
