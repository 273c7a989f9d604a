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

/**
 * The gate's seeds of {@link PagingPromiseTest}, {@link SilencePromiseTest} and {@link
 * StandbyPromiseTest} have to find each of these mistakes.
 */
@Tag("extended")
@Tag("seeds")
class PagingMutantTest {
  private static final String ROUNDS = "chat/paging/RoundRules.java";
  private static final String TIMER = "service/DueTimer.java";

  private static final String STARTS = "chat/paging/PageStarts.java";
  private static final String REPORTED = "chat/webhook/Reported.java";
  private static final String ALARM = "chat/webhook/Alarm.java";
  private static final String ALARMS = "chat/webhook/AlarmRules.java";
  private static final String SILENCES = "service/SilenceTimer.java";
  private static final String MISSED = "missed outages";
  private static final String NO_ALARM = "silences without an alarm";
  private static final String IN_GRACE = "an alarm within the grace";

  static Stream<Arguments> mistakesInAlerts() {
    return Stream.of(
        arguments(
            mutant(
                "has the rules of 0.11.0",
                "chat/RuleSet.java",
                "return new RuleSet();",
                "return new Rules090();"),
            MISSED),
        arguments(
            mutant(
                "ignores news while a page waits",
                STARTS,
                "join(earlier.orElseThrow(), groups, now);",
                ""),
            MISSED),
        arguments(
            mutant(
                "ignores news after a take",
                STARTS,
                "start(root, groups, Course.of(now.index()), now);",
                ""),
            MISSED),
        arguments(
            mutant("ignores more truncated alerts", REPORTED, "leftOut > truncated", "false"),
            MISSED),
        arguments(
            mutant(
                "ignores a mention that was left out",
                "webhook/HookDeliveries.java",
                "!shown.contains(group)",
                "false"),
            MISSED),
        arguments(
            mutant(
                "ignores the webhook's group",
                "chat/webhook/HookThreadRules.java",
                "groups.add(hook.alarm().pages());",
                ""),
            MISSED),
        arguments(
            mutant(
                "trusts the status of a truncated group",
                "webhook/Alerts.java",
                "truncated > 0 ? \"\" : \"resolved\"",
                "\"resolved\""),
            "while its alerts fire"),
        arguments(
            mutant("takes a repeat for news", STARTS, "!isRepeat ||", "true ||"),
            "those whom a repeat"),
        arguments(
            mutant(
                "ignores repeats for a day",
                "chat/paging/StoredPage.java",
                "Duration.ofHours(1)",
                "Duration.ofDays(1)"),
            MISSED),
        arguments(
            mutant(
                "takes a copy for news",
                "chat/webhook/HookCopies.java",
                "message > reached",
                "false"),
            "copy"),
        arguments(
            mutant(
                "makes the paged follow",
                "chat/thread/FollowerRules.java",
                "return FollowerTables.STARTERS;",
                "return FollowerTables.STARTERS_IF.formatted(FollowerTables.IS_PERSONAL);"),
            "follow a program's thread"),
        arguments(
            mutant(
                "adds no rounds for news",
                STARTS,
                "ROUNDS_AFTER_NEWS = 4",
                "ROUNDS_AFTER_NEWS = 0"),
            "the rounds before giving up"),
        arguments(
            mutant(
                "forgets the second group of a page that was given up",
                STARTS,
                "course = course.afterUnanswered(earlier.get().changedAtMillis());",
                ""),
            "whom a message calls"));
  }

