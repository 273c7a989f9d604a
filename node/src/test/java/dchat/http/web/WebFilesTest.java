package dchat.http.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
class WebFilesTest {
  /** A second on a slow mobile connection (1 Mbit/s). */
  private static final int MAX_BYTES = 125_000;

  @Test
  void the_browser_client_is_small() {
    assertThat(WebFiles.load().compressedSize()).isLessThan(MAX_BYTES);
  }

  @Test
  void browsers_get_preact_with_its_licence() {
    WebFiles files = WebFiles.load();
    assertThat(files.find("/web/" + files.version() + "/preact.js").orElseThrow().plain())
        .asString(StandardCharsets.UTF_8)
        .startsWith("/*! Preact")
        .contains("Jason Miller", "Permission is hereby granted");
  }

  @Test
  void every_script_is_served_and_kept_by_the_service_worker()
      throws IOException, URISyntaxException {
    Path web = Path.of(WebFiles.class.getResource("/dchat/web/app.js").toURI()).getParent();
    WebFiles served = WebFiles.load();
    try (Stream<Path> files = Files.walk(web)) {
      List<String> scripts =
          files
              .map(file -> web.toUri().relativize(file.toUri()).getPath())
              .filter(name -> name.endsWith(".js") && !name.equals("worker.js"))
              .map(name -> "/web/" + served.version() + "/" + name)
              .toList();
      assertThat(scripts).isNotEmpty().allMatch(path -> served.find(path).isPresent());
      assertThat(textOf(served, "/worker.js")).contains(scripts);
    }
  }

  private static String textOf(WebFiles served, String path) {
    return new String(served.find(path).orElseThrow().plain(), StandardCharsets.UTF_8);
  }
}
