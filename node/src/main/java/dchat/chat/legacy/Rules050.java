package dchat.chat.legacy;

import dchat.chat.CommandBatch;
import dchat.chat.account.Account;
import dchat.chat.conversation.RoomMemberRules;
import java.util.Set;

/** The rules of 0.5.0, for format 9, where they differ from today's. */
public class Rules050 extends Rules060 {

  /** A private room can pass to any bot, and to a person whom the provider refuses. */
  @Override
  protected RoomMemberRules roomMembers(CommandBatch batch) {
    return new RoomMemberRules(batch) {
      @Override
      protected Set<Long> stoppedBots() {
        return Set.of();
      }

      @Override
      protected boolean isPreferredOwner(Account member) {
        return true;
      }
    };
  }

  @Override
  public boolean tracksPromotedBots() {
    return false;
  }

  @Override
  protected boolean stopsLockedOutHooks() {
    return false;
  }
}
