package dchat.client.fake;

import dchat.client.cli.Main;
import dchat.io.StartupCache;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Builds commands that run the client in a separate process. */
public final class Cli {
  private static final Path TARGET = Path.of("target").toAbsolutePath();
  private static final Path JAR = TARGET.resolve("dchat.jar");
  private static final List<String> CACHE = StartupCache.options(JAR);

  private static final List<String> CODE =
      !CACHE.isEmpty() && isJarCurrent()
          ? Stream.concat(CACHE.stream(), Stream.of("-cp", JAR.toString())).toList()
          : List.of("-cp", System.getProperty("java.class.path"));

  private Cli() {}

  /** The cache needs the jar, which may be from an earlier build and lack the code under test. */
  private static boolean isJarCurrent() {
    long packaged = JAR.toFile().lastModified();
    try (Stream<Path> files = Files.walk(TARGET.resolve("classes"))) {
      return files
          .filter(file -> file.toString().endsWith(".class"))
          .allMatch(file -> file.toFile().lastModified() <= packaged);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public static List<String> command(String... arguments) {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:-BytecodeVerificationRemote",
                "--enable-native-access=ALL-UNNAMED"));
    command.addAll(CODE);
    command.add(Main.class.getName());
    command.addAll(List.of(arguments));
    return command;
  }
}
