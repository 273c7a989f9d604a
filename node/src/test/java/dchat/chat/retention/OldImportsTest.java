package dchat.chat.retention;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.ChatFixture;
import dchat.chat.People;
import dchat.chat.ThreadInvariants;
import dchat.chat.command.ImportCommand.AddPlaceholder;
import dchat.chat.command.ImportCommand.EndDirectImport;
import dchat.chat.command.ImportCommand.EndImport;
import dchat.chat.command.ImportCommand.ImportDirect;
import dchat.chat.command.ImportCommand.ImportMessage;
import dchat.chat.command.ImportCommand.ImportReply;
import dchat.chat.command.ImportCommand.ImportRoom;
import dchat.chat.command.ImportCommand.Participant;
import dchat.chat.command.ImportCommand.Post;
import dchat.chat.command.LogCommand;
import dchat.chat.command.ModerationCommand.ChangePolicy;
import dchat.chat.command.RetentionCommand.CleanUp;
import dchat.chat.command.ThreadRef;
import dchat.storage.Statements;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An import puts old messages behind new ones in the log. They expire all the same. */
@Tag("gate")
class OldImportsTest {
  private static final int OLD = 2_000;
  private static final int NEW = 1;

  private ChatFixture node;
  private People people;
  private long history;

  ChatFixture fixture(Path folder) {
    return new ChatFixture(folder);
  }

  @BeforeEach
  void open(@TempDir Path folder) throws SQLException {
    node = fixture(folder);
    people = new People(node);
    List.of("ann", "bob", "eve").forEach(people::join);
    history = people.accepted(new AddPlaceholder(People.ADMINISTRATOR, "history", "history"));
    people.accepted(new ImportRoom(People.ADMINISTRATOR, "C1", "general", "", Optional.empty()));
    people.accepted(new ChangePolicy(People.ADMINISTRATOR, Map.of("retention", "90d")));
    people.now += Duration.ofDays(2).toMillis();
    passThreeHours();
  }

  @AfterEach
  void close() {
    node.close();
  }

  @Test
  void old_direct_messages_expire_behind_the_new_ones_of_another_conversation() throws Exception {
    for (String partner : List.of("bob", "eve")) {
      for (int i = 0; i < 320; i++) {
        people.accepted(direct(partner, i < 50 ? post("old", OLD) : post("new", NEW)));
      }
    }
    endImports();
    passThreeHours();
    assertThat(texts()).hasSize(540).containsOnly("new");
  }

  @Test
  void a_conversation_stays_in_the_lists_if_only_its_last_message_was_old() throws Exception {
    long last = 0;
    for (int i = 0; i < ErasureTables.EXPIRY_PART; i++) {
      last = people.accepted(direct("bob", post("new", NEW)));
    }
    people.accepted(direct("bob", post("old", OLD)));
    people.accepted(direct("eve", post("old", OLD)));
    endImports();
    passThreeHours();
    assertThat(column("SELECT last_index FROM chat_conversation WHERE id < 0 AND last_index > 0"))
        .containsExactly("" + last);
  }

  @Test
  void a_short_conversation_stays_in_the_lists_after_an_import_of_old_messages() throws Exception {
    long last = people.accepted(direct("bob", post("new", NEW)));
    people.accepted(direct("bob", post("old", OLD)));
    endImports();
    passThreeHours();
    assertThat(column("SELECT last_index FROM chat_conversation WHERE id < 0"))
        .containsExactly("" + last);
  }

  @Test
  void old_messages_of_a_room_expire_in_parts_behind_a_new_one() throws Exception {
    people.accepted(inGeneral(post("new", NEW)));
    for (int i = 0; i < 2 * ErasureTables.EXPIRY_PART + 10; i++) {
      people.accepted(inGeneral(post("old", OLD)));
    }
    endImports();
    passThreeHours();
    assertThat(texts()).containsExactly("new");
  }

  @Test
  void an_old_root_stays_only_for_a_new_reply() throws Exception {
    people.accepted(inGeneral(post("new", NEW)));
    for (int age : List.of(OLD, NEW)) {
      Post root = post("root " + age, OLD);
      people.accepted(inGeneral(root));
      var thread = Optional.of(new ThreadRef(root.id(), false));
      people.accepted(new ImportReply(People.ADMINISTRATOR, 0, post("reply " + age, age, thread)));
    }
    endImports();
    passThreeHours();
    assertThat(texts()).containsExactly("new", "root " + NEW, "reply " + NEW);
    ThreadInvariants.check(node);
  }

