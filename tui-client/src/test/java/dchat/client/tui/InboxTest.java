package dchat.client.tui;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.tui.input.Key;
import dchat.client.tui.model.Msg;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class InboxTest {
  @Test
  void typing_pauses_once_after_the_last_waiting_key() throws InterruptedException {
    Inbox inbox = new Inbox();
    inbox.add(new Msg.Told("event", false));
    inbox.addKey(new Msg.Pressed(Key.ofChar("x")));
    inbox.addKey(new Msg.Pressed(Key.ofChar("y")));
    inbox.next(0);
    assertThat(inbox.hasTypingPaused()).isFalse();
    inbox.next(0);
    assertThat(inbox.hasTypingPaused()).isTrue();
    inbox.next(0);
    assertThat(inbox.hasTypingPaused()).isFalse();
  }

  @Test
  void a_key_never_waits_behind_events() throws InterruptedException {
    Inbox inbox = new Inbox();
    Msg event = new Msg.Told("event", false);
    Msg key = new Msg.Pressed(Key.ofChar("x"));
    inbox.add(event);
    inbox.add(event);
    inbox.addKey(key);
    assertThat(inbox.next(0)).contains(key);
    assertThat(inbox.next(0)).contains(event);
    assertThat(inbox.next(0)).contains(event);
    assertThat(inbox.next(0)).isEqualTo(Optional.empty());
  }
}
