package dchat.client.fake;

import java.nio.file.Path;
import java.util.Map;

/** Starts the client in a real terminal. */
public final class ChatInTmux {
  private static final int ROWS = 24;

  private ChatInTmux() {}

  /**
   * @param socket the folder for tmux's socket
   * @param nodes the addresses of the nodes, separated by commas
   * @param state the client's state folder
   */
  public static Tmux start(Path socket, int columns, String nodes, Path state) {
    return new Tmux(
        socket,
        columns,
        ROWS,
        Map.of("DCHAT_NODES", nodes, "XDG_STATE_HOME", state.toString(), "LC_ALL", "C.UTF-8"),
        Cli.command("chat"));
  }
}
