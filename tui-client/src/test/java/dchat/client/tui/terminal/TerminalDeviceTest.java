package dchat.client.tui.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.tui.model.Msg;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TerminalDeviceTest {
  private static final Msg FOCUSED = new Msg.Focused(true);

  @Test
  void the_focus_is_reliable_only_in_a_local_terminal_without_a_multiplexer() {
    assertThat(TerminalDevice.checkFocus(FOCUSED, Map.of("TERM", "xterm"))).isEqualTo(FOCUSED);
    assertThat(
            List.of(
                Map.of("TMUX", "socket,1,0"),
                Map.of("TERM", "screen-256color"),
                Map.of("TERM", "xterm", "SSH_TTY", "/dev/pts/1")))
        .map(environment -> TerminalDevice.checkFocus(FOCUSED, environment))
        .containsOnly(new Msg.Focused(true, false));
  }
}
