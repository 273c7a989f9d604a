package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.command.Role;
import dchat.sso.FakeProvider;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What missing, unreadable and required groups do to roles and access. */
@Tag("gate")
class SsoGroupChecksTest extends SsoTest {
  private static final Duration CHECK = Duration.ofMinutes(21);

  @BeforeEach
  void leads_moderate() {
    policy("sso.moderators", "leads");
  }

  private void withoutClaim(String name) {
    provider.signInAs("id-" + name, Map.of("email", name + "@example.org"));
  }

  @Test
  void a_typo_in_the_name_of_the_claim_changes_no_role_and_owners_are_warned() {
    List<Person> people = List.of(signIn("ann", "leads"), signIn("bob", "leads"));
    policy("sso.groups-claim", "gruops");

    after(CHECK);
    signIn("ann", "leads");
    after(CHECK);

    assertThat(people).map(SsoTest::role).containsOnly("moderator");
    assertThat(status("ann")).isEqualTo("confirmed");
    assertThat(trouble()).contains("ann, bob", "no claim gruops");
  }

  @Test
  void signing_in_without_the_claim_again_and_again_keeps_no_role() {
    Person ann = signIn("ann", "leads");
    signIn("bob", "staff");
    withoutClaim("ann");

    signedIn(finish(visit()));
    during(1);

    assertThat(role(ann)).isEqualTo("member");
    assertThat(trouble()).isEmpty();
  }

  @Test
  void a_failing_userinfo_freezes_roles_with_a_warning() {
    Person ann = signIn("ann", "leads");
    provider.editTokens(claims -> claims.remove("groups"));
    provider.answerUserInfo(subject -> Optional.of(new FakeProvider.Reply(503, Map.of())));

    after(CHECK);

    assertThat(role(ann)).isEqualTo("moderator");
    assertThat(trouble()).contains("ann: role and groups stay as they are", "answered 503");
  }

  @Test
  void a_demotion_by_the_provider_stops_no_alerts() {
    Person ann = signIn("ann", "leads");
    var made = ann.ask("POST", "/v1/hooks", "{\"name\":\"alerts\",\"room\":\"general\"}");
    assertThat(made.status()).as(made.body()).isEqualTo(201);
    atProvider("ann");

    after(CHECK);

    assertThat(role(ann)).isEqualTo("member");
    String url = URI.create(made.json().path("url").asText()).getPath();
    assertThat(Person.ask(node, "POST", url, "{\"text\":\"down\"}").status()).isEqualTo(200);
    assertThat(olga().get("/v1/audit").body()).contains("incoming webhooks keep working");
  }

  @Test
  void a_refused_owner_does_not_count_as_another_owner() {
    policy("sso.owners", "admins");
    Person ann = signIn("ann", "admins");
    signIn("bob", "admins");
    chat.promote("olga", Role.MEMBER);
    provider.disable("id-bob");
    after(CHECK);

    atProvider("ann");
    after(CHECK);

    assertThat(role(ann)).isEqualTo("owner");
  }

  @Test
  void groups_may_be_the_keys_of_an_object() {
    provider.signInAs(
        "id-ann",
        Map.of(
            "email",
            "ann@example.org",
            "email_verified",
            true,
            "groups",
            Map.of("leads", Map.of("17", "example.org"))));

    assertThat(role(signedIn(finish(visit())))).isEqualTo("moderator");
  }

  @Test
  void signed_userinfo_counts_only_with_a_key_of_the_provider() {
    provider.editTokens(claims -> claims.remove("groups"));
    provider.signUserInfo(provider.key());
    assertThat(role(signIn("ann", "leads"))).isEqualTo("moderator");

    provider.signUserInfo(FakeProvider.newKey());
    assertThat(role(signIn("bob", "leads"))).isEqualTo("member");
    assertLogged("the signed userinfo has no valid signature");
  }

  @Test
  void a_required_group_ends_access_unless_everybody_lacks_it() throws Exception {
    restart("accounts.oidc.require-groups = true");
    policy("sso.admit-groups", "staff");
    List<Person> people = List.of(signIn("ann", "staff"), signIn("bob", "staff"));
    policy("sso.admit-groups", "stuff");
    after(CHECK);
    assertThat(people).allMatch(this::isIn);
    assertThat(trouble()).contains("ann (last confirmed", "sso.admit-groups");

    policy("sso.admit-groups", "staff");
    withoutClaim("bob");
    after(CHECK);

    assertThat(people).map(this::isIn).containsExactly(true, false);
    assertProblem(finish(visit()), 403, "sso-not-admitted");
  }

  @Test
  void a_required_group_ends_nothing_while_userinfo_recovers_for_others() throws Exception {
    restart("accounts.oidc.require-groups = true");
    policy("sso.admit-groups", "staff");
    List<Person> people = Stream.of("ann", "bob", "carl").map(one -> signIn(one, "staff")).toList();
    provider.editTokens(claims -> claims.remove("groups"));
    var ofBob = new AtomicInteger();
    provider.answerUserInfo(
        subject ->
            subject.equals("id-ann") || subject.equals("id-bob") && ofBob.getAndIncrement() == 0
                ? Optional.of(new FakeProvider.Reply(429, Map.of()))
                : Optional.empty());

    after(CHECK);
    assertThat(people).allMatch(this::isIn);

    after(CHECK);
    assertThat(people).map(this::isIn).containsExactly(false, true, true);
  }
}
