package dchat.chat.webhook;

import dchat.chat.Moment;
import dchat.chat.account.Account;
import dchat.chat.command.WebhookCommand.PostByHook.Delivery;
import dchat.storage.Statements;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Writes webhooks and what they have posted lately, in the transaction of its connection. */
public record HookTables(Statements sql) {
  /** A sender that got no answer repeats a message within this time. */
  private static final long REPEATED_WITHIN_MILLIS = 5 * 60_000;

  public Map<String, Hook> load() throws SQLException {
    convertSubjects();
    Map<String, Hook.Target> targets = loadTargets();
    Map<String, Alarm> alarms = loadAlarms();
    return sql
        .list(
            "SELECT name, room, token_hash, request, account, made_at, used_at FROM chat_hook",
            row ->
                new Hook(
                    row.getString(1),
                    row.getLong(2),
                    row.getString(3),
                    row.getString(4),
                    row.getLong(5),
                    row.getLong(6),
                    row.getLong(7),
                    Optional.ofNullable(targets.get(Account.key(row.getString(1)))),
                    alarms.getOrDefault(Account.key(row.getString(1)), Alarm.NONE)))
        .stream()
        .collect(Collectors.toMap(Hook::key, Function.identity()));
  }

  /**
   * 0.3.0 stored subjects as they came. Its rows arrive with an upgrade or in a snapshot, which a
   * migration would miss, and have to equal those of a replica that applies the same entries now.
   */
  private void convertSubjects() throws SQLException {
    for (Map.Entry<Long, String> delivery :
        sql.list(
            "SELECT log_index, subject FROM chat_hook_delivery",
            row -> Map.entry(row.getLong(1), row.getString(2)))) {
      String stored = HookSubjects.stored(delivery.getValue());
      if (!stored.equals(delivery.getValue())) {
        sql.update(
            "UPDATE chat_hook_delivery SET subject = ? WHERE log_index = ?",
            stored,
            delivery.getKey());
      }
    }
  }

  private Map<String, Hook.Target> loadTargets() throws SQLException {
    Map<String, Hook.Target> targets = new HashMap<>();
    sql.list(
        "SELECT t.hook, url, word, l.hook FROM chat_hook_target t"
            + " LEFT JOIN chat_hook_limited l ON l.hook = t.hook",
        row ->
            targets.put(
                row.getString(1),
                new Hook.Target(
                    row.getString(2), row.getString(3), row.getString(4) != null, List.of())));
    sql.list(
        "SELECT hook, log_index, account, at FROM chat_hook_call ORDER BY log_index",
        row -> {
          var call = new Hook.Call(row.getLong(2), row.getLong(3), row.getLong(4));
          return targets.computeIfPresent(row.getString(1), (hook, target) -> target.with(call));
        });
    return targets;
  }

