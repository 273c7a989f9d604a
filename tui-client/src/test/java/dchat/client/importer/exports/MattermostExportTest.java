package dchat.client.importer.exports;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.tui.text.TextSplitter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Lines shaped like those from {@code export_converters.go} in Mattermost 9.1, 9.11 and 11.6. */
class MattermostExportTest {
  private static final String CHAT =
      """
      {'type':'version','version':1,'info':{'generator':'mattermost-server'}}
      {'type':'team','team':{'name':'t','type':'O','allow_open_invite':false}}
      {'type':'channel','channel':{'team':'t','name':'town-square','display_name':'Main Hall','type':'O','header':'Hi','purpose':'News'}}
      {'type':'channel','channel':{'team':'t','name':'x7f3','display_name':'Отдел 2','type':'O'}}
      {'type':'channel','channel':{'team':'t','name':'plans','display_name':'Café Sale','type':'P'}}
      {'type':'user','user':{'username':'ann','auth_service':null,'teams':[{'name':'t','channels':[]}]}}
      """;

  @TempDir Path folder;

  private ReadExport read(String lines, String... accounts) throws IOException {
    var people = KnownPeople.confirmed(List.of(accounts), Map.of());
    return ReadExport.of(
        folder,
        Map.of("import.jsonl", CHAT + lines),
        people,
        new Readers(people, false, Set.of(), account -> false, Set.of()));
  }

  private static String post(String text, String fields) {
    return "{'type':'post','post':{'team':'t','channel':'x7f3','user':'ann','create_at':1,"
        + ("'props':null,'message':'" + text.replace("\n", "\\n") + "'" + fields + "}}\n");
  }

  @Test
  void rooms_are_named_after_display_names_and_keep_their_ids() throws IOException {
    Map<String, Room> rooms = read("").rooms();

    assertThat(rooms.keySet()).containsExactly("main-hall", "x7f3", "cafe-sale");
    assertThat(rooms.values().stream().map(Room::topic))
        .containsExactly("Hi · News", "Отдел 2", "Café Sale");
    assertThat(rooms.get("main-hall").id()).isEqualTo("mattermost.t.town-square");
  }

  @Test
  void a_reply_with_an_earlier_time_than_its_root_follows_the_root() throws IOException {
    String thread =
        """
        {'type':'post','post':{'team':'t','channel':'x7f3','user':'ann','message':'root',\
        'create_at':5,'replies':[{'user':'ann','message':'reply','create_at':3}]}}
        """;

    assertThat(read(thread).each("x7f3", "text")).containsExactly("root", "reply");
  }

  @Test
  void a_display_name_that_would_lose_letters_is_not_used() throws IOException {
    String channel =
        "{'type':'channel','channel':{'team':'t','name':'okonomi','display_name':'Økonomi'}}";

    assertThat(read(channel).rooms()).containsKey("okonomi");
  }

  @Test
  void channel_links_are_converted_without_revealing_private_names() throws IOException {
    String kept = " ~plans ~5 ~~x7f3~~ `~x7f3` /home/~x7f3 https://example.org/?~x7f3";
    String reply = ",'replies':[{'user':'ann','message':'(~x7f3)','create_at':2}]";
    String direct =
        "{'type':'direct_post','direct_post':{'channel_members':['ann','ann'],'user':'ann',"
            + "'message':'~town-square','create_at':1,'replies':null,'reactions':null}}";

    ReadExport read = read(post("~town-square." + kept, reply) + direct);

    assertThat(read.each("x7f3", "text")).containsExactly("#main-hall." + kept, "(#x7f3)");
    assertThat(read.each("@ann", "text")).containsExactly("#main-hall");
  }

  @Test
  void a_bot_of_version_9_doesnt_make_public_channels_private() throws IOException {
    String bot =
        "{'type':'user','user':{'username':'calls','email':'calls@localhost','teams':null}}";

    assertThat(read(bot, "ann").readers("x7f3")).isEqualTo("public");
    assertThat(read(bot, "ann", "calls").readers("x7f3")).isEqualTo("ann");
    assertThat(read(bot.replace("localhost", "example.org"), "ann").readers("x7f3"))
        .isEqualTo("ann");
  }

  @Test
  void each_part_of_a_long_code_block_is_a_code_block() throws IOException {
    String text = "```java\n" + "int x;\n".repeat(2_000) + "```";

    List<String> parts = read(post(text, "")).each("x7f3", "text");

    assertThat(parts).allMatch(part -> part.matches("```java\n[^`]+\n```"));
    assertThat(String.join("", parts).replace("``````java\n", "")).isEqualTo(text);
    assertThat(parts).hasSameSizeAs(TextSplitter.of(text));
  }

  @Test
  void a_split_next_to_a_fence_leaves_no_empty_block() throws IOException {
    String line = "x".repeat(4_091);

    assertThat(read(post(line + "\n```\ncode\n```", "")).each("x7f3", "text"))
        .containsExactly(line, "```\ncode\n```");
    assertThat(read(post("```\n" + line + "\n```\nend", "")).each("x7f3", "text"))
        .containsExactly("```\n" + line + "\n```", "end");
  }

  @Test
  void whatever_is_left_out_is_counted() throws IOException {
    String lines =
        """
        {'type':'role','role':{'name':'system_user'}}
        {'type':'scheme','scheme':{'name':'strict'}}
        {'type':'bot','bot':{'username':'calls','owner':'ann'}}
        {'type':'emoji','emoji':{'name':'parrot','image':'emoji/1/image'}}
        {'type':'future','future':{}}
        {'type':'user','user':{'username':'bob','notify_props':{'desktop':'all'}}}
        {'type':'direct_channel','direct_channel':{'members':['ann','ann'],'header':''}}
        {'type':'direct_channel','direct_channel':{'participants':[{'username':'ann'},{'username':'bob'}],'header':'Hi'}}
        {'type':'channel','channel':{'team':'t','name':'long','type':'O','header':'%s'}}
        """
            .formatted("x".repeat(1_024));

    ReadExport read =
        read(
            lines
                + post("saved", ",'flagged_by':['ann','bob']")
                + post("secret", ",'type':'burn_on_read'"));

    assertThat(read.each("x7f3", "text")).containsExactly("saved");
    assertThat(read.omitted())
        .hasToString("{BURN_ON_READ=1, SAVED=2, TOPICS=2, PROFILES=1, OTHER_ENTRIES=5}");
  }
}
