package dchat.client.tui.update;

import dchat.client.api.ConversationId;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Settings;
import dchat.client.tui.model.Step;
import dchat.client.tui.text.Theme;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The commands that change the reader's settings. */
final class Preferences {
  private Preferences() {}

  /** {@code /set notify}. */
  static Step bell(Model model, String word) {
    Settings settings = model.ui().settings();
    Optional<Settings.Ringing> value = Settings.value(Settings.Ringing.class, word);
    return value
        .map(v -> use(model, settings.ringing(v), "notify", v))
        .orElseGet(() -> which(model, word, "notify", settings.ringing()));
  }

  /** {@code /theme}. */
  static Step theme(Model model, String word) {
    Settings settings = model.ui().settings();
    Optional<Theme> value = Settings.value(Theme.class, word);
    return value
        .map(v -> use(model, settings.theme(v), "theme", v))
        .orElseGet(() -> which(model, word, "theme", settings.theme()));
  }

  /** {@code /set}. */
  static Step set(Model model, String argument) {
    String[] parts = argument.split("[\\s=]+", 2);
    String word = parts.length > 1 ? parts[1] : "";
    return switch (parts[0]) {
      case "notify" -> bell(model, word);
      case "theme" -> theme(model, word);
      case "notify-command" -> notifyCommand(model, word);
      case "download-folder" -> downloadFolder(model, word);
      case "" ->
          bell(model, "")
              .then(m -> theme(m, ""))
              .then(m -> notifyCommand(m, ""))
              .then(m -> downloadFolder(m, ""));
      default -> Step.of(model.error("there is no setting " + parts[0] + "; /set lists all"));
    };
  }

  /** Mutes a conversation on this device, where the nodes can't keep that. */
  static Model mute(Model model, ConversationId name, boolean muted) {
    Settings settings = model.ui().settings();
    return model
        .ui(model.ui().settings(settings.muted(Settings.with(settings.muted(), name, muted))))
        .note(
            name.label()
                + (muted
                    ? " is muted; /unmute "
                        + (name.equals(model.chat().current()) ? "" : "there ")
                        + "ends that"
                    : " is no longer muted"));
  }

  /** Stores the list of conversations if the reader has changed it. */
  static Step keepList(Model before, Model after) {
    Settings old = before.ui().settings();
    Settings now = after.ui().settings();
    List<Cmd> commands = new ArrayList<>();
    keepNames("muted", old.muted(), now.muted(), commands);
    keepNames("closed", old.closed(), now.closed(), commands);
    return new Step(after, commands);
  }

  private static void keepNames(
      String list, Set<ConversationId> before, Set<ConversationId> after, List<Cmd> commands) {
    after.stream()
        .filter(name -> !before.contains(name))
        .forEach(name -> commands.add(new Cmd.KeepName(list, name, true)));
    before.stream()
        .filter(name -> !after.contains(name))
        .forEach(name -> commands.add(new Cmd.KeepName(list, name, false)));
  }

  private static Step downloadFolder(Model model, String folder) {
    Settings settings = model.ui().settings();
    if (folder.isEmpty()) {
      return Step.of(
          model.note("download-folder is " + settings.downloadFolder().orElse("the usual one")));
    }
    return Step.of(
        model
            .ui(model.ui().settings(settings.downloadFolder(Optional.of(folder))))
            .note("download-folder is " + folder),
        new Cmd.KeepSetting("download-folder", folder));
  }

  private static Step notifyCommand(Model model, String command) {
    Settings settings = model.ui().settings();
    if (command.isEmpty()) {
      String now = settings.notifyCommand().orElse("off");
      return Step.of(
          model.note(
              "notify-command is "
                  + now
                  + "; it can be off or a shell command, which gets $DCHAT_TITLE and $DCHAT_TEXT"));
    }
    Optional<String> next = Optional.of(command).filter(word -> !word.equals("off"));
    return Step.of(
        model
            .ui(model.ui().settings(settings.notifyCommand(next)))
            .note("notify-command is " + command),
        new Cmd.KeepSetting("notify-command", next.orElse("")));
  }

  private static Step which(Model model, String typed, String name, Enum<?> now) {
    String all = Settings.words(now.getDeclaringClass());
    String choices = name + " is " + Settings.word(now) + "; it can be " + all;
    return Step.of(typed.isEmpty() ? model.note(choices) : model.error(choices));
  }

  private static Step use(Model model, Settings settings, String changed, Enum<?> value) {
    Model with = model.ui(model.ui().settings(settings));
    return Step.of(
        with.note(
            "theme "
                + Settings.word(settings.theme())
                + ", notify "
                + Settings.word(settings.ringing())),
        new Cmd.KeepSetting(changed, Settings.word(value)),
        new Cmd.Redraw());
  }
}
