package dchat.client.cli.accounts;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.cli.Main;
import dchat.client.cli.common.ExitCode;
import dchat.client.fake.Examples;
import dchat.client.fake.FakeCluster;
import dchat.client.fake.FakeNode.Request;
import dchat.client.fake.TlsServer;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands with which administrators manage accounts. */
class PeopleCommandsTest {
  private final FakeCluster cluster = new FakeCluster(2);
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @AfterEach
  void stop() {
    cluster.close();
  }

  private int dchat(String... words) {
    String nodes = cluster.urls().getFirst() + "," + cluster.urls().getLast();
    String[] all =
        Stream.concat(Stream.of(words), Stream.of("--node", nodes)).toArray(String[]::new);
    return Main.run(new PrintWriter(out), new PrintWriter(err), all);
  }

  private Request received() {
    return cluster.node(0).requests().getLast();
  }

  @Test
  void a_role_is_given_by_name() {
    cluster.node(0).respond("/v1/accounts/", "{\"index\":7}");
    assertThat(dchat("account", "role", "ann", "moderator")).as("%s", err).isZero();
    assertThat(received())
        .isEqualTo(new Request("PUT", "/v1/accounts/ann/role", "{\"role\":\"moderator\"}", ""));
    assertThat(out).hasToString("ann is a moderator now\n");
    assertThat(dchat("account", "role", "ann", "boss")).isEqualTo(2);
  }

  @Test
  void health_fails_while_something_needs_attention() {
    String full =
        """
        {"state":"attention","summary":"Look.","lastBackup":null,
         "matters":[{"text":"Full.","advice":"Enlarge it."}],
         "nodes":[{"id":"node0","leader":true,"state":"up","diskFreeBytes":1073741824}]}
        """;
    String risk = Examples.answer("cluster-health").toString();
    cluster.node(0).respond("/v1/cluster/health", full, risk, "{\"state\":\"ok\"}");
    assertThat(dchat("cluster", "health")).isEqualTo(ExitCode.FAILED);
    assertThat(out.toString())
        .contains("! Full.\n  Enlarge it.", "up, leads", "1.0 GiB", "none is known");
    assertThat(dchat("cluster", "health")).isEqualTo(ExitCode.FAILED);
    assertThat(out.toString()).contains("One more failure would stop the chat.");
    assertThat(dchat("cluster", "health")).as("%s", err).isZero();
  }

  @Test
  void the_time_is_shown_and_confirmed_with_the_clock_of_this_computer() {
    String ahead = "{\"time\":\"2999-01-01T00:00:00Z\",\"needsConfirmation\":true}";
    cluster.node(0).respond("/v1/clock", ahead);
    assertThat(dchat("clock")).as("%s", err).isZero();
    assertThat(out.toString()).contains("2999-01-01", "dchat clock --confirm");

    assertThat(dchat("clock", "--confirm")).isEqualTo(ExitCode.FAILED);
    assertThat(err.toString()).contains("ahead of this computer's");
    assertThat(cluster.node(0).requests())
        .filteredOn(request -> request.path().equals("/v1/clock/confirm"))
        .singleElement()
        .matches(request -> request.body().matches("\\{\"time\":\"20.*Z\"}"));

    cluster.node(0).respond("/v1/clock", Examples.answer("clock").toString());
    assertThat(dchat("clock", "--confirm")).as("%s", err).isZero();
    assertThat(out.toString()).endsWith("Nothing needs confirmation.\n");
  }

  @Test
  void a_test_mail_prints_the_answer_of_the_mail_server() {
    String answer = "{\"outcome\":\"%s\",\"node\":\"n1\",\"answer\":\"%s\"}";
    cluster
        .node(0)
        .respond(
            "/v1/mail/test",
            answer.formatted("accepted", "250 Ok"),
            answer.formatted("failed", "535 No"),
            Examples.answer("mail-test").toString());
    assertThat(dchat("mail", "test", "ann@example.org")).as("%s", err).isZero();
    assertThat(received().body()).isEqualTo("{\"address\":\"ann@example.org\"}");
    assertThat(dchat("mail", "test", "ann@example.org")).isEqualTo(ExitCode.FAILED);
    assertThat(dchat("mail", "test", "ann@example.org")).isEqualTo(ExitCode.FAILED);
    assertThat(out.toString())
        .contains(
            "n1 sent the mail: 250 Ok", "couldn't send the mail: 535 No", "has no mail server");
  }

