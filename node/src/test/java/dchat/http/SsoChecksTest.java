package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.command.SsoCommand;
import dchat.raft.RaftActor;
import dchat.sso.FakeProvider;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A provider that says no ends access. A provider that doesn't answer ends nothing. */
@Tag("gate")
class SsoChecksTest extends SsoTest {
  private static final Duration CHECK = Duration.ofMinutes(21);

  @Test
  void a_disabled_person_is_out_until_the_provider_accepts_them_again() {
    Person ann = signIn("ann");
    Person bob = linked("bob");
    olga().put("/v1/accounts/bob/role", "{\"role\":\"moderator\"}");
    String code = bob.ask("POST", "/v1/invitations", "{}").json().path("code").asText();
    after(CHECK);
    provider.disable("id-bob");

    after(CHECK);

    assertThat(isIn(ann)).isTrue();
    assertProblem(bob.get("/v1/accounts/me"), 401, "session-ended");
    String credentials = Person.credentials("bob", Person.PASSWORD);
    assertProblem(Person.ask(node, "POST", "/v1/session", credentials), 403, "sso-refused");
    assertThat(olga().get("/v1/invitations").body()).doesNotContain(code);
    assertThat(olga().get("/v1/sso/links").json().findValuesAsText("status"))
        .containsExactly("confirmed", "refused");

    signIn("bob");
    assertThat(isIn(Person.signedIn(node, "bob"))).isTrue();
  }

  @Test
  void an_outage_ends_nothing_and_a_refusal_after_it_counts() {
    Person ann = signIn("ann");
    Person bob = signIn("bob");
    provider.disable("id-bob");
    for (int status : List.of(503, 500, 429)) {
      provider.answerWith(status);
      after(CHECK);
      assertThat(trouble()).contains("answered " + status);
    }
    assertThat(node.services.sso().trouble().orElseThrow().sinceMillis())
        .isEqualTo(HttpFixture.T0 + CHECK.toMillis());
    assertThat(List.of(isIn(ann), isIn(bob))).containsExactly(true, true);
    assertProblem(begin(newFlow()), 503, "sso-unavailable");

    provider.setDown(false);
    after(Duration.ofMinutes(1));

    assertThat(List.of(isIn(ann), isIn(bob))).containsExactly(true, false);
    assertThat(trouble()).isEmpty();
  }

  @Test
  void a_new_key_is_found_at_once() {
    signIn("ann");
    provider.rotateKey();

    assertThat(isIn(signIn("ann"))).isTrue();
  }

  @Test
  void a_changed_secret_ends_nothing_and_the_previous_one_carries_the_tokens_over()
      throws Exception {
    Person ann = signIn("ann");
    provider.withholdRefreshTokens();
    provider.changeSecret("next");
    after(CHECK);
    assertThat(trouble()).contains("invalid_client");

    String next = "accounts.oidc.client-secret = next\n";
    restart(next);
    after(CHECK);
    assertThat(trouble()).contains("previous-client-secret");

    restart(next + "oidc.previous-client-secret = \"" + FakeProvider.SECRET + "\"");
    after(CHECK);
    assertThat(isIn(ann)).isTrue();

    restart(next);
    provider.disable("id-ann");
    after(CHECK.multipliedBy(2));
    assertThat(isIn(ann)).isFalse();
  }

  @Test
  void a_provider_that_refuses_everybody_is_believed_once_it_accepts_somebody() {
    List<Person> people = Stream.of("ann", "bob", "carl").map(this::signIn).toList();
    people.forEach(person -> provider.disable("id-" + person.name()));

    after(CHECK);
    assertThat(people).allMatch(this::isIn);
    assertThat(trouble()).contains("ann (last confirmed", "invalid_grant");

    Person dora = signIn("dora");
    after(Duration.ofMinutes(1));
    assertThat(people).noneMatch(this::isIn);
    assertThat(isIn(dora)).isTrue();
  }

  @Test
  void without_a_refresh_token_people_stay_and_owners_are_warned() throws Exception {
    restart("accounts.oidc.allow-unchecked = true");
    provider.withholdRefreshTokens();
    Person ann = signIn("ann");

    after(CHECK);

    assertThat(isIn(ann)).isTrue();
    assertThat(trouble()).contains("no usable refresh token");
  }

  @Test
  void only_the_leader_checks_and_only_those_who_are_due() {
    signIn("ann");
    node.proposed.clear();

    after(Duration.ofMinutes(19));
    node.status.set(HttpFixture.following(2, Optional.of(HttpFixture.NODE1)));
    after(CHECK);

    assertThat(node.proposed).isEmpty();
  }

  @Test
  void a_rotated_token_is_kept_until_the_cluster_stores_it() {
    Person ann = signIn("ann");
    node.raft = proposal -> Optional.of(new RaftActor.UpgradeUnderWay("not now"));
    after(CHECK);
    after(CHECK);

    node.raft = node::commit;
    after(CHECK);
    after(CHECK);

    assertThat(isIn(ann)).isTrue();
    signIn("bob");
    provider.disable("id-ann");
    after(CHECK);
    assertThat(isIn(ann)).as("checks go on afterwards").isFalse();
  }

  @Test
  void a_refusal_of_an_earlier_token_ends_nothing() {
    atProvider("ann");
    long first = finish(visit()).json().path("index").asLong();
    Person ann = signIn("ann");

    chat.apply(new SsoCommand.SsoRefuse(first, first + 1));

    assertThat(isIn(ann)).isTrue();
  }

  @Test
  void the_groups_in_a_token_about_another_person_give_no_role() {
    policy("sso.moderators", "leads");
    Person ann = signIn("ann");
    provider.editTokens(
        claims -> claims.putAll(Map.of("sub", "id-bob", "groups", List.of("leads"))));

    after(CHECK);

    assertThat(role(ann)).isEqualTo("member");
  }

  @Test
  void the_token_of_a_former_provider_is_not_sent_to_the_new_one() throws Exception {
    Person ann = signIn("ann");
    try (var next = new FakeProvider(InstantSource.system())) {
      restart("accounts.oidc.issuer = \"" + next.issuer() + "\"");

      after(CHECK);
    }

    assertThat(isIn(ann)).isTrue();
    assertThat(trouble()).contains("no usable refresh token");
  }
}
