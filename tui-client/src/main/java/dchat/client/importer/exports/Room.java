package dchat.client.importer.exports;

import java.util.List;
import java.util.Optional;

/**
 * A room or a direct conversation of another chat.
 *
 * @param id the same in each export
 * @param name a name that rooms can have here; empty for a direct conversation
 * @param title its former name, if that is different; otherwise empty
 * @param team its team or workspace, if it has one
 * @param members the accounts that may see it; empty for a public room
 * @param joined the accounts of those who had joined; empty if the export doesn't say
 * @param participants none for a room
 */
public record Room(
    String id,
    String name,
    String title,
    String team,
    String topic,
    Optional<List<String>> members,
    Optional<List<String>> joined,
    boolean isArchived,
    List<Participant> participants) {

  /**
   * A person in a direct conversation.
   *
   * @param id the same in each export
   * @param account empty if there is none, or if it isn't confirmed
   */
  public record Participant(String id, String name, Optional<String> account) {}

  /** Creates an active room of which the export doesn't say who had joined. */
  public Room(String id, String name, String team, String topic, Optional<List<String>> members) {
    this(id, name, "", team, topic, members, Optional.empty(), false, List.of());
  }

  static Room direct(String id, List<Participant> participants, List<String> accounts) {
    return new Room(
        id, "", "", "", "", Optional.of(accounts), Optional.empty(), false, participants);
  }

  Room with(String formerName, Optional<List<String>> joinedAccounts, boolean archived) {
    return new Room(
        id, name, formerName, team, topic, members, joinedAccounts, archived, participants);
  }

  public boolean isDirect() {
    return !participants.isEmpty();
  }
}
