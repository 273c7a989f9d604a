package dchat.client.tui.view;

import static java.util.stream.Collectors.joining;

import dchat.client.api.files.SharedFile;
import dchat.client.api.messages.MessageDetails;
import dchat.client.tui.model.Line;
import dchat.client.tui.text.Links;
import dchat.client.tui.text.Paragraph;
import dchat.client.tui.text.Piece;
import dchat.client.tui.text.Row;
import dchat.client.tui.text.Tone;
import dchat.client.unicode.Grapheme;
import dchat.client.unicode.Sanitizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The rows of a message: one for what it answers, its text, its files, and the reactions. */
final class MessageRows {
  /** What stands behind a message if it is true. */
  private static final List<String> FLAGS = List.of("edited", "pinned");

  /** Texts that are longer on the screen, such as logs, are folded. */
  private static final int MOST_ROWS = 20;

  private static final int FOLDED_ROWS = 10;

  /** Code is indented, because its colour may not be visible. */
  private static final Row.Span INDENT = new Row.Span("  ", Tone.NORMAL);

  private static final Row.Span QUOTE = new Row.Span("> ", Tone.QUIET);

  private MessageRows() {}

  /**
   * @param head time and author
   * @param me the reader, whose reactions are marked
   * @param whole whether a long text is shown as a whole
   */
  static List<Row> of(
      List<Row.Span> head, Line line, Tone tone, Optional<String> me, boolean whole, int width) {
    int indent = widthOf(head);
    int room = Math.max(4, width - indent);
    MessageDetails details = line.details();
    List<Row> rows = new ArrayList<>();
    List<Row.Span> before = head;
    if (details.answered().isPresent()) {
      rows.add(after(head, Grapheme.fit(quote(details.answered().get()), room), Tone.QUIET));
      before = Row.indent(indent);
    }
    List<SharedFile> files = details.files();
    if (!SharedFile.isOnlyNames(line.text(), files)) {
      List<Row> text = text(before, line.text(), tone, width);
      if (text.size() > MOST_ROWS && !whole) {
        String more = "[all " + text.size() + " lines: ^X v]";
        text = new ArrayList<>(text.subList(0, FOLDED_ROWS));
        text.add(after(Row.indent(indent), more, Tone.NOTICE));
      }
      rows.addAll(text);
      before = Row.indent(indent);
    }
    for (SharedFile file : files) {
      rows.addAll(Row.wrap(before, file.bracketed(), Tone.CODE, width));
      before = Row.indent(indent);
    }
    String flags =
        FLAGS.stream().filter(details::is).map(flag -> " (" + flag + ")").collect(joining());
    if (!flags.isEmpty()) {
      Row last = rows.removeLast();
      boolean fits = last.width() + flags.length() <= width;
      rows.add(fits ? after(last.spans(), flags, Tone.QUIET) : last);
      if (!fits) {
        rows.add(after(Row.indent(indent), flags.strip(), Tone.QUIET));
      }
    }
    if (!details.reactions().isEmpty()) {
      rows.add(reactions(details, me, indent));
    }
    return rows;
  }

  private static List<Row> text(List<Row.Span> head, String text, Tone tone, int width) {
    List<Row> rows = new ArrayList<>();
    List<Row.Span> next = head;
    for (Paragraph paragraph : Paragraph.in(text)) {
      rows.addAll(of(next, paragraph, tone, width));
      next = Row.indent(widthOf(head));
    }
    return rows;
  }

  private static List<Row> of(List<Row.Span> head, Paragraph line, Tone tone, int width) {
    return switch (line.kind()) {
      case PLAIN -> Row.wrap(head, spans(line, tone), width);
      case ITEM -> {
        String sign = "  ".repeat(line.depth()) + line.sign().strip() + " ";
        yield Row.wrap(with(head, new Row.Span(sign, tone)), spans(line, tone), width);
      }
      case QUOTE -> quoted(head, spans(line, Tone.QUIET), width);
      case BLOCK -> {
        // Columns have no fences.
        boolean fenced = line.pieces().size() > 1;
        String code = line.pieces().get(fenced ? 1 : 0).text();
        yield fenced
            ? Row.wrap(with(head, INDENT), code, Tone.CODE, width)
            : Row.wrap(head, code, tone, width);
      }
    };
  }

  /** Begins each row with the sign of a quote. */
  private static List<Row> quoted(List<Row.Span> head, List<Row.Span> words, int width) {
    int indent = widthOf(head);
    List<Row> rows = new ArrayList<>();
    for (Row row : Row.wrap(List.of(QUOTE), words, width - indent)) {
      List<Row.Span> spans = new ArrayList<>(rows.isEmpty() ? head : Row.indent(indent));
      spans.add(QUOTE);
      spans.addAll(row.spans().subList(1, row.spans().size()));
      rows.add(new Row(spans));
    }
    return rows;
  }

  /**
   * Returns what is visible of a line. Many terminals can't strike words out, and code may have no
   * colour, so their signs stay.
   */
  private static List<Row.Span> spans(Paragraph line, Tone tone) {
    return line.pieces().stream()
        .filter(piece -> piece.kind() != Piece.Kind.SIGN || piece.text().matches("~~|`"))
        .map(piece -> span(piece, tone))
        .toList();
  }

  private static Row.Span span(Piece piece, Tone tone) {
    boolean code = piece.kind() == Piece.Kind.CODE || piece.text().equals("`");
    String link = piece.kind() == Piece.Kind.LINK ? Links.url(piece.text()).orElse("") : "";
    return new Row.Span(piece.text(), code ? Tone.CODE : tone, link, piece.looks());
  }

  private static List<Row.Span> with(List<Row.Span> head, Row.Span more) {
    List<Row.Span> all = new ArrayList<>(head);
    all.add(more);
    return all;
  }

  private static int widthOf(List<Row.Span> spans) {
    return new Row(spans).width();
  }

  private static Row after(List<Row.Span> head, String text, Tone tone) {
    return new Row(with(head, new Row.Span(text, tone)));
  }

  private static String quote(MessageDetails.Quote quote) {
    String text =
        quote.text().isEmpty()
            ? "(deleted)"
            : Sanitizer.line(quote.text().replaceAll("```[\\w+#-]*\n?", "")).replaceAll(" +", " ");
    return "> " + quote.user() + ": " + text;
  }

  private static Row reactions(MessageDetails details, Optional<String> me, int indent) {
    List<Row.Span> spans = new ArrayList<>(Row.indent(indent));
    details
        .reactions()
        .forEach(
            (emoji, names) ->
                spans.add(
                    new Row.Span(
                        emoji + " " + names.size() + "  ",
                        me.filter(names::contains).isPresent() ? Tone.OWN : Tone.QUIET)));
    return new Row(spans);
  }
}
