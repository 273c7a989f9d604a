package dchat.chat.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dchat.chat.ChatFixture;
import dchat.chat.People;
import dchat.chat.command.AccountCommand.SetDisplayName;
import dchat.chat.command.Conversation;
import dchat.chat.command.FileCommand;
import dchat.chat.command.ImportCommand;
import dchat.chat.command.LogCommand;
import dchat.chat.command.MessageCommand;
import dchat.chat.command.RoomCommand;
import dchat.chat.command.SharedFile;
import dchat.process.Await;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.ForkJoinPool;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Searches by person, conversation, date and file. */
class SearchFiltersTest {
  private static final Duration SOON = Duration.ofSeconds(20);
  private static final String GUEST = "";

  @TempDir Path folder;
  private ChatFixture node;
  private People people;
  private SearchIndex index;
  private ZoneId zone = ZoneId.of("UTC");

  @BeforeEach
  void open() {
    node = fixture(folder);
    people = new People(node);
    List.of("ann", "Bob", "carl.jung").forEach(people::join);
    people.accepted(people.create("ann", "ops"));
    index = new SearchIndex(node.data(), node.queries, never -> {});
  }

  @AfterEach
  void close() {
    index.close();
    node.close();
  }

  ChatFixture fixture(Path folder) {
    return new ChatFixture(folder);
  }

  private void indexAll() {
    index.close();
    index = new SearchIndex(node.data(), node.queries, ForkJoinPool.commonPool());
    long last = node.queries.appliedIndex();
    Await.until("all is indexed", SOON.plusMillis(last), () -> index.indexedIndex() >= last);
  }

  private List<String> found(String reader, String text) {
    var question =
        new SearchIndex.Question(
            new SearchQuery(text, ZonedDateTime.now(zone)),
            reader.equals(GUEST) ? OptionalLong.empty() : OptionalLong.of(people.account(reader)),
            Optional.empty(),
            Long.MAX_VALUE);
    return index.search(question, 20).items().stream()
        .map(message -> message.text().orElseThrow())
        .toList();
  }

  private String refusal(String reader, String text) {
    return catchThrowableOfType(InvalidSearchException.class, () -> found(reader, text))
        .getMessage();
  }

  private void post(String author, String room, String text) {
    people.accepted(people.post(author, room, text));
  }

  private void send(String author, String text, String... others) {
    Conversation to =
        Conversation.among(
            Stream.of(others)
                .map(name -> new Conversation.With(people.account(name), name))
                .toList(),
            people.account(author));
    people.accepted(
        MessageCommand.DirectMessage.of(
            people.id(), people.session(author), to, text, Optional.empty()));
  }

  private String upload(String name) {
    String id = people.id();
    var file = new SharedFile(id, name, "application/pdf", 1, 0, 0);
    people.accepted(new FileCommand.AddFile(people.session("ann"), file));
    people.accepted(new FileCommand.AddFilePart(people.session("ann"), id, 0, new byte[1]));
    return id;
  }

  private long postFile(String name, String text) {
    return people.accepted(
        new FileCommand.PostFiles(
            people.session("ann"),
            name,
            new Conversation.InRoom("ops"),
            List.of(upload(name)),
            text,
            Optional.empty()));
  }

  @Test
  void people_are_found_by_any_of_their_names() {
    people.accepted(
        new SetDisplayName(people.by("Bob"), people.account("Bob"), Optional.of("Robert Müller")));
    post("ann", "ops", "deploy a");
    post("Bob", "ops", "deploy b");
    post("carl.jung", "general", "deploy c");
    post("Grafana", "ops", "disk full");
    indexAll();

    for (String bob : List.of("bob", "@BOB", " Bob", "robert", "\"Robert Muller\"")) {
      assertThat(found("ann", "from:" + bob)).as(bob).containsExactly("deploy b");
    }
    assertThat(found("ann", "depl from:me from:carl")).containsExactly("deploy c", "deploy a");
    assertThat(found(GUEST, "from:~grafana")).containsExactly("disk full");
    assertThat(found("ann", "from:grafana deploy")).isEmpty();
    assertThat(refusal("ann", "from:dora")).startsWith("Nobody is called dora.");
    assertThat(refusal(GUEST, "from:me")).startsWith("Sign in");
  }

