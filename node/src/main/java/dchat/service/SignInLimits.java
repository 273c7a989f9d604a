package dchat.service;

import dchat.chat.account.Account;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;

/**
 * Slows down attempts to guess passwords or names. Each node counts attempts per name and address.
 * Wrong passwords for an account are also counted in the replicated state, so that an attacker
 * gains nothing by using other nodes or addresses.
 */
public final class SignInLimits {
  private static final RateLimiter.Rate WRONG_CODES =
      new RateLimiter.Rate(10, Duration.ofSeconds(30));

  private final RateLimiter wrongCodes = new RateLimiter(WRONG_CODES, System::nanoTime);
  private final AccountSettings.Limits limits;
  private final RateLimiter byName;
  private final AddressLimit byAddress;
  private final AddressLimit registrations;
  private final RateLimiter lookups;
  private final InstantSource clock;
  private final ProxyWarnings proxies;
  private final LockoutLog lockouts = new LockoutLog();

  SignInLimits(AccountSettings.Limits limits, InstantSource clock) {
    this.limits = limits;
    this.clock = clock;
    proxies = new ProxyWarnings(clock);
    byName = new RateLimiter(limits.loginsPerName(), System::nanoTime);
    byAddress =
        new AddressLimit(
            new RateLimiter(limits.loginsPerAddress(), System::nanoTime),
            address -> {
              lockouts.note(address, "wrong passwords");
              proxies.noteLockout(address);
            });
    registrations =
        new AddressLimit(
            new RateLimiter(limits.registrations(), System::nanoTime),
            address -> lockouts.note(address, "registrations or wrong codes"));
    lookups = new RateLimiter(limits.lookups(), System::nanoTime);
  }

  ProxyWarnings proxies() {
    return proxies;
  }

  /**
   * Counts an attempt to sign in, as if the password were wrong.
   *
   * @throws Refusal if there were too many
   */
  void beforePassword(String address, String name, Optional<Account> account) {
    account
        .filter(known -> !hasSignedInFrom(address, known))
        .flatMap(this::replicatedWait)
        .ifPresent(SignInLimits::refuse);
    byAddress.begin(address);
    byName
        .tryTake(key(name, address))
        .ifPresent(
            wait -> {
              byAddress.end(address, false);
              lockouts.note(address, "wrong passwords for one name");
              refuse(wait);
            });
  }

  /**
   * Returns whether one of the account's devices is at this address. Otherwise a stranger who keeps
   * guessing could lock the owner out.
   */
  private static boolean hasSignedInFrom(String address, Account account) {
    return account.sessions().stream()
        .flatMap(session -> session.device().stream())
        .anyMatch(device -> device.address().equals(address));
  }

  /** Ends what {@link #beforePassword} has begun. Only wrong passwords count. */
  void afterPassword(String address, String name, boolean wasWrong) {
    byAddress.end(address, wasWrong);
    if (!wasWrong) {
      byName.giveBack(key(name, address));
    }
  }

  /**
   * @throws Refusal if there were too many
   */
  public void beforeRegistration(String address) {
    registrations.count(address);
  }

  /**
   * Counts a registration with an invitation, as if the code were wrong. Checking the code first
   * would answer any number of guesses.
   *
   * @throws Refusal if there were too many
   */
  public void beforeInvited(String address) {
    registrations.begin(address);
  }

  /** Ends what {@link #beforeInvited} has begun. */
  public void afterInvited(String address, boolean counts) {
    registrations.end(address, counts);
  }

  /**
   * @throws Refusal if there were too many
   */
  public void beforeLookup(String address) {
    lookups.tryTake(address).ifPresent(SignInLimits::refuse);
  }

  /**
   * Counts a device's code that an account has entered, as if it were wrong.
   *
   * @throws Refusal if there were too many
   */
  public void beforeCode(long account) {
    wrongCodes.tryTake(Long.toString(account)).ifPresent(SignInLimits::refuse);
  }

  /** Reverts what {@link #beforeCode} has counted. */
  public void giveBackCode(long account) {
    wrongCodes.giveBack(Long.toString(account));
  }

  /** The wait doubles with each wrong password beyond the free ones. */
  private Optional<Duration> replicatedWait(Account account) {
    int beyond = account.failures() - limits.freeFailures();
    if (beyond < 0) {
      return Optional.empty();
    }
    long waitMillis = Math.min(limits.longestWait().toMillis(), 1_000L << Math.min(beyond, 20));
    long leftMillis = account.lastFailureAtMillis() + waitMillis - clock.millis();
    // A leader whose clock is ahead must not lock anyone out for longer than the longest wait.
    return leftMillis > 0
        ? Optional.of(Duration.ofMillis(Math.min(leftMillis, waitMillis)))
        : Optional.empty();
  }

  static void refuse(Duration wait) {
    throw tooMany(wait);
  }

  static Refusal tooMany(Duration wait) {
    return new Refusal(
        Refusal.Reason.TOO_MANY_ATTEMPTS,
        "Too many attempts. Wait a moment, then try again.",
        Optional.of(wait));
  }

  private static String key(String name, String address) {
    return Account.key(name) + ' ' + address;
  }
}
