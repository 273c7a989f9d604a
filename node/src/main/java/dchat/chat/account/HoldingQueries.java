package dchat.chat.account;

import dchat.chat.ReadOnlyJdbi;
import dchat.chat.event.PublicHistory;
import dchat.chat.moderation.Moderation;
import dchat.chat.webhook.Hook;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;

/** Reads what people hold. All methods block on the disk. */
public final class HoldingQueries {
  /** A stopped webhook belongs to whom it has stopped with, and else to its maker. */
  private static final String HOOKS =
      "SELECT h.key FROM chat_hook h"
          + " LEFT JOIN chat_stopped_hook s ON s.hook = h.key"
          + " LEFT JOIN chat_hook_holder o ON o.hook = h.key AND h.token_hash <> ''"
          + " WHERE coalesce(s.account, o.account, h.account) = :person"
          + " OR s.hook IS NULL AND h.account = :person"
          + " AND h.key IN (SELECT hook FROM chat_hook_target) ORDER BY h.key";

  private static final String BOTS =
      "SELECT a.name, s.at FROM chat_bot_maker m"
          + " JOIN chat_account a ON a.id = m.bot AND a.deleted_at IS NULL"
          + " LEFT JOIN chat_stopped_bot s ON s.bot = m.bot WHERE m.account = ? ORDER BY m.bot";

  /** A bot's token is its password, which a stop and a restore both delete. */
  private static final String ALL_BOTS =
      "SELECT id, account FROM chat_account LEFT JOIN chat_password ON account = id WHERE id IN "
          + AccountKinds.BOTS;

  private static final String INVITATIONS =
      "SELECT code, uses_left, expires_at FROM chat_invitation"
          + " WHERE made_by = (SELECT name FROM chat_account WHERE id = ? AND deleted_at IS NULL)"
          + " AND uses_left > 0 AND expires_at > ? ORDER BY made_at, code";

  private static final String RESETS =
      "SELECT name, expires_at FROM chat_reset JOIN chat_account ON id = chat_reset.account"
          + " WHERE ? = "
          + PreparedAccess.MAKER_OF_RESET
          + " AND expires_at > ? ORDER BY id";

  private static final String LOSSES =
      "SELECT account, max(at) AS latest FROM (SELECT account, at FROM chat_stopped_hook"
          + " UNION ALL SELECT m.account, s.at FROM chat_stopped_bot s"
          + " JOIN chat_bot_maker m ON m.bot = s.bot"
          + " UNION ALL SELECT account, checked_at FROM chat_sso_link WHERE refused = 1"
          + " AND account IN (SELECT account FROM chat_hook UNION SELECT account FROM"
          + " chat_hook_holder UNION SELECT account FROM chat_bot_maker)) losses"
          + " WHERE at > ? GROUP BY account ORDER BY latest DESC, account";

  private final ReadOnlyJdbi reading;

  /** An account has lost its access or a role, and may hold bots or webhooks. */
  public record Loss(long account, long atMillis) {}

  /** Reads from the database of this history. */
  public HoldingQueries(PublicHistory history) {
    reading = history.reading();
  }

  /** Returns the losses after this time, the latest first. */
  public List<Loss> lossesSince(long millis) {
    return reading.withHandle(
        handle ->
            handle
                .select(LOSSES, millis)
                .map((row, context) -> new Loss(row.getLong(1), row.getLong(2)))
                .list());
  }

  /** Returns what a present or deleted account holds at this time. */
  public Holdings of(long account, Moderation moderation, long atMillis) {
    return reading.inTransaction(
        handle ->
            new Holdings(
                handle
                    .select(BOTS, account)
                    .map((row, c) -> new Holdings.Bot(row.getString(1), row.getObject(2) != null))
                    .list(),
                hooks(handle, account, moderation),
                handle
                    .select(INVITATIONS, account, atMillis)
                    .map(
                        (row, c) ->
                            new Holdings.Invitation(
                                row.getString(1), row.getInt(2), row.getLong(3)))
                    .list(),
                handle
                    .select(RESETS, account, atMillis)
                    .map((row, c) -> new Holdings.Reset(row.getString(1), row.getLong(2)))
                    .list()));
  }

  private static List<Hook> hooks(Handle handle, long account, Moderation moderation) {
    return handle.createQuery(HOOKS).bind("person", account).mapTo(String.class).list().stream()
        .flatMap(key -> moderation.hook(key).stream())
        .toList();
  }

  /** Returns for the account of each bot whether it has stopped. */
  public Map<Long, Boolean> bots() {
    return reading.withHandle(
        handle ->
            handle
                .select(ALL_BOTS)
                .map((row, _) -> Map.entry(row.getLong(1), row.getObject(2) == null))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
  }
}
