package dchat.service;

import static org.assertj.core.api.Assertions.assertThat;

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

  private boolean warnsOfMessagesTo(long account) {
    for (int attempt = 0; attempt < 3; attempt++) {
      failingAfter(1);
      pushes.failed(SERVICE, account, 403, false);
    }
    return !failingAfter(0).isEmpty();
  }

  @Test
  void one_failed_message_is_no_outage_but_one_failed_page_is() {
    pushes.failed(SERVICE, ANN, 0, false);
    assertThat(failingAfter(600)).isEmpty();
    pushes.accepted(SERVICE);
    failingAfter(1);

    pushes.failed(SERVICE, ANN, 403, true);
    assertThat(failingAfter(1)).isEmpty();
    assertThat(failingAfter(1)).containsExactly(Map.entry(SERVICE, 403));
    assertThat(failingAfter(10_000)).hasSize(1);
    assertThat(pushes.report().working()).isEmpty();
  }

  @Test
  void a_page_that_reaches_one_of_two_devices_is_no_outage_in_either_order() {
    pushes.failed(SERVICE, BOB, 403, true);
    pushes.accepted(SERVICE);
    assertThat(failingAfter(5)).isEmpty();
    pushes.accepted(SERVICE);
    pushes.failed(SERVICE, BOB, 403, true);
    assertThat(failingAfter(5)).isEmpty();
  }

  @Test
  void another_service_does_not_hide_the_failure() {
    pushes.failed(SERVICE, ANN, 503, true);
    pushes.accepted("other.example.org");
    assertThat(failingAfter(2)).containsOnlyKeys(SERVICE);
  }

  @Test
  void an_account_starts_one_warning_a_week_which_silences_neither_others_nor_pages() {
    assertThat(warnsOfMessagesTo(BOB)).isTrue();
    pushes.accepted(SERVICE);
    assertThat(warnsOfMessagesTo(BOB)).isFalse();

    assertThat(warnsOfMessagesTo(ANN)).isTrue();
    pushes.accepted(SERVICE);
    failingAfter(1);
    pushes.failed(SERVICE, ANN, 403, true);
    assertThat(failingAfter(2)).hasSize(1);
    pushes.accepted(SERVICE);

    failingAfter(7 * 24 * 60);
    assertThat(warnsOfMessagesTo(BOB)).isTrue();
  }

  @Test
  void subscribing_again_starts_no_second_warning() {
    assertThat(warnsOfMessagesTo(BOB)).isTrue();
    pushes.setInUse(Set.of());
    pushes.setInUse(Set.of(SERVICE));
    assertThat(warnsOfMessagesTo(BOB)).isFalse();
  }

  @Test
  void a_node_that_leads_again_knows_nothing_of_its_last_term() {
    pushes.accepted("other.example.org");
    assertThat(warnsOfMessagesTo(ANN)).isTrue();
    pushes.forget();
    assertThat(pushes.report().isKnown()).isFalse();
    lead();
    assertThat(pushes.report().failing()).isEmpty();
    assertThat(pushes.report().working()).isEmpty();
  }
}
