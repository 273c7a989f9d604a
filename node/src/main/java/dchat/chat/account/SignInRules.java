package dchat.chat.account;

import dchat.chat.Actor;
import dchat.chat.CommandBatch;
import dchat.chat.Moment;
import dchat.chat.command.AccountCommand.AddBot;
import dchat.chat.command.AccountCommand.AllowReset;
import dchat.chat.command.AccountCommand.EndSession;
import dchat.chat.command.AccountCommand.EndSessionOf;
import dchat.chat.command.AccountCommand.LogIn;
import dchat.chat.command.AccountCommand.RegisterFrom;
import dchat.chat.command.AccountCommand.ResetPassword;
import dchat.chat.command.AccountCommand.SetDisplayName;
import dchat.chat.command.AccountCommand.SignIn;
import dchat.chat.command.AccountCommand.SignInFailed;
import dchat.chat.command.ChatResult;
import dchat.chat.command.ChatResult.Accepted;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.ChatResult.Rejected;
import dchat.chat.command.RequestIds;
import dchat.chat.command.Role;
import dchat.chat.conversation.Room;
import dchat.chat.event.PersonalEvent;
import dchat.chat.moderation.AuditLog;
import java.sql.SQLException;
import java.util.Optional;
import java.util.function.Predicate;

/** The rules for registering and signing in, and for lost passwords. */
public class SignInRules {
  private final CommandBatch batch;
  private final CodeTables tables;
  private final AccountTables accountTables;
  private final PreparedAccess preparedAccess;
  private final AccountRules accountRules;

  public SignInRules(CommandBatch batch, AccountRules accountRules) {
    this.batch = batch;
    this.accountRules = accountRules;
    tables = batch.tables().codes();
    accountTables = batch.tables().accounts();
    preparedAccess = new PreparedAccess(batch);
  }

  public ChatResult register(RegisterFrom command, Moment now) throws SQLException {
    boolean isLimited = tables.isLimited(command.invitation());
    // The first account is the owner's.
    if (!batch.policy().allowsPasswords(Role.MEMBER, isLimited)
        && accountTables.isAnyRegistered(batch.ruleSet())) {
      return new Rejected(Reason.PASSWORDS_OFF);
    }
    // Using it up makes it invalid.
    String inviter =
        command.invitation().isPresent() ? inviter(command.invitation().get(), now) : "";
    ChatResult result = accountRules.register(command.account(), command.invitation(), now);
    record(result, now.index(), "register", inviter, command.address(), now);
    if (command.displayName().isPresent()
        && result instanceof Accepted(long index, boolean replayed)
        && !replayed) {
      Account registered = batch.account(index).orElseThrow();
      accountRules.setDisplayName(registered, command.displayName(), index);
    }
    return result;
  }

  /** Returns the reason for the audit log. */
  protected String inviter(String invitation, Moment now) throws SQLException {
    return preparedAccess
        .inviter(invitation, now.atMillis())
        .map(name -> "invited by " + name)
        .orElse("");
  }

  /**
   * Sets or removes a display name. Moderators can remove an offensive one of somebody else, and
   * owners can replace it.
   */
  public ChatResult setDisplayName(Actor actor, SetDisplayName command, Moment now)
      throws SQLException {
    boolean own = actor.account().filter(a -> a.id() == command.account()).isPresent();
    if (!own && !actor.role().includes(command.name().isEmpty() ? Role.MODERATOR : Role.OWNER)) {
      return new Rejected(Reason.NOT_ALLOWED);
    }
    Optional<Account> account = batch.account(command.account());
    if (account.isEmpty()) {
      return new Rejected(Reason.UNKNOWN_ACCOUNT);
    }
    if (account.get().displayName().equals(command.name())) {
      return new Accepted(now.index(), true);
    }
    accountRules.setDisplayName(account.get(), command.name(), now.index());
    if (!own) {
      String action = command.name().isEmpty() ? "remove-display-name" : "set-display-name";
      batch.audit(actor, AuditLog.Act.on(account.get(), action, ""), now);
    }
    return new Accepted(now.index(), false);
  }

