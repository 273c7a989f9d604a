package dchat.client.cli;

import dchat.client.bench.Bench;
import dchat.client.cli.accounts.AccountCommand;
import dchat.client.cli.accounts.AuditCommand;
import dchat.client.cli.accounts.AwayCommand;
import dchat.client.cli.accounts.GroupCommand;
import dchat.client.cli.accounts.HookCommand;
import dchat.client.cli.accounts.InviteCommand;
import dchat.client.cli.accounts.LoginCommand;
import dchat.client.cli.accounts.LogoutCommand;
import dchat.client.cli.accounts.PairCommand;
import dchat.client.cli.accounts.PauseCommand;
import dchat.client.cli.accounts.PolicyCommand;
import dchat.client.cli.cluster.BackupCommand;
import dchat.client.cli.cluster.ClockCommand;
import dchat.client.cli.cluster.ClusterCommand;
import dchat.client.cli.cluster.MailCommand;
import dchat.client.cli.common.Answers;
import dchat.client.cli.common.ExitCode;
import dchat.client.cli.messages.ActivityCommand;
import dchat.client.cli.messages.FilesCommand;
import dchat.client.cli.messages.PageCommand;
import dchat.client.cli.messages.PinCommand;
import dchat.client.cli.messages.RoomCommand;
import dchat.client.cli.messages.SaveCommand;
import dchat.client.cli.messages.SearchCommand;
import dchat.client.cli.messages.Send;
import dchat.client.cli.messages.Tail;
import dchat.client.demo.Demo;
import dchat.client.importer.ImportCommand;
import dchat.client.local.PrivateFile;
import dchat.client.local.Shell;
import dchat.client.mcp.McpCommand;
import dchat.net.ProxyRules;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.nio.file.FileSystemException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The {@code dchat} command line. The launcher starts nodes. */
@Command(
    name = "dchat",
    mixinStandardHelpOptions = true,
    versionProvider = Main.Version.class,
    scope = CommandLine.ScopeType.INHERIT,
    usageHelpAutoWidth = true,
    synopsisSubcommandLabel = "COMMAND",
    description = "A team chat that keeps working when machines fail.",
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:done",
      "1:failed",
      "2:wrong usage",
      "3:unknown: it may or may not have been committed",
      "4:rejected by the cluster",
      "5:no leader, or no node answers; nothing was changed"
    },
    footer = {
      "",
      "Examples:",
      "  dchat chat",
      "  dchat send general good morning",
      "  dchat help cluster status",
      "",
      "Environment: DCHAT_NODES (addresses of nodes), DCHAT_CA (their certificates),",
      "DCHAT_NAME (your name), DCHAT_ADMIN_TOKEN or DCHAT_ADMIN_TOKEN_FILE."
    })
public final class Main implements Runnable {
  /** In the order of the help. */
  private static final List<Class<?>> COMMANDS =
      List.of(
          Demo.class,
          ChatCommand.class,
          Send.class,
          Tail.class,
          SearchCommand.class,
          ActivityCommand.class,
          PageCommand.class,
          SaveCommand.class,
          PinCommand.class,
          FilesCommand.class,
          McpCommand.class,
          RoomCommand.class,
          LoginCommand.class,
          LogoutCommand.class,
          PairCommand.class,
          AwayCommand.class,
          PauseCommand.class,
          AccountCommand.class,
          GroupCommand.class,
          PolicyCommand.class,
          InviteCommand.class,
          HookCommand.class,
          AuditCommand.class,
          ClockCommand.class,
          MailCommand.class,
          ClusterCommand.class,
          BackupCommand.class,
          ImportCommand.class,
          Bench.class,
          NodeCommand.Setup.class,
          NodeCommand.Node.class,
          NodeCommand.Inspect.class,
          NodeCommand.Restore.class,
          NodeCommand.Recover.class,
          NodeCommand.Export.class,
          ManualCommand.class,
          Help.class,
          PrintVersion.class);

  @Spec private CommandSpec spec;

  private Main() {}

  public static void main(String[] args) {
    // Otherwise numbers in URLs and messages would get local digits and separators.
    Locale.setDefault(Locale.US);
    ProxyRules.allowCredentials();
    // Don't use System.out, because output must be UTF-8 in every locale.
    PrintWriter out = writer(FileDescriptor.out);
    PrintWriter err = writer(FileDescriptor.err);
    int code;
    try {
      code = run(out, err, args);
    } catch (OutOfMemoryError e) {
      err.println(
          "dchat: out of memory. In a container, raise its memory limit. Elsewhere, set"
              + " DCHAT_JAVA_OPTS=-Xmx1g.");
      code = ExitCode.FAILED;
    }
    out.flush();
    err.flush();
    System.exit(code);
  }

