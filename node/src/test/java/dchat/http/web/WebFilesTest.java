package dchat.http.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
class WebFilesTest {
  private static final int MAX_BYTES = 223_000;
  private static final List<String> ASSETS =
      List.of("bundle.js", "icon.svg", "icon-unread.svg", "icon.png", "manifest.webmanifest");

  private final WebFiles served = WebFiles.load();
  private final String base = "/web/" + served.version() + "/";

  @Test
  void the_browser_client_is_small() {
    Stream<String> paths =
        Stream.concat(Stream.of("/", "/worker.js"), ASSETS.stream().map(base::concat));
    assertThat(paths.mapToInt(path -> served.find(path).orElseThrow().compressed().length).sum())
        .isLessThan(MAX_BYTES);
  }

  @Test
  void browsers_get_preact_with_its_licence() {
    assertThat(textOf(base + "bundle.js"))
        .contains("/*! Preact", "Jason Miller", "Permission is hereby granted");
  }

  @Test
  void prism_has_its_licence_and_is_not_part_of_the_first_load() {
    assertThat(textOf(base + "highlighter.js"))
        .contains("Lea Verou", "Permission is hereby granted");
    assertThat(textOf("/") + textOf("/worker.js")).doesNotContain("highlighter.js");
  }

  @Test
  void the_service_worker_keeps_what_the_page_refers_to() {
    List<String> paths = ASSETS.stream().map(base::concat).toList();
    assertThat(textOf("/")).contains(paths);
    assertThat(textOf("/worker.js")).contains(paths);
  }

  /** This also finds a module that nothing imports, and a bundle that the build hasn't renewed. */
  @Test
  void the_source_map_has_every_module() throws IOException {
    assertThat(textOf(base + "bundle.js")).endsWith("sourceMappingURL=bundle.js.map\n");
    JsonNode map = new ObjectMapper().readTree(textOf(base + "bundle.js.map"));
    List<String> bundled = map.get("sourcesContent").valueStream().map(JsonNode::asText).toList();
    try (Stream<Path> files = Files.walk(Path.of("src/main/resources/dchat/web"))) {
      assertThat(files.filter(file -> file.toString().endsWith(".js")))
          .filteredOn(file -> !file.endsWith("worker.js") && !file.endsWith("watchdog.js"))
          .filteredOn(file -> !file.endsWith("format-buttons.js"))
          .isNotEmpty()
          .allSatisfy(file -> assertThat(bundled.contains(Files.readString(file))).isTrue());
    }
  }

  @Test
  void compacting_the_styles_changes_none_of_their_strings() throws IOException {
    // Comments come first, because they may contain quotes.
    var commentOrString = Pattern.compile("(?s)/\\*.*?\\*/|(\"[^\"]*\"|'[^']*')");
    List<String> strings = new ArrayList<>();
    for (String name : WebFiles.STYLES) {
      commentOrString
          .matcher(Files.readString(Path.of("src/main/resources/dchat/web", name)))
          .results()
          .filter(found -> found.group(1) != null)
          .forEach(found -> strings.add(found.group(1)));
    }
    assertThat(strings).isNotEmpty();
    assertThat(textOf("/")).containsSubsequence(strings);
  }

  private String textOf(String path) {
    return new String(served.find(path).orElseThrow().plain(), StandardCharsets.UTF_8);
  }
}
