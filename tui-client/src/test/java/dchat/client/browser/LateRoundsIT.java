package dchat.client.browser;

import static dchat.client.browser.Company.GENERAL;
import static dchat.client.browser.Company.ON_CALL;
import static dchat.client.browser.Company.OWNER;
import static dchat.client.browser.Company.PAGING_INTERVAL;
import static dchat.client.browser.Company.timeOf;
import static dchat.client.browser.DemoInBrowser.TIMEOUT;
import static dchat.client.fake.Eventually.found;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.client.demo.DemoNode;
import dchat.client.fake.RealNodes;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures how late a round is if the leader is killed close to the worst moment: the round became
 * due just after a run of the leader's timer, and the leader dies just before the next run.
 */
@Tag("benchmark")
@Tag("extended")
@Tag("load")
@Timeout(1200)
class LateRoundsIT {
  private static final boolean IS_BENCHMARK = Boolean.getBoolean("dchat.benchmark");
  private static final int KILLS = Integer.getInteger("dchat.kills", IS_BENCHMARK ? 10 : 1);
  private static final Duration TIMER = Duration.ofSeconds(1);

  /** More than the timer falls behind whole seconds in one interval. */
  private static final Duration DRIFT = Duration.ofMillis(250);

  private int pages;

  @Test
  void a_round_is_posted_once_when_the_leader_is_killed(@TempDir Path folder) throws Exception {
    System.setProperty("dchat.home", Path.of("..").toAbsolutePath().normalize().toString());
    try (var company =
        new Company(folder, IS_BENCHMARK ? List.of() : RealNodes.NO_STRAY_ELECTIONS)) {
      company.start();
      company.setUpPaging();
      long worst = 0;
      for (int kill = 0; kill < KILLS; kill++) {
        worst = Math.max(worst, millisLate(company));
      }
      System.out.printf("with %d kills, a round was at most %d ms late%n", KILLS, worst);
    }
  }

  private long millisLate(Company company) throws Exception {
    JsonNode probe = page(company);
    Instant timerRan = timeOf(firstRound(company, probe));
    take(company, probe);
    Company.waitUntil(timerRan.plus(DRIFT));
    JsonNode page = page(company);
    Instant due = timeOf(page).plus(PAGING_INTERVAL);
    DemoNode leader = company.leader();

    Company.waitUntil(timerRan.plus(PAGING_INTERVAL).plus(TIMER));
    long killed = millisSince(due);
    company.kill(leader);
    JsonNode round = firstRound(company, page);
    long seen = millisSince(due);
    System.out.printf(
        "after the round was due: leader killed at %d ms, round posted at %d ms, read at %d ms%n",
        killed, Duration.between(due, timeOf(round)).toMillis(), seen);

    take(company, page);
    Instant next = timeOf(round).plus(PAGING_INTERVAL);
    assertThat(company.rounds(company.working(), page))
        .filteredOn(one -> timeOf(one).isBefore(next))
        .hasSize(1);
    leader.start();
    company.awaitReady();
    return seen;
  }

  private JsonNode page(Company company) {
    company.send("PUT", GENERAL + "/page" + ++pages, OWNER, Map.of("text", "@oncall a drill"));
    return company.awaitPage();
  }

  private static JsonNode firstRound(Company company, JsonNode page) {
    return found(TIMEOUT, () -> company.rounds(company.working(), page).stream().findFirst());
  }

  private static void take(Company company, JsonNode page) {
    company.send("POST", "/v1/pages/take", ON_CALL, Map.of("pages", List.of(page.get("index"))));
  }

  private static long millisSince(Instant time) {
    return Duration.between(time, Instant.now()).toMillis();
  }
}
