package dchat.chat.webhook;

import dchat.chat.command.NamedThread;
import dchat.storage.Statements;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** Stores the threads that senders have named, in the transaction of its connection. */
record HookThreadTables(Statements sql) {
  /** The number of keys of one webhook. Commands in the log depend on it, so it never changes. */
  static final int MAX_KEYS = 1_000;

  /**
   * What a sender has last reported about a thread.
   *
   * @param alerts see {@link NamedThread#alerts}
   */
  record Reported(boolean isFiring, List<String> alerts) {
    static final Reported NOTHING = new Reported(false, List.of());

    Reported after(NamedThread message) {
      return message.state().isPresent() ? new Reported(message.fires(), message.alerts()) : this;
    }

    /** Returns whether all that fires in a message was firing already. */
    boolean covers(NamedThread message) {
      return isFiring && alerts.containsAll(message.alerts());
    }
  }

  Optional<Long> root(Hook hook, String key) throws SQLException {
    return sql.first(
        "SELECT root FROM chat_hook_thread WHERE hook = ? AND key = ?",
        row -> row.getLong(1),
        hook.key(),
        key);
  }

  /** Returns empty unless this webhook has begun the thread under a key. */
  Optional<Reported> reported(Hook hook, long root) throws SQLException {
    return sql.first(
        "SELECT firing, alerts FROM chat_hook_thread WHERE root = ? AND hook = ?",
        row ->
            new Reported(
                row.getLong(1) == 1,
                row.getString(2).isEmpty() ? List.of() : List.of(row.getString(2).split(" "))),
        root,
        hook.key());
  }

  /** Gives a key to a new root. Forgets the least recently used key, but firing alerts last. */
  void add(Hook hook, String key, long root, Reported reported) throws SQLException {
    sql.update("DELETE FROM chat_hook_thread WHERE hook = ? AND key = ?", hook.key(), key);
    sql.update(
        "DELETE FROM chat_hook_thread WHERE root = (SELECT root FROM chat_hook_thread"
            + " WHERE hook = ? ORDER BY firing DESC, used_index DESC LIMIT 1 OFFSET "
            + (MAX_KEYS - 1)
            + ")",
        hook.key());
    sql.update(
        "INSERT INTO chat_hook_thread (root, hook, key, firing, alerts, used_index)"
            + " VALUES (?, ?, ?, ?, ?, ?)",
        root,
        hook.key(),
        key,
        reported.isFiring() ? 1L : 0L,
        String.join(" ", reported.alerts()),
        root);
  }

  void update(long root, Reported reported, long index) throws SQLException {
    sql.update(
        "UPDATE chat_hook_thread SET firing = ?, alerts = ?, used_index = ? WHERE root = ?",
        reported.isFiring() ? 1L : 0L,
        String.join(" ", reported.alerts()),
        index,
        root);
  }
}