  /** Creates an account for a program. The first account owns the chat, so it can't be this one. */
  public ChatResult addBot(Actor actor, AddBot command, Moment now) throws SQLException {
    if (!accountTables.isAnyRegistered(batch.ruleSet())) {
      return new Rejected(Reason.LAST_OWNER);
    }
    Predicate<Session> ofThisRequest = session -> session.requestId().equals(command.id());
    Optional<Account> earlier =
        batch
            .accounts()
            .named(command.name())
            .filter(
                bot ->
                    bot.sessions().stream()
                        .anyMatch(ofThisRequest.and(s -> s.mayBeUnknown(now.atMillis()))));
    if (earlier.isEmpty() && accountRules.isTaken(command.name())) {
      return new Rejected(Reason.NAME_TAKEN);
    }
    if (earlier.isEmpty() && batch.permissions().isReserved(command.name(), now.atMillis())) {
      return new Rejected(Reason.NAME_RESERVED);
    }
    if (batch
        .accounts()
        .withToken(command.tokenHash())
        .filter(holder -> !holder.key().equals(Account.key(command.name())))
        .isPresent()) {
      return new Rejected(Reason.TOKEN_TAKEN);
    }
    Account bot =
        earlier
            .orElseGet(() -> Account.registered(now.index(), command.name(), now.atMillis()))
            .withPasswordOf(now.index())
            .with(
                new Session(
                    command.tokenHash(),
                    now.index(),
                    command.id(),
                    now.atMillis(),
                    now.atMillis(),
                    command.validMillis(),
                    command.validMillis(),
                    Optional.of(new Session.Device("created by " + actor.name(), actor.address()))),
                ofThisRequest);
    accountRules.save(bot);
    batch.markStale(now);
    accountTables.setPassword(bot.id(), command.phc());
    batch.tables().moderation().save(bot.id(), Role.BOT);
    batch.change(batch.moderation().with(bot.id(), Role.BOT));
    batch.tell(new PersonalEvent.SessionsChanged(now.index(), bot.id()));
    if (earlier.isEmpty()) {
      batch.audit(actor, AuditLog.Act.on(bot, "bot-add", ""), now);
      if (actor.account().isPresent() || batch.ruleSet().tracksPromotedBots()) {
        preparedAccess.saveMaker(bot, actor.account().map(Account::id).orElse(0L));
      }
    }
    return new Accepted(now.index(), earlier.isPresent());
  }

  /**
   * Names a bot in the audit log whose token a former owner may still have.
   *
   * @return false if there is no other one
   */
  public boolean announceNextExposedBot(Moment now) throws SQLException {
    Optional<Long> exposed = preparedAccess.takeExposedBot();
    Optional<Account> bot = exposed.flatMap(batch::account);
    var nobody = new Actor(Optional.empty(), Role.OWNER, "");
    if (bot.isPresent() && new BotRules(batch, accountRules).isStopped(bot.get().id())) {
      batch.audit(nobody, AuditLog.Act.on(bot.get(), "bot-stop", ""), now);
    } else if (bot.isPresent()) {
      String advice =
          "its maker may still have the token; set a new password with 'dchat account reset "
              + bot.get().name()
              + "'";
      batch.audit(nobody, AuditLog.Act.on(bot.get(), "bot-exposed", advice), now);
    }
    return exposed.isPresent();
  }

  public ChatResult signIn(SignIn command, Moment now) throws SQLException {
    if (!mayUsePassword(command.logIn().account())) {
      return new Rejected(Reason.PASSWORDS_OFF);
    }
    Optional<Reason> obstacle = toUsePasswordAlone(command.logIn());
    return obstacle.isPresent() ? new Rejected(obstacle.get()) : start(command, "", now);
  }

  boolean mayUsePassword(long account) throws SQLException {
    return accountRules.passwordUse(account).isAllowed(batch.moderation());
  }

  /** Applies the sign-in of version 0.2.0. */
  public ChatResult logIn(LogIn command, Moment now) throws SQLException {
    Optional<Reason> obstacle = toUsePasswordAlone(command);
    return obstacle.isPresent()
        ? new Rejected(obstacle.get())
        : accountRules.logIn(command, Optional.empty(), now);
  }

