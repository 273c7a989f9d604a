package dchat.chat.conversation;

import dchat.chat.CommandBatch;
import dchat.chat.account.Account;
import dchat.chat.attention.Subscriptions;
import dchat.chat.command.Mentions;
import dchat.storage.Statements;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jdbi.v3.core.Handle;

/**
 * The people and groups that a reader may know of. A limited account knows those who have joined
 * one of its conversations, and the groups that it is in. Other readers know everybody.
 */
public final class VisiblePeople {

  public static final VisiblePeople ALL = new VisiblePeople(false, List.of(), List.of());

  /** A star or a read marker creates a direct conversation, but only a message makes it count. */
  private static final String SHARING =
      """
      SELECT other.account FROM chat_membership me
        JOIN chat_conversation c ON c.id = me.conversation
        JOIN chat_membership other ON other.conversation = c.id AND other.admitted = 1
      WHERE me.account = %%1$s AND me.admitted = 1 AND c.state <> 'deleted'
        AND (c.kind = 'private' OR c.kind = 'direct' AND c.last_index > 0)
      UNION SELECT person.id FROM chat_limited_room me
        JOIN chat_conversation c ON c.id = me.conversation CROSS JOIN chat_account person
      WHERE me.account = %%1$s AND c.kind = 'public' AND c.state <> 'deleted'
        AND person.deleted_at IS NULL AND %s
      UNION SELECT id FROM chat_account WHERE id = %%1$s
      """
          .formatted(Subscriptions.joined("person.id"));

  private static final String GROUPS = "SELECT name FROM chat_group_member WHERE account = ?";

  private final boolean isLimited;
  private final Set<Long> accounts;
  private final Set<String> groups;

  private VisiblePeople(boolean isLimited, List<Long> accounts, List<String> groups) {
    this.isLimited = isLimited;
    this.accounts = Set.copyOf(accounts);
    this.groups = Set.copyOf(groups);
  }

  /** Reads them for a rule. */
  public static VisiblePeople of(CommandBatch batch, long me) throws SQLException {
    Statements sql = batch.tables().sql();
    return batch.moderation().isLimited(me)
        ? new VisiblePeople(
            true,
            sql.list(SHARING.formatted("?"), row -> row.getLong(1), me, me, me),
            sql.list(GROUPS, row -> row.getString(1), me))
        : ALL;
  }

  /** Reads them for a query. */
  public static VisiblePeople of(Handle handle, long me) {
    return handle.select("SELECT " + Visibility.unlimited("?"), me).mapTo(Boolean.class).one()
        ? ALL
        : new VisiblePeople(
            true,
            handle.select(SHARING.formatted("?"), me, me, me).mapTo(Long.class).list(),
            handle.select(GROUPS, me).mapTo(String.class).list());
  }

  /** Returns the SQL condition that {@code :me} may know of this account. */
  public static String condition(String account) {
    return "(%s OR %s IN (%s))"
        .formatted(Visibility.unlimited(":me"), account, SHARING.formatted(":me"));
  }

  public boolean includes(long account) {
    return !isLimited || accounts.contains(account);
  }

  public boolean includes(Account account) {
    return includes(account.id());
  }

  public boolean includesGroup(String name) {
    return !isLimited || groups.contains(name);
  }

  /** Treats all other names as plain text, so that a mention doesn't confirm that they exist. */
  public Mentions filter(Mentions mentions, Function<String, Optional<Account>> byName) {
    if (!isLimited) {
      return mentions;
    }
    Predicate<String> isKnown =
        name ->
            Mentions.HERE.equals(name)
                || Mentions.CHANNEL.contains(name)
                || includesGroup(name)
                || byName.apply(name).filter(this::includes).isPresent();
    return new Mentions(
        mentions.names().stream().filter(isKnown).toList(),
        mentions.accounts().stream().filter(this::includes).toList(),
        mentions.groups().stream().filter(this::includesGroup).toList(),
        mentions.present(),
        mentions.channel());
  }
}
