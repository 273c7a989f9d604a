package dchat.client.cli.accounts;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.cli.Main;
import dchat.client.fake.FakeCluster;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The commands for somebody who has left, and for an owner who is locked out. */
class OffboardingCommandsTest {
  private static final String HOLDINGS =
      """
      {"sessions":[],"bots":[{"name":"reader","stopped":true}],"hiddenHooks":1,
       "hooks":[{"name":"alerts","room":"ops","stopped":true}],"invitations":[],"resetCodes":[]}
      """;

  private final FakeCluster cluster = new FakeCluster(1);

  @AfterEach
  void stop() {
    cluster.close();
  }

  private String account(String words, String path, String answer) {
    cluster.node(0).respond(path, answer);
    var out = new StringWriter();
    var err = new StringWriter();
    String[] all = ("account " + words + " --node " + cluster.urls().getFirst()).split(" ");
    assertThat(Main.run(new PrintWriter(out), new PrintWriter(err), all)).as("%s", err).isZero();
    assertThat(cluster.node(0).requests().getLast().path()).isEqualTo(path);
    return out.toString();
  }

  @Test
  void deactivating_lists_what_is_left_with_the_commands_for_it() {
    String path = "/v1/accounts/ann/deactivation";
    assertThat(account("deactivate ann --yes", path, "{\"index\":9,\"holdings\":" + HOLDINGS + "}"))
        .isEqualTo(
            """
            ann is deactivated; their messages stay
            bot reader: stopped
              dchat account renew reader, or dchat account delete reader
            webhook alerts in #ops: stopped
              dchat hook renew alerts, or dchat hook remove alerts
            1 webhook in private rooms
              a moderator who is in the room can renew or remove them
            """);
  }

  @Test
  void a_device_that_gets_only_pages_is_listed_with_the_command_that_removes_it() {
    String device = "{'id':'7','device':'phone','sessionEndedAt':'2030-01-01T00:00:00Z'}";
    String held = "{'hiddenHooks':0,'pagesOnly':[%s]}".formatted(device).replace('\'', '"');
    assertThat(account("holdings ann", "/v1/accounts/ann/holdings", held))
        .startsWith("phone, ")
        .endsWith("still gets pages\n  dchat account sign-out ann 7\n");
  }

  @Test
  void each_command_calls_its_route() {
    assertThat(account("holdings ann", "/v1/accounts/ann/holdings", HOLDINGS)).startsWith("bot");
    assertThat(account("renew reader", "/v1/bots/reader", "{\"name\":\"reader\",\"token\":\"t\"}"))
        .isEqualTo("t\n");
    assertThat(account("sign-out ann 7", "/v1/accounts/ann/sessions/7", "{\"index\":9}"))
        .contains("signed out");
    String code = "{\"code\":\"abc\",\"expiresAt\":\"2030-01-01T00:00:00Z\"}";
    assertThat(account("recover ann", "/v1/accounts/ann/recovery", code)).contains("code abc");
  }
}
