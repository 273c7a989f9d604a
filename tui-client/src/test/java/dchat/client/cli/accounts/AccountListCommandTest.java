package dchat.client.cli.accounts;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.cli.Main;
import dchat.client.fake.FakeCluster;
import dchat.client.fake.FakeNode.Request;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Lists that come in parts: accounts and invitations. */
class AccountListCommandTest {
  private final FakeCluster cluster = new FakeCluster(1);
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @AfterEach
  void stop() {
    cluster.close();
  }

  private int dchat(String... words) {
    String[] all =
        Stream.concat(Stream.of(words), Stream.of("--node", cluster.urls().getFirst().toString()))
            .toArray(String[]::new);
    return Main.run(new PrintWriter(out), new PrintWriter(err), all);
  }

  private List<String> asked() {
    return cluster.node(0).requests().stream().map(Request::path).toList();
  }

  private static String account(String name, String role) {
    return "{\"name\":\"%s\",\"role\":\"%s\",\"online\":true,\"restrictions\":[]}"
        .formatted(name, role);
  }

  @Test
  void all_accounts_are_listed_without_a_prefix() {
    String[] parts = {
      "{\"names\":[\"bob\"],\"accounts\":[" + account("bob", "owner") + "],\"next\":\"bob\"}",
      "{\"names\":[\"zoe\"],\"accounts\":[" + account("zoe", "owner") + "],\"next\":null}"
    };
    cluster.node(0).respond("/v1/accounts", parts);
    assertThat(dchat("account", "list", "--role", "owner")).as("%s", err).isZero();
    assertThat(out).hasToString("bob  owner      here now\nzoe  owner      here now\n");
    assertThat(asked())
        .containsExactly(
            "/v1/accounts?limit=500&role=owner", "/v1/accounts?limit=500&role=owner&after=bob");

    out.getBuffer().setLength(0);
    cluster.node(0).respond("/v1/accounts", parts);
    assertThat(dchat("account", "list", "-o", "json")).isZero();
    assertThat(out.toString()).startsWith("{\"names\":[\"bob\",\"zoe\"]").contains("\"next\":null");
  }

  @Test
  void all_invitations_can_be_revoked() {
    cluster.node(0).respond("/v1/invitations", "{\"revoked\":620}");
    assertThat(dchat("invite", "--revoke-all")).as("%s", err).isZero();
    assertThat(asked()).containsExactly("/v1/invitations");
    assertThat(out).hasToString("all invitations are revoked\n");
  }
}
