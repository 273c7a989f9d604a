package dchat.http.api;

import dchat.chat.command.Origin;
import dchat.chat.command.Role;
import dchat.chat.conversation.Room;
import dchat.chat.moderation.Moderation;
import dchat.service.Caller;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A signed-in user or an administrator. The state machine decides what they may change; this class
 * decides only who may read what moderators can read.
 *
 * @param member empty for an administrator with the admin token
 * @param address the client's
 */
public record Authority(Optional<Caller> member, String address) {

  /** Returns the origin to record in a command. */
  public Origin origin() {
    return member
        .map(caller -> Origin.member(caller.session(), address))
        .orElseGet(() -> Origin.administrator(address));
  }

  /** Returns the account, or 0 for an administrator. */
  public long id() {
    return member.map(Caller::id).orElse(0L);
  }

  /** Returns the account, or empty for an administrator. */
  public OptionalLong account() {
    return Caller.idOf(member);
  }

  public Role role(Moderation moderation) {
    return member.map(caller -> moderation.role(caller.id())).orElse(Role.OWNER);
  }

  /** Returns whether this is a moderator or the owner of the room, and may see the room. */
  public boolean moderates(Room room, Moderation moderation) {
    OptionalLong account = account();
    boolean owns =
        account.isPresent()
            && room.owner().filter(owner -> owner.account().equals(account)).isPresent();
    return room.isVisibleTo(account)
        && !moderation.isLimited(id())
        && (owns || role(moderation).includes(Role.MODERATOR));
  }
}