  @Test
  void a_guest_whose_first_message_is_not_indexed_yet_is_not_unknown() {
    post("Grafana", "ops", "disk full");
    assertThat(found("ann", "from:grafana")).isEmpty();
  }

  @Test
  void conversations_are_found_by_any_of_their_names() {
    post("ann", "ops", "room");
    post("ann", "general", "other room");
    send("Bob", "pair", "ann");
    send("Bob", "other pair", "carl.jung");
    send("ann", "group", "Bob", "carl.jung");
    send("ann", "note", "ann");
    people.accepted(
        new RoomCommand.ChangeRoom(
            people.by("ann"),
            "ops",
            Optional.empty(),
            OptionalInt.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.of("SRE"),
            Optional.empty()));
    indexAll();

    for (String room : List.of("SRE", "#sre", "ops", "#OPS")) {
      assertThat(found(GUEST, "in:" + room)).as(room).containsExactly("room");
    }
    assertThat(found("ann", "in:@bob")).containsExactly("pair");
    assertThat(found("ann", "in:bob in:ops")).containsExactly("pair", "room");
    assertThat(found("ann", "in:@carl,@bob")).containsExactly("group");
    assertThat(found("ann", "in:@me")).containsExactly("note");
    assertThat(found("ann", "in:@carl.jung")).isEmpty();
    assertThat(found("ann", "from:bob")).containsExactly("pair");
    assertThat(refusal("ann", "in:@dora")).startsWith("Nobody is called dora.");
  }

  @Test
  void answers_are_the_same_whether_a_private_room_and_its_guests_exist_or_not() {
    List<String> searches = List.of("in:plans", "in:#PLANS", "from:spy");
    List<String> without = searches.stream().map(text -> refusal("Bob", text)).toList();
    people.accepted(people.create("ann", "plans"));
    post("spy", "plans", "secret");
    post("ann", "plans", "answer");
    people.accepted(people.makePrivate("ann", "plans"));

    assertThat(searches.stream().map(text -> refusal("Bob", text))).isEqualTo(without);
    indexAll();
    assertThat(searches.stream().map(text -> refusal("Bob", text))).isEqualTo(without);
    assertThat(found("Bob", "from:ann")).isEmpty();
    assertThat(found("ann", "from:spy in:plans")).containsExactly("secret");
  }

  @Test
  void files_are_found_by_the_parts_of_their_names_also_after_an_edit() {
    postFile("contract-draft-acme.pdf", "here it is");
    postFile("Q3Budget2027.xlsx", "");
    people.accepted(
        new MessageCommand.EditMessage(
            people.session("ann"), new Conversation.InRoom("ops"), "Q3Budget2027.xlsx", "numbers"));
    post("ann", "ops", "no attachment here");
    indexAll();

    for (String words :
        List.of("contract", "PDF", "acme here", "contracts", "\"contract-draft-acme.pdf\"")) {
      assertThat(found("Bob", words)).as(words).containsExactly("here it is");
    }
    for (String words : List.of("q3budget2027", "budget 2027", "xls")) {
      assertThat(found("Bob", words)).as(words).containsExactly("numbers");
    }
    assertThat(found("Bob", "\"is contract\"")).isEmpty();
    assertThat(found("Bob", "has:file")).containsExactly("numbers", "here it is");
    assertThat(found("Bob", "here Has: files")).containsExactly("here it is");
  }

  private long beginImport() {
    return people.accepted(
        new ImportCommand.ImportRoom(People.ADMINISTRATOR, "c1", "old", "", Optional.empty()));
  }

  private LogCommand imported(long room, String time, Optional<Long> account) {
    return new ImportCommand.ImportMessage(
        People.ADMINISTRATOR,
        time,
        "old",
        room,
        "slack.name",
        account,
        time,
        Optional.empty(),
        Instant.parse(time).toEpochMilli(),
        0,
        false,
        Map.of(),
        List.of());
  }

  private void endImport() {
    people.accepted(new ImportCommand.EndImport(People.ADMINISTRATOR, "c1", Optional.empty()));
  }

