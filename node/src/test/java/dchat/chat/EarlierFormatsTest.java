package dchat.chat;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.raft.log.LogEntry;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * During a rolling upgrade, nodes of earlier versions apply the same entries. Commands in their
 * formats must therefore have the same results and the same effect as before, until the log
 * contains a command of a newer format.
 */
class EarlierFormatsTest {

  /**
   * The file contains random logs in formats 1 to 5, in some of which the time also goes back.
   * After each log follow hashes of the results and of the tables that the earlier version made
   * from it. The latter were taken after a migration to conversations.
   */
  @Test
  void a_log_in_earlier_formats_has_the_same_effect_as_before(@TempDir Path folder)
      throws Exception {
    try (var file =
        new DataInputStream(
            new GZIPInputStream(getClass().getResourceAsStream("earlier-formats.gz")))) {
      int logs = file.readInt();
      for (int i = 0; i < logs; i++) {
        try (var node = new ChatFixture(folder.resolve("node" + i))) {
          List<byte[]> results = node.chat.apply(read(file));

          assertThat(Arrays.deepHashCode(results.toArray())).isEqualTo(file.readInt());
          assertThat(node.stateHash(EarlierFormatsTest::withoutLaterColumns))
              .as("tables of log %d", i)
              .isEqualTo(file.readUTF());
        }
      }
    }
  }

  /**
   * The hashes lack later columns: every old room is a default room, no event is in a thread, and
   * no password is a fallback, and no address is provided, bounced or stopped.
   */
  private static String withoutLaterColumns(String table, String row) {
    return switch (table) {
      case "chat_conversation" -> row.replaceFirst("\\|1$", "");
      case "chat_event" -> row.replaceFirst("\\|null\\|null$", "");
      case "chat_mail" -> row.replaceFirst("\\|0\\|0$", "");
      case "chat_mail_request" -> row.replaceFirst("\\|0\\|\\|$", "");
      case "chat_password" -> row.replaceFirst("\\|0$", "");
      default -> row;
    };
  }

  private static List<LogEntry> read(DataInputStream file) throws IOException {
    List<LogEntry> log = new ArrayList<>();
    int entries = file.readInt();
    for (int index = 1; index <= entries; index++) {
      long term = file.readLong();
      long atMillis = file.readLong();
      var kind = file.readByte() == 1 ? LogEntry.Kind.COMMAND : LogEntry.Kind.NO_OP;
      log.add(new LogEntry(index, term, atMillis, kind, file.readNBytes(file.readInt())));
    }
    return log;
  }
}
