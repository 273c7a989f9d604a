package dchat.chat.event;

import static dchat.chat.ChatFixture.add;
import static dchat.chat.ChatFixture.delete;
import static dchat.chat.ChatFixture.say;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dchat.chat.ChatFixture;
import dchat.chat.ChatStorageException;
import dchat.chat.Page;
import dchat.chat.conversation.Room;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.SQLiteDataSource;

class PublicHistoryTest {
  @TempDir Path folder;
  private ChatFixture node;

  @BeforeEach
  void open() {
    node = new ChatFixture(folder);
  }

  @AfterEach
  void close() {
    node.close();
  }

  @Test
  void all_pages_together_are_the_whole_history() {
    for (int i = 1; i <= 25; i++) {
      node.commit(say("id" + i, "general", "line " + i));
    }
    assertThat(pages(node.queries.history(0), 4)).isEqualTo(node.chatEvents);
    assertThat(pages(node.queries.history(20), 4)).isEqualTo(node.chatEvents.subList(20, 25));
    assertThat(pages(node.queries.history(99), 4)).isEmpty();
  }

  @Test
  void a_history_excludes_messages_posted_after_it_was_requested() {
    node.commit(say("1", "general", "in"));
    PublicHistory.Range asked = node.queries.history(0);
    node.commit(say("2", "general", "too late"));
    assertThat(pages(asked, 10)).extracting(ChatEvent::id).containsExactly("1");
  }

  @Test
  void a_page_of_long_messages_is_shorter_than_requested_but_never_empty() {
    for (int i = 0; i < 8; i++) {
      node.commit(say("id" + i, "general", "x".repeat(100_000)));
    }
    Page<ChatEvent> first = node.queries.page(node.queries.history(0), 100);
    assertThat(first.items()).hasSizeBetween(1, 4);
    assertThat(first.more()).isTrue();
    assertThat(pages(node.queries.history(0), 100)).hasSize(8);
  }

  @Test
  void a_page_is_also_shorter_if_thousands_of_people_react() throws Exception {
    node.commit(
        say("1", "general", "party"), say("2", "general", "cake"), say("3", "general", "?"));
    // One statement, because signing up so many people takes long.
    String people =
        "WITH RECURSIVE n(i) AS (SELECT 10 UNION ALL SELECT i + 1 FROM n WHERE i < 9000)";
    node.sql(
        "INSERT INTO chat_account (id, name, created_at, password_index, failures, last_failure_at)"
            + " "
            + people
            + " SELECT i, 'a-person-with-a-long-name-' || i, 0, 0, 0, 0 FROM n");
    node.sql(
        "INSERT INTO chat_reaction "
            + people
            + " SELECT m, '🎉', i, i FROM n, (SELECT 1 AS m UNION SELECT 2)");

    assertThat(node.queries.page(node.queries.history(0), 100).items()).hasSize(1);
    assertThat(pages(node.queries.history(0), 100)).hasSize(3);
  }

  @Test
  void a_recreated_room_starts_empty_while_the_history_keeps_everything() {
    node.commit(
        add("1", "ops"),
        say("2", "ops", "old"),
        delete("3", "ops"),
        add("4", "ops"),
        say("5", "general", "elsewhere"));
    assertThat(ofRoom("ops", 0)).isEmpty();
    node.commit(say("6", "ops", "new"));
    assertThat(ofRoom("ops", 0)).extracting(ChatEvent::id).containsExactly("6");
    assertThat(ofRoom("ops", 6)).isEmpty();
    assertThat(pages(node.queries.history(0), 2))
        .extracting(ChatEvent::id)
        .containsExactly("1", "2", "3", "4", "5", "6");
  }

  @Test
  void a_missing_room_has_no_history() {
    node.commit(add("1", "ops"), delete("2", "ops"));
    assertThat(historyOf("ops", 0)).isEmpty();
    assertThat(historyOf("docs", 0)).isEmpty();
    assertThat(historyOf("general", 0)).isPresent();
  }

