package dchat.chat.account;

import dchat.chat.Actor;
import dchat.chat.CommandBatch;
import dchat.chat.Moment;
import dchat.chat.command.AccountCommand.LogIn;
import dchat.chat.command.AccountCommand.SignIn;
import dchat.chat.command.ChatResult;
import dchat.chat.command.ChatResult.Accepted;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.ChatResult.Rejected;
import dchat.chat.command.RequestIds;
import dchat.chat.command.Role;
import dchat.chat.command.TwoFactorCommand.Code;
import dchat.chat.command.TwoFactorCommand.OfferSecret;
import dchat.chat.command.TwoFactorCommand.Purpose;
import dchat.chat.command.TwoFactorCommand.RemoveSecondFactor;
import dchat.chat.command.TwoFactorCommand.Secret;
import dchat.chat.command.TwoFactorCommand.SignInWithCode;
import dchat.chat.command.TwoFactorCommand.UseCode;
import dchat.chat.moderation.AuditLog;
import java.sql.SQLException;
import java.util.Optional;
import java.util.OptionalLong;

/** The rules of two-factor authentication. */
public final class TwoFactorRules {
  private final CommandBatch batch;
  private final SignInRules signIns;
  private final TwoFactorTables tables;

  /** Creates the rules for one batch. */
  public TwoFactorRules(CommandBatch batch, SignInRules signIns) {
    this.batch = batch;
    this.signIns = signIns;
    tables = new TwoFactorTables(batch.tables().sql());
  }

  /** Returns why a password alone can't start a session of this account, if it can't. */
  static Optional<Reason> toUsePasswordAlone(CommandBatch batch, long account) throws SQLException {
    if (new TwoFactorTables(batch.tables().sql()).of(account).isOn()) {
      return Optional.of(Reason.CODE_REQUIRED);
    }
    return Optional.of(Reason.TWO_FACTOR_REQUIRED)
        .filter(required -> batch.moderation().needsSecondFactor(account));
  }

  /** Stores a secret that waits for its first code. A present secret works until then. */
  public ChatResult offer(OfferSecret command, Moment now) throws SQLException {
    Optional<Account> account = withPassword(command.account(), command.passwordIndex());
    if (account.isEmpty()) {
      return new Rejected(Reason.BAD_CREDENTIALS);
    }
    if (batch.moderation().role(command.account()) == Role.BOT) {
      return new Rejected(Reason.NOT_ALLOWED);
    }
    var attempt =
        new Attempt(account.get(), command.id(), "OFFER", command.code(), command.address(), now);
    Optional<ChatResult> earlier = attempt.repeated();
    if (earlier.isPresent()) {
      return earlier.get();
    }
    var offer = new SecondFactor.Offer(command.secret(), now.index());
    Effect store = factor -> attempt.accept(factor.with(offer));
    return attempt.factor.isOn() ? attempt.check(store) : store.on(attempt.factor);
  }

  /** Does what a signed-in person has entered a code for. */
  public ChatResult use(Actor actor, UseCode command, Moment now) throws SQLException {
    if (actor.account().isEmpty()) {
      return new Rejected(Reason.SIGN_IN_REQUIRED);
    }
    Account account = actor.account().get();
    Purpose purpose = command.purpose();
    // A repetition needs no new code, so it must not serve another session.
    String kind = purpose.name() + " " + command.sender().orElseThrow().session();
    var attempt =
        new Attempt(account, command.id(), kind, Optional.of(command.code()), actor.address(), now);
    Optional<ChatResult> earlier = attempt.repeated();
    if (earlier.isPresent()) {
      return earlier.get();
    }
    return switch (purpose) {
      case TURN_ON -> attempt.confirm(factor -> attempt.accept(factor, actor, "two-factor-on"));
      case TURN_OFF ->
          batch.moderation().needsSecondFactor(account.id())
              ? new Rejected(Reason.TWO_FACTOR_REQUIRED)
              : attempt.check(factor -> attempt.accept(SecondFactor.NONE, actor, "two-factor-off"));
      case NEW_RECOVERY_CODES ->
          attempt.check(
              factor ->
                  attempt.accept(factor.withRecoveryCodesOf(now.index()), actor, "recovery-codes"));
      case LINK -> attempt.check(attempt::accept);
    };
  }

  /** Starts a session. The code is used up only if that succeeds. */
  public ChatResult signIn(SignInWithCode command, Moment now) throws SQLException {
    SignIn signIn = command.signIn();
    LogIn in = signIn.logIn();
    Optional<Account> account = withPassword(in.account(), in.passwordIndex());
    if (account.isEmpty()
        || !signIns.mayUsePassword(in.account())
        || toUsePasswordAlone(batch, in.account()).isEmpty()) {
      return signIns.signIn(signIn, now);
    }
    var attempt =
        new Attempt(
            account.get(), in.id(), "SIGN_IN", Optional.of(command.code()), signIn.address(), now);
    Optional<ChatResult> earlier = attempt.repeated();
    if (earlier.isPresent()) {
      return earlier.get() instanceof Accepted ? again(signIn, account.get(), now) : earlier.get();
    }
    if (attempt.factor.isOn()) {
      String remark = OneTimeCodes.isOfApp(command.code().value()) ? "" : "with a recovery code";
      return attempt.check(starting(signIn, remark, attempt));
    }
    return attempt.factor.offeredTo(account.get()).isPresent()
        ? attempt.confirm(starting(signIn, "and set up two-factor authentication", attempt))
        : new Rejected(Reason.TWO_FACTOR_REQUIRED);
  }

