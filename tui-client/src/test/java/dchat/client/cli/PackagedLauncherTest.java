package dchat.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the launcher of the packages, with scripts in place of Java and of the system's tools. */
@EnabledOnOs(OS.LINUX)
@Tag("gate")
class PackagedLauncherTest {
  @TempDir private Path folder;
  private Path launcher;

  @BeforeEach
  void install() throws IOException {
    launcher = Files.createDirectories(folder.resolve("my dchat/bin")).resolve("dchat");
    Files.copy(Path.of("../conf/package/dchat"), launcher);
    Files.copy(
        Path.of("../conf/package/java-search.sh"), folder.resolve("my dchat/java-search.sh"));
    Path node = Files.createDirectory(folder.resolve("my dchat/node"));
    Files.copy(Path.of("../node/jvm.options"), node.resolve("jvm.options"));
    Files.copy(Path.of("../node/select-jvm-options"), node.resolve("select-jvm-options"));
    Files.createSymbolicLink(folder.resolve("link"), Path.of("my dchat/bin/dchat"));
    // Before macOS 12.3, readlink has no -f.
    script("tools/readlink", "[ $# = 1 ] && PATH=/usr/bin:/bin exec readlink \"$1\"");
    script("tools/uname", "echo Linux x86_64");
  }

  @Test
  void an_installed_java_starts_the_node_without_a_cache() throws Exception {
    assertThat(node(Map.of("DCHAT_JAVA_HOME", java("25.0.1"))))
        .startsWith("25.0.1 ")
        .contains("-jar " + folder.toRealPath() + "/my dchat/node/dchat-node.jar")
        .doesNotContain("AOTCache", "IgnoreUnrecognized");
  }

  @Test
  void the_native_heap_is_trimmed_unless_the_user_turns_that_off() throws Exception {
    var environment =
        Map.of("DCHAT_JAVA_HOME", java("25"), "DCHAT_JAVA_OPTS", "-XX:TrimNativeHeapInterval=0");
    assertThat(node(environment))
        .containsSubsequence("-XX:TrimNativeHeapInterval=5000", "-XX:TrimNativeHeapInterval=0")
        .as("no warning without glibc")
        .contains("-Xlog:trimnative=off");
  }

  @Test
  void later_jdks_get_all_options_except_those_that_have_changed() throws Exception {
    assertThat(node(Map.of("DCHAT_JAVA_HOME", java("25"))))
        .containsSubsequence(
            Files.readAllLines(Path.of("../node/jvm.options")).stream()
                .filter(line -> !line.startsWith("#"))
                .toList());
    assertThat(node(Map.of("DCHAT_JAVA_HOME", java("26"))))
        .contains("ServerClassMachine")
        .doesNotContain("GCTimeRatio");
    assertThat(node(Map.of("DCHAT_JAVA_HOME", java("27"), "DCHAT_JAVA_OPTS", "-XX:+UseZGC")))
        .containsSubsequence("-XX:MaxGCPauseMillis=50", "-Xss16m", "-XX:+UseZGC -jar")
        .doesNotContain(
            "ServerClassMachine", "GCTimeRatio", "jvm.options", "#", "IgnoreUnrecognized");
  }

  @Test
  void an_old_java_home_is_passed_over_for_a_newer_java_on_the_path() throws Exception {
    script("tools/java", "exec " + java("25") + "/bin/java \"$@\"");
    assertThat(node(Map.of("JAVA_HOME", java("21.0.5"))))
        .startsWith("25 ")
        .contains("--sun-misc-unsafe-memory-access=allow");
  }

  @ParameterizedTest
  @CsvSource({"1.8.0_402, 8", "21.0.5, 21", "24, 24"})
  void an_old_java_is_named(String version, int major) throws Exception {
    String home = java(version);
    assertThat(node(Map.of("DCHAT_JAVA_HOME", home)))
        .startsWith(
            "dchat: needs Java 25 or newer, but %s/bin/java is Java %d.".formatted(home, major));
  }

  @Test
  void a_missing_java_is_named() throws Exception {
    assertThat(node(Map.of("DCHAT_JAVA_HOME", folder.toString())))
        .startsWith("dchat: needs Java 25 or newer, but " + folder + " has no bin/java.");
  }

  @Test
  void macos_ignores_the_options_that_only_linux_has() throws Exception {
    script("tools/uname", "echo Darwin arm64");
    assertThat(node(Map.of("DCHAT_JAVA_HOME", java("25.0.1"))))
        .contains("-XX:+IgnoreUnrecognizedVMOptions");
  }

  @Test
  void a_package_with_a_runtime_runs_only_on_its_platform() throws Exception {
    Files.writeString(
        launcher,
        Files.readString(launcher).replace("\nbuilt_for=\n", "\nbuilt_for='Linux aarch64'\n"));
    script("my dchat/runtime/bin/java", "echo bundled \"$@\"");
    assertThat(node(Map.of())).contains("is for Linux aarch64, and this machine is Linux x86_64");
    script("tools/uname", "echo Linux aarch64");
    assertThat(node(Map.of())).startsWith("bundled ").contains("-XX:AOTCache=");
  }

  /** Returns the folder of a Java that prints its version and its arguments. */
  private String java(String version) throws IOException {
    script(
        version + "/bin/java",
        "[ \"$1\" != -version ] || echo 'openjdk version \"%1$s\"' >&2; echo %1$s \"$@\""
            .formatted(version));
    return folder.resolve(version).toString();
  }

  private void script(String path, String body) throws IOException {
    Scripts.write(folder.resolve(path), body);
  }

  private String node(Map<String, String> environment) throws IOException {
    ProcessBuilder builder = new ProcessBuilder("sh", "link", "node").directory(folder.toFile());
    builder.environment().clear();
    builder.environment().put("PATH", folder.resolve("tools") + ":/usr/bin:/bin");
    builder.environment().putAll(environment);
    Process process = builder.redirectErrorStream(true).start();
    return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }
}
