package dchat.client.tui.model;

import dchat.client.api.Call;
import dchat.client.api.ClusterClient;
import dchat.client.api.ConversationId;
import dchat.client.api.accounts.EmailCalls;
import dchat.client.api.accounts.GroupCalls.Group;
import dchat.client.api.accounts.GroupCalls.Groups;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import dchat.client.api.files.SharedFile;
import dchat.client.api.messages.Audience;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.Library;
import dchat.client.api.messages.MessageLink;
import dchat.client.api.messages.MessagePage;
import dchat.client.api.messages.Part;
import dchat.client.api.messages.SavedMessage;
import dchat.client.api.messages.SearchResults;
import dchat.client.api.rooms.Room;
import dchat.client.api.threads.PageCalls.Open;
import dchat.client.api.threads.PageLists;
import dchat.client.api.threads.ThreadPage;
import dchat.client.local.FilePreview;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * What a {@link Cmd.Query} asks of the cluster.
 *
 * @param <T> the type of the answer
 */
public sealed interface Request<T> {
  /** Sends the request and waits for its outcome. */
  Outcome<T> send(ClusterClient client);

  /** Any call of the HTTP API. */
  record Api<T>(Call<T> call) implements Request<T> {
    @Override
    public Outcome<T> send(ClusterClient client) {
      return client.library().current().send(call);
    }
  }

  /** A call that the reader has asked for. It goes to the leader, even if it only reads. */
  record Action<T>(Call<T> call) implements Request<T> {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    @Override
    public Outcome<T> send(ClusterClient client) {
      return client.call(call, TIMEOUT, progress -> {});
    }
  }

  /** A request with a password or a code. */
  record Proven<T>(AccountRequest<T> request) implements Request<T> {
    @Override
    public Outcome<T> send(ClusterClient client) {
      return request.send(client.accounts(Action.TIMEOUT));
    }
  }

  /** Finds the registered names with a prefix. */
  record Names(String prefix) implements Request<List<String>> {
    @Override
    public Outcome<List<String>> send(ClusterClient client) {
      return client.library().names(prefix);
    }
  }

  /** Reads what people are called, their statuses and the groups. */
  record People() implements Request<People.Answer> {
    /** The display names, and what a writer should know about those who can be mentioned. */
    public record Answer(DisplayNames names, Mentionable mentionable) {}

    @Override
    public Outcome<Answer> send(ClusterClient client) {
      return client
          .library()
          .current()
          .profiles()
          .map(
              all ->
                  new Answer(
                      new DisplayNames(
                          all.displayNames(), all.deactivated(), all.limited(), all.addedBy()),
                      new Mentionable(all.statuses(), groups(client))));
    }

    private static Optional<List<Group>> groups(ClusterClient client) {
      return client
          .session()
          .flatMap(any -> client.library().groups().answer())
          .map(Groups::groups);
    }
  }

  /** Reads the beginning of a text file. */
  record Preview(SharedFile file) implements Request<String> {
    @Override
    public Outcome<String> send(ClusterClient client) {
      return FilePreview.read(client, file);
    }
  }

  /** Reads a part of a conversation, without the replies that are only in a thread. */
  record Page(ConversationId conversation, Part part, OptionalLong conversationId)
      implements Request<MessagePage> {
    @Override
    public Outcome<MessagePage> send(ClusterClient client) {
      return client.library().current().readCollapsed(conversation, conversationId, part);
    }
  }

  /** Reads a part of the thread that the message {@code id} belongs to. */
  record Replies(ConversationId conversation, String id, Part part) implements Request<ThreadPage> {
    @Override
    public Outcome<ThreadPage> send(ClusterClient client) {
      return client.library().current().replies(conversation, id, part);
    }
  }

  /** Reads a room that may be archived or renamed. */
  record OneRoom(ConversationId room) implements Request<Room> {
    @Override
    public Outcome<Room> send(ClusterClient client) {
      return client.library().current().room(room);
    }
  }

  /** Reads the message behind a link. */
  record Message(MessageLink link) implements Request<ChatEvent> {
    @Override
    public Outcome<ChatEvent> send(ClusterClient client) {
      return client.library().message(link);
    }
  }

  /** Does the same, but never from a lagging node, which may not know of the reader's removal. */
  record Quoted(MessageLink link) implements Request<ChatEvent> {
    @Override
    public Outcome<ChatEvent> send(ClusterClient client) {
      return client.library().current().message(link);
    }
  }

  /** Makes the link to a message, also offline. */
  record LinkTo(long index) implements Request<MessageLink> {
    @Override
    public Outcome<MessageLink> send(ClusterClient client) {
      return new Outcome.Done<>(MessageLink.of(client, index));
    }
  }

  /** Reads the messages that are saved for later. */
  record Saved() implements Request<List<SavedMessage>> {
    @Override
    public Outcome<List<SavedMessage>> send(ClusterClient client) {
      return client.library().saved();
    }
  }

  /** Reads the first page of a search, or the one at a cursor. */
  record Search(String words, Optional<String> cursor) implements Request<SearchResults> {
    @Override
    public Outcome<SearchResults> send(ClusterClient client) {
      return client.library().search(words, cursor);
    }
  }

  /** Reads the open pages, the reader's first. */
  record OpenPages() implements Request<Open> {
    @Override
    public Outcome<Open> send(ClusterClient client) {
      return new PageLists(client.library().current()::send).open().flatMap(r -> r.as(Open.class));
    }
  }

  /** Reads the reader's newest open pages. */
  record OwnPages() implements Request<Open> {
    @Override
    public Outcome<Open> send(ClusterClient client) {
      return new PageLists(client.library().current()::send).mine().flatMap(r -> r.as(Open.class));
    }
  }

  /** Asks whom a text would reach. */
  record Reach(ConversationId conversation, String text) implements Request<Audience> {
    @Override
    public Outcome<Audience> send(ClusterClient client) {
      return client.library().audience(conversation, text);
    }
  }

  /** Asks who in a direct conversation can't be reached. No message waits for the answer. */
  record Away(ConversationId conversation) implements Request<Audience> {
    @Override
    public Outcome<Audience> send(ClusterClient client) {
      return client.library().audience(conversation, "");
    }
  }

  /** Reads the reader's e-mail address in the background. */
  record OwnEmail() implements Request<EmailCalls.Email> {
    @Override
    public Outcome<EmailCalls.Email> send(ClusterClient client) {
      return client.library().current().send(EmailCalls.read());
    }
  }

  /** Moves the read marker of a conversation or a thread; see {@link Library#markRead}. */
  record Marker(Place place, long index, OptionalLong conversationId) implements Request<Reply> {
    @Override
    public Outcome<Reply> send(ClusterClient client) {
      return client.library().markRead(place.conversation(), conversationId, place.thread(), index);
    }

    /** Returns whether only the name of the conversation may differ. */
    boolean isSameMove(Marker other) {
      return index == other.index
          && conversationId.equals(other.conversationId)
          && place.thread().equals(other.place.thread());
    }
  }
}
