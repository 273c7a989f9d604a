package dchat.chat.legacy;

/** The rules of 0.6.0, for format 10, where they differ from those of 0.7.0. */
public class Rules060 extends Rules070 {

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
