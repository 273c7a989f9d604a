package dchat.client.importer.exports;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who gets which account, and who may read which room. */
class ExportReadersTest {
  private static final String TWO_TEAMS =
      """
      {'type':'version','version':1}
      {'type':'team','team':{'name':'all','type':'O','allow_open_invite':true}}
      {'type':'team','team':{'name':'board','type':'I','allow_open_invite':false}}
      {'type':'channel','channel':{'team':'all','name':'town-square','type':'O'}}
      {'type':'channel','channel':{'team':'board','name':'town-square','type':'O'}}
      {'type':'channel','channel':{'team':'board','name':'pay','type':'P'}}
      {'type':'post','post':{'team':'board','channel':'town-square','user':'ann','message':'x','create_at':1}}
      {'type':'user','user':{'username':'ann','teams':[{'name':'board','channels':[{'name':'pay'}]}]}}
      """;

  private static final Map<String, String> TWO_CALLED_ALEX =
      Map.of(
          "users.json",
          """
          [{'id':'U1','name':'alex.berg','profile':{'display_name':'alex','real_name':'Alex Berg'}},
           {'id':'U2','name':'alex.cole','is_restricted':true,'profile':{'display_name':'alex'}}]
          """,
          "groups.json",
          "[{'id':'G1','name':'salaries','members':['U1']}]");

  @TempDir private Path folder;
  private boolean guestsMayRead;
  private Set<String> publicTeams = Set.of();
  private Map<String, String> chosen = Map.of();
  private People people;
  private Readers readers;

  private ReadExport read(Map<String, String> files, String... accounts) throws IOException {
    people = KnownPeople.confirmed(List.of(accounts), chosen);
    readers = new Readers(people, guestsMayRead, publicTeams, account -> false, Set.of());
    return ReadExport.of(folder, files, people, readers);
  }

  private ReadExport mattermost(String lines, String... accounts) throws IOException {
    return read(Map.of("import.jsonl", lines), accounts);
  }

  @Test
  void a_closed_team_stays_closed_to_users_who_were_outside() throws IOException {
    ReadExport export = mattermost(TWO_TEAMS + "{'type':'user','user':{'username':'bob'}}", "ann");

    assertThat(export.readers("town-square")).isEqualTo("public");
    assertThat(export.readers("town-square-2")).isEqualTo("ann");
    assertThat(export.rooms().get("town-square-2").team()).isEqualTo("board");
    assertThat(readers.excluded()).isEqualTo(Map.of("board", Set.of("bob")));
  }

  @Test
  void a_closed_team_is_public_only_if_nobody_here_is_outside() throws IOException {
    assertThat(mattermost(TWO_TEAMS, "ann").readers("town-square-2")).isEqualTo("public");
    assertThat(mattermost(TWO_TEAMS, "ann", "zed").readers("town-square-2")).isEqualTo("ann");
    guestsMayRead = true;
    assertThat(mattermost(TWO_TEAMS, "ann").readers("town-square-2")).isEqualTo("ann");
  }

  @Test
  void a_team_that_is_declared_public_keeps_its_private_channels() throws IOException {
    publicTeams = Set.of("board", "baord");
    ReadExport export = mattermost(TWO_TEAMS, "ann", "zed");

    assertThat(export.readers("town-square-2")).isEqualTo("public");
    assertThat(export.readers("pay")).isEqualTo("ann");
    assertThat(readers.unknownTeams()).containsExactly("baord");
  }

  @Test
  void a_former_guest_with_an_account_reads_only_the_channels_that_they_were_in()
      throws IOException {
    Map<String, String> files =
        Map.of(
            "users.json",
            "[{'id':'U1','name':'ann'},{'id':'U2','name':'gus','is_restricted':true}]",
            "channels.json",
            "[{'id':'C1','name':'ops'},{'id':'C2','name':'project','members':['U2']}]");

    assertThat(read(files, "ann").readers("ops")).isEqualTo("public");
    assertThat(people.guestsWithoutAccount()).containsExactly("gus");
    assertThat(read(files, "ann", "gus").readers("ops")).isEqualTo("ann");
    assertThat(read(files, "ann", "gus").readers("project")).isEqualTo("public");
  }

  private static Map<String, String> withUnlisted(String name, String team) {
    return Map.of(
        "users.json",
        "[{'id':'U1','name':'ann','team_id':'T1'}]",
        "groups.json",
        "[{'id':'G1','name':'shared','members':['U1','U2']}]",
        "shared/2020-01-01.json",
        "[{'user':'U2','user_team':'%s','user_profile':{'name':'%s'},'text':'hi','ts':'1'}]"
            .formatted(team, name));
  }

  @Test
  void an_unlisted_author_is_a_guest_only_if_from_another_organization() throws IOException {
    chosen = Map.of("conny-external", "conny");
    ReadExport export = read(withUnlisted("conny", "T2"), "ann", "conny");
    assertThat(export.readers("shared")).isEqualTo("ann conny");
    assertThat(export.each("shared", "account")).containsExactly("conny");
    assertThat(people.guestAccounts()).containsExactly("conny");

    for (String team : List.of("T1", "")) {
      read(withUnlisted("conny", team), "ann", "conny");
      assertThat(people.guestAccounts()).isEmpty();
    }
  }

