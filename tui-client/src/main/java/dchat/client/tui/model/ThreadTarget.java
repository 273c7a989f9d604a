package dchat.client.tui.model;

import dchat.client.api.ConversationId;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.threads.UnreadThread;
import java.util.OptionalLong;

/**
 * A thread to open.
 *
 * @param root the log index of its root, if that is known
 * @param reply the log index of the reply to go to
 */
public record ThreadTarget(Place place, OptionalLong root, OptionalLong reply) {
  /** Returns the thread that a message starts, or the one that it is a reply in. */
  public static ThreadTarget of(ConversationId conversation, Line message) {
    OptionalLong index = OptionalLong.of(message.index());
    return message
        .root()
        .map(
            root ->
                new ThreadTarget(
                    Place.of(conversation, root.id()), OptionalLong.of(root.index()), index))
        .orElseGet(
            () ->
                new ThreadTarget(
                    Place.of(conversation, message.id()), index, OptionalLong.empty()));
  }

  /** Returns the thread that a message starts, or the one that it is a reply in. */
  public static ThreadTarget of(ChatEvent message) {
    return of(message.conversation(), Line.of(message));
  }

  /** Returns a thread with unread replies. */
  public static ThreadTarget of(UnreadThread thread) {
    return new ThreadTarget(
        Place.of(thread.conversation(), thread.id()),
        OptionalLong.of(thread.root()),
        OptionalLong.empty());
  }

  /** Returns a thread of which only the id is known. */
  public static ThreadTarget of(Place place) {
    return new ThreadTarget(place, OptionalLong.empty(), OptionalLong.empty());
  }

  /** Returns the same target in a conversation that has got another name. */
  public ThreadTarget in(ConversationId renamed) {
    return new ThreadTarget(place.in(renamed), root, reply);
  }

  /** Returns the same thread, to be opened at its first unread reply or at its end. */
  public ThreadTarget withoutReply() {
    return new ThreadTarget(place, root, OptionalLong.empty());
  }
}
