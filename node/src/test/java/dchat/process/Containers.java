package dchat.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.opentest4j.TestAbortedException;

/**
 * Runs containers of one image with podman, in a separate storage. Closing removes all of it.
 *
 * <p>It uses {@code runc}, because podman's usual {@code crun} refuses machines that mix both
 * versions of control groups.
 */
final class Containers implements AutoCloseable {
  private final Path folder;
  private final String image;

  private Containers(Path folder, Path archive) throws IOException {
    this.folder = Files.createDirectories(folder);
    String loaded = podman("load", "--quiet", "--input", archive.toString());
    this.image = loaded.substring(loaded.lastIndexOf(' ') + 1);
    run(List.of("--rm", "--network", "none", "--entrypoint", "cat"), "/proc/version");
  }

  /** Loads the image, or skips the test if this machine can't run containers. */
  static Containers load(Class<?> test, Path folder, Path archive) throws IOException {
    String problem = "no image: -Ddchat.image.tar=FILE, see node/docs/develop/testing.md";
    if (Files.isRegularFile(archive)) {
      try {
        return new Containers(folder, archive);
      } catch (AssertionError unsupported) {
        problem = "containers need root, podman and runc: " + unsupported.getMessage();
      }
    }
    System.err.println("skipped: " + test.getSimpleName() + ", " + problem);
    throw new TestAbortedException(problem);
  }

  /** Runs a container with these options of podman, and returns its output. */
  String run(List<String> options, String... arguments) {
    List<String> command = new ArrayList<>(List.of("run"));
    // Podman's own limits may be higher than those of this process.
    command.addAll(List.of("--ulimit", "nofile=4096:4096", "--ulimit", "nproc=4096:4096"));
    // Otherwise all containers together would get as much processor time as one thread beside them.
    command.addAll(List.of("--cgroup-parent", "/", "--cpu-shares", "4096"));
    command.addAll(List.of("--log-driver", "k8s-file", "--no-hosts"));
    command.addAll(options);
    command.add(image);
    command.addAll(List.of(arguments));
    return podman(command.toArray(String[]::new));
  }

  /** Runs podman, and returns its output. */
  String podman(String... arguments) {
    List<String> command =
        new ArrayList<>(
            List.of(
                "podman",
                "--runtime=runc",
                "--root=" + folder.resolve("storage"),
                "--runroot=" + folder.resolve("run")));
    command.addAll(List.of(arguments));
    try {
      Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
      String output =
          new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
      if (process.waitFor() != 0) {
        throw new AssertionError("podman " + arguments[0] + ": " + output);
      }
      return output;
    } catch (IOException e) {
      throw new AssertionError(e.getMessage(), e);
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  @Override
  public void close() throws IOException {
    podman("rm", "--all", "--force", "--time", "0");
    podman("rmi", "--all", "--force");
    ProcessCluster.delete(folder);
  }
}
