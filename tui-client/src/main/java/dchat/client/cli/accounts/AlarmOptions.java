package dchat.client.cli.accounts;

import dchat.client.api.admin.HookCalls.Alarms;
import dchat.client.cli.common.IntervalConverter;
import dchat.client.text.Formats;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options that make an incoming webhook page a group, and notice silence. */
final class AlarmOptions {
  /** Leaves out the URL, because scripts often log standard error. */
  private static final String EXPECTS =
      "%s raises an alarm unless it gets an empty request at least every %s. Send one to its URL:"
          + " curl -fsS -X POST URL";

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
