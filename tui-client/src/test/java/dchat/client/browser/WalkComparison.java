package dchat.client.browser;

import com.microsoft.playwright.Page;
import dchat.client.fake.WebBrowser;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Compares a page that has been open all along with a new tab at the same URL. {@code
 * walk/shown.js} lists what may differ.
 */
final class WalkComparison {
  static final String PROMISE = "an open page shows what a newly loaded one shows";

  /** The page spreads and delays some requests, and reads linked messages again every minute. */
  private static final Duration TO_CATCH_UP = Duration.ofSeconds(75);

  private WalkComparison() {}

  /** Returns as soon as both pages show the same. */
  static void check(Walker walker, WebBrowser browser) {
    try (Page fresh = walker.openAnew(browser)) {
      long start = System.nanoTime();
      List<String> differences;
      do {
        differences = between(Walker.shown(walker.page), Walker.shown(fresh));
      } while (!differences.isEmpty() && System.nanoTime() - start < TO_CATCH_UP.toNanos());
      if (!differences.isEmpty()) {
        String report = "%s, at %s:%n%s";
        throw new AssertionError(
            report.formatted(PROMISE, walker.page.url(), String.join("\n", differences)));
      }
    }
  }

  private static List<String> between(
      Map<String, List<String>> open, Map<String, List<String>> fresh) {
    List<String> differences = new ArrayList<>();
    open.forEach(
        (part, lines) -> {
          List<String> expected = fresh.getOrDefault(part, List.of());
          if (!lines.equals(expected)) {
            List<String> surplus = without(lines, expected);
            List<String> missing = without(expected, lines);
            differences.add(
                surplus.isEmpty() && missing.isEmpty()
                    ? "  %s: in the order %s, not %s".formatted(part, lines, expected)
                    : "  %s: only open %s, only new %s".formatted(part, surplus, missing));
          }
        });
    return differences;
  }

  private static List<String> without(List<String> lines, List<String> others) {
    List<String> rest = new ArrayList<>(lines);
    others.forEach(rest::remove);
    return rest;
  }
}
