package dchat.chat.file;

import dchat.chat.Moment;
import dchat.chat.command.SharedFile;
import dchat.storage.Statements;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** Writes files, in the transaction of its connection. */
public record FileTables(Statements sql) {
  /** A file without a message, and one whose message is gone. */
  private static final long NONE = 0;

  private static final long ERASED = -1;

  /** Instead of a message, this file belongs to its account, as the picture of that person. */
  private static final long PERSON = -2;

  /** The number of parts that one transaction erases, so that others hardly wait. */
  private static final int PARTS_AT_A_TIME = 32;

  /**
   * A file in the tables.
   *
   * @param index the log index at which it was announced
   */
  public record Stored(long index, long account, SharedFile file, long message) {
    public boolean isFree() {
      return message == NONE;
    }

    PartKey preview() {
      return new PartKey(index, PartKey.PREVIEW);
    }

    boolean isPictureOfPerson() {
      return message == PERSON;
    }
  }

  public Optional<Stored> find(String id) throws SQLException {
    return sql.first(
        "SELECT log_index, account, message, name, type, size, width, height FROM chat_file"
            + " WHERE id = ?",
        row ->
            new Stored(
                row.getLong(1),
                row.getLong(2),
                new SharedFile(
                    id,
                    row.getString(4),
                    row.getString(5),
                    row.getLong(6),
                    row.getLong(7),
                    row.getLong(8)),
                row.getLong(3)),
        id);
  }

  public void add(SharedFile file, long account, Moment now) throws SQLException {
    sql.update(
        "INSERT INTO chat_file (log_index, id, account, at, message, place, name, type, size,"
            + " width, height) VALUES (?, ?, ?, ?, ?, 0, ?, ?, ?, ?, ?)",
        now.index(),
        file.id(),
        account,
        now.atMillis(),
        NONE,
        file.name(),
        file.type(),
        file.size(),
        file.width(),
        file.height());
  }

  /** Counts a new file towards the daily limit of its sender, even after it is erased. */
  public void addUpload(SharedFile file, long account, Moment now) throws SQLException {
    sql.update(
        "INSERT INTO chat_file_upload (log_index, account, at, size) VALUES (?, ?, ?, ?)",
        now.index(),
        account,
        now.atMillis(),
        file.size());
  }

  void setDimensions(long index, SharedFile file) throws SQLException {
    sql.update(
        "UPDATE chat_file SET width = ?, height = ? WHERE log_index = ?",
        file.width(),
        file.height(),
        index);
  }

  public boolean hasPart(PartKey part) throws SQLException {
    return sql.exists(
        "SELECT 1 FROM " + StoredParts.numbersOf("?") + " WHERE number = ?",
        part.file(),
        part.file(),
        part.number());
  }

  public void addPart(PartKey part, byte[] bytes) throws SQLException {
    sql.update(
        "INSERT INTO chat_file_part (file, number, bytes) VALUES (?, ?, ?)",
        part.file(),
        part.number(),
        bytes);
  }

  public void addChecksum(PartKey part, byte[] bytes) throws SQLException {
    sql.update(
        "INSERT INTO chat_file_checksum (file, number, checksum) VALUES (?, ?, ?)",
        part.file(),
        part.number(),
        StoredPart.checksumOf(bytes));
  }

  public boolean isComplete(Stored file) throws SQLException {
    return sql.first(
            "SELECT count(*) FROM " + StoredParts.contentOf("?"),
            row -> row.getLong(1) == file.file().parts(),
            file.index(),
            file.index())
        .orElseThrow();
  }

  /** Gives files to a message, in this order. */
  public void attach(List<Stored> files, long message) throws SQLException {
    for (int place = 0; place < files.size(); place++) {
      sql.update(
          "UPDATE chat_file SET message = ?, place = ? WHERE log_index = ?",
          message,
          place,
          files.get(place).index());
    }
  }

  /** Gives the files of the messages in this range of indexes the time of their message. */
  public void backdate(long first, long last) throws SQLException {
    sql.update(
        """
        UPDATE chat_file SET at = (SELECT e.at FROM chat_event e WHERE e.log_index = message)
        WHERE message BETWEEN ? AND ?
          AND at > (SELECT e.at FROM chat_event e WHERE e.log_index = message)
        """,
        first,
        last);
  }

  /** Makes the files of a message those of this account. */
  public void giveTo(long message, long account) throws SQLException {
    sql.update("UPDATE chat_file SET account = ? WHERE message = ?", account, message);
  }

  /** Replaces the picture of a person. */
  void setPicture(long account, Optional<Stored> file) throws SQLException {
    erasePicture(sql, account);
    if (file.isPresent()) {
      sql.update(
          "UPDATE chat_file SET message = ? WHERE log_index = ?", PERSON, file.get().index());
    }
  }

