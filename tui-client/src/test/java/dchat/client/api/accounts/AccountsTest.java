package dchat.client.api.accounts;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.ClusterClient;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Session;
import dchat.client.api.transport.Addresses;
import dchat.client.fake.FakeCluster;
import dchat.client.fake.FakeNode;
import dchat.client.fake.PatientClient;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AccountsTest {
  private static final Duration BUDGET = Duration.ofSeconds(10);

  private static Outcome<Session> signIn(List<URI> nodes, String name) {
    try (ClusterClient client = PatientClient.of(nodes)) {
      return client.accounts(BUDGET).signIn(name, "correct horse", false, "key");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "ann, ann, ann",
    "ann, Ann, Ann",
    "ann, ../../.mozilla/profile, ann",
    "ann, bob, ann"
  })
  void a_node_cannot_sign_a_user_in_under_another_name(String given, String answered, String kept) {
    try (FakeCluster cluster = new FakeCluster(1)) {
      cluster.node(0).signInAs(answered);
      assertThat(signIn(cluster.urls(), given))
          .isEqualTo(new Outcome.Done<>(new Session(kept, "a-token", Optional.of(cluster.chat()))));
    }
  }

  @Test
  void passwords_and_codes_are_sent_in_their_usual_form() {
    try (FakeCluster cluster = new FakeCluster(1);
        ClusterClient client = PatientClient.of(cluster.urls())) {
      cluster.node(0).respond("/v1/accounts", "{\"index\":7}");
      Accounts accounts = client.accounts(BUDGET);
      accounts.register("ann", "Gru\u0308\u00dfe", "E3g84.", "key");
      accounts.resetPassword("ann", " Abcdefgh23456789. ", "u\u0308", "key");
      assertThat(cluster.node(0).requests())
          .extracting(FakeNode.Request::body)
          .containsExactly(
              "{\"name\":\"ann\",\"password\":\"Gr\u00fc\u00dfe\",\"invitation\":\"e3g84\"}",
              "{\"resetCode\":\"abcdefgh23456789\",\"new\":\"\u00fc\"}");
      assertThat(Codes.isOneTime("Abcdefgh23456789.")).isTrue();
      assertThat(Codes.isOneTime("correct horse")).isFalse();
    }
  }

  @Test
  void a_password_that_was_registered_in_another_form_still_works() {
    try (FakeCluster cluster = new FakeCluster(1);
        ClusterClient client = PatientClient.of(cluster.urls())) {
      cluster
          .node(0)
          .setBehavior(
              new FakeNode.Behavior.Refuses(401, "bad-credentials", "Wrong name or password."));
      client.accounts(BUDGET).signIn("ann", "u\u0308", false, "key");
      client.accounts(BUDGET).signIn("ann", "u", false, "key");
      assertThat(cluster.node(0).requests())
          .extracting(request -> request.body().replaceFirst(".*\"password\":\"(.*?)\".*", "$1"))
          .containsExactly("\u00fc", "u\u0308", "u");
    }
  }

  @Test
  void the_session_after_a_new_password_is_still_only_for_its_chat() {
    try (FakeCluster cluster = new FakeCluster(1);
        ClusterClient client = PatientClient.of(cluster.urls())) {
      cluster.node(0).respond("/v1/accounts/me/password", "{\"index\":7,\"token\":\"new\"}");
      List<Session> renewed = new ArrayList<>();
      Session session = new Session("ann", "old", Optional.of(cluster.chat()));
      client.accounts(BUDGET).changePassword(session, "horse", "house", "key", renewed::add);
      assertThat(renewed).containsExactly(new Session("ann", "new", Optional.of(cluster.chat())));
    }
  }

  @Test
  void a_deletion_that_ended_the_session_without_an_answer_is_not_called_refused() {
    try (FakeCluster cluster = new FakeCluster(1);
        ClusterClient client = PatientClient.of(cluster.urls())) {
      cluster.node(0).endSessionAt("/v1/accounts/me");
      assertThat(client.accounts(BUDGET).delete(new Session("ann", "a-token"), "correct horse"))
          .isEqualTo(new Outcome.Unknown<>("the session has ended since"));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "http://127.0.0.1:9000, true",
    "http://[::1]:9000, true",
    "http://localhost, true",
    "https://192.0.2.1, true",
    "http://192.0.2.1:9000, false",
    "http://[2001:db8::1], false"
  })
  void a_connection_is_private_with_tls_or_on_the_same_machine(URI node, boolean isPrivate) {
    assertThat(Addresses.isPrivate(node)).isEqualTo(isPrivate);
  }

  @Test
  void a_password_is_never_sent_unencrypted_to_another_machine() {
    assertThat(signIn(List.of(URI.create("http://192.0.2.1:9000")), "ann"))
        .isEqualTo(new Outcome.Rejected<>(Accounts.UNENCRYPTED, "192.0.2.1:9000"));
  }
}
