package dchat.chat.moderation;

import dchat.chat.account.Account;
import dchat.chat.account.DeactivationTables;
import dchat.chat.account.GroupTables;
import dchat.chat.command.Policy;
import dchat.chat.command.Restriction;
import dchat.chat.command.Role;
import dchat.chat.conversation.Room;
import dchat.chat.webhook.HookTables;
import dchat.storage.Statements;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** Writes policy, roles and restrictions, in the transaction of its connection. */
public record ModerationTables(Statements sql) {

  /** Reads the part that is kept in memory. */
  public Moderation load() throws SQLException {
    Map<String, String> policy = new HashMap<>();
    sql.list(
        "SELECT name, value FROM chat_policy",
        row -> policy.put(row.getString(1), row.getString(2)));
    Map<Long, Role> roles = new HashMap<>();
    sql.list(
        "SELECT account, role FROM chat_role",
        row -> roles.put(row.getLong(1), Role.ofCode(row.getString(2)).orElse(Role.MEMBER)));
    Map<String, Restriction> restrictions = new HashMap<>();
    sql.list(
            "SELECT id, kind, subject, account, value, room, reason, until_at"
                + " FROM chat_restriction",
            ModerationTables::restriction)
        .forEach(restriction -> restrictions.put(restriction.id(), restriction));
    return new Moderation(
        policy.isEmpty() ? Optional.empty() : Optional.of(Policy.DEFAULT.with(policy)),
        roles,
        restrictions,
        new HookTables(sql).load(),
        new GroupTables(sql).names(),
        new DeactivationTables(sql).accounts(),
        limited());
  }

  public LimitedAccounts limited() throws SQLException {
    Map<Long, Long> changes = new HashMap<>();
    sql.list(
        "SELECT account, log_index FROM chat_limit_change",
        row -> changes.put(row.getLong(1), row.getLong(2)));
    List<Long> ids = sql.list("SELECT account FROM chat_limited", row -> row.getLong(1));
    return new LimitedAccounts(Set.copyOf(ids), Map.copyOf(changes));
  }

  public void setLimited(long account, boolean limited) throws SQLException {
    sql.update("DELETE FROM chat_limited WHERE account = ?", account);
    if (limited) {
      sql.update("INSERT INTO chat_limited (account) VALUES (?)", account);
    }
  }

  public void limitChanged(long account, long index) throws SQLException {
    sql.update(
        """
        INSERT INTO chat_limit_change (account, log_index) VALUES (?, ?)
        ON CONFLICT (account) DO UPDATE SET log_index = excluded.log_index
        """,
        account,
        index);
  }

  private static Restriction restriction(ResultSet row) throws SQLException {
    long until = row.getLong(8);
    OptionalLong end = row.wasNull() ? OptionalLong.empty() : OptionalLong.of(until);
    return new Restriction(
        row.getString(1),
        Restriction.Kind.ofCode(row.getString(2)),
        new Restriction.Subject(
            Restriction.Subject.Type.ofCode(row.getString(3)), row.getLong(4), row.getString(5)),
        Optional.ofNullable(row.getString(6)),
        row.getString(7),
        end);
  }

  void save(Policy policy) throws SQLException {
    sql.update("DELETE FROM chat_policy");
    for (var setting : policy.stored().entrySet()) {
      sql.update(
          "INSERT INTO chat_policy (name, value) VALUES (?, ?)",
          setting.getKey(),
          setting.getValue());
    }
  }

  public void save(long account, Role role) throws SQLException {
    sql.update("DELETE FROM chat_role WHERE account = ?", account);
    if (role != Role.MEMBER) {
      sql.update("INSERT INTO chat_role (account, role) VALUES (?, ?)", account, role.code());
    }
  }

  void save(Restriction restriction) throws SQLException {
    delete(restriction);
    sql.update(
        "INSERT INTO chat_restriction"
            + " (id, kind, subject, account, value, room, reason, until_at)"
            + " VALUES (?, ?, ?, ?, ?, ?, ?, ?)",
        restriction.id(),
        restriction.kind().code(),
        restriction.subject().type().code(),
        restriction.subject().account(),
        restriction.subject().value(),
        restriction.room().orElse(null),
        restriction.reason(),
        restriction.untilMillis().isPresent() ? restriction.untilMillis().getAsLong() : null);
  }

  public void moveRestrictions(String fromRoom, String toRoom) throws SQLException {
    sql.update("UPDATE chat_restriction SET room = ? WHERE room = ?", toRoom, fromRoom);
  }

  /**
   * The same with new ids. Clients derive ids from the room's name, so the next room with that name
   * needs them.
   */
  public void setRestrictionsAside(String fromRoom, String toRoom) throws SQLException {
    List<Restriction> all =
        load().restrictions().values().stream()
            .filter(old -> old.room().equals(Optional.of(fromRoom)))
            .sorted(Comparator.comparing(Restriction::id))
            .toList();
    sql.update("DELETE FROM chat_restriction WHERE room = ?", fromRoom);
    for (int i = 0; i < all.size(); i++) {
      Restriction old = all.get(i);
      save(
          new Restriction(
              toRoom + "-" + i,
              old.kind(),
              old.subject(),
              Optional.of(toRoom),
              old.reason(),
              old.untilMillis()));
    }
  }

  /** Records when a restriction began. */
  void began(String restriction, long atMillis) throws SQLException {
    sql.update(
        "INSERT INTO chat_restriction_start (id, at) VALUES (?, ?)"
            + " ON CONFLICT (id) DO UPDATE SET at = excluded.at",
        restriction,
        atMillis);
  }

  /** Returns whether the last change of this member's access to a private room was a ban. */
  boolean wasRemovedByBan(Room room, Account member) throws SQLException {
    return sql.exists(
        "SELECT 1 FROM chat_audit WHERE action = 'ban' AND log_index ="
            + " (SELECT max(log_index) FROM chat_room_notice WHERE room = ? AND account = ?)",
        room.createdIndex(),
        member.id());
  }

  /** Only a limited account can lose a public room. That gives it no claim to the private one. */
  boolean hasLostItWhilePublic(Room room, Account account) throws SQLException {
    return sql.exists(
        """
        SELECT 1 FROM chat_conversation c, chat_account a
        WHERE c.id = ? AND a.id = ?
          AND a.id IN (SELECT account FROM chat_limited UNION SELECT account FROM chat_limit_change)
          AND c.private_from > (SELECT max(log_index) FROM chat_room_notice n
            WHERE n.room = c.id AND n.account = a.id)
        """,
        room.createdIndex(),
        account.id());
  }

  /** Deletes restrictions that had ended at this time. */
  public void forgetWhatHasEnded(long millis) throws SQLException {
    sql.update("DELETE FROM chat_restriction WHERE until_at <= ?", millis);
    sql.update(
        "DELETE FROM chat_restriction_start WHERE id NOT IN (SELECT id FROM chat_restriction)");
  }

  public void delete(Restriction restriction) throws SQLException {
    sql.update("DELETE FROM chat_restriction WHERE id = ?", restriction.id());
  }
}
