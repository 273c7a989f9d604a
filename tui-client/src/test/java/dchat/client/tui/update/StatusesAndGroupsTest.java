package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.Call;
import dchat.client.api.accounts.GroupCalls;
import dchat.client.api.accounts.GroupCalls.Group;
import dchat.client.api.accounts.ProfileCalls;
import dchat.client.api.accounts.ProfileCalls.Status;
import dchat.client.api.common.Session;
import dchat.client.api.rooms.RoomCalls;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.DisplayNames;
import dchat.client.tui.model.Mentionable;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StatusesAndGroupsTest {
  private static final Status AWAY =
      new Status("on holiday", Optional.of(TestClient.START.plus(Duration.ofHours(1))));

  private final TestClient c =
      TestClient.live(100, 24)
          .signedIn(new Session("ann", "token"))
          .connect("ops")
          .people(
              DisplayNames.NONE,
              new Mentionable(
                  Map.of("Chris", AWAY),
                  Optional.of(List.of(new Group("crew", List.of("bob", "dora"))))));

  private Call<?> call(String typed) {
    return c.enter(typed).actions().getLast();
  }

  private String inputRow() {
    return c.screen().lines().toList().getLast();
  }

  @Test
  void a_status_is_set_with_or_without_an_end() {
    assertThat(call("/status 3 days off"))
        .isEqualTo(ProfileCalls.setStatus("3 days off", Optional.empty()));
    assertThat(call("/away 1h on holiday"))
        .isEqualTo(ProfileCalls.setStatus(AWAY.text(), AWAY.until()));
    var monday = LocalDate.of(2027, 1, 4).atStartOfDay(ZoneId.systemDefault()).toInstant();
    assertThat(call("/status 2027-01-04 skiing"))
        .isEqualTo(ProfileCalls.setStatus("skiing", Optional.of(monday)));
    assertThat(call("/status -")).isEqualTo(ProfileCalls.clearStatus());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/status 2h",
        "/status 25:00 out",
        "/status 2020-01-01 out",
        "/status 2027-02-30 out",
        "/group crew add",
        "/group crew delete bob",
        "/group crew bob,dora",
        "/group ../x set bob"
      })
  void a_wrong_command_changes_nothing(String typed) {
    int before = c.actions().size();
    assertThat(c.enter(typed).actions()).hasSize(before);
    assertThat(c.lastNote()).containsAnyOf("add a text", "in the future", "makes a group");
  }

  @Test
  void a_status_shows_where_people_write_to_that_person_until_it_expires() {
    c.type("@chr").press(Key.Name.TAB);
    assertThat(inputRow()).contains("@Chris", "chris: on holiday (until ");
    assertThat(c.enter("hello").lastNote()).startsWith("chris: on holiday");
    assertThat(c.enter("/who").lastNote()).contains("Chris: on holiday");
    assertThat(c.enter("/dm chris").lastNote()).startsWith("Chris: on holiday");
    assertThat(inputRow()).contains("Chris: on holiday");
    c.pass(Duration.ofHours(1));
    assertThat(inputRow()).doesNotContain("holiday");
  }

  @Test
  void tab_offers_people_before_groups_and_the_whole_room() {
    List<String> offered = new ArrayList<>();
    c.type("@c");
    for (int i = 0; i < 3; i++) {
      offered.add(c.press(Key.Name.TAB).model.pane().editor().text());
    }
    assertThat(offered).containsExactly("@Chris ", "@crew ", "@channel ");
    c.press(Key.Name.BACK_TAB);
    assertThat(inputRow()).contains("@crew: bob, dora");
  }

  @Test
  void groups_are_listed_and_changed() {
    assertThat(call("/group")).isEqualTo(GroupCalls.list());
    assertThat(call("/group @crew set ann, @bob"))
        .isEqualTo(GroupCalls.set("crew", List.of("ann", "bob")));
    assertThat(call("/group crew add carl")).isEqualTo(GroupCalls.add("crew", List.of("carl")));
    assertThat(call("/group crew remove bob")).isEqualTo(GroupCalls.remove("crew", List.of("bob")));
    assertThat(call("/group crew delete")).isNotEqualTo(GroupCalls.delete("crew"));
    assertThat(call("y")).isEqualTo(GroupCalls.delete("crew"));
  }

  @Test
  void invite_takes_a_name_as_tab_completes_it() {
    c.enter("/room ops");
    assertThat(c.enter("/invite @chris ").externals().actions().getLast())
        .isEqualTo(RoomCalls.addMember("ops", "Chris"));
  }
}
