package dchat.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Checks the notices in the packaged jars, and the tools in {@code conf/package}. */
@Tag("gate")
class PackagingIT {
  private static final Path CLIENT = Path.of("target/dchat.jar");
  private static final Path NODE = Path.of("../node/target/dchat-node.jar");
  private static final Path TOOLS = Path.of("../conf/package");
  private static final String NOTICES = "META-INF/THIRD-PARTY-NOTICES.txt";

  @TempDir private Path folder;

  private record Result(int code, String output) {}

  @Test
  void the_client_has_the_licences_of_what_it_bundles() throws IOException {
    assertThat(read(CLIENT, "META-INF/LICENSE")).isEqualTo(Files.readString(Path.of("../LICENSE")));
    assertThat(read(CLIENT, NOTICES))
        .contains("com.googlecode.lanterna:lanterna:", "info.picocli:picocli:")
        .contains(licence("LGPL-3.0.txt"), licence("GPL-3.0.txt"), licence("Apache-2.0.txt"))
        .contains("Jackson JSON processor", "Gil Tene", "Miles Johnson")
        .doesNotContain("org.apache.pekko", "org.junit", "preact");
  }

  @Test
  void the_client_prints_the_manual_without_a_checkout() throws Exception {
    String repair = Files.readString(Path.of("../node/docs/operate/repair.md"));
    assertThat(manual("operate/repair")).isEqualTo(new Result(0, repair));
    assertThat(manual("docs/operate/repair.md#damaged-files").output()).isEqualTo(repair);
    assertThat(manual().output()).contains("(operate/repair.md)");
    assertThat(manual("../../../k8s/README.md").output()).contains("## The image");
    assertThat(manual("operate/nothing").code()).isEqualTo(2);
    assertThat(manual("operate/nothing").output()).contains("there is no page 'operate/nothing'");
    assertThat(read(CLIENT, "manual/operate/repair.md")).isEqualTo(repair);
  }

  @Test
  void the_client_prints_every_listed_page_except_the_one_for_contributors() {
    Pattern link = Pattern.compile("]\\((.+?)\\)");
    assertThat(link.matcher(manual().output()).results().map(found -> found.group(1)))
        .filteredOn(page -> manual(page).code() != 0)
        .containsExactly("../../CONTRIBUTING.md");
  }

  @Test
  void the_client_prints_a_page_by_its_file_name() throws IOException {
    assertPrints("backup", "node/docs/operate/backup.md");
    assertPrints("Backups", "k8s/backups.md");
    assertPrints("repair.md#replicas-differ", "node/docs/operate/repair.md");
    assertPrints("decisions/03-sqlite.md", "node/docs/develop/decisions/03-sqlite.md");
    assertPrints("changelog", "CHANGELOG.md");
    assertPrints("../../../CHANGELOG.md#040", "CHANGELOG.md");
    assertPrints("readme", "node/docs/README.md");
    assertThat(manual("ackup").code()).isEqualTo(2);
  }

  @Test
  void the_client_prints_the_first_of_several_pages_with_one_name_and_names_the_others() {
    assertThat(manual("browser").code()).isZero();
    assertThat(manual("browser").output())
        .startsWith("# Chat in a browser")
        .endsWith("See also: dchat manual admin/browser\n");
  }

  @Test
  void the_client_searches_the_pages_for_contributors_last() {
    assertThat(manual("testkit").output()).contains("(dchat manual develop/partitions)");
    assertThat(manual("send", "a", "file").output()).doesNotContain("develop/");
  }

  @Test
  void the_client_searches_for_words_that_name_no_page() {
    Result found = manual("reset", "password");
    assertThat(found.code()).isZero();
    assertThat(found.output())
        .contains("> Reset a user's password  (dchat manual admin/moderation)");
    assertThat(manual("Reset password")).isEqualTo(found);
    assertThat(manual("kubernetes").output()).contains("(dchat manual k8s/README)");
    assertThat(manual("/mute").output()).contains("(dchat manual using/notifications)");
    assertThat(manual("#general").code()).isZero();
  }

  private static void assertPrints(String page, String file) throws IOException {
    assertThat(manual(page)).isEqualTo(new Result(0, Files.readString(Path.of("..", file))));
  }

  private static Result manual(String... page) {
    StringWriter output = new StringWriter();
    PrintWriter out = new PrintWriter(output);
    String[] args = Stream.concat(Stream.of("manual"), Stream.of(page)).toArray(String[]::new);
    return new Result(Main.run(out, out, args), output.toString());
  }

