package dchat.client.importer.exports;

import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The direct and group conversations of an export. The same people have only one here. */
final class Directs {
  /** A direct conversation has no more here. */
  private static final int MAX_PARTICIPANTS = 9;

  private final String chat;
  private final People people;
  private final Spool spool;
  private final Map<List<String>, Direct> byMembers = new HashMap<>();

  Directs(String chat, People people, Spool spool) {
    this.chat = chat;
    this.people = people;
    this.spool = spool;
  }

  /** The conversation of some people. */
  final class Direct {
    private final List<String> members;
    private final Spool.Contents contents;

    private Direct(List<String> members) {
      this.members = members;
      String id = Ids.of(chat, "@", String.join(",", members));
      List<String> accounts = people.readers(members);
      List<Room.Participant> participants = members.stream().map(people::participant).toList();
      contents =
          spool.add(
              members.size() > MAX_PARTICIPANTS
                  ? privateRoom(id, participants, accounts)
                  : Room.direct(id, participants, accounts));
    }

    String id() {
      return contents.room().id();
    }

    /**
     * Adds a message. Only participants can write in a direct conversation here, so the text of an
     * app or of a former member names its author and belongs to a participant.
     *
     * @param user the id of the user who has sent it or has made an app send it; may be empty
     */
    void add(Message message, String user) throws IOException {
      if (!contents.room().isDirect()
          || members.stream().map(people::inPrivate).anyMatch(message.author()::equals)) {
        contents.add(message);
        return;
      }
      String carrier =
          members.contains(user)
              ? user
              : members.stream().filter(people::isBot).findFirst().orElse(members.getFirst());
      contents.add(message.quotedBy(people.inPrivate(carrier)));
    }
  }

  /** Returns the conversation of these users, or empty if the export doesn't name any. */
  Optional<Direct> of(Collection<String> members) {
    List<String> sorted = members.stream().filter(id -> !id.isBlank()).distinct().sorted().toList();
    return sorted.isEmpty()
        ? Optional.empty()
        : Optional.of(byMembers.computeIfAbsent(sorted, Direct::new));
  }

  /** Anybody can find out that a room's name is taken, so only the topic names the people. */
  private static Room privateRoom(
      String id, List<Room.Participant> participants, List<String> accounts) {
    String names =
        participants.stream().map(Room.Participant::name).collect(Collectors.joining(", "));
    return new Room(
        id,
        "group-" + HexFormat.of().formatHex(Ids.sha256(id), 0, 3),
        "",
        Topics.of("", names),
        Optional.of(accounts));
  }
}
