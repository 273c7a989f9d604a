package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.ConversationId;
import dchat.client.api.messages.Cause;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Msg;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A message is read only if the user has seen it, and notifies otherwise. */
class SeenTest {
  private static final ConversationId BOB = ConversationId.direct("bob");

  private final Account ann = new Account(80, 24, "ops");

  /** Its terminal hasn't reported the focus. */
  private final TestClient c = ann.c.restart();

  private void openBob() {
    ann.chatter("@bob", 1).connect().enter("/dm bob");
  }

  private long answer() {
    long index = ann.post("@bob", "no, wait!", Optional.empty());
    c.pass(Duration.ofSeconds(31));
    ann.settle();
    return index;
  }

  private void assertMissed(long message) {
    assertThat(ann.marker(BOB)).isLessThan(message);
    assertThat(ann.badge("@bob")).isOne();
    assertThat(ann.bells()).isOne();
  }

  @Test
  void an_answer_after_the_last_key_stays_unread_until_the_next_key() {
    openBob();
    long answer = answer();
    assertMissed(answer);
    assertThat(c.screen()).containsSubsequence("line 1.", "new since", "no, wait!");
    assertThat(ann.press(Key.Name.LEFT).marker(BOB)).isEqualTo(answer);
  }

  @Test
  void the_key_that_leaves_a_conversation_reads_its_screen() {
    openBob();
    long answer = answer();
    c.press(Key.alt("1"));
    assertThat(ann.settle().marker(BOB)).isEqualTo(answer);
  }

  @Test
  void starting_is_not_a_key() {
    ann.mention("general", "@ann look");
    ann.connect().c.pass(Duration.ofSeconds(31));
    assertThat(ann.settle().markers).isEmpty();
    assertThat(ann.badge("general")).isOne();
  }

  @Test
  void a_focused_window_reads_in_silence_for_a_minute() {
    openBob();
    c.send(new Msg.Focused(true));
    answer();
    long second = answer();
    assertThat(ann.marker(BOB)).isEqualTo(second);
    assertThat(ann.bells()).isZero();
    assertMissed(answer());
  }

  @Test
  void an_unreliable_focus_report_counts_like_a_key() {
    openBob();
    c.send(new Msg.Focused(true, false));
    long answer = answer();
    assertMissed(answer);
    c.send(new Msg.Focused(true, false));
    assertThat(ann.settle().marker(BOB)).isEqualTo(answer);
  }

  @Test
  void the_two_factor_page_hides_messages() {
    openBob();
    c.send(new Msg.Focused(true)).showRecoveryCodes();
    assertMissed(answer());
  }

  @Test
  void a_window_that_is_too_small_hides_messages() {
    openBob();
    c.send(new Msg.Focused(true)).send(new Msg.Resized(10, 3));
    assertMissed(answer());
  }

  @Test
  void people_who_write_in_the_same_second_all_notify_with_one_bell() {
    ann.connect();
    ann.post("tom", "@tom", "lunch?", Optional.empty());
    ann.post("tom", "@tom", "now?", Optional.empty());
    ann.post("priya", "@priya", "production is down", Optional.empty());
    ann.post("tom", "ops", "@ann pizza?", Optional.of(Cause.MENTION));
    ann.post("priya", "ops", "@ann help", Optional.of(Cause.MENTION));
    assertThat(c.requested(Cmd.Notify.class))
        .map(Cmd.Notify::text)
        .containsExactly("lunch?", "production is down", "@ann pizza?", "@ann help");
    assertThat(ann.bells()).isOne();
  }

  @Test
  void a_mention_that_scrolls_by_between_two_frames_stays_unread() {
    ann.chatter("ops", 1).connect().enter("/room ops");
    c.send(new Msg.Focused(true)).drawsAtOnce = false;
    ann.mention("ops", "@ann look");
    ann.chatter("ops", 40).c.send(new Msg.Drawn());
    assertThat(ann.settle().badge("ops")).isOne();
    assertThat(c.screen()).contains("unread above");
  }

  @Test
  void answers_neither_ring_nor_get_a_rule_while_the_user_keeps_typing() {
    openBob();
    final var rule = c.type("x").model.chat().shown().newSince();
    for (int i = 0; i < 5; i++) {
      ann.post("@bob", "answer " + i, Optional.empty());
      c.pass(Duration.ofSeconds(2)).type("x");
    }
    assertThat(ann.settle().bells()).isZero();
    assertThat(ann.badge("@bob")).isZero();
    assertThat(c.model.chat().shown().newSince()).isEqualTo(rule);
  }

  @Test
  void an_answer_that_another_device_reads_in_time_does_not_ring() {
    openBob();
    ann.move(BOB, ann.post("@bob", "hello", Optional.empty()), false);
    assertThat(ann.settle().bells()).isZero();
  }

  @Test
  void a_direct_message_above_the_screen_survives_an_answer_and_the_end_key() {
    openBob();
    long warning = ann.post("@bob", "do not deploy", Optional.empty());
    ann.chatter("@bob", 40).enter("yes").press(Key.Name.END);
    assertThat(ann.marker(BOB)).isLessThan(warning);
    assertThat(ann.bells()).isOne();
    assertThat(ann.enter("/read").badge("@bob")).isZero();
  }
}
