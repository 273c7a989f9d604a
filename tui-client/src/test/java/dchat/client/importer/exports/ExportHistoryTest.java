package dchat.client.importer.exports;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Threads, direct messages, memberships and archived channels in exports. */
class ExportHistoryTest {
  private static final List<String> ACCOUNTS = List.of("ann", "bob", "cat", "old");

  private static final String USERS =
      """
      [{'id':'U1','name':'ann'},{'id':'U2','name':'bob'},{'id':'U3','name':'cat'},
       {'id':'U4','name':'dan'},{'id':'U5','name':'old','deleted':true},
       {'id':'U6','name':'zoom','is_bot':true}]
      """;

  private static final Map<String, String> PRIVATE =
      Map.of(
          "groups.json", "[{'id':'G1','name':'board','members':['U1','U2','U3','U4','U5','U6']}]",
          "board/2020-01-01.json",
              "[{'ts':'1','user':'U3','text':'a'},{'ts':'2','user':'U5','text':'b'}]");

  @TempDir private Path folder;
  private People people = KnownPeople.confirmed(ACCOUNTS, Map.of());

  private ReadExport read(Map<String, String> files) throws IOException {
    return ReadExport.of(
        folder, files, people, new Readers(people, false, Set.of(), account -> false, Set.of()));
  }

  private ReadExport slack(Map<String, String> files) throws IOException {
    Map<String, String> all = new HashMap<>(Map.of("users.json", USERS, "channels.json", "[]"));
    all.putAll(files);
    return read(all);
  }

  @Test
  void every_part_of_a_reply_names_its_thread_even_if_the_root_is_gone() throws IOException {
    ReadExport export =
        slack(
            Map.of(
                "channels.json",
                "[{'id':'C1','name':'ops','is_archived':true,'members':['U2','U4']},"
                    + "{'id':'C2','name':'dev'}]",
                "ops/2020-01-01.json",
                """
                [{'ts':'1.5','thread_ts':'1.5','subtype':'tombstone','hidden':true,'text':'Deleted.'},
                 {'ts':'2','thread_ts':'1.5','user':'U1','text':'%s'},
                 {'ts':'3','thread_ts':'1.5','user':'U1','text':'b','subtype':'thread_broadcast'},
                 {'ts':'4','thread_ts':'4','user':'U1','text':'a root'}]
                """
                    .formatted("long ".repeat(1_000))));

    String root = "slack.C1.1.500000";
    assertThat(export.each("ops", "thread")).containsExactly(root, root, root, "");
    assertThat(export.each("ops", "alsoInRoom")).containsExactly("", "", "true", "");
    assertThat(export.rooms().get("ops").isArchived()).isTrue();
    assertThat(export.rooms().get("ops").joined()).contains(List.of("bob"));
    assertThat(export.rooms().get("dev").isArchived()).isFalse();
    assertThat(export.rooms().get("dev").joined()).as("the export doesn't say").isEmpty();
  }

  @Test
  void the_same_people_have_one_direct_conversation_in_which_only_they_write() throws IOException {
    ReadExport export =
        slack(
            Map.of(
                "dms.json",
                "[{'id':'D1','members':['U2','U1']},{'id':'D2','members':['U1','U1']},"
                    + "{'id':'D3','members':['U1','U6']}]",
                "mpims.json",
                "[{'id':'G1','name':'mpdm-ann--bob--cat-1','members':['U1','U2']}]",
                "D1/2020-01-01.json",
                "[{'ts':'1','user':'U2','text':'hi'},"
                    + "{'ts':'3','user':'U2','subtype':'bot_message','username':'giphy','text':'gif'}]",
                "mpdm-ann--bob--cat-1/2020-01-01.json",
                "[{'ts':'2','user':'U3','text':'bye'}]",
                "D2/2020-01-01.json",
                "[{'ts':'1','user':'U1','text':'note'}]",
                "D3/2020-01-01.json",
                "[{'ts':'1','subtype':'bot_message','username':'Meetings','text':'now'}]"));

    assertThat(export.rooms()).containsOnlyKeys("@ann,bob", "@ann", "@ann,zoom");
    assertThat(export.each("@ann,bob", "text"))
        .containsExactly("hi", "cat wrote:\nbye", "giphy wrote:\ngif");
    assertThat(export.each("@ann,bob", "user")).containsExactly("bob", "ann", "bob");
    assertThat(export.readers("@ann,bob")).isEqualTo("ann bob");
    assertThat(export.each("@ann,zoom", "user")).containsExactly("zoom");
    assertThat(export.omitted()).isEmpty();
  }

