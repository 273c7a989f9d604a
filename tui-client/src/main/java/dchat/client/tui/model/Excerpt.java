package dchat.client.tui.model;

import dchat.client.api.ConversationId;
import dchat.client.api.messages.ChatEvent;
import dchat.client.unicode.Sanitizer;
import java.time.Instant;
import java.util.Optional;

/** Identifies a message that is shown outside of its conversation. */
public record Excerpt(ConversationId conversation, String id, long index) {
  public static Excerpt of(ChatEvent message) {
    return new Excerpt(message.conversation(), message.id(), message.index());
  }

  public static Excerpt of(ConversationId conversation, Line line) {
    return new Excerpt(conversation, line.id(), line.index());
  }

  /** Returns the message that an entry of a list shows. */
  public static Optional<Excerpt> in(Entry entry) {
    return switch (entry) {
      case Entry.Found found -> Optional.of(of(found.message()));
      case Entry.Saved saved -> Optional.of(of(saved.message()));
      case Entry.Called called -> Optional.of(of(called.item().message()));
      case Entry.Followed one ->
          one.root().map(root -> of(one.target().place().conversation(), root));
      case Entry.Chatting _, Entry.Listed _ -> Optional.empty();
    };
  }

  /** Returns the message that a notice quotes. */
  public static Optional<Excerpt> in(Line notice) {
    String[] parts = notice.id().split("\n");
    return parts.length == 3
        ? Optional.of(
            new Excerpt(ConversationId.parse(parts[0]), parts[1], Long.parseLong(parts[2])))
        : Optional.empty();
  }

  /** Creates a notice whose id names this message. */
  Line note(Line.Kind kind, Instant at, String text) {
    String name = conversation.key() + "\n" + id + "\n" + index;
    return new Line(Line.LOCAL, at, kind, "", Sanitizer.text(text), name);
  }
}
