package dchat.client.cli.messages;

import dchat.client.api.common.Reply;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.Library;
import dchat.client.api.messages.SearchResults;
import dchat.client.cli.common.ApiOptions;
import dchat.client.text.Formats;
import dchat.client.text.PlainFormat;
import dchat.client.unicode.Sanitizer;
import java.io.PrintWriter;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Finds messages. */
@Command(
    name = "search",
    description = {
      "Find messages, newest first. Prints one line for each, with its number.",
      "Filters: from:ann in:ops in:@bob has:file before:2026-03-01 after:2026-02 on:today"
    },
    footer = {
      "",
      "Examples:",
      "  dchat search disk full in:ops",
      "  dchat search from:ann on:today -o json | jq -r .messages[].text"
    })
public final class SearchCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ApiOptions api;

  @Parameters(paramLabel = "WORDS", arity = "1..*", description = "Words and filters.")
  private List<String> words;

  @Option(
      names = "--before",
      paramLabel = "CURSOR",
      description = "List the next page. The previous page prints the cursor.")
  private Optional<String> before = Optional.empty();

  @Override
  public Integer call() {
    return api.asUser().run(Library.searching(query(words), before), this::lines);
  }

  /**
   * Restores the quotes that the shell removes from {@code from:"Ann Lee"}. A single argument may
   * be a whole query, such as "from:ann disk full", so its words must be capitalized like a name.
   */
  static String query(List<String> words) {
    String name = words.size() > 1 ? "[^\":]+ [^\":]+" : "\\p{Lu}[^\":]* \\p{Lu}[^\": ]*";
    return words.stream()
        .map(word -> word.replaceFirst("^((?i:from):)(" + name + ")$", "$1\"$2\""))
        .collect(Collectors.joining(" "));
  }

  /** Notes go to standard error, so that scripts can count the lines. */
  private List<String> lines(Reply reply) {
    SearchResults found = Library.results(reply.body(), api.reader());
    PrintWriter err = spec.commandLine().getErr();
    if (found.lines().isEmpty() && found.older().isEmpty()) {
      err.println("nothing was found");
    }
    found
        .missingSince()
        .ifPresent(at -> err.println("messages since " + Formats.time(at) + " can't be found yet"));
    String more =
        found.stoppedEarly()
            ? "the search stopped early; to search older messages"
            : "for older ones";
    found
        .older()
        .ifPresent(cursor -> err.println(more + ", add --before " + Sanitizer.line(cursor)));
    err.flush();
    return found.lines().stream().map(SearchCommand::line).toList();
  }

  private static String line(ChatEvent message) {
    LocalDate day = LocalDate.ofInstant(message.at(), ZoneId.systemDefault());
    return message.index() + " " + day + " " + PlainFormat.line(message);
  }
}
