package dchat.chat.moderation;

import dchat.chat.Moment;
import dchat.chat.account.Account;
import dchat.chat.conversation.Room;
import dchat.chat.event.PersonalEvent;
import dchat.storage.Statements;
import java.sql.SQLException;
import java.util.Optional;

/**
 * Records who did what to whom. It is part of the replicated state and never contains the texts of
 * messages.
 */
public record AuditLog(Statements sql) {

  /**
   * An action to record.
   *
   * @param action for example {@code ban} or {@code set-role}; part of the API
   * @param subject the account concerned; 0 for none
   * @param target what the action concerns, for people to read
   * @param room the private room, if the action took place in one
   */
  public record Act(
      String action, long subject, String target, String reason, Optional<Room> room) {
    public static Act of(String action, String target) {
      return new Act(action, 0, target, "", Optional.empty());
    }

    public static Act on(Account account, String action, String reason) {
      return new Act(action, account.id(), account.name(), reason, Optional.empty());
    }

    /** Appends words to the reason. */
    public Act noting(String words) {
      String both = reason.isEmpty() || words.isEmpty() ? reason + words : reason + " " + words;
      return new Act(action, subject, target, both, room);
    }

    /** Records an action in a room. If the room is private, only its members see the entry. */
    public Act in(Room where) {
      return new Act(action, subject, target, reason, Optional.of(where).filter(Room::isPrivate));
    }
  }

  /**
   * Who did something.
   *
   * @param account 0 for a guest or an administrator
   */
  public record Author(long account, String name, String address) {}

  /** Adds an entry, and returns the event about it. */
  public PersonalEvent.Audited record(Author author, Act act, Moment now) throws SQLException {
    sql.update(
        "INSERT INTO chat_audit"
            + " (log_index, at, account, actor, action, subject, target, reason, address, room)"
            + " VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
        now.index(),
        now.atMillis(),
        author.account(),
        author.name(),
        act.action(),
        act.subject(),
        act.target(),
        act.reason(),
        author.address(),
        act.room().map(Room::createdIndex).orElse(null));
    return new PersonalEvent.Audited(
        now.index(),
        author.name(),
        act.action(),
        // The log of a node must not reveal private rooms.
        act.room().isPresent() ? "in a private room" : act.target(),
        act.room().isPresent() ? "" : act.reason(),
        author.address());
  }
}
