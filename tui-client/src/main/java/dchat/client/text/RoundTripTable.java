package dchat.client.text;

import dchat.client.api.common.ClusterStatus;
import dchat.client.api.common.Survey;
import dchat.client.api.common.Timing;
import dchat.client.unicode.Sanitizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The round trips between the members, with one row for each node that has reported them. */
final class RoundTripTable {
  private RoundTripTable() {}

  /** Returns an empty line and the table, or nothing if there is no line to describe. */
  static List<String> lines(Survey survey, List<ClusterStatus.Member> members) {
    List<String> ids = members.stream().map(ClusterStatus.Member::id).toList();
    List<List<String>> rows = new ArrayList<>();
    for (String id : ids) {
      survey
          .stateOf(id)
          .flatMap(ClusterStatus::timing)
          .ifPresent(timing -> rows.add(row(id, timing, ids)));
    }
    if (ids.size() < 2 || rows.isEmpty()) {
      return List.of();
    }
    List<String> heading = new ArrayList<>(List.of("ROUND TRIP"));
    ids.forEach(id -> heading.add("to " + Sanitizer.line(id)));
    heading.add("ELECTION TIMEOUT");
    rows.addFirst(heading);
    List<String> lines = new ArrayList<>(List.of(""));
    lines.addAll(PlainFormat.table(rows));
    return lines;
  }

  private static List<String> row(String from, Timing timing, List<String> ids) {
    List<String> row = new ArrayList<>(List.of("from " + Sanitizer.line(from)));
    for (String to : ids) {
      row.add(
          Optional.ofNullable(timing.roundTripMillis().get(to))
              .map(millis -> millis < 1 ? "<1 ms" : Math.round(millis) + " ms")
              .orElse("-"));
    }
    row.add(timing.minTimeoutMillis() + "-" + timing.maxTimeoutMillis() + " ms");
    return row;
  }
}
