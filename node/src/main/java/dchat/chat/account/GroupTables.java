package dchat.chat.account;

import dchat.storage.Statements;
import java.sql.SQLException;
import java.util.Set;
import java.util.stream.Collectors;

/** Writes groups and their members, in the transaction of its connection. */
public record GroupTables(Statements sql) {

  /** Returns the names of all groups. */
  public Set<String> names() throws SQLException {
    return Set.copyOf(sql.list("SELECT name FROM chat_group", row -> row.getString(1)));
  }

  Set<Long> members(String group) throws SQLException {
    return Set.copyOf(
        sql.list(
            "SELECT account FROM chat_group_member WHERE name = ?", row -> row.getLong(1), group));
  }

  boolean contains(String group, long account) throws SQLException {
    return sql.exists(
        "SELECT 1 FROM chat_group_member WHERE name = ? AND account = ?", group, account);
  }

  void create(String group) throws SQLException {
    sql.update("INSERT INTO chat_group (name) VALUES (?)", group);
  }

  void delete(String group) throws SQLException {
    sql.update("DELETE FROM chat_group_member WHERE name = ?", group);
    sql.update("DELETE FROM chat_group WHERE name = ?", group);
  }

  void add(String group, Set<Long> accounts) throws SQLException {
    if (!accounts.isEmpty()) {
      sql.update(
          "INSERT INTO chat_group_member (name, account) SELECT ?, id FROM chat_account WHERE id IN"
              + " "
              + list(accounts),
          group);
    }
  }

  void remove(String group, Set<Long> accounts) throws SQLException {
    if (!accounts.isEmpty()) {
      sql.update(
          "DELETE FROM chat_group_member WHERE name = ? AND account IN " + list(accounts), group);
    }
  }

  void leaveAll(long account) throws SQLException {
    sql.update("DELETE FROM chat_group_member WHERE account = ?", account);
  }

  /** One statement for all accounts, because no other command is applied meanwhile. */
  private static String list(Set<Long> accounts) {
    return accounts.stream().map(String::valueOf).collect(Collectors.joining(",", "(", ")"));
  }
}
