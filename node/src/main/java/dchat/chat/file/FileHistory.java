package dchat.chat.file;

import dchat.chat.ReadOnlyJdbi;
import dchat.chat.command.SharedFile;
import dchat.chat.conversation.Visibility;
import dchat.chat.conversation.VisiblePeople;
import dchat.chat.event.PublicHistory;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Finds files, without their bytes. All methods block on the disk and may be called from any
 * thread.
 */
public final class FileHistory {
  private static final String IS_VISIBLE =
      """
      (message = 0 AND account = :me OR message = -2 AND %s
        OR message > 0 AND EXISTS (SELECT 1 FROM chat_event
          WHERE chat_event.log_index = f.message AND type = 'chat' AND text IS NOT NULL AND %s))
      """
          .formatted(VisiblePeople.condition("f.account"), Visibility.READABLE);

  private final ReadOnlyJdbi reading;

  public FileHistory(PublicHistory history) {
    reading = history.reading();
  }

  /**
   * A file that may still lack parts.
   *
   * @param index the log index at which it was announced, which identifies it forever
   * @param parts how many are there
   */
  public record Found(long index, SharedFile file, long parts) {
    public boolean isComplete() {
      return parts == file.parts();
    }

    public PartKey part(long number) {
      return new PartKey(index, number);
    }
  }

  /**
   * Finds a file if the reader can see its message. Before there is one, only the sender finds it.
   *
   * @param reader the reader's account; empty for a guest
   */
  public Optional<Found> find(String id, OptionalLong reader) {
    return find(id, IS_VISIBLE, reader.orElse(0));
  }

  /** Finds a file that this account has stored, but not sent. */
  public Optional<Found> findUnsent(String id, long account) {
    return find(id, "message = 0 AND account = :me", account);
  }

  /** Finds the file of any message, for an administrator. */
  public Optional<Found> find(String id) {
    return find(id, "message > :me", 0);
  }

  /**
   * @param condition with the reader's account as {@code :me}
   */
  private Optional<Found> find(String id, String condition, long me) {
    return reading.withHandle(
        handle ->
            handle
                .createQuery(
                    "SELECT log_index, name, type, size, width, height,"
                        + " (SELECT count(*) FROM "
                        + StoredParts.contentOf("f.log_index")
                        + ") FROM chat_file f WHERE id = :id AND "
                        + condition)
                .bind("id", id)
                .bind("me", me)
                .map(
                    (row, context) ->
                        new Found(
                            row.getLong(1),
                            new SharedFile(
                                id,
                                row.getString(2),
                                row.getString(3),
                                row.getLong(4),
                                row.getLong(5),
                                row.getLong(6)),
                            row.getLong(7)))
                .findOne());
  }

  /**
   * Returns how many bytes an account has sent since then, including files that are erased.
   *
   * @param except the id of a file that doesn't count, because it may be sent again
   */
  public long sent(long account, long sinceMillis, String except) {
    return reading.withHandle(
        handle ->
            handle
                .createQuery(
                    """
                    SELECT coalesce(sum(size), 0) FROM chat_file_upload
                    WHERE account = :account AND at > :since
                      AND log_index NOT IN (SELECT log_index FROM chat_file WHERE id = :except)
                    """)
                .bind("account", account)
                .bind("since", sinceMillis)
                .bind("except", except)
                .mapTo(Long.class)
                .one());
  }

  /**
   * Returns the size of all files that aren't erased. Unfinished ones count in full.
   *
   * @param except as in {@link #sent}; empty to count all
   */
  public long total(String except) {
    return reading.withHandle(
        handle ->
            handle
                .createQuery(
                    "SELECT coalesce(sum(size), 0) FROM chat_file"
                        + " WHERE message <> -1 AND id <> :except")
                .bind("except", except)
                .mapTo(Long.class)
                .one());
  }

  /**
   * The picture of a person.
   *
   * @param file the id of the file
   */
  public record Portrait(String user, String file) {}

  /** Returns the pictures of all people who have one. */
  public List<Portrait> portraits() {
    return reading.withHandle(
        handle ->
            handle
                .createQuery(
                    "SELECT a.name, f.id FROM chat_file f JOIN chat_account a ON a.id = f.account"
                        + " WHERE f.message = -2 AND a.deleted_at IS NULL ORDER BY a.name")
                .map((row, context) -> new Portrait(row.getString(1), row.getString(2)))
                .list());
  }

  /** Returns how many bytes are there without a gap from the beginning. */
  public long received(Found file) {
    List<Long> numbers =
        reading.withHandle(
            handle ->
                handle
                    .createQuery(
                        "SELECT number FROM " + StoredParts.contentOf(":file") + " ORDER BY number")
                    .bind("file", file.index())
                    .mapTo(Long.class)
                    .list());
    long parts = 0;
    while (parts < numbers.size() && numbers.get((int) parts) == parts) {
      parts++;
    }
    return Math.min(parts * SharedFile.PART_BYTES, file.file().size());
  }
}
