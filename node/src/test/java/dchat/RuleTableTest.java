package dchat;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Every known Raft mistake in docs/develop/simulator.md has a test that cites its number. */
class RuleTableTest {
  private static final Pattern ITEM = Pattern.compile("(?m)^(\\d+)\\. ");
  private static final Pattern CITATION = Pattern.compile("rule_(\\d+)_");

  @Test
  void every_listed_rule_has_a_test_and_every_cited_rule_is_listed() throws IOException {
    List<Integer> listed = numbers(ITEM, Path.of("docs", "develop", "simulator.md")).toList();
    assertThat(listed).isEqualTo(IntStream.rangeClosed(1, 17).boxed().toList());
    try (Stream<Path> files = Files.walk(Path.of("src", "test", "java"))) {
      Stream<Path> tests = files.filter(file -> file.toString().endsWith("Test.java"));
      assertThat(tests.flatMap(file -> numbers(CITATION, file))).hasSameElementsAs(listed);
    }
  }

  private static Stream<Integer> numbers(Pattern pattern, Path file) {
    return pattern.matcher(read(file)).results().map(found -> Integer.valueOf(found.group(1)));
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