  @Test
  void an_old_message_is_found_behind_more_events_than_one_step_reads() throws Exception {
    people.acceptedTogether(
        Stream.generate(() -> people.post("guest", "general", "new")).limit(12_000).toList());
    people.accepted(inGeneral(post("old", OLD)));
    endImports();
    passThreeHours();
    assertThat(column("SELECT DISTINCT text FROM chat_event WHERE type = 'chat'"))
        .containsExactly("new");
  }

  @Test
  void an_old_root_waits_for_the_replies_of_a_running_import() throws Exception {
    Post root = post("root", OLD);
    people.accepted(inGeneral(root));
    // Each message renews the wait, so a long import is safe, too.
    for (int round = 0; round < 12; round++) {
      passThreeHours();
      people.accepted(inGeneral(post("old", OLD)));
    }
    people.accepted(new ImportReply(People.ADMINISTRATOR, 0, replyTo(root)));
    endImports();
    passThreeHours();
    assertThat(texts()).containsExactly("root", "reply");
    ThreadInvariants.check(node);
  }

  @Test
  void an_old_direct_root_waits_even_if_the_import_of_another_conversation_ends() throws Exception {
    Post root = post("root", OLD);
    people.accepted(direct("bob", root));
    people.accepted(direct("eve", post("old", OLD)));
    endDirect("eve");
    passThreeHours();
    people.accepted(direct("bob", replyTo(root)));
    endDirect("bob");
    passThreeHours();
    assertThat(texts()).containsExactly("root", "reply");
  }

  @Test
  void an_abandoned_import_delays_erasure_by_a_day() throws Exception {
    people.accepted(inGeneral(post("old", OLD)));
    people.accepted(direct("bob", post("old", OLD)));
    for (int hours = 0; hours < 24; hours += 3) {
      passThreeHours();
    }
    assertThat(texts()).hasSize(2);
    passThreeHours();
    assertThat(texts()).isEmpty();
  }

  @Test
  void an_import_delays_nothing_in_other_rooms() throws Exception {
    people.accepted(people.create("guest", "ops"));
    people.accepted(people.post("guest", "ops", "expires"));
    people.now += Duration.ofDays(91).toMillis();
    people.accepted(inGeneral(post("root", OLD)));
    passThreeHours();
    assertThat(texts()).containsExactly("root");
  }

  private void endImports() {
    people.accepted(new EndImport(People.ADMINISTRATOR, "C1", Optional.empty()));
    List.of("bob", "eve").forEach(this::endDirect);
  }

  private void endDirect(String partner) {
    List<Long> both = List.of(people.account("ann"), people.account(partner));
    people.accepted(new EndDirectImport(People.ADMINISTRATOR, both));
  }

  private Post replyTo(Post root) {
    return post("reply", NEW, Optional.of(new ThreadRef(root.id(), false)));
  }

  private Post post(String text, int daysAgo) {
    return post(text, daysAgo, Optional.empty());
  }

  private Post post(String text, int daysAgo, Optional<ThreadRef> thread) {
    return new Post(
        people.id(),
        "ann",
        Optional.of(people.account("ann")),
        text,
        Optional.empty(),
        thread,
        people.now - Duration.ofDays(daysAgo).toMillis(),
        0,
        false,
        Map.of(),
        List.of());
  }

  private static LogCommand inGeneral(Post post) {
    return ImportMessage.of(People.ADMINISTRATOR, "general", 0, post);
  }

  private LogCommand direct(String partner, Post post) {
    List<Participant> both =
        List.of(
            new Participant(people.account("ann"), 0), new Participant(people.account(partner), 0));
    return new ImportDirect(People.ADMINISTRATOR, both, history, post);
  }

  private void passThreeHours() throws SQLException {
    for (int hour = 0; hour < 3; hour++) {
      people.now += Duration.ofHours(1).toMillis();
      int before = texts().size();
      for (int step = 0; People.cleanUpGoesOn(people.apply(new CleanUp()), step); step++) {
        int after = texts().size();
        assertThat(before - after).isLessThanOrEqualTo(ErasureTables.EXPIRY_PART);
        before = after;
      }
    }
  }

  private List<String> texts() throws SQLException {
    return column("SELECT text FROM chat_event WHERE type = 'chat' ORDER BY log_index");
  }

  private List<String> column(String query) throws SQLException {
    try (var sql = Statements.open(node.data().chat().reader())) {
      return sql.list(query, row -> row.getString(1));
    }
  }
}
