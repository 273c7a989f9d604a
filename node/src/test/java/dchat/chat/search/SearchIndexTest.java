package dchat.chat.search;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.ChatFixture;
import dchat.chat.People;
import dchat.chat.command.Conversation;
import dchat.chat.command.LogCommand;
import dchat.chat.command.MessageCommand;
import dchat.chat.command.ModerationCommand.ChangePolicy;
import dchat.chat.command.RetentionCommand.CleanUp;
import dchat.chat.command.RoomCommand;
import dchat.chat.command.RoomCommand.AddPrivateRoom;
import dchat.chat.command.RoomCommand.RestoreRoomAs;
import dchat.process.Await;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("gate")
class SearchIndexTest {
  private static final Duration SOON = Duration.ofSeconds(20);

  @TempDir Path folder;
  private ChatFixture node;
  private People people;

  @BeforeEach
  void open() {
    node = fixture(folder);
    people = new People(node);
  }

  @AfterEach
  void close() {
    node.close();
  }

  ChatFixture fixture(Path folder) {
    return new ChatFixture(folder);
  }

  private SearchIndex index(Executor executor) {
    return new SearchIndex(node.data(), node.queries, executor);
  }

  private SearchIndex complete() {
    return complete(SOON, ForkJoinPool.commonPool());
  }

  private SearchIndex complete(Duration within, Executor executor) {
    SearchIndex index = index(executor);
    long last = node.chat.lastAppliedIndex();
    Await.until("everything is indexed", within, () -> index.indexedIndex() >= last);
    return index;
  }

  private List<String> found(SearchIndex index, String words) {
    return found(index, words, OptionalLong.empty());
  }

  private static List<String> found(SearchIndex index, String words, OptionalLong reader) {
    return found(index, words, reader, Optional.empty());
  }

  private static List<String> found(
      SearchIndex index, String words, OptionalLong reader, Optional<String> room) {
    var question = new SearchIndex.Question(words, reader, room, Long.MAX_VALUE);
    return index.search(question, 10).items().stream()
        .map(event -> event.text().orElseThrow())
        .toList();
  }

