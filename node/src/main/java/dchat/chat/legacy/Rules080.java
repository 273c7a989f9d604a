package dchat.chat.legacy;

import dchat.chat.RuleSet;

/** The rules of 0.8.0, for format 12, where they differ from today's. */
public class Rules080 extends RuleSet {
  @Override
  public boolean refusesInvitationsWithoutRooms() {
    return false;
  }

  @Override
  public boolean revealsOnlyToLimitedMembers() {
    return false;
  }

  @Override
  public boolean erasesEveryInviter() {
    return false;
  }
}
