package dchat.client.cli;

import dchat.client.cli.common.ExitCode;
import dchat.manual.Manual;
import dchat.manual.ManualSearch;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Prints or searches the manual in the client's jar. Messages name this command instead of a file,
 * because the manual's folder depends on how DChat was installed.
 */
@Command(
    name = "manual",
    description = "Print a page of the manual, list the pages, or search them.",
    footer = {
      "",
      "Every node also serves the manual to browsers, at /help/.",
      "",
      "Examples:",
      "  dchat manual",
      "  dchat manual backup | less",
      "  dchat manual reset password"
    })
final class ManualCommand implements Callable<Integer> {
  private static final int MAX_HITS = 5;

  @Spec private CommandSpec spec;

  @Parameters(
      arity = "0..*",
      paramLabel = "WORDS",
      description = "A name or path from the list of pages, or words to search for.")
  private List<String> words = List.of();

  @Override
  public Integer call() {
    String asked = words.isEmpty() ? "README" : String.join(" ", words);
    // Also accepts a path that was copied from a link, or from an earlier version's message.
    String name = asked.replaceAll("^(\\.\\./)*((node/)?docs/)?|(\\.md)?(#.*)?$", "");
    List<String> matches = pagesNamed(name);
    Optional<String> text = matches.stream().findFirst().flatMap(Manual::read);
    if (text.isPresent()) {
      PrintWriter out = spec.commandLine().getOut();
      out.print(text.get());
      matches.stream().skip(1).forEach(page -> out.printf("%nSee also: dchat manual %s%n", page));
    } else if (isPath(asked)) {
      throw notFound("there is no page '" + asked + "'");
    } else {
      printHits(asked);
    }
    return ExitCode.OK;
  }

  private static boolean isPath(String asked) {
    return asked.matches("\\S+\\.md(#\\S*)?")
        || pages()
            .anyMatch(page -> page.contains("/") && asked.startsWith(page.split("/")[0] + "/"));
  }

  private ParameterException notFound(String what) {
    return new ParameterException(spec.commandLine(), what + "; 'dchat manual' lists the pages");
  }

  private void printHits(String question) {
    PrintWriter out = spec.commandLine().getOut();
    List<ManualSearch.Hit> hits = new ManualSearch().find(question);
    if (hits.isEmpty()) {
      throw notFound("nothing was found for '" + question + "'");
    }
    for (ManualSearch.Hit hit : hits.stream().limit(MAX_HITS).toList()) {
      out.printf("%s  (dchat manual %s)%n", hit.section().title(), hit.section().page());
      out.printf("    %s%n%n", hit.excerpt());
    }
  }

  /** Returns the page with this path, or otherwise all pages whose path ends with it. */
  private static List<String> pagesNamed(String name) {
    String suffix = "/" + name.toLowerCase(Locale.ROOT);
    List<String> exact = pages().filter(name::equalsIgnoreCase).toList();
    return exact.isEmpty()
        ? pages().filter(path -> path.toLowerCase(Locale.ROOT).endsWith(suffix)).toList()
        : exact;
  }

  private static Stream<String> pages() {
    return Stream.concat(Stream.of("README"), Manual.pages().stream()).distinct();
  }
}
