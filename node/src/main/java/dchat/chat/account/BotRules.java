package dchat.chat.account;

import dchat.chat.Actor;
import dchat.chat.CommandBatch;
import dchat.chat.Moment;
import dchat.chat.command.AccountCommand.RenewBot;
import dchat.chat.command.ChatResult;
import dchat.chat.command.ChatResult.Accepted;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.ChatResult.Rejected;
import dchat.chat.command.Role;
import dchat.chat.event.PersonalEvent;
import dchat.chat.moderation.AuditLog;
import dchat.storage.Statements;
import java.sql.SQLException;
import java.util.Optional;

/**
 * The rules for who holds a bot: the person who got its present token. They can read with it, so
 * the bot stops when their access ends. A bot of an administrator has no holder.
 */
public record BotRules(CommandBatch batch, AccountRules accounts) {

  private Statements sql() {
    return batch.tables().sql();
  }

  /** Gives a bot a new token, which the sender holds. */
  public ChatResult renew(Actor actor, RenewBot command, Moment now) throws SQLException {
    Optional<Account> found = batch.account(command.account());
    if (found.isEmpty()) {
      return new Rejected(Reason.UNKNOWN_ACCOUNT);
    }
    Account bot = found.get();
    long sender = actor.account().map(Account::id).orElse(0L);
    boolean isBot =
        batch.ruleSet().tracksPromotedBots()
            ? new AccountKinds(sql()).isBot(bot.id())
            : batch.moderation().role(bot.id()) == Role.BOT;
    // A bot that held itself would outlast its holder's access.
    if (!isBot || actor.is(bot.id()) || batch.moderation().isBanned(bot.id(), now.atMillis())) {
      return new Rejected(Reason.NOT_ALLOWED);
    }
    if (batch.moderation().isDeactivated(bot.id())) {
      return new Rejected(Reason.ACCOUNT_DEACTIVATED);
    }
    if (bot.sessionWithToken(command.tokenHash()).isPresent() && holderOf(bot) == sender) {
      return new Accepted(now.index(), true);
    }
    if (batch.accounts().withToken(command.tokenHash()).isPresent()) {
      return new Rejected(Reason.TOKEN_TAKEN);
    }
    var session =
        new Session(
            command.tokenHash(),
            now.index(),
            "renewal-" + now.index(),
            now.atMillis(),
            now.atMillis(),
            command.validMillis(),
            command.validMillis(),
            Optional.of(new Session.Device("renewed by " + actor.name(), actor.address())));
    accounts.save(signedOut(bot, now).with(session, none -> false));
    batch.tables().accounts().setPassword(bot.id(), command.phc());
    accounts.revokeReset(bot.id());
    handOver(bot, sender);
    batch.audit(actor, AuditLog.Act.on(bot, "bot-renew", ""), now);
    return new Accepted(now.index(), false);
  }

  /** Whoever made the reset code of a bot holds it now. An account of a person has no holder. */
  void passwordWasReset(Account account, long maker) throws SQLException {
    if (batch.moderation().role(account.id()) == Role.BOT) {
      handOver(account, maker);
    } else {
      forgetHolder(account);
    }
  }

  private void handOver(Account bot, long holder) throws SQLException {
    forgetHolder(bot);
    closeOtherWaysIn(bot);
    if (holder != 0 || batch.ruleSet().tracksPromotedBots()) {
      new PreparedAccess(batch).saveMaker(bot, holder);
    }
  }

  private long holderOf(Account bot) throws SQLException {
    return sql()
        .first("SELECT account FROM chat_bot_maker WHERE bot = ?", row -> row.getLong(1), bot.id())
        .orElse(0L);
  }

  private void forgetHolder(Account bot) throws SQLException {
    sql().update("DELETE FROM chat_bot_maker WHERE bot = ?", bot.id());
    sql().update("DELETE FROM chat_stopped_bot WHERE bot = ?", bot.id());
  }

  /** The former holder could set these up with the bot's password. */
  private void closeOtherWaysIn(Account bot) throws SQLException {
    new LinkTables(sql()).delete(bot.id());
  }

  /** Revokes the tokens and passwords of a person's bots, whatever their role is now. */
  void stopAllOf(Account holder, Moment now) throws SQLException {
    if (!batch.ruleSet().followsHolders()) {
      return;
    }
    String running = "SELECT bot FROM chat_bot_maker WHERE account = ? ORDER BY bot";
    for (long id : sql().list(running, row -> row.getLong(1), holder.id())) {
      Optional<Account> bot = batch.account(id);
      if (bot.isPresent() && !isStopped(id)) {
        stop(bot.get(), now);
      }
    }
  }

  boolean isStopped(long bot) throws SQLException {
    return sql().exists("SELECT 1 FROM chat_stopped_bot WHERE bot = ?", bot);
  }

  private void stop(Account bot, Moment now) throws SQLException {
    sql().update("INSERT INTO chat_stopped_bot (bot, at) VALUES (?, ?)", bot.id(), now.atMillis());
    sql().update("UPDATE chat_bot_maker SET to_announce = 1 WHERE bot = ?", bot.id());
    sql().update("DELETE FROM chat_password WHERE account = ?", bot.id());
    closeOtherWaysIn(bot);
    accounts.save(signedOut(bot, now));
    // With a higher role, the bot may have prepared access itself.
    accounts.endPreparedAccess(bot, now);
  }

  private Account signedOut(Account bot, Moment now) throws SQLException {
    batch.tell(new PersonalEvent.SessionsChanged(now.index(), bot.id()));
    return accounts.withoutDevices(bot, Session.End.LOGGED_OUT).withPasswordOf(now.index());
  }
}
