package dchat.chat.conversation;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.ChatFixture;
import dchat.chat.People;
import dchat.chat.command.AttentionCommand;
import dchat.chat.command.ChatCommand;
import dchat.chat.command.ChatResult;
import dchat.chat.command.Conversation;
import dchat.chat.command.LogCommand;
import dchat.chat.command.ModerationCommand.ChangePolicy;
import dchat.chat.command.RetentionCommand.CleanUp;
import dchat.chat.event.EventFeed;
import dchat.chat.event.StreamScope;
import dchat.chat.message.ConversationHistory;
import dchat.chat.message.ConversationHistory.PageRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Reads what a client shows after sign-in in a chat with many rooms, looks for old messages, and
 * prints how long each takes. {@code -Ddchat.many.rooms=1000 -Ddchat.many.messages=1000000} sets
 * the size.
 */
@Timeout(600)
@Tag("benchmark")
@Tag("extended")
@Tag("load")
class ManyRoomsTest {
  private static final int ROOMS = Integer.getInteger("dchat.many.rooms", 20);
  private static final int MESSAGES = Integer.getInteger("dchat.many.messages", 2_000);
  private static final int MEMBERS = 100;
  private static final int JOINED_ROOMS = 15;
  private static final int BATCH = 1_000;
  private static final int ROUNDS = Boolean.getBoolean("dchat.benchmark") ? 50 : 1;

  @TempDir Path folder;

  @Test
  void rooms_unread_counts_and_pages_are_read_in_a_large_chat() {
    try (var node = new ChatFixture(folder)) {
      var people = new People(node);
      for (int i = 0; i < MEMBERS; i++) {
        people.join("member" + i);
      }
      for (int i = 0; i < ROOMS; i++) {
        people.accepted(people.create("member0", "room" + i));
      }
      for (int i = 0; i < ROOMS; i += 10) {
        people.accepted(people.makePrivate("member0", "room" + i));
      }
      long begun = System.nanoTime();
      for (int from = 0; from < MESSAGES; from += BATCH) {
        LogCommand[] batch = new LogCommand[BATCH];
        for (int i = 0; i < BATCH; i++) {
          String room = "room" + (from + i) % ROOMS;
          batch[i] =
              people.as(
                  "member0", new ChatCommand.Chat("m" + (from + i), "member0", "hello", room));
        }
        node.commit(batch);
      }
      System.out.printf(
          "%d messages applied in %d ms%n", MESSAGES, (System.nanoTime() - begun) / 1_000_000);
      var history = new ConversationHistory(node.queries);
      var newest = new PageRequest(Long.MAX_VALUE, PageRequest.Direction.BEFORE, 50, "");

      long owner = people.account("member0");
      long other = people.account("member1");
      int seen = ROOMS - ROOMS / 10 + 1;
      time("rooms and unread counts", () -> history.unread(other).rooms().size(), seen);
      time(
          "rooms and unread counts, member of all rooms",
          () -> history.unread(owner).rooms().size(),
          ROOMS + 1);
      time(
          "event stream's snapshot",
          () -> history.arrival(node.queries, other, 500, 50).snapshot().rooms().size(),
          seen);
      time(
          "newest page",
          () ->
              history
                  .page(OptionalLong.of(other), new Conversation.InRoom("room1"), newest)
                  .orElseThrow()
                  .items()
                  .size(),
          Math.min(50, MESSAGES / ROOMS));
      assertThat(history.page(OptionalLong.of(other), new Conversation.InRoom("room0"), newest))
          .isEqualTo(Optional.empty());

      timeStreamsOfJoinedRooms(node, people, seen);

      people.accepted(new ChangePolicy(People.ADMINISTRATOR, Map.of("retention", "30d")));
      // A new period begins a day later, and only after the clock has been right for a while.
      for (int hour = 0; hour < 48; hour++) {
        people.now += Duration.ofHours(1).toMillis();
        people.apply(new CleanUp());
      }
      time("clean-up with nothing to erase", () -> erases(people) ? 1 : 0, 0);
    }
  }

  private static void timeStreamsOfJoinedRooms(ChatFixture node, People people, int seen) {
    var history = new ConversationHistory(node.queries);
    long account = people.account("member2");
    // The first session has expired after a million messages.
    people.signIn("member2", account);
    IntSupplier snapshot =
        () ->
            history
                .arrival(node.queries, StreamScope.joined(account, List.of()), 200, 100)
                .snapshot()
                .rooms()
                .size();
    time("snapshot of joined rooms, all joined", snapshot, seen);
    long lastMessage = node.chat.lastAppliedIndex();
    leave(node, people, JOINED_ROOMS);
    time("snapshot of joined rooms, a few joined", snapshot, seen);

    leave(node, people, 0);
    var feed = new EventFeed<>(node.queries, ChatFixture.AT_ONCE, EventFeed.Limits.DEFAULT, e -> e);
    long after = lastMessage - MESSAGES / 10;
    // All that it gets is the event that its preferences have changed.
    time(
        "resuming after a tenth of the messages, all in other rooms",
        () -> feed.poll(after, 64, StreamScope.joined(account, List.of())).join().frames().size(),
        1);
  }

  private static void leave(ChatFixture node, People people, int firstRoom) {
    node.commit(
        IntStream.range(firstRoom, ROOMS)
            .mapToObj(room -> new Conversation.InRoom("room" + room))
            .map(room -> new AttentionCommand.Join(people.session("member2"), room, false))
            .toArray(LogCommand[]::new));
  }

  private static boolean erases(People people) {
    return !((ChatResult.Accepted) people.apply(new CleanUp())).replayed();
  }

  private static void time(String what, IntSupplier reading, int expected) {
    long[] micros = new long[ROUNDS];
    for (int i = 0; i < ROUNDS; i++) {
      long begun = System.nanoTime();
      assertThat(reading.getAsInt()).as(what).isEqualTo(expected);
      micros[i] = (System.nanoTime() - begun) / 1_000;
    }
    Arrays.sort(micros);
    System.out.printf(
        "%d rooms, %d messages, %s: median %d us, worst of %d %d us%n",
        ROOMS, MESSAGES, what, micros[ROUNDS / 2], ROUNDS, micros[ROUNDS - 1]);
  }
}