  @Test
  void a_colleague_keeps_her_account_despite_an_external_namesake() throws IOException {
    assertThat(read(withUnlisted("ann", "T2"), "ann").readers("shared")).isEqualTo("ann");
    assertThat(people.guestAccounts()).isEmpty();

    assertThat(read(withUnlisted("sam", "T2"), "ann", "sam").readers("shared")).isEqualTo("ann");
    assertThat(people.guestMatches()).isEmpty();

    chosen = Map.of("ann-external", "ann2");
    read(withUnlisted("ann", "T2"), "ann", "ann2");
    assertThat(people.guestAccounts()).containsExactly("ann2");
  }

  @Test
  void the_name_of_a_deactivated_user_opens_no_private_room() throws IOException {
    Map<String, String> files =
        Map.of(
            "users.json",
            "[{'id':'U1','name':'ann','deleted':true}]",
            "groups.json",
            "[{'id':'G1','name':'pay','members':['U1']}]");

    assertThat(read(files, "ann").readers("pay")).isEmpty();
    chosen = Map.of("ann", "ann");
    assertThat(read(files, "ann").readers("pay")).isEqualTo("ann");
  }

  @Test
  void a_name_that_two_people_have_gives_neither_the_account() throws IOException {
    assertThat(read(TWO_CALLED_ALEX, "alex").readers("salaries")).isEmpty();
    assertThat(people.realNames()).isEmpty();
    assertThat(people.ambiguous()).isEqualTo(Map.of("alex", "alex.berg (Alex Berg) or alex.cole"));
  }

  @Test
  void a_choice_has_to_name_one_person() throws IOException {
    chosen = Map.of("alex", "alex");
    read(TWO_CALLED_ALEX, "alex");
    assertThat(people.wrongChoices()).singleElement().asString().contains("alex.berg", "alex.cole");

    chosen = Map.of("alex.berg", "alex");
    assertThat(read(TWO_CALLED_ALEX, "alex").readers("salaries")).isEqualTo("alex");
    assertThat(people.wrongChoices()).isEmpty();
    assertThat(people.matches().getFirst().person()).isEqualTo("alex.berg (Alex Berg)");
  }

  @Test
  void each_workspace_of_enterprise_grid_keeps_its_readers() throws IOException {
    String message = "[{'user':'U1','text':'hi','ts':'1'}]";
    ReadExport export =
        read(
            Map.of(
                "org_users.json", "[{'id':'U1','name':'ann'},{'id':'U2','name':'bob'}]",
                "channels.json", "[{'id':'C1','name':'shared','members':['U1']}]",
                "teams/all/users.json", "[{'id':'U1'},{'id':'U2'}]",
                "teams/all/channels.json", "[{'id':'C2','name':'general'}]",
                "teams/all/general/2020-01-01.json", message,
                "teams/hr/users.json", "[{'id':'U1'}]",
                "teams/hr/channels.json", "[{'id':'C3','name':'general'}]",
                "teams/hr/general/2020-01-01.json", message.replace("hi", "secret")),
            "ann",
            "bob");

    assertThat(export.readers("shared")).isEqualTo("ann");
    assertThat(export.readers("general")).isEqualTo("public");
    assertThat(export.each("general", "text")).containsExactly("hi");
    assertThat(export.readers("general-2")).isEqualTo("ann");
    assertThat(export.each("general-2", "text")).containsExactly("secret");
    assertThat(export.omitted()).isEmpty();
  }

  @Test
  void a_public_channel_never_gets_the_folder_of_a_private_one() throws IOException {
    String secret = "[{'user':'U1','text':'secret','ts':'1'}]";
    ReadExport export =
        read(
            Map.of(
                "channels.json",
                "[{'id':'C1','name':'日本'},{'id':'C2','name':'pay'}]",
                "groups.json",
                "[{'id':'G1','name':'中国'},{'id':'G2','name':'pay'}]",
                "中国/2020-01-01.json",
                secret,
                "pay/2020-01-01.json",
                secret));

    assertThat(export.each("room-C1", "text")).isEmpty();
    assertThat(export.each("pay", "text")).isEmpty();
    assertThat(export.each("room-G1", "text")).containsExactly("secret");
    assertThat(export.omitted()).isEqualTo(Map.of(Omitted.UNKNOWN_CHANNELS, 1L));
  }

  @Test
  void a_mention_doesnt_reveal_the_name_of_a_private_channel() throws IOException {
    String mention = "[{'user':'U1','text':'see <#G1|>','ts':'1'}]";
    ReadExport export =
        read(
            Map.of(
                "channels.json",
                "[{'id':'C1','name':'ops'}]",
                "groups.json",
                "[{'id':'G1','name':'layoffs'}]",
                "ops/2020-01-01.json",
                mention,
                "layoffs/2020-01-01.json",
                mention));

    assertThat(export.each("ops", "text")).containsExactly("see #private-channel");
    assertThat(export.each("layoffs", "text")).containsExactly("see #layoffs");
  }

  @Test
  void two_channels_never_share_the_id_of_a_room() throws IOException {
    ReadExport export =
        mattermost(
            """
            {'type':'version','version':1}
            {'type':'channel','channel':{'team':'a','name':'b.c','type':'O'}}
            {'type':'channel','channel':{'team':'a.b','name':'c','type':'P'}}
            """);

    assertThat(export.rooms().values()).hasSize(2).extracting(Room::id).doesNotHaveDuplicates();
  }
}
