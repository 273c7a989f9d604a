package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.command.ModerationCommand.SetRole;
import dchat.chat.command.Origin;
import dchat.chat.command.Role;
import dchat.sso.FakeProvider;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Leaving the admitted groups ends a person's access, and nobody else's. */
@Tag("gate")
class SsoAdmissionTest extends SsoTest {
  private static final Duration CHECK = Duration.ofMinutes(21);

  @BeforeEach
  void only_staff_is_admitted() {
    policy("sso.admit-domains", "none");
    policy("sso.admit-groups", "staff");
  }

  private void withoutClaim(String name) {
    provider.signInAs("id-" + name, Map.of("email", name + "@example.org", "email_verified", true));
  }

  private void assertSignInRefused() {
    assertProblem(finish(visit()), 403, "sso-not-admitted");
  }

  @Test
  void a_removed_person_is_signed_out_until_they_are_added_again() {
    Person ann = signIn("ann", "staff");
    Person eve = signIn("eve", "staff");

    atProvider("eve", "alumni");
    assertSignInRefused();
    after(CHECK);

    assertThat(List.of(ann, eve)).map(this::isIn).containsExactly(true, false);
    assertThat(linkOf("eve").toString()).contains("refused", "sso.admit-groups");
    assertSignInRefused();
    assertThat(isIn(signIn("eve", "staff"))).isTrue();
  }

  @Test
  void the_preview_names_a_removed_group_and_counts_the_people_whom_groups_have_admitted() {
    policy("sso.admit-groups", "staff,engineering");
    signIn("ann", "staff");
    signIn("eve", "engineering");

    assertThat(preview("staff,enginering"))
        .contains("\"removedGroups\":[\"engineering\"]", "\"admitted\":2");
    assertThat(List.of(preview("engineering,staff,sales"), preview("none")))
        .noneMatch(answer -> answer.contains("admitted"));
    policy("sso.admit-groups", "none");
    assertThat(preview("staff")).contains("\"admitted\":2");
  }

  private String preview(String groups) {
    return olga().get("/v1/policy/preview?sso.admit-groups=" + groups).body();
  }

  @Test
  void so_is_the_only_person_who_uses_the_provider() {
    Person eve = signIn("eve", "staff");

    atProvider("eve", "alumni");
    after(CHECK);

    assertThat(isIn(eve)).isFalse();
  }

  @Test
  void signing_in_without_the_claim_neither_postpones_nor_lifts_the_refusal() {
    signIn("ann", "staff");
    signIn("eve", "staff");

    withoutClaim("eve");
    Person eve = signedIn(finish(visit()));
    during(1);

    assertThat(isIn(eve)).isFalse();
    assertSignInRefused();
    provider.signInAs("id-eve", Map.of("_claim_names", Map.of("groups", "elsewhere")));
    assertSignInRefused();
  }

  @Test
  void the_last_member_of_a_group_is_signed_out_while_colleagues_enter_by_domain() {
    policy("sso.admit-domains", "example.org");
    Person ann = signIn("ann");
    provider.signInAs("id-eve", Map.of("email", "eve@agency.test", "groups", List.of("staff")));
    Person eve = signedIn(finish(visit()));

    provider.signInAs("id-eve", Map.of("email", "eve@agency.test", "groups", List.of()));
    after(CHECK);

    assertThat(List.of(ann, eve)).map(this::isIn).containsExactly(true, false);
  }

  @Test
  void a_person_of_an_admitted_domain_stays_even_while_userinfo_fails() {
    policy("sso.admit-domains", "example.org");
    List<Person> people = List.of(signIn("ann", "staff"), signIn("eve", "staff"));

    atProvider("eve", "alumni");
    after(CHECK);
    provider.editTokens(claims -> claims.remove("email"));
    provider.answerUserInfo(subject -> Optional.of(new FakeProvider.Reply(503, Map.of())));
    after(CHECK);

    assertThat(people).allMatch(this::isIn);
  }

  @Test
  void unreadable_groups_end_nothing() {
    List<Person> people = List.of(signIn("ann", "staff"), signIn("eve", "staff"));

    provider.signInAs("id-eve", Map.of("_claim_names", Map.of("groups", "elsewhere")));
    after(CHECK);

    assertThat(people).allMatch(this::isIn);
    assertThat(isIn(signedIn(finish(visit())))).isTrue();
  }

  @Test
  void unreadable_groups_keep_out_only_a_person_who_was_seen_to_leave() {
    signIn("ann", "staff");
    List<Person> people = List.of(signIn("bob", "staff"), signIn("eve", "staff"));
    atProvider("eve", "alumni");
    provider.disable("id-bob");
    after(CHECK);
    after(CHECK);
    assertThat(people).noneMatch(this::isIn);

    provider.signInAs("id-eve", Map.of("_claim_names", Map.of("groups", "elsewhere")));
    assertSignInRefused();
    provider.signInAs("id-bob", Map.of("_claim_names", Map.of("groups", "elsewhere")));
    assertThat(isIn(signedIn(finish(visit())))).isTrue();
  }

