package dchat.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dchat.chat.ChatFixture;
import dchat.chat.ChatListener;
import dchat.chat.ChatStateMachine;
import dchat.chat.command.LogCommand;
import dchat.chat.file.PartRecovery;
import dchat.chat.search.SearchIndex;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Background work leaves the last of the disk to the journal, and resumes when there is space. */
@Tag("extended")
@Tag("disks")
@Timeout(120)
class BackgroundSpaceTest {
  private static final int MESSAGES = 2_000;

  @TempDir private Path folder;
  private Optional<SmallDisk> disk;

  @BeforeEach
  void mount() {
    disk = SmallDisk.mount(folder, 64);
    assumeTrue(disk.isPresent(), "mounting a file system isn't permitted here");
  }

  @AfterEach
  void unmount() {
    disk.ifPresent(SmallDisk::close);
  }

  @Test
  void a_snapshot_stops_before_the_disk_is_full(@TempDir Path other) throws IOException {
    try (var leader = withMessages(other);
        var node = new ChatFixture(folder)) {
      node.chat.close();
      node.chat = new ChatStateMachine(node.data().chat(), ChatListener.all(), PartRecovery.NONE);
      Path ballast = leave(4 << 20);
      assertThatThrownBy(() -> copy(leader, node)).hasMessageContaining("almost full");
      Files.delete(ballast);
      copy(leader, node);
      assertThat(node.chat.lastAppliedIndex()).isEqualTo(MESSAGES);
    }
  }

  @Test
  void indexing_waits_for_space() throws Exception {
    var steps = new LinkedBlockingQueue<Runnable>();
    try (var node = withMessages(folder);
        var index = new SearchIndex(node.data(), node.queries, steps::add)) {
      Path ballast = leave(1 << 20);
      steps.take().run();
      assertThat(folder.toFile().getUsableSpace()).isEqualTo(1 << 20);
      Files.delete(ballast);
      steps.take().run();
      assertThat(index.indexedIndex()).isEqualTo(MESSAGES);
    }
  }

  private Path leave(int bytes) throws IOException {
    return Files.write(
        folder.resolve("ballast"), new byte[(int) folder.toFile().getUsableSpace() - bytes]);
  }

  private static ChatFixture withMessages(Path data) {
    var node = new ChatFixture(data);
    node.commit(
        IntStream.range(0, MESSAGES)
            .mapToObj(i -> ChatFixture.say("m" + i, "general", ("word" + i + " ").repeat(200)))
            .toArray(LogCommand[]::new));
    return node;
  }

  private static void copy(ChatFixture from, ChatFixture to) {
    try (var reader = from.chat.openSnapshot();
        var writer = to.chat.receiveSnapshot()) {
      Optional<byte[]> chunk = reader.nextChunk(1 << 16);
      while (chunk.isPresent()) {
        writer.write(chunk.get());
        chunk = reader.nextChunk(1 << 16);
      }
      writer.install(new byte[0]);
    }
  }
}
