package dchat.chat.account;

import dchat.chat.RuleSet;
import dchat.chat.command.ChatSyntax;
import dchat.storage.Statements;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Writes the tables of accounts, in the transaction of its connection. */
public record AccountTables(Statements sql) {

  /** Reads all accounts. */
  public List<Account> load() throws SQLException {
    Map<Long, List<Session>> sessions = new HashMap<>();
    sql.list(
        "SELECT account, token, session, request, made_at, used_at, idle_ms, total_ms, device,"
            + " address FROM chat_session WHERE ended_how IS NULL",
        row -> {
          var device = new Session.Device(row.getString(9), row.getString(10));
          return of(row.getLong(1), sessions).add(session(row, 2, Optional.of(device)));
        });
    Map<Long, List<Session.Ended>> ended = new HashMap<>();
    sql.list(
        "SELECT account, token, session, ended_how FROM chat_session WHERE ended_how IS NOT NULL",
        row -> of(row.getLong(1), ended).add(ended(row, 2, true)));
    Map<Long, String> displayNames = new HashMap<>();
    sql.list(
        "SELECT account, name FROM chat_display_name",
        row -> displayNames.put(row.getLong(1), row.getString(2)));
    return sql.list(
        "SELECT id, name, created_at, password_index, failures, last_failure_at,"
            + " session_token, session_index, session_request, session_made_at,"
            + " session_used_at, session_idle_ms, session_total_ms,"
            + " ended_token, ended_index, ended_how"
            + " FROM chat_account WHERE deleted_at IS NULL",
        row -> {
          long id = row.getLong(1);
          // The account's row holds the sessions without a device.
          if (row.getString(7) != null) {
            of(id, sessions).add(session(row, 7, Optional.empty()));
          }
          if (row.getString(14) != null) {
            of(id, ended).add(ended(row, 14, false));
          }
          return new Account(
              id,
              row.getString(2),
              row.getLong(3),
              row.getLong(4),
              row.getInt(5),
              row.getLong(6),
              of(id, sessions),
              of(id, ended),
              Optional.ofNullable(displayNames.get(id)));
        });
  }

  private static <T> List<T> of(long account, Map<Long, List<T>> all) {
    return all.computeIfAbsent(account, none -> new ArrayList<>());
  }

  private static Session session(ResultSet row, int first, Optional<Session.Device> device)
      throws SQLException {
    return new Session(
        row.getString(first),
        row.getLong(first + 1),
        row.getString(first + 2),
        row.getLong(first + 3),
        row.getLong(first + 4),
        row.getLong(first + 5),
        row.getLong(first + 6),
        device);
  }

  private static Session.Ended ended(ResultSet row, int first, boolean knowsDevice)
      throws SQLException {
    Session.End how = Session.End.ofCode(row.getString(first + 2));
    return new Session.Ended(row.getString(first), row.getLong(first + 1), how, knowsDevice);
  }

  void save(Account account) throws SQLException {
    Optional<Session> own =
        account.sessions().stream().filter(s -> s.device().isEmpty()).findFirst();
    Optional<Session.Ended> ended =
        account.ended().stream().filter(e -> !e.knowsDevice()).findFirst();
    sql.update(
        "INSERT INTO chat_account (id, name, created_at, password_index, failures,"
            + " last_failure_at, session_token, session_index, session_request,"
            + " session_made_at, session_used_at, session_idle_ms, session_total_ms,"
            + " ended_token, ended_index, ended_how)"
            + " VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)"
            + " ON CONFLICT (id) DO UPDATE SET name = excluded.name,"
            + " created_at = excluded.created_at, password_index = excluded.password_index,"
            + " failures = excluded.failures, last_failure_at = excluded.last_failure_at,"
            + " session_token = excluded.session_token, session_index = excluded.session_index,"
            + " session_request = excluded.session_request,"
            + " session_made_at = excluded.session_made_at,"
            + " session_used_at = excluded.session_used_at,"
            + " session_idle_ms = excluded.session_idle_ms,"
            + " session_total_ms = excluded.session_total_ms,"
            + " ended_token = excluded.ended_token, ended_index = excluded.ended_index,"
            + " ended_how = excluded.ended_how",
        account.id(),
        account.name(),
        account.createdAtMillis(),
        account.passwordIndex(),
        account.failures(),
        account.lastFailureAtMillis(),
        own.map(Session::tokenHash).orElse(null),
        own.map(Session::index).orElse(null),
        own.map(Session::requestId).orElse(null),
        own.map(Session::createdAtMillis).orElse(null),
        own.map(Session::usedAtMillis).orElse(null),
        own.map(Session::idleMillis).orElse(null),
        own.map(Session::totalMillis).orElse(null),
        ended.map(Session.Ended::tokenHash).orElse(null),
        ended.map(Session.Ended::index).orElse(null),
        ended.map(e -> e.how().code()).orElse(null));
    saveSessions(account);
  }

  private void saveSessions(Account account) throws SQLException {
    sql.update("DELETE FROM chat_session WHERE account = ?", account.id());
    for (Session session : account.sessions()) {
      if (session.device().isPresent()) {
        insert(account.id(), session, null);
      }
    }
    for (Session.Ended ended : account.ended()) {
      if (ended.knowsDevice()) {
        var sessionRow =
            new Session(
                ended.tokenHash(),
                ended.index(),
                "",
                0,
                0,
                0,
                0,
                Optional.of(new Session.Device("", "")));
        insert(account.id(), sessionRow, ended.how().code());
      }
    }
    // A subscription ends with its session, unless that has lapsed.
    sql.update(
        "DELETE FROM chat_push WHERE account = ? AND lapsed_at = 0 AND session NOT IN"
            + " (SELECT session FROM chat_session WHERE account = ? AND ended_how IS NULL"
            + " UNION ALL SELECT session_index FROM chat_account WHERE id = ?"
            + " AND session_index IS NOT NULL)",
        account.id(),
        account.id(),
        account.id());
  }

