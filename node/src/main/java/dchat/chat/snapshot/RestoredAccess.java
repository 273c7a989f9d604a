package dchat.chat.snapshot;

import static dchat.chat.account.AccountKinds.BOTS;

import dchat.chat.mail.MailTables;
import dchat.chat.paging.PageTables;
import dchat.chat.webhook.HookTables;
import dchat.storage.Statements;
import java.sql.SQLException;
import java.util.List;

/**
 * The ways into a chat that its backup contains. A restore ends them, because the backup can't know
 * which have been revoked since. Only the passwords of people stay, with the secrets of their
 * second factors.
 *
 * @param invitations how many there were
 * @param webhooks the names of those that worked
 * @param bots the names of all bots
 * @param lostFiles descriptions of the files that the restore has skipped and erased
 */
public record RestoredAccess(
    int invitations, List<String> webhooks, List<String> bots, List<String> lostFiles) {

  /** What a restore does with the tokens of webhooks and bots. */
  public enum Tokens {
    END,
    KEEP
  }

  /** Ends access in the transaction of this connection, and returns what there was. */
  static RestoredAccess end(Statements sql, Tokens tokens, List<String> lost) throws SQLException {
    var found =
        new RestoredAccess(
            sql.first("SELECT count(*) FROM chat_invitation", row -> row.getInt(1)).orElseThrow(),
            sql.list(
                "SELECT name FROM chat_hook WHERE token_hash <> '' ORDER BY key",
                row -> row.getString(1)),
            sql.list(
                "SELECT name FROM chat_account WHERE deleted_at IS NULL AND id IN "
                    + BOTS
                    + " ORDER BY name",
                row -> row.getString(1)),
            lost);
    for (String table : List.of("chat_invitation", "chat_reset", "chat_hook_call", "chat_push")) {
      sql.execute("DELETE FROM " + table);
    }
    // A provider that rotates refresh tokens takes an old one for a stolen one. A restored copy
    // would so end the access of people in the original chat.
    sql.execute("UPDATE chat_sso_link SET sealed = ''");
    // Recovery codes may have been used since.
    sql.execute("UPDATE chat_two_factor SET recovery = '', pending = '', pending_index = 0");
    // The new cluster may have other disks at the same paths.
    sql.execute("DELETE FROM chat_backup_folder");
    new PageTables(sql).stopRestored();
    new HookTables(sql).restartAlarms();
    new MailTables(sql).restored();
    endSessions(sql, tokens);
    if (tokens == Tokens.END) {
      new HookTables(sql).stopRestored();
      // The token of a bot is its password, too.
      sql.execute("DELETE FROM chat_password WHERE account IN " + BOTS);
    }
    return found;
  }

  private static void endSessions(Statements sql, Tokens tokens) throws SQLException {
    String except = tokens == Tokens.KEEP ? " WHERE %s NOT IN " + BOTS : "";
    sql.execute("DELETE FROM chat_session" + except.formatted("account"));
    sql.execute(
        "UPDATE chat_account SET session_token = NULL, session_index = NULL,"
            + " session_request = NULL, session_made_at = NULL, session_used_at = NULL,"
            + " session_idle_ms = NULL, session_total_ms = NULL, ended_token = NULL,"
            + " ended_index = NULL, ended_how = NULL"
            + except.formatted("id"));
  }
}
