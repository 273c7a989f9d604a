package dchat.client.tui.model;

import dchat.client.api.ConversationId;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.Command;
import dchat.client.api.threads.ThreadRef;
import dchat.client.api.threads.ThreadRoot;
import java.util.Optional;

/**
 * What a pane shows, and where its input goes: a conversation, or a thread in it.
 *
 * @param thread the id of the thread's root
 */
public record Place(ConversationId conversation, Optional<String> thread) {
  /** Returns the conversation itself. */
  public static Place of(ConversationId conversation) {
    return new Place(conversation, Optional.empty());
  }

  /** Returns a thread. */
  public static Place of(ConversationId conversation, String root) {
    return new Place(conversation, Optional.of(root));
  }

  /** Returns the thread of a reply, and otherwise the event's conversation. */
  public static Place of(ChatEvent event) {
    return new Place(event.conversation(), event.root().map(ThreadRoot::id));
  }

  /** Returns where a message was typed, and the conversation of any other command. */
  public static Place of(Command command) {
    return new Place(
        command.conversation(),
        command instanceof Command.Say say ? say.thread().map(ThreadRef::id) : Optional.empty());
  }

  /** Parses a {@link #key}. */
  public static Place parse(String key) {
    String[] parts = key.split("/", 2);
    ConversationId conversation = ConversationId.parse(parts[0]);
    return parts.length == 1 ? of(conversation) : of(conversation, parts[1]);
  }

  /** Returns the form in stored files: {@code ops} or {@code ops/ROOT_ID}. */
  public String key() {
    return conversation.key() + thread.map(root -> "/" + root).orElse("");
  }

  public boolean isThread() {
    return thread.isPresent();
  }

  /** Returns whether a new message appears here. A reply may appear in two places. */
  public boolean shows(ChatEvent event) {
    return isThread()
        ? equals(of(event))
        : conversation.equals(event.conversation()) && !event.isOnlyInThread();
  }

  /** Returns the same place in a conversation that has got another name. */
  public Place in(ConversationId renamed) {
    return new Place(renamed, thread);
  }
}
