package dchat.chat;

import dchat.chat.command.ChatCommand.Chat;
import dchat.chat.command.Role;
import dchat.storage.Statements;
import java.sql.SQLException;
import java.util.Optional;

/**
 * Stops the webhooks of a backup, and announces that in the restored chat. Otherwise people would
 * take a room without alerts for good news.
 */
final class RestoredHooks {
  /** In {@code chat_hook_holder.to_announce}, where 1 is a change of somebody's access. */
  private static final int STOPPED_BY_RESTORE = 2;

  private final CommandBatch batch;
  private final PostingRules posting;

  RestoredHooks(CommandBatch batch, PostingRules posting) {
    this.batch = batch;
    this.posting = posting;
  }

  static void stopAll(Statements sql) throws SQLException {
    var tables = new HookTables(sql);
    for (Hook hook : tables.load().values()) {
      if (!hook.isStopped()) {
        tables.saveStopped(hook.stopped());
        sql.update(
            "UPDATE chat_hook_holder SET to_announce = ? WHERE hook = ?",
            STOPPED_BY_RESTORE,
            hook.key());
      }
    }
  }

  /** Announces one webhook, because a log entry has one message. Returns false if none is left. */
  boolean announceNext(Moment now) throws SQLException {
    Optional<Hook> stopped =
        batch
            .tables()
            .sql()
            .first(
                "SELECT hook FROM chat_hook_holder WHERE to_announce = ? ORDER BY hook",
                row -> row.getString(1),
                STOPPED_BY_RESTORE)
            .flatMap(batch.moderation()::hook);
    if (stopped.isEmpty()) {
      return false;
    }
    String name = stopped.get().name();
    batch.tables().hooks().deleteHolder(stopped.get());
    Optional<Room> room = batch.roomMadeAt(stopped.get().room());
    var act = AuditLog.Act.of("hook-stop", name + room.map(its -> " for " + its.name()).orElse(""));
    batch.audit(new Actor(Optional.empty(), Role.OWNER, ""), room.map(act::in).orElse(act), now);
    if (room.isPresent()) {
      String text =
          "This webhook has stopped, because the chat was restored from a backup."
              + " A moderator can start it again: dchat hook renew "
              + name;
      posting.postFromProgram(
          new Chat("hook-stop-" + now.index(), name, text, room.get().name()), now);
    }
    return true;
  }
}
