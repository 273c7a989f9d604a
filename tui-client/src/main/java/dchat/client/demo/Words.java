package dchat.client.demo;

import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** Formats parts of the demo's reports. */
final class Words {
  private Words() {}

  /** Returns, for example, {@code node0, node1 and node2}. */
  static String list(List<String> nodes) {
    return String.join(", ", nodes).replaceFirst(", (\\w+)$", " and $1");
  }

  static String seconds(Duration time) {
    return String.format(Locale.ROOT, "%.1f s", time.toNanos() / 1e9);
  }
}
