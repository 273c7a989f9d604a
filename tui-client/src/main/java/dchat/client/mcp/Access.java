package dchat.client.mcp;

import static dchat.client.mcp.ToolException.require;
import static dchat.client.mcp.ToolException.unwrap;

import dchat.client.api.ClusterClient;
import dchat.client.api.cluster.RememberedNodes;
import dchat.client.api.common.Session;
import dchat.client.api.rooms.Room;
import dchat.client.local.StateFolder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Keeps the server on one account and, with {@code --rooms}, on the same rooms. */
final class Access {
  private final ClusterClient client;
  private final Function<Optional<String>, Optional<Session>> sessions;
  private final Optional<String> name;
  private final List<String> roomNames;
  private List<Long> roomIds = List.of();
  private boolean knowsNodes;

  Access(
      ClusterClient client,
      Optional<String> name,
      Function<Optional<String>, Optional<Session>> sessions,
      Optional<String> rooms) {
    this.client = client;
    this.name = name;
    this.sessions = sessions;
    this.roomNames = rooms.map(names -> List.of(names.split(" *, *", -1))).orElse(List.of());
  }

  synchronized View open() {
    return view(allowedRooms());
  }

  private View view(List<Room> rooms) {
    return new View(client, rooms, !roomNames.isEmpty(), unwrap(client.library().profiles()));
  }

  /** Reads the session for each call, so that signing in again needs no restart. */
  synchronized List<Room> allowedRooms() {
    Optional<Session> session = sessions.apply(client.session().map(Session::name).or(() -> name));
    String folder = StateFolder.of(System.getenv()) + " (set by XDG_STATE_HOME). ";
    require(session.isPresent(), "Not signed in: no session in " + folder + ToolException.SIGN_IN);
    client.use(session);
    RememberedNodes.fallBack(client);
    knowsNodes = knowsNodes || client.survey(Duration.ofSeconds(2)).best().isPresent();
    List<Room> rooms = new ArrayList<>(unwrap(client.library().rooms(false)));
    rooms.addAll(unwrap(client.library().rooms(true)));
    if (roomIds.size() < roomNames.size()) {
      // Keep ids, because another room can take over a name.
      roomIds = roomNames.stream().map(view(rooms)::roomId).toList();
    }
    boolean restricted = !roomNames.isEmpty();
    rooms.removeIf(room -> restricted && !roomIds.contains(room.conversationId().orElse(-1)));
    return rooms;
  }
}
