package dchat.chat.account;

import dchat.chat.command.Role;
import dchat.storage.Statements;
import java.sql.SQLException;
import java.util.Set;

/** Tells bots from people, in the transaction of its connection. */
public record AccountKinds(Statements sql) {
  /** A subquery for the ids of all bots, including those that were given another role. */
  public static final String BOTS =
      "(SELECT account FROM chat_role WHERE role = '%s' UNION SELECT bot FROM chat_bot_maker)"
          .formatted(Role.BOT.code());

  public boolean isBot(long account) throws SQLException {
    return sql.exists("SELECT 1 FROM chat_account WHERE id = ? AND id IN " + BOTS, account);
  }

  /** Returns whether the account is a person's, and the sign-on provider hasn't refused them. */
  public boolean isAcceptedPerson(long account) throws SQLException {
    return !isBot(account) && new LinkTables(sql).of(account).filter(Link::refused).isEmpty();
  }

  /** Returns the bots that have no token until somebody renews them. */
  public Set<Long> stoppedBots() throws SQLException {
    return Set.copyOf(sql.list("SELECT bot FROM chat_stopped_bot", row -> row.getLong(1)));
  }
}
