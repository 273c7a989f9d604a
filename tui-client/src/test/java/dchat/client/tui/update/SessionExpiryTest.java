package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.Call;
import dchat.client.api.accounts.AccountCalls;
import dchat.client.api.common.Reply;
import dchat.client.api.common.Session;
import dchat.client.api.transport.Json;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Request;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The warning before a session reaches its total limit. */
class SessionExpiryTest {
  private static final Call<AccountCalls.Account> ME = AccountCalls.me();

  private final TestClient c =
      TestClient.live(100, 24).signedIn(new Session("ann", "token")).connect("ops");

  private void warnIn(Duration time) {
    answer(c.query(new Request.Api<>(ME)), c.model.now().plus(time));
  }

  private void answer(Cmd.Query<AccountCalls.Account> query, Instant warnAt) {
    var body = Json.object().put("role", "member");
    body.putObject("session")
        .put("warnAt", warnAt.toString())
        .put("expiresAt", warnAt.plus(Duration.ofDays(3)).toString());
    c.send(query.replied(ME.read(new Reply(body, false))));
  }

  private List<String> warnings() {
    return c.texts("general").stream().filter(text -> text.contains("session expires")).toList();
  }

  @Test
  void the_warning_comes_once_when_its_time_arrives() {
    warnIn(Duration.ofHours(1));
    assertThat(warnings()).isEmpty();
    assertThat(c.statusLine()).doesNotContain("SESSION");

    c.pass(Duration.ofHours(1)).pass(Duration.ofHours(1)).connect("ops");
    warnIn(Duration.ofHours(-1));

    assertThat(warnings()).singleElement().asString().contains("/login", "/pair");
    assertThat(c.statusLine()).contains("SESSION EXPIRES (/login)");
  }

  @Test
  void signing_in_again_keeps_drafts_and_the_outbox() {
    warnIn(Duration.ZERO);
    c.enter("not committed yet").type("half a sentence");

    c.signedIn(new Session("ann", "new")).connect("ops");

    assertThat(c.drafts()).isEqualTo(Map.of("general", "half a sentence"));
    assertThat(c.model.outbox().waiting()).isOne();
    assertThat(c.statusLine()).doesNotContain("SESSION");
  }

  @Test
  void a_late_answer_about_the_former_session_is_ignored() {
    var former = c.query(new Request.Api<>(ME));
    c.signedIn(new Session("ann", "new"));
    answer(former, c.model.now());
    assertThat(warnings()).isEmpty();
  }

  @Test
  void somebody_without_a_password_can_pair_again_after_the_warning() {
    assertThat(c.enter("/pair").requested(Cmd.ShowCode.class)).isEmpty();
    warnIn(Duration.ZERO);
    assertThat(c.enter("/pair").requested(Cmd.ShowCode.class)).hasSize(1);
  }
}
