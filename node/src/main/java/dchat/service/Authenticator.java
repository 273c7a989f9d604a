package dchat.service;

import dchat.chat.ChatView;
import dchat.chat.account.Account;
import dchat.chat.account.Accounts;
import dchat.chat.account.Session;
import dchat.chat.command.AccountCommand;
import dchat.chat.command.SessionRef;
import dchat.chat.event.PublicHistory;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Identifies the user who sends a request, by session token or password. It uses only what this
 * node knows; the state machine checks the session again when it applies a command.
 */
public final class Authenticator {
  /** Limits how often the use of a session is recorded, in case many requests arrive at once. */
  private static final RateLimiter.Rate RECORDED_USES =
      new RateLimiter.Rate(1, Duration.ofSeconds(30));

  /** So that people can see which of their devices and scripts are still in use. */
  private static final Duration LONGEST_UNRECORDED = Duration.ofDays(1);

  private final Accounts accounts;
  private final PublicHistory history;
  private final Consensus consensus;
  private final Supplier<ChatView> chat;
  private final BooleanSupplier guestsMayRead;
  private final Passwords passwords;
  private final SignInLimits limits;
  private final SingleSignOn singleSignOn;
  private final InstantSource clock;
  private final Executor blocking;
  private final RateLimiter recordedUses = new RateLimiter(RECORDED_USES, System::nanoTime);

  /**
   * @param chat the state in memory after the last applied batch; cheap
   * @param clock the chat's time, used to expire sessions
   * @param blocking runs queries
   */
  public Authenticator(
      Supplier<ChatView> chat,
      Accounts accounts,
      PublicHistory history,
      Consensus consensus,
      AccountSettings settings,
      InstantSource clock,
      Executor blocking) {
    this.chat = chat;
    this.accounts = accounts;
    this.history = history;
    this.consensus = consensus;
    this.clock = clock;
    this.blocking = blocking;
    guestsMayRead = () -> Services.policy(chat.get(), settings).guestsMayRead();
    singleSignOn = new SingleSignOn(settings.oidc().isPresent());
    passwords = new Passwords(settings);
    limits = new SignInLimits(settings.limits(), clock);
  }

  public Passwords passwords() {
    return passwords;
  }

  public SignInLimits limits() {
    return limits;
  }

  SingleSignOn singleSignOn() {
    return singleSignOn;
  }

  // --- by token

  /**
   * Returns the signed-in user. Fails with a {@link Refusal} if there is none.
   *
   * @param token as the client sent it
   */
  public CompletionStage<Caller> member(Optional<String> token) {
    return token
        .map(this::withToken)
        .orElseGet(() -> CompletableFuture.failedFuture(signInRequired()));
  }

  /**
   * Returns the signed-in user, or empty for a guest where guests are allowed. Fails with a {@link
   * Refusal} if the token isn't valid, or is missing and needed.
   */
  public CompletionStage<Optional<Caller>> reader(Optional<String> token) {
    return token.isEmpty() && guestsMayRead.getAsBoolean()
        ? CompletableFuture.completedFuture(Optional.empty())
        : member(token).thenApply(Optional::of);
  }

  public boolean guestsMayRead() {
    return guestsMayRead.getAsBoolean();
  }

  /** Returns whether this node knows the session with this token, even if it has ended. */
  public boolean isKnown(String token) {
    return owner(token).isPresent();
  }

  /** Returns the account whose session had this token, even if it has ended. */
  public Optional<Account> owner(String token) {
    return accounts.withToken(Tokens.hash(token));
  }

  /** Returns why the session has ended, or empty if it hasn't. Counts as a use of the session. */
  public Optional<Refusal> ended(SessionRef ref) {
    Optional<Account> account = accounts.withId(ref.account());
    Optional<Session> session = account.flatMap(a -> a.session(ref, clock.millis()));
    session.ifPresent(live -> recordUse(live, ref));
    return session.isPresent()
        ? Optional.empty()
        : Optional.of(over(account, ended -> ended.index() == ref.session()));
  }

  private CompletionStage<Caller> withToken(String token) {
    String hash = Tokens.hash(token);
    return consensus
        .find(() -> caller(hash), Runnable::run)
        .thenApply(
            caller ->
                caller.orElseThrow(
                    () -> over(accounts.withToken(hash), ended -> ended.tokenHash().equals(hash))));
  }

  private Optional<Caller> caller(String tokenHash) {
    Optional<Account> holder = accounts.withToken(tokenHash);
    return holder
        // Accounts are published just before the view, which says whether a new one is limited.
        .filter(account -> account.id() <= chat.get().appliedIndex())
        .flatMap(account -> account.sessionWithToken(tokenHash))
        .filter(session -> session.livesAt(clock.millis()))
        .map(
            session -> {
              var ref = new SessionRef(holder.get().id(), session.index());
              recordUse(session, ref);
              return new Caller(holder.get(), ref);
            });
  }

