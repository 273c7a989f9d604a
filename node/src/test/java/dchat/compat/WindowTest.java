package dchat.compat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.command.LogCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Fails when a new version begins, until the code has moved on to the next previous release. */
class WindowTest {
  private static final Path ROOT = Path.of("..");
  private static final List<String> SOURCES =
      List.of("node/src", "tui-client/src", "conf", "k8s", ".ci", ".github", "dchat");

  /** In two parts, so that this file has no marker. */
  private static final String MARKER = "COMPAT" + "(";

  /** Version 0.11 has format 14. */
  private static final int FORMAT_OFFSET = 3;

  @Test
  void each_minor_version_raises_the_format_by_one() throws IOException {
    assertThat(LogCommand.LATEST_FORMAT)
        .as("LATEST_FORMAT, by which nodes tell each other's versions")
        .isEqualTo(minorVersion() + FORMAT_OFFSET);
  }

  @Test
  void code_for_older_programs_serves_only_the_previous_release() throws IOException {
    String allowed = "%s0.%d.0): ".formatted(MARKER, minorVersion() - 1);
    List<String> outdated = new ArrayList<>();
    for (Path file : sources()) {
      Files.readAllLines(file, ISO_8859_1).stream()
          .filter(line -> line.replace(allowed, "").contains(MARKER))
          .forEach(line -> outdated.add(ROOT.relativize(file) + ": " + line.strip()));
    }
    assertThat(outdated).as("code to delete, or markers other than '%sreason'", allowed).isEmpty();
  }

  private static List<Path> sources() throws IOException {
    List<Path> files = new ArrayList<>();
    for (String source : SOURCES) {
      try (Stream<Path> all = Files.walk(ROOT.resolve(source))) {
        all.filter(Files::isRegularFile)
            .filter(file -> !file.toString().matches(".*/(target|node_modules)/.*"))
            .forEach(files::add);
      }
    }
    return files;
  }

  private static int minorVersion() throws IOException {
    Matcher version =
        Pattern.compile("<version>0\\.(\\d+)\\.")
            .matcher(Files.readString(ROOT.resolve("pom.xml")));
    assertThat(version.find()).as("the project's version").isTrue();
    return Integer.parseInt(version.group(1));
  }
}
