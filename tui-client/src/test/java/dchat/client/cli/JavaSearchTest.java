package dchat.client.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs both launchers on the same folder layouts, with scripts in place of Java. */
class JavaSearchTest {
  private static final String SYSTEM_FOLDER = "(?<=[ -])/(usr|opt|home|Library)/";

  private Path root;

  @BeforeEach
  void install(@TempDir Path folder) throws IOException {
    root = folder.toRealPath().resolve("my machine");
    copy("dchat", "checkout/dchat");
    copy("conf/package/java-search.sh", "checkout/conf/package/java-search.sh");
    copy("conf/package/dchat", "archive/bin/dchat");
    copy("conf/package/java-search.sh", "archive/java-search.sh");
    link("links/checkout", "checkout/dchat");
    link("links/archive", "archive/bin/dchat");
    script("usr/bin/uname", "echo Darwin");
    script("usr/bin/java", "exit 1");
  }

  @ParameterizedTest
  @CsvSource({
    "java home,",
    "elsewhere, tools/java",
    "usr/lib/jvm/25,",
    "ann/.sdkman/candidates/java/25,",
    "ann/.jdks/25,",
    "ann/.jdks/25/Contents/Home,",
    "Library/Java/JavaVirtualMachines/25.jdk/Contents/Home,",
    "ann/Library/Java/JavaVirtualMachines/25/Contents/Home,",
    "keg/libexec/openjdk.jdk/Contents/Home, opt/homebrew/opt/openjdk/bin/java",
    "keg/libexec/openjdk.jdk/Contents/Home, usr/local/opt/openjdk@25/bin/java",
    "keg/libexec/openjdk.jdk/Contents/Home, brew/opt/openjdk/bin/java",
    "keg/libexec/openjdk.jdk/Contents/Home, java home/bin/java",
    "keg/libexec, home/linuxbrew/.linuxbrew/opt/openjdk/bin/java"
  })
  void both_launchers_find_the_jdk(String home, String link) throws IOException {
    jdk(home, 25);
    if (link != null) {
      link(link, home + "/bin/java");
    }
    assertChosen(home, home);
  }

  @Test
  void the_stub_of_macos_is_not_taken_for_a_jdk() throws IOException {
    String home = "Library/Java/JavaVirtualMachines/25.jdk/Contents/Home";
    jdk(home, 25);
    script("usr/bin/java", "echo 'openjdk version \"25\"' >&2");
    assertChosen(home, home);
  }

  @Test
  void the_checkout_takes_the_tested_jdk_and_the_archive_the_first_usable_one() throws IOException {
    jdk("java home", 24);
    jdk("usr/lib/jvm/26", 26);
    jdk("ann/.jdks/a", 25);
    jdk("ann/.jdks/b", 27);
    assertChosen("ann/.jdks/a", "usr/lib/jvm/26");
  }

  @ParameterizedTest
  @ValueSource(ints = {21, 24})
  void both_launchers_refuse_an_older_java(int version) throws IOException {
    jdk("java home", version);
    script("usr/bin/apt-cache", "exit 1");
    assertThat(run("bash", "links/checkout", "java-home"))
        .startsWith("dchat: needs a JDK 25 or newer: download");
    assertThat(run("sh", "links/archive"))
        .startsWith(
            "dchat: needs Java 25 or newer, but %s/java home/bin/java is Java %d."
                .formatted(root, version));
  }

  @Test
  void both_launchers_report_that_java_is_missing() throws IOException {
    script("usr/bin/apt-cache", "exit 1");
    assertThat(run("bash", "links/checkout", "java-home")).startsWith("dchat: needs a JDK 25");
    assertThat(run("sh", "links/archive")).contains("no Java was found");
  }

  private void assertChosen(String byCheckout, String byArchive) throws IOException {
    assertThat(run("bash", "links/checkout", "java-home")).isEqualTo(root + "/" + byCheckout);
    assertThat(run("sh", "links/archive")).endsWith("started " + byArchive);
  }

  /** Redirects the script's system folders, so that it can't find this machine's JDKs. */
  private void copy(String from, String to) throws IOException {
    String script = Files.readString(Path.of("..", from));
    Files.writeString(file(to), script.replaceAll(SYSTEM_FOLDER, "\"\\$ROOT\"$0"));
  }

  private void jdk(String home, int version) throws IOException {
    script(home + "/bin/java", "echo started " + home);
    Files.writeString(file(home + "/release"), "JAVA_VERSION=\"" + version + "\"\n");
  }

  private void link(String from, String to) throws IOException {
    Files.createSymbolicLink(file(from), root.resolve(to));
  }

  private void script(String path, String body) throws IOException {
    Scripts.write(root.resolve(path), body);
  }

  private Path file(String path) throws IOException {
    Path file = root.resolve(path);
    Files.createDirectories(file.getParent());
    return file;
  }

  private String run(String... command) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(command).directory(root.toFile());
    Map<String, String> environment = builder.environment();
    environment.clear();
    environment.put("ROOT", root.toString());
    environment.put("HOME", root + "/ann");
    environment.put("JAVA_HOME", root + "/java home");
    environment.put("HOMEBREW_PREFIX", root + "/brew");
    environment.put("PATH", root + "/tools:" + root + "/usr/bin:" + System.getenv("PATH"));
    Process process = builder.redirectErrorStream(true).start();
    return new String(process.getInputStream().readAllBytes(), UTF_8).strip();
  }
}
