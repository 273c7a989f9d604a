package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class AdmissionTest {
  private final List<Runnable> queue = new ArrayList<>();

  @Test
  void a_connection_waits_for_the_work_that_is_queued() {
    var admitted = new Admission(queue::add, Duration.ofDays(1)).admit("connection");
    assertThat(admitted).isNotDone();
    queue.getFirst().run();
    assertThat(admitted).isCompletedWithValue("connection");
  }

  @Test
  void threads_that_never_catch_up_keep_nobody_out() {
    assertThat(new Admission(queue::add).admit("connection"))
        .succeedsWithin(Duration.ofSeconds(30))
        .isEqualTo("connection");
  }
}
