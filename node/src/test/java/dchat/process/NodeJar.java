package dchat.process;

import dchat.io.StartupCache;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.condition.OS;

/**
 * Starts the packaged node from {@code mvn package}. Uses the JVM cache that {@code .ci/run} or
 * {@code ./dchat} has trained for this jar, which halves the time of each start.
 */
public final class NodeJar {
  /**
   * JVM options that shorten a start. So short a life gains nothing from the optimizing compiler,
   * and the training run verifies the bytecode.
   */
  public static final List<String> SHORT_LIVED =
      List.of(
          "-XX:TieredStopAtLevel=1",
          "-XX:+UnlockDiagnosticVMOptions",
          "-XX:-BytecodeVerificationRemote");

  private static final Path JAR = Path.of("target/dchat-node.jar").toAbsolutePath();

  private NodeJar() {}

  /** Returns the command that starts a node with these JVM options and the cache. */
  static List<String> command(List<String> options) {
    return command(path(), Stream.concat(options.stream(), aotCache().stream()).toList());
  }

  /** Returns the command that starts {@code jar} with little memory and a short start. */
  public static List<String> command(Path jar, List<String> options) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.add("--enable-native-access=ALL-UNNAMED");
    command.addAll(SHORT_LIVED);
    command.addAll(List.of("-XX:+UseSerialGC", "-Xmx192m"));
    if (OS.LINUX.isCurrentOs()) {
      command.add("-XX:+UseTransparentHugePages");
    }
    command.addAll(options);
    command.addAll(List.of("-jar", jar.toString()));
    return command;
  }

  static Path path() {
    if (!Files.exists(JAR)) {
      throw new AssertionError(
          JAR + " is missing: run mvn verify, which packages the node before these tests");
    }
    return JAR;
  }

  /** Returns the options that use the cache, or none if there is no cache for this jar. */
  public static List<String> aotCache() {
    return StartupCache.options(path());
  }
}
