package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.sso.FakeProvider.Reply;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * What real providers answer, and what becomes of the person. Except for Glewlwyd, the rows were
 * read in the named sources. "Assumed" marks an answer that no source gives. An outage that the
 * source doesn't describe is a gateway's 502 or 503.
 */
@Tag("gate")
class SsoProvidersTest extends SsoTest {
  /** With a check every 20 minutes, these rounds end well within the promised hour. */
  private static final int MINUTES = 11;

  private static final Answer BAD_GATEWAY = token(502, "", "");
  private static final Answer UNAVAILABLE = token(503, "", "");
  private static final Answer DEX_FAILS = token(500, "invalid_request", "");
  private static final Answer OLD_POCKET_ID = token(400, "Refresh token is invalid or expired", "");
  private static final Answer INVALID_GRANT = invalidGrant("");
  private static final Answer OKTA = invalidGrant("The refresh token is invalid or expired.");
  private static final Answer ONLY_SUBJECT = new Answer(Optional.empty(), true, "unconfirmed");
  private static final Answer AS_BEFORE = new Answer(Optional.empty(), false, "confirmed");

  /**
   * A provider's behaviour for one person.
   *
   * @param status of their link afterwards, if the provider accepts others
   */
  private record Answer(Optional<Reply> token, boolean hasNoProfile, String status) {}

  private record Row(String name, Answer disabled, Answer deleted, Answer expired, Answer outage) {
    @Override
    public String toString() {
      return name;
    }
  }

  static Stream<Row> providers() {
    return Stream.of(
        // dexidp/dex, server/refreshhandlers.go: each error of a connector becomes a 500, whether
        // its search finds no user or LDAP is down.
        new Row(
            "Dex",
            DEX_FAILS,
            DEX_FAILS,
            token(400, "invalid_request", "Refresh token expired."),
            DEX_FAILS),
        // zitadel/zitadel, internal/api/oidc/error.go. Deleted: assumed.
        new Row(
            "Zitadel",
            token(400, "invalid_request", "Errors.User.NotActive"),
            token(400, "invalid_request", "Errors.OIDCSession.RefreshTokenInvalid"),
            token(400, "invalid_request", "Errors.OIDCSession.RefreshTokenInvalid"),
            UNAVAILABLE),
        // authelia/authelia, internal/handlers/handler_oauth2_token.go and
        // handler_oauth2_oidc_userinfo.go: any failed lookup of the user. Expired: assumed.
        new Row("Authelia 4.39", ONLY_SUBJECT, ONLY_SUBJECT, INVALID_GRANT, ONLY_SUBJECT),
        // GHSA-w6p7-2fxx-4f44: it doesn't look at the flag, but deletes a deleted user's tokens.
        new Row("Pocket ID 2.5", AS_BEFORE, OLD_POCKET_ID, OLD_POCKET_ID, BAD_GATEWAY),
        // pocket-id/pocket-id, backend/internal/service/oidc_service.go, and the same advisory.
        new Row("Pocket ID 2.9", OLD_POCKET_ID, OLD_POCKET_ID, OLD_POCKET_ID, BAD_GATEWAY),
        // pocket-id/pocket-id at 2.14. That all three cases get this code is assumed.
        new Row("Pocket ID 2.14", INVALID_GRANT, INVALID_GRANT, INVALID_GRANT, BAD_GATEWAY),
        // keycloak/keycloak, TokenManager.validateToken. Expired: the description is assumed.
        new Row(
            "Keycloak",
            invalidGrant("User disabled"),
            invalidGrant("Invalid refresh token"),
            invalidGrant("Token is not active"),
            UNAVAILABLE),
        // Seen with Debian's 2.7.5, whose errors have no code. Its outage was a closed port.
        new Row("Glewlwyd", AS_BEFORE, token(400, "", ""), token(400, "", ""), BAD_GATEWAY),
        // goauthentik/authentik, authentik/providers/oauth2/views/token.py and signals.py.
        new Row("Authentik", INVALID_GRANT, INVALID_GRANT, INVALID_GRANT, BAD_GATEWAY),
        // The AADSTS codes as other clients quote them. Deleted: the error is assumed.
        new Row(
            "Entra ID",
            invalidGrant("AADSTS50057: The user account is disabled.\r\nTrace ID: 1"),
            invalidGrant("AADSTS50034: The user account does not exist in this directory."),
            invalidGrant("AADSTS700082: The refresh token has expired due to inactivity."),
            token(503, "temporarily_unavailable", "")),
        // support.okta.com, "Okta Refresh Token Invalid or Expired Error": for expired and revoked
        // tokens. That it revokes those of disabled and deleted users is assumed.
        new Row("Okta", OKTA, OKTA, OKTA, token(429, "", "")),
        // nango.dev/blog/google-oauth-invalid-grant-token-has-been-expired-or-revoked, and other
        // clients' logs for a deleted account. Disabled: assumed.
        new Row(
            "Google",
            INVALID_GRANT,
            invalidGrant("Account has been deleted"),
            invalidGrant("Token has been expired or revoked."),
            UNAVAILABLE));
  }

  private static Answer token(int status, String error, String description) {
    var reply = new Reply(status, Map.of("error", error, "error_description", description));
    return new Answer(Optional.of(reply), false, "refused");
  }

  private static Answer invalidGrant(String description) {
    return token(400, "invalid_grant", description);
  }

  @ParameterizedTest
  @MethodSource("providers")
  void an_outage_changes_nothing_and_then_each_answer_counts_for_its_person(Row row) {
    policy("sso.moderators", "leads");
    Map<String, Answer> answers =
        Map.of("disabled", row.disabled(), "deleted", row.deleted(), "expired", row.expired());
    Person ann = signIn("ann", "leads");
    List<Person> others = answers.keySet().stream().map(name -> signIn(name, "leads")).toList();
    provider.editTokens(claims -> claims.remove("groups"));
    after(Duration.ofMinutes(21));

    answer(subject -> true, name -> row.outage());
    after(Duration.ofMinutes(21));
    during(MINUTES);

    assertThat(others).allMatch(this::isIn).allMatch(one -> role(one).equals("moderator"));
    assertThat(status("ann")).isEqualTo("unconfirmed");
    assertThat(trouble()).contains("ann (last confirmed");

    answer(answers::containsKey, answers::get);
    after(Duration.ofMinutes(21));
    during(MINUTES);

    assertThat(List.of(role(ann), status("ann"))).containsExactly("moderator", "confirmed");
    for (Person person : others) {
      String expected = answers.get(person.name()).status();
      assertThat(status(person.name())).as(person.name()).isEqualTo(expected);
      assertThat(isIn(person)).as(person.name()).isEqualTo(!expected.equals("refused"));
      assertThat(trouble().contains(person.name() + " (last confirmed"))
          .as(trouble())
          .isEqualTo(expected.equals("unconfirmed"));
    }
  }

  private void answer(Predicate<String> affected, Function<String, Answer> byName) {
    Function<String, Optional<Answer>> bySubject =
        subject -> Optional.of(subject.substring("id-".length())).filter(affected).map(byName);
    provider.answerRefreshes(subject -> bySubject.apply(subject).flatMap(Answer::token));
    provider.answerUserInfo(
        subject ->
            bySubject
                .apply(subject)
                .filter(Answer::hasNoProfile)
                .map(any -> new Reply(200, Map.of("sub", subject))));
  }
}
