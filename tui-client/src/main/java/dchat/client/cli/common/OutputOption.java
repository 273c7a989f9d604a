package dchat.client.cli.common;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.client.unicode.Sanitizer;
import java.io.PrintWriter;
import java.util.Arrays;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The output format: an option of all commands that print data. */
public final class OutputOption {
  /** The known formats. */
  enum Format {
    TEXT,
    JSON;

    @Override
    public String toString() {
      return name().toLowerCase(java.util.Locale.ROOT);
    }
  }

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FORMAT",
      defaultValue = "text",
      description = "text, or json for scripts. Default: ${DEFAULT-VALUE}.")
  private Format format;

  /** Returns whether a word is the name of a format. */
  public static boolean isFormat(String word) {
    return Arrays.stream(Format.values()).anyMatch(known -> known.name().equalsIgnoreCase(word));
  }

  public boolean isJson() {
    return format == Format.JSON;
  }

  /** Prints an answer as JSON, or as these lines for people. */
  public void print(JsonNode answer, List<String> lines) {
    PrintWriter out = spec.commandLine().getOut();
    if (isJson()) {
      out.println(answer);
    } else {
      lines.stream().map(Sanitizer::line).forEach(out::println);
    }
    out.flush();
  }
}
