package dchat.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dchat.process.CapturedLog;
import dchat.raft.cluster.NodeId;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
class JobsTest {
  private static final NodeId SELF = new NodeId("n1");

  private final ActorTestKit kit =
      ActorTestKit.create(ConfigFactory.parseString("pekko.actor.provider = local"));
  private final BlockingQueue<Runnable> due = new LinkedBlockingQueue<>();
  private long seconds;
  private boolean isStopping;
  private final Jobs jobs =
      new Jobs(kit.scheduler(), () -> TimeUnit.SECONDS.toNanos(seconds), () -> isStopping);

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  @Test
  void a_failing_job_keeps_running_is_logged_once_and_is_reported_until_it_recovers()
      throws InterruptedException {
    try (var log = new CapturedLog(Jobs.class.getName())) {
      jobs.every(
          "sweep",
          Duration.ofMillis(1),
          due::add,
          () -> {
            if (seconds <= 10) {
              throw new IllegalStateException("private text");
            }
          });
      runAt(0);
      assertThat(jobs.warnings(SELF)).isEmpty();
      runAt(10);
      runAt(11);
      assertThat(jobs.warnings(SELF))
          .containsExactly("The background job 'sweep' keeps failing on n1.");
      runAt(40);
      assertThat(jobs.warnings(SELF)).isEmpty();
      assertThat(log.lines()).filteredOn(line -> line.contains("private text")).hasSize(1);
    }
  }

  @Test
  void a_lost_majority_is_not_a_failure_of_the_job() {
    for (; seconds < 60; seconds++) {
      jobs.failed(
          "sweep", new CompletionException(new Refusal(Refusal.Reason.NO_QUORUM, "No leader.")));
    }
    assertThat(jobs.warnings(SELF)).isEmpty();
  }

  @Test
  void a_job_that_a_shutdown_interrupts_logs_no_warning() {
    try (var log = new CapturedLog(Jobs.class.getName())) {
      isStopping = true;
      jobs.failed("sweep", new IllegalStateException("the database is closed"));
      assertThat(log.lines()).noneMatch(line -> line.contains("will be retried"));
    }
  }

  private void runAt(long time) throws InterruptedException {
    seconds = time;
    Runnable run = due.poll(30, TimeUnit.SECONDS);
    assertThat(run).as("the next run").isNotNull();
    run.run();
  }
}
