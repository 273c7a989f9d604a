package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.sso.FakeProvider.Reply;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A rejection counts against a person only while the provider accepts other people. */
@Tag("gate")
class SsoWitnessesTest extends SsoTest {
  private static final Duration CHECK = Duration.ofMinutes(21);

  private static Optional<Reply> error(String code) {
    return Optional.of(new Reply(400, Map.of("error", code)));
  }

  private void reject(String name, String code) {
    provider.answerRefreshes(subject -> error(code).filter(any -> subject.equals("id-" + name)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"invalid_grant", "invalid_request"})
  void a_fault_that_begins_just_after_a_yes_signs_nobody_out(String code) {
    List<Person> people = Stream.of("ann", "bob").map(this::signIn).toList();
    var answers = new AtomicInteger();
    provider.answerRefreshes(subject -> error(code).filter(any -> answers.getAndIncrement() > 0));

    after(CHECK);
    during(12);

    assertThat(people).allMatch(this::isIn);
  }

  @Test
  void a_fault_that_ends_before_the_witness_is_asked_signs_nobody_out() {
    Person ann = signIn("ann");
    after(Duration.ofMinutes(10));
    signIn("bob");
    var answers = new AtomicInteger();
    provider.answerRefreshes(
        subject -> error("invalid_grant").filter(any -> answers.getAndIncrement() == 0));

    after(Duration.ofMinutes(11));

    assertThat(isIn(ann)).isTrue();
    assertThat(trouble()).isEmpty();
  }

  @Test
  void rejections_add_up_only_while_the_provider_works_without_a_break() {
    Person ann = signIn("ann");
    signIn("bob");
    after(Duration.ofMinutes(19));

    for (int i = 0; i < 3; i++) {
      reject("ann", "invalid_request");
      during(6);
      provider.setDown(true);
      during(1);
      provider.setDown(false);
    }

    assertThat(isIn(ann)).isTrue();
    during(10);
    assertThat(isIn(ann)).isFalse();
    assertThat(linkOf("ann").path("reason").asText()).contains("invalid_request");
  }

  @Test
  void a_refusal_after_an_outage_shows_its_own_reason() {
    List.of("ann", "bob").forEach(this::signIn);
    provider.setDown(true);
    after(CHECK);
    provider.setDown(false);
    reject("ann", "invalid_grant");

    during(1);

    assertThat(status("ann")).isEqualTo("refused");
    assertThat(linkOf("ann").path("reason").asText()).contains("invalid_grant");
  }

  @Test
  void a_rate_limit_that_lets_people_through_slowly_signs_nobody_out() {
    List<Person> people = IntStream.range(0, 12).mapToObj(i -> signIn("ann" + i)).toList();
    Set<String> served = ConcurrentHashMap.newKeySet();
    var places = new AtomicInteger();
    provider.answerRefreshes(
        subject -> {
          if (served.size() < places.get()) {
            served.add(subject);
          }
          return Optional.of(new Reply(429, Map.of())).filter(any -> !served.contains(subject));
        });
    after(Duration.ofMinutes(19));

    while (places.incrementAndGet() <= people.size()) {
      during(1);
    }

    assertThat(people).allMatch(this::isIn);
    assertThat(trouble()).isEmpty();
  }

  @Test
  void one_broken_server_of_two_that_take_turns_signs_nobody_out() {
    Person ann = signIn("ann");
    after(Duration.ofMinutes(10));
    IntStream.range(0, 5).forEach(i -> signIn("bob" + i));
    after(Duration.ofMinutes(11));
    after(Duration.ofMinutes(10));
    var answers = new AtomicInteger();
    provider.answerRefreshes(
        subject -> error("invalid_grant").filter(any -> answers.getAndIncrement() % 2 == 0));

    after(Duration.ofMinutes(11));

    assertThat(answers).hasPositiveValue();
    assertThat(isIn(ann)).isTrue();
  }

  @Test
  void many_rejected_people_are_out_within_the_same_time() {
    List<Person> people = IntStream.range(0, 26).mapToObj(i -> signIn("left" + i)).toList();
    after(Duration.ofMinutes(10));
    signIn("ann");
    provider.answerRefreshes(
        subject -> error("invalid_request").filter(any -> subject.contains("left")));
    after(Duration.ofMinutes(10));

    during(11);

    assertThat(people).noneMatch(this::isIn);
  }

  @Test
  void a_new_leader_knows_the_reason_and_the_last_confirmation_without_more_writes() {
    Person ann = signIn("ann");
    String confirmedAt = linkOf("ann").path("confirmedAt").asText();
    reject("ann", "invalid_request");
    after(CHECK);
    node.proposed.clear();

    during(12);
    changeLeader();
    during(1);

    assertThat(isIn(ann)).as("nobody else is linked").isTrue();
    assertThat(node.proposed).isEmpty();
    assertThat(status("ann")).isEqualTo("unconfirmed");
    assertThat(linkOf("ann").path("confirmedAt").asText()).isEqualTo(confirmedAt);
    assertThat(linkOf("ann").path("reason").asText()).contains("400 (invalid_request)");
    assertThat(trouble()).contains("ann (last confirmed 14 Nov, 22:13 UTC)", "invalid_request");
  }

  @Test
  void a_confirmation_expires_if_no_check_runs() {
    signIn("ann");

    node.nowMillis += Duration.ofMinutes(41).toMillis();

    assertThat(status("ann")).isEqualTo("unconfirmed");
  }

  @Test
  void a_deactivated_person_is_neither_checked_nor_warned_about() {
    signIn("ann");
    reject("ann", "invalid_request");
    after(CHECK);
    assertThat(olga().put("/v1/accounts/ann/deactivation", "{}").status()).isEqualTo(200);
    var asked = new AtomicInteger();
    provider.answerRefreshes(subject -> error("asked " + asked.incrementAndGet()));

    after(CHECK);

    assertThat(asked).hasValue(0);
    assertThat(trouble()).isEmpty();
    assertThat(status("ann")).isEqualTo("unchecked");
  }

  @Test
  void a_token_is_repeated_at_once_if_a_gateway_loses_the_answer() {
    signIn("ann");
    provider.loseNextAnswer();

    after(CHECK);

    assertThat(status("ann")).isEqualTo("confirmed");
  }

  @Test
  void userinfo_that_rejects_one_person_ends_their_access_and_for_everybody_nothing() {
    List<Person> people = Stream.of("ann", "bob").map(this::signIn).toList();
    Optional<Reply> denial = Optional.of(new Reply(401, Map.of()));
    provider.answerUserInfo(subject -> denial);
    after(CHECK);
    assertThat(trouble()).as("some providers never allow userinfo").isEmpty();

    provider.answerUserInfo(subject -> denial.filter(any -> subject.equals("id-bob")));
    after(CHECK);

    assertThat(people).map(this::isIn).containsExactly(true, false);
  }
}
