package dchat.client.tui.text;

/** Shows the tones of a frame as letters. */
public final class Tones {
  private Tones() {}

  public static String of(Frame frame, int row) {
    var letters = new StringBuilder();
    frame.cells().get(row).forEach(cell -> letters.append(cell.tone().letter()));
    return letters.toString();
  }
}
