package dchat.chat.search;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dchat.chat.ChatFixture;
import dchat.chat.command.LogCommand;
import dchat.process.Await;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ForkJoinPool;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("gate")
@Tag("heavy")
class DamagedSearchIndexTest {
  private static final Duration SOON = Duration.ofSeconds(30);
  private static final int MESSAGES = 2_000;

  @TempDir Path folder;

  @Test
  void an_index_that_turns_out_to_be_damaged_is_built_again() throws Exception {
    try (var node = new ChatFixture(folder)) {
      node.commit(
          IntStream.range(0, MESSAGES)
              .mapToObj(i -> ChatFixture.say("m" + i, "general", "word" + i + "end"))
              .toArray(LogCommand[]::new));
      index(node).close();
    }
    overwriteSecondHalf(folder.resolve("search.db"));
    try (var node = new ChatFixture(folder);
        SearchIndex index = index(node)) {
      assertThatThrownBy(() -> findsAll(index)).hasMessageContaining("damaged");

      Await.until("the new index is complete", SOON, () -> findsAllByNow(index));
    }
  }

  private static SearchIndex index(ChatFixture node) {
    var index = new SearchIndex(node.data(), node.queries, ForkJoinPool.commonPool());
    Await.until("everything is indexed", SOON, () -> index.indexedIndex() == MESSAGES);
    return index;
  }

  private static boolean findsAll(SearchIndex index) {
    return IntStream.range(0, MESSAGES).allMatch(i -> find(index, "word" + i + "end") == 1);
  }

  private static boolean findsAllByNow(SearchIndex index) {
    try {
      return findsAll(index);
    } catch (RuntimeException notYet) {
      return false;
    }
  }

  private static int find(SearchIndex index, String word) {
    var question =
        new SearchIndex.Question(word, OptionalLong.empty(), Optional.empty(), Long.MAX_VALUE);
    return index.search(question, 2).items().size();
  }

  private static void overwriteSecondHalf(Path file) throws Exception {
    try (var bytes = new RandomAccessFile(file.toFile(), "rw")) {
      int half = (int) bytes.length() / 2;
      bytes.seek(half);
      bytes.write(new byte[half]);
    }
  }
}
