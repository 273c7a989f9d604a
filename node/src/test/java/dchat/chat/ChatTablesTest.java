package dchat.chat;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.storage.NewData;
import dchat.storage.NodeData;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChatTablesTest {
  @TempDir Path folder;

  /** Otherwise the second attempt would take its own commands for repetitions, and lose them. */
  @Test
  void a_batch_that_begins_again_forgets_the_commands_of_the_first_attempt() throws Exception {
    try (NodeData data = NewData.in(folder);
        ChatTables tables = ChatTables.open(data.chat().writer())) {
      tables.begin();
      assertThat(tables.remember("m1", 1, new byte[16])).isTrue();

      tables.beginOneByOne();

      assertThat(tables.remember("m1", 1, new byte[16])).isTrue();
      assertThat(tables.remember("m1", 2, new byte[16])).isFalse();
      tables.commit();
    }
  }
}
