package dchat.client.api.rooms;

import dchat.client.api.ConversationId;
import java.time.Instant;
import java.util.List;

/**
 * An existing room.
 *
 * @param topic may be empty
 * @param formerNames the earlier names that still lead to it
 */
public record Room(
    String name, Instant createdAt, String topic, List<String> formerNames, boolean archived) {
  /** The room that always exists. */
  public static final String GENERAL = "general";

  public Room {
    formerNames = List.copyOf(formerNames);
  }

  public Room(String name, Instant createdAt) {
    this(name, createdAt, "", List.of(), false);
  }

  public ConversationId id() {
    return ConversationId.room(name);
  }
}
