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
    {"id":%d,"state":"%s","mine":%b,"called":%3$b,"message":\
    {"index":%1$d,"type":"chat","room":"ops","user":"bob","text":"disk\\nfull"}}\
    """
        .formatted(id, state, mine);
  }

  private void serve(String... pages) {
    node.respond("/v1/pages", list(false, pages));
  }

  private static String list(boolean more, String... pages) {
    return "{\"pages\":[" + String.join(",", pages) + "],\"more\":" + more + "}";
  }

  @ParameterizedTest
  @CsvSource({"10s,10", "5min,300", "2_minutes,120", "1h30m,5400", "1d,86400"})
  void the_interval_is_read_as_people_type_it(String typed, int seconds) {
    node.respond("/v1/groups", "{\"groups\":[]}", "{\"index\":7}");
    assertThat(dchat("group paging @oncall --then @backup --every " + typed)).isZero();
    assertThat(node.requests().getLast().body())
        .isEqualTo("{\"every\":" + seconds + ",\"then\":\"backup\"}");
    assertThat(out.toString()).contains("@backup", "pauses and quiet hours");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          OnCall --every 10m  | {"every":600,"then":"backup"}
          oncall --then dba   | {"every":90,"then":"dba"}
          oncall --then none  | {"every":90}
          oncall --then @none | {"every":90,"then":"none"}
          oncall              | {"every":90,"then":"backup"}
          crew                | {"every":300}
          """)
  void paging_keeps_the_settings_that_are_left_out(String typed, String sent) {
    node.respond(
        "/v1/groups",
        """
        {"groups":[{"name":"oncall","members":[],"paging":{"every":90,"then":"backup"}}]}\
        """,
        "{\"index\":7}");
    assertThat(dchat("group paging " + typed)).isZero();
    assertThat(node.requests().getLast().body()).isEqualTo(sent);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "group paging oncall --every 15",
        "group paging oncall --every 9s",
        "group paging oncall --every 500ms",
        "group paging oncall --every 2d",
        "group paging oncall --off --then backup",
        "page list --since 7",
        "page list --since 1M",
        "hook add nightly --room ops --expect 25",
        "hook add deploy --room ops --to http://127.0.0.1/ --on go --pages oncall",
        "hook set nightly",
        "hook set nightly --pages oncall --no-pages",
        "hook set nightly --expect 1h --no-expect",
        "hook set nightly --limited allow --no-pages",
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
  void the_list_names_those_without_a_device_in_a_second_group() {
    node.respond(
        "/v1/groups",
        """
        {"groups":[{"name":"oncall","members":[],"paging":{"every":90,"then":"backup"}},\
        {"name":"backup","members":["carl"],"withoutPush":["carl"]}]}\
        """);
    assertThat(dchat("group list")).isZero();
    assertThat(err.toString()).contains("in @backup, no device gets push notifications for: carl");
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
  void own_pages_are_listed_first() {
    serve(page(9, "waiting", false), page(8, "waiting", true), page(7, "waiting", false));
    assertThat(dchat("page list")).isZero();
    assertThat(out.toString().lines().map(line -> line.substring(0, 3)))
        .containsExactly("* 8", "  9", "  7");
  }

  @Test
  void newer_pages_of_other_groups_do_not_hide_own_ones() {
    String own = page(8, "waiting", true);
    node.respond(
        "/v1/pages",
        list(true, page(9, "waiting", false), own),
        list(false, own, page(2, "waiting", true)));
    assertThat(dchat("page list -o json")).isZero();
    assertThat(out.toString())
        .isEqualTo(list(true, own, page(2, "waiting", true), page(9, "waiting", false)) + "\n");
    assertThat(node.requests().getLast().path()).contains("called=true");
  }

  @Test
  void taking_all_lets_the_node_find_own_pages() {
    serve(page(2, "waiting", true));
    node.respond("/v1/pages/take", "{\"pages\":[{\"id\":2,\"state\":\"taken\"}]}");
    assertThat(dchat("page take --all")).isZero();
    assertThat(node.requests().getFirst().path()).contains("called=true");
    assertThat(node.requests().getLast().body()).isEqualTo("{\"pages\":[2]}");
  }

  @Test
  void past_pages_show_who_answered_and_how_fast() {
    String past =
        """
        {"id":%d,"state":"%s","groups":["oncall"],"startedAt":"2027-01-04T03:00:00.250Z"%s,\
        "message":{"room":"ops","user":"bob","text":"%s"}}\
        """;
    String taken = ",\"takenAt\":\"2027-01-04T03:02:10.900Z\"";
    String resolved = ",\"resolvedAt\":\"2027-01-04T04:00:00.250Z\"";
    String[] answers = {
      list(true, past.formatted(9, "taken", taken + ",\"takenBy\":\"ann\"" + resolved, "full")),
      list(
          false,
          past.formatted(8, "taken", taken, ""),
          past.formatted(7, "resolved", resolved, "full"),
          past.formatted(6, "unanswered", "", "full"))
    };
    node.respond("/v1/pages/history", answers);
    assertThat(dchat("page list --since 7d")).isZero();
    assertThat(node.requests().getLast().path()).contains("since=20", "before=9");
    assertThat(out.toString().lines().map(line -> line.replaceFirst("\\d Jan \\S+", "TIME")))
        .containsExactly(
            "  9  TIME  taken by ann after 2m10s, resolved after 1h  @oncall  #ops bob: full",
            "  8  TIME  taken by somebody after 2m10s  @oncall  #ops bob: (deleted)",
            "  7  TIME  resolved after 1h  @oncall  #ops bob: full",
            "  6  TIME  unanswered  @oncall  #ops bob: full");

    node.respond("/v1/pages/history", answers);
    assertThat(dchat("page list --since 7d -o json")).isZero();
    assertThat(out.toString()).contains("\"takenBy\":\"ann\"", "\"id\":6", "\"more\":false");
  }

  @Test
  void a_webhook_that_expects_requests_comes_with_instructions() {
    node.respond("/v1/hooks", "{\"url\":\"http://127.0.0.1/v1/hooks/nightly/s3cret\"}");
    assertThat(dchat("hook add nightly --room ops --pages @oncall --expect 25h")).isZero();
    assertThat(node.requests().getLast().body()).contains("\"pages\":\"oncall\",\"expect\":90000");
    assertThat(out).hasToString("http://127.0.0.1/v1/hooks/nightly/s3cret\n");
    assertThat(err.toString()).contains("25h", "curl -fsS -X POST URL").doesNotContain("s3cret");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --pages oncall           | {"pages":"oncall"}           | nightly pages @oncall
          --no-pages               | {"pages":null}               | only the groups
          --expect 7d              | {"expect":604800}            | every 7d
          --no-expect --pages dba  | {"pages":"dba","expect":null} | no longer expects
          """)
  void setting_a_webhook_changes_only_what_is_given(String options, String body, String answer) {
    node.respond("/v1/hooks/nightly", "{\"index\":7}");
    assertThat(dchat("hook set nightly " + options)).isZero();
    assertThat(node.requests().getLast().body()).isEqualTo(body);
    assertThat(out.toString()).contains(answer);
  }

  @Test
  void the_list_of_webhooks_shows_paging_and_silence() {
    node.respond(
        "/v1/hooks",
        """
        {"hooks":[{"name":"nightly","room":"ops","by":"ann","pages":"oncall","expect":90000,\
        "lastHeard":"2027-01-04T12:00:00Z","silent":true},\
        {"name":"fresh","room":"ops","by":"ann","expect":90}]}\
        """);
    assertThat(dchat("hook list")).isZero();
    assertThat(out.toString().lines())
        .satisfiesExactly(
            line ->
                assertThat(line)
                    .contains("SILENT", "pages @oncall", "a request every 25h, last heard ")
                    .doesNotContain("never used"),
            line ->
                assertThat(line).contains("every 1m30s, not heard yet").doesNotContain("SILENT"));
  }

  @Test
  void a_state_of_a_newer_node_is_listed_as_unknown() {
    serve(page(8, "snoozed", true));
    assertThat(dchat("page list")).isZero();
    assertThat(out.toString()).contains("unknown", "#ops bob: disk");
  }

  @Test
  void taking_all_leaves_the_pages_of_other_groups_and_those_that_have_not_called_yet() {
    serve(
        page(7, "waiting", false),
        page(6, "waiting", true).replace("\"called\":true", "\"called\":false"));
    assertThat(dchat("page take --all")).isEqualTo(ExitCode.REJECTED);
    assertThat(err.toString()).contains("no page is calling you");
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
