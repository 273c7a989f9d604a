package dchat.export;

import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;

/**
 * The users of an export. Every author needs one, so guests, webhooks and deleted accounts become
 * deactivated users. Their names get an ending, because somebody else may own the plain name.
 */
final class Users {
  /**
   * @param id distinguishes the accounts that have had a name, in any cluster. Empty for a guest
   * @param account empty unless the account still exists
   * @param realName may be empty
   */
  record User(
      String id,
      String name,
      OptionalLong account,
      String realName,
      boolean isActive,
      boolean isLimited) {}

  /**
   * The fifth column is whether the account is locked out in a way that Mattermost doesn't have.
   */
  private static final String ACCOUNTS =
      """
      SELECT a.id, a.name, coalesce((SELECT d.name FROM chat_display_name d WHERE d.account = a.id), ''),
        a.id IN (SELECT account FROM chat_deactivated),
        a.id IN (SELECT bot FROM chat_stopped_bot
          UNION SELECT account FROM chat_sso_link WHERE refused <> 0
          UNION SELECT account FROM chat_restriction WHERE kind = 'ban' AND subject = 'account'
            AND room IS NULL AND (until_at IS NULL OR until_at > ?)),
        a.id || '-' || a.created_at, a.id IN (SELECT account FROM chat_limited)
      FROM chat_account a WHERE a.deleted_at IS NULL ORDER BY a.id\
      """;

  /** Placeholders and the cluster's own sender have the time 0, and reserved names. */
  private static final String FORMER_ACCOUNTS =
      """
      SELECT id, CASE WHEN a.id IN (SELECT account FROM chat_erasure) THEN 'account-' || a.id
        ELSE coalesce(name, 'account-' || id) END || iif(deleted_at = 0, '', '-deleted'),
        id || '-' || coalesce(created_at, 0)
      FROM (SELECT e.account AS id FROM export_message JOIN chat_event e USING (log_index)
        UNION SELECT account FROM chat_membership m WHERE conversation < 0 AND EXISTS (
          SELECT 1 FROM export_message x WHERE x.conversation = m.conversation))
      LEFT JOIN chat_account a USING (id)
      WHERE id IS NOT NULL AND (a.id IS NULL OR deleted_at IS NOT NULL) ORDER BY id\
      """;

  private static final String GUESTS =
      "SELECT DISTINCT author FROM export_message JOIN chat_event USING (log_index)"
          + " WHERE account IS NULL ORDER BY 1";

  private final Names names = new Names("all", "channel", "matterbot", "system");
  private final List<User> all = new ArrayList<>();
  private final Map<Long, String> accounts = new HashMap<>();
  private final Map<String, String> guests = new HashMap<>();
  private final Report report;

  private Users(Report report) {
    this.report = report;
  }

  static Users of(BackupTables chat, Report report) throws SQLException, IOException {
    var users = new Users(report);
    users.addAccounts(chat);
    chat.each(
        FORMER_ACCOUNTS,
        row ->
            users.accounts.put(row.getLong(1), users.former(row.getString(3), row.getString(2))));
    chat.each(
        GUESTS,
        row -> users.guests.put(row.getString(1), users.former("", row.getString(1) + "-guest")));
    return users;
  }

  private void addAccounts(BackupTables chat) throws SQLException, IOException {
    long now = chat.header().lastEntryAtMillis();
    // First, so that no renamed account gets the name of another one.
    chat.each(
        ACCOUNTS,
        row -> {
          String name = row.getString(2).toLowerCase(Locale.ROOT);
          if (name.equals(valid(name)) && names.take(name)) {
            accounts.put(row.getLong(1), name);
          }
        },
        now);
    chat.each(
        ACCOUNTS,
        row -> {
          long id = row.getLong(1);
          if (!accounts.containsKey(id)) {
            accounts.put(id, names.similarTo(valid(row.getString(2))));
            report.add(Difference.RENAMED_ACCOUNTS, row.getString(2) + " = " + accounts.get(id));
          }
          boolean isDeactivated = row.getBoolean(4);
          boolean isLocked = row.getBoolean(5);
          if (isLocked && !isDeactivated) {
            report.add(Difference.LOCKED_ACCOUNTS, accounts.get(id));
          }
          boolean isActive = !isDeactivated && !isLocked;
          all.add(
              new User(
                  row.getString(6),
                  accounts.get(id),
                  OptionalLong.of(id),
                  row.getString(3),
                  isActive,
                  row.getBoolean(7)));
        },
        now);
  }

  private String former(String id, String wanted) {
    String name = names.similarTo(valid(wanted));
    all.add(new User(id, name, OptionalLong.empty(), "", false, false));
    report.add(Difference.FORMER_AUTHORS, name);
    return name;
  }

  /** Leaves room for a number in 64 characters. */
  private static String valid(String name) {
    String plain = name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9._-]", "-");
    return plain.isEmpty() ? "user" : plain.substring(0, Math.min(plain.length(), 56));
  }

  List<User> all() {
    return all;
  }

  String ofAccount(long account) {
    return accounts.get(account);
  }

  String ofGuest(String guest) {
    return guests.get(guest);
  }
}