  private Map<String, Alarm> loadAlarms() throws SQLException {
    return sql
        .list(
            "SELECT hook, pages, expect_ms, since, heard_at, silent FROM chat_hook_alarm",
            row ->
                Map.entry(
                    row.getString(1),
                    new Alarm(
                        row.getString(2),
                        row.getLong(3),
                        row.getLong(4),
                        row.getLong(5),
                        row.getLong(6) == 1)))
        .stream()
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  void saveAlarm(Hook hook, Alarm alarm) throws SQLException {
    sql.update("DELETE FROM chat_hook_alarm WHERE hook = ?", hook.key());
    if (!alarm.equals(Alarm.NONE)) {
      sql.update(
          "INSERT INTO chat_hook_alarm (hook, pages, expect_ms, since, heard_at, silent) VALUES (?,"
              + " ?, ?, ?, ?, ?)",
          hook.key(),
          alarm.pages(),
          alarm.expectMillis(),
          alarm.sinceMillis(),
          alarm.heardAtMillis(),
          alarm.isSilent() ? 1 : 0);
    }
  }

  /** Starts the intervals of a backup again, because it can't know what was heard since. */
  public void restartAlarms() throws SQLException {
    sql.execute("UPDATE chat_hook_alarm SET since = 0");
  }

  void saveTarget(Hook hook, Hook.Target target) throws SQLException {
    sql.update(
        "INSERT INTO chat_hook_target (hook, url, word) VALUES (?, ?, ?)",
        hook.key(),
        target.url(),
        target.word());
  }

  void allowLimited(Hook hook, boolean allowed) throws SQLException {
    sql.update(
        allowed
            ? "INSERT INTO chat_hook_limited (hook) VALUES (?)"
            : "DELETE FROM chat_hook_limited WHERE hook = ?",
        hook.key());
  }

  void save(Hook hook, Hook.Call call) throws SQLException {
    sql.update(
        "INSERT INTO chat_hook_call (hook, log_index, account, at) VALUES (?, ?, ?, ?)",
        hook.key(),
        call.message(),
        call.account(),
        call.atMillis());
  }

  void delete(Hook hook, Hook.Call call) throws SQLException {
    sql.update(
        "DELETE FROM chat_hook_call WHERE hook = ? AND log_index = ?", hook.key(), call.message());
  }

  /** Writes everything but the target and the alarm. */
  void save(Hook hook) throws SQLException {
    deleteHook(hook);
    sql.update(
        "INSERT INTO chat_hook"
            + " (key, name, room, token_hash, request, account, made_at, used_at)"
            + " VALUES (?, ?, ?, ?, ?, ?, ?, ?)",
        hook.key(),
        hook.name(),
        hook.room(),
        hook.tokenHash(),
        hook.requestId(),
        hook.madeBy(),
        hook.madeAtMillis(),
        hook.usedAtMillis());
  }

  /** Returns the account that got the present token; 0 for an administrator. */
  public long holder(Hook hook) throws SQLException {
    return sql.first(
            "SELECT account FROM chat_hook_holder WHERE hook = ?",
            row -> row.getLong(1),
            hook.key())
        .orElse(hook.madeBy());
  }

  void saveHolder(Hook hook, long account) throws SQLException {
    deleteHolder(hook);
    forgetStop(hook);
    sql.update(
        "INSERT INTO chat_hook_holder (hook, account, to_announce) VALUES (?, ?, 0)",
        hook.key(),
        account);
  }

  void deleteHolder(Hook hook) throws SQLException {
    sql.update("DELETE FROM chat_hook_holder WHERE hook = ?", hook.key());
  }

  /** Why a webhook has stopped. */
  public enum StopCause {
    ACCESS(1, "the access of somebody who set it up has changed"),
    RESTORE(2, "the chat was restored from a backup");

    /** As in {@code chat_hook_holder.to_announce}. */
    final int stored;

    final String words;

    StopCause(int stored, String words) {
      this.stored = stored;
      this.words = words;
    }
  }

  /** Stops the webhooks of a backup. Notifies their rooms, so that missing alerts are noticed. */
  public void stopRestored() throws SQLException {
    for (Hook hook : load().values()) {
      if (!hook.isStopped()) {
        saveStopped(hook.stopped(), StopCause.RESTORE);
      }
    }
  }

  public void saveStopped(Hook hook) throws SQLException {
    saveStopped(hook, StopCause.ACCESS);
  }

  /** Records the account whose loss of access stopped a webhook, for the warning to owners. */
  public void saveStop(Hook hook, long account, Moment now) throws SQLException {
    sql.update(
        "INSERT INTO chat_stopped_hook (hook, account, at) VALUES (?, ?, ?)"
            + " ON CONFLICT (hook) DO UPDATE SET account = excluded.account, at = excluded.at",
        hook.key(),
        account,
        now.atMillis());
  }

  private void forgetStop(Hook hook) throws SQLException {
    sql.update("DELETE FROM chat_stopped_hook WHERE hook = ?", hook.key());
  }

  private void saveStopped(Hook hook, StopCause cause) throws SQLException {
    save(hook);
    sql.update("DELETE FROM chat_hook_call WHERE hook = ?", hook.key());
    deleteHolder(hook);
    sql.update(
        "INSERT INTO chat_hook_holder (hook, account, to_announce) VALUES (?, 0, ?)",
        hook.key(),
        cause.stored);
  }

  /** Returns the key of a stopped webhook that the audit log doesn't name yet. */
  Optional<String> nextToAnnounce(StopCause cause) throws SQLException {
    return sql.first(
        "SELECT hook FROM chat_hook_holder WHERE to_announce = ? ORDER BY hook",
        row -> row.getString(1),
        cause.stored);
  }

  void delete(Hook hook) throws SQLException {
    deleteHook(hook);
    deleteHolder(hook);
    forgetStop(hook);
    allowLimited(hook, false);
    saveAlarm(hook, Alarm.NONE);
    sql.update("DELETE FROM chat_hook_target WHERE hook = ?", hook.key());
    sql.update("DELETE FROM chat_hook_thread WHERE hook = ?", hook.key());
    sql.update("DELETE FROM chat_hook_call WHERE hook = ?", hook.key());
  }

  /** Forgets the key that leads to a deleted message, if there is one. */
  public void forgetThread(long root) throws SQLException {
    sql.update("DELETE FROM chat_hook_thread WHERE root = ?", root);
  }

  private void deleteHook(Hook hook) throws SQLException {
    sql.update("DELETE FROM chat_hook WHERE key = ?", hook.key());
  }

  /**
   * Returns the index of the message that this one repeats. If the state of its subject was
   * reported differently in between, it isn't a repetition. For {@link Delivery#of}, that leaves
   * only the previous message with that subject.
   */
  Optional<Long> repeated(Hook hook, Delivery delivery, long atMillis) throws SQLException {
    return repeated(hook, delivery, "later.subject = d.subject", atMillis);
  }

  /** The same, but a message without a subject may be about any other message's subject. */
  Optional<Long> repeatedInOrder(Hook hook, Delivery delivery, long atMillis) throws SQLException {
    return repeated(
        hook, delivery, "(later.subject IN (d.subject, '') OR d.subject = '')", atMillis);
  }

  private Optional<Long> repeated(Hook hook, Delivery delivery, String isRelated, long atMillis)
      throws SQLException {
    return sql.first(
        "SELECT log_index FROM chat_hook_delivery d"
            + " WHERE hook = ? AND content = ? AND at > ? AND at <= ? AND NOT EXISTS"
            + " (SELECT 1 FROM chat_hook_delivery later WHERE later.log_index > d.log_index"
            + " AND later.hook = d.hook AND "
            + isRelated
            + " AND later.state <> d.state)"
            + " ORDER BY log_index DESC",
        row -> row.getLong(1),
        hook.key(),
        delivery.content(),
        atMillis - REPEATED_WITHIN_MILLIS,
        atMillis);
  }

  long countRecent(Hook hook, Delivery delivery, long atMillis) throws SQLException {
    return sql.first(
            "SELECT count(*) FROM chat_hook_delivery WHERE hook = ? AND content = ? AND at > ? AND"
                + " at <= ?",
            row -> row.getLong(1),
            hook.key(),
            delivery.content(),
            atMillis - REPEATED_WITHIN_MILLIS,
            atMillis)
        .orElseThrow();
  }

  void delivered(Hook hook, Delivery delivery, Moment now) throws SQLException {
    sql.update(
        "DELETE FROM chat_hook_delivery WHERE at <= ?", now.atMillis() - REPEATED_WITHIN_MILLIS);
    sql.update(
        "INSERT INTO chat_hook_delivery (log_index, hook, at, content, subject, state)"
            + " VALUES (?, ?, ?, ?, ?, ?)",
        now.index(),
        hook.key(),
        now.atMillis(),
        delivery.content(),
        HookSubjects.stored(delivery.subject()),
        delivery.state());
  }
}
