package dchat.client.bench;

import dchat.client.cli.common.DurationConverter;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalDouble;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.TypeConversionException;

/** The options of {@code bench} that describe the load. */
final class LoadOptions {
  private static final int CLOSED_LOOP_CLIENTS = 16;
  private static final int OPEN_LOOP_CLIENTS = 256;
  private static final int MAX_CLIENTS = 10_000;
  private static final double MAX_RATE = 1_000_000;
  private static final int MAX_TEXT_BYTES = 1 << 20;
  private static final int MAX_LINES = 10_000;
  private static final int MAX_FAILOVERS = 1_000;
  private static final int PEOPLE_PER_ROOM = 20;
  private static final int ROOMS_PER_PERSON = 5;
  private static final double SECONDS_PER_MESSAGE = 50;

  @Option(
      names = "--people",
      paramLabel = "N",
      defaultValue = "0",
      description = {
        "Register N accounts that post, read and reconnect like browsers, and check that each gets"
            + " each of its messages once. Spawned nodes use TLS.",
        "Defaults: --rate N/50, --room-count N/20, --joined-rooms 5."
      })
  private int people;

  @Option(
      names = "--clients",
      paramLabel = "N",
      description = {
        "Simultaneous clients. Each sends its next request when the last one is answered.",
        "Default: 16. With --rate: at most 256, as many as needed."
      })
  private Optional<Integer> clients = Optional.empty();

  @Option(
      names = "--rate",
      paramLabel = "R",
      description = "Start R requests per second, even if earlier ones aren't answered yet.")
  private Optional<Double> rate = Optional.empty();

  @Option(
      names = "--duration",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description = {
        "How long to measure: 30s, 2m. Default: 10s.",
        "With --failover or --rolling-restart: how long to continue after the last restart."
            + " Default: 15s."
      })
  private Optional<Duration> duration = Optional.empty();

  @Option(
      names = "--warmup",
      paramLabel = "TIME",
      defaultValue = "3s",
      converter = DurationConverter.class,
      description = "How long to warm up before measuring. Default: ${DEFAULT-VALUE}.")
  private Duration warmup;

  @Option(
      names = "--size",
      paramLabel = "BYTES",
      defaultValue = "200",
      description = "Length of a message in bytes. Default: ${DEFAULT-VALUE}.")
  private int size;

  @Option(
      names = "--room-count",
      paramLabel = "N",
      description = "Number of rooms to post in. Default: 1.")
  private Optional<Integer> roomCount = Optional.empty();

  @Option(
      names = "--lines-per-request",
      paramLabel = "N",
      defaultValue = "1",
      description = "Messages per request. Default: ${DEFAULT-VALUE}.")
  private int lines;

  @Option(
      names = "--reads",
      paramLabel = "PERCENT",
      defaultValue = "0%",
      converter = PercentConverter.class,
      description = "Share of reads from one node. Default: ${DEFAULT-VALUE}.")
  private int reads;

  @Option(
      names = "--linearizable",
      paramLabel = "PERCENT",
      defaultValue = "0%",
      converter = PercentConverter.class,
      description = "Share of linearizable reads. Default: ${DEFAULT-VALUE}.")
  private int linearizable;

  @Option(
      names = "--subscribers",
      paramLabel = "N",
      defaultValue = "0",
      description = "Number of event streams, spread over the nodes. Default: none.")
  private int subscribers;

  @Option(
      names = "--joined-rooms",
      paramLabel = "N",
      defaultValue = "0",
      description = {
        "Each event stream follows only N of the rooms. With --subscribers, registers up to ten"
            + " accounts.",
        "Default: streams of guests, with all rooms."
      })
  private int joinedRooms;

  @Option(
      names = "--failover",
      paramLabel = "N",
      defaultValue = "0",
      description = "Kill the leader N times and measure how long writing fails. Needs --spawn.")
  private int failovers;

  @Option(
      names = "--rolling-restart",
      description = "Restart each node gracefully, one at a time. Needs --spawn.")
  private boolean rolling;

  @Option(
      names = "--restart-pause",
      paramLabel = "TIME",
      defaultValue = "1s",
      converter = DurationConverter.class,
      description =
          "Time from a restarted node being ready to the next kill or stop. Default:"
              + " ${DEFAULT-VALUE}.")
  private Duration restartPause;

