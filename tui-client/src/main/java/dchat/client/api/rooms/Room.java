package dchat.client.api.rooms;

import dchat.client.api.ConversationId;
import java.time.Instant;

/**
 * An existing room.
 *
 * @param topic may be empty
 */
public record Room(String name, Instant createdAt, String topic) {
  /** The room that always exists. */
  public static final String GENERAL = "general";

  public Room(String name, Instant createdAt) {
    this(name, createdAt, "");
  }

  public ConversationId id() {
    return ConversationId.room(name);
  }
}
