package dchat.compat;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;

/** The packaged node of version 0.3.0, from {@code -Ddchat.old.jar=FILE}. */
public final class OldJar {
  public static final Path PATH = Path.of(System.getProperty("dchat.old.jar", ""));

  private OldJar() {}

  /** Skips the test class if there is no such file, and prints the reason. */
  public static void assumePresent(Class<?> test) {
    String reason = "no older version: -Ddchat.old.jar=FILE";
    boolean found = Files.isRegularFile(PATH);
    if (!found) {
      System.err.println("skipped: " + test.getSimpleName() + ", " + reason);
    }
    assumeTrue(found, reason);
  }
}
