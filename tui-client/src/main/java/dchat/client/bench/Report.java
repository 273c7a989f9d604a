package dchat.client.bench;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.HdrHistogram.Histogram;

/**
 * The result of a measurement.
 *
 * @param seconds length of the measurement
 * @param nodes number of members
 * @param latencies by kind, in microseconds; only the kinds that were measured
 * @param completed by kind: messages, reads, or messages times streams
 * @param errors requests that finally failed, by kind
 * @param retries repeated requests, by reason
 * @param gaps how long writing stopped after each kill
 * @param longestPause without an acknowledged write
 * @param ownCpu CPU time of the load generator itself
 * @param usage of each node, if they were spawned
 * @param streamedBytes what all event streams have received
 * @param balance of the check that people get each message once, if it was completed
 * @param elections how many terms have begun, including the preparation and warm-up
 */
public record Report(
    LoadPlan plan,
    int nodes,
    double seconds,
    Map<Kind, Histogram> latencies,
    Map<Kind, Long> completed,
    Map<String, Long> errors,
    Map<String, Long> retries,
    Measurements.Failures failures,
    List<Measurements.Restart> restarts,
    List<Duration> gaps,
    Duration longestPause,
    Duration ownCpu,
    List<Victims.Usage> usage,
    long streamedBytes,
    Optional<Ledger.Balance> balance,
    Optional<Long> elections) {
  private static final long MEGABYTE = 1_000_000;

  /** Returns whether a person's stream has lacked a message, or had one twice. */
  public boolean hasWrongDeliveries() {
    return balance.filter(found -> !found.isExact()).isPresent();
  }

  /** Returns whether any request succeeded. */
  public boolean hasResults() {
    return requests() > 0 || completed.values().stream().anyMatch(count -> count > 0);
  }

  private long requests() {
    return latencies.entrySet().stream()
        .filter(e -> e.getKey() != Kind.DELIVERY)
        .mapToLong(e -> e.getValue().getTotalCount())
        .sum();
  }

  private long errorCount() {
    return errors.values().stream().mapToLong(Long::longValue).sum();
  }

  private double perSecond(Kind kind) {
    return perSecond(completed.getOrDefault(kind, 0L));
  }

  private double perSecond(long amount) {
    return seconds > 0 ? amount / seconds : 0;
  }

  /** Returns the result as one line of JSON. Times are whole microseconds, rates per second. */
  public String json() {
    ObjectNode root = new ObjectMapper().createObjectNode();
    root.put(Kind.WRITE.rateField, rounded(perSecond(Kind.WRITE)));
    latencies.forEach(
        (kind, histogram) -> {
          root.put(kind.rateField, rounded(perSecond(kind)));
          root.put(kind.prefix + "p50_us", micros(histogram, 50));
          root.put(kind.prefix + "p90_us", micros(histogram, 90));
          root.put(kind.prefix + "p99_us", micros(histogram, 99));
          root.put(kind.prefix + "p999_us", micros(histogram, 99.9));
          root.put(kind.prefix + "max_us", micros(histogram, 100));
        });
    elections.ifPresent(count -> root.put("elections", count));
    root.put("errors", errorCount());
    root.set("errors_by_kind", counts(errors));
    root.put("failed_messages", failures.messages());
    root.put("failed_other_requests", failures.otherRequests());
    root.put("dropped_optional_requests", failures.optionalRequests());
    for (Measurements.Restart restart : restarts) {
      ObjectNode entry = root.withArrayProperty("restarts").addObject();
      entry.put("node", restart.node()).put("at_ms", restart.at().toMillis());
      slowest(restart).ifPresent(micros -> entry.put("delivery_max_us", micros));
    }
    root.set("retries_by_reason", counts(retries));
    root.put("clients", plan.clients());
    plan.ratePerSecond().ifPresent(rate -> root.put("rate", rate));
    root.put("nodes", nodes);
    root.put("seconds", rounded(seconds));
    root.put("text_bytes", plan.textBytes());
    root.put("rooms", plan.rooms());
    root.put("lines_per_request", plan.linesPerRequest());
    root.put("subscribers", plan.subscribers());
    root.put("joined_rooms", plan.joinedRooms());
    root.put("stream_bytes_per_second", Math.round(perSecond(streamedBytes)));
    root.put("people", plan.people());
    balance.ifPresent(
        found ->
            root.put("deliveries_expected", found.expected())
                .put("deliveries_lost", found.lost())
                .put("deliveries_doubled", found.doubled()));
    if (latencies.containsKey(Kind.WRITE)) {
      root.put("longest_pause_ms", longestPause.toMillis());
    }
    nodeCpu().ifPresent(cpu -> putCpu(root, "node_", cpu));
    for (Victims.Usage used : usage) {
      ObjectNode node = root.withArrayProperty("by_node").addObject().put("node", used.node());
      putCpu(node, "", used.cpu());
      used.residentBytes().ifPresent(bytes -> node.put("memory_mb", bytes / MEGABYTE));
    }
    root.put("generator_cpu_ms_per_second", rounded(perSecond(ownCpu.toMillis())));
    root.put("generator_cpu_us_per_request", rounded(ownMicrosPerRequest()));
    if (!gaps.isEmpty()) {
      Histogram gapMillis = gapMillis();
      root.put("gaps", gaps.size());
      root.put("gap_min_ms", gapMillis.getMinValue());
      root.put("gap_median_ms", gapMillis.getValueAtPercentile(50));
      root.put("gap_p99_ms", gapMillis.getValueAtPercentile(99));
      root.put("gap_max_ms", gapMillis.getMaxValue());
    }
    return root.toString();
  }

  private static Optional<Long> slowest(Measurements.Restart restart) {
    return Optional.of(restart.slowestMicros().get()).filter(micros -> micros > 0);
  }

  private Optional<Duration> nodeCpu() {
    return usage.stream().map(Victims.Usage::cpu).reduce(Duration::plus);
  }

  private Optional<Long> microsPerMessage(Duration cpu) {
    long messages = completed.getOrDefault(Kind.WRITE, 0L);
    return messages == 0 ? Optional.empty() : Optional.of(cpu.toNanos() / 1000 / messages);
  }

  private void putCpu(ObjectNode json, String prefix, Duration cpu) {
    json.put(prefix + "cpu_ms_per_second", rounded(perSecond(cpu.toMillis())));
    microsPerMessage(cpu).ifPresent(micros -> json.put(prefix + "cpu_us_per_message", micros));
  }

  private String cpuWords(Duration cpu) {
    return format("%,.0f ms of CPU per second", perSecond(cpu.toMillis()))
        + microsPerMessage(cpu).map(micros -> format(", %,d us per message", micros)).orElse("");
  }

  /** Returns null if nothing was measured, because 0 would look like an excellent latency. */
  private static Long micros(Histogram histogram, double percentile) {
    return percentile(histogram, percentile).orElse(null);
  }

  private static Optional<Long> percentile(Histogram histogram, double percentile) {
    return histogram.getTotalCount() == 0
        ? Optional.empty()
        : Optional.of(histogram.getValueAtPercentile(percentile));
  }

  private static ObjectNode counts(Map<String, Long> counts) {
    ObjectNode node = new ObjectMapper().createObjectNode();
    counts.forEach(node::put);
    return node;
  }

  private static double rounded(double value) {
    return Math.round(value * 10) / 10.0;
  }

  private double ownMicrosPerRequest() {
    return requests() == 0 ? 0 : ownCpu.toNanos() / 1000.0 / requests();
  }

  private Histogram gapMillis() {
    Histogram histogram = new Histogram(3);
    gaps.forEach(gap -> histogram.recordValue(gap.toMillis()));
    return histogram;
  }

  /** Returns the result as text for people. */
  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    lines.add(
        format(
            "%-18s%12s%10s%10s%10s%10s%10s",
            "", "per second", "p50", "p90", "p99", "p99.9", "max"));
    latencies.forEach((kind, h) -> lines.add(row(kind.title, perSecond(kind), h)));
    String verb = plan.rollingRestart() ? "stopped" : "killed";
    for (Measurements.Restart restart : restarts) {
      lines.add(
          format("%s %s at %d s", restart.node(), verb, restart.at().toSeconds())
              + slowest(restart).map(micros -> ": slowest delivery " + time(micros)).orElse(""));
    }
    if (!gaps.isEmpty()) {
      Histogram gap = gapMillis();
      lines.add(
          format(
              "%d kills of the leader: no writes for %d ms (median; min %d, p99 %d, max" + " %d)",
              gaps.size(),
              gap.getValueAtPercentile(50),
              gap.getMinValue(),
              gap.getValueAtPercentile(99),
              gap.getMaxValue()));
    }
    if (latencies.containsKey(Kind.WRITE)) {
      lines.add(format("longest pause in writes: %,d ms", longestPause.toMillis()));
    }
    balance.ifPresent(
        found ->
            lines.add(
                format(
                    "deliveries: %,d expected, %,d lost, %,d doubled",
                    found.expected(), found.lost(), found.doubled())));
    elections.ifPresent(
        count -> lines.add("elections (new terms), including the warm-up: " + count));
    lines.add(
        format(
            "failed: %,d messages, %,d other requests",
            failures.messages(), failures.otherRequests()));
    if (failures.optionalRequests() > 0) {
      lines.add(format("optional requests skipped or failed: %,d", failures.optionalRequests()));
    }
    lines.add("errors: " + words(errors));
    if (!retries.isEmpty()) {
      lines.add("retries: " + words(retries));
    }
    if (latencies.containsKey(Kind.DELIVERY)) {
      lines.add(format("event streams: %,.0f bytes per second", perSecond(streamedBytes)));
    }
    for (Victims.Usage used : usage) {
      OptionalLong bytes = used.residentBytes();
      String memory =
          bytes.isPresent() ? format(", %,d MB of memory", bytes.getAsLong() / MEGABYTE) : "";
      lines.add(used.node() + ": " + cpuWords(used.cpu()) + memory);
    }
    nodeCpu().ifPresent(cpu -> lines.add("all nodes: " + cpuWords(cpu)));
    lines.add(
        format(
            "load generator: %,.0f ms of CPU per second, %.1f us per request",
            perSecond(ownCpu.toMillis()), ownMicrosPerRequest()));
    return lines;
  }

  private static String row(String title, double perSecond, Histogram h) {
    return format(
        "%-18s%12s%10s%10s%10s%10s%10s",
        title,
        format("%,.0f", perSecond),
        time(h, 50),
        time(h, 90),
        time(h, 99),
        time(h, 99.9),
        time(h, 100));
  }

  private static String time(Histogram histogram, double percentile) {
    return percentile(histogram, percentile).map(Report::time).orElse("-");
  }

  /** Formats a time in a suitable unit. */
  static String time(long micros) {
    if (micros >= 10_000_000) {
      return format("%.1f s", micros / 1e6);
    }
    return micros >= 100_000 ? format("%.0f ms", micros / 1e3) : format("%.2f ms", micros / 1e3);
  }

  private static String words(Map<String, Long> counts) {
    return counts.isEmpty()
        ? "none"
        : counts.entrySet().stream()
            .map(e -> e.getValue() + " x " + e.getKey())
            .collect(Collectors.joining(", "));
  }

  private static String format(String pattern, Object... values) {
    return String.format(Locale.ROOT, pattern, values);
  }
}
