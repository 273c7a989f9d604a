package dchat.node.recover;

import static dchat.node.recover.Salvage.cell;

import dchat.chat.command.SharedFile;
import dchat.chat.file.StoredPart;
import dchat.node.recover.LostMessages.Message;
import dchat.storage.ReadOnlyDatabase;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Copies the files of lost messages out of the database. Only their authors can post them. */
final class LostFiles {
  private static final int MAX_NAME_CHARACTERS = 200;

  private static final String WITH_FILES =
      "SELECT DISTINCT message FROM chat_file WHERE message > ? ORDER BY message LIMIT 10000";
  private static final String OF_MESSAGE =
      "SELECT log_index, name FROM chat_file WHERE message = ? ORDER BY place";

  private LostFiles() {}

  /**
   * Saves the files, if there are any, in a new private folder inside the data folder.
   *
   * @param saved gets each file with its message
   * @return how many messages may have files that can't be read
   */
  static int save(MissingMessages missing, BiConsumer<Message, Path> saved) throws IOException {
    try (ReadOnlyDatabase chat = ReadOnlyDatabase.open(missing.folder(), "chat.db")) {
      long[] messages =
          Salvage.unlessDamaged(() -> withFiles(chat, missing)).orElseGet(missing::indexes);
      if (messages.length == 0) {
        return 0;
      }
      Path folder = Files.createTempDirectory(missing.folder(), "files-");
      int unreadable = 0;
      for (long message : messages) {
        if (Salvage.unlessDamaged(() -> save(chat, message, folder, saved)).isEmpty()) {
          unreadable++;
        }
      }
      return unreadable;
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  /** Saves the files of one message, and returns their number. */
  private static int save(
      ReadOnlyDatabase chat, long message, Path folder, BiConsumer<Message, Path> saved) {
    List<Map<String, Object>> files = chat.rows(OF_MESSAGE, message);
    try {
      for (Map<String, Object> file : files) {
        long index = cell(file, "log_index", Long.class);
        Path path = folder.resolve(index + "-" + portable(cell(file, "name", String.class)));
        if (!copy(chat, index, path)) {
          path = Files.move(path, path.resolveSibling("damaged-" + path.getFileName()));
        }
        saved.accept(new LostMessages(chat).at(message).getFirst(), path);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return files.size();
  }

  /** Returns the log indexes of the missing messages that have files. */
  private static long[] withFiles(ReadOnlyDatabase chat, MissingMessages missing) {
    // Folders of earlier versions have no table for files.
    if (!chat.hasTable("chat_file")) {
      return new long[0];
    }
    return Stream.iterate(
            chat.rows(WITH_FILES, 0L),
            page -> !page.isEmpty(),
            page -> chat.rows(WITH_FILES, page.getLast().get("message")))
        .flatMap(List::stream)
        .mapToLong(row -> cell(row, "message", Long.class))
        .filter(missing::contains)
        .toArray();
  }

  /** Returns a name that every file system and locale takes, with the same extension. */
  private static String portable(String name) {
    String plain = name.replaceAll("[^A-Za-z0-9._-]", "_");
    return plain.substring(Math.max(0, plain.length() - MAX_NAME_CHARACTERS));
  }

  /**
   * Reads one part at a time, because a file may be larger than the memory.
   *
   * @return whether the parts are readable and match all checksums that the folder has for them
   */
  private static boolean copy(ReadOnlyDatabase chat, long file, Path path) throws IOException {
    String withoutPreview = " WHERE file = ? AND number >= 0";
    String numbers = "SELECT number FROM chat_file_part" + withoutPreview + " ORDER BY number";
    String bytes = "SELECT bytes FROM chat_file_part WHERE file = ? AND number = ?";
    Map<Object, Long> found = new HashMap<>();
    boolean isReadable = true;
    try (OutputStream out = Files.newOutputStream(path)) {
      for (Map<String, Object> part : chat.rows(numbers, file)) {
        Optional<byte[]> row =
            Salvage.unlessDamaged(
                () ->
                    cell(
                        chat.rows(bytes, file, part.get("number")).getFirst(),
                        "bytes",
                        byte[].class));
        isReadable &= row.isPresent();
        // Zeros keep the later parts in their places.
        byte[] content = row.orElseGet(() -> new byte[SharedFile.PART_BYTES]);
        found.put(part.get("number"), StoredPart.checksumOf(content));
        out.write(content);
      }
    }
    return isReadable
        && (!chat.hasTable("chat_file_checksum")
            || chat
                .rows("SELECT number, checksum FROM chat_file_checksum" + withoutPreview, file)
                .stream()
                .allMatch(
                    row -> Objects.equals(row.get("checksum"), found.get(row.get("number")))));
  }
}