  /** A former password tells nothing about the second factor. It is refused as a wrong one. */
  private Optional<Reason> toUsePasswordAlone(LogIn in) throws SQLException {
    return batch
            .account(in.account())
            .filter(a -> a.passwordIndex() == in.passwordIndex())
            .isEmpty()
        ? Optional.empty()
        : TwoFactorRules.toUsePasswordAlone(batch, in.account());
  }

  /** Starts the session of somebody who has proven all that the account needs. */
  ChatResult start(SignIn command, String remark, Moment now) throws SQLException {
    var device = new Session.Device(command.device(), command.address());
    ChatResult result = accountRules.logIn(command.logIn(), Optional.of(device), now);
    record(result, command.logIn().account(), "sign-in", remark, command.address(), now);
    return result;
  }

  private void record(
      ChatResult result, long id, String action, String reason, String address, Moment now)
      throws SQLException {
    Optional<Account> account = batch.account(id);
    if (result instanceof Accepted(long index, boolean replayed)
        && !replayed
        && account.isPresent()) {
      var actor = new Actor(account, Role.MEMBER, address);
      batch.audit(actor, AuditLog.Act.on(account.get(), action, reason), now);
    }
  }

  public ChatResult signInFailed(SignInFailed failed, Moment now) throws SQLException {
    Optional<Account> account = batch.account(failed.account());
    if (account.isPresent()) {
      accountRules.passwordFailed(failed.account(), now);
      if (isWorthRecording(batch.account(failed.account()).orElseThrow().failures())) {
        var nobody = new Actor(Optional.empty(), Role.MEMBER, failed.address());
        batch.audit(nobody, AuditLog.Act.on(account.get(), "sign-in-failed", ""), now);
      }
    }
    return new Accepted(now.index(), false);
  }

  /** Endless guessing must not fill the audit log: 1,000 wrong passwords make 16 entries. */
  private static boolean isWorthRecording(int failures) {
    return failures <= 10 || Integer.bitCount(failures) == 1;
  }

  /** Ends one of the account's own sessions. */
  public ChatResult endSession(Actor actor, EndSession command, Moment now) throws SQLException {
    Optional<Account> account = actor.account();
    boolean exists = account.isPresent() && end(account.get(), command.session(), now);
    return new Accepted(now.index(), !exists);
  }

  /** Ends a session of somebody else. */
  public ChatResult endSessionOf(Actor actor, EndSessionOf command, Moment now)
      throws SQLException {
    Optional<Account> account = batch.account(command.account());
    if (account.isEmpty()) {
      return new Rejected(Reason.UNKNOWN_ACCOUNT);
    }
    boolean exists = end(account.get(), command.session(), now);
    if (exists) {
      batch.audit(actor, AuditLog.Act.on(account.get(), "end-session", ""), now);
    }
    return new Accepted(now.index(), !exists);
  }

  /** Ends a session, or the pages that its device still gets. Returns false if there is neither. */
  private boolean end(Account account, long session, Moment now) throws SQLException {
    Predicate<Session> meant = one -> one.index() == session;
    if (account.sessions().stream().noneMatch(meant)) {
      return accountRules.lapsedDevices().remove(account.id(), session);
    }
    saveAndTell(account.without(meant, Session.End.LOGGED_OUT), now);
    return true;
  }

  /** Stops the webhooks with which somebody could post in this room, or in any if it is empty. */
  public void silence(Account account, Optional<Room> room, Moment now) throws SQLException {
    preparedAccess.stopHooksOf(
        account, hook -> room.isEmpty() || room.get().createdIndex() == hook.room(), now);
  }

  /** Signs a banned account out on all devices. */
  public void ban(Account account, Moment now) throws SQLException {
    accountRules.endPreparedAccess(account, now);
    saveAndTell(accountRules.withoutDevices(account, Session.End.BANNED), now);
  }