  @Test
  void a_missing_claim_alone_does_not_sign_out_the_only_person() {
    Person eve = signIn("eve", "staff");

    policy("sso.groups-claim", "gruops");
    after(CHECK);

    assertThat(isIn(eve)).isTrue();
    assertThat(trouble()).contains("eve");
  }

  @Test
  void a_person_who_is_never_checked_is_refused_at_the_next_sign_in() throws Exception {
    restart("accounts.oidc.allow-unchecked = true");
    provider.withholdRefreshTokens();
    signIn("eve", "staff");

    atProvider("eve", "alumni");
    assertSignInRefused();
    withoutClaim("eve");
    assertSignInRefused();
  }

  @Test
  void owners_who_are_never_checked_can_sign_in_to_repair_a_typo() throws Exception {
    restart("accounts.oidc.allow-unchecked = true");
    provider.withholdRefreshTokens();
    List.of(signIn("ann", "staff"), signIn("bob", "staff")).forEach(this::promote);

    policy("sso.admit-groups", "stuff");

    assertThat(role(signIn("ann", "staff"))).isEqualTo("owner");
  }

  private void promote(Person person) {
    long id = node.services.accounts().named(person.name()).orElseThrow().id();
    node.apply(new SetRole(Origin.administrator(""), id, Role.OWNER).encoded());
  }

  @ParameterizedTest
  @ValueSource(strings = {"sso.admit-groups=stuff", "sso.groups-claim=gruops"})
  void a_typo_in_the_policy_signs_nobody_out_and_owners_are_warned(String typo) {
    List<Person> people = List.of(signIn("ann", "staff"), signIn("bob", "staff"));

    policy(typo.split("=")[0], typo.split("=")[1]);
    after(CHECK);
    after(CHECK);

    assertThat(people).allMatch(this::isIn);
    assertThat(trouble()).contains("ann", "bob");
  }

  @Test
  void without_admitted_groups_everybody_stays() {
    List<Person> people = List.of(signIn("ann", "staff"), signIn("bob", "staff"));

    policy("sso.admit-groups", "none");
    after(CHECK);

    assertThat(people).allMatch(this::isIn);
    assertThat(isIn(signIn("ann"))).isTrue();
    assertThat(trouble()).isEmpty();
  }

  @Test
  void one_of_two_removed_owners_stays_and_can_always_return() {
    signIn("ann", "staff");
    List<Person> owners = List.of(signIn("bob", "staff"), signIn("eve", "staff"));
    owners.forEach(this::promote);
    chat.promote("olga", Role.MEMBER);

    owners.forEach(owner -> atProvider(owner.name()));
    after(CHECK);
    after(CHECK);

    assertThat(owners).map(this::isIn).containsExactlyInAnyOrder(true, false);
    Person last = owners.stream().filter(this::isIn).findAny().orElseThrow();
    Person former = owners.get(1 - owners.indexOf(last));
    provider.disable("id-" + last.name());
    after(CHECK);
    assertThat(isIn(last)).isFalse();

    atProvider(former.name());
    assertSignInRefused();
    assertThat(role(signIn(last.name()))).isEqualTo("owner");
  }

  /** Ann stays in the group. The others link their accounts, so they start outside of it. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4})
  void exactly_those_who_have_left_the_group_lose_access(int seed) {
    var random = new Random(seed);
    signIn("ann", "staff");
    List<String> names = List.of("bob", "carl", "dora");
    Map<String, Person> sessions = new HashMap<>();
    names.forEach(name -> sessions.put(name, linked(name)));
    Set<String> wereMembers = new HashSet<>();
    Set<String> left = new HashSet<>();
    Set<String> everLeft = new HashSet<>();
    for (int step = 0; step < 25; step++) {
      String name = names.get(random.nextInt(names.size()));
      switch (random.nextInt(4)) {
        case 0 -> {
          sessions.put(name, signIn(name, "staff"));
          wereMembers.add(name);
          left.remove(name);
        }
        case 1 -> changeLeader();
        case 2 -> {
          withoutClaim(name);
          left.add(name);
        }
        default -> {
          atProvider(name, "alumni");
          left.add(name);
        }
      }
      left.retainAll(wereMembers);
      everLeft.addAll(left);
      after(CHECK);
      after(CHECK);
      for (String one : names) {
        assertThat(isIn(sessions.get(one)))
            .as("%s after step %d", one, step)
            .isEqualTo(!left.contains(one));
      }
    }
    assertThat(everLeft).isNotEmpty();
  }
}
