package dchat.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A proxy on the node's machine can make any visitor look like a local scraper. */
@Tag("gate")
class MetricsPrivacyTest {
  private static final String REQUESTS = "dchat_http_requests_seconds";

  @Test
  void only_a_token_shows_requests_by_route(@TempDir Path data) throws Exception {
    try (var node = new SingleNode(data)) {
      String owner = node.register("olga");
      String member = node.register("ann");
      String full = node.get(owner, "/metrics");
      assertThat(full).contains("route=\"/v1/session\"", "route=\"/v1/accounts\"");

      for (String page :
          List.of(node.metrics(), node.get(member, "/metrics"), node.get("wrong", "/metrics"))) {
        assertThat(page).contains("route=\"/ready\"").doesNotContain("route=\"/v1");
        assertThat(page.lines().map(line -> line.substring(0, line.lastIndexOf(' '))))
            .filteredOn(series -> series.startsWith(REQUESTS))
            .doesNotHaveDuplicates();
        assertThat(posts(page, "_count")).containsExactly(4.0);
        assertThat(posts(page, "_bucket")).hasSize(15).isSorted().endsWith(4.0);
        assertThat(posts(page, "_max"))
            .containsExactly(posts(full, "_max").stream().reduce(0.0, Math::max));
        assertThat(posts(page, "_sum"))
            .containsExactly(posts(full, "_sum").stream().reduce(0.0, Double::sum));
      }
    }
  }

  private static List<Double> posts(String page, String suffix) {
    return page.lines()
        .filter(line -> line.startsWith(REQUESTS + suffix) && line.contains("method=\"POST\""))
        .map(line -> Double.valueOf(line.substring(line.lastIndexOf(' ') + 1)))
        .toList();
  }
}
