package dchat.client.cli.accounts;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.cli.Main;
import dchat.client.fake.FakeCluster;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

class LimitCommandsTest {
  /** Returns the request and the output. */
  private static String run(String words, String path) {
    try (var cluster = new FakeCluster(1)) {
      cluster.node(0).respond(path, "{\"warning\":\"open\",\"limited\":true,\"rooms\":[\"a\"]}");
      var out = new StringWriter();
      String[] all = (words + " --node " + cluster.urls().getFirst()).split(" ");
      assertThat(Main.run(new PrintWriter(out), new PrintWriter(out), all)).as("%s", out).isZero();
      var request = cluster.node(0).requests().getLast();
      return request.method() + " " + request.body().replace('"', '\'') + out;
    }
  }

  @Test
  void a_limit_names_its_rooms_and_shows_the_warning() {
    String path = "/v1/accounts/gus/limited";
    assertThat(run("account limit gus --rooms a,#b", path))
        .contains("PUT {'rooms':['a','b']}", "warning: open");
    assertThat(run("account limit gus --rooms=", path)).contains("{'rooms':[]}");
    assertThat(run("account unlimit gus --yes", path)).startsWith("DELETE");
  }

  @Test
  void an_empty_list_of_rooms_never_makes_a_full_invitation() {
    String path = "/v1/invitations";
    assertThat(run("invite --limited-to a", path))
        .contains("'limited':true,'rooms':['a']", "limited to #a", "warning: open");
    assertThat(run("invite --limited-to=", path)).contains("'limited':true");
    assertThat(run("invite --limited-to=,", path)).contains("'limited':true");
    assertThat(run("invite", path)).doesNotContain("'limited'");
  }
}
