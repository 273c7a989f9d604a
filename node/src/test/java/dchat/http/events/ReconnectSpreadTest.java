package dchat.http.events;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ReconnectSpreadTest {

  @Test
  void a_small_team_reconnects_at_once() {
    assertThat(new ReconnectSpread(true, 1).millis(49)).isZero();
  }

  @Test
  void a_crowd_takes_longer_with_tls_and_on_a_small_machine() {
    assertThat(new ReconnectSpread(false, 2).millis(500)).isEqualTo(500);
    assertThat(new ReconnectSpread(true, 2).millis(500)).isEqualTo(1500);
    assertThat(new ReconnectSpread(true, 8).millis(500)).isEqualTo(375);
  }

  @Test
  void nobody_waits_so_long_that_a_client_reports_an_outage() {
    assertThat(new ReconnectSpread(true, 1).millis(Integer.MAX_VALUE)).isEqualTo(8000);
  }
}
