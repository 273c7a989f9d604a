package dchat.client.cli;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * The manual shows the help of the client's commands. To update it: {@code mvn test -pl tui-client
 * -Dtest=ClientReferenceTest -Ddchat.docs.write=true}.
 */
class ClientReferenceTest {
  private static final Path PAGE = Path.of("../node/docs/reference/cli.md");
  private static final Set<String> COMMON =
      Set.of(
          "--admin-token-file",
          "--ca",
          "--help",
          "--name",
          "--node",
          "--output",
          "--timeout",
          "--version");

  private final CommandLine root = Main.commandLine();

  @Test
  void the_reference_shows_the_help_of_each_command() throws IOException {
    List<CommandLine> commands = withSubcommands(root).toList();
    String links =
        commands.stream()
            .filter(command -> root.equals(command.getParent()))
            .map(command -> "[%1$s](#dchat-%1$s)".formatted(command.getCommandName()))
            .collect(joining(" ·\n"));
    String content =
        links + commonOptions() + commands.stream().map(this::section).collect(joining());
    String expected =
        Files.readString(PAGE)
            .replaceFirst(
                "(?s)(<!-- generated: client -->\n).*?(<!-- end -->)",
                "$1\n" + Matcher.quoteReplacement(content) + "\n\n$2");
    if (Boolean.getBoolean("dchat.docs.write")) {
      Files.writeString(PAGE, expected);
    }
    assertThat(PAGE)
        .as("update the page with -Ddchat.docs.write=true")
        .usingCharset("UTF-8")
        .hasContent(expected);
  }

  /** The node's tests write these sections, because only the node knows the options. */
  @Test
  void the_reference_has_each_command_of_the_node() throws IOException {
    List<String> lines = Files.readAllLines(PAGE);
    assertThat(root.getSubcommands().keySet())
        .allSatisfy(name -> assertThat(lines).containsOnlyOnce("### dchat " + name));
  }

  private static Stream<CommandLine> withSubcommands(CommandLine command) {
    return Stream.concat(
        Stream.of(command),
        command.getSubcommands().values().stream()
            .distinct()
            .filter(sub -> !(sub.getCommand() instanceof NodeCommand))
            .filter(sub -> !sub.getCommandSpec().usageMessage().hidden())
            .flatMap(ClientReferenceTest::withSubcommands));
  }

  /** Returns the help of the options that the page explains only once. */
  private String commonOptions() {
    CommandLine.Help help = help(root.getSubcommands().get("audit"));
    List<OptionSpec> common = help.commandSpec().options().stream().filter(this::isCommon).toList();
    return "\n\n### Common options\n\n```text\n%s```"
        .formatted(help.optionListExcludingGroups(common));
  }

  /** Compares the description, too, because some commands give an option another meaning. */
  private boolean isCommon(OptionSpec option) {
    OptionSpec usual =
        root.getSubcommands().get("audit").getCommandSpec().findOption(option.longestName());
    return COMMON.contains(option.longestName())
        && Arrays.equals(option.description(), usual.description());
  }

  private static CommandLine.Help help(CommandLine command) {
    command.getCommandSpec().usageMessage().autoWidth(false).width(100);
    return new CommandLine.Help(
        command.getCommandSpec(), CommandLine.Help.defaultColorScheme(Ansi.OFF));
  }

  /** Leaves out common options and inherited exit codes. */
  private String section(CommandLine command) {
    CommandSpec spec = command.getCommandSpec();
    List<OptionSpec> own =
        spec.options().stream().filter(option -> !option.hidden() && !isCommon(option)).toList();
    String options = help(command).optionListExcludingGroups(own);
    command.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, help -> options);
    Map<String, String> inherited = root.getCommandSpec().usageMessage().exitCodeList();
    if (!command.equals(root) && spec.usageMessage().exitCodeList().equals(inherited)) {
      spec.usageMessage().exitCodeListHeading("").exitCodeList(Map.of());
    }
    return "\n\n### %s\n\n```text\n%s\n```"
        .formatted(spec.qualifiedName(), command.getUsageMessage(Ansi.OFF).strip());
  }
}
