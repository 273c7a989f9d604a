package dchat.client.tui.view;

import static java.util.stream.Collectors.joining;

import dchat.client.api.files.SharedFile;
import dchat.client.api.messages.MessageDetails;
import dchat.client.text.Languages;
import dchat.client.tui.model.Line;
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

  private MessageRows() {}

  /**
   * @param head time and author
   * @param me the reader, whose reactions are marked
   */
  static List<Row> of(
      List<Row.Span> head, Line line, Optional<String> me, TextRows layout, Fold.Options fold) {
    int width = layout.width();
    int indent = layout.indent();
    int room = Math.max(4, width - widthOf(head));
    MessageDetails details = line.details();
    List<Row> rows = new ArrayList<>();
    List<Row.Span> before = head;
    if (details.answered().isPresent()) {
      rows.add(after(head, Grapheme.fit(quote(details.answered().get()), room), Tone.QUIET));
      before = Row.indent(indent);
    }
    List<SharedFile> files = details.files();
    boolean hasText = !SharedFile.isOnlyNames(line.text(), files);
    boolean fitBeside =
        files.isEmpty()
            || !hasText
                && files.size() == 1
                && Grapheme.width(files.getFirst().bracketed()) <= room;
    if (widthOf(before) > indent && !fitBeside) {
      rows.add(new Row(before));
      before = Row.indent(indent);
    }
    if (hasText) {
      rows.addAll(Fold.of(layout.of(before, line.text()), fold));
      before = Row.indent(indent);
    }
    for (SharedFile file : files) {
      rows.addAll(Row.wrap(before, indent, file.bracketed(), Tone.CODE, width));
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

  private static int widthOf(List<Row.Span> spans) {
    return new Row(spans).width();
  }

  private static Row after(List<Row.Span> head, String text, Tone tone) {
    return new Row(TextRows.with(head, new Row.Span(text, tone)));
  }

  private static String quote(MessageDetails.Quote quote) {
    String text =
        quote.text().isEmpty()
            ? "(deleted)"
            : Sanitizer.line(quote.text().replaceAll("`{3,}(?:" + Languages.PATTERN + "\n)?", ""))
                .replaceAll(" +", " ");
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
