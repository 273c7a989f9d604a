package dchat.client.tui.view;

import dchat.client.tui.model.Mode;
import dchat.client.tui.text.Row;
import dchat.client.tui.text.Tone;
import java.util.ArrayList;
import java.util.List;

/** The page with the beginning of a text file. */
public final class PreviewPage {
  private PreviewPage() {}

  public static List<Row> rows(Mode.Preview page, int width) {
    List<Row> rows = new ArrayList<>(List.of(Row.of(page.file().label(), Tone.HEADING)));
    rows.addAll(Row.wrap(List.of(), page.text().orElse("loading ..."), Tone.NORMAL, width));
    return rows;
  }
}
