import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds the terminal client if Maven is about to build the image, which contains it. The node
 * can't depend on the client's module, because the client's tests need the packaged node.
 *
 * <p>The node's {@code pom.xml} passes the state of the running Maven as system properties.
 */
final class BuildClient {
  private BuildClient() {}

  public static void main(String[] args) throws IOException, InterruptedException {
    if (!System.getProperty("goals").contains("jib")) {
      return;
    }
    String maven = System.getProperty("os.name").startsWith("Windows") ? "mvn.cmd" : "mvn";
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("maven.home"), "bin", maven).toString());
    command.addAll(List.of("--batch-mode", "--quiet", "--file", System.getProperty("pom")));
    command.add("-Dmaven.repo.local=" + System.getProperty("repository"));
    if (Boolean.getBoolean("offline")) {
      command.add("--offline");
    }
    addSettings(command, "settings");
    addSettings(command, "global-settings");
    command.addAll(List.of("-Dmaven.test.skip=true", "package"));
    System.out.println("Building the terminal client for the image");
    System.exit(new ProcessBuilder(command).inheritIO().start().waitFor());
  }

  /** Maven names its default files even if they don't exist, but refuses those as options. */
  private static void addSettings(List<String> command, String option) {
    String file = System.getProperty(option);
    if (Files.isRegularFile(Path.of(file))) {
      command.addAll(List.of("--" + option, file));
    }
  }
}
