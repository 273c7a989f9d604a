package dchat.client.cli.accounts;

import dchat.client.api.admin.HookCalls.Alarms;
import dchat.client.cli.common.IntervalConverter;
import dchat.client.text.Formats;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options that make an incoming webhook page a group, and notice silence. */
final class AlarmOptions {
  private static final Duration SHORTEST = Duration.ofSeconds(10);
  private static final Duration LONGEST = Duration.ofDays(400);

  /** Leaves out the URL, because scripts often log standard error. */
  private static final String EXPECTS =
      "%s raises an alarm unless it gets an empty request at least every %s. Send one to its URL:"
          + " curl -fsS -X POST URL";

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Option(
      names = "--pages",
      paramLabel = "GROUP",
      description = "Treat each message as a mention of this paging group.")
  private Optional<String> pages = Optional.empty();

  @Option(
      names = "--expect",
      paramLabel = "INTERVAL",
      converter = IntervalConverter.class,
      description = "Raise an alarm if no empty request arrives for this long, from 10s to 400d.")
  private Optional<Duration> expect = Optional.empty();

  boolean isGiven() {
    return pages.isPresent() || expect.isPresent();
  }

  Alarms read() {
    if (expect.filter(it -> it.compareTo(SHORTEST) < 0 || it.compareTo(LONGEST) > 0).isPresent()) {
      throw new ParameterException(
          spec.commandLine(), "--expect needs an interval from 10s to 400d");
    }
    return new Alarms(pages.map(group -> group.replaceFirst("^@", "")), expect);
  }

  /** Confirms the options, and says how to send a sign of life. */
  List<String> describe(String hook) {
    return Stream.of(
            read().pages().map(group -> hook + " pages @" + group),
            expect.map(interval -> EXPECTS.formatted(hook, Formats.length(interval))))
        .flatMap(Optional::stream)
        .toList();
  }
}