  @Test
  void the_nodes_notices_name_every_library_that_it_loads() throws IOException {
    String notices = read(NODE, NOTICES);
    String listed = notices.replace(':', '-');
    try (JarFile jar = new JarFile(NODE.toFile())) {
      assertThat(jar.getManifest().getMainAttributes().getValue("Class-Path").split(" "))
          .hasSizeGreaterThan(50)
          .allSatisfy(
              library -> assertThat(listed).contains(library.replaceAll("^lib/|\\.jar$", "")));
    }
    assertThat(notices)
        .contains(
            "preact 11.", "Jason Miller", "Legion of the Bouncy Castle", licence("slick.txt"));
  }

  @Test
  void a_library_without_a_known_licence_text_fails_the_build() throws Exception {
    Path unknown = emptyJar("org/example/unknown/1/unknown-1.jar");
    Path withoutText = emptyJar("org/slf4j/slf4j-api/9/slf4j-api-9.jar");
    Result result =
        run(
            Map.of(),
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            TOOLS.resolve("Notices.java").toString(),
            "..",
            folder.toString(),
            unknown + File.pathSeparator + withoutText);
    assertThat(result.output())
        .contains("unknown-1.jar is unknown", "slf4j-api-9.jar contains no licence text");
    assertThat(result.code()).isEqualTo(1);
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void a_failed_training_run_leaves_no_cache_and_fails_no_build() throws Exception {
    Result result = train("1", "echo '[0.5s][warning][aot] NoClassDefFoundError'; exit 1");
    assertThat(result.output()).contains("the training run failed");
    assertThat(result.code()).isZero();
    assertThat(folder.resolve("cache")).doesNotExist();
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void a_training_run_that_finds_the_jars_incomplete_fails_the_build() throws Exception {
    assertThat(train("1", "echo java.lang.NoClassDefFoundError; exit 1").code()).isEqualTo(1);
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void training_can_be_turned_off() throws Exception {
    assertThat(train("1", "").code()).isZero();
    assertThat(folder.resolve("cache")).exists();
    assertThat(train("0", "").code()).isZero();
    assertThat(folder.resolve("cache")).doesNotExist();
  }

  /** A node's own training takes minutes. */
  static final class Tiny {
    private Tiny() {}

    public static void main(String[] args) {
      System.out.println("Tiny has run");
    }
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void a_trained_cache_loads_and_has_no_machine_code() throws Exception {
    Path jar = folder.resolve("tiny.jar");
    String entry = Tiny.class.getName().replace('.', '/') + ".class";
    try (var out = new ZipOutputStream(Files.newOutputStream(jar));
        InputStream in = Tiny.class.getResourceAsStream("/" + entry)) {
      out.putNextEntry(new ZipEntry(entry));
      in.transferTo(out);
    }
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    String cache = folder.resolve("cache").toString();
    String classPath = "--class-path=" + jar;
    String main = Tiny.class.getName();
    run(
        Map.of("DCHAT_TRAIN", "1"),
        TOOLS + "/train",
        cache,
        folder + "/log",
        java,
        classPath,
        main);

    Result start =
        run(
            Map.of(),
            java,
            "-XX:AOTMode=on",
            "-XX:AOTCache=" + cache,
            "-Xlog:aot+codecache+init",
            classPath,
            main);
    assertThat(start.output()).contains("Tiny has run", "AOT Code Cache is empty");
  }

  /** Trains with a JVM that writes its cache and then runs {@code script}. */
  private Result train(String setting, String script) throws Exception {
    Path java = Files.writeString(folder.resolve("java"), "#!/bin/sh\n: > \"${1#*=}\"\n" + script);
    assertThat(java.toFile().setExecutable(true)).isTrue();
    return run(
        Map.of("DCHAT_TRAIN", setting),
        TOOLS.resolve("train").toString(),
        folder.resolve("cache").toString(),
        folder.resolve("log").toString(),
        java.toString());
  }

  private static Result run(Map<String, String> environment, String... command) throws Exception {
    ProcessBuilder builder = new ProcessBuilder(List.of(command)).redirectErrorStream(true);
    builder.environment().putAll(environment);
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Result(process.waitFor(), output);
  }

  private Path emptyJar(String name) throws IOException {
    Path jar = folder.resolve(name);
    Files.createDirectories(jar.getParent());
    try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
      out.putNextEntry(new ZipEntry("META-INF/NOTICE"));
    }
    return jar;
  }

  private static String licence(String name) throws IOException {
    return Files.readString(TOOLS.resolve("licenses").resolve(name)).strip();
  }

  private static String read(Path file, String name) throws IOException {
    try (JarFile jar = new JarFile(file.toFile())) {
      assertThat(jar.getEntry(name)).as(name + " in " + file).isNotNull();
      try (InputStream in = jar.getInputStream(jar.getEntry(name))) {
        return new String(in.readAllBytes(), StandardCharsets.UTF_8);
      }
    }
  }
}
