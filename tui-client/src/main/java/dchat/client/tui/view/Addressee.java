package dchat.client.tui.view;

import dchat.client.api.accounts.GroupCalls.Group;
import dchat.client.tui.model.Model;
import dchat.client.tui.text.Look;
import dchat.client.tui.text.Row;
import dchat.client.tui.text.Tone;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the rows that address the reader. A fold keeps them, and reading waits for the first. */
record Addressee(String name, List<Group> groups) {
  static Addressee of(Model model) {
    return new Addressee(
        model.me().orElse(""), model.chat().presence().mentionable().groups().orElse(List.of()));
  }

  static boolean hasMention(Row row) {
    return row.spans().stream().anyMatch(Addressee::isMention);
  }

  /**
   * Returns the rows with the reader's name, or else with a mention that includes the reader. While
   * the groups are unknown, any mention in a message for the reader may be theirs.
   */
  List<Integer> rowsIn(List<Row> rows) {
    var hasName = Pattern.compile("(?i)(?<!\\w)@" + Pattern.quote(name) + "(?![._-]*[a-z\\d])");
    // An action isn't formatted, so only its tone says that it has a mention.
    return Stream.<Predicate<Row.Span>>of(
            span ->
                (isMention(span) || span.tone() == Tone.MENTION)
                    && hasName.matcher(span.text()).find(),
            span -> isMention(span) && includesReader(span.text()),
            span -> isMention(span) && span.tone() == Tone.MENTION)
        .map(
            test ->
                IntStream.range(0, rows.size())
                    .filter(at -> rows.get(at).spans().stream().anyMatch(test))
                    .boxed()
                    .toList())
        .filter(found -> !found.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  private boolean includesReader(String mention) {
    return mention.equalsIgnoreCase(name)
        || mention.matches("(?i)@(here|channel|all|everyone)")
        || groups.stream()
            .anyMatch(
                one -> mention.equalsIgnoreCase("@" + one.name()) && one.members().contains(name));
  }

  private static boolean isMention(Row.Span span) {
    return span.looks().contains(Look.MENTION);
  }
}
