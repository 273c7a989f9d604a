package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.http.HttpFixture.Reply;
import dchat.manual.Manual;
import dchat.manual.Section;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The manual that a node serves under {@code /help/}. */
@Tag("gate")
class HelpSiteTest extends HttpTest {
  private static final Pattern LINK =
      Pattern.compile("<\\w+ [^>]*?(?:href|src|action)=\"([^\"]*)\"");

  @BeforeEach
  void open() throws Exception {
    start();
  }

  @Test
  void every_link_picture_and_anchor_resolves_and_every_section_can_be_a_hit() {
    Map<String, String> bodies = new HashMap<>();
    Set<URI> seen = new HashSet<>();
    Deque<URI> waiting = new ArrayDeque<>(List.of(URI.create("/help/")));
    while (!waiting.isEmpty()) {
      URI link = waiting.remove();
      if (!bodies.containsKey(link.getPath())) {
        Reply reply = node.get(link.getPath());
        assertThat(reply.status()).as("%s", link).isEqualTo(200);
        bodies.put(link.getPath(), reply.body());
        LINK.matcher(link.getPath().startsWith("/help/") ? reply.body() : "")
            .results()
            .map(found -> URI.create(link.getPath()).resolve(found.group(1)))
            .filter(target -> !target.isAbsolute() && seen.add(target))
            .forEach(waiting::add);
      }
      if (link.getFragment() != null) {
        assertHasAnchor(bodies, link.getPath(), link.getFragment());
      }
    }
    assertThat(bodies.keySet())
        .contains("/help/k8s/README.html", "/help/CHANGELOG.html", "/help/pictures/dark.png")
        .noneMatch(path -> path.contains("/develop/"));
    assertThat(bodies.values()).noneMatch(body -> body.contains("<img src=\"http"));
    for (String page : Manual.pages()) {
      if (!page.startsWith("develop/") && !"CONTRIBUTING".equals(page)) {
        Section.of(page, Manual.read(page).orElseThrow())
            .forEach(part -> assertHasAnchor(bodies, "/help/" + page + ".html", part.anchor()));
      }
    }
  }

  private static void assertHasAnchor(Map<String, String> bodies, String path, String anchor) {
    assertThat(bodies.getOrDefault(path, "").contains(" id=\"" + anchor + "\""))
        .as("%s#%s", path, anchor)
        .isTrue();
  }

  @Test
  void a_page_has_tables_and_the_chats_security_headers() {
    Reply page = node.get("/help/operate/troubleshooting.html");
    assertThat(page.header("Content-Type")).hasValue("text/html; charset=UTF-8");
    assertThat(page.body()).contains("<table>", "aria-current=\"page\">Troubleshooting");
    assertThat(page.header("Content-Security-Policy").orElseThrow())
        .contains("default-src 'none'", "frame-ancestors 'none'")
        .doesNotContain("script-src", "unsafe", "*");
    Reply chat = node.get("/");
    for (String header :
        List.of(
            "X-Content-Type-Options",
            "Referrer-Policy",
            "Cross-Origin-Opener-Policy",
            "Cross-Origin-Resource-Policy")) {
      assertThat(page.header(header)).isPresent().isEqualTo(chat.header(header));
    }
  }

  @Test
  void the_search_links_to_sections_and_keeps_the_question_as_text() {
    String question = "\"><b>reset & password {{results}}";
    String body =
        node.get("/help/search?q=" + URLEncoder.encode(question, StandardCharsets.UTF_8)).body();
    assertThat(body)
        .contains("href=\"/help/admin/moderation.html#reset-a-users-password\"")
        .contains("value=\"&quot;>&lt;b>reset &amp; password {{results}}\"");
    assertThat(node.get("/help/search?q=%FF%00&q=1").body()).contains("Nothing found");
  }

  @Test
  void other_paths_get_a_page_with_the_search() {
    assertThat(node.get("/help").body()).isEqualTo(node.get("/help/").body());
    for (String path : List.of("develop/testing.html", "files.txt", "..%2Freference.conf", "/")) {
      Reply reply = node.get("/help/" + path);
      assertThat(reply.status()).as(path).isEqualTo(404);
      assertThat(reply.body()).contains("No such page", "role=\"search\"");
    }
    assertProblem(node.get("/helpful"), 404, "not-found");
  }
}
