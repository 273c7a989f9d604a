package dchat.chat.legacy;

/** The rules of 0.8.0, for format 12, where they differ from those of 0.9.0. */
public class Rules080 extends Rules090 {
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