  /**
   * Replaces the session of a repeated sign-in, because the client may lack its token. The rules of
   * sessions refuse a copy that comes too late. The expiry stays, or one code would last for ever.
   */
  private ChatResult again(SignIn signIn, Account account, Moment now) throws SQLException {
    LogIn in = signIn.logIn();
    Optional<Session> first =
        account.sessions().stream().filter(s -> s.requestId().equals(in.id())).findAny();
    if (first.isEmpty()) {
      return new Rejected(Reason.ID_REUSED);
    }
    var logIn =
        new LogIn(
            in.id(),
            in.account(),
            in.passwordIndex(),
            in.tokenHash(),
            in.takeover(),
            in.idleMillis(),
            first.get().expiresAtMillis() - now.atMillis(),
            in.newPhc());
    return signIns.start(new SignIn(logIn, signIn.device(), signIn.address()), "", now);
  }

  private Effect starting(SignIn signIn, String remark, Attempt attempt) {
    return factor -> {
      ChatResult result = signIns.start(signIn, remark, attempt.now);
      return result instanceof Accepted ? attempt.accept(factor) : result;
    };
  }

  /** Owners can't remove their own, because a stolen session would then need no code for it. */
  public ChatResult remove(Actor actor, RemoveSecondFactor command, Moment now)
      throws SQLException {
    Optional<Account> account = batch.account(command.account());
    if (account.isEmpty()) {
      return new Rejected(Reason.UNKNOWN_ACCOUNT);
    }
    if (actor.is(command.account())) {
      return new Rejected(Reason.NOT_ALLOWED);
    }
    boolean wasOn = tables.of(command.account()).isOn();
    tables.save(command.account(), SecondFactor.NONE);
    if (wasOn) {
      batch.audit(actor, AuditLog.Act.on(account.get(), "two-factor-remove", ""), now);
    }
    return new Accepted(now.index(), !wasOn);
  }

  private Optional<Account> withPassword(long account, long passwordIndex) {
    return batch.account(account).filter(found -> found.passwordIndex() == passwordIndex);
  }

  /** What a right code allows. */
  private interface Effect {
    /** Gets the factor as it is once the code is used up. */
    ChatResult on(SecondFactor factor) throws SQLException;
  }

  /** One request with a code. */
  private final class Attempt {
    private final Account account;
    private final String id;
    private final String content;
    private final Optional<Code> code;
    private final String address;
    private final Moment now;
    private final SecondFactor factor;

    Attempt(
        Account account, String id, String kind, Optional<Code> code, String address, Moment now)
        throws SQLException {
      this.account = account;
      this.id = RequestIds.withCode(account.id(), id);
      this.code = code;
      this.address = address;
      this.now = now;
      content = kind + " " + code.map(Code::value).orElse("");
      factor = tables.of(account.id());
    }

    Optional<ChatResult> repeated() throws SQLException {
      return batch.repeated(id, content);
    }

    /**
     * Checks a code for the present secret. Recovery codes can't be guessed, so they work during a
     * wait: otherwise somebody who has the password could lock its owner out.
     */
    ChatResult check(Effect effect) throws SQLException {
      if (!factor.isOn()) {
        return new Rejected(Reason.TWO_FACTOR_OFF);
      }
      if (code.isEmpty()) {
        return new Rejected(Reason.CODE_REQUIRED);
      }
      if (factor.recovery().contains(code.get().value())) {
        return effect.on(factor.afterRecoveryCode(code.get().value()));
      }
      OptionalLong step = OneTimeCodes.stepOf(factor.secret().orElseThrow(), code.get());
      if (mustWait() || step.isEmpty()) {
        return refuse();
      }
      return step.getAsLong() > factor.usedStep()
          ? effect.on(factor.afterCodeOf(step.getAsLong()))
          : new Rejected(Reason.CODE_USED);
    }

    /** Checks the first code for an offered secret. */
    ChatResult confirm(Effect effect) throws SQLException {
      Optional<Secret> offered = factor.offeredTo(account);
      if (offered.isEmpty()) {
        return new Rejected(Reason.NO_SECRET_OFFERED);
      }
      OptionalLong step = OneTimeCodes.stepOf(offered.get(), code.orElseThrow());
      if (mustWait() || step.isEmpty()) {
        return refuse();
      }
      return effect.on(
          SecondFactor.confirmed(offered.get(), step.getAsLong()).withRecoveryCodesOf(now.index()));
    }

    private boolean mustWait() {
      return factor.waitAt(now.atMillis()).isPositive();
    }

    /** During a wait, right and wrong codes get the same answer, and neither counts. */
    private ChatResult refuse() throws SQLException {
      if (mustWait()) {
        return new Rejected(Reason.TOO_MANY_CODES);
      }
      tables.save(account.id(), factor.afterWrongCode(now.atMillis()));
      if (factor.isOn()) {
        var nobody = new Actor(Optional.empty(), Role.MEMBER, address);
        batch.audit(nobody, AuditLog.Act.on(account, "wrong-code", ""), now);
      }
      return new Rejected(Reason.WRONG_CODE);
    }

    ChatResult accept(SecondFactor next) throws SQLException {
      return batch.once(
          id, content, Optional.empty(), now.index(), () -> tables.save(account.id(), next));
    }

    ChatResult accept(SecondFactor next, Actor actor, String action) throws SQLException {
      batch.audit(actor, AuditLog.Act.on(account, action, ""), now);
      return accept(next);
    }
  }
}