  @Test
  void dates_find_imported_messages_that_are_not_in_the_order_of_time() {
    String first = "2020-02-29T18:15:00Z";
    String last = "2020-03-01T18:14:59Z";
    String earlier = "2020-02-29T18:14:59Z";
    String later = "2020-03-01T18:15:00Z";
    post("ann", "ops", "now");
    long room = beginImport();
    Stream.of(last, earlier, later, first)
        .forEach(time -> people.accepted(imported(room, time, Optional.empty())));
    endImport();
    indexAll();

    zone = ZoneId.of("Asia/Kathmandu");
    assertThat(found("ann", "on:2020-03-01")).containsExactly(first, last);
    assertThat(found("ann", "before:2020-03-01")).containsExactly(earlier);
    assertThat(found("ann", "after:2020-03-01")).containsExactly(later, "now");
    assertThat(found("ann", "now after:2020")).containsExactly("now");
    assertThat(found("ann", "before:1900")).isEmpty();
    assertThat(found("ann", "after:9999")).isEmpty();
  }

  @Test
  void an_imported_message_is_found_by_the_account_that_a_second_import_gives_it() {
    String time = "2020-03-01T12:00:00Z";
    long room = beginImport();
    people.accepted(imported(room, time, Optional.empty()));
    endImport();
    indexAll();
    assertThat(found("ann", "from:slack.name")).containsExactly(time);

    people.accepted(imported(room, time, Optional.of(people.account("Bob"))));
    endImport();
    indexAll();
    Await.until("the author is replaced", SOON, () -> !found("ann", "from:bob").isEmpty());
    assertThat(found("ann", "from:bob")).containsExactly(time);
  }

  @Test
  void the_index_of_the_previous_version_finds_words_until_it_has_file_names() throws Exception {
    long message = postFile("contract.pdf", "here");
    try (Connection connection = node.data().search().writer().getConnection();
        Statement statement = connection.createStatement()) {
      addAsPreviousVersion(statement, message);
    }
    assertThat(found("Bob", "here")).containsExactly("here");
    indexAll();
    assertThat(found("Bob", "contract from:ann has:file")).containsExactly("here");
  }

  /** Adds the word "here" in the room ops. */
  void addAsPreviousVersion(Statement statement, long message) throws SQLException {
    statement.execute(
        "INSERT INTO search_message (rowid, terms) VALUES (" + message + ", 'here - _ops')");
  }

  /** Prints how long it takes. {@code -Ddchat.many.messages=1000000} sets the size. */
  @Tag("benchmark")
  @Test
  void filters_without_words_find_the_oldest_of_many_messages() {
    people.accepted(people.create("ann", "busy"));
    long room = beginImport();
    people.accepted(imported(room, "2020-03-01T12:00:00Z", Optional.empty()));
    endImport();
    postFile("contract.pdf", "file");
    send("Bob", "direct", "ann");
    int messages = Integer.getInteger("dchat.many.messages", 100);
    addMessagesEveryMinute(messages);
    indexAll();

    Map.of(
            "from:bob", 1,
            "from:guest7", Math.min(20, messages / 100),
            "from:guest7 in:ops", 0,
            "in:ops", 1,
            "in:busy", 20,
            "in:@bob", 1,
            "has:file", 1,
            "before:2021", 1,
            "on:2021-01-01", 20,
            "status after:2020 before:2022-01-14", 20)
        .forEach(
            (search, count) -> {
              long[] micros = new long[9];
              for (int round = 0; round < micros.length; round++) {
                long begun = System.nanoTime();
                List<String> found = found("ann", search);
                micros[round] = (System.nanoTime() - begun) / 1_000;
                assertThat(found).as(search).hasSize(count);
              }
              Arrays.sort(micros);
              System.out.printf("search: %s, median %d us%n", search, micros[micros.length / 2]);
            });
  }

  /** Writes to the tables directly, which takes seconds for a million messages. */
  private void addMessagesEveryMinute(int messages) {
    long last = node.chat.lastAppliedIndex();
    // The state machine holds the only connection that can write.
    node.chat.close();
    try (Connection connection = node.data().chat().writer().getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute(
          """
          WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < %d)
          INSERT INTO chat_event (log_index, type, id, author, conversation, text, at)
          SELECT %d + i, 'chat', 'many' || i, 'guest' || (i %% 100),
            (SELECT id FROM chat_conversation WHERE name = 'busy'), 'the status is ' || i,
            %d + CAST(i AS BIGINT) * 60000 FROM n
          """
              .formatted(messages, last, Instant.parse("2021-01-01T00:00:00Z").toEpochMilli()));
      statement.execute("UPDATE chat_applied SET log_index = " + (last + messages));
    } catch (SQLException e) {
      throw new AssertionError(e);
    }
  }
}
