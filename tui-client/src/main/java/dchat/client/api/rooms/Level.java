package dchat.client.api.rooms;

import dchat.client.api.ConversationId;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Which messages of a conversation notify the reader, on every device. */
public enum Level {
  /** Every message. */
  ALL,
  /** Messages that have a cause. */
  MENTIONS,
  /** Only a name, a group or a reply, and the conversation is never bold. */
  MUTED,
  /** None. Otherwise the same as {@link #MUTED}. */
  NOTHING;

  /** Returns the level of a conversation for which the reader has chosen none. */
  public static Level usual(ConversationId conversation) {
    return conversation.isDirect() ? ALL : MENTIONS;
  }

  /** Returns the level with this name in the API. */
  public static Optional<Level> named(String name) {
    return Stream.of(values()).filter(level -> level.wireName().equalsIgnoreCase(name)).findFirst();
  }

  public String wireName() {
    return name().toLowerCase(Locale.ROOT);
  }

  public boolean isMuted() {
    return this == MUTED || this == NOTHING;
  }
}
