package dchat.chat.legacy;

/** The rules of 0.9.0 to 0.11.0, for formats 13 and 14, where they differ from today's. */
public class Rules090 extends Rules0120 {
  @Override
  public boolean remembersAdmittedGroups() {
    return false;
  }

  @Override
  public boolean ringsInDoubt() {
    return false;
  }

  @Override
  public boolean keepsLimitedFromPrograms() {
    return false;
  }

  @Override
  public boolean auditsInFull() {
    return false;
  }

  @Override
  public boolean marksWebhookMessages() {
    return false;
  }

  @Override
  public boolean ignoresPlaceholdersForOwner() {
    return false;
  }

  @Override
  public boolean reportsEachFailedCall() {
    return false;
  }
}
