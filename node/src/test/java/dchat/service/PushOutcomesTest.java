package dchat.service;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.service.PushOutcomes.Attempt;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When failed pushes mean that their service fails. */
class PushOutcomesTest {
  private static final String SERVICE = "push.example.org";
  private static final long ANN = 1;
  private static final long BOB = 2;

  private Instant now = Instant.EPOCH;
  private final PushOutcomes pushes = new PushOutcomes(() -> now);

  @BeforeEach
  void lead() {
    pushes.setInUse(Set.of(SERVICE));
  }

  private Map<String, Integer> failingAfter(int minutes) {
    now = now.plus(Duration.ofMinutes(minutes));
    return pushes.report().failing();
  }

  private void refusePage(long account) {
    pushes.failed(SERVICE, attempt(account, now, true), 403, true);
  }

  private static Attempt attempt(long account, Instant posted, boolean isPage) {
    return new Attempt(account, posted.toEpochMilli(), isPage);
  }

  /** Fails each retry of one message for three minutes. */
  private boolean warnsOfRetries(Instant posted, boolean isPage, long... accounts) {
    for (int retry = 0; retry < 3; retry++) {
      failingAfter(1);
      for (long account : accounts) {
        pushes.failed(SERVICE, attempt(account, posted, isPage), 503, false);
      }
    }
    return !failingAfter(0).isEmpty();
  }

  @Test
  void one_refused_page_is_an_outage() {
    pushes.accepted(SERVICE);
    failingAfter(1);

    refusePage(ANN);
    assertThat(failingAfter(1)).isEmpty();
    assertThat(failingAfter(1)).containsExactly(Map.entry(SERVICE, 403));
    assertThat(failingAfter(10_000)).hasSize(1);
    assertThat(pushes.report().working()).isEmpty();
  }

  @Test
  void a_page_that_times_out_is_an_outage_only_if_its_retries_fail_too() {
    pushes.failed(SERVICE, attempt(ANN, now, true), 0, false);
    assertThat(failingAfter(600)).isEmpty();
    assertThat(warnsOfRetries(now, true, ANN)).isTrue();
  }

  @Test
  void a_page_that_reaches_one_of_two_devices_is_no_outage_in_either_order() {
    refusePage(BOB);
    pushes.accepted(SERVICE);
    assertThat(failingAfter(5)).isEmpty();
    pushes.accepted(SERVICE);
    refusePage(BOB);
    assertThat(failingAfter(5)).isEmpty();
  }

  @Test
  void the_retries_of_a_page_that_another_device_got_are_no_outage() {
    pushes.accepted(SERVICE);
    assertThat(warnsOfRetries(now, true, BOB)).isFalse();
  }

  @Test
  void another_service_does_not_hide_the_failure() {
    refusePage(ANN);
    pushes.accepted("other.example.org");
    assertThat(failingAfter(2)).containsOnlyKeys(SERVICE);
  }

  @Test
  void ordinary_messages_to_one_account_cause_no_warning() {
    assertThat(warnsOfRetries(now, false, BOB)).isFalse();
  }

  @Test
  void each_outage_that_affects_two_accounts_is_reported() {
    for (int outage = 0; outage < 4; outage++) {
      assertThat(warnsOfRetries(now, false, ANN, BOB)).isTrue();
      pushes.accepted(SERVICE);
      assertThat(failingAfter(60)).isEmpty();
    }
  }

  @Test
  void a_node_that_leads_again_knows_nothing_of_its_last_term() {
    pushes.accepted("other.example.org");
    assertThat(warnsOfRetries(now, true, ANN)).isTrue();
    pushes.forget();
    assertThat(pushes.report().isKnown()).isFalse();
    lead();
    assertThat(pushes.report().failing()).isEmpty();
    assertThat(pushes.report().working()).isEmpty();
  }
}
