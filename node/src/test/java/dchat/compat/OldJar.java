package dchat.compat;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;

/** The packaged nodes of earlier releases. */
public final class OldJar {
  /** Version 0.3.0, whose tables need migrations. */
  public static final Path PATH = Path.of(System.getProperty("dchat.old.jar", ""));

  /** The last release. */
  public static final Path PREVIOUS = Path.of(System.getProperty("dchat.previous.jar", ""));

  /** Version 0.11.0, which is too old to share a cluster with this one. */
  public static final Path REFUSED = Path.of(System.getProperty("dchat.refused.jar", ""));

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
