package dchat.client.tui.view;

import static java.util.stream.Collectors.joining;

import dchat.client.tui.model.Board;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Model;
import dchat.client.tui.text.Canvas;
import dchat.client.tui.text.Row;
import dchat.client.tui.text.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The demo's table of nodes, its latest report and its hint. */
final class BoardRows {
  private static final String COLUMNS = "%-6s %-13s %4s %6s %9s  %s";

  private BoardRows() {}

  /** Returns at most half a screen of rows. The table gives way first, and the hint last. */
  static List<Row> rows(Model model) {
    Board board = model.board();
    if (board.nodes().isEmpty() || model.pane().mode() instanceof Mode.Help) {
      return List.of();
    }
    int width = model.ui().size().columns() - 2;
    int most = model.ui().size().rows() / 2;
    List<Row> hint = Row.wrap(List.of(), board.hint(), Tone.NOTICE, width);
    List<Row> report =
        board.report().isEmpty()
            ? List.of()
            : Row.wrap(List.of(), board.report(), Tone.NORMAL, width);
    List<Row> rows = new ArrayList<>();
    if (model.pane().mode() instanceof Mode.ClusterView) {
      rows.add(Row.of("DEMO", Tone.BAR));
    } else if (1 + board.nodes().size() + report.size() + hint.size() <= most) {
      String heading = COLUMNS.formatted("NODE", "ROLE", "TERM", "LAST", "COMMITTED", "");
      rows.add(Row.of(heading + "see also /cluster and /demo", Tone.BAR));
      board.nodes().forEach(node -> rows.add(row(model, node)));
    } else {
      rows.add(Row.of("DEMO  /cluster shows the nodes", Tone.BAR));
    }
    int space = Math.max(0, most - rows.size() - hint.size());
    rows.addAll(report.subList(0, Math.min(report.size(), space)));
    if (report.size() > space) {
      rows.set(0, Row.of("DEMO  enlarge the window to see all", Tone.BAR));
    }
    rows.addAll(hint);
    return rows.subList(0, Math.min(rows.size(), most));
  }

  private static Row row(Model model, Board.Node node) {
    boolean isOutdated = model.board().isOutdated(node);
    boolean isHome =
        model.link().isConnected() && model.link().node().filter(node.id()::equals).isPresent();
    String notes =
        Stream.of(
                node.isCutOff() ? "cut off" : "",
                isOutdated ? "outdated" : "",
                isHome ? "you are here" : "")
            .filter(note -> !note.isEmpty())
            .collect(joining(", "));
    String text =
        node.log()
            .map(
                log ->
                    COLUMNS.formatted(
                        node.id(), node.role(), log.term(), log.last(), log.committed(), notes))
            .orElseGet(() -> COLUMNS.formatted(node.id(), node.role(), "-", "-", "-", notes));
    if (node.isCutOff() || isOutdated) {
      return Row.of(text, Tone.WARNING);
    }
    Tone tone = node.log().isPresent() ? Tone.NORMAL : Tone.QUIET;
    return Row.of(text, node.role().equals("leader") ? Tone.GOOD : tone);
  }

  static void draw(Canvas canvas, Model model, Layout layout) {
    List<Row> rows = rows(model);
    for (int i = 0; i < rows.size(); i++) {
      int row = layout.statusRow() - rows.size() + i;
      canvas.fill(row, 0, layout.columns(), i == 0 ? Tone.BAR : Tone.NORMAL);
      rows.get(i).draw(canvas, row, 1, layout.columns());
    }
  }
}
