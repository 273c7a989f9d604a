package dchat.service;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dchat.sim.Mutant;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The gate's seeds of {@link PagingPromiseTest} have to find each of these mistakes. */
@Tag("extended")
@Tag("seeds")
class PagingMutantTest {
  private static final String ROUNDS = "chat/paging/RoundRules.java";
  private static final String TIMER = "service/DueTimer.java";

  static Stream<Arguments> mistakes() {
    return Stream.of(
        arguments(
            mutant("trusts the timer that a round is due", ROUNDS, "|| !due.isDueAt(clock)", ""),
            "the time since the last round"),
        arguments(
            mutant("posts a round after the answer", ROUNDS, "!page.isWaiting() ||", ""),
            "a round needs a waiting page"),
        arguments(
            mutant(
                "makes up for the rounds of an outage",
                "chat/paging/PageTables.java",
                "last_round = ?, changed_at = ?",
                "last_round = ?, changed_at = min(changed_at + 60000, ?)"),
            "the time since the last round"),
        arguments(
            mutant("calls too often", ROUNDS, "MAX_PER_INTERVAL = 3", "MAX_PER_INTERVAL = 4"),
            "earlier calls within an interval"),
        arguments(
            mutant("calls too rarely", ROUNDS, "MAX_PER_INTERVAL = 3", "MAX_PER_INTERVAL = 2"),
            "whom a round leaves out"),
        arguments(
            mutant("escalates early", ROUNDS, "ESCALATED_ROUND = 3", "ESCALATED_ROUND = 2"),
            "calls only those on call"),
        arguments(mutant("calls outsiders", ROUNDS, "place.isReadBy(account)", "true"), "calls"),
        arguments(
            mutant(
                "lets an alert's repeat page again",
                "chat/paging/PageRules.java",
                "isRepeat && absorbsRepeat",
                "false && absorbsRepeat"),
            "whom a message calls"),
        arguments(
            mutant(
                "keeps the time of a round when the clocks go back",
                "chat/Schema.java",
                "TIME, \"changed_at\", \"resolved_at\"",
                "TIME, \"resolved_at\""),
            "the time since the last round"),
        arguments(
            mutant("never renews its plan", TIMER, "index != plannedAtIndex", "plan.isEmpty()"),
            "a missing round"),
        arguments(
            mutant(
                "doesn't repeat a lost proposal",
                TIMER,
                "long now = clock.millis();",
                "long now = clock.millis(); var plan = this.plan;"
                    + " this.plan = plan.stream().filter(it -> !it.isDueAt().test(now)).toList();"),
            "a missing round"));
  }

  private static Mutant mutant(String name, String source, String text, String instead) {
    return Mutant.of(name, "src/main/java/dchat/" + source, text, instead);
  }

  /**
   * @param finding a part of the failure, so that no other one counts
   */
  @ParameterizedTest
  @MethodSource("mistakes")
  void finds(Mutant mutant, String finding, @TempDir Path classes, @TempDir Path nodes)
      throws ReflectiveOperationException {
    Method search =
        mutant
            .load(classes)
            .loadClass(PagingPromiseTest.class.getName())
            .getDeclaredMethod("search", Path.class, long.class, long.class);
    search.setAccessible(true);
    assertThatThrownBy(() -> search.invoke(null, nodes, 1, PagingPromiseTest.SEEDS), "%s", mutant)
        .rootCause()
        .hasMessageContaining(finding);
  }
}
