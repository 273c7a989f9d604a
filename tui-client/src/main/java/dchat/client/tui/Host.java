package dchat.client.tui;

import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Msg;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The program around a chat, which may add commands to it. */
public interface Host {
  /** Adds nothing. */
  Host NONE =
      new Host() {
        @Override
        public List<Model.ExtraCommand> commands() {
          return List.of();
        }

        @Override
        public void begin(Consumer<Msg> tell) {}

        @Override
        public void run(Cmd.Extra command) {}
      };

  /** Returns its slash commands. */
  List<Model.ExtraCommand> commands();

  /** Returns what is deleted when the reader leaves and how to keep it, or empty if nothing is. */
  default Optional<String> loss() {
    return Optional.empty();
  }

  /** Returns whether it has just started the nodes, so that they need a moment to answer. */
  default boolean hasStartedNodes() {
    return false;
  }

  /** Returns whether it answers {@link Cmd.Extra#JOIN} with a session for the reader. */
  default boolean createsAccount() {
    return false;
  }

  /** Called for each key. Must not block. */
  default void onInput() {}

  /** Called when the chat begins. Notices passed to {@code tell} are shown to the reader. */
  void begin(Consumer<Msg> tell);

  /** Runs one of the commands. May take a while. */
  void run(Cmd.Extra command);
}