  @Test
  void an_accepted_id_is_found_and_a_rejected_one_is_not() {
    node.commit(add("1", "ops"), add("2", "ops"));
    assertThat(node.queries.findAccepted("1")).hasValue(1L);
    assertThat(node.queries.findAccepted("2")).isEmpty();
  }

  @Test
  void a_snapshot_has_the_newest_messages_of_existing_rooms_within_its_limits() {
    node.commit(
        add("r1", "ops"), add("r2", "gone"), say("g1", "gone", "bye"), delete("r3", "gone"));
    for (int i = 0; i < 6; i++) {
      node.commit(say("o" + i, "ops", "line"), say("g" + i + "x", "general", "line"));
    }
    PublicHistory.Snapshot all = node.queries.snapshot(100, 100);
    assertThat(all.cursor()).isEqualTo(node.chat.lastAppliedIndex());
    assertThat(all.rooms()).extracting(Room::name).containsExactly("general", "ops");
    assertThat(all.lines())
        .hasSize(12)
        .isSortedAccordingTo((a, b) -> Long.compare(a.index(), b.index()));

    assertThat(ids(node.queries.snapshot(3, 100))).containsExactly("g4x", "o5", "g5x");
    assertThat(ids(node.queries.snapshot(100, 1))).containsExactly("o5", "g5x");
  }

  @Test
  void a_snapshot_is_consistent_while_batches_are_applied() throws Exception {
    // Each batch adds one room and one message, so in an inconsistent snapshot the counts differ.
    node.commit(say("first", "general", "line"));
    var done = new AtomicBoolean();
    Thread writer =
        Thread.ofPlatform()
            .start(
                () -> {
                  for (int i = 0; i < 60; i++) {
                    node.commit(add("r" + i, "room" + i), say("l" + i, "general", "line"));
                  }
                  done.set(true);
                });
    int seen = 0;
    while (!done.get() || seen == 0) {
      PublicHistory.Snapshot snapshot = node.queries.snapshot(1000, 1000);
      assertThat(snapshot.rooms()).hasSameSizeAs(snapshot.lines());
      assertThat(snapshot.cursor()).isEqualTo(snapshot.lines().getLast().index());
      seen++;
    }
    writer.join();
  }

  @Test
  void a_damaged_database_is_a_storage_failure() throws Exception {
    for (int i = 0; i < 100; i++) {
      node.commit(say("id" + i, "general", "x".repeat(1_000)));
    }
    node.close();
    Path database = folder.resolve("chat.db");
    try (var file = FileChannel.open(database, StandardOpenOption.WRITE)) {
      // Keeps the first page, which lists the tables.
      file.write(ByteBuffer.allocate((int) file.size() - 4_096), 4_096);
    }
    var damaged = new SQLiteDataSource();
    damaged.setUrl("jdbc:sqlite:" + database);
    var queries = new PublicHistory(damaged);
    assertThatThrownBy(() -> queries.page(new PublicHistory.Range(0, 100, Optional.empty()), 10))
        .isInstanceOf(ChatStorageException.class)
        .hasMessageContaining("damaged");
  }

  private Optional<PublicHistory.Range> historyOf(String room, long after) {
    return PublicHistory.Range.ofRoom(node.chat.view(), room, after);
  }

  private List<ChatEvent> ofRoom(String room, long after) {
    return pages(historyOf(room, after).orElseThrow(), 10);
  }

  private static List<String> ids(PublicHistory.Snapshot snapshot) {
    return snapshot.lines().stream().map(ChatEvent::id).toList();
  }

  private List<ChatEvent> pages(PublicHistory.Range range, int maxEvents) {
    PublicHistory.Range rest = range;
    Page<ChatEvent> page = node.queries.page(rest, maxEvents);
    List<ChatEvent> all = new ArrayList<>(page.items());
    while (page.more()) {
      rest = rest.after(page);
      page = node.queries.page(rest, maxEvents);
      assertThat(page.items()).isNotEmpty();
      all.addAll(page.items());
    }
    return all;
  }
}
