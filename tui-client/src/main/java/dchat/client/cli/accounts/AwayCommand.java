package dchat.client.cli.accounts;

import dchat.client.api.accounts.AccountCalls;
import dchat.client.api.accounts.ProfileCalls;
import dchat.client.api.accounts.ProfileCalls.People;
import dchat.client.api.accounts.ProfileCalls.Status;
import dchat.client.cli.common.ApiOptions;
import dchat.client.cli.common.EndTimeConverter;
import dchat.client.text.Formats;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Statuses. It isn't called {@code status}, because administrators type that to check a node. */
@Command(
    name = "away",
    description = {
      "Set your status, such as 'away until Monday', or list everybody's.",
      "People see it where they write to you. Notifications continue; 'dchat pause' stops them."
    },
    footer = {
      "",
      "Examples:",
      "  dchat away on holiday --until 2027-01-04",
      "  dchat away --clear",
      "  dchat away"
    })
public final class AwayCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ApiOptions api;

  @Parameters(paramLabel = "TEXT", description = "One line of up to 100 characters.")
  private List<String> words = List.of();

  @Option(
      names = "--until",
      paramLabel = "END",
      converter = EndTimeConverter.class,
      description = "When the status expires: " + EndTimeConverter.FORMS + ". Default: never.")
  private Optional<Instant> until = Optional.empty();

  @Option(names = "--clear", description = "Clear your status.")
  private boolean clear;

  @Option(
      names = "--account",
      paramLabel = "NAME",
      description = "With --clear: clear the status of somebody else, as a moderator.")
  private Optional<String> account = Optional.empty();

  @Override
  public Integer call() {
    require(!clear || words.isEmpty(), "give a text or --clear, not both");
    require(until.isEmpty() || !words.isEmpty(), "--until needs a text");
    require(account.isEmpty() || clear, "--account needs --clear");
    if (account.isPresent()) {
      String name = account.get().replaceFirst("^@", "");
      return api.run(ProfileCalls.clearStatus(name), "the status of " + name + " is cleared");
    }
    if (clear) {
      return api.asUser().run(ProfileCalls.clearStatus(), "your status is cleared");
    }
    if (words.isEmpty()) {
      // Guests get no statuses, which would look as if nobody had one.
      return api.asUser()
          .with(AccountCalls.me(), me -> api.run(ProfileCalls.people(), AwayCommand::lines));
    }
    var status = new Status(String.join(" ", words), until);
    return api.asUser()
        .run(ProfileCalls.setStatus(status.text(), until), "your status: " + describe(status));
  }

  private void require(boolean condition, String otherwise) {
    if (!condition) {
      throw new ParameterException(spec.commandLine(), otherwise);
    }
  }

  private static List<String> lines(People all) {
    List<String> lines =
        all.people().stream()
            .flatMap(one -> one.status().map(s -> one.name() + "  " + describe(s)).stream())
            .toList();
    return Formats.list(lines, Function.identity(), "nobody has a status");
  }

  private static String describe(Status status) {
    return status.text() + status.until().map(at -> " (until " + Formats.time(at) + ")").orElse("");
  }
}
