package dchat.chat.command;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.command.MessageCommand.EditMessage;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class OnceTest {
  private static final Optional<String> KEY = Optional.of("k1");
  private static final Conversation GENERAL = new Conversation.InRoom("general");

  private static LogCommand edit(long session, String text) {
    return new EditMessage(new SessionRef(3, session), GENERAL, "m1", text);
  }

  private static LogCommand slowDown(Origin origin) {
    return new RoomCommand.ChangeRoom(
        origin, "general", Optional.empty(), OptionalInt.of(5), Optional.empty(), Optional.empty());
  }

  @Test
  void the_change_is_decoded_as_it_was_encoded() {
    for (LogCommand change : List.of(edit(4, "hi"), slowDown(Origin.administrator("10.0.0.1")))) {
      byte[] encoded = change.once(KEY).encoded();
      assertThat(encoded[0]).isEqualTo((byte) 6);
      assertThat(LogCommand.decode(encoded))
          .isInstanceOfSatisfying(Once.class, once -> assertThat(once.wrapped()).isEqualTo(change));
      assertThat(LogCommand.kindOf(encoded)).isEqualTo(change.getClass().getSimpleName());
    }
  }

  /** Otherwise a node of the version before would apply the entry without the change in it. */
  @Test
  void a_newer_change_also_needs_its_own_format() {
    var pin = new MessageCommand.Pin(new SessionRef(3, 4), GENERAL, "m1", true);
    assertThat(pin.encoded()[0]).isEqualTo((byte) 7);
    assertThat(pin.once(KEY).encoded()[0]).isEqualTo((byte) 7);
  }

  @Test
  void a_repetition_may_come_from_a_new_session_or_address() {
    assertThat(idAndContent(edit(5, "hi"))).isEqualTo(idAndContent(edit(4, "hi")));
    assertThat(idAndContent(edit(4, "ho"))).isNotEqualTo(idAndContent(edit(4, "hi")));
    assertThat(idAndContent(slowDown(Origin.administrator("10.0.0.1"))))
        .isEqualTo(idAndContent(slowDown(Origin.administrator("10.0.0.2"))));
  }

  @Test
  void a_change_of_notifications_is_repeated_only_within_its_session() {
    assertThat(endPush(4).once(KEY)).isInstanceOf(Once.class);
    assertThat(idAndContent(endPush(4))).isEqualTo(idAndContent(endPush(4)));
    assertThat(idAndContent(endPush(5))).isNotEqualTo(idAndContent(endPush(4)));
  }

  private static LogCommand endPush(long session) {
    return new PushCommand.SetPush(new SessionRef(3, session), List.of(), "", "", "");
  }

  private static List<String> idAndContent(LogCommand change) {
    var once = (Once) change.once(KEY);
    return List.of(once.id(), once.content());
  }

  @Test
  void commands_with_an_id_and_requests_without_a_key_stay_as_they_are() {
    LogCommand post = new ChatCommand.Chat("m1", "ann", "hi", "general");
    assertThat(post.once(KEY)).isSameAs(post);
    LogCommand edit = edit(4, "hi");
    assertThat(edit.once(Optional.empty())).isSameAs(edit);
  }
}