  @Test
  void an_unanswered_test_mail_is_not_sent_again_by_another_node() {
    cluster.node(0).dieAt("/v1/mail/test");
    assertThat(dchat("mail", "test", "ann@example.org")).isEqualTo(ExitCode.UNKNOWN);
    assertThat(cluster.node(1).requests()).noneMatch(it -> it.path().equals("/v1/mail/test"));
  }

  @Test
  void messages_are_pinned_and_listed() {
    cluster.node(0).respond("/v1/rooms/ops/messages", Examples.answer("room-messages").toString());
    assertThat(dchat("pin", "ops", "m1")).as("%s", err).isZero();
    assertThat(received()).isEqualTo(new Request("PUT", "/v1/rooms/ops/messages/m1/pin", "", ""));
    assertThat(dchat("pin", "#ops", "m1", "--off")).isZero();
    assertThat(received().method()).isEqualTo("DELETE");
    assertThat(dchat("pin", "ops")).isZero();
    assertThat(received().path()).endsWith("/messages?pinned=true");
    assertThat(out.toString()).startsWith("pinned\nunpinned\n").contains("m1  ann: first\n");
  }

  @Test
  void all_pins_are_listed_with_the_oldest_first() {
    cluster
        .node(0)
        .respond("/v1/rooms/ops/messages", Examples.page(3), Examples.page(2), Examples.page(1));
    assertThat(dchat("pin", "ops")).as("%s", err).isZero();
    assertThat(out).hasToString("m1  carl: bye\nm2  carl: bye\nm3  carl: bye\n");
    assertThat(received().path()).endsWith("?pinned=true&before=c2");
  }

  @Test
  void pinning_is_restricted_and_allowed_again() {
    String path = "/v1/rooms/ops/pinning";
    cluster.node(0).respond(path, "{\"index\":7}");
    assertThat(dchat("pin", "#ops", "--allow", "moderators")).as("%s", err).isZero();
    assertThat(received()).isEqualTo(new Request("PUT", path, "{\"restricted\":true}", ""));
    assertThat(dchat("pin", "ops", "--allow", "members")).isZero();
    assertThat(received()).isEqualTo(new Request("PUT", path, "{\"restricted\":false}", ""));
    assertThat(dchat("pin", "ops", "--allow", "ann")).isEqualTo(2);
    assertThat(dchat("pin", "@ann", "--allow", "members")).isEqualTo(2);
    assertThat(dchat("pin", "ops", "m1", "--allow", "members")).isEqualTo(2);
    assertThat(dchat("pin", "ops", "--off", "--allow", "members")).isEqualTo(2);
  }

  @Test
  void only_the_secret_is_on_standard_output() {
    cluster.node(0).respond("/v1/bots", "{\"name\":\"backup-bot\",\"token\":\"s3cret\"}");
    assertThat(dchat("account", "create", "backup-bot", "--role", "bot")).as("%s", err).isZero();
    assertThat(received().body()).matches("\\{\"name\":\"backup-bot\",\"token\":\"[\\w-]{43}\"}");
    assertThat(out).hasToString("s3cret\n");
    assertThat(err.toString()).contains("'dchat login backup-bot'");
    assertThat(dchat("account", "create", "ann", "--role", "member")).isEqualTo(2);
    assertThat(err.toString()).contains("'dchat invite'");
  }

  @Test
  void webhooks_are_added_and_listed() {
    cluster.node(0).respond("/v1/hooks", "{\"url\":\"http://127.0.0.1/v1/hooks/alerts/s3cret\"}");
    assertThat(dchat("hook", "add", "alerts", "--room", "#ops")).as("%s", err).isZero();
    assertThat(received().body()).startsWith("{\"name\":\"alerts\",\"room\":\"ops\",\"token\":");
    assertThat(out).hasToString("http://127.0.0.1/v1/hooks/alerts/s3cret\n");
    cluster
        .node(0)
        .respond(
            "/v1/hooks", "{\"hooks\":[{\"name\":\"alerts\",\"room\":\"ops\",\"by\":\"mona\"}]}");
    assertThat(dchat("hook", "list")).isZero();
    assertThat(out.toString()).endsWith("alerts  in #ops, by mona, never used\n");
  }

