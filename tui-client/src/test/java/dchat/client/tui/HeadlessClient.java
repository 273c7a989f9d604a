package dchat.client.tui;

import dchat.client.api.ClusterClient;
import dchat.client.api.ConversationId;
import dchat.client.api.common.ClientSettings;
import dchat.client.api.common.Session;
import dchat.client.api.messages.Command;
import dchat.client.local.NameFile;
import dchat.client.tui.files.SettingsFile;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Msg;
import dchat.client.tui.model.Step;
import dchat.client.tui.text.Theme;
import dchat.client.tui.update.Update;
import dchat.client.tui.view.StatusLine;
import dchat.client.tui.view.View;
import dchat.client.virtual.VirtualCluster;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** The loop of {@link ScreenChat} without a screen, for a signed-in user. */
public final class HeadlessClient implements VirtualCluster.Client {
  private final Inbox inbox = new Inbox();
  private final Update update =
      new Update(new View(ZoneOffset.UTC), () -> UUID.randomUUID().toString(), true);
  private Model model;

  @Override
  public void chat(URI node, Path folder) {
    var client = new ClusterClient(ClientSettings.of(List.of(node)));
    var name = Optional.of("ann");
    var signedIn = Optional.of(new Session("ann", "token", Optional.of("chat")));
    var settings = new SettingsFile(folder.resolve("client.toml"), Theme.NONE);
    var session =
        new ChatSession(
            client,
            name,
            Optional.empty(),
            new NameFile(folder.resolve("name")),
            Optional.empty(),
            settings,
            Optional.empty(),
            Host.NONE);
    model =
        Model.start(
            name,
            signedIn,
            Optional.empty(),
            settings.read().settings(),
            List.of(),
            80,
            24,
            Instant.now());
    try (client;
        Effects effects = session.start(signedIn, inbox::add)) {
      while (true) {
        Optional<Msg> next = inbox.next(Update.untilTick(model).toNanos());
        apply(new Msg.Tick(Instant.now()), effects);
        next.ifPresent(msg -> apply(msg, effects));
      }
    } catch (InterruptedException e) {
      // The test has ended.
    }
  }

  private void apply(Msg msg, Effects effects) {
    Step step = effects.apply(update, model, msg);
    model = step.model();
    step.commands().forEach(effects::run);
  }

  @Override
  public void send(List<URI> nodes, String text) {
    try (var client = new ClusterClient(ClientSettings.of(nodes))) {
      client.send(
          new Command.Say("id", "ann", ConversationId.GENERAL, text),
          Duration.ofMinutes(1),
          progress -> {});
    }
  }

  @Override
  public void type(String keys) {
    keys.chars().mapToObj(HeadlessClient::key).map(Msg.Pressed::new).forEach(inbox::addKey);
  }

  private static Key key(int character) {
    return switch (character) {
      case '\n' -> Key.of(Key.Name.ENTER);
      case '\033' -> Key.of(Key.Name.ESCAPE);
      default -> Key.ofChar(Character.toString(character));
    };
  }

  @Override
  public String status() {
    return StatusLine.cluster(model, true);
  }
}
