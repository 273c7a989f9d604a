package dchat.chat.attention;

import dchat.chat.conversation.Visibility;

/** SQL expressions for how an account follows the conversation {@code c}. */
public final class Subscriptions {
  private Subscriptions() {}

  /**
   * Returns whether the account has joined. To be admitted to a conversation that isn't public is
   * to have joined it. A limited account has joined all rooms that it sees.
   *
   * @param account such as {@code :me}
   */
  public static String joined(String account) {
    String admitted = Visibility.admitted(account);
    return """
    CASE WHEN c.kind <> 'public' THEN %1$s
      WHEN %2$s THEN coalesce(%3$s = 1, c.is_default = 1 OR %1$s) ELSE %4$s END\
    """
        .formatted(
            admitted,
            Visibility.unlimited(account),
            column("joined", account),
            Visibility.limitedTo(account, "c.id"));
  }

  /** Returns the account's notification level. */
  public static String level(String account) {
    return "coalesce(%s, CASE WHEN c.id < 0 THEN 'all' ELSE 'mentions' END)"
        .formatted(column("level", account));
  }

  /** Returns whether {@code @here} and {@code @channel} reach the account. */
  static String listens(String account) {
    return joined(account) + " AND " + level(account) + " IN ('all', 'mentions')";
  }

  private static String column(String name, String account) {
    return "(SELECT own.%s FROM chat_subscription own WHERE own.conversation = c.id AND own.account = %s)"
        .formatted(name, account);
  }
}
