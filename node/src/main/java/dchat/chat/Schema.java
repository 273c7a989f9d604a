package dchat.chat;

import static dchat.chat.Schema.Use.KEY;
import static dchat.chat.Schema.Use.OF_ACCOUNT;
import static dchat.chat.Schema.Use.OF_ERASED_TEXT;
import static dchat.chat.Schema.Use.OF_EVENT;
import static dchat.chat.Schema.Use.OF_ROOM;
import static dchat.chat.Schema.Use.OF_TEXT;
import static dchat.chat.Schema.Use.TIME;

import dchat.storage.Statements;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;

/**
 * Declares each replicated table once, for snapshots, deletion, erasure and the checks of values.
 * Rules read it, so a change for a table that a released version fills changes those rules.
 */
public final class Schema {
  /** What a column means to code that handles all tables alike. */
  public enum Use {
    /** Names a message. The row goes when that is deleted or erased. */
    OF_TEXT,
    /** The same, but a deletion leaves the row to its feature. */
    OF_ERASED_TEXT,
    /** Names an event. The row goes when erasure removes the event's own row. */
    OF_EVENT,
    /** Names an account. The row goes when that is erased. */
    OF_ACCOUNT,
    /** Names a room. The row goes when that is erased. */
    OF_ROOM,
    /** A text in an index, whose length is limited. */
    KEY,
    /** A moment that can't lie in the future. It is corrected when the log's time goes back. */
    TIME
  }

  /** A column with one of its uses. */
  public record Column(String table, String name, Use use) {}

  /** A table, and the package whose SQL may change it. */
  public record Table(String name, String feature, List<Column> columns) {
    private Table with(Use use, String... names) {
      Stream<Column> more = Stream.of(names).map(column -> new Column(name, column, use));
      return new Table(name, feature, Stream.concat(columns.stream(), more).toList());
    }
  }

