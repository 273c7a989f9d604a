package dchat.chat.webhook;

import dchat.storage.Statements;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** Stores the threads that senders have named, in the transaction of its connection. */
public record HookThreadTables(Statements sql) {
  /** The number of keys of one webhook. Commands in the log depend on it, so it never changes. */
  static final int MAX_KEYS = 1_000;

  /** Added to {@code firing} for a key that a page needs. It then doesn't count. */
  private static final int KEPT = 2;

  Optional<Long> root(Hook hook, String key) throws SQLException {
    return sql.first(
        "SELECT root FROM chat_hook_thread WHERE hook = ? AND key = ?",
        row -> row.getLong(1),
        hook.key(),
        key);
  }

  /** Returns the time of a key's root. */
  Optional<Long> begunAt(Hook hook, String key) throws SQLException {
    return sql.first(
        "SELECT at FROM chat_hook_thread JOIN chat_event ON log_index = root WHERE hook = ? AND key"
            + " = ?",
        row -> row.getLong(1),
        hook.key(),
        key);
  }

  /** Returns empty unless this webhook has begun the thread under a key. */
  Optional<Reported> reported(Hook hook, long root) throws SQLException {
    return sql.first(
        "SELECT firing, alerts FROM chat_hook_thread WHERE root = ? AND hook = ?",
        row -> Reported.of(row.getLong(1) % KEPT == 1, row.getString(2)),
        root,
        hook.key());
  }

  /**
   * Returns the roots whose keys have to make room for a new one: the least recently used, but
   * firing alerts last.
   */
  public List<Long> surplus(Hook hook, int max) throws SQLException {
    return sql.list(
        "SELECT root FROM chat_hook_thread WHERE hook = ? AND firing < %d ORDER BY firing DESC, used_index DESC LIMIT ? OFFSET %d"
            .formatted(KEPT, MAX_KEYS - 1),
        row -> row.getLong(1),
        hook.key(),
        max);
  }

  /** Exempts a key from the limit until it is used again. */
  void keep(long root) throws SQLException {
    sql.update("UPDATE chat_hook_thread SET firing = firing + ? WHERE root = ?", KEPT, root);
  }

  void forget(Hook hook, String key) throws SQLException {
    sql.update("DELETE FROM chat_hook_thread WHERE hook = ? AND key = ?", hook.key(), key);
  }

  /** Gives a key to a new root. */
  void add(Hook hook, String key, long root, Reported reported) throws SQLException {
    sql.update(
        "INSERT INTO chat_hook_thread (root, hook, key, firing, alerts, used_index)"
            + " VALUES (?, ?, ?, ?, ?, ?)",
        root,
        hook.key(),
        key,
        reported.isFiring() ? 1L : 0L,
        reported.stored(),
        root);
  }

  void update(long root, Reported reported, long index) throws SQLException {
    sql.update(
        "UPDATE chat_hook_thread SET firing = ?, alerts = ?, used_index = ? WHERE root = ?",
        reported.isFiring() ? 1L : 0L,
        reported.stored(),
        index,
        root);
  }
}