  @Test
  void the_list_names_stopped_webhooks() {
    cluster
        .node(0)
        .respond(
            "/v1/hooks",
            "{\"hooks\":[{\"name\":\"alerts\",\"stopped\":true},{\"name\":\"builds\"}]}");
    assertThat(dchat("hook", "list")).isZero();
    assertThat(out.toString())
        .contains("alerts has stopped", "'dchat hook renew alerts'")
        .doesNotContain("builds has stopped");
  }

  @Test
  void a_webhook_can_send_messages_to_a_program() {
    cluster.node(0).respond("/v1/hooks", "{\"name\":\"deploy\",\"secret\":\"5ecret\"}");
    String url = "https://ci.example.org/deploy";
    assertThat(dchat("hook", "add", "deploy", "--room", "ops", "--to", url, "--on", "!deploy"))
        .as("%s", err)
        .isZero();
    assertThat(received().body())
        .contains("\"to\":\"" + url + "\",\"word\":\"!deploy\",\"token\":");
    assertThat(out).hasToString("5ecret\n");
    assertThat(err.toString()).contains("comes from the chat");
    assertThat(dchat("hook", "add", "deploy", "--room", "ops", "--to", url)).isEqualTo(2);
    assertThat(err.toString()).contains("--on");
    cluster
        .node(0)
        .respond(
            "/v1/hooks",
            """
            {"hooks":[{"name":"deploy","room":"ops","to":"%s","word":"!deploy","by":"mona"}]}
            """
                .formatted(url));
    assertThat(dchat("hook", "list")).isZero();
    assertThat(out.toString())
        .endsWith("deploy  in #ops, sends \"!deploy\" to " + url + ", by mona, never used\n");
  }

  @Test
  void a_webhook_can_allow_limited_accounts() {
    assertThat(dchat("hook", "set", "deploy", "--limited", "yes")).isEqualTo(2);
    assertThat(err.toString()).contains("allow or deny");

    cluster.node(0).respond("/v1/hooks/deploy", "{\"index\":7}");
    assertThat(dchat("hook", "set", "deploy", "--limited", "allow")).as("%s", err).isZero();
    assertThat(received().body()).isEqualTo("{\"limited\":true}");
    assertThat(out).hasToString("limited accounts can call deploy\n");
  }

  @Test
  void a_password_reset_prints_a_code_and_how_to_use_it() {
    cluster
        .node(0)
        .respond("/v1/accounts/", "{\"code\":\"K7QX\",\"expiresAt\":\"2026-12-18T09:00:00Z\"}");
    assertThat(dchat("account", "reset", "ann")).isZero();
    assertThat(out.toString()).contains("one-time code K7QX").contains("in place of the password");
  }

  @Test
  void a_second_factor_is_removed() {
    cluster.node(0).respond("/v1/accounts/", "{\"index\":7}");
    assertThat(dchat("account", "remove-two-factor", "ann")).isZero();
    assertThat(received()).isEqualTo(new Request("DELETE", "/v1/accounts/ann/totp", "", ""));
    assertThat(out.toString()).contains("ann has no second factor now");
  }

  @Test
  void an_export_is_copied_while_it_arrives() {
    cluster.node(0).respond("/v1/accounts/", "{\"name\":\"ann\",\"messages\":[{\"index\":1}]}");
    assertThat(dchat("account", "export", "ann", "-o", "json")).isZero();
    assertThat(out).hasToString("{\"name\":\"ann\",\"messages\":[{\"index\":1}]}\n");
    out.getBuffer().setLength(0);
    assertThat(dchat("account", "export", "ann")).isZero();
    assertThat(out.toString()).startsWith("{\n  \"name\" : \"ann\",\n");
  }

