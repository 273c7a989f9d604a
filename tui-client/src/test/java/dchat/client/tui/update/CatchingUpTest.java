package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.common.Survey;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.transport.Json;
import dchat.client.api.transport.StateRequest;
import dchat.client.text.PlainFormat;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Link;
import dchat.client.tui.model.Msg;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the terminal shows and does while node1 is catching up. */
class CatchingUpTest {
  private final Survey.Reply leader = reply(0, "");
  private final Survey.Reply stale = reply(1, "\"behind\": 81,");
  private final TestClient client = TestClient.live(80, 24);

  @BeforeEach
  void connect() {
    client.stream(new StreamEvent.Live(stale.from()));
    client.stream(new StreamEvent.Heartbeat("node1", Optional.of("node0"), 7, 81, 0, false));
  }

  @Test
  void the_status_does_not_call_the_node_up() {
    assertThat(PlainFormat.status(new Survey(List.of(leader, stale))))
        .anyMatch(line -> line.matches("node0 +leader +up .*"))
        .anyMatch(line -> line.matches("node1 +voter +catching up .*"))
        .contains("node1 is catching up, 81 entries behind: don't stop another node yet");
  }

  @Test
  void the_client_moves_to_a_node_that_is_up_to_date() {
    client.send(new Msg.HomePolled(new Survey(List.of(stale))));
    assertThat(client.commands).contains(new Cmd.Poll());
    client.send(new Msg.Polled(new Survey(List.of(stale, leader))));

    assertThat(client.commands).contains(new Cmd.Reconnect(Optional.of(leader.from())));
  }

  @Test
  void the_client_stays_and_shows_that_it_is_stale_if_no_other_node_answers() {
    client.send(new Msg.Polled(new Survey(List.of(stale))));

    assertThat(client.commands).noneMatch(Cmd.Reconnect.class::isInstance);
    assertThat(client.model.link().health()).isEqualTo(Link.Health.BEHIND);
  }

  @Test
  void a_new_leader_that_lacks_nothing_is_not_stale() {
    client.stream(new StreamEvent.Heartbeat("node1", Optional.of("node1"), 7, 81, 81, false));
    client.send(new Msg.Polled(new Survey(List.of(reply(1, behind(81, 0))))));

    assertThat(client.statusLine()).contains("LIVE");
  }

  @Test
  void the_status_recovers_without_waiting_for_the_next_poll() {
    client.send(new Msg.Polled(new Survey(List.of(stale))));
    client.stream(new StreamEvent.Heartbeat("node1", Optional.of("node0"), 7, 81, 80, false));
    assertThat(client.statusLine()).contains("STALE +1");

    client.stream(new StreamEvent.Heartbeat("node1", Optional.of("node0"), 7, 83, 82, false));

    assertThat(client.statusLine()).contains("LIVE");
  }

  @Test
  void an_older_heartbeat_does_not_hide_what_a_poll_has_found() {
    client.stream(new StreamEvent.Heartbeat("node1", Optional.of("node0"), 7, 81, 81, false));
    client.send(new Msg.HomePolled(new Survey(List.of(reply(1, behind(81, 40))))));

    assertThat(client.statusLine()).contains("STALE +40");
    assertThat(client.commands).contains(new Cmd.Poll());
  }

  private static String behind(long applied, long entries) {
    return "\"appliedIndex\": %d, \"behind\": %d,".formatted(applied, entries);
  }

  private static Survey.Reply reply(int node, String field) {
    String body =
        """
        {"node": "node%d", "leader": "node0", "term": 7, %s "members": [
          {"id": "node0", "suffrage": "voter", "leader": true, "reachable": true},
          {"id": "node1", "suffrage": "voter", "reachable": true}]}
        """
            .formatted(node, field);
    return new Survey.Reply(
        URI.create("http://127.0.0.1:900" + node),
        StateRequest.status(Json.tree(body).orElseThrow()),
        Duration.ZERO);
  }
}
