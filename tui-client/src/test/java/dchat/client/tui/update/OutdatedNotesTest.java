package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.common.Session;
import dchat.client.tui.input.Key;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class OutdatedNotesTest {
  private final TestClient c =
      TestClient.live(80, 24).signedIn(new Session("ann", "token")).connect();

  @Test
  void the_note_about_leaving_stays_as_long_as_it_is_true() {
    c.press(Key.control('c')).pass(Duration.ofSeconds(9));
    assertThat(c.screen()).contains("^C again leaves");
    assertThat(c.pass(Duration.ofSeconds(1)).screen()).doesNotContain("^C again leaves");
  }

  @Test
  void the_note_about_signing_out_goes_when_the_reader_continues_as_a_guest() {
    assertThat(c.enter("/logout").screen()).contains("signed out;");
    assertThat(c.enter("/name zoe").screen()).doesNotContain("signed out;");
  }

  @Test
  void the_note_about_a_declined_text_goes_with_the_next_line() {
    assertThat(c.enter("/var/log").enter("n").screen()).contains("Up brings");
    assertThat(c.enter("hello").screen()).doesNotContain("Up brings");
  }
}
