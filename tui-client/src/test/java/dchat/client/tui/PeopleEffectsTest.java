package dchat.client.tui;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.ClientSettings;
import dchat.client.api.ClusterClient;
import dchat.client.api.admin.PolicyCalls;
import dchat.client.api.moderation.Restriction;
import dchat.client.api.rooms.RoomCalls;
import dchat.client.fake.FakeCluster;
import dchat.client.fake.FakeNode.Request;
import dchat.client.text.Warnings;
import dchat.client.tui.model.ApiAction;
import dchat.client.tui.model.Msg;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PeopleEffectsTest {
  private final FakeCluster cluster = new FakeCluster(1);
  private final ClusterClient client = new ClusterClient(ClientSettings.of(cluster.urls()));
  private final List<Msg> messages = new ArrayList<>();
  private final PeopleEffects people = new PeopleEffects(client, messages::add);

  @AfterEach
  void stop() {
    client.close();
    cluster.close();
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
    people.lift(Restriction.parse(kind, who, "ops"));
    return cluster.node(0).requests().stream()
        .filter(request -> request.method().equals("DELETE"))
        .map(Request::path)
        .toList();
  }

  @Test
  void all_bans_of_an_account_are_lifted() {
    assertThat(lift("ban", "bob")).containsExactly("/v1/restrictions/a", "/v1/restrictions/b");
    assertThat(messages).containsExactly(new Msg.Told("bob may come back", false));
  }

  @Test
  void only_the_ban_in_this_room_is_lifted() {
    assertThat(lift("ban", "bob here")).containsExactly("/v1/restrictions/b");
  }

  @Test
  void a_missing_restriction_is_reported() {
    assertThat(lift("mute", "~bob")).isEmpty();
    assertThat(messages).containsExactly(new Msg.Told("~bob isn't muted; /mod lists who is", true));
  }

  private void leave(int members) {
    cluster.node(0).respond("/v1/rooms", "{\"index\":7}");
    cluster
        .node(0)
        .respond(
            "/v1/rooms/plans/preview",
            "{\"messages\":1200,\"people\":3,\"members\":%d,\"keepDeleted\":\"30d\"}"
                .formatted(members));
    people.weigh(
        new ApiAction<>(RoomCalls.preview("plans"), Warnings::leaving),
        ApiAction.of(RoomCalls.removeMember("plans", "ann"), "left"));
  }

  @Test
  void what_a_deleted_room_takes_along_is_counted_if_a_node_can() {
    cluster.node(0).refuse("/v1/rooms/plans/preview", "not-allowed", "no");
    people.count(new ApiAction<>(RoomCalls.preview("plans"), Warnings::deleting));
    assertThat(messages).isEmpty();
    cluster
        .node(0)
        .respond(
            "/v1/rooms/plans/preview", "{\"messages\":1,\"people\":1,\"keepDeleted\":\"30d\"}");
    people.count(new ApiAction<>(RoomCalls.preview("plans"), Warnings::deleting));
    assertThat(messages)
        .singleElement()
        .asString()
        .contains("its 1 message by 1 person disappear", "/restore them for 30 days");
  }

  @Test
  void the_last_member_of_a_room_is_asked_before_leaving() {
    leave(1);
    assertThat(messages.getFirst().toString())
        .contains("last member", "1,200 messages by 3 people are deleted", "30 days");
    assertThat(messages.getLast()).isInstanceOf(Msg.Weighed.class);
    assertThat(cluster.node(0).requests()).noneMatch(sent -> sent.method().equals("DELETE"));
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
    people.restore("ops", Optional.empty());
    assertThat(((Msg.Weighed) messages.getLast()).change().call())
        .isEqualTo(RoomCalls.restore("ops", Optional.empty()));
    assertThat(cluster.node(0).requests()).noneMatch(sent -> sent.method().equals("POST"));

    people.restore("old-ops", Optional.of(4L));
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
    var shorter = Map.of("files.keep", "1d");
    people.weigh(
        new ApiAction<>(PolicyCalls.preview(shorter).orElseThrow(), Warnings::erasures),
        ApiAction.of(PolicyCalls.change(shorter), "changed"));
    assertThat(messages.getFirst()).asString().contains("erases 12 files by 3 people for good");
    assertThat(messages.getLast()).isInstanceOf(Msg.Weighed.class);
  }

  @Test
  void other_members_leave_at_once() {
    leave(2);
    assertThat(messages).noneMatch(Msg.Weighed.class::isInstance);
    assertThat(cluster.node(0).requests().getLast().method()).isEqualTo("DELETE");
  }
}
