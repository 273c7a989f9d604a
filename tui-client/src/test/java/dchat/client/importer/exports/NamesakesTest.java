package dchat.client.importer.exports;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An account's name alone opens nothing private. */
class NamesakesTest {
  private static final List<String> NAMES = List.of("alex", "kim", "smith", "akim", "sam");
  private static final List<String> REAL_NAMES =
      List.of("Alex Kim", "Alex Smith", "Sam Kim", "Sam Smith", "Kim", "Alex", "");
  private static final EarlierImports FIRST = new EarlierImports(true, Map.of(), Set.of());

  /** Each user has a private channel and notes, both named after the login. */
  private record User(String login, String realName) {}

  @TempDir private Path folder;
  private boolean isSlack = true;
  private People people;

  @ParameterizedTest
  @CsvSource({
    "Alex Smith, Alex Smith, alex",
    "Alex  Smith, alex SMITH, alex",
    "Alex M\u00fcller, Alex Mu\u0308ller, alex", // composed and decomposed
    "Alex Smith, Alex Kim, ''",
    "Alex Smith, Alex, ''",
    "Alex Smith, '', ''",
    "'', Alex Smith, ''",
    "'', '', ''",
    "Alex, Alex, ''",
    "Sam Kim, Sam Kim, ''"
  })
  void only_a_real_name_that_identifies_the_user_replaces_a_confirmation(
      String there, String here, String reader) throws IOException {
    List<User> users = List.of(new User("alex", there), new User("sam", "Sam Kim"));
    assertThat(read(users, Map.of("alex", here), Optional.empty(), FIRST).readers("alex"))
        .isEqualTo(reader);
  }

  @Test
  void a_code_confirms_only_the_list_for_which_it_was_printed() throws IOException {
    List<User> users = List.of(new User("alex", "Alex Smith"), new User("sam", "Sam Kim"));
    read(users, Map.of("alex", "Al"), Optional.empty(), FIRST);
    Optional<String> code = Optional.of(Match.code(people.matches()));

    assertThat(read(users, Map.of("alex", "Al"), code, FIRST).readers("alex")).isEqualTo("alex");
    for (Map<String, String> changed :
        List.of(
            Map.of("alex", "Alex Kim"),
            Map.of("alex", "Al", "sam", ""),
            Map.of("alex", "Al", "sam", "Sam Kim"))) {
      assertThat(read(users, changed, code, FIRST).readers("alex")).isEmpty();
    }
  }

  @Test
  void nobody_reads_what_is_private_to_another_person_without_a_confirmation() throws IOException {
    int accepted = 0;
    int namesakes = 0;
    for (int seed = 0; seed < 200; seed++) {
      var random = new Random(seed * 7919L);
      isSlack = seed % 2 == 0;
      List<String> names = new ArrayList<>(NAMES);
      Collections.shuffle(names, random);
      List<User> users = new ArrayList<>();
      Map<String, String> owners = new HashMap<>();
      Map<String, String> accounts = new HashMap<>();
      for (int i = 0; i < NAMES.size(); i++) {
        var user = new User(NAMES.get(i), REAL_NAMES.get(random.nextInt(REAL_NAMES.size())));
        users.add(user);
        owners.put(names.get(i), user.login());
        accounts.put(names.get(i), random.nextInt(4) > 0 ? user.realName() : "");
      }
      ReadExport first = read(users, accounts, Optional.empty(), FIRST);
      var earlier = new EarlierImports(false, people.decisions(), Set.of());
      accepted += earlier.chosen().size();
      namesakes += (int) people.matches().stream().filter(Match::needsConfirmation).count();

      // After the first import, everybody copies the real name that would match.
      users.forEach(user -> accounts.put(user.login(), user.realName()));
      ReadExport second = read(users, accounts, Optional.empty(), earlier);
      for (User user : users) {
        String readers = first.readers(user.login());
        assertThat(owners.getOrDefault(readers, user.login()))
            .as("seed %d", seed)
            .isEqualTo(user.login());
        assertThat(second.readers(user.login())).as("seed %d", seed).isEqualTo(readers);
      }
      assertThat(directReaders(second))
          .as("seed %d", seed)
          .isEqualTo(directReaders(first))
          .containsExactlyInAnyOrderElementsOf(earlier.chosen().values());
    }
    assertThat(accepted).isGreaterThan(20);
    assertThat(namesakes).isGreaterThan(200);
  }

  private static List<String> directReaders(ReadExport export) {
    return export.rooms().values().stream()
        .flatMap(room -> room.participants().stream())
        .flatMap(participant -> participant.account().stream())
        .toList();
  }

  private ReadExport read(
      List<User> users, Map<String, String> accounts, Optional<String> code, EarlierImports earlier)
      throws IOException {
    people =
        new People(accounts, Set.of(), new Choices(Map.of(), List.of(), code), chat -> earlier);
    var readers = new Readers(people, false, Set.of(), account -> false, Set.of());
    return ReadExport.of(folder, isSlack ? slack(users) : mattermost(users), people, readers);
  }

  private static Map<String, String> slack(List<User> users) {
    Map<String, String> files = new HashMap<>();
    files.put(
        "users.json", each(users, "{'id':'U%1$s','name':'%1$s','real_name':'%2$s'}").toString());
    files.put(
        "groups.json", each(users, "{'id':'G%1$s','name':'%1$s','members':['U%1$s']}").toString());
    files.put("dms.json", each(users, "{'id':'D%1$s','members':['U%1$s']}").toString());
    users.forEach(
        user -> files.put("D" + user.login() + "/2020-01-01.json", "[{'ts':'1','text':'a'}]"));
    return files;
  }

  private static Map<String, String> mattermost(List<User> users) {
    String lines =
        """
        {'type':'channel','channel':{'team':'t','name':'%1$s','type':'P'}}
        {'type':'user','user':{'username':'%1$s','first_name':'%2$s',\
        'teams':[{'name':'t','channels':[{'name':'%1$s'}]}]}}
        {'type':'direct_post','direct_post':{'channel_members':['%1$s'],'user':'%1$s'}}
        """;
    return Map.of("import.jsonl", "{'type':'version'}\n" + String.join("", each(users, lines)));
  }

  private static List<String> each(List<User> users, String format) {
    return users.stream().map(user -> format.formatted(user.login(), user.realName())).toList();
  }
}
