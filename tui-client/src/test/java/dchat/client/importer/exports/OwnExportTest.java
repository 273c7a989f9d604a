package dchat.client.importer.exports;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code dchat export} writes beyond the cases of {@code RoundTripIT}. */
class OwnExportTest {
  private static final String THREAD =
      "{'type':'post','post':{'team':'t','channel':'a-b','user':'ann','message':':tada:',"
          + "'create_at':1,'dchat':{'id':'1','repeated':%s},'replies':[{'user':'ann',"
          + "'message':'reply','create_at':%d,'dchat':{'id':'%<d'}}]}}\n";

  private static final String CHAT =
      """
      {'type':'version','version':1,'info':{'generator':'%s'}}
      {'type':'channel','channel':{'team':'t','name':'a-b','display_name':'A.b','type':'O','dchat':{'id':'%s'}}}
      {'type':'user','user':{'username':'ann','email':'ann@dchat.invalid','dchat':{'id':'%<s'}}}
      """;

  @TempDir Path folder;

  private ReadExport read(String lines) throws IOException {
    var people = KnownPeople.confirmed(List.of("ann"), Map.of());
    return ReadExport.of(
        folder,
        Map.of("import.jsonl", lines),
        people,
        new Readers(people, false, Set.of(), account -> false, Set.of()));
  }

  @Test
  void the_lines_of_a_split_thread_are_joined() throws IOException {
    ReadExport read =
        read(CHAT.formatted("dchat", 1) + THREAD.formatted(false, 2) + THREAD.formatted(true, 3));

    String root = read.each("A.b", "id").getFirst();
    assertThat(read.each("A.b", "text")).containsExactly(":tada:", "reply", "reply");
    assertThat(read.each("A.b", "thread")).containsExactly("", root, root);
  }

  @Test
  void the_channel_for_users_without_rooms_is_skipped() throws IOException {
    String line = "{'type':'channel','channel':{'name':'no-rooms','dchat':{'placeholder':true}}}";

    assertThat(read(CHAT.formatted("dchat", 1) + line).rooms()).containsOnlyKeys("A.b");
  }

  @Test
  void a_root_is_skipped_only_if_it_was_read() throws IOException {
    ReadExport read = read(CHAT.formatted("dchat", 1) + THREAD.formatted(true, 3));

    assertThat(read.each("A.b", "text")).containsExactly(":tada:", "reply");
  }

  @Test
  void the_extra_fields_count_only_in_exports_of_dchat() throws IOException {
    String lines = CHAT.formatted("mattermost-server", 1) + THREAD.formatted(true, 3);

    assertThat(read(lines)).isEqualTo(read(lines.replace("'dchat':", "'other':")));
  }

  @Test
  void a_room_or_a_person_doesnt_continue_another_one_with_the_same_name() throws IOException {
    String direct =
        "{'type':'direct_post','direct_post':{'channel_members':['ann'],'user':'ann',"
            + "'message':'note','create_at':1}}";

    Map<String, Room> one = read(CHAT.formatted("dchat", 1) + direct).rooms();
    Map<String, Room> other = read(CHAT.formatted("dchat", 2) + direct).rooms();

    assertThat(one.get("A.b").id()).isNotEqualTo(other.get("A.b").id());
    assertThat(one.get("@ann").participants()).isNotEqualTo(other.get("@ann").participants());
  }
}
