package dchat.client.tui.model;

import dchat.client.api.ConversationId;
import dchat.client.api.rooms.Unread;
import java.util.Map;
import java.util.Optional;

/**
 * Follows the direct conversations with a person who was erased. No event names them: the counts
 * list them under a reserved name, or no longer at all.
 */
public final class DirectChanges {
  private DirectChanges() {}

  /** Renames and removes the conversations that the counts no longer have under their names. */
  public static Model follow(Model before, Unread counts) {
    Model model = before;
    for (Conversation known : before.chat().conversations().all()) {
      if (known.id().isDirect() && !counts.entries().containsKey(known.id())) {
        model = follow(model, known, presentName(known, counts));
      }
    }
    return model;
  }

  private static Model follow(Model model, Conversation known, Optional<ConversationId> name) {
    Chat chat = model.chat();
    if (name.isPresent() && !chat.has(name.get())) {
      // Nodes have refused the requests for its messages that used the former name.
      return Renames.follow(model, known.id(), name.get())
          .change(name.get(), Conversation::reloaded);
    }
    boolean wasListed = known.main().reading().cursor() >= 0;
    return wasListed && !chat.isNeeded(known) ? model.chat(chat.removing(known.id())) : model;
  }

  private static Optional<ConversationId> presentName(Conversation known, Unread counts) {
    return counts.entries().entrySet().stream()
        .filter(entry -> entry.getKey().isDirect() && known.permanentId().isPresent())
        .filter(entry -> entry.getValue().conversationId().equals(known.permanentId()))
        .map(Map.Entry::getKey)
        .findAny();
  }
}
