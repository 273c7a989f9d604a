package dchat.service;

import com.typesafe.config.Config;
import dchat.chat.command.Policy;
import dchat.chat.command.SsoPolicy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The settings under {@code dchat.accounts}. They are documented in {@code reference.conf}.
 *
 * @param firstPolicy the initial policy if this node creates the chat
 * @param invitesOwner whether the first account needs an invitation even without a public name
 * @param hashesAtATime number of passwords hashed at the same time
 * @param hashesWaiting number of passwords that may wait to be hashed
 * @param oidc empty without single sign-on
 */
public record AccountSettings(
    Policy firstPolicy,
    boolean invitesOwner,
    Argon2id argon2id,
    int hashesAtATime,
    int hashesWaiting,
    Duration sessionIdle,
    Duration sessionTotal,
    Optional<OidcSettings> oidc,
    Limits limits) {

  /**
   * @param loginsPerName wrong passwords for one name from one address
   * @param loginsPerAddress wrong passwords from one address
   * @param registrations registrations from one address
   * @param lookups searches for names from one address
   * @param freeFailures consecutive wrong passwords for one account, on any node, before attempts
   *     are delayed
   * @param longestWait the longest wait between two attempts for an account
   */
  public record Limits(
      RateLimiter.Rate loginsPerName,
      RateLimiter.Rate loginsPerAddress,
      RateLimiter.Rate registrations,
      RateLimiter.Rate lookups,
      int freeFailures,
      Duration longestWait) {}

  /**
   * @param config the object at {@code dchat.accounts}
   * @throws IllegalArgumentException if a value isn't valid; the message is one line that names the
   *     key
   */
  public static AccountSettings from(Config config, OutboundProxy proxy) {
    Config argon2id = config.getConfig("argon2id");
    int lanes = range(argon2id, "argon2id.", "lanes", 1, 16);
    Config limits = config.getConfig("limits");
    return new AccountSettings(
        firstPolicy(config),
        config.getBoolean("invite-owner"),
        new Argon2id(
            range(argon2id, "argon2id.", "memory-kib", 8 * lanes, 1_048_576),
            range(argon2id, "argon2id.", "iterations", 1, 100),
            lanes),
        range(config, "", "hashes-at-a-time", 1, 64),
        range(config, "", "hashes-waiting", 1, 10_000),
        duration(config, "session-idle"),
        duration(config, "session-total"),
        OidcSettings.from(config.getConfig("oidc"), proxy),
        new Limits(
            rate(limits, "logins-per-name"),
            rate(limits, "logins-per-address"),
            rate(limits, "registrations"),
            rate(limits, "lookups"),
            range(limits, "limits.", "free-failures", 1, 1_000_000),
            limits.getDuration("longest-wait")));
  }

  private static Policy firstPolicy(Config config) {
    Map<String, String> first = new TreeMap<>(Map.of(SsoPolicy.EMAIL, "use"));
    for (String key : List.of("guests", "registration", "new-rooms", "limited.add")) {
      first.put(key, config.getString(key));
    }
    try {
      return Policy.DEFAULT.with(first);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("dchat.accounts." + e.getMessage());
    }
  }

  private static RateLimiter.Rate rate(Config limits, String key) {
    Config rate = limits.getConfig(key);
    Duration interval = rate.getDuration("then-every");
    if (interval.isNegative() || interval.isZero()) {
      throw new IllegalArgumentException(
          "dchat.accounts.limits." + key + ".then-every must be positive");
    }
    return new RateLimiter.Rate(
        range(rate, "limits." + key + ".", "at-once", 1, 1_000_000), interval);
  }

  private static Duration duration(Config config, String key) {
    Duration value = config.getDuration(key);
    if (value.toMillis() < 1_000) {
      throw new IllegalArgumentException("dchat.accounts." + key + " must be at least 1 s");
    }
    return value;
  }

  private static int range(Config config, String prefix, String key, int min, int max) {
    int value = config.getInt(key);
    if (value < min || value > max) {
      throw new IllegalArgumentException(
          "dchat.accounts.%s%s must be %d to %d, not %d".formatted(prefix, key, min, max, value));
    }
    return value;
  }
}
