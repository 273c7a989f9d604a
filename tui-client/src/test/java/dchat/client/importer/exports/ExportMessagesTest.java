package dchat.client.importer.exports;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every message of an export arrives with its content, or is counted. */
class ExportMessagesTest {
  private static final String MATTERMOST =
      """
      {'type':'version','version':1}
      {'type':'channel','channel':{'team':'t','name':'ops','type':'O'}}
      """;

  private static final String CHANNELS = "[{'id':'C1','name':'ops'}]";

  @TempDir private Path folder;

  private ReadExport read(Map<String, String> files) throws IOException {
    var people = KnownPeople.confirmed(List.of("ann"), Map.of());
    return ReadExport.of(
        folder, files, people, new Readers(people, true, Set.of(), account -> false, Set.of()));
  }

  private ReadExport slack(String messages) throws IOException {
    return read(
        Map.of(
            "users.json",
            "[{'id':'U1','name':'ann'}]",
            "channels.json",
            CHANNELS,
            "ops/2020-01-01.json",
            "[" + messages + "]"));
  }

  private static String post(String fields) {
    return "{'type':'post','post':{'team':'t','channel':'ops','user':'ci','create_at':7,%s}}\n"
        .formatted(fields);
  }

  @Test
  void forwards_blocks_and_links_of_slack_arrive() throws IOException {
    String forward =
        "{'is_share':true,'from_url':'https://x.example/1','author_name':'Bob','text':'code 4711'}";
    String blocks = "'blocks':[{'type':'section','text':{'type':'mrkdwn','text':'db1 is down'}}]";
    ReadExport export =
        slack(
            """
            {'ts':'1','text':'fyi','attachments':[%1$s]},
            {'ts':'2','text':'','attachments':[%1$s]},
            {'ts':'3','text':'',%2$s},
            {'ts':'4','text':'Deploy notice',%2$s},
            {'ts':'5','attachments':[{'fallback':'[no preview available]',%2$s}]},
            {'ts':'6','attachments':[{'title':'Ticket 7','title_link':'https://x.example/7'}]},
            {'ts':'7','text':'<https://x.example>','attachments':[{'from_url':'https://x.example','text':'ad'}]}
            """
                .formatted(forward, blocks));

    List<String> texts = export.each("ops", "text");
    assertThat(texts.get(0)).startsWith("fyi\n> ").contains("Bob", "> code 4711");
    assertThat(texts.get(1)).contains("Bob", "> code 4711");
    assertThat(texts.subList(2, 7))
        .containsExactly(
            "db1 is down",
            "Deploy notice\ndb1 is down",
            "db1 is down",
            "Ticket 7\nhttps://x.example/7",
            "https://x.example");
    assertThat(export.omitted()).isEqualTo(Map.of(Omitted.PREVIEWS, 1L));
  }

  @Test
  void attachments_of_mattermost_are_read_like_those_of_slack() throws IOException {
    String props =
        "'props':{'attachments':[{'title':'Build"
            + " 7','title_link':'https://x.example/7','text':'**failed**','footer':'web2'}]}";
    ReadExport export = read(Map.of("import.jsonl", MATTERMOST + post("'message':'*a*'," + props)));

    assertThat(export.each("ops", "text"))
        .containsExactly("*a*\nBuild 7\n**failed**\nhttps://x.example/7\nweb2");
  }

  @Test
  void a_comment_on_a_file_belongs_to_who_wrote_it() throws IOException {
    ReadExport export =
        slack("{'ts':'1','subtype':'file_comment','text':'nice','comment':{'user':'U1'}}");

    assertThat(export.each("ops", "account")).containsExactly("ann");
  }

  @Test
  void posts_of_one_millisecond_all_arrive_and_the_first_keeps_its_id() throws IOException {
    String posts =
        IntStream.range(0, 100)
            .mapToObj(i -> post("'message':'same'"))
            .collect(Collectors.joining());

    assertThat(read(Map.of("import.jsonl", MATTERMOST + posts)).each("ops", "id"))
        .hasSize(100)
        .doesNotHaveDuplicates()
        .startsWith("mattermost.t.ops.ci.7");
  }

  @Test
  void copies_in_an_export_of_slack_are_counted_and_nothing_ends_a_day_early() throws IOException {
    ReadExport export =
        slack("{'ts':'1','text':'a'},null,{'ts':'1','text':'a'},{'ts':'1','text':'b'}");

    assertThat(export.each("ops", "text")).containsExactly("a", "b");
    assertThat(export.each("ops", "id")).doesNotHaveDuplicates().startsWith("slack.C1.1.000000");
    assertThat(export.omitted()).isEqualTo(Map.of(Omitted.DUPLICATES, 1L));
  }

  @Test
  void attached_files_dont_decide_which_chat_an_export_is_from() throws IOException {
    assertThat(
            read(Map.of(
                    "import.jsonl", MATTERMOST + post("'message':'hi'"),
                    "data/a/channels.json", CHANNELS,
                    "data/b/import.jsonl", MATTERMOST))
                .each("ops", "text"))
        .containsExactly("hi");
    assertThat(
            read(Map.of("channels.json", CHANNELS, "__uploads/F1/import.jsonl", MATTERMOST)).chat())
        .isEqualTo("Slack");
  }

  @Test
  void two_posts_with_one_file_deep_in_an_unpacked_export_both_get_it() throws IOException {
    String path = "20240101/teams/noteam/channels/c1/users/u1/f1/a.txt";
    String post = post("'attachments':[{'path':'" + path + "'}]");
    ReadExport export = read(Map.of("import.jsonl", MATTERMOST + post + post, "data/" + path, "x"));

    assertThat(export.messages().get("ops"))
        .extracting(message -> message.path("files").required(0))
        .hasSize(2)
        .doesNotHaveDuplicates();
  }

  @Test
  void reactions_that_a_message_cant_have_are_counted() throws IOException {
    String flags =
        IntStream.range(0, 22)
            .mapToObj(i -> "{'name':'flag-a" + (char) ('a' + i) + "','users':['U1']}")
            .collect(Collectors.joining(","));

    assertThat(slack("{'ts':'1','text':'a','reactions':[" + flags + "]}").omitted())
        .isEqualTo(Map.of(Omitted.EXCESS_REACTIONS, 2L));
  }

  @Test
  void a_file_that_slack_withholds_leaves_a_note_and_is_counted() throws IOException {
    ReadExport export =
        slack(
            """
            {'ts':'1','text':'the plan','files':[{'id':'F1','mode':'hidden_by_limit'}]},
            {'ts':'2','thread_ts':'2','text':'','files':[{'id':'F2','mode':'hidden_by_limit'}]},
            {'ts':'3','text':'','files':[{'id':'F3','mode':'hidden_by_limit'}]}
            """);

    assertThat(export.each("ops", "text"))
        .containsExactly(
            "the plan\n📎 (hidden or deleted in Slack)", "📎 (hidden or deleted in Slack)");
    assertThat(export.omitted()).isEqualTo(Map.of(Omitted.WITHHELD_FILES, 3L, Omitted.EMPTY, 1L));
  }
}