  private void recordUse(Session session, SessionRef ref) {
    if (isWorthNoting(session, ref)
        && recordedUses.tryTake(Long.toString(ref.session())).isEmpty()) {
      consensus.submitAndForget(new AccountCommand.KeepAlive(ref));
    }
  }

  /**
   * A use after a sign-in on another device is recorded at once, because one device too many ends
   * the session that was unused for longest.
   */
  private boolean isWorthNoting(Session session, SessionRef ref) {
    return session.isWorthNoting(clock.millis())
        || clock.millis() - session.usedAtMillis() > LONGEST_UNRECORDED.toMillis()
        || accounts.withId(ref.account()).stream()
            .flatMap(account -> account.sessions().stream())
            .anyMatch(other -> other.createdAtMillis() > session.usedAtMillis());
  }

  private static Refusal signInRequired() {
    return new Refusal(Refusal.Reason.SIGN_IN_REQUIRED, "Sign in first.");
  }

  private Refusal over(Optional<Account> account, Predicate<Session.Ended> session) {
    Session.End how =
        account.stream()
            .flatMap(a -> a.ended().stream())
            .filter(session)
            .findFirst()
            .map(Session.Ended::how)
            .orElse(Session.End.LOGGED_OUT);
    return switch (how) {
      case SUPERSEDED ->
          new Refusal(Refusal.Reason.SESSION_SUPERSEDED, "Another device took over this session.");
      case BANNED ->
          Bans.refusal(chat.get().moderation(), account.orElseThrow().id(), clock.millis());
      case REFUSED -> new Refusal(Refusal.Reason.SESSION_REVOKED, SingleSignOn.REFUSED);
      case DEACTIVATED ->
          new Refusal(
              Refusal.Reason.SESSION_REVOKED,
              chat.get().moderation().isDeactivated(account.orElseThrow().id())
                  ? Refusal.ACCOUNT_IS_DEACTIVATED
                  : "Your account was deactivated for a while. Sign in again.");
      case PASSWORD_RESET ->
          new Refusal(
              Refusal.Reason.SESSION_REVOKED,
              "Somebody has set a new password for this account with a reset code from a moderator."
                  + " If it wasn't you, tell an owner of the chat: the audit log shows who made the"
                  + " code.");
      case LOGGED_OUT ->
          new Refusal(Refusal.Reason.SESSION_ENDED, "This session has ended. Sign in again.");
    };
  }

  // --- by password

  /**
   * The result of a successful password check.
   *
   * @param account contains the index of the password that matched
   * @param phc the stored hash
   */
  public record Verified(Account account, String phc) {}

  /**
   * Checks the password of a signed-in user. Fails with a {@link Refusal} if it is wrong.
   *
   * @param address the client's, for the limits
   * @return the account, with the index of the password that matched
   */
  public CompletionStage<Account> confirm(String address, Caller caller, String password) {
    return verify(address, caller.name(), password)
        .thenApply(
            verified -> {
              if (verified.account().id() != caller.id()) {
                throw wrong();
              }
              return verified.account();
            });
  }

  /**
   * Checks a name and its password. Attempts are limited, and every failure takes the same time and
   * gives the same {@link Refusal}.
   *
   * @param address the client's, for the limits
   */
  public CompletionStage<Verified> verify(String address, String name, String password) {
    limits.beforePassword(address, name, accounts.named(name));
    // The account or its new password may have been created on another node a moment ago.
    var isWrong = new AtomicBoolean();
    return consensus
        .awaitLatest()
        .thenApplyAsync(latest -> stored(name), blocking)
        .thenCompose(
            stored ->
                passwords
                    .isRight(password, stored.map(Verified::phc))
                    .thenApply(
                        right -> {
                          if (right) {
                            return stored.orElseThrow();
                          }
                          isWrong.set(true);
                          stored.ifPresent(found -> recordFailure(found, address));
                          throw wrong();
                        }))
        .whenComplete(
            (verified, failure) -> {
              limits.afterPassword(address, name, isWrong.get());
            });
  }

  /**
   * Reads the account first. If the password changes meanwhile, its index differs and the command
   * is refused.
   */
  private Optional<Verified> stored(String name) {
    return accounts
        .named(name)
        .flatMap(account -> history.password(account.id()).map(phc -> new Verified(account, phc)));
  }

  private void recordFailure(Verified stored, String address) {
    consensus.submitAndForget(new AccountCommand.SignInFailed(stored.account().id(), address));
  }

  /** Doesn't reveal whether the name exists. */
  private static Refusal wrong() {
    return new Refusal(Refusal.Reason.BAD_CREDENTIALS, "Wrong name or password.");
  }
}
