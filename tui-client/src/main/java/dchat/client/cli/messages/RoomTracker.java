package dchat.client.cli.messages;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.client.api.ClusterClient;
import dchat.client.api.ConversationId;
import dchat.client.api.common.Outcome;
import dchat.client.api.events.PastEvents;
import dchat.client.api.events.PastEvents.Wanted;
import dchat.client.api.events.Records;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.Part;
import dchat.client.api.rooms.Room;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Selects the events of one room. Each event has the name that the room had at that time, and
 * another room may have had or taken that name.
 */
final class RoomTracker {
  private static final String RENAMED_FROM = "renamedFrom";

  private final ClusterClient client;
  private String name;

  /** Up to this index, the name belonged to another room. */
  private long freedAt;

  /**
   * @param name the room's present name, or a former one
   */
  RoomTracker(ClusterClient client, String name) {
    this.client = client;
    this.name = name;
  }

  /** Returns the room by its name at the last event. */
  ConversationId id() {
    return ConversationId.room(name);
  }

  /** Returns whether the next event belongs to the room, and follows a rename. */
  boolean accept(JsonNode event) {
    String room = event.path("room").asText();
    if (event.path("index").asLong() <= freedAt) {
      return false;
    }
    if (name.equals(event.path(RENAMED_FROM).textValue())) {
      name = room;
    }
    return name.equals(room);
  }

  /** Prepares for a snapshot and the events after it. */
  void startAtPresent() {
    name = lookUp(name).orElse(name);
    freedAt = 0;
  }

  /**
   * Prepares for the events after an index: finds the name that the room had then.
   *
   * @param part present if only a part of the room will be read
   * @return the events to request
   */
  Outcome<Wanted> startAfter(long index, Optional<Wanted> part)
      throws IOException, InterruptedException {
    Optional<String> present = lookUp(name);
    name = present.orElse(name);
    Wanted wanted = part.orElse(new Wanted.In(id()));
    var renames = new Renames(present.flatMap(any -> firstMessageAfter(index)));
    Outcome<Long> outcome =
        new PastEvents(client.downloads(), OptionalLong.of(index), wanted, renames)
            .readUntil(() -> renames.isComplete);
    if (present.isEmpty()) {
      // The room may appear later. If the name no longer leads to its room, a node can't select it.
      boolean wasInUse =
          renames.newestFirst.stream()
              .anyMatch(rename -> name.equals(rename.path(RENAMED_FROM).asText()));
      return outcome.map(any -> wasInUse ? new Wanted.All() : wanted);
    }
    if (!lookUp(name).orElse(name).equals(name)) {
      // Renamed meanwhile, which would look like another room giving up the name.
      return startAfter(index, part);
    }
    undo(renames.newestFirst);
    return outcome.map(any -> wanted);
  }

  private void undo(Deque<JsonNode> renames) {
    for (JsonNode rename : renames) {
      String former = rename.path(RENAMED_FROM).asText();
      if (name.equals(rename.path("room").asText())) {
        name = former;
      } else if (name.equals(former)) {
        freedAt = rename.path("index").asLong();
        return;
      }
    }
  }

  private Optional<String> lookUp(String room) {
    return client.library().room(ConversationId.room(room)).answer().map(Room::name);
  }

  private Optional<Long> firstMessageAfter(long index) {
    return client
        .library()
        .read(id(), new Part.After(index))
        .answer()
        .flatMap(page -> page.lines().stream().findFirst())
        .map(ChatEvent::index);
  }

  /**
   * Collects the renames of all rooms. Stops at the room's first message if that has the present
   * name, so that the history of a room that was never renamed isn't read twice.
   */
  private final class Renames implements Records {
    private final Optional<Long> firstMessage;
    private final Deque<JsonNode> newestFirst = new ArrayDeque<>();
    private boolean isComplete;

    Renames(Optional<Long> firstMessage) {
      this.firstMessage = firstMessage;
    }

    @Override
    public void past(List<JsonNode> lines) {}

    @Override
    public void happened(JsonNode event) {
      isComplete |=
          firstMessage.equals(Optional.of(event.path("index").asLong()))
              && name.equals(event.path("room").asText());
      if (!isComplete && event.has(RENAMED_FROM)) {
        newestFirst.push(event);
      }
    }
  }
}