  /**
   * Returns the plan.
   *
   * @throws ParameterException if the options contradict each other
   */
  LoadPlan plan(CommandSpec command, boolean spawned) {
    require(command, people >= 0 && people <= MAX_CLIENTS, "--people must be 0 to " + MAX_CLIENTS);
    require(
        command,
        people == 0 || subscribers == 0 && reads == 0 && linearizable == 0 && lines == 1,
        "--people can't be used with --subscribers, --reads, --linearizable or"
            + " --lines-per-request");
    int rooms = roomCount.orElse(Math.max(1, people / PEOPLE_PER_ROOM));
    int joined = people > 0 && joinedRooms == 0 ? Math.min(ROOMS_PER_PERSON, rooms) : joinedRooms;
    Optional<Double> pace =
        people == 0 ? rate : rate.or(() -> Optional.of(Math.max(1, people / SECONDS_PER_MESSAGE)));
    int most = clients.orElse(pace.isPresent() ? OPEN_LOOP_CLIENTS : CLOSED_LOOP_CLIENTS);
    require(command, most >= 1 && most <= MAX_CLIENTS, "--clients must be 1 to " + MAX_CLIENTS);
    require(
        command,
        rate.isEmpty() || rate.get() > 0 && rate.get() <= MAX_RATE,
        "--rate must be more than 0 and at most 1000000 per second");
    Duration length = duration.orElse(Duration.ofSeconds(failovers > 0 || rolling ? 15 : 10));
    require(command, length.isPositive(), "--duration must be more than 0");
    require(command, size >= 1 && size <= MAX_TEXT_BYTES, "--size must be 1 to " + MAX_TEXT_BYTES);
    require(
        command,
        rooms >= 1 && rooms <= LoadPlan.MAX_ROOMS,
        "--room-count must be 1 to " + LoadPlan.MAX_ROOMS);
    require(command, lines >= 1 && lines <= MAX_LINES, "--lines-per-request must be 1 to 10000");
    require(
        command,
        reads + linearizable <= 100,
        "--reads and --linearizable together must be at most 100%");
    require(
        command,
        subscribers >= 0 && subscribers <= MAX_CLIENTS,
        "--subscribers must be 0 to " + MAX_CLIENTS);
    require(
        command,
        joinedRooms >= 0 && joinedRooms <= rooms,
        "--joined-rooms must be 0 to --room-count");
    require(
        command,
        joinedRooms == 0 || subscribers + people > 0,
        "--joined-rooms needs --subscribers or --people");
    require(command, failovers >= 0 && failovers <= MAX_FAILOVERS, "--failover must be 0 to 1000");
    require(command, failovers == 0 || spawned, "--failover needs --spawn, because it kills nodes");
    require(
        command,
        failovers == 0 || reads + linearizable < 100,
        "--failover needs writes to measure");
    require(command, !rolling || spawned, "--rolling-restart needs --spawn");
    require(command, !rolling || failovers == 0, "use --failover or --rolling-restart, not both");
    return new LoadPlan(
        most,
        pace.map(OptionalDouble::of).orElseGet(OptionalDouble::empty),
        warmup,
        length,
        size,
        rooms,
        lines,
        reads,
        linearizable,
        subscribers,
        joined,
        people,
        failovers,
        rolling,
        restartPause);
  }

  /** Describes the plan in words. */
  static String describe(LoadPlan plan) {
    StringBuilder words = new StringBuilder();
    plan.ratePerSecond()
        .ifPresentOrElse(
            rate ->
                words
                    .append(BigDecimal.valueOf(rate).stripTrailingZeros().toPlainString())
                    .append(" requests per second, at most ")
                    .append(plan.clients())
                    .append(" at once"),
            () -> words.append(plan.clients()).append(" clients"));
    words.append(", lines of ").append(plan.textBytes()).append(" bytes");
    if (plan.linesPerRequest() > 1) {
      words.append(", ").append(plan.linesPerRequest()).append(" per request");
    }
    if (plan.rooms() > 1) {
      words.append(", ").append(plan.rooms()).append(" rooms");
    }
    if (plan.subscribers() > 0) {
      words.append(", ").append(plan.subscribers()).append(" event streams");
    }
    if (plan.people() > 0) {
      words.append(", ").append(plan.people()).append(" people with event streams");
    }
    if (plan.joinedRooms() > 0) {
      words.append(" of ").append(plan.joinedRooms()).append(" rooms each");
    }
    String restarts =
        plan.rollingRestart() ? "a rolling restart" : plan.failovers() + " kills of the leader";
    String length =
        (plan.restartsNodes() ? restarts + " and " : "") + seconds(plan.duration()) + " s";
    return words
        .append("; ")
        .append(length)
        .append(" after ")
        .append(seconds(plan.warmup()))
        .append(" s of warm-up")
        .toString();
  }

  private static String seconds(Duration time) {
    return time.toMillis() % 1000 == 0 ? "" + time.toSeconds() : "" + time.toMillis() / 1000.0;
  }

  private static void require(CommandSpec command, boolean condition, String otherwise) {
    if (!condition) {
      throw new ParameterException(command.commandLine(), otherwise);
    }
  }

  /** {@code 20%} or {@code 20}. */
  static final class PercentConverter implements ITypeConverter<Integer> {
    @Override
    public Integer convert(String text) {
      String number = text.endsWith("%") ? text.substring(0, text.length() - 1) : text;
      if (!number.matches("\\d{1,2}|100")) {
        throw new TypeConversionException("'" + text + "' isn't a percentage such as 20%");
      }
      return Integer.valueOf(number);
    }
  }
}
