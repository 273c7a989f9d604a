package dchat.client.tui.view;

import dchat.client.api.accounts.TwoFactor.Setup;
import dchat.client.text.TwoFactorText;
import dchat.client.tui.input.Form;
import dchat.client.tui.model.Mode;
import dchat.client.tui.text.Canvas;
import dchat.client.tui.text.Row;
import dchat.client.tui.text.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The pages with a new secret and with recovery codes. They cover the title and the status line,
 * because a QR code needs 23 of the usual 24 rows. Unlike notices, they leave nothing behind.
 */
final class TwoFactorPage {
  /** The standard asks for four modules, but scanners manage with fewer. */
  private static final List<Integer> QUIET_ZONES = List.of(4, 3, 2);

  private static final int MIN_TEXT_COLUMNS = 22;

  private TwoFactorPage() {}

  static boolean isShown(Mode mode) {
    return mode instanceof Mode.Asking(Form form, var _)
        && (form instanceof Form.SaveCodes
            || form instanceof Form.Code code && code.challenge().setup().isPresent());
  }

  /** Draws the page of a mode that has one. */
  static void draw(Canvas canvas, Mode mode, Layout layout) {
    if (mode instanceof Mode.Asking(Form.SaveCodes page, var _)) {
      drawRows(canvas, codes(page, layout.columns() - 2), layout, layout.columns());
    } else if (mode instanceof Mode.Asking(Form.Code form, var _)) {
      drawSetup(canvas, form.challenge().setup().orElseThrow(), form.problem(), layout);
    }
  }

  private static void drawSetup(Canvas canvas, Setup setup, String problem, Layout layout) {
    Optional<List<String>> qr =
        QUIET_ZONES.stream()
            .filter(any -> !setup.qr().isEmpty())
            .map(zone -> TwoFactorText.qr(setup, zone))
            .filter(lines -> lines.size() <= layout.inputRow())
            .filter(lines -> lines.getFirst().length() + MIN_TEXT_COLUMNS <= layout.columns())
            .findFirst();
    int end = layout.columns() - qr.map(lines -> lines.getFirst().length()).orElse(0);
    int width = end - 3;
    List<Row> rows = new ArrayList<>(wrap("Set up an authenticator app", Tone.HEADING, width));
    rows.addAll(
        wrap(
            qr.isPresent()
                ? "Scan the QR code with the app, or enter this key:"
                : "Enter this key in the app:",
            Tone.NORMAL,
            width));
    rows.addAll(wrap(TwoFactorText.key(setup), Tone.CODE, width));
    rows.addAll(problem.isEmpty() ? List.of() : wrap(problem, Tone.ERROR, width));
    rows.addAll(wrap("Then type the code that the app shows. Esc cancels.", Tone.NORMAL, width));
    if (qr.isEmpty() && !setup.qr().isEmpty()) {
      rows.addAll(wrap("A window of 80x24 also shows a QR code.", Tone.QUIET, width));
    }
    drawRows(canvas, rows, layout, end);
    List<String> lines = qr.orElse(List.of());
    for (int row = 0; row < lines.size(); row++) {
      canvas.put(row, end, lines.get(row), Tone.QR);
    }
  }

  private static List<Row> codes(Form.SaveCodes page, int width) {
    List<Row> rows = new ArrayList<>(wrap(TwoFactorText.SAVE_CODES, Tone.HEADING, width));
    rows.addAll(
        wrap(String.join(" ", page.codes().recoveryCodes()), Tone.CODE, Math.min(width, 40)));
    if (page.isCopied()) {
      rows.addAll(
          wrap(
              "Sent to the clipboard. Paste them before you close this page: some terminals don't"
                  + " allow copying.",
              Tone.NOTICE,
              width));
    }
    return rows;
  }

  /** Returns a paragraph and an empty row. */
  private static List<Row> wrap(String text, Tone tone, int width) {
    return Stream.concat(
            Row.wrap(List.of(), text, tone, width).stream(), Stream.of(new Row(List.of())))
        .toList();
  }

  /** Leaves out the empty rows on a low screen. */
  private static void drawRows(Canvas canvas, List<Row> all, Layout layout, int end) {
    List<Row> rows =
        all.size() <= layout.inputRow()
            ? all
            : all.stream().filter(row -> row.width() > 0).toList();
    // The end matters most, because the text before it only explains.
    int hidden = Math.max(0, rows.size() - layout.inputRow());
    for (int row = hidden; row < rows.size(); row++) {
      rows.get(row).draw(canvas, row - hidden, 1, end);
    }
  }
}
