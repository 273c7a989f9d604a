package dchat.chat.legacy;

import dchat.chat.RuleSet;

/** The rules of 0.6.0, for format 10, where they differ from today's. */
public class Rules060 extends RuleSet {

  @Override
  public boolean backdatesImportedFiles() {
    return false;
  }

  @Override
  public boolean erasesInBulk() {
    return false;
  }

  @Override
  public boolean importsRoomsByPolicy() {
    return false;
  }
}