  private void saveAndTell(Account account, Moment now) throws SQLException {
    accountRules.save(account);
    batch.tell(new PersonalEvent.SessionsChanged(now.index(), account.id()));
  }

  public ChatResult allowReset(Actor actor, AllowReset command, Moment now) throws SQLException {
    Optional<Account> account = batch.account(command.account());
    if (account.isEmpty()) {
      account = restorable(command.account(), now);
      if (account.isPresent() && !actor.role().includes(Role.OWNER)) {
        return new Rejected(Reason.NOT_ALLOWED);
      }
    }
    if (account.isEmpty()) {
      return new Rejected(Reason.UNKNOWN_ACCOUNT);
    }
    // Otherwise a moderator could use the code to take over an account with a higher role.
    Role role = batch.moderation().role(command.account());
    if (actor.account().isPresent()
        && role.includes(Role.MODERATOR)
        && role.includes(actor.role())) {
      return new Rejected(Reason.NOT_ALLOWED);
    }
    // With a bot's account, a moderator would have a way in that the provider can't close.
    if (!accountRules.passwordUse(command.account()).afterReset().isAllowed(batch.moderation())
        || !batch.policy().allowsPasswords(actor.role())) {
      return new Rejected(Reason.PASSWORDS_OFF);
    }
    if (batch.moderation().isDeactivated(command.account())) {
      return new Rejected(Reason.ACCOUNT_DEACTIVATED);
    }
    tables.allowReset(
        command.account(), command.codeHash(), now.atMillis() + command.validMillis());
    batch.audit(actor, AuditLog.Act.on(account.get(), "reset-password", ""), now);
    return new Accepted(now.index(), false);
  }

  /** Returns a deleted account that comes back if its owner sets a new password. */
  protected Optional<Account> restorable(long id, Moment now) throws SQLException {
    return accountTables.restorable(id, now.atMillis());
  }

  /**
   * Sets a new password and ends all sessions, because someone else may know the old password. An
   * owner can allow this for a deleted account, which returns with it.
   */
  public ChatResult resetPassword(ResetPassword command, Moment now) throws SQLException {
    Optional<Account> living = batch.account(command.account());
    Optional<Account> account = living.isEmpty() ? restorable(command.account(), now) : living;
    boolean allowed =
        account.isPresent()
            && tables.isResetAllowed(command.account(), command.codeHash(), now.atMillis());
    return batch.once(
        RequestIds.passwordReset(command.account(), command.id()),
        "",
        allowed
            ? accountRules.toSetPassword(accountRules.passwordUse(command.account()).afterReset())
            : Optional.of(Reason.BAD_CREDENTIALS),
        now.index(),
        () -> {
          if (living.isEmpty()) {
            accountTables.restore(account.orElseThrow());
            batch.authorsChanged(now);
            batch.accounts().setDeletedNames(accountTables.loadDeletedNames());
          }

          Account signedOut = accountRules.withoutDevices(account.orElseThrow(), endByReset());
          accountRules.save(signedOut.withPasswordOf(now.index()).withFailures(0, now.atMillis()));
          accountTables.setPassword(command.account(), command.phc());
          accountTables.setFallback(command.account(), false);
          if (batch.ruleSet().followsHolders()) {
            followMakerOfCode(signedOut);
          }
          tables.forgetReset(command.account());
          batch.tell(new PersonalEvent.SessionsChanged(now.index(), command.account()));
          batch.audit(
              new Actor(account, Role.MEMBER, command.address()),
              AuditLog.Act.on(account.get(), "new-password", "with a reset code"),
              now);
        });
  }

  private void followMakerOfCode(Account account) throws SQLException {
    long maker = preparedAccess.makerOfReset(account.id()).orElseThrow();
    new BotRules(batch, accountRules).passwordWasReset(account, maker);
    // The admin token must get an owner in even if the provider is gone.
    if (maker == 0 && batch.moderation().role(account.id()) == Role.OWNER) {
      new LinkTables(accountTables.sql()).liftRefusal(account.id());
    }
  }

  protected Session.End endByReset() {
    return Session.End.PASSWORD_RESET;
  }
}
