package dchat.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the image's scripts with files in place of a control group. The only program on its path is
 * a {@code java} that prints its arguments.
 */
@Tag("gate")
class ImageLauncherTest {
  private static final long MIB = 1 << 20;

  @TempDir private Path root;

  private record Result(int code, List<String> lines) {}

  @BeforeEach
  void install() throws IOException {
    Files.writeString(
        root.resolve("dchat"),
        Files.readString(Path.of("../k8s/image/dchat"))
            .replace("/sys/fs/cgroup", root.toString())
            .replace("/opt/dchat/runtime", root.resolve("runtime").toString()));
    Files.writeString(
        root.resolve("java"),
        """
        #!/bin/sh
        printf '%s\\n' "locale $LC_ALL" "inherited ${JAVA_TOOL_OPTIONS:-nothing}" "$@"
        """);
    assertThat(root.resolve("java").toFile().setExecutable(true)).isTrue();
  }

  private Result dchat(String... args) throws IOException, InterruptedException {
    return run("dchat", args);
  }

  private Result run(String script, String... args) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("/bin/sh", root.resolve(script).toString()));
    command.addAll(List.of(args));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().clear();
    builder
        .environment()
        .putAll(Map.of("PATH", root.toString(), "JAVA_TOOL_OPTIONS", "-XX:+UseZGC"));
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    return new Result(process.waitFor(), output.lines().toList());
  }

  /** The cache of files fills the rest of the limit, as it does beside a busy node. */
  private void limit(int version, long limitMib, long usedMib) throws IOException {
    Path group = Files.createDirectories(version == 1 ? root.resolve("memory") : root);
    String bytes = limitMib * MIB + "\n";
    Files.writeString(group.resolve(version == 1 ? "memory.limit_in_bytes" : "memory.max"), bytes);
    Files.writeString(
        group.resolve(version == 1 ? "memory.usage_in_bytes" : "memory.current"), bytes);
    long half = (limitMib - usedMib) * MIB / 2;
    Files.writeString(
        group.resolve("memory.stat"),
        "inactive_anon 4096\ninactive_file " + half + "\nactive_file " + half + "\n");
  }

  @ParameterizedTest
  @CsvSource({
    "25.0.1+8-LTS, none",
    "26+35, GCTimeRatio",
    "27-ea+5, GCTimeRatio|ServerClassMachine"
  })
  void the_node_gets_the_launchers_options_for_the_images_java(String version, String leftOut)
      throws Exception {
    Files.writeString(
        root.resolve("start-node"),
        Files.readString(Path.of("../k8s/image/start-node"))
            .replace("/opt/dchat/node", root.toString()));
    Files.copy(Path.of("select-jvm-options"), root.resolve("select-jvm-options"));
    Files.copy(Path.of("jvm.options"), root.resolve("jvm.options"));
    Files.writeString(
        root.resolve("java"),
        """
        #!/bin/sh
        if [ "$1" = --full-version ]; then echo openjdk %s; else printf '%%s\\n' "$@"; fi
        """
            .formatted(version));
    Predicate<String> isLeftOut = Pattern.compile(leftOut).asPredicate();
    List<String> expected =
        Files.readAllLines(Path.of("jvm.options")).stream()
            .filter(line -> !line.startsWith("#") && !isLeftOut.test(line))
            .toList();

    assertThat(run("start-node", "--id", "two  words").lines())
        .containsSubsequence(expected)
        .noneMatch(isLeftOut)
        .contains("-XX:TrimNativeHeapInterval=5000")
        .endsWith("dchat.node.Main", "--id", "two  words");
  }

  @Test
  void the_client_gets_its_arguments_unchanged_and_none_of_the_nodes_options() throws Exception {
    assertThat(dchat("send", "general", "two  words", "*", "").lines())
        .startsWith("locale C.UTF-8", "inherited nothing")
        .contains("-Duser.home=/tmp")
        .endsWith("/opt/dchat/client/dchat.jar", "send", "general", "two  words", "*", "");
    assertThat(dchat().lines()).endsWith("/opt/dchat/client/dchat.jar");
  }

  @ParameterizedTest
  @ValueSource(strings = {"setup", "inspect", "restore", "recover", "export"})
  void the_node_runs_its_own_commands_and_prints_their_help(String command) throws Exception {
    assertThat(dchat(command).lines()).endsWith("dchat.node.Main", command);
    assertThat(dchat("help", command).lines()).endsWith("dchat.node.Main", command, "--help");
  }

  @Test
  void no_further_node_starts_in_the_container() throws Exception {
    assertThat(dchat("node", "--id", "other").code()).isEqualTo(2);
    assertThat(dchat("demo").code()).isEqualTo(2);
    assertThat(dchat("help", "node").lines()).endsWith("dchat.node.Main", "--help");
  }

  @ParameterizedTest
  @CsvSource({"1, 512, 324, 78", "2, 512, 324, 78", "2, 512, 448, 16", "2, 4096, 500, 256"})
  void the_heap_leaves_room_for_the_node(int version, long limit, long used, long heap)
      throws Exception {
    limit(version, limit, used);
    assertThat(dchat("backup", "file").lines()).contains("-Xmx" + heap + "m");
  }

  @Test
  void backups_get_the_second_compiler_if_there_is_memory_for_it() throws Exception {
    limit(2, 512, 4);
    assertThat(dchat("backup", "file").lines()).contains("-XX:TieredStopAtLevel=4");
    assertThat(dchat("cluster", "status").lines()).contains("-XX:TieredStopAtLevel=1");
    limit(2, 512, 324);
    assertThat(dchat("backup", "file").lines()).contains("-XX:TieredStopAtLevel=1");
  }

  @Test
  void without_a_limit_commands_have_their_usual_heap() throws Exception {
    limit(2, 512, 500);
    Files.writeString(root.resolve("memory.max"), "max\n");
    assertThat(dchat("backup", "file").lines()).contains("-Xmx256m");
    assertThat(dchat("restore", "file").lines()).contains("-Xmx512m");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void a_command_that_would_get_the_node_killed_is_refused(int version) throws Exception {
    limit(version, 512, 470);
    Result result = dchat("cluster", "status");
    assertThat(result.code()).isEqualTo(1);
    assertThat(result.lines())
        .containsExactly(
            "dchat: this container has 42 MiB of memory left, and a command needs 64 MiB. Use"
                + " another pod, or raise the memory limit.");
  }
}