  @Test
  void an_export_that_ends_a_node_is_not_requested_from_the_next() {
    cluster.nodes().forEach(node -> node.dieAt("/v1/accounts/"));
    assertThat(dchat("account", "export", "ann")).isEqualTo(1);
    assertThat(err.toString()).contains("didn't ask another node");
    assertThat(cluster.node(0).requests()).isNotEmpty();
    assertThat(cluster.node(1).requests()).isEmpty();
    cluster.node(0).stop();
    assertThat(dchat("account", "export", "ann")).isEqualTo(1);
    assertThat(cluster.node(1).requests()).isNotEmpty();
  }

  @Test
  void nothing_is_erased_without_confirmation() {
    cluster.node(0).respond("/v1/accounts/", "{\"index\":7}");
    assertThat(dchat("account", "erase", "ann")).isEqualTo(2);
    assertThat(err.toString()).contains("can't be undone; add --yes");
    assertThat(cluster.node(0).requests())
        .containsExactly(new Request("GET", "/v1/accounts/ann/erasure", "", ""));
    assertThat(dchat("account", "erase", "ann", "--yes")).isZero();
    assertThat(received().path()).isEqualTo("/v1/accounts/ann?messages=erase");
  }

  @Test
  void an_erasure_says_first_what_goes_and_what_stays() {
    cluster
        .node(0)
        .respond(
            "/v1/accounts/",
            "{\"messages\":1200,\"directMessages\":1,\"stays\":[\"messages of ~gus: 3\"]}");
    assertThat(dchat("account", "erase", "gus")).isEqualTo(2);
    assertThat(err.toString())
        .containsSubsequence(
            "1,200 messages in rooms and 1 direct message.", "messages of ~gus: 3", "add --yes");
    assertThat(dchat("account", "erase", "gus", "--yes")).isZero();
    assertThat(dchat("account", "erase", "~gus", "--yes")).isZero();
    assertThat(out.toString().lines())
        .containsExactly(
            "the account gus is deleted, and what was written with it is being erased",
            "the messages of the guest ~gus are being erased");
  }

  @Test
  void an_erasure_stops_if_its_preview_is_refused() {
    cluster.node(0).respond("/v1/accounts/", "{\"index\":7}");
    cluster.node(0).refuse("/v1/accounts/ann/erasure", "not-allowed", "Only owners may do this.");
    assertThat(dchat("account", "erase", "ann", "--yes")).isEqualTo(4);
    assertThat(received().method()).isEqualTo("GET");
    cluster.node(0).refuse("/v1/accounts/bob/erasure", "not-found", "Unknown path.");
    assertThat(dchat("account", "erase", "bob", "--yes")).isEqualTo(4);
    assertThat(received().method()).isEqualTo("GET");
  }

  @Test
  void a_ban_is_lifted_by_name_or_address() {
    cluster
        .node(0)
        .respond(
            "/v1/restrictions",
            "{\"restrictions\":[{\"id\":\"r1\",\"kind\":\"mute\",\"account\":\"ann\"},"
                + "{\"id\":\"r2\",\"kind\":\"ban\",\"address\":\"203.0.113.0/24\"}]}");
    assertThat(dchat("account", "bans")).isZero();
    assertThat(out.toString()).contains("ban 203.0.113.0/24");
    assertThat(dchat("account", "unban", "203.0.113.0/24")).isZero();
    assertThat(received())
        .extracting(Request::method, Request::path)
        .containsExactly("DELETE", "/v1/restrictions/r2");
    assertThat(out.toString()).endsWith("203.0.113.0/24 may come back\n");
    assertThat(dchat("account", "unban", "ann")).isEqualTo(4);
    assertThat(err.toString()).contains("ann isn't banned");
  }

  @Test
  void the_policy_is_printed_in_the_form_in_which_it_is_set() {
    cluster.node(0).respond("/v1/policy", "{\"guests\":\"deny\",\"rooms.max\":1000}");
    assertThat(dchat("policy")).isZero();
    assertThat(out).hasToString("guests=deny\nrooms.max=1000\n");
    assertThat(dchat("policy", "set", "guests=deny", "registration=invite")).isZero();
    assertThat(received().body()).isEqualTo("{\"guests\":\"deny\",\"registration\":\"invite\"}");
  }