  public static void erasePicture(Statements sql, long account) throws SQLException {
    erase(sql, "message = -2 AND account = ?", account);
  }

  /**
   * Erases the files of messages. Nobody can read them from now on, and {@link #proceed} erases
   * their parts.
   *
   * @param messages selects the log indexes of the messages
   */
  public static void eraseOf(Statements sql, String messages, Object... values)
      throws SQLException {
    erase(sql, "message IN (" + messages + ")", values);
  }

  /** Erases files that this account has stored but not sent, and the record of its uploads. */
  public static void eraseUnsent(Statements sql, long account) throws SQLException {
    erase(sql, "message = 0 AND account = ?", account);
    sql.update("DELETE FROM chat_file_upload WHERE account = ?", account);
  }

  /**
   * Erases a file that a backup lacks. Returns its name and origin, unless it was erased before.
   */
  public Optional<String> eraseLost(long index) throws SQLException {
    Optional<String> description =
        sql.first(
            """
            SELECT f.name || ' (id ' || f.id || ') from ' || coalesce(a.name, e.author, 'a webhook')
              || CASE WHEN f.message = -2 THEN ', an avatar' WHEN f.message = 0 THEN ', not posted'
                WHEN e.conversation < 0 THEN ' in a direct message'
                ELSE ' in ' || coalesce('#' || c.name, 'a deleted room') END
            FROM chat_file f LEFT JOIN chat_account a ON a.id = f.account
              LEFT JOIN chat_event e ON e.log_index = f.message
              LEFT JOIN chat_conversation c ON c.id = e.conversation
            WHERE f.log_index = ? AND f.message <> -1
            """,
            row -> row.getString(1),
            index);
    erase(sql, "log_index = ?", index);
    return description;
  }

  private static void erase(Statements sql, String condition, Object... values)
      throws SQLException {
    // Valid ids contain no space, so the client may use this one again.
    sql.update(
        "UPDATE chat_file SET message = -1, id = 'erased ' || log_index, name = '', account = 0"
            + " WHERE message <> -1 AND "
            + condition,
        values);
  }

  /**
   * Erases the files of messages that were stored before this time.
   *
   * @param max the number of files after which no further message is taken
   * @return the log indexes of these messages, in order
   */
  public List<Long> eraseBefore(long atMillis, int max) throws SQLException {
    List<Long> messages =
        sql.list(
            "SELECT message FROM chat_file WHERE message > 0 AND at < ? ORDER BY message LIMIT ?",
            row -> row.getLong(1),
            atMillis,
            max);
    if (!messages.isEmpty()) {
      erase(sql, "message BETWEEN 1 AND ? AND at < ?", messages.getLast(), atMillis);
    }
    return messages.stream().distinct().toList();
  }

  /**
   * Erases a part of what belongs to no message.
   *
   * @param before files that were announced later may still get one, and still count towards the
   *     daily limit
   * @return whether there was anything
   */
  public boolean proceed(long before) throws SQLException {
    erase(sql, "message = 0 AND at < ?", before);
    sql.update("DELETE FROM chat_file_upload WHERE at < ?", before);
    List<Long> erased = erasedFiles(1);
    for (long file : erased) {
      deleteParts(file, PARTS_AT_A_TIME);
    }
    return !erased.isEmpty();
  }

  /** Deletes a batch of parts from the erased files, and returns whether more may be left. */
  public boolean deleteBatch() throws SQLException {
    int left = PARTS_AT_A_TIME;
    for (long file : erasedFiles(PARTS_AT_A_TIME)) {
      left -= Math.max(1, deleteParts(file, left));
      if (left == 0) {
        return true;
      }
    }
    return false;
  }

  private List<Long> erasedFiles(int max) throws SQLException {
    return sql.list(
        "SELECT log_index FROM chat_file WHERE message = ? ORDER BY log_index LIMIT ?",
        row -> row.getLong(1),
        ERASED,
        max);
  }

  /** Returns the number of deleted parts. If it is below {@code max}, the file is gone, too. */
  private int deleteParts(long file, int max) throws SQLException {
    List<Long> parts =
        sql.list(
            "SELECT number FROM " + StoredParts.numbersOf("?") + " ORDER BY number LIMIT " + max,
            row -> row.getLong(1),
            file,
            file);
    if (!parts.isEmpty()) {
      // The checksums go first, because a repair that is under way holds a lock on one.
      for (String table : List.of("chat_file_checksum", "chat_file_part")) {
        sql.update(
            "DELETE FROM " + table + " WHERE file = ? AND number <= ?", file, parts.getLast());
      }
    }
    if (parts.size() < max) {
      sql.update("DELETE FROM chat_file WHERE log_index = ?", file);
    }
    return parts.size();
  }
}
