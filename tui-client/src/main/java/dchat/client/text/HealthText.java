package dchat.client.text;

import dchat.client.api.cluster.Health;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Describes the cluster's health. */
public final class HealthText {
  private HealthText() {}

  /** Returns the summary, what is wrong, the nodes and the last backup. */
  public static List<String> of(Health health) {
    List<String> lines = new ArrayList<>(List.of(health.summary()));
    for (Health.Matter matter : health.matters()) {
      lines.add("! " + matter.text());
      lines.add("  " + matter.advice());
    }
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("NODE", "STATE", "FREE DISK", "CERTIFICATE UNTIL"));
    health.nodes().forEach(node -> rows.add(row(node)));
    lines.addAll(PlainFormat.table(rows));
    lines.add("last backup: " + health.lastBackup().map(Formats::time).orElse("none is known"));
    return lines;
  }

  private static List<String> row(Health.Node node) {
    return List.of(
        node.id(),
        node.state().replace('-', ' ') + (node.leader() ? ", leads" : ""),
        node.diskFreeBytes()
            .map(bytes -> String.format(Locale.ROOT, "%.1f GiB", bytes / (double) (1L << 30)))
            .orElse("-"),
        node.certificateExpires().map(Formats::day).orElse("-"));
  }
}
