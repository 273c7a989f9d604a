package dchat.client.cli.common;

import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** How long a command waits for its outcome. */
public final class TimeoutOption {
  static final Duration USUAL = Duration.ofSeconds(15);

  private static final Duration LONGEST = Duration.ofDays(1);

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description =
          "How long to wait for the outcome: 500ms, 30s, 2m. Default: 15s, or 60s for changes of"
              + " members.")
  private Optional<Duration> timeout = Optional.empty();

  /** Returns the time to wait. */
  public Duration value() {
    return orElse(USUAL);
  }

  /** Returns the time to wait, or {@code usual} if the user gave none. */
  public Duration orElse(Duration usual) {
    Duration given = timeout.orElse(usual);
    if (!given.isPositive() || given.compareTo(LONGEST) > 0) {
      throw new ParameterException(spec.commandLine(), "--timeout must be more than 0, up to 24h");
    }
    return given;
  }
}
