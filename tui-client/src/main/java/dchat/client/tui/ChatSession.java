package dchat.client.tui;

import dchat.client.api.ClusterClient;
import dchat.client.api.ConversationId;
import dchat.client.api.common.Session;
import dchat.client.local.NameFile;
import dchat.client.local.SessionFolder;
import dchat.client.tui.files.OutboxFolder;
import dchat.client.tui.files.SettingsFile;
import dchat.client.tui.model.Identity;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Msg;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Everything that a chat needs to start.
 *
 * @param name the reader's name; empty to ask for it
 * @param room the first room; empty for {@code general}
 * @param names stores a name that the reader has entered
 * @param sessions stores the sessions of signed-in users; empty to keep them in memory only
 * @param settings stores the reader's settings
 * @param outbox stores messages that aren't committed; empty to keep them in memory only
 * @param host the surrounding program
 */
public record ChatSession(
    ClusterClient client,
    Optional<String> name,
    Optional<ConversationId> room,
    NameFile names,
    Optional<SessionFolder> sessions,
    SettingsFile settings,
    Optional<OutboxFolder> outbox,
    Host host) {

  Model model(Optional<String> me, int columns, int rows) {
    SettingsFile.Found found = settings.read();
    Model model =
        Model.start(
                me, kept(me), room, found.settings(), host.commands(), columns, rows, Instant.now())
            .loss(host.loss());
    if (host.hasStartedNodes()) {
      model = model.link(model.link().starting());
    }
    if (host.createsAccount()) {
      model = model.identity(new Identity.Joining());
    }
    for (String problem : found.problems()) {
      model = model.warning(problem);
    }
    return model;
  }

  /** Returns the stored session for that name. */
  private Optional<Session> kept(Optional<String> me) {
    return me.flatMap(name -> sessions.flatMap(folder -> folder.read(name)));
  }

  Effects start(Optional<Session> signedIn, Consumer<Msg> post) {
    host.begin(post);
    client.use(signedIn);
    return new Effects(this, post);
  }
}
