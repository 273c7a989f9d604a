package dchat.client.cli.accounts;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.cli.Main;
import dchat.client.cli.common.ExitCode;
import dchat.client.fake.Examples;
import dchat.client.fake.FakeCluster;
import dchat.client.fake.FakeNode.Request;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code dchat group}, {@code dchat away} and {@code dchat pause}. */
class GroupAndStatusCommandsTest {
  private final FakeCluster cluster = new FakeCluster(1);
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @BeforeEach
  void accept() {
    cluster.node(0).respond("/v1/groups/", "{\"index\":7}");
    cluster.node(0).respond("/v1/accounts/", "{\"index\":7}");
  }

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

  /** Returns the request that a command sends, with single quotes for double ones. */
  private String sent(String... words) {
    assertThat(dchat(words)).as("%s", err).isZero();
    Request last = cluster.node(0).requests().getLast();
    return (last.method() + " " + last.path() + " " + last.body()).strip().replace('"', '\'');
  }

  @Test
  void groups_are_changed_with_names_as_people_type_them() {
    assertThat(sent("group", "set", "@oncall", "@ann,", "bob\r\ncarl"))
        .isEqualTo("PUT /v1/groups/oncall {'members':['ann','bob','carl']}");
    assertThat(sent("group", "set", "oncall", "--empty"))
        .isEqualTo("PUT /v1/groups/oncall {'members':[]}");
    assertThat(sent("group", "add", "oncall", "ann"))
        .isEqualTo("PATCH /v1/groups/oncall {'add':['ann']}");
    assertThat(sent("group", "remove", "oncall", "ann"))
        .isEqualTo("PATCH /v1/groups/oncall {'remove':['ann']}");
    assertThat(sent("group", "delete", "oncall")).isEqualTo("DELETE /v1/groups/oncall");
    assertThat(out.toString()).startsWith("@oncall: ann, bob, carl\n@oncall: no members\n");
  }

  @Test
  void a_script_with_an_empty_variable_does_not_empty_the_group() {
    assertThat(dchat("group", "set", "oncall", "")).isEqualTo(ExitCode.USAGE);
    assertThat(dchat("group", "set", "oncall")).isEqualTo(ExitCode.USAGE);
    assertThat(cluster.node(0).requests()).isEmpty();
  }

  @Test
  void groups_and_statuses_are_listed() {
    cluster.node(0).respond("/v1/groups", Examples.answer("groups").toString());
    cluster.node(0).respond("/v1/people", Examples.answer("people-with-status").toString());
    sent("group", "list");
    sent("away");
    assertThat(out.toString()).startsWith("@oncall: ann, bob\nann  away until Monday (until ");
  }

  @Test
  void status_and_pause_are_set_and_cleared() {
    assertThat(sent("away", "on", "holiday", "--until", "2999-01-04T08:00+01:00"))
        .isEqualTo(
            "PUT /v1/accounts/me/status {'text':'on holiday','until':'2999-01-04T07:00:00Z'}");
    assertThat(sent("away", "--clear")).isEqualTo("DELETE /v1/accounts/me/status");
    assertThat(sent("away", "--clear", "--account", "bob"))
        .isEqualTo("DELETE /v1/accounts/bob/status");
    assertThat(sent("pause", "2h")).startsWith("PUT /v1/accounts/me/pause {'until':'20");
    assertThat(sent("pause", "--off")).isEqualTo("DELETE /v1/accounts/me/pause");
  }

  @Test
  void an_email_address_is_set_and_removed() {
    assertThat(sent("account", "email", "ann@example.org"))
        .isEqualTo("PUT /v1/accounts/me/email {'address':'ann@example.org'}");
    assertThat(sent("account", "email", "--off")).isEqualTo("DELETE /v1/accounts/me/email");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "pause soon",
        "pause 25:00",
        "pause 2020-01-01",
        "pause 2h --off",
        "account email ann@example.org --off",
        "away --until 2h",
        "away back --clear",
        "away rude --account bob"
      })
  void wrong_usage_sends_nothing(String line) {
    assertThat(dchat(line.split(" "))).isEqualTo(ExitCode.USAGE);
    assertThat(cluster.node(0).requests()).isEmpty();
  }
}
