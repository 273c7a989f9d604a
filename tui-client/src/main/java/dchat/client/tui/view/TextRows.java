package dchat.client.tui.view;

import dchat.client.text.KnownNames;
import dchat.client.text.Links;
import dchat.client.tui.text.Look;
import dchat.client.tui.text.Paragraph;
import dchat.client.tui.text.Piece;
import dchat.client.tui.text.Row;
import dchat.client.tui.text.Tone;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Lays out the text of a message.
 *
 * @param tone of its words
 * @param whole whether the reader wants to see everything, also the complete URLs of links
 * @param found the words that a search has found in it
 * @param indent of the rows, unless a single one fits beside a wider heading
 */
record TextRows(
    KnownNames known, Tone tone, boolean whole, List<String> found, int indent, int width) {
  /** Code is indented, because its colour may not be visible. */
  private static final Row.Span INDENT = new Row.Span("  ", Tone.NORMAL);

  private static final Row.Span CONTINUED = new Row.Span("↳ ", Tone.QUIET);
  private static final Row.Span QUOTE = new Row.Span("> ", Tone.QUIET);
  private static final Row.Span BETWEEN_CELLS = new Row.Span(" | ", Tone.QUIET);

  /** Lays out a text so that all its rows begin in the same column. */
  List<Fold.Part> of(List<Row.Span> head, String text) {
    List<Paragraph> paragraphs = Paragraph.in(text, known);
    List<Fold.Part> parts = new ArrayList<>();
    List<Row.Span> next = head;
    if (new Row(head).width() > indent && !fitsBeside(head, paragraphs)) {
      parts.add(new Fold.Part(Paragraph.Kind.PLAIN, List.of(new Row(head))));
      next = Row.indent(indent);
    }
    for (Paragraph paragraph : paragraphs) {
      parts.add(part(next, paragraph));
      next = Row.indent(indent);
    }
    return parts;
  }

  private Fold.Part part(List<Row.Span> head, Paragraph paragraph) {
    List<Row> rows = of(head, paragraph);
    return switch (paragraph.kind()) {
      case PLAIN, ITEM, QUOTE -> new Fold.Part(paragraph.kind(), rows);
      case BLOCK, OUTPUT, TABLE ->
          new Fold.Part(paragraph.kind(), rows, lastLine(head, paragraph, rows));
    };
  }

  /** Returns the row in which a block's last line begins. */
  private int lastLine(List<Row.Span> head, Paragraph paragraph, List<Row> rows) {
    int last = rows.size() - 1;
    if (paragraph.kind() == Paragraph.Kind.OUTPUT && !paragraph.language().equals("diff")) {
      last -= Row.wrap(head, spans(paragraph.lines().getLast(), Tone.CODE), width).size() - 1;
    }
    while (rows.get(last).spans().contains(CONTINUED)) {
      last--;
    }
    return last;
  }

  private boolean fitsBeside(List<Row.Span> head, List<Paragraph> paragraphs) {
    return paragraphs.size() == 1 && of(head, paragraphs.getFirst()).size() == 1;
  }

  private List<Row> of(List<Row.Span> head, Paragraph line) {
    return switch (line.kind()) {
      case PLAIN -> Row.wrap(head, indent, spans(line.pieces(), tone), width);
      case ITEM -> {
        String sign = "  ".repeat(line.depth()) + line.sign().strip() + " ";
        yield Row.wrap(with(head, new Row.Span(sign, tone)), spans(line.pieces(), tone), width);
      }
      case QUOTE -> quoted(head, spans(line.pieces(), Tone.QUIET));
      case BLOCK -> code(head, line);
      case OUTPUT -> line.language().equals("diff") ? code(head, line) : output(head, line);
      case TABLE -> {
        List<Row> aligned = table(head, line);
        yield aligned.stream().allMatch(row -> row.width() <= width) ? aligned : output(head, line);
      }
    };
  }

  /** Marks wrapped rows, which could be mistaken for new commands or for removed lines. */
  private List<Row> code(List<Row.Span> head, Paragraph block) {
    boolean isDiff = block.language().matches("diff|patch");
    List<Row> rows = new ArrayList<>();
    for (String line : block.code().split("\n", -1)) {
      int first = rows.size();
      Tone colour = isDiff ? diffTone(line) : Tone.CODE;
      List<Row.Span> words = MarkedText.marked(Row.linked(line, colour), found);
      for (Row row : Row.wrap(List.of(INDENT), words, width - new Row(head).width())) {
        var spans =
            with(rows.isEmpty() ? head : below(head), rows.size() == first ? INDENT : CONTINUED);
        spans.addAll(row.spans().subList(1, row.spans().size()));
        rows.add(new Row(spans));
      }
    }
    return rows;
  }

  private static Tone diffTone(String line) {
    return switch (line.isEmpty() ? ' ' : line.charAt(0)) {
      case '+' -> Tone.GOOD;
      case '-' -> Tone.ERROR;
      case '@' -> Tone.NOTICE;
      default -> Tone.NORMAL;
    };
  }

  /** Begins each row with the sign of a quote. */
  private List<Row> quoted(List<Row.Span> head, List<Row.Span> words) {
    List<Row> rows = new ArrayList<>();
    for (Row row : Row.wrap(List.of(QUOTE), words, width - new Row(head).width())) {
      List<Row.Span> spans = with(rows.isEmpty() ? head : below(head), QUOTE);
      spans.addAll(row.spans().subList(1, row.spans().size()));
      rows.add(new Row(spans));
    }
    return rows;
  }

  /** Pasted output isn't indented, because its lines are long. */
  private List<Row> output(List<Row.Span> head, Paragraph output) {
    List<Row> rows = new ArrayList<>();
    for (List<Piece> line : output.lines()) {
      rows.addAll(Row.wrap(rows.isEmpty() ? head : below(head), spans(line, Tone.CODE), width));
    }
    return rows;
  }

  private List<Row> table(List<Row.Span> head, Paragraph table) {
    List<List<Row>> cells = new ArrayList<>();
    for (List<List<Piece>> line : table.cells(known)) {
      Tone words = cells.isEmpty() ? Tone.HEADING : tone;
      cells.add(line.stream().map(cell -> new Row(spans(cell, words))).toList());
    }
    int[] widths = new int[cells.stream().mapToInt(List::size).max().orElse(0)];
    for (List<Row> line : cells) {
      for (int i = 0; i < line.size(); i++) {
        widths[i] = Math.max(widths[i], line.get(i).width());
      }
    }
    List<Row> rows = new ArrayList<>();
    for (List<Row> line : cells) {
      List<Row.Span> spans = new ArrayList<>(rows.isEmpty() ? head : below(head));
      for (int i = 0; i < line.size(); i++) {
        spans.addAll(line.get(i).spans());
        if (i + 1 < line.size()) {
          spans.addAll(Row.indent(widths[i] - line.get(i).width()));
          spans.add(BETWEEN_CELLS);
        }
      }
      rows.add(new Row(spans));
    }
    return rows;
  }

  private List<Row.Span> spans(List<Piece> pieces, Tone words) {
    return MarkedText.marked(pieces.stream().flatMap(piece -> spans(piece, words)).toList(), found);
  }

  private Stream<Row.Span> spans(Piece piece, Tone words) {
    return switch (piece.kind()) {
      case WORDS -> Stream.of(span(piece, words));
      // Many terminals can't strike words out, and code may have no colour, so their signs stay.
      case SIGN ->
          switch (piece.text()) {
            case "~~" -> Stream.of(span(piece, words));
            case "`" -> Stream.of(span(piece, Tone.CODE));
            default -> Stream.empty();
          };
      case CODE -> Stream.of(span(piece, Tone.CODE));
      case ROOM -> Stream.of(span(piece, Tone.NOTICE));
      case MENTION -> {
        Set<Look> looks = EnumSet.of(Look.MENTION);
        looks.addAll(piece.looks());
        yield Stream.of(
            new Row.Span(piece.text(), tone == Tone.MENTION ? tone : Tone.NOTICE, "", looks));
      }
      case LINK ->
          piece.text().equals(piece.target())
              ? Stream.of(span(piece, words))
              : Stream.concat(label(piece), Stream.of(destination(piece)));
    };
  }

  private Stream<Row.Span> label(Piece link) {
    return link.label().stream()
        .flatMap(piece -> spans(piece.within(link.looks()), Tone.NOTICE))
        .map(span -> new Row.Span(span.text(), span.tone(), link.url().orElse(""), span.looks()));
  }

  /** Says where a link with another text leads, because few terminals show that by themselves. */
  private Row.Span destination(Piece link) {
    String shown = Links.host(link.target()).filter(host -> !whole).orElse(link.target());
    return new Row.Span(" (" + shown + ")", Tone.QUIET, link.url().orElse(""), Set.of());
  }

  private static Row.Span span(Piece piece, Tone tone) {
    return new Row.Span(piece.text(), tone, piece.url().orElse(""), piece.looks());
  }

  private static List<Row.Span> below(List<Row.Span> head) {
    return Row.indent(new Row(head).width());
  }

  /** Returns a heading with one more span. */
  static List<Row.Span> with(List<Row.Span> head, Row.Span more) {
    List<Row.Span> all = new ArrayList<>(head);
    all.add(more);
    return all;
  }
}
