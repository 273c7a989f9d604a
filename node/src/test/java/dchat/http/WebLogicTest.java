package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import dchat.chat.command.RetentionCommand;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs what can be tested of the browser client without a browser, in Node.js. */
@Order(1)
@Tag("gate")
class WebLogicTest extends HttpTest {
  private static final Path SCRIPTS = Path.of("src/main/resources/dchat/web");
  private static final Path TESTS = Path.of("src/test/web");
  private static final Path EXAMPLES = Path.of("src/test/examples");

  @TempDir private Path scripts;

  @BeforeEach
  void needs_node() throws IOException {
    boolean hasNode =
        Arrays.stream(System.getenv("PATH").split(File.pathSeparator))
            .anyMatch(place -> Files.isExecutable(Path.of(place, "node")));
    assumeTrue(hasNode, "Node.js isn't installed, so the browser client's scripts aren't checked");
    copyScripts(SCRIPTS);
    Files.writeString(scripts.resolve("package.json"), "{\"type\":\"module\"}");
  }

  /** Tests of the pure functions are in {@code src/test/web}. */
  @Test
  void the_browser_clients_logic_passes_its_tests() throws Exception {
    copyScripts(TESTS);
    copyPreact("preact.mjs", "preact.js");
    assertThat(node("--test", "--test-reporter=tap"))
        .contains("# fail 0")
        .doesNotContain("# pass 0");
  }

  /** {@code -Ddchat.web.seeds=1-5000} runs other seeds. A single seed also prints its steps. */
  @Tag("search")
  @Test
  void the_simulated_page_keeps_its_invariants() throws Exception {
    copyScripts(TESTS);
    copyPreact("preact.mjs", "preact.js");
    String seeds = System.getProperty("dchat.web.seeds");
    assertThat(
            seeds == null
                ? node("simulation/run.js", "1-200", "--complete")
                : node("simulation/run.js", seeds))
        .contains("seeds failed");
  }

  @Tag("search")
  @Test
  void the_page_adds_no_load_to_a_failing_cluster() throws Exception {
    copyScripts(TESTS);
    copyPreact("preact.mjs", "preact.js");
    assertThat(node("simulation/load.js", System.getProperty("dchat.web.seeds", "1-50")))
        .contains("seeds failed");
  }

  /** {@code -Ddchat.golden.write=true} updates the table. */
  @Test
  void every_failure_has_its_recorded_outcome() throws Exception {
    copyScripts(TESTS);
    copyPreact("preact.mjs", "preact.js");
    Path golden = TESTS.resolve("simulation/failover-outcomes.txt");
    String table = node("simulation/outcomes.js");
    if (Boolean.getBoolean("dchat.golden.write")) {
      Files.writeString(golden, table);
    }
    assertThat(table).isEqualTo(Files.readString(golden));
  }

  @Test
  void the_simulated_node_answers_like_a_real_one() throws Exception {
    copyScripts(TESTS);
    start();
    node.apply(new RetentionCommand.CleanUp().encoded());
    var tokens = new ObjectMapper().createObjectNode();
    for (String name : List.of("ann", "bob", "carl")) {
      tokens.put(name, Person.registered(node, name).token());
    }
    String url = "http://" + node.uri("/").getAuthority();
    String seed = System.getProperty("dchat.web.seeds", "1");
    assertThat(node("simulation/comparison.js", url, seed, tokens.toString()))
        .contains("The answers are the same");
  }

  /** Checks the scripts that begin with {@code // @ts-check}. */
  @Test
  void types_are_right() throws Exception {
    copyPreact("index.d.ts", "preact.d.ts");
    copyPreact("jsx.d.ts", "jsx.d.ts");
    copyPreact("dom.d.ts", "dom.d.ts");
    copyPackage("typescript", "lib", "typescript");
    Files.writeString(scripts.resolve("typescript/package.json"), "{\"type\":\"commonjs\"}");
    Files.copy(TESTS.resolve("tsconfig.json"), scripts.resolve("tsconfig.json"));
    assertThat(node("typescript/tsc.js", "--project", ".")).isEmpty();
  }

  private void copyScripts(Path from) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.filter(f -> f.toString().endsWith(".js")).toList()) {
        Path copy = scripts.resolve(from.relativize(file));
        Files.createDirectories(copy.getParent());
        Files.copy(file, copy);
      }
    }
  }

  private void copyPreact(String from, String to) throws IOException {
    Files.copy(Path.of("src/vendor/preact", from), scripts.resolve(to));
  }

  /** Copies a file, or all files of a folder, from an npm package on the class path. */
  private void copyPackage(String name, String from, String to) throws Exception {
    String about = "/META-INF/maven/org.webjars.npm/" + name + "/pom.properties";
    var properties = new Properties();
    try (InputStream file = WebLogicTest.class.getResourceAsStream(about)) {
      assertThat(file).as(name + " is on the class path").isNotNull();
      properties.load(file);
    }
    URI jar = WebLogicTest.class.getResource(about).toURI();
    try (FileSystem files = FileSystems.newFileSystem(jar, Map.of())) {
      Path source =
          files.getPath(
              "META-INF/resources/webjars", name, properties.getProperty("version"), from);
      if (Files.isRegularFile(source)) {
        Files.copy(source, scripts.resolve(to));
        return;
      }
      Files.createDirectory(scripts.resolve(to));
      try (Stream<Path> all = Files.list(source)) {
        for (Path file : all.filter(Files::isRegularFile).toList()) {
          Files.copy(file, scripts.resolve(to).resolve(file.getFileName().toString()));
        }
      }
    }
  }

  private String node(String... arguments) throws Exception {
    ProcessBuilder command =
        new ProcessBuilder(Stream.concat(Stream.of("node"), Stream.of(arguments)).toList())
            .directory(scripts.toFile())
            .redirectErrorStream(true);
    command.environment().put("EXAMPLES", EXAMPLES.toAbsolutePath().toString());
    Process node = command.start();
    String output = new String(node.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(node.waitFor()).as(output).isZero();
    return output;
  }
}
