package dchat.service;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Hosts that fail and recover, and what Alertmanager sends about them as one group. */
final class AlertGroup {
  /** Where the alert rule mentions the paging group. */
  enum Mention {
    NOWHERE,
    IN_SUMMARY,
    IN_COMMON_ANNOTATION
  }

  /** One period in which a host is down. */
  record Outage(String host, long startsAt) {
    String summary() {
      return host + " is down";
    }
  }

  /**
   * One request's body, and the truth behind it.
   *
   * @param listed those of the firing outages that weren't cut off
   */
  record Notification(String json, Set<Outage> firing, Set<Outage> listed, int truncated) {
    static final Notification NONE = new Notification("", Set.of(), Set.of(), 0);

    boolean addsNothingTo(Notification earlier) {
      return earlier.firing.containsAll(firing)
          && earlier.listed.containsAll(listed)
          && truncated <= earlier.truncated;
    }
  }

  private record Alert(Outage outage, boolean fires) {}

  private final PagingRun run;
  private final String name;
  private final Mention mention;
  private final int hosts;
  private final int maxAlerts;
  private final boolean sendsResolved;
  private final long groupInterval;
  private final long repeatInterval;
  private final int secondsPerChange;

  /** Alertmanager sorts by labels, and then cuts. */
  private final Map<String, Alert> alerts = new TreeMap<>();

  private Set<String> notifiedFiring = Set.of();
  private Set<String> notifiedResolved = Set.of();
  private long notifiedAt;
  private long flushedAt;

  AlertGroup(PagingRun run, String name, Mention mention) {
    this.run = run;
    this.name = name;
    this.mention = mention;
    hosts = run.oneOf(List.of(1, 3, 5, 5, 30));
    maxAlerts = run.oneOf(List.of(0, 0, 1, 2));
    sendsResolved = !run.oneIn(4);
    groupInterval = 1_000L * (4 + run.random.nextInt(8));
    repeatInterval = run.oneOf(List.of(1L, 6L, 6L, 240L)) * PagingRun.MINUTE;
    secondsPerChange = run.oneOf(List.of(8, 20, 60, 150));
    set(0, run.random.nextBoolean());
  }

  /** Lets a second pass. */
  Optional<Notification> next() {
    if (run.oneIn(secondsPerChange)) {
      boolean fails = run.random.nextBoolean();
      boolean isWide = run.oneIn(3);
      int chosen = run.random.nextInt(hosts);
      for (int host = 0; host < hosts; host++) {
        if (host == chosen || isWide && (!fails || !run.oneIn(4))) {
          set(host, fails);
        }
      }
      if (run.oneIn(3)) {
        int flapping = run.random.nextInt(hosts);
        set(flapping, fails);
        set(flapping, !fails);
      }
    }
    if (run.elapsed() - flushedAt < groupInterval) {
      return Optional.empty();
    }
    flushedAt = run.elapsed();
    Optional<Notification> sent = flush();
    alerts.values().removeIf(alert -> !alert.fires());
    return sent;
  }

  private void set(int number, boolean fails) {
    String host = "%s-host%02d".formatted(name, number);
    Optional<Alert> known = Optional.ofNullable(alerts.get(host));
    if (fails && known.filter(Alert::fires).isEmpty()) {
      alerts.put(host, new Alert(new Outage(host, run.elapsed()), true));
    } else if (!fails) {
      known.ifPresent(alert -> alerts.put(host, new Alert(alert.outage(), false)));
    }
  }

  /** Alertmanager compares only labels, so it misses a host that flaps between two flushes. */
  private Optional<Notification> flush() {
    Set<String> firing = hosts(true);
    Set<String> resolved = hosts(false);
    boolean isDue =
        firing.isEmpty()
            ? !notifiedFiring.isEmpty()
            : !notifiedFiring.containsAll(firing)
                || sendsResolved && !notifiedResolved.containsAll(resolved)
                || run.elapsed() - notifiedAt >= repeatInterval;
    if (!isDue) {
      return Optional.empty();
    }
    notifiedFiring = firing;
    notifiedResolved = resolved;
    notifiedAt = run.elapsed();
    List<Alert> all = alerts.values().stream().filter(it -> sendsResolved || it.fires()).toList();
    List<Alert> listed = maxAlerts == 0 ? all : all.stream().limit(maxAlerts).toList();
    int truncated = all.size() - listed.size();
    return Optional.of(
            new Notification(json(listed, truncated), firing(all), firing(listed), truncated))
        .filter(any -> !all.isEmpty());
  }

  private Set<String> hosts(boolean fires) {
    return alerts.keySet().stream()
        .filter(host -> alerts.get(host).fires() == fires)
        .collect(Collectors.toSet());
  }

  private static Set<Outage> firing(List<Alert> some) {
    return some.stream().filter(Alert::fires).map(Alert::outage).collect(Collectors.toSet());
  }

  /** The group's status is that of the alerts that are left after cutting. */
  private String json(List<Alert> listed, int truncated) {
    ObjectNode body =
        JsonNodeFactory.instance
            .objectNode()
            .put("version", "4")
            .put("groupKey", "{}:{job=\"" + name + "\"}")
            .put("status", firing(listed).isEmpty() ? "resolved" : "firing")
            .put("truncatedAlerts", truncated);
    ArrayNode array = body.putArray("alerts");
    for (Alert alert : listed) {
      Outage outage = alert.outage();
      ObjectNode one =
          array
              .addObject()
              .put("status", alert.fires() ? "firing" : "resolved")
              .put("startsAt", Instant.ofEpochMilli(outage.startsAt()).toString())
              .put("generatorURL", "http://prometheus.example/graph?host=" + outage.host());
      one.putObject("labels").put("alertname", "Down").put("instance", outage.host());
      String group = "@" + PagingModel.FIRST;
      one.putObject("annotations")
          .put("summary", outage.summary() + (mention == Mention.IN_SUMMARY ? " " + group : ""))
          .put("team", mention == Mention.IN_COMMON_ANNOTATION ? group : "operations");
    }
    return body.toString();
  }
}
