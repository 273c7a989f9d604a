package dchat.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code k8s/scale.sh} with a fake kubectl that records what it should change. */
@EnabledOnOs(
    value = {OS.LINUX, OS.MAC},
    disabledReason = "it is a script for bash")
@Tag("gate")
class ScaleTest {
  @TempDir Path temp;

  @Test
  void a_volume_is_deleted_only_after_a_majority_has_confirmed_the_removal() throws Exception {
    assertThat(scale("true", "3", "-n", "chat")).isZero();
    assertThat(calls())
        .containsExactly(
            "scale statefulset dchat --replicas=3",
            "rollout status statefulset dchat --timeout=30m",
            "exec dchat-0 -- dchat cluster remove dchat-10",
            "delete pvc data-dchat-10",
            "exec dchat-0 -- dchat cluster remove dchat-3",
            "delete pvc data-dchat-3");
  }

  @Test
  void a_node_that_could_not_be_removed_keeps_its_volume() throws Exception {
    assertThat(scale("[ \"$1\" != exec ]", "3", "-n", "chat")).isEqualTo(1);
    assertThat(calls()).noneMatch(call -> call.startsWith("delete"));
  }

  @Test
  void the_number_of_nodes_has_to_be_positive() throws Exception {
    for (String wrong : List.of("", "0", "many", "-1")) {
      assertThat(scale("true", wrong)).as(wrong).isEqualTo(1);
    }
    assertThat(temp.resolve("calls")).doesNotExist();
  }

  /**
   * @param succeeds the shell command whose exit code kubectl returns
   */
  private int scale(String succeeds, String... arguments) throws Exception {
    Path kubectl = temp.resolve("kubectl");
    Files.writeString(
        kubectl,
        """
        #!/usr/bin/env bash
        [ "$1 $2" = "-n chat" ] && shift 2
        case "$1 $2" in
          "get pvc") echo data-dchat-0 data-dchat-10 data-dchat-2 data-dchat-2-4 data-dchat-3 data-other-4 ;;
          *) echo "$*" >> "CALLS" ;;
        esac
        SUCCEEDS
        """
            .replace("CALLS", temp.resolve("calls").toString())
            .replace("SUCCEEDS", succeeds));
    Files.setPosixFilePermissions(kubectl, PosixFilePermissions.fromString("rwxr-xr-x"));
    List<String> command = new ArrayList<>(List.of("bash", "../k8s/scale.sh"));
    command.addAll(List.of(arguments));
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(temp.resolve("output").toFile());
    builder.environment().merge("PATH", temp.toString(), (path, first) -> first + ":" + path);
    Process process = builder.start();
    assertThat(process.waitFor(30, TimeUnit.SECONDS)).isTrue();
    return process.exitValue();
  }

  private List<String> calls() throws Exception {
    return Files.readAllLines(temp.resolve("calls"));
  }
}