  private void insert(long account, Session session, String endedHow) throws SQLException {
    Session.Device device = session.device().orElseThrow();
    sql.update(
        "INSERT INTO chat_session (session, account, token, request, made_at, used_at, idle_ms,"
            + " total_ms, device, address, ended_how) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
        session.index(),
        account,
        session.tokenHash(),
        session.requestId(),
        session.createdAtMillis(),
        session.usedAtMillis(),
        session.idleMillis(),
        session.totalMillis(),
        device.name(),
        device.address(),
        endedHow);
  }

  /** Replaces or removes the name that others see. */
  void setDisplayName(long account, Optional<String> name) throws SQLException {
    sql.update("DELETE FROM chat_display_name WHERE account = ?", account);
    if (name.isPresent()) {
      sql.update(
          "INSERT INTO chat_display_name (account, name) VALUES (?, ?)", account, name.get());
    }
  }

  void setPassword(long account, String phc) throws SQLException {
    sql.update(
        "INSERT INTO chat_password (account, phc) VALUES (?, ?)"
            + " ON CONFLICT (account) DO UPDATE SET phc = excluded.phc",
        account,
        phc);
  }

  void setFallback(long account, boolean isFallback) throws SQLException {
    sql.update(
        "UPDATE chat_password SET is_fallback = ? WHERE account = ?",
        isFallback ? 1L : 0L,
        account);
  }

  PasswordUse passwordUse(long account) throws SQLException {
    return sql.first(PasswordUse.SELECT, PasswordUse::of, account).orElseThrow();
  }

  /**
   * Adds what stands for a user of another chat. It counts as deleted in 1970, so that nobody can
   * restore it.
   */
  public void addPlaceholder(long id, String name) throws SQLException {
    delete(bare(id, name, 0), 0);
  }

  /** Returns the placeholder that sends the cluster's messages. The first use gives it this id. */
  public long clusterSender(long index) throws SQLException {
    Optional<Long> known = placeholder(ChatSyntax.CLUSTER_SENDER);
    if (known.isEmpty()) {
      addPlaceholder(index, ChatSyntax.CLUSTER_SENDER);
    }
    return known.orElse(index);
  }

  /** Finds the placeholder with exactly this name. */
  public Optional<Long> placeholder(String name) throws SQLException {
    return sql.first(
        "SELECT id FROM chat_account WHERE deleted_at = 0 AND name = ?",
        row -> row.getLong(1),
        name);
  }

  /** An account with this name would hide the placeholder's conversations. */
  boolean isPlaceholder(String name) throws SQLException {
    return sql.exists(
        "SELECT 1 FROM chat_account WHERE deleted_at = 0 AND lower(name) = ?",
        Statements.lower(name));
  }

  /** Returns whether there is or was any account. */
  boolean isAnyRegistered(RuleSet rules) throws SQLException {
    String real = rules.ignoresPlaceholdersForOwner() ? " WHERE deleted_at IS DISTINCT FROM 0" : "";
    return sql.exists("SELECT 1 FROM chat_account" + real + " LIMIT 1");
  }

  /** Returns when accounts were deleted, by the keys or hashes of their names. */
  public Map<String, Long> loadDeletedNames() throws SQLException {
    Map<String, Long> names = new HashMap<>();
    sql.list(
        "SELECT hash, deleted_at FROM chat_reserved_name",
        row -> names.put(row.getString(1), row.getLong(2)));
    sql.list(
        "SELECT name, deleted_at FROM chat_account WHERE deleted_at > 0",
        row -> names.merge(Account.key(row.getString(1)), row.getLong(2), Math::max));
    return names;
  }

  private static final long RESTORABLE_MILLIS = 30L * 24 * 60 * 60_000;

  /**
   * Returns an account that was deleted in the last 30 days, as it would be after its return,
   * unless its data is erased.
   */
  Optional<Account> restorable(long id, long atMillis) throws SQLException {
    return sql.first(
        "SELECT name, created_at FROM chat_account WHERE id = ? AND deleted_at > ?"
            + " AND id NOT IN (SELECT account FROM chat_erasure) AND name <> ?",
        row -> bare(id, row.getString(1), row.getLong(2)),
        id,
        atMillis - RESTORABLE_MILLIS,
        "account-" + id);
  }

  void restore(Account deleted) throws SQLException {
    sql.update("UPDATE chat_account SET deleted_at = NULL WHERE id = ?", deleted.id());
  }

  /** Deletes everything except the name, which the account's messages still show. */
  void delete(Account account, long atMillis) throws SQLException {
    save(bare(account.id(), account.name(), account.createdAtMillis()));
    setDisplayName(account.id(), Optional.empty());
    sql.update("UPDATE chat_account SET deleted_at = ? WHERE id = ?", atMillis, account.id());
    sql.update("DELETE FROM chat_password WHERE account = ?", account.id());
    new LinkTables(sql).delete(account.id());
  }

  /** Returns what remains of a deleted account. */
  private static Account bare(long id, String name, long createdAtMillis) {
    return Account.registered(id, name, createdAtMillis).withPasswordOf(0);
  }
}
