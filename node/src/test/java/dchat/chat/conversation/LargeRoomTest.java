package dchat.chat.conversation;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.ChatFixture;
import dchat.chat.command.AccountCommand;
import dchat.chat.command.Conversation;
import dchat.chat.command.LogCommand;
import dchat.chat.message.ConversationHistory;
import dchat.chat.message.ConversationHistory.PageRequest;
import dchat.chat.search.SearchIndex;
import dchat.storage.DataFolder;
import dchat.storage.Identity;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Reads pages, unread counts and search results in a large room and prints how long each takes.
 * {@code -Ddchat.large.messages=100000} sets the number of messages.
 */
@Timeout(600)
@Tag("benchmark")
class LargeRoomTest {
  private static final int MESSAGES = Integer.getInteger("dchat.large.messages", 3_000);
  private static final int BATCH = 500;
  private static final int ROUNDS = Boolean.getBoolean("dchat.benchmark") ? 50 : 1;

  @TempDir Path folder;

  @Test
  void pages_counts_and_search_results_are_limited_in_a_large_room() {
    try (var node = new ChatFixture(folder.resolve("chat"));
        var data = DataFolder.open(folder.resolve("search"), new Identity("node0", "test"));
        var threads = Executors.newSingleThreadExecutor()) {
      node.commit(new AccountCommand.Register("r1", "zoe", "phc"));
      for (int from = 0; from < MESSAGES; from += BATCH) {
        LogCommand[] batch = new LogCommand[BATCH];
        for (int i = 0; i < BATCH; i++) {
          String text =
              "message " + (from + i) + " about the " + (i % 10 == 0 ? "deploy" : "weather");
          batch[i] = ChatFixture.say("m" + (from + i), "general", text);
        }
        node.commit(batch);
      }
      var index = new SearchIndex(data, node.queries, threads);
      while (index.indexedIndex() < node.chat.lastAppliedIndex()) {
        LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
      }
      var personal = new ConversationHistory(node.queries);
      var newest = new PageRequest(Long.MAX_VALUE, PageRequest.Direction.BEFORE, 50, "");
      var middle = new PageRequest(MESSAGES / 2, PageRequest.Direction.BEFORE, 50, "");

      time(
          "newest page",
          () ->
              personal
                  .page(OptionalLong.empty(), new Conversation.InRoom("general"), newest)
                  .orElseThrow()
                  .items()
                  .size());
      time(
          "middle page",
          () ->
              personal
                  .page(OptionalLong.empty(), new Conversation.InRoom("general"), middle)
                  .orElseThrow()
                  .items()
                  .size());
      time("unread", () -> personal.unread(1).rooms().size());
      time("search, common word", () -> found(index, "deploy"));
      time("search, rare word", () -> found(index, "message " + (MESSAGES - 7)));

      assertThat(
              personal
                  .page(OptionalLong.empty(), new Conversation.InRoom("general"), newest)
                  .orElseThrow()
                  .items())
          .hasSize(50)
          .last()
          .satisfies(line -> assertThat(line.id()).isEqualTo("m" + (MESSAGES - 1)));
      assertThat(personal.unread(1).rooms().getFirst().unread())
          .isEqualTo(ConversationHistory.MAX_UNREAD);
      assertThat(found(index, "deploy")).isEqualTo(20);
    }
  }

  private static int found(SearchIndex index, String words) {
    var question =
        new SearchIndex.Question(words, OptionalLong.of(1), Optional.empty(), Long.MAX_VALUE);
    return index.search(question, 20).items().size();
  }

  private static void time(String what, IntSupplier reading) {
    List<Long> micros = new ArrayList<>();
    for (int i = 0; i < ROUNDS; i++) {
      long begun = System.nanoTime();
      assertThat(reading.getAsInt()).isPositive();
      micros.add((System.nanoTime() - begun) / 1_000);
    }
    long[] sorted = micros.stream().mapToLong(Long::longValue).sorted().toArray();
    System.out.printf(
        "%d messages, %s: median %d us, worst of %d %d us%n",
        MESSAGES, what, sorted[ROUNDS / 2], ROUNDS, Arrays.stream(sorted).max().orElseThrow());
  }
}
