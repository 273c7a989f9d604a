package dchat.client.cli.accounts;

import dchat.client.api.accounts.ProfileCalls;
import dchat.client.cli.common.ApiOptions;
import dchat.client.cli.common.EndTimeConverter;
import dchat.client.text.Formats;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The pause of notifications. */
@Command(
    name = "pause",
    description = {
      "Pause notifications on all of your devices, or show when the pause ends.",
      "Badges stay, so you find everything afterwards. Pages still notify you."
    },
    footer = {"", "Examples:", "  dchat pause 2h", "  dchat pause 8:00", "  dchat pause --off"})
public final class PauseCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ApiOptions api;

  @Parameters(
      paramLabel = "END",
      arity = "0..1",
      converter = EndTimeConverter.class,
      description = "At most a year ahead: " + EndTimeConverter.FORMS + ".")
  private Optional<Instant> until = Optional.empty();

  @Option(names = "--off", description = "End the pause now.")
  private boolean off;

  @Override
  public Integer call() {
    if (off && until.isPresent()) {
      throw new ParameterException(spec.commandLine(), "give an end time or --off, not both");
    }
    if (!off && until.isEmpty()) {
      return api.asUser()
          .run(ProfileCalls.pausedUntil(), pause -> List.of(describe(pause.pausedUntil())));
    }
    return api.asUser()
        .run(until.map(ProfileCalls::pause).orElseGet(ProfileCalls::resume), describe(until));
  }

  private static String describe(Optional<Instant> until) {
    return until
        .map(end -> "notifications are paused until " + Formats.time(end))
        .orElse("notifications aren't paused");
  }
}
