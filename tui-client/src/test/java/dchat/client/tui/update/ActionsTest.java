package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.ClusterClient;
import dchat.client.api.common.Session;
import dchat.client.api.rooms.RoomCalls;
import dchat.client.fake.FakeCluster;
import dchat.client.fake.FakeNode.Request;
import dchat.client.fake.PatientClient;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Request.Action;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ActionsTest {
  private final FakeCluster cluster = new FakeCluster(1);
  private final ClusterClient client = PatientClient.of(cluster.urls());
  private final TestClient c =
      TestClient.live(120, 24).signedIn(new Session("ann", "token")).connect("ops", "plans");

  @AfterEach
  void stop() {
    client.close();
    cluster.close();
  }

  /** Enters a line, and sends the calls that follow from it to the node. */
  private void enter(String line) {
    c.commands.clear();
    c.enter(line);
    for (int i = 0; i < c.commands.size(); i++) {
      if (c.commands.get(i) instanceof Cmd.Query<?> query && query.request() instanceof Action) {
        c.replyWith(query, query.request().send(client));
      }
    }
  }

  private List<String> lift(String kind, String who) {
    cluster
        .node(0)
        .respond(
            "/v1/restrictions",
            """
            {"index":7,"restrictions":[
             {"id":"a","kind":"ban","account":"Bob"},
             {"id":"b","kind":"ban","account":"bob","room":"ops"},
             {"id":"c","kind":"mute","account":"bob"},
             {"id":"d","kind":"ban","guest":"bob"}]}\
            """);
    enter("/room ops");
    enter("/un" + kind + " " + who);
    return cluster.node(0).requests().stream()
        .filter(request -> request.method().equals("DELETE"))
        .map(Request::path)
        .toList();
  }

  @Test
  void all_bans_of_an_account_are_lifted() {
    assertThat(lift("ban", "bob")).containsExactly("/v1/restrictions/a", "/v1/restrictions/b");
    assertThat(c.lastNote()).isEqualTo("bob may come back");
  }

  @Test
  void only_the_ban_in_this_room_is_lifted() {
    assertThat(lift("ban", "bob here")).containsExactly("/v1/restrictions/b");
  }

  @Test
  void a_missing_restriction_is_reported() {
    assertThat(lift("mute", "~bob")).isEmpty();
    assertThat(c.lastNote()).isEqualTo("~bob isn't muted; /mod lists who is");
  }

  private void leave(int members) {
    preview(members);
    enter("/room plans");
    enter("/leave");
  }

  private void preview(int members) {
    cluster.node(0).respond("/v1/rooms", "{\"index\":7}");
    cluster
        .node(0)
        .respond(
            "/v1/rooms/plans/preview",
            "{\"messages\":1200,\"people\":3,\"members\":%d,\"keepDeleted\":\"30d\"}"
                .formatted(members));
  }

  @Test
  void what_a_deleted_room_takes_along_is_counted_if_a_node_can() {
    cluster.node(0).refuse("/v1/rooms/plans/preview", "not-allowed", "no");
    List<String> before = c.texts("general");
    enter("/delete-room plans");
    assertThat(c.texts("general")).isEqualTo(before);
    c.press(Key.Name.ESCAPE);
    cluster
        .node(0)
        .respond(
            "/v1/rooms/plans/preview", "{\"messages\":1,\"people\":1,\"keepDeleted\":\"30d\"}");
    enter("/delete-room plans");
    assertThat(c.lastNote())
        .contains("its 1 message by 1 person disappear", "/restore them for 30 days");
  }

  @Test
  void leaving_another_private_room_needs_confirmation() {
    preview(3);
    enter("/leave #plans");
    assertThat(c.screen()).contains("you lose access to #plans", "go on? y/n");
    assertThat(cluster.node(0).requests()).noneMatch(sent -> sent.method().equals("DELETE"));
  }

  @Test
  void the_last_member_of_a_room_is_asked_before_leaving() {
    leave(1);
    assertThat(c.lastNote())
        .contains("last member", "1,200 messages by 3 people are deleted", "30 days");
    assertThat(c.screen()).contains("go on? y/n");
    enter("n");
    assertThat(cluster.node(0).requests()).noneMatch(sent -> sent.method().equals("DELETE"));
    enter("/leave");
    enter("y");
    assertThat(c.actions()).containsExactly(RoomCalls.removeMember("plans", "ann"));
  }

  @Test
  void only_a_private_room_needs_a_question_before_it_is_restored() {
    cluster.node(0).respond("/v1/rooms", "{\"index\":7}");
    cluster
        .node(0)
        .respond(
            "/v1/deleted-rooms",
            """
            {"rooms":[{"id":9,"name":"ops","private":true},{"id":4,"name":"ops"}]}
            """);
    enter("/restore #ops");
    assertThat(cluster.node(0).requests()).noneMatch(sent -> sent.method().equals("POST"));

    enter("y");
    assertThat(c.actions()).containsExactly(RoomCalls.restore("ops", Optional.empty()));

    enter("/restore old-ops 4");
    Request sent = cluster.node(0).requests().getLast();
    assertThat(sent.path()).isEqualTo("/v1/rooms/old-ops/restore");
    assertThat(sent.body()).isEqualTo("{\"id\":4}");
  }

  @Test
  void files_are_counted_before_they_are_kept_for_a_shorter_time() {
    cluster
        .node(0)
        .respond(
            "/v1/policy/preview",
            """
            {"erasures":[{"setting":"files.keep","files":12,"people":3,"begins":"2026-12-26T10:00:00Z"}]}
            """);
    enter("/policy files.keep=1d");
    assertThat(c.lastNote()).contains("erases 12 files by 3 people for good");
    assertThat(c.screen()).contains("go on? y/n");
  }

  @Test
  void other_members_leave_at_once() {
    leave(2);
    assertThat(c.screen()).doesNotContain("go on?");
    assertThat(cluster.node(0).requests().getLast().method()).isEqualTo("DELETE");
  }

  @Test
  void a_late_warning_does_not_replace_another_question() {
    cluster
        .node(0)
        .respond("/v1/deleted-rooms", "{\"rooms\":[{\"id\":9,\"name\":\"hr\",\"private\":true}]}");
    c.enter("/restore hr");
    Cmd.Query<?> preview = c.requested(Cmd.Query.class).getLast();
    c.enter("/delete-room plans");
    Mode question = c.model.pane().mode();
    c.replyWith(preview, preview.request().send(client));
    assertThat(c.model.pane().mode()).isEqualTo(question);
    assertThat(c.lastNote()).startsWith("nothing was changed");
  }
}
