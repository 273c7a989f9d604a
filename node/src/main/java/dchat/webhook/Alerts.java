package dchat.webhook;

import static dchat.slack.Values.joined;
import static dchat.slack.Values.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.command.NamedThread;
import dchat.service.MentionSyntax;
import dchat.service.Tokens;
import dchat.slack.State;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the alerts that Alertmanager sends to {@code webhook_configs}, and Grafana does, too. The
 * text begins with one line for each alert, because clients fold long messages. Details follow.
 */
final class Alerts {
  private static final String NAME = "alertname";
  private static final String STARTED = "startsAt";
  private static final String INSTANCE = "instance=";
  private static final List<String> SUMMARIES = List.of("summary", "message", "description");
  private static final List<String> LINKS =
      List.of("generatorURL", "dashboardURL", "panelURL", "imageURL", "silenceURL");

  private static final Pattern BETWEEN_WORDS = Pattern.compile("[.:]?[\\s,;()\"']++|[.:]$");

  /** The newest firing alert comes first, so that neither folding nor a limit hides it. */
  private static final Comparator<JsonNode> NEWS_FIRST =
      Comparator.comparing(Alerts::isResolved)
          .thenComparing(
              alert -> isResolved(alert) ? "" : text(alert, STARTED), Comparator.reverseOrder());

  private Alerts() {}

  static ProgramMessage read(ObjectNode group) {
    List<JsonNode> alerts = group.path("alerts").valueStream().sorted(NEWS_FIRST).toList();
    if (alerts.isEmpty()) {
      return new ProgramMessage("");
    }
    Set<String> commonLabels = common(alerts, Alerts::labels);
    commonLabels.removeIf(label -> label.startsWith(INSTANCE));
    Set<String> commonDetails = common(alerts, Alerts::details);
    List<String> lines = new ArrayList<>();
    alerts.forEach(alert -> lines.add(silencedIfOver(line(alert, commonLabels), alert, alerts)));
    int truncated = truncated(group);
    lines.add(truncated > 0 ? "… " + truncated + " more alerts" : "");
    lines.add(String.join(", ", commonLabels));
    lines.addAll(commonDetails);
    for (JsonNode alert : alerts) {
      String own = joined("\n", details(alert).filter(one -> !commonDetails.contains(one)));
      if (!own.isEmpty()) {
        Stream<String> labels = labels(alert).filter(one -> !commonLabels.contains(one));
        String heading = joined(" ", name(alert), bracketed(labels));
        lines.add(silencedIfOver("\n" + heading + ":\n" + own, alert, alerts));
      }
    }
    lines.add(joined(" ", addedMentions(group, lines)));
    lines.add(text(group, "externalURL"));
    return new ProgramMessage(
        joined("\n", lines.stream()), Optional.empty(), Optional.empty(), thread(group, alerts));
  }

  /** While another alert fires, so does the message, and a resolved alert's mention would page. */
  private static String silencedIfOver(String text, JsonNode alert, List<JsonNode> sorted) {
    boolean anotherFires = !isResolved(sorted.getFirst());
    return isResolved(alert) && anotherFires ? MentionSyntax.withoutMarks(text) : text;
  }

  /** Senders compute {@code status} after cutting the list, so a truncated group never ends. */
  private static ThreadFields thread(ObjectNode group, List<JsonNode> alerts) {
    List<JsonNode> firing = alerts.stream().filter(alert -> !isResolved(alert)).toList();
    List<String> hashes = firing.stream().limit(NamedThread.MAX_ALERTS).map(Alerts::hash).toList();
    int truncated = truncated(group) + firing.size() - hashes.size();
    boolean isFiring = !firing.isEmpty() || text(group, "status").equals("firing");
    boolean isWatchdog =
        !firing.isEmpty() && alerts.stream().map(Alerts::name).allMatch("Watchdog"::equals);
    return new ThreadFields(
        text(group, "groupKey"),
        "",
        isFiring ? "firing" : truncated > 0 ? "" : "resolved",
        Optional.of(new ThreadFields.Group(hashes, truncated, isWatchdog)),
        false);
  }