  private long count(String table) {
    try (Connection connection = node.data().search().reader().getConnection();
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("SELECT count(*) FROM " + table)) {
      row.next();
      return row.getLong(1);
    } catch (SQLException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void a_renamed_room_is_searched_under_both_names_whoever_takes_the_former_one() {
    people.join("ann");
    people.accepted(people.create("ann", "ops"));
    people.accepted(people.post("ann", "ops", "deploy done"));
    complete().close();
    people.accepted(
        new RoomCommand.ChangeRoom(
            people.by("ann"),
            "ops",
            Optional.empty(),
            OptionalInt.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.of("sre"),
            Optional.empty()));
    try (SearchIndex index = complete()) {
      assertThat(found(index, "deploy", OptionalLong.empty(), Optional.of("sre"))).hasSize(1);
      assertThat(found(index, "deploy", OptionalLong.empty(), Optional.of("ops"))).hasSize(1);
    }
    people.accepted(new AddPrivateRoom(people.by("ann"), "ops"));
    try (SearchIndex index = complete()) {
      assertThat(found(index, "deploy")).containsExactly("deploy done");
    }
  }

  @Test
  void versions_and_addresses_are_found_behind_many_messages_with_the_same_numbers() {
    people.join("ann");
    people.accepted(people.post("ann", "general", "v2.3.1 runs on 10.0.4.12"));
    for (int i = 0; i < 60; i++) {
      people.accepted(people.post("ann", "general", "1.2.3: 4 of 10 pods, 0 errors in 12 s"));
    }
    try (SearchIndex index = complete()) {
      for (String words : List.of("2.3.1", "10.0.4.12", "10.0.4")) {
        assertThat(found(index, words)).containsExactly("v2.3.1 runs on 10.0.4.12");
      }
    }
  }

  @Test
  void every_participant_of_a_group_finds_its_messages_and_nobody_else() {
    List.of("ann", "bob", "carl", "dora").forEach(people::join);
    var others =
        new Conversation.Group(
            List.of(
                new Conversation.With(people.account("bob"), "bob"),
                new Conversation.With(people.account("carl"), "carl")));
    people.accepted(
        new MessageCommand.SendToGroup(
            "d1", people.session("ann"), others, "lunch", Optional.empty()));
    try (SearchIndex index = complete()) {
      assertThat(
              Stream.of("ann", "bob", "carl", "dora")
                  .map(name -> found(index, "lunch", OptionalLong.of(people.account(name))).size()))
          .containsExactly(1, 1, 1, 0);
    }
  }

  @Test
  void the_index_of_an_earlier_version_answers_until_the_new_one_is_complete() throws Exception {
    long message = people.accepted(people.post("ann", "general", "Grüße aus Köln"));
    addToEarlierIndex(node, message);
    try (SearchIndex waiting = index(never -> {})) {
      assertThat(found(waiting, "koln gru")).containsExactly("Grüße aus Köln");
      assertThat(found(waiting, "berlin")).isEmpty();
      assertThat(waiting.indexedIndex()).isEqualTo(message);
      assertThat(waiting.missingSinceMillis(waiting.indexedIndex())).isEmpty();
    }
    long newer = people.accepted(people.post("ann", "general", "Grüße aus Bonn"));
    try (SearchIndex index = index(ForkJoinPool.commonPool())) {
      Await.until("everything is indexed", SOON, () -> index.indexedIndex() == newer);
      Await.until("the earlier index is deleted", SOON, () -> count("search_line") == 0);
      assertThat(found(index, "GRÜSSE")).containsExactly("Grüße aus Bonn", "Grüße aus Köln");
    }
  }

  @Test
  void a_filtered_search_in_the_earlier_index_stops_early_but_not_at_hidden_messages()
      throws Exception {
    List.of("ann", "bob").forEach(people::join);
    people.accepted(new AddPrivateRoom(people.by("ann"), "secrets"));
    List<Long> messages = new ArrayList<>();
    for (String place : List.of("bob general", "ann general", "ann secrets", "ann general")) {
      String[] parts = place.split(" ");
      messages.add(people.accepted(people.post(parts[0], parts[1], "Grüße aus Köln")));
      addToEarlierIndex(node, messages.getLast());
    }
    var bob = OptionalLong.of(people.account("bob"));
    try (SearchIndex waiting = index(never -> {})) {
      for (String words : List.of("koln before:2000-01-01", "koln from:bob")) {
        var first = new SearchIndex.Question(words, bob, Optional.empty(), Long.MAX_VALUE);
        assertThat(waiting.search(first, 10, 2))
            .isEqualTo(new SearchPage(List.of(), Optional.of(messages.get(1)), true));
      }
      var next = new SearchIndex.Question("koln from:bob", bob, Optional.empty(), messages.get(1));
      assertThat(waiting.search(next, 10, 2).items()).hasSize(1);
    }
  }

  /** Adds "Grüße aus Köln" as earlier versions did. */
  void addToEarlierIndex(ChatFixture node, long message) throws SQLException {
    try (Connection connection = node.data().search().writer().getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute("INSERT INTO search_line VALUES (" + message + ", 'general', NULL, NULL)");
      statement.execute(
          "INSERT INTO search_word (rowid, text) VALUES (" + message + ", 'Grüße aus Köln')");
      statement.execute("UPDATE search_progress SET log_index = " + message);
    }
  }

  @Test
  void words_that_were_erased_just_before_a_restart_are_removed() {
    people.accepted(people.post("ann", "general", "old"));
    people.accepted(new ChangePolicy(People.ADMINISTRATOR, Map.of("retention", "1d")));
    people.now += 3L * 24 * 60 * 60_000;
    people.accepted(people.post("ann", "general", "new"));
    complete().close();
    assertThat(count("search_message")).isEqualTo(2);

    for (int hour = 0; hour < 4; hour++) {
      people.accepted(new CleanUp());
      people.now += 60 * 60_000;
    }
    assertThat(node.queries.eventsAfter(0, 10, OptionalLong.empty())).hasSize(1);
    try (SearchIndex restarted = complete()) {
      Await.until("the old word is removed", SOON, () -> count("search_message") == 1);
      assertThat(found(restarted, "new")).containsExactly("new");
    }
  }

  @Test
  void a_chat_that_is_indexed_in_several_parts_can_be_searched_completely() {
    int messages = 11_000;
    node.commit(
        IntStream.range(0, messages)
            .mapToObj(i -> ChatFixture.say("m" + i, "general", "word" + i))
            .toArray(LogCommand[]::new));
    try (SearchIndex index = complete()) {
      assertThat(count("search_message")).isEqualTo(messages);
      for (String word : List.of("word0", "word4999", "word5000", "word10999")) {
        assertThat(found(index, word)).containsExactly(word);
      }
    }
  }

  /** Prints how long it takes. {@code -Ddchat.many.messages=1000000} sets the size. */
  @Tag("benchmark")
  @Test
  void a_word_from_the_middle_of_a_sentence_is_found_in_nine_languages() throws Exception {
    record Sample(String sentence, String word) {}
    List<Sample> samples =
        List.of(
            new Sample("The deployment has finished", "deploy"),
            new Sample("Die Hauptstraße ist gesperrt", "hauptstrasse"),
            new Sample("Наша ёлка стоит в углу", "елка"),
            new Sample("ذَهَبَ الوَلَدُ إلى المَدرَسة", "الولد"),
            new Sample("यह मेरी किताब है", "मेरी"),
            new Sample("我家住在上海东边", "上海"),
            new Sample("明日ミーティングがあります", "ミーティング"),
            new Sample("오늘팀회의가있습니다", "회의"),
            new Sample("ไปกินข้าวกัน", "กิน"));
    int messages = Integer.getInteger("dchat.many.messages", 100);
    for (int from = 0; from < messages; from += 1_000) {
      node.commit(
          IntStream.range(from, Math.min(from + 1_000, messages))
              .mapToObj(
                  i ->
                      ChatFixture.say(
                          "m" + i, "general", samples.get(i % samples.size()).sentence() + " " + i))
              .toArray(LogCommand[]::new));
    }
    long begun = System.nanoTime();
    try (var indexer = Executors.newSingleThreadExecutor();
        SearchIndex index = complete(SOON.plusMillis(messages), indexer)) {
      // The last step goes on to update PostgreSQL's statistics, which the query plans depend on.
      indexer.submit(() -> {}).get();
      System.out.printf(
          "search: %d messages indexed in %d ms%n",
          messages, (System.nanoTime() - begun) / 1_000_000);
      for (Sample sample : samples) {
        long[] micros = new long[9];
        for (int round = 0; round < micros.length; round++) {
          begun = System.nanoTime();
          List<String> found = found(index, sample.word());
          micros[round] = (System.nanoTime() - begun) / 1_000;
          assertThat(found).hasSize(10).allMatch(text -> text.startsWith(sample.sentence()));
        }
        Arrays.sort(micros);
        System.out.printf("search: %s, median %d us%n", sample.word(), micros[micros.length / 2]);
      }
    }
  }

  @Test
  void messages_are_found_in_a_room_that_was_restored_under_another_name() {
    people.join("olga");
    long plans = people.accepted(people.create("olga", "plans"));
    int messages = 5_100;
    node.commit(
        IntStream.range(0, messages)
            .mapToObj(i -> ChatFixture.say("m" + i, "plans", "word" + i))
            .toArray(LogCommand[]::new));
    complete().close();

    people.accepted(people.delete("olga", "plans"));
    people.accepted(new AddPrivateRoom(people.by("olga"), "plans"));
    people.accepted(new RestoreRoomAs(people.by("olga"), plans, "plans-2"));
    people.accepted(people.post("ann", "plans-2", "word"));

    try (SearchIndex index = complete()) {
      for (String word : List.of("word0", "word5099")) {
        assertThat(found(index, word, OptionalLong.empty(), Optional.of("plans-2")))
            .containsExactly(word);
        assertThat(found(index, word)).containsExactly(word);
      }
      assertThat(count("search_message")).isEqualTo(messages + 1);
    }
  }

  @Test
  void results_are_found_behind_many_messages_that_match_only_in_part() {
    people.join("olga");
    people.accepted(new AddPrivateRoom(people.by("olga"), "secrets"));
    people.accepted(people.post("ann", "general", "the quick red fox"));
    for (int i = 0; i < 300; i++) {
      people.accepted(people.post("olga", "secrets", "the quick red car " + i));
      people.accepted(people.post("ann", "general", "red or quick " + i));
    }
    try (SearchIndex index = complete()) {
      assertThat(found(index, "\"quick red\"")).containsExactly("the quick red fox");
      assertThat(found(index, "\"quick red\" fox", OptionalLong.of(people.account("olga"))))
          .containsExactly("the quick red fox");
      assertThat(found(index, "car")).isEmpty();
      assertThat(found(index, "car", OptionalLong.of(people.account("olga")))).hasSize(10);
    }
  }
}
