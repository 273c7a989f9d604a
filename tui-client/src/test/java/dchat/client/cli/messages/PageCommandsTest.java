package dchat.client.cli.messages;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.cli.Main;
import dchat.client.cli.common.ExitCode;
import dchat.client.fake.FakeCluster;
import dchat.client.fake.FakeNode;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code dchat page}, {@code dchat group paging}, and rounds in {@code dchat tail}. */
class PageCommandsTest {
  private static final String ROUND =
      """
      {"index":9,"type":"chat","room":"ops","user":"dchat","id":"r","text":"No answer.",\
      "round":true,"paged":true,"thread":"a","root":{"index":7,"user":"bob","text":"disk full",\
      "replies":1,"page":{"id":7,"state":"waiting"}}}\
      """;

  private final FakeCluster cluster = new FakeCluster(1);
  private final FakeNode node = cluster.node(0);
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @AfterEach
  void stop() {
    cluster.close();
  }

  /** An underscore stands for a space within an argument. */
  private int dchat(String words) {
    String[] all = (words + " --node " + node.url()).split(" ");
    for (int i = 0; i < all.length; i++) {
      all[i] = all[i].replace('_', ' ');
    }
    return Main.run(new PrintWriter(out), new PrintWriter(err), all);
  }

  private static String page(int id, String state, boolean mine) {
    return """
    {"id":%d,"state":"%s","mine":%b,"message":\
    {"index":%1$d,"type":"chat","room":"ops","user":"bob","text":"disk\\nfull"}}\
    """
        .formatted(id, state, mine);
  }

  private void serve(String... pages) {
    node.respond("/v1/pages", "{\"pages\":[" + String.join(",", pages) + "]}");
  }

  @ParameterizedTest
  @CsvSource({"10s,10", "5min,300", "2_minutes,120", "1h30m,5400", "1d,86400"})
  void the_interval_is_read_as_people_type_it(String typed, int seconds) {
    node.respond("/v1/groups/", "{\"index\":7}");
    assertThat(dchat("group paging @oncall --then @backup --every " + typed)).isZero();
    assertThat(node.requests().getLast().body())
        .isEqualTo("{\"every\":" + seconds + ",\"then\":\"backup\"}");
    assertThat(out.toString()).contains("@backup", "pauses and quiet hours");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "group paging oncall --every 15",
        "group paging oncall --every 9s",
        "group paging oncall --every 500ms",
        "group paging oncall --every 2d",
        "group paging oncall --off --then backup",
        "page take",
        "page take 7 --all"
      })
  void unclear_commands_send_nothing(String words) {
    assertThat(dchat(words)).isEqualTo(ExitCode.USAGE);
    assertThat(node.requests()).isEmpty();
  }

  @Test
  void the_list_of_groups_keeps_its_lines_for_scripts() {
    node.respond(
        "/v1/groups",
        """
        {"groups":[{"name":"oncall","members":["ann","bob"],"paging":{"every":90},\
        "withoutPush":["bob"]},{"name":"crew","members":["carl"],"withoutPush":["carl"]}]}\
        """);
    assertThat(dchat("group list")).isZero();
    assertThat(out.toString()).isEqualTo("@oncall: ann, bob\n@crew: carl\n");
    assertThat(err.toString())
        .contains("pages every 90s", "push notifications for: bob")
        .doesNotContain("carl");
  }

  @Test
  void each_page_is_listed_on_one_line() {
    serve(page(8, "waiting", true), page(7, "unanswered", false));
    assertThat(dchat("page list")).isZero();
    assertThat(out.toString().lines())
        .satisfiesExactly(
            line -> assertThat(line).startsWith("* 8 ").contains("waiting", "#ops bob: disk"),
            line -> assertThat(line).startsWith("  7 ").contains("unanswered"));
  }

  @Test
  void a_state_of_a_newer_node_is_listed_as_unknown() {
    serve(page(8, "snoozed", true));
    assertThat(dchat("page list")).isZero();
    assertThat(out.toString()).contains("unknown", "#ops bob: disk");
  }

  @Test
  void taking_all_leaves_the_pages_of_other_groups() {
    serve(page(7, "waiting", false));
    assertThat(dchat("page take --all")).isEqualTo(ExitCode.REJECTED);
    assertThat(err.toString()).contains("none of your pages is open");
    assertThat(node.requests()).noneMatch(request -> "POST".equals(request.method()));
  }

  @Test
  void a_page_that_goes_on_waiting_fails_the_command() {
    node.respond(
        "/v1/pages/take",
        """
        {"index":20,"pages":[{"id":7,"state":"taken","takenBy":"carl"},\
        {"id":8,"state":"waiting"}]}\
        """);
    assertThat(dchat("page take 7 8 9")).isEqualTo(ExitCode.REJECTED);
    assertThat(out.toString().lines())
        .containsExactly("1 page taken by carl", "1 page that you aren't allowed to take");
  }

  @Test
  void tail_says_what_a_round_is_about_and_passes_its_fields_on() {
    node.respond(
        "/v1/events", "event: chat\ndata: " + ROUND + "\n\nevent: end\ndata: {\"cursor\":9}\n\n");
    assertThat(dchat("tail --all --no-follow")).isZero();
    assertThat(out.toString()).endsWith("dchat: No answer. (page 7, bob: disk full)\n");
    assertThat(dchat("tail --all --no-follow -o json")).isZero();
    assertThat(out.toString()).endsWith(ROUND + "\n");
  }

  @Test
  void tail_does_not_pass_off_the_root_as_the_reply_that_paged() {
    String round = ROUND.replace("{\"id\":7", "{\"id\":8");
    node.respond(
        "/v1/events", "event: chat\ndata: " + round + "\n\nevent: end\ndata: {\"cursor\":9}\n\n");
    assertThat(dchat("tail --all --no-follow")).isZero();
    assertThat(out.toString()).endsWith("(page 8, in the thread of bob: disk full)\n");
  }
}
