package dchat.node;

import dchat.chat.StoredPart;
import dchat.node.LostMessages.Message;
import dchat.storage.ReadOnlyDatabase;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Copies the files of lost messages out of the database. Only their authors can post them. */
final class LostFiles {
  private static final int MAX_NAME_CHARACTERS = 200;

  private LostFiles() {}

  record Saved(Message message, Path path) {}

  /** Saves the files, if there are any, in a new private folder inside the data folder. */
  static List<Saved> save(Path data, List<Message> messages) throws IOException {
    Map<Long, Message> byIndex =
        messages.stream().collect(Collectors.toMap(Message::index, message -> message));
    try (ReadOnlyDatabase chat = ReadOnlyDatabase.open(data, "chat.db")) {
      var files =
          filesIn(chat).stream().filter(file -> byIndex.containsKey(file.get("message"))).toList();
      if (files.isEmpty()) {
        return List.of();
      }
      Path folder = Files.createTempDirectory(data, "files-");
      List<Saved> saved = new ArrayList<>();
      for (Map<String, Object> file : files) {
        long index = (Long) file.get("log_index");
        Path path = folder.resolve(index + "-" + portable((String) file.get("name")));
        if (!copy(chat, index, path)) {
          path = Files.move(path, path.resolveSibling("damaged-" + path.getFileName()));
        }
        saved.add(new Saved(byIndex.get(file.get("message")), path));
      }
      return saved;
    }
  }

  /** Folders of earlier versions have no table for files. */
  private static List<Map<String, Object>> filesIn(ReadOnlyDatabase chat) {
    return hasTable(chat, "chat_file")
        ? chat.rows("SELECT log_index, message, name FROM chat_file ORDER BY message, place")
        : List.of();
  }

  private static boolean hasTable(ReadOnlyDatabase chat, String name) {
    return !chat.rows("SELECT 1 FROM sqlite_master WHERE name = ?", name).isEmpty();
  }

  /** Returns a name that every file system and locale takes, with the same extension. */
  private static String portable(String name) {
    String plain = name.replaceAll("[^A-Za-z0-9._-]", "_");
    return plain.substring(Math.max(0, plain.length() - MAX_NAME_CHARACTERS));
  }

  /**
   * Reads one part at a time, because a file may be larger than the memory.
   *
   * @return whether the parts match all checksums that the folder has for them
   */
  private static boolean copy(ReadOnlyDatabase chat, long file, Path path) throws IOException {
    String numbers = "SELECT number FROM chat_file_part WHERE file = ? ORDER BY number";
    String bytes = "SELECT bytes FROM chat_file_part WHERE file = ? AND number = ?";
    Map<Object, Long> found = new HashMap<>();
    try (OutputStream out = Files.newOutputStream(path)) {
      for (Map<String, Object> part : chat.rows(numbers, file)) {
        byte[] content =
            (byte[]) chat.rows(bytes, file, part.get("number")).getFirst().get("bytes");
        found.put(part.get("number"), StoredPart.checksumOf(content));
        out.write(content);
      }
    }
    return !hasTable(chat, "chat_file_checksum")
        || chat
            .rows("SELECT number, checksum FROM chat_file_checksum WHERE file = ?", file)
            .stream()
            .allMatch(row -> row.get("checksum").equals(found.get(row.get("number"))));
  }
}
