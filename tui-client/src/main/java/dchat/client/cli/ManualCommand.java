package dchat.client.cli;

import dchat.client.cli.common.ExitCode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Prints a page of the manual from the client's jar. Messages name this command instead of a file,
 * because the manual's folder depends on how DChat was installed.
 */
@Command(
    name = "manual",
    description = "Print a page of the manual, or the list of pages.",
    footer = {
      "",
      "Examples:",
      "  dchat manual",
      "  dchat manual backup | less",
      "  dchat manual changelog"
    })
final class ManualCommand implements Callable<Integer> {
  private static final List<String> FOLDERS_WITH_INDEX = List.of("", "develop/decisions/");
  private static final Pattern LINK = Pattern.compile("]\\((?:\\.\\./)*([\\w/-]+)\\.md");

  @Spec private CommandSpec spec;

  @Parameters(
      arity = "0..1",
      paramLabel = "PAGE",
      description = "A name or path from the list of pages.")
  private String page = "README";

  @Override
  public Integer call() throws IOException {
    // Also accepts a path that was copied from a link, or from an earlier version's message.
    String name = page.replaceAll("^(\\.\\./)*((node/)?docs/)?|(\\.md)?(#.*)?$", "");
    List<String> matches = pagesNamed(name);
    if (matches.size() > 1) {
      throw new ParameterException(
          spec.commandLine(),
          "'" + page + "' is ambiguous; choose " + String.join(" or ", matches));
    }
    Optional<String> text = matches.isEmpty() ? Optional.empty() : read(matches.getFirst());
    if (text.isEmpty()) {
      throw new ParameterException(
          spec.commandLine(), "there is no page '" + page + "'; 'dchat manual' lists the pages");
    }
    spec.commandLine().getOut().print(text.get());
    return ExitCode.OK;
  }

  /** Returns the page with this path, or otherwise all pages whose path ends with it. */
  private static List<String> pagesNamed(String name) throws IOException {
    // Resources can't be listed, but ManualTest ensures that an index links to every page.
    List<String> pages = new ArrayList<>(List.of("README"));
    for (String folder : FOLDERS_WITH_INDEX) {
      String index = read(folder + "README").orElseThrow();
      LINK.matcher(index).results().forEach(link -> pages.add(folder + link.group(1)));
    }
    String suffix = "/" + name.toLowerCase(Locale.ROOT);
    List<String> exact = pages.stream().filter(name::equalsIgnoreCase).distinct().toList();
    return exact.isEmpty()
        ? pages.stream()
            .filter(path -> path.toLowerCase(Locale.ROOT).endsWith(suffix))
            .distinct()
            .toList()
        : exact;
  }

  private static Optional<String> read(String path) throws IOException {
    try (InputStream text = ManualCommand.class.getResourceAsStream("/manual/" + path + ".md")) {
      return text == null
          ? Optional.empty()
          : Optional.of(new String(text.readAllBytes(), StandardCharsets.UTF_8));
    }
  }
}
