package dchat.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The JVM reads its DNS settings only once, so this needs another process. */
@Tag("gate")
class DnsCacheTest {
  /** Prints the JVM's effective settings after the node's main method has run. */
  static final class Probe {
    private Probe() {}

    public static void main(String[] args) {
      Runtime.getRuntime().addShutdownHook(new Thread(Probe::print));
      Main.main(args);
    }

    private static void print() {
      try {
        Class<?> policy = Class.forName("sun.net.InetAddressCachePolicy");
        System.out.printf(
            "found %s s, unknown %s s",
            policy.getMethod("get").invoke(null), policy.getMethod("getNegative").invoke(null));
      } catch (ReflectiveOperationException e) {
        throw new AssertionError(e);
      }
    }
  }

  @Test
  void names_are_cached_only_as_long_as_the_jvm_options_say() throws Exception {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "@jvm.options",
                "-XX:+IgnoreUnrecognizedVMOptions",
                "-XX:TieredStopAtLevel=1",
                "--add-exports=java.base/sun.net=ALL-UNNAMED",
                "--class-path=" + System.getProperty("java.class.path"),
                Probe.class.getName(),
                "--help")
            .redirectErrorStream(true)
            .start();
    assertThat(new String(process.getInputStream().readAllBytes(), UTF_8))
        .endsWith("found 2 s, unknown 1 s");
  }
}
