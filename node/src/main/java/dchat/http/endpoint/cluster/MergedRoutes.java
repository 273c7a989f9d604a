package dchat.http.endpoint.cluster;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Hides from a metrics page what people do, such as sending direct messages. A proxy on a private
 * address can make any visitor look like a scraper that needs no token.
 */
final class MergedRoutes {
  private static final Pattern ROUTE =
      Pattern.compile("route=\"(?!/(?:health|live|ready|started)\")[^\"]*\"");

  private MergedRoutes() {}

  /** Returns the page with all routes but the probes merged into the route {@code other}. */
  static String of(String page) {
    // Keeps the order, because a histogram's buckets must follow each other and their header.
    Map<String, String> values = new LinkedHashMap<>();
    for (String line : page.lines().toList()) {
      String merged = ROUTE.matcher(line).replaceFirst("route=\"other\"");
      int end = line.startsWith("#") ? merged.length() : merged.lastIndexOf(' ');
      String series = merged.substring(0, end);
      values.merge(series, merged.substring(end), (one, other) -> combine(series, one, other));
    }
    var text = new StringBuilder();
    values.forEach((series, value) -> text.append(series).append(value).append('\n'));
    return text.toString();
  }

  private static String combine(String series, String one, String other) {
    double first = Double.parseDouble(one);
    double second = Double.parseDouble(other);
    return " " + (series.contains("_max{") ? Math.max(first, second) : first + second);
  }
}
