package dchat.client.cli;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import picocli.AutoComplete;
import picocli.CommandLine;

/** Writes the man pages and the Bash completion of a release, for every command. */
final class ShellSupport {
  /** Provides the help of a command that the node runs. Only the node knows its options. */
  interface NodeHelp {
    String of(String command) throws IOException, InterruptedException;
  }

  private final Path pages;
  private final String version;
  private final NodeHelp nodeHelp;

  private ShellSupport(Path pages, String version, NodeHelp nodeHelp) {
    this.pages = pages;
    this.version = version;
    this.nodeHelp = nodeHelp;
  }

  /** Takes the folder {@code share}, the version and the launcher. */
  public static void main(String[] args) throws IOException, InterruptedException {
    write(Path.of(args[0]), args[1], command -> help(args[2], command));
  }

  static void write(Path share, String version, NodeHelp nodeHelp)
      throws IOException, InterruptedException {
    CommandLine dchat = Main.commandLine();
    Path completions = Files.createDirectories(share.resolve("bash-completion/completions"));
    Files.writeString(completions.resolve("dchat"), AutoComplete.bash("dchat", dchat));
    Path pages = Files.createDirectories(share.resolve("man/man1"));
    new ShellSupport(pages, version, nodeHelp).writePages(dchat);
  }

  private static String help(String launcher, String command)
      throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(launcher, command, "--help")
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    String help = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.waitFor() != 0) {
      throw new IOException("dchat " + command + " --help failed");
    }
    return help;
  }

  private void writePages(CommandLine command) throws IOException, InterruptedException {
    Path file = pages.resolve(title(command) + ".1.gz");
    try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
      out.write(page(command).getBytes(StandardCharsets.UTF_8));
    }
    for (CommandLine subcommand : subcommands(command)) {
      writePages(subcommand);
    }
  }

  private String page(CommandLine command) throws IOException, InterruptedException {
    // Otherwise the width would depend on the terminal of the build.
    command.setUsageHelpAutoWidth(false);
    String help =
        command.getCommand() instanceof NodeCommand
            ? nodeHelp.of(command.getCommandName())
            : command.getUsageMessage(CommandLine.Help.Ansi.OFF);
    String purpose = command.getCommandSpec().usageMessage().description()[0];
    String related =
        Stream.concat(Stream.ofNullable(command.getParent()), subcommands(command).stream())
            .map(other -> ".BR " + escape(title(other)) + " (1)")
            .collect(Collectors.joining(",\n"));
    return String.join(
        "\n",
        ".TH %s 1 2026-01-01 \"DChat %s\" DChat"
            .formatted(title(command).toUpperCase(Locale.ROOT), version),
        ".SH NAME",
        escape(title(command) + " - " + purpose),
        ".SH USAGE",
        ".nf",
        escape(help.stripTrailing()),
        ".fi",
        ".SH SEE ALSO",
        related + "\n");
  }

  private static List<CommandLine> subcommands(CommandLine command) {
    return command.getSubcommands().values().stream()
        .distinct()
        .filter(subcommand -> !subcommand.getCommandSpec().usageMessage().hidden())
        .toList();
  }

  private static String title(CommandLine command) {
    return command.getCommandSpec().qualifiedName("-");
  }

  /** In roff, a backslash starts an escape, and a dot or an apostrophe starts a request. */
  private static String escape(String text) {
    return text.replace("\\", "\\e").replace("-", "\\-").replaceAll("(?m)^[.']", "\\\\&$0");
  }
}