  private static int truncated(ObjectNode group) {
    return Math.clamp(group.path("truncatedAlerts").asLong(), 0, 1_000_000_000);
  }

  /** Grafana's title and message repeat the alerts, but people add mentions there. */
  private static Stream<String> addedMentions(ObjectNode group, List<String> lines) {
    String added = text(group, "title") + "\n" + text(group, "message");
    if (!added.contains("@")) {
      return Stream.empty();
    }
    // Also those of resolved alerts, which must stay silent.
    String shown = String.join("\n", lines).replace("\u2060", "");
    Set<String> known = Set.copyOf(MentionSyntax.namesExcept(Set.of(), shown));
    return MentionSyntax.namesExcept(known, added).stream().map("@"::concat);
  }

  /** With its start, an alert that fires again is new even if its end was never reported. */
  private static String hash(JsonNode alert) {
    return Tokens.hash(alert.path("labels") + text(alert, STARTED))
        .substring(0, NamedThread.ALERT_DIGITS);
  }

  private static boolean isResolved(JsonNode alert) {
    return text(alert, "status").equals("resolved");
  }

  private static String name(JsonNode alert) {
    return text(alert.path("labels"), NAME);
  }

  private static String summary(JsonNode alert) {
    return text(alert.path("annotations"), SUMMARIES.toArray(String[]::new));
  }

  /** For example {@code 🔴 InstanceDown: db1 doesn't answer (job=node)}. */
  private static String line(JsonNode alert, Set<String> commonLabels) {
    String summary = summary(alert).strip().replaceAll("\\s+", " ");
    Set<String> words = BETWEEN_WORDS.splitAsStream(summary).collect(Collectors.toSet());
    Stream<String> ownLabels =
        labels(alert)
            .filter(label -> !commonLabels.contains(label))
            .filter(label -> !words.contains(label.substring(label.indexOf('=') + 1)));
    String title = joined(": ", words.contains(name(alert)) ? "" : name(alert), summary);
    return (isResolved(alert) ? State.GOOD.mark("resolved: ") : State.BAD.mark(""))
        + joined(" ", title, bracketed(ownLabels));
  }

  private static String bracketed(Stream<String> labels) {
    String all = joined(", ", labels);
    return all.isEmpty() ? "" : "(" + all + ")";
  }

  private static Stream<String> labels(JsonNode alert) {
    return pairs(alert.path("labels"), "=", Set.of(NAME));
  }

  private static Stream<String> details(JsonNode alert) {
    JsonNode annotations = alert.path("annotations");
    Set<String> summary =
        SUMMARIES.stream()
            .filter(name -> text(annotations, name).equals(summary(alert)))
            .collect(Collectors.toSet());
    return Stream.of(
            pairs(annotations, ": ", summary),
            Stream.of(joined(", ", pairs(alert.path("values"), "=", Set.of()))),
            LINKS.stream().map(link -> text(alert, link)))
        .flatMap(Function.identity())
        .filter(detail -> !detail.isEmpty());
  }

  /** Names that begin with two underscores are for Prometheus' and Grafana's own use. */
  private static Stream<String> pairs(JsonNode object, String between, Set<String> except) {
    return object
        .propertyStream()
        .filter(pair -> !except.contains(pair.getKey()) && !pair.getKey().startsWith("__"))
        .map(pair -> pair.getKey() + between + pair.getValue().asText("").strip());
  }

  private static Set<String> common(List<JsonNode> alerts, Function<JsonNode, Stream<String>> of) {
    Set<String> common = new LinkedHashSet<>(of.apply(alerts.getFirst()).toList());
    alerts.forEach(alert -> common.retainAll(of.apply(alert).collect(Collectors.toSet())));
    return common;
  }
}
