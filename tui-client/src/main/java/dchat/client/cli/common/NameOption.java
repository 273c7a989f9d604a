package dchat.client.cli.common;

import dchat.client.api.ClusterClient;
import dchat.client.api.Names;
import dchat.client.api.common.Session;
import dchat.client.local.NameFile;
import dchat.client.local.SessionFolder;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The user's name. */
public final class NameOption {
  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Option(
      names = "--name",
      paramLabel = "NAME",
      description = "Your name: up to 32 letters, digits, dots, dashes and underscores.")
  private Optional<String> name = Optional.empty();

  /**
   * Returns the name from the option or the environment.
   *
   * @throws ParameterException if the cluster wouldn't accept it
   */
  public Optional<String> given() {
    Optional<String> given = name.or(NameOption::fromEnvironment).filter(n -> !n.isBlank());
    if (given.filter(n -> !Names.isValid(n)).isPresent()) {
      throw new ParameterException(
          spec.commandLine(),
          "'"
              + given.get()
              + "' can't be a name: 1 to 32 letters, digits, dots, dashes, underscores");
    }
    return given;
  }

  /**
   * Returns the session of the given name, or of the user for whom scripts run on this machine.
   * Empty if that user isn't signed in.
   */
  public static Optional<Session> session(Optional<String> given, ClusterClient client) {
    // Only the given addresses select a session, not those that a node has reported.
    SessionFolder sessions = SessionFolder.of(System.getenv(), client.settings()::seeds);
    return given
        .or(NameOption::fromEnvironment)
        .map(sessions::read)
        .orElseGet(() -> sessions.forScripts(NameFile.of(System.getenv()).read()));
  }

  private static Optional<String> fromEnvironment() {
    return Optional.ofNullable(System.getenv("DCHAT_NAME")).filter(n -> !n.isBlank());
  }
}
