package dchat.client.tui;

import dchat.client.api.ConversationId;
import dchat.client.local.PrivateFile;
import dchat.client.tui.files.SettingsFile;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Msg;
import dchat.client.tui.model.Settings;
import java.io.IOException;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Stores the reader's settings, and runs their command for notifications. */
final class SettingsEffects {
  private final SettingsFile file;
  private final Consumer<Msg> post;

  SettingsEffects(SettingsFile file, Consumer<Msg> post) {
    this.file = file;
    this.post = post;
  }

  void keep(String setting, String value) {
    try {
      file.write(setting, value);
    } catch (IOException e) {
      complain("the settings can't be kept: " + PrivateFile.describe(e));
    }
  }

  /** Another window may have changed the list since this one has read it. */
  void keep(Cmd.KeepName change) {
    Settings kept = file.read().settings();
    Set<ConversationId> names = change.list().equals("muted") ? kept.muted() : kept.closed();
    Set<ConversationId> changed = Settings.with(names, change.conversation(), change.isIn());
    keep(
        change.list(),
        changed.stream().map(ConversationId::key).sorted().collect(Collectors.joining(" ")));
  }

  void notify(String command, String title, String text) {
    if (!Programs.notify(command, title, text)) {
      complain("notify-command fails: " + command);
    }
  }

  private void complain(String text) {
    post.accept(new Msg.Told(text, true));
  }
}
