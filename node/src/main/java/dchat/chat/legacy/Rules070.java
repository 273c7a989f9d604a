package dchat.chat.legacy;

import dchat.chat.RuleSet;

/** The rules of 0.7.0, for format 11, where they differ from today's. */
public class Rules070 extends RuleSet {
  @Override
  public boolean recordsWhoAddsLimited() {
    return false;
  }

  @Override
  public boolean letsMembersRemoveLimited() {
    return false;
  }

  @Override
  public boolean checksInvitationBeforeName() {
    return false;
  }
}
