package dchat.client.cli;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the script {@code dchat} with jars that only print their arguments. */
class LauncherTest {
  @TempDir private Path home;

  /** The main class of both jars. */
  static final class Program {
    private Program() {}

    public static void main(String[] args) throws IOException {
      if (args[0].equals("read")) {
        System.out.println("read " + System.in.read());
        return;
      }
      String jar = Path.of(System.getProperty("java.class.path")).getFileName().toString();
      System.out.println(jar + " " + String.join(" ", args));
    }
  }

  @BeforeEach
  void install() throws IOException {
    Files.copy(Path.of("..", "dchat"), home.resolve("dchat"));
    Path search = Files.createDirectories(home.resolve("conf/package")).resolve("java-search.sh");
    Files.copy(Path.of("../conf/package/java-search.sh"), search);
    Files.createFile(home.resolve("pom.xml"));
    Files.createDirectories(home.resolve("node/src/shared"));
    Files.createDirectories(home.resolve("node/src/build"));
    Files.createDirectories(home.resolve("node/docs"));
    for (String module : List.of("node", "tui-client")) {
      Files.createDirectories(home.resolve(module).resolve("src/main"));
      Files.createDirectories(home.resolve(module).resolve("target"));
      Files.createFile(home.resolve(module).resolve("pom.xml"));
    }
    Files.createFile(home.resolve("node/jvm.options"));
    Files.copy(Path.of("../node/select-jvm-options"), home.resolve("node/select-jvm-options"));
    writeJar(home.resolve("node/target/dchat-node.jar"));
    writeJar(home.resolve("tui-client/target/dchat.jar"));
  }

  private static void writeJar(Path file) throws IOException {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().put(Attributes.Name.MAIN_CLASS, Program.class.getName());
    String entry = Program.class.getName().replace('.', '/') + ".class";
    try (OutputStream out = Files.newOutputStream(file);
        JarOutputStream jar = new JarOutputStream(out, manifest);
        var program = Program.class.getClassLoader().getResourceAsStream(entry)) {
      jar.putNextEntry(new JarEntry(entry));
      program.transferTo(jar);
    }
  }

