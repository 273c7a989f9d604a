package dchat.chat.legacy;

/** The rules of 0.7.0, for format 11, where they differ from those of 0.8.0. */
public class Rules070 extends Rules080 {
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
