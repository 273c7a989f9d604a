package dchat.client.tui.view;

import dchat.client.text.PlainFormat;
import dchat.client.text.PlainFormat.StatusLine;
import dchat.client.tui.model.Model;
import dchat.client.tui.text.Row;
import dchat.client.tui.text.Tone;
import java.util.ArrayList;
import java.util.List;

/** A page that shows the members of the cluster. */
public final class ClusterPage {
  private ClusterPage() {}

  public static List<Row> rows(Model model) {
    List<Row> rows = new ArrayList<>();
    rows.add(Row.of("CLUSTER", Tone.HEADING));
    List<StatusLine> lines =
        model
            .link()
            .survey()
            .map(PlainFormat::statusLines)
            .orElse(List.of(new StatusLine("waiting for a node to answer", false)));
    lines.forEach(line -> rows.add(Row.of(line.text(), line.isAlarm() ? Tone.ERROR : Tone.NORMAL)));
    return rows;
  }
}
