package dchat.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.condition.OS;

/** Delays each fsync of node processes, with a preloaded library. */
final class SlowDisk {
  private static final Path SOURCE = Path.of("src", "test", "compare", "slow_sync.c");

  private final Path folder;

  private SlowDisk(Path folder) {
    this.folder = folder;
  }

  /** Prepares nodes that haven't started yet. Skips the test without Linux and gcc. */
  static SlowDisk prepare(List<NodeProcess> nodes, Path folder)
      throws IOException, InterruptedException {
    boolean hasCompiler =
        Stream.of(System.getenv("PATH").split(":"))
            .anyMatch(bin -> Files.isExecutable(Path.of(bin, "gcc")));
    assumeTrue(OS.LINUX.isCurrentOs() && hasCompiler, "a slow disk needs Linux and gcc");
    String library = folder.resolve("slow_sync.so").toString();
    Process compiler =
        new ProcessBuilder("gcc", "-shared", "-fPIC", "-o", library, SOURCE.toString(), "-ldl")
            .redirectErrorStream(true)
            .start();
    String output = new String(compiler.getInputStream().readAllBytes());
    assertThat(compiler.waitFor()).as(output).isZero();
    var disks = new SlowDisk(folder);
    for (NodeProcess node : nodes) {
      node.setEnvironment("LD_PRELOAD=" + library, "SYNC_DELAY_FILE=" + disks.delayFile(node));
    }
    return disks;
  }

  /** Sets the delay of the node's later writes. Zero makes its disk fast again. */
  void delay(NodeProcess node, Duration delay) throws IOException {
    Path next = Files.writeString(folder.resolve("next.delay"), Long.toString(delay.toMillis()));
    Files.move(next, delayFile(node), StandardCopyOption.ATOMIC_MOVE);
  }

  private Path delayFile(NodeProcess node) {
    return folder.resolve(node.id() + ".delay");
  }
}