  /** In the order of a snapshot. */
  public static final List<Table> TABLES =
      List.of(
          table("chat_applied", "chat"),
          table("chat_conversation", "conversation")
              .with(KEY, "kind", "name")
              .with(TIME, "deleted_at"),
          table("chat_former_name", "conversation").with(KEY, "name"),
          table("chat_membership", "conversation").with(OF_ROOM, "conversation"),
          table("chat_detached_marker", "conversation").with(KEY, "room"),
          table("chat_event", "message"),
          table("chat_accepted", "chat").with(KEY, "id"),
          table("chat_account", "account")
              .with(KEY, "name")
              .with(
                  TIME,
                  "created_at",
                  "deleted_at",
                  "last_failure_at",
                  "session_made_at",
                  "session_used_at"),
          table("chat_password", "account"),
          table("chat_reference", "message"),
          table("chat_edit", "message").with(OF_TEXT, "message").with(TIME, "at"),
          table("chat_reaction", "message")
              .with(OF_TEXT, "message")
              .with(OF_ACCOUNT, "account")
              .with(KEY, "emoji"),
          table("chat_policy", "moderation").with(KEY, "name"),
          table("chat_role", "moderation"),
          table("chat_room_notice", "conversation").with(TIME, "at"),
          table("chat_restriction", "moderation").with(KEY, "id"),
          table("chat_report", "moderation").with(KEY, "id").with(TIME, "at"),
          table("chat_invitation", "account").with(KEY, "code").with(TIME, "made_at"),
          table("chat_reset", "account").with(OF_ACCOUNT, "account"),
          table("chat_session", "account")
              .with(OF_ACCOUNT, "account")
              .with(TIME, "made_at", "used_at"),
          table("chat_audit", "moderation").with(TIME, "at"),
          table("chat_erasure", "retention"),
          table("chat_format", "chat"),
          table("chat_clock", "retention"),
          table("chat_counted_time", "retention"),
          table("chat_restriction_start", "moderation").with(KEY, "id").with(TIME, "at"),
          table("chat_reported", "moderation").with(KEY, "report"),
          table("chat_reserved_name", "retention").with(KEY, "hash").with(TIME, "deleted_at"),
          table("chat_erased_guest", "retention"),
          table("chat_shortened_retention", "retention")
              .with(KEY, "subject")
              .with(TIME, "changed_at"),
          table("chat_expiry", "retention").with(OF_ROOM, "conversation"),
          table("chat_running_import", "retention").with(OF_ROOM, "conversation").with(TIME, "at"),
          table("chat_file", "file").with(KEY, "id").with(TIME, "at"),
          table("chat_file_backfill", "file"),
          table("chat_file_checksum", "file"),
          table("chat_file_part", "file"),
          table("chat_file_upload", "file").with(TIME, "at"),
          table("chat_mark", "message").with(OF_TEXT, "target").with(KEY, "name"),
          table("chat_hook", "webhook").with(KEY, "key").with(TIME, "made_at", "used_at"),
          table("chat_hook_delivery", "webhook").with(TIME, "at"),
          table("chat_hook_arrival", "webhook").with(TIME, "at"),
          table("chat_hook_target", "webhook").with(KEY, "hook"),
          table("chat_hook_limited", "webhook").with(KEY, "hook"),
          table("chat_hook_alarm", "webhook").with(KEY, "hook").with(TIME, "since", "heard_at"),
          table("chat_hook_call", "webhook").with(KEY, "hook").with(TIME, "at"),
          table("chat_hook_holder", "webhook").with(KEY, "hook"),
          table("chat_hook_thread", "webhook")
              .with(OF_ERASED_TEXT, "root")
              .with(KEY, "hook", "key"),
          table("chat_bot_maker", "account"),
          table("chat_stopped_bot", "account").with(OF_ACCOUNT, "bot").with(TIME, "at"),
          table("chat_stopped_hook", "webhook").with(KEY, "hook").with(TIME, "at"),
          table("chat_former_identity", "account")
              .with(OF_ACCOUNT, "account")
              .with(KEY, "hash")
              .with(TIME, "barred_at"),
          table("chat_display_name", "account"),
          table("chat_status", "account"),
          table("chat_pause", "account"),
          table("chat_group", "account").with(KEY, "name"),
          table("chat_group_member", "account").with(KEY, "name"),
          table("chat_sso_doubt", "account"),
          table("chat_sso_link", "account").with(KEY, "issuer", "subject"),
          table("chat_two_factor", "account").with(OF_ACCOUNT, "account").with(TIME, "failed_at"),
          table("chat_deactivated", "account"),
          table("chat_handed_room", "account"),
          table("chat_limited", "moderation"),
          table("chat_limit_change", "moderation"),
          table("chat_limited_room", "conversation").with(OF_ROOM, "conversation"),
          table("chat_limited_addition", "conversation")
              .with(OF_ROOM, "conversation")
              .with(OF_ACCOUNT, "account", "added_by"),
          table("chat_invitation_room", "account").with(KEY, "code"),
          table("chat_restricted_room", "conversation"),
          table("chat_poster", "conversation").with(KEY, "group_name"),
          table("chat_mention", "attention").with(OF_TEXT, "message"),
          table("chat_activity", "attention").with(OF_TEXT, "message"),
          table("chat_subscription", "attention").with(OF_ROOM, "conversation"),
          table("chat_saved", "attention").with(OF_TEXT, "message"),
          table("chat_reminder", "attention").with(OF_TEXT, "message").with(TIME, "fired_at"),
          table("chat_preference", "attention"),
          table("chat_quiet_hours", "attention"),
          table("chat_breakthrough", "attention").with(OF_ROOM, "conversation"),
          table("chat_thread", "thread").with(OF_EVENT, "root"),
          table("chat_follower", "thread").with(OF_EVENT, "root"),
          table("chat_paging", "paging").with(KEY, "name"),
          table("chat_page", "paging")
              .with(OF_EVENT, "root")
              .with(OF_ERASED_TEXT, "message")
              .with(OF_ACCOUNT, "taker")
              .with(KEY, "state")
              .with(TIME, "changed_at", "resolved_at"),
          table("chat_page_group", "paging").with(OF_EVENT, "root").with(KEY, "name"),
          table("chat_page_course", "paging")
              .with(OF_EVENT, "root")
              .with(TIME, "unanswered_at", "unreached_at"),
          table("chat_page_call", "paging").with(OF_EVENT, "root").with(OF_ACCOUNT, "account"),
          table("chat_past_page", "paging")
              .with(OF_EVENT, "root")
              .with(OF_ERASED_TEXT, "message")
              .with(OF_ACCOUNT, "taker")
              .with(TIME, "changed_at", "resolved_at"),
          table("chat_imported_person", "imports").with(KEY, "id"),
          table("chat_imported_thread", "imports").with(OF_EVENT, "root").with(KEY, "id"),
          table("chat_stale_thread", "imports").with(OF_EVENT, "root"),
          table("chat_matter", "health").with(TIME, "opened_at"),
          table("chat_backup", "health").with(TIME, "at"),
          table("chat_backup_folder", "health"),
          table("chat_push", "push").with(OF_ACCOUNT, "account").with(TIME, "at", "lapsed_at"),
          table("chat_push_sender", "push"),
          table("chat_mail", "mail").with(OF_ACCOUNT, "account").with(TIME, "at", "mailed_at"),
          table("chat_mail_next", "mail").with(OF_ACCOUNT, "account").with(TIME, "at"),
          table("chat_mail_request", "mail").with(OF_ACCOUNT, "account").with(TIME, "at"));

  private static final List<Column> COLUMNS =
      TABLES.stream().flatMap(table -> table.columns().stream()).toList();

  private Schema() {}

  private static Table table(String name, String feature) {
    return new Table(name, feature, List.of());
  }

  /** Returns the columns of all tables that have this use. */
  public static List<Column> columns(Use use) {
    return COLUMNS.stream().filter(column -> column.use() == use).toList();
  }

  /** Deletes the rows that belong to the ids of a query, or to the one id of {@code "?"}. */
  public static void delete(Statements sql, Use use, String ids, Object... values)
      throws SQLException {
    for (Column column : columns(use)) {
      sql.update(
          "DELETE FROM " + column.table() + " WHERE " + column.name() + " IN (" + ids + ")",
          values);
    }
  }
}
