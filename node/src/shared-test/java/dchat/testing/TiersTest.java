package dchat.testing;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClasspathRoots;
import static org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder.request;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherFactory;

/** Every test of this module runs in exactly one tier. See {@code docs/develop/testing.md}. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TiersTest {
  /** All tags except the areas, which {@code .ci/run} lists. */
  private static final Set<String> TAGS =
      Set.of("gate", "extended", "processes", "simulation", "search", "benchmark", "heavy");

  /** Add a class only after ten consecutive passes, and if the gate stays within its budget. */
  private static final Set<String> END_TO_END_IN_GATE =
      Set.of(
          "AwkwardBytesTest",
          "BrowserBasicsIT",
          "BrowserIT",
          "BrowserWalkIT",
          "LeaderKilledTest",
          "LinearizabilityTest",
          "OldDataClusterTest",
          "PackagingIT",
          "PostgresClusterTest",
          "RealClusterIT",
          "RollingUpgradeTest",
          "TerminalIT");

  private static final String QUICK_END_TO_END = "a_message_that_was_sent_can_be_read()";

  private final List<TestCase> tests = new ArrayList<>();

  private record TestCase(Class<?> type, String name, Set<String> tags) {
    boolean isEndToEnd() {
      return tags.contains("processes") || type.getName().endsWith("IT");
    }
  }

  @BeforeAll
  void discover() {
    var classes = selectClasspathRoots(Set.of(Path.of("target", "test-classes")));
    TestPlan plan = LauncherFactory.create().discover(request().selectors(classes).build());
    for (TestIdentifier engine : plan.getRoots()) {
      for (TestIdentifier container : plan.getChildren(engine)) {
        Class<?> type = ((ClassSource) container.getSource().orElseThrow()).getJavaClass();
        for (TestIdentifier test : plan.getDescendants(container)) {
          if (plan.getChildren(test).isEmpty()) {
            Set<String> tags = test.getTags().stream().map(TestTag::getName).collect(toSet());
            tests.add(new TestCase(type, test.getDisplayName(), tags));
          }
        }
      }
    }
    assertThat(tests).anyMatch(test -> test.type() == TiersTest.class);
  }

  @Test
  void every_test_class_has_a_name_that_maven_looks_for() {
    assertThat(tests)
        .filteredOn(
            test -> !test.type().getName().matches("[\\w.]+Test|dchat\\.client\\.[\\w.]+IT"))
        .isEmpty();
  }

  @Test
  void every_tag_is_known() throws IOException {
    List<String> known = new ArrayList<>(TAGS);
    known.addAll(areas());
    assertThat(tests)
        .filteredOn(test -> !known.containsAll(test.tags()))
        .as("tests with other tags than %s", known)
        .isEmpty();
  }

  @Test
  void an_extended_test_has_one_area_and_other_tests_have_none() throws IOException {
    List<String> areas = areas();
    assertThat(tests)
        .filteredOn(
            test ->
                areas.stream().filter(test.tags()::contains).count()
                    != (test.tags().contains("extended") ? 1 : 0))
        .as("tests that need both @Tag(\"extended\") and one of %s", areas)
        .isEmpty();
  }

  @Test
  void a_new_test_with_processes_or_a_browser_is_extended() {
    assertThat(tests)
        .filteredOn(test -> test.isEndToEnd() && !test.tags().contains("extended"))
        .filteredOn(
            test ->
                test.tags().contains("gate")
                    ? !END_TO_END_IN_GATE.contains(test.type().getSimpleName())
                    : !test.name().equals(QUICK_END_TO_END))
        .as("tests that need @Tag(\"extended\") and an area")
        .isEmpty();
  }

  @Test
  void the_scheduled_workflow_runs_every_area() throws IOException {
    assertThat(list("../.github/workflows/extended.yml", "area: \\[(.+)]")).isEqualTo(areas());
  }

  private static List<String> areas() throws IOException {
    return list("../.ci/run", "areas=\\((.+)\\)");
  }

  private static List<String> list(String file, String pattern) throws IOException {
    Matcher line = Pattern.compile(pattern).matcher(Files.readString(Path.of(file)));
    assertThat(line.find()).as("%s contains %s", file, pattern).isTrue();
    return List.of(line.group(1).split(",? "));
  }
}
