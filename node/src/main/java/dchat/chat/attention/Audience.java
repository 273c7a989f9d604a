package dchat.chat.attention;

import dchat.chat.command.Mentions;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Decides whom a message reaches, and why. The rules and the preview for the sender both use it.
 *
 * @param answered the author of the message that it answers
 * @param groupMembers of the groups that it mentions
 * @param listeners the accounts that have joined the conversation and haven't muted it
 */
record Audience(
    Mentions mentions, OptionalLong answered, List<Long> groupMembers, List<Long> listeners) {
  /** Selects the listeners of a conversation. */
  static final String LISTENERS =
      "SELECT a.id FROM chat_conversation c, chat_account a WHERE c.id = ? AND a.deleted_at IS NULL"
          + " AND "
          + Subscriptions.listens("a.id");

  static final String GROUP_MEMBERS = "SELECT account FROM chat_group_member WHERE name = ?";

  static boolean needsListeners(Mentions mentions) {
    return mentions.channel() || !mentions.present().isEmpty();
  }

  /**
   * Returns the first cause for each account, sorted by account.
   *
   * @param isReachable whether an account exists, may read the message and hasn't written it
   */
  Map<Long, Cause> causes(Predicate<Long> isReachable) {
    Map<Long, Cause> causes = new TreeMap<>();
    mentions.accounts().forEach(account -> causes.putIfAbsent(account, Cause.MENTION));
    answered.ifPresent(account -> causes.putIfAbsent(account, Cause.REPLY));
    groupMembers.forEach(account -> causes.putIfAbsent(account, Cause.GROUP));
    Set<Long> present = Set.copyOf(mentions.present());
    for (long account : listeners) {
      if (present.contains(account)) {
        causes.putIfAbsent(account, Cause.HERE);
      } else if (mentions.channel()) {
        causes.putIfAbsent(account, Cause.CHANNEL);
      }
    }
    causes.keySet().removeIf(isReachable.negate());
    return causes;
  }
}
