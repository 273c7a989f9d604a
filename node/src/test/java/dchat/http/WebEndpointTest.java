package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.service.NodeName;
import dchat.verification.VerificationStatus;
import java.net.http.HttpRequest;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How a node serves the browser client, and which web pages may read its responses. */
@Tag("gate")
class WebEndpointTest extends HttpTest {
  @BeforeEach
  void open() throws Exception {
    start(
        "allowed-origins = [\"https://tools.example.org\"]",
        "page-connects-to = [\"http://127.0.0.1:9123\"]");
  }

  /** Sends the preflight request that browsers send before a request to another node. */
  private HttpFixture.Reply preflight(String origin) {
    return node.send(
        node.request("/chat")
            .method("OPTIONS", HttpRequest.BodyPublishers.noBody())
            .headers("Origin", origin, "Access-Control-Request-Method", "POST")
            .build());
  }

  @Test
  void the_page_runs_only_its_own_scripts_and_connects_only_to_the_cluster() {
    HttpFixture.Reply page = node.get("/");
    assertThat(page.status()).isEqualTo(200);
    assertThat(page.header("Content-Type")).hasValue("text/html; charset=UTF-8");
    String policy = page.header("Content-Security-Policy").orElseThrow();
    assertThat(policy)
        .contains("default-src 'none'", "script-src 'self'", "frame-ancestors 'none'")
        .contains("require-trusted-types-for 'script'")
        .contains("connect-src 'self' http://127.0.0.1:9000 http://127.0.0.1:9001")
        .contains(" http://127.0.0.1:9123;")
        .doesNotContain("unsafe", "*");
    assertThat(page.body()).doesNotContain("{{");
  }

  @Test
  void a_public_name_of_a_member_may_be_used_and_its_pages_may_write() {
    String url = "https://n0.chat.example.org";
    List<String> none = List.of();
    assertThat(preflight(url).status()).isEqualTo(403);

    node.ownName.set(new NodeName(url, List.of(url), "", false, none, none, none, "", false));

    assertThat(preflight(url).header("Access-Control-Allow-Origin")).hasValue(url);
    assertThat(preflight(url + ":3000").status()).as("another service").isEqualTo(403);
    assertThat(node.get("/v1/cluster").body()).contains("\"publicUrl\":\"" + url);
  }

  @Test
  void a_node_with_wrong_tables_does_not_offer_itself_as_a_standby() {
    String origin = "http://127.0.0.1:9001";
    assertThat(preflight(origin).header("X-DChat-Node")).hasValue("node0");

    node.verification.set(
        new VerificationStatus(Optional.empty(), List.of(), Optional.empty(), true));

    assertThat(preflight(origin).status()).isEqualTo(204);
    assertThat(preflight(origin).header("X-DChat-Node")).isEmpty();
  }

  @Test
  void a_stopping_node_does_not_offer_itself_as_a_standby() {
    node.server.drain();
    assertThat(preflight("http://127.0.0.1:9001").header("X-DChat-Node")).isEmpty();
  }

  @Test
  void files_that_the_page_refers_to_are_immutable() {
    Matcher script = Pattern.compile("src=\"(/web/[^\"]+)\"").matcher(node.get("/").body());
    assertThat(script.find()).isTrue();
    HttpFixture.Reply app = node.get(script.group(1));
    assertThat(app.status()).isEqualTo(200);
    assertThat(app.header("Cache-Control").orElseThrow()).contains("immutable");
    String tag = app.header("ETag").orElseThrow();
    assertThat(node.get(script.group(1), "If-None-Match", tag).status()).isEqualTo(304);
    assertThat(node.get("/web/000000000000/app.js").status()).isEqualTo(404);
  }

  @ParameterizedTest
  @ValueSource(strings = {"http://127.0.0.1:9001", "https://tools.example.org"})
  void pages_from_other_members_and_allowed_sites_can_read_and_write(String origin) {
    HttpFixture.Reply messages = node.get("/messages", "Origin", origin);
    assertThat(messages.header("Access-Control-Allow-Origin")).hasValue(origin);
    HttpFixture.Reply preflight = preflight(origin);
    assertThat(preflight.status()).isEqualTo(204);
    assertThat(preflight.header("X-DChat-Node")).hasValue("node0");
    assertThat(preflight.header("Access-Control-Allow-Origin")).hasValue(origin);
    assertThat(preflight.header("Access-Control-Allow-Headers").orElseThrow())
        .contains("Authorization", "X-DChat-Min-Index", " Range", "If-Range");
    assertThat(messages.header("Access-Control-Expose-Headers").orElseThrow())
        .contains("X-DChat-Applied-Index", "Content-Range", "ETag");
  }

  @ParameterizedTest
  @ValueSource(strings = {"https://evil.example", "http://127.0.0.1:9123", "null"})
  void pages_from_other_sites_cannot_read_or_write(String origin) {
    assertThat(node.get("/messages", "Origin", origin).header("Access-Control-Allow-Origin"))
        .isEmpty();
    HttpFixture.Reply preflight = preflight(origin);
    assertThat(preflight.status()).isEqualTo(403);
    assertThat(preflight.header("Access-Control-Allow-Origin")).isEmpty();
  }
}