  static Stream<Arguments> mistakesInAlarms() {
    return Stream.of(
        arguments(
            mutant(
                "reports a silence again",
                ALARM,
                "expectMillis, REPORTED,",
                "expectMillis, sinceMillis,"),
            "an earlier alarm"),
        arguments(
            mutant(
                "trusts the timer that a sender is silent",
                ALARMS,
                "alarm.isOverdueAt(clock)",
                "!alarm.isSilent()"),
            "the time since the last sign"),
        arguments(
            mutant(
                "doesn't resolve an alarm",
                ALARMS,
                "resolve(hook, \"has been heard again\", now);",
                ""),
            "a sign of life resolves"),
        arguments(
            mutant(
                "reports only the first silence",
                ALARM,
                "expectMillis, clockMillis, clockMillis,",
                "expectMillis, isSilent ? REPORTED : clockMillis, clockMillis,"),
            NO_ALARM),
        arguments(mutant("gives no grace", SILENCES, "!isExcused &&", ""), IN_GRACE),
        arguments(
            mutant("misses that the majority was lost", SILENCES, "known == Leader.NONE", "false"),
            IN_GRACE),
        arguments(
            mutant("gives too long a grace", SILENCES, "ofMinutes(3)", "ofMinutes(4)"), NO_ALARM),
        arguments(
            mutant(
                "takes a failover for an outage",
                SILENCES,
                "known == Leader.NONE",
                "known != Leader.SELF"),
            NO_ALARM),
        arguments(
            mutant(
                "excuses a sender that was heard after the outage",
                SILENCES,
                "alarm.sinceMillis() < backAtMillis - OUTAGE.toMillis()",
                "true"),
            NO_ALARM));
  }

  static Stream<Arguments> mistakesInRounds() {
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
            mutant(
                "escalates early",
                "chat/paging/StoredPage.java",
                "RoundRules.FIRST_ESCALATED_ROUND",
                "2"),
            "calls only those on call"),
        arguments(
            mutant("calls outsiders", ROUNDS, "place.isReadBy(one) && batch", "batch"), "calls"),
        arguments(
            mutant(
                "keeps the time of a round when the clocks go back",
                "chat/Schema.java",
                "TIME, \"changed_at\", \"resolved_at\"",
                "TIME, \"resolved_at\""),
            "those whom a repeat"),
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

  static Stream<Arguments> mistakesInDevices() {
    return Stream.of(
        arguments(
            mutant(
                "drops a device with its session",
                "chat/RuleSet.java",
                "keepsLapsedDevices() {\n    return true;",
                "keepsLapsedDevices() {\n    return false;"),
            "the phones that"),
        arguments(
            mutant(
                "keeps devices after a ban",
                "chat/account/AccountRules.java",
                "lapsedDevices().removeAll(account.id());\n    return",
                "return"),
            "the phones that"),
        arguments(
            mutant("trusts a phone for a year", "chat/push/Subscriber.java", "(90)", "(365)"),
            "the health counts"),
        arguments(
            mutant("trusts a refused account", "chat/push/Subscriber.java", "!isRefused && ", ""),
            "the health counts"));
  }

  private static Mutant mutant(String name, String source, String text, String instead) {
    return Mutant.of(name, "src/main/java/dchat/" + source, text, instead);
  }

  @ParameterizedTest
  @MethodSource({"mistakesInAlerts", "mistakesInRounds"})
  void finds_in_pages(Mutant mutant, String finding, @TempDir Path classes, @TempDir Path nodes)
      throws ReflectiveOperationException {
    assertFinds(
        PagingPromiseTest.class, PagingPromiseTest.SEEDS, mutant.load(classes), nodes, finding);
  }

  @ParameterizedTest
  @MethodSource("mistakesInAlarms")
  void finds_in_alarms(Mutant mutant, String finding, @TempDir Path classes, @TempDir Path nodes)
      throws ReflectiveOperationException {
    assertFinds(
        SilencePromiseTest.class, SilencePromiseTest.SEEDS, mutant.load(classes), nodes, finding);
  }

  @ParameterizedTest
  @MethodSource("mistakesInDevices")
  void finds_in_devices(Mutant mutant, String finding, @TempDir Path classes, @TempDir Path nodes)
      throws ReflectiveOperationException {
    assertFinds(
        StandbyPromiseTest.class, StandbyPromiseTest.SEEDS, mutant.load(classes), nodes, finding);
  }

  /**
   * @param finding a part of the failure, so that no other one counts
   */
  private static void assertFinds(
      Class<?> test, int seeds, ClassLoader mutated, Path nodes, String finding)
      throws ReflectiveOperationException {
    Method search =
        mutated
            .loadClass(test.getName())
            .getDeclaredMethod("search", Path.class, long.class, long.class);
    search.setAccessible(true);
    assertThatThrownBy(() -> search.invoke(null, nodes, 1, seeds), "a search with the mistake")
        .rootCause()
        .hasMessageContaining(finding);
  }
}