  @Test
  void a_shorter_retention_says_what_it_erases_and_asks() {
    cluster.node(0).respond("/v1/policy", "{\"retention\":\"1d\"}");
    cluster
        .node(0)
        .respond(
            "/v1/policy/preview",
            "{\"erasures\":[{\"setting\":\"retention\",\"former\":\"forever\",\"begins\":"
                + "\"2026-12-18T09:00:00Z\",\"messages\":12345,\"people\":12,\"attachments\":7}]}");
    assertThat(dchat("policy", "set", "retention=1d")).isEqualTo(2);
    assertThat(err.toString())
        .contains(
            "this erases 12,345 messages by 12 people and 7 attached files for good", "add --yes");
    assertThat(cluster.node(0).requests()).noneMatch(request -> request.method().equals("PATCH"));

    assertThat(dchat("policy", "set", "retention=1d", "--yes")).isZero();
    assertThat(received().body()).isEqualTo("{\"retention\":\"1d\"}");
    assertThat(err.toString()).contains("dchat policy set retention=forever");
  }

  @Test
  void a_script_removes_an_admitted_group_only_with_yes() {
    cluster.node(0).respond("/v1/policy", "{}");
    String preview = "{\"erasures\":[],\"removedGroups\":[\"engineering\"],\"admitted\":4}";
    cluster.node(0).respond("/v1/policy/preview", preview);
    assertThat(dchat("policy", "set", "sso.admit-groups=staff,enginering")).isEqualTo(2);
    assertThat(err.toString())
        .contains("this removes engineering: groups have admitted 4 people", "add --yes");
    assertThat(cluster.node(0).requests()).noneMatch(request -> request.method().equals("PATCH"));

    assertThat(dchat("policy", "set", "sso.admit-groups=staff,enginering", "--yes")).isZero();
  }

  @Test
  void a_retention_that_erases_nothing_needs_no_confirmation() {
    cluster.node(0).respond("/v1/policy", "{\"retention\":\"90d\"}");
    cluster.node(0).respond("/v1/policy/preview", "{\"erasures\":[]}");
    assertThat(dchat("policy", "set", "retention=90d")).isZero();
    assertThat(received().body()).isEqualTo("{\"retention\":\"90d\"}");
  }

  @Test
  void an_invitation_is_printed_with_instructions() {
    cluster
        .node(0)
        .respond(
            "/v1/invitations",
            "{\"code\":\"K7QX\",\"link\":\"https://chat.example/#invite=K7QX\",\"uses\":10,"
                + "\"expiresAt\":\"2026-12-18T09:00:00Z\"}");
    assertThat(dchat("invite", "--uses", "10")).isZero();
    assertThat(received().body()).isEqualTo("{\"uses\":10,\"expires\":\"7d\"}");
    assertThat(out.toString())
        .contains("for 10 people", "https://chat.example/#invite=K7QX", "/register NAME K7QX");
  }

  @Tag("gate")
  @Test
  void an_invitation_says_when_browsers_will_warn(@TempDir Path folder) throws Exception {
    try (TlsServer chat = new TlsServer(folder)) {
      String link = "\"link\":\"" + chat.at("127.0.0.1") + "/#invite=k7qx\"";
      cluster.node(0).respond("/v1/invitations", "{\"code\":\"k7qx\"," + link + "}");
      assertThat(dchat("invite")).isZero();
      assertThat(out.toString()).contains("Browsers will show a warning at this link");
      out.getBuffer().setLength(0);
      assertThat(dchat("invite", "-o", "json")).isZero();
      assertThat(out.toString()).endsWith(",\"trusted\":false}\n");
    }
  }

  @Test
  void the_audit_log_is_printed_as_text_or_json() {
    String entries =
        "{\"entries\":[{\"index\":9,\"at\":\"2026-12-18T09:00:00Z\",\"actor\":\"ann\","
            + "\"action\":\"ban\",\"target\":\"bob\\u001b[2J\",\"reason\":\"spam\"}],\"more\":false}";
    cluster.node(0).respond("/v1/audit", entries);
    assertThat(dchat("audit")).isZero();
    assertThat(out.toString()).contains("ann banned bob", "because: spam").doesNotContain("\u001b");
    out.getBuffer().setLength(0);
    assertThat(dchat("audit", "-o", "json")).isZero();
    assertThat(out.toString()).startsWith("{\"entries\":[");
  }
}
