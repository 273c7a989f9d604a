package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.accounts.AccountCalls;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Session;
import dchat.client.api.rooms.Room;
import dchat.client.api.rooms.RoomCalls;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.DisplayNames;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Restricted rooms and deactivated partners refuse a message without losing it. */
class PostingTest {
  private final TestClient c =
      TestClient.live(80, 24, "news").signedIn(new Session("ann", "token", Optional.of("chat")));

  private void mayPost(boolean may) {
    c.roomChanged("news", "", Map.of("postingChanged", true));
    c.found(
        new Outcome.Done<>(
            new Room(
                "news",
                TestClient.START,
                "",
                List.of(),
                false,
                Optional.of(may),
                OptionalLong.empty(),
                false)));
  }

  @Test
  void a_draft_stays_until_the_reader_may_post_again() {
    c.enter("/join news").type("half");
    mayPost(false);
    c.press(Key.Name.ENTER);
    assertThat(c.screen())
        .contains("ONLY SOME POST", "bob changed who may post", "[#news read-only] ann> half");
    assertThat(c.sent()).isEmpty();

    mayPost(true);
    c.press(Key.Name.ENTER);
    assertThat(c.sent()).hasSize(1);
  }

  @Test
  void a_deactivated_partner_gets_no_message_and_is_not_suggested() {
    c.enter("/dm bob").type("hi @b");
    c.people(new DisplayNames(Map.of(), Set.of("bob"), Map.of(), Map.of()));
    c.press(Key.Name.TAB).press(Key.Name.ENTER);

    assertThat(c.screen())
        .contains("DEACTIVATED", "[@bob read-only] ann> hi @b")
        .doesNotContain("hi @bob");
    assertThat(c.sent()).isEmpty();
  }

  @Test
  void the_commands_call_the_api() {
    c.enter("/join news").enter("/posting only @bob, office").enter("/posting everybody");
    assertThat(c.enter("/posting bob").lastNote()).startsWith("/posting only");
    c.enter("/reactivate bob");

    assertThat(c.actions())
        .containsExactly(
            RoomCalls.restrictPosts("news", List.of("bob", "office")),
            RoomCalls.allowPosts("news"),
            AccountCalls.reactivate("bob"));
  }
}
