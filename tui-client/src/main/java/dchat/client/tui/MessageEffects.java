package dchat.client.tui;

import dchat.client.api.ClusterClient;
import dchat.client.api.ConversationId;
import dchat.client.api.Outcome;
import dchat.client.api.Reply;
import dchat.client.api.files.SharedFile;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.MessageLink;
import dchat.client.api.messages.Part;
import dchat.client.api.messages.SavedCalls;
import dchat.client.api.threads.ThreadCalls;
import dchat.client.api.threads.ThreadPage;
import dchat.client.tui.model.ApiAction;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Msg;
import dchat.client.tui.model.Place;
import java.util.Optional;
import java.util.function.Consumer;

/** Runs the commands about links, previews, saved messages, threads and read markers. */
final class MessageEffects {
  private final ClusterClient client;
  private final PeopleEffects people;
  private final Consumer<Msg> post;

  MessageEffects(ClusterClient client, PeopleEffects people, Consumer<Msg> post) {
    this.client = client;
    this.people = people;
    this.post = post;
  }

  void run(Cmd.OfMessage command) {
    switch (command) {
      case Cmd.FindMessage(MessageLink link, Optional<String> url) -> find(link, url);
      case Cmd.FindThread(MessageLink link) -> post.accept(new Msg.ThreadFound(message(link)));
      case Cmd.FindThreadById(ConversationId conversation, String id) ->
          post.accept(
              new Msg.ThreadFound(
                  client
                      .library()
                      .replies(conversation, id, new Part.Newest())
                      .map(ThreadPage::root)));
      case Cmd.CopyLink(long index) ->
          post.accept(new Msg.Told("link: " + MessageLink.of(client, index), false));
      case Cmd.ReadPreview(SharedFile file) ->
          post.accept(new Msg.PreviewCame(file, FilePreview.read(client, file)));
      case Cmd.ReadSaved() -> readSaved();
      case Cmd.SetSaved(MessageLink link, boolean saved) -> setSaved(link, saved);
    }
  }

  Msg replies(Cmd.GetReplies get) {
    Place place = get.thread();
    return new Msg.RepliesCame(
        place,
        get.part(),
        client.library().replies(place.conversation(), place.thread().orElseThrow(), get.part()));
  }

  /**
   * Moves a read marker. That of a thread which is gone counts as moved, because a retry can't
   * help.
   */
  Msg markRead(Cmd.MarkRead mark) {
    ConversationId conversation = mark.place().conversation();
    Outcome<Reply> outcome =
        mark.place()
            .thread()
            .map(root -> people.send(ThreadCalls.markRead(conversation, root, mark.index())))
            .orElseGet(() -> client.markRead(conversation, mark.index()));
    boolean isGone = mark.place().isThread() && outcome instanceof Outcome.Rejected;
    return new Msg.Marked(mark.place(), mark.index(), outcome instanceof Outcome.Done || isGone);
  }

  /** Opens a URL in the reader's browser. */
  void open(String url) {
    if (!Programs.open(url)) {
      post.accept(new Msg.Told("can't open links on this machine: " + url, true));
    }
  }

  private void find(MessageLink link, Optional<String> url) {
    if (url.isPresent() && link.isForeignTo(client)) {
      open(url.get());
    } else {
      post.accept(new Msg.MessageFound(message(link)));
    }
  }

  private Outcome<ChatEvent> message(MessageLink link) {
    return link.isForeignTo(client)
        ? new Outcome.Rejected<>(
            "foreign-link",
            "%s isn't a known node of this chat. If it is this chat, give only the number %d"
                .formatted(link.base().orElseThrow(), link.index()))
        : client.library().message(link.index());
  }

  private void setSaved(MessageLink link, boolean saved) {
    switch (message(link)) {
      case Outcome.Failed<?> failed ->
          post.accept(new Msg.Told("nothing was changed: " + failed.detail(), true));
      case Outcome.Done(ChatEvent message) ->
          people.ask(
              ApiAction.of(
                  SavedCalls.set(message.conversation(), message.id(), saved),
                  saved ? "saved for later; /saved lists it" : "no longer saved"));
    }
    if (!saved) {
      readSaved();
    }
  }

  private void readSaved() {
    post.accept(new Msg.SavedCame(client.library().saved()));
  }
}