  public static int run(PrintWriter out, PrintWriter err, String... args) {
    // The JVM puts this character in place of bytes that it can't decode.
    if (Stream.of(args).anyMatch(argument -> argument.indexOf('\uFFFD') >= 0)) {
      err.println(
          "dchat: an argument isn't valid UTF-8, or the locale doesn't use UTF-8, so letters would"
              + " be lost. Convert it with iconv, or set LC_ALL=C.UTF-8.");
      return ExitCode.USAGE;
    }
    return commandLine(needed(args))
        .setOut(out)
        .setErr(err)
        .setCaseInsensitiveEnumValuesAllowed(true)
        .setParameterExceptionHandler(Main::explainUsage)
        .setExecutionExceptionHandler(Main::explainFailure)
        .execute(args);
  }

  /** Returns the parser of the whole command line. */
  static CommandLine commandLine() {
    return commandLine(COMMANDS);
  }

  private static CommandLine commandLine(List<Class<?>> commands) {
    CommandLine parser = new CommandLine(new Main());
    commands.forEach(parser::addSubcommand);
    // Otherwise, "@ann" would be replaced by the content of a file with that name.
    return parser.setExpandAtFiles(false);
  }

  /**
   * Returns only the command that is called, because preparing all of them takes most of a short
   * command's time. The help needs all.
   */
  private static List<Class<?>> needed(String[] args) {
    for (Class<?> command : COMMANDS) {
      if (args.length > 0
          && command != Help.class
          && command.getAnnotation(Command.class).name().equals(args[0])) {
        return List.of(command);
      }
    }
    return COMMANDS;
  }

  @Override
  public void run() {
    spec.commandLine().usage(spec.commandLine().getOut());
  }

  private static int explainUsage(ParameterException e, String[] args) {
    CommandSpec command = e.getCommandLine().getCommandSpec();
    String unknown =
        e instanceof CommandLine.UnmatchedArgumentException u
            ? "unknown argument '" + String.join(" ", u.getUnmatched()) + "'"
            : e.getMessage();
    Answers.complain(command, unknown);
    Answers.note(command, "try '" + command.qualifiedName() + " --help'");
    return ExitCode.USAGE;
  }

  private static int explainFailure(
      Exception e, CommandLine command, CommandLine.ParseResult parsed) {
    String message =
        e instanceof FileSystemException file
            ? PrivateFile.describe(file)
            : Optional.ofNullable(e.getMessage()).orElse(e.getClass().getSimpleName());
    return Answers.fail(command.getCommandSpec(), message, ExitCode.FAILED);
  }

  private static PrintWriter writer(FileDescriptor descriptor) {
    return new PrintWriter(
        new OutputStreamWriter(new FileOutputStream(descriptor), Shell.charset()), false);
  }

  /** Does the same as {@code --help}. */
  @Command(name = "help", description = "Show the commands, or how to use one of them.")
  static final class Help implements Runnable {
    @Spec private CommandSpec spec;

    @Parameters(arity = "0..*", paramLabel = "COMMAND", description = "The command to explain.")
    private List<String> names = List.of();

    @Override
    public void run() {
      CommandLine explained = spec.parent().commandLine();
      for (String name : names) {
        explained =
            Optional.ofNullable(explained.getSubcommands().get(name))
                .orElseThrow(
                    () ->
                        new ParameterException(
                            spec.parent().commandLine(), "there is no command '" + name + "'"));
      }
      explained.usage(spec.commandLine().getOut());
    }
  }

  /** Does the same as {@code --version}. */
  @Command(name = "version", description = "Show the version.")
  static final class PrintVersion implements Runnable {
    @Spec private CommandSpec spec;

    @Override
    public void run() {
      spec.commandLine().printVersionHelp(spec.commandLine().getOut());
    }
  }

  /** Reads the version from the jar. */
  static final class Version implements CommandLine.IVersionProvider {
    @Override
    public String[] getVersion() {
      String version =
          Optional.ofNullable(Main.class.getPackage().getImplementationVersion())
              .orElse("(not packaged)");
      return new String[] {"dchat " + version + ", Java " + Runtime.version().feature()};
    }
  }
}
