package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.ConversationId;
import dchat.client.api.common.Session;
import dchat.client.api.messages.ChatEvent;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.Cmd;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** How users arrange their list of conversations. */
class ListingTest {
  private static final ConversationId BOB = ConversationId.direct("bob");

  private final TestClient c =
      TestClient.live(80, 24, "docs", "ops").signedIn(new Session("ann", "token"));

  @Test
  void numbers_stay_when_others_create_and_delete_rooms() {
    c.sentDirect("bob", "hello");
    c.happened(ChatEvent.Type.ROOM_ADD, "bob", "aardvark", "", "x");
    assertThat(c.model.chat().ids())
        .map(ConversationId::key)
        .containsExactly("general", "docs", "ops", "aardvark", "@bob");
    c.enter("/4");
    assertThat(c.current()).isEqualTo("@bob");
    c.happened(ChatEvent.Type.ROOM_DELETE, "bob", "docs", "", "y");
    c.enter("/3");
    assertThat(c.current()).isEqualTo("ops");
    c.press(Key.alt("5"));
    assertThat(c.current()).isEqualTo("aardvark");
  }

  @Test
  void a_muted_room_rings_and_counts_only_for_mentions() {
    c.enter("/join ops").enter("/mute").enter("/join general");
    assertThat(c.commands).contains(new Cmd.KeepName("muted", ConversationId.room("ops"), true));
    c.enter("/set notify all").said("bob", "ops", "look");
    assertThat(c.commands).doesNotContain(new Cmd.Bell());
    assertThat(c.statusLine()).doesNotContain("act:");
    c.said("bob", "ops", "@ann look");
    assertThat(c.commands).containsOnlyOnce(new Cmd.Bell());
    assertThat(c.statusLine()).contains("act: #ops 1!");
    c.enter("/join ops").enter("/unmute").enter("/join general").pass(Duration.ofSeconds(1));
    c.said("bob", "ops", "look again");
    assertThat(c.commands).filteredOn(new Cmd.Bell()::equals).hasSize(2);
  }

  @Test
  void a_closed_room_returns_when_somebody_mentions_the_reader_there() {
    c.enter("/join ops").enter("/close");
    assertThat(c.commands).contains(new Cmd.KeepName("closed", ConversationId.room("ops"), true));
    assertThat(c.current()).isEqualTo("general");
    assertThat(c.model.listing().ids()).map(ConversationId::key).containsExactly("general", "docs");
    c.said("bob", "ops", "anybody?");
    assertThat(c.model.listing().ids()).map(ConversationId::key).containsExactly("general", "docs");
    c.said("bob", "ops", "@ann?");
    assertThat(c.model.listing().ids())
        .map(ConversationId::key)
        .containsExactly("general", "docs", "ops");
    c.press(Key.Name.F4).enter("/join general");
    assertThat(c.model.listing().ids())
        .map(ConversationId::key)
        .containsExactly("general", "docs", "ops");
    assertThat(c.commands).contains(new Cmd.KeepName("closed", ConversationId.room("ops"), false));
  }

  @Test
  void a_closed_direct_conversation_returns_with_the_next_message() {
    c.sentDirect("bob", "hello");
    c.enter("/dm bob").enter("/close");
    assertThat(c.model.listing().ids())
        .map(ConversationId::key)
        .containsExactly("general", "docs", "ops");
    c.sentDirect("bob", "one more thing");
    assertThat(c.model.listing().ids())
        .map(ConversationId::key)
        .containsExactly("general", "docs", "ops", "@bob");
  }

  @Test
  void a_closed_direct_conversation_returns_although_it_is_muted() {
    Account ann = new Account(80, 24).chatter("@bob", 1).connect();
    ann.enter("/dm bob").enter("/mute").enter("/close").chatter("@bob", 1);
    assertThat(ann.c.model.listing().ids()).contains(BOB);

    ann.enter("/dm bob").enter("/close").connect();
    assertThat(ann.c.model.listing().ids()).doesNotContain(BOB);
    ann.disconnect();
    ann.chatter("@bob", 1).connect();
    assertThat(ann.c.model.listing().ids()).contains(BOB);
  }

  @Test
  void a_direct_conversation_that_has_returned_stays_when_another_device_reads_it() {
    Account ann = new Account(80, 24).chatter("@bob", 1).connect();
    ann.enter("/dm bob").enter("/close");
    ann.move(BOB, ann.post("@bob", "one more thing", Optional.empty()), false);
    assertThat(ann.settle().c.model.listing().ids()).contains(BOB);
  }

  @Test
  void closing_hides_a_direct_conversation_with_unread_messages() {
    Account ann = new Account(80, 24).chatter("@bob", 80).connect();
    ann.enter("/dm bob").enter("/close");
    assertThat(ann.c.model.listing().ids()).doesNotContain(BOB);
    assertThat(ann.marker(BOB)).isGreaterThanOrEqualTo(80);
  }
}