  /** Returns the output, including errors. */
  private String dchat(String... args) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("bash", home.resolve("dchat").toString()));
    command.addAll(List.of(args));
    Path output = home.resolve("output");
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
    builder
        .environment()
        .keySet()
        .removeAll(List.of("DCHAT_JAVA_OPTS", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS"));
    builder.environment().put("DCHAT_JAVA_HOME", System.getProperty("java.home"));
    Process process = builder.start();
    assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
    return Files.readString(output);
  }

  @Test
  void services_without_a_home_folder_and_standard_input_can_send() throws Exception {
    Path output = home.resolve("output");
    ProcessBuilder builder =
        new ProcessBuilder("bash", "-c", "exec bash '" + home.resolve("dchat") + "' read <&-")
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    builder
        .environment()
        .keySet()
        .removeAll(List.of("HOME", "DCHAT_JAVA_HOME", "JDK_JAVA_OPTIONS"));
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    assertThat(builder.start().waitFor(60, TimeUnit.SECONDS)).isTrue();
    assertThat(output).hasContent("read -1");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "LANG=C",
        "LANG=xx_XX.UTF-8",
        "LC_CTYPE=UTF-8",
        "LANG=C.UTF-8 LC_TIME=xx_XX.UTF-8"
      })
  void arguments_keep_their_letters_if_the_locale_is_not_installed(String locale) throws Exception {
    Path output = home.resolve("output");
    String command = locale + " bash '" + home.resolve("dchat") + "' send $'Gr\\xc3\\xbcn'";
    ProcessBuilder builder =
        new ProcessBuilder("bash", "-c", command)
            .redirectOutput(output.toFile())
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    builder.environment().keySet().removeIf(name -> name.matches("LANG|LC_.*"));
    builder.environment().put("DCHAT_JAVA_HOME", System.getProperty("java.home"));
    assertThat(builder.start().waitFor(60, TimeUnit.SECONDS)).isTrue();
    assertThat(Files.readString(output)).isEqualTo("dchat.jar send Gr\u00fcn\n");
  }

  @Test
  void maven_runs_on_the_jdk_that_was_found() throws Exception {
    Files.delete(home.resolve("tui-client/target/dchat.jar"));
    Path maven = Files.writeString(home.resolve("mvn"), "#!/bin/sh\necho \"$JAVA_HOME\"; exit 1");
    assertThat(maven.toFile().setExecutable(true)).isTrue();
    var builder = new ProcessBuilder("bash", home.resolve("dchat").toString(), "demo");
    builder.environment().remove("JAVA_HOME");
    builder.environment().put("PATH", home + ":" + System.getenv("PATH"));
    builder.environment().put("DCHAT_JAVA_HOME", System.getProperty("java.home"));
    assertThat(builder.start().waitFor(60, TimeUnit.SECONDS)).isTrue();
    assertThat(home.resolve("target/build.log")).hasContent(System.getProperty("java.home"));
  }

  @ParameterizedTest
  @CsvSource({"3.8.7, false", "3.9.11, false", "3.10.0, true", "4.0.0-rc-5, true"})
  void only_maven_3_10_or_newer_builds(String version, boolean builds) throws Exception {
    Files.delete(home.resolve("tui-client/target/dchat.jar"));
    // Debian's Maven begins with an escape sequence, even in batch mode.
    Scripts.write(home.resolve("mvn"), "printf '\\033[0mApache Maven " + version + "\\n'; exit 1");
    var builder = new ProcessBuilder("bash", home.resolve("dchat").toString(), "demo");
    builder.environment().put("PATH", home + ":" + System.getenv("PATH"));
    builder.environment().put("DCHAT_JAVA_HOME", System.getProperty("java.home"));
    String errors = builder.start().errorReader().lines().collect(joining("\n"));
    if (builds) {
      assertThat(errors).startsWith("building DChat");
    } else {
      assertThat(errors)
          .startsWith("dchat: needs Maven 3.10 or newer")
          .contains(home + "/mvn is Maven " + version, "https://maven.apache.org/download.cgi");
    }
  }

  @Test
  void later_jdks_get_all_options_except_those_that_have_changed() throws Exception {
    Files.write(
        home.resolve("node/jvm.options"), Files.readAllBytes(Path.of("../node/jvm.options")));
    assertThat(nodeOptions("27"))
        .contains("-XX:MaxGCPauseMillis=50", "-Xss16m")
        .doesNotContain("ServerClassMachine", "GCTimeRatio", "jvm.options", "#");
    assertThat(nodeOptions("26")).contains("ServerClassMachine").doesNotContain("GCTimeRatio");
    assertThat(nodeOptions("25"))
        .containsSubsequence(
            Files.readAllLines(home.resolve("node/jvm.options")).stream()
                .filter(line -> !line.startsWith("#"))
                .toList());
  }

  @ParameterizedTest
  @CsvSource({"27 25 21, 25", "25 26, 25", "28 26 17 27, 26", "24 27 26, 26"})
  void a_tested_jdk_is_preferred_to_a_newer_one(String installed, String chosen) throws Exception {
    var search = new StringBuilder("search_java() {\n");
    for (String version : installed.split(" ")) {
      Scripts.write(home.resolve(version + "/bin/java"), "");
      Files.writeString(home.resolve(version + "/release"), "JAVA_VERSION=\"" + version + "\"\n");
      search.append("$1 '%s/%s/bin/java'\n".formatted(home, version));
    }
    Files.writeString(home.resolve("conf/package/java-search.sh"), search + "}\n");
    var builder = new ProcessBuilder("bash", "" + home.resolve("dchat"), "java-home");
    builder.environment().remove("DCHAT_JAVA_HOME");
    assertThat(builder.start().inputReader().readLine()).endsWith("/" + chosen);
  }

  @Test
  void the_native_heap_is_trimmed() throws Exception {
    assertThat(nodeOptions("25")).contains("-XX:TrimNativeHeapInterval=5000");
  }

  private String nodeOptions(String javaVersion) throws IOException, InterruptedException {
    Scripts.write(home.resolve("jdk/bin/java"), "echo \"$@\"");
    Files.writeString(home.resolve("jdk/release"), "JAVA_VERSION=\"" + javaVersion + "\"\n");
    var builder = new ProcessBuilder("bash", home.resolve("dchat").toString(), "node");
    builder.environment().put("DCHAT_JAVA_HOME", home.resolve("jdk").toString());
    Path output = home.resolve("output");
    assertThat(builder.redirectOutput(output.toFile()).start().waitFor(60, TimeUnit.SECONDS))
        .isTrue();
    return Files.readString(output);
  }

  @Test
  void an_invalid_cache_is_silently_ignored() throws Exception {
    for (String cache : List.of("node/target/dchat-node.aot", "tui-client/target/dchat.aot")) {
      Files.writeString(home.resolve(cache), "made for another folder, or by another JVM");
      Files.setLastModifiedTime(home.resolve(cache), FileTime.from(Instant.now().plusSeconds(60)));
    }
    assertThat(dchat("node", "--id", "a")).isEqualTo("dchat-node.jar --id a\n");
    assertThat(dchat("chat")).isEqualTo("dchat.jar chat\n");
  }

  @Tag("gate")
  @Test
  void the_java_runtime_of_a_release_has_all_modules_that_the_client_uses() throws Exception {
    List<String> included =
        Files.readAllLines(Path.of("..", "conf", "package", "jlink.options")).stream()
            .filter(line -> line.startsWith("--add-modules "))
            .flatMap(line -> Stream.of(line.substring(line.indexOf(' ') + 1).split(",")))
            .toList();
    Path classes = Path.of(Main.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    StringWriter used = new StringWriter();
    PrintWriter out = new PrintWriter(used);
    ToolProvider.findFirst("jdeps")
        .orElseThrow()
        .run(out, out, "--ignore-missing-deps", "--print-module-deps", classes.toString());
    assertThat(included).contains(used.toString().strip().split(","));
  }

  @Test
  void the_help_of_the_nodes_commands_comes_from_the_node() throws Exception {
    assertThat(dchat("help", "node")).isEqualTo("dchat-node.jar --help\n");
    assertThat(dchat("help", "restore")).isEqualTo("dchat-node.jar restore --help\n");
    assertThat(dchat("help", "send")).isEqualTo("dchat.jar help send\n");
  }
}
