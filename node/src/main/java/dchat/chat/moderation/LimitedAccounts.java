package dchat.chat.moderation;

import dchat.chat.command.Policy;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The accounts that see only the rooms that they were added to.
 *
 * @param ids including those of deleted accounts
 * @param changes by account, the log index at which an owner last set or lifted its limit
 */
public record LimitedAccounts(Set<Long> ids, Map<Long, Long> changes) {
  static final LimitedAccounts NONE = new LimitedAccounts(Set.of(), Map.of());

  /** What to do about {@link #warning}. */
  public static final String ADVICE =
      "An owner can change that with 'dchat policy set guests=deny registration=invite'.";

  /** Returns why limits protect nothing under this policy, or empty if they do. */
  public static Optional<String> warning(Policy policy) {
    String how = policy.guestsMayRead() ? "without signing in" : "by registering another account";
    return policy.guestsMayRead() || policy.isRegistrationOpen()
        ? Optional.of("People with limited accounts can still read every public room " + how + ".")
        : Optional.empty();
  }
}