  @Test
  void a_group_of_ten_becomes_a_private_room() throws IOException {
    List<String> members = IntStream.range(0, 10).mapToObj(i -> "'U" + i + "'").toList();
    ReadExport export =
        slack(
            Map.of(
                "mpims.json",
                "[{'id':'G1','members':" + members + "}]",
                "G1/2020-01-01.json",
                "[{'ts':'1','user':'U1','text':'hi'}]"));

    Room room = export.rooms().values().iterator().next();
    assertThat(room.name()).matches("group-\\p{XDigit}{6}");
    assertThat(room.topic()).contains("ann, bob, cat, dan");
    assertThat(export.readers(room.name())).isEqualTo("ann bob cat");
  }

  @Test
  void mattermost_has_direct_threads_memberships_and_archived_channels() throws IOException {
    String lines =
        """
        {'type':'version','version':1}
        {'type':'channel','channel':{'team':'t','name':'ops','type':'O','deleted_at':5}}
        {'type':'channel','channel':{'team':'t','name':'dev','type':'O','deleted_at':0}}
        {'type':'user','user':{'username':'ann','email':'ann@example.org','teams':[{'name':'t','channels':[{'name':'dev'}]}]}}
        {'type':'user','user':{'username':'dan','teams':[{'name':'t'}]}}
        {'type':'direct_channel','direct_channel':{'participants':[{'username':'ann'},{'username':'dan'}]}}
        {'type':'direct_post','direct_post':{'channel_members':['dan','ann'],'user':'dan','message':'a','create_at':1,\
        'replies':[{'user':'ann','message':'b','create_at':2}]}}
        """;
    ReadExport export = read(Map.of("import.jsonl", lines));

    assertThat(export.each("@ann,dan", "thread"))
        .containsExactly("", export.each("@ann,dan", "id").getFirst());
    assertThat(export.readers("@ann,dan")).isEqualTo("ann");
    assertThat(export.rooms().get("@ann,dan").toString()).doesNotContain("example.org");
    assertThat(export.rooms().get("ops").isArchived()).isTrue();
    assertThat(export.rooms().get("ops").joined()).contains(List.of());
    assertThat(export.rooms().get("dev").isArchived()).isFalse();
    assertThat(export.rooms().get("dev").joined()).contains(List.of("ann"));
  }

  @Test
  void a_new_account_or_the_name_of_a_deactivated_user_opens_nothing_private() throws IOException {
    var earlier =
        new EarlierImports(false, Map.of("slack.U1", "ann", "slack.U2", ""), Set.of("cat"));
    people = KnownPeople.of(ACCOUNTS, Map.of(), List.of("ann"), earlier);
    ReadExport export = slack(PRIVATE);

    assertThat(export.readers("board")).isEqualTo("ann");
    assertThat(export.each("board", "account")).containsExactly("", "");
    assertThat(people.waiting())
        .containsExactly(
            new People.Waiting("bob", Optional.empty(), true),
            new People.Waiting("cat", Optional.of("cat"), true),
            new People.Waiting("dan", Optional.empty(), true),
            new People.Waiting("old", Optional.of("old"), false));
    assertThat(people.decisions()).isEmpty();
  }

  @Test
  void an_owner_confirms_accounts_and_overrides_earlier_choices() throws IOException {
    var earlier =
        new EarlierImports(false, Map.of("slack.U1", "ann", "slack.U2", ""), Set.of("bob", "cat"));
    people = KnownPeople.of(ACCOUNTS, Map.of("bob", "bob"), List.of("Cat", "old"), earlier);
    ReadExport export = slack(PRIVATE);

    assertThat(export.readers("board")).isEqualTo("ann bob cat");
    assertThat(people.decisions()).isEqualTo(Map.of("slack.U2", "bob", "slack.U3", "cat"));
    assertThat(people.wrongConfirmations()).containsExactly("old");
  }
}
