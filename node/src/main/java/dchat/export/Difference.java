package dchat.export;

import java.util.Locale;
import java.util.Optional;

/** The ways in which an export differs from its chat. The manifest contains their names. */
enum Difference {
  DELETED_ROOMS(
      Kind.LEFT_OUT,
      "deleted rooms",
      "SELECT 1, name FROM chat_conversation WHERE state = 'deleted'"),
  MESSAGES_IN_DELETED_ROOMS(
      Kind.LEFT_OUT,
      "messages in deleted rooms",
      // Early releases kept the messages of a deleted room, but not its row.
      count(
          "chat_event e LEFT JOIN chat_conversation c ON e.conversation = c.id"
              + " WHERE coalesce(c.state, 'deleted') = 'deleted' AND "
              + Selection.IS_MESSAGE)),
  MESSAGES_BEING_ERASED(
      Kind.LEFT_OUT,
      "messages that were being erased",
      count(
          "chat_event e JOIN chat_conversation c ON e.conversation = c.id"
              + " WHERE c.state <> 'deleted' AND "
              + Selection.IS_MESSAGE
              + " AND "
              + Selection.IS_BEING_ERASED)),
  DELETED_MESSAGES(
      Kind.LEFT_OUT,
      "notes that a message was deleted",
      count("chat_event WHERE type = 'chat' AND text IS NULL")),
  EARLIER_VERSIONS(
      Kind.LEFT_OUT,
      "earlier versions of edited messages",
      count("chat_edit WHERE log_index > message")),
  ROOM_EVENTS(
      Kind.LEFT_OUT,
      "room notices, such as earlier names and topics",
      count("chat_event WHERE type GLOB 'room_*'")),
  DAMAGED_FILES(
      Kind.LEFT_OUT,
      "files that are incomplete in the backup",
      "SELECT 1, f.name FROM chat_file f JOIN export_message m ON m.log_index = f.message"
          + " WHERE f.log_index NOT IN (SELECT log_index FROM export_file)"),
  UNSENT_FILES(
      Kind.LEFT_OUT, "uploads that were never posted", count("chat_file WHERE message = 0")),
  AVATARS(Kind.LEFT_OUT, "avatars", count("chat_file WHERE message = -2")),
  ROLES(
      Kind.LEFT_OUT,
      "roles; everyone is an ordinary user",
      "SELECT 1, name || ' (' || role || ')' FROM chat_role JOIN chat_account ON id = account"
          + " WHERE role <> 'member' AND deleted_at IS NULL"),
  SSO_LINKS(Kind.LEFT_OUT, "links of accounts to single sign-on", count("chat_sso_link")),
  GROUPS(Kind.LEFT_OUT, "user groups", "SELECT 1, name FROM chat_group"),
  PAGES(
      Kind.LEFT_OUT,
      "states of pages; their rounds are exported as replies",
      count("(SELECT root FROM chat_page UNION ALL SELECT root FROM chat_past_page) AS pages")),
  WEBHOOKS(Kind.LEFT_OUT, "webhooks; their messages are exported", "SELECT 1, name FROM chat_hook"),
  MODERATION(
      Kind.LEFT_OUT,
      "bans, mutes and reports",
      count("chat_restriction") + " UNION ALL " + count("chat_report")),
  POLICY(Kind.LEFT_OUT, "policy settings", count("chat_policy")),
  ROOM_SETTINGS(
      Kind.LEFT_OUT,
      "room settings: owner, retention, slow mode, and who may post or pin",
      count("chat_conversation WHERE id >= 0 AND state <> 'deleted'")),
  PERSONAL_SETTINGS(
      Kind.LEFT_OUT,
      "read markers, saved messages, reminders and other personal settings",
      String.join(
          " UNION ALL ",
          count("chat_membership WHERE marker > 0"),
          count("chat_subscription WHERE starred = 1 OR level IS NOT NULL"),
          count("chat_follower"),
          count("chat_saved"),
          count("chat_reminder"),
          count("chat_status"),
          count("chat_pause"),
          count("chat_breakthrough"),
          count("chat_quiet_hours"))),
  QUOTES_OF_MISSING_MESSAGES(Kind.LEFT_OUT, "quotes of messages that aren't in the same channel"),

  PRIVATE_PERIODS(Kind.CHANGED, "public rooms have a private channel for their private period"),
  LARGE_GROUPS(Kind.CHANGED, "group conversations of nine people are private channels"),
  RENAMED_ROOMS(Kind.CHANGED, "rooms have another name in URLs"),
  SHORTENED_TOPICS(Kind.CHANGED, "topics are cut to 1,024 characters"),
  RENAMED_ACCOUNTS(Kind.CHANGED, "accounts have another name"),
  LOCKED_ACCOUNTS(Kind.CHANGED, "banned or stopped accounts are deactivated users"),
  LIMITED_ACCOUNTS(
      Kind.CHANGED,
      "limited accounts are guests",
      """
      SELECT 1, name FROM chat_limited JOIN chat_account ON id = account WHERE deleted_at IS NULL
      """),
  FORMER_AUTHORS(Kind.CHANGED, "guests, webhooks and deleted accounts are deactivated users"),
  USERS_WITHOUT_ROOMS(Kind.CHANGED, "users without rooms are in an empty private channel"),
  NEW_ROOTS(Kind.CHANGED, "threads begin with a reply, because their root is gone or private"),
  SPLIT_THREADS(Kind.CHANGED, "very long threads are split, and repeat their root"),
  SPLIT_MESSAGES(Kind.CHANGED, "messages above 16,383 characters continue in a reply"),
  MOVED_TIMES(Kind.CHANGED, "messages have a later time, to keep them distinct and in order"),
  QUOTES(Kind.CHANGED, "quotes are shown only after 'dchat import'"),
  REPLIES_IN_ROOMS(Kind.CHANGED, "replies also appear in their room only after 'dchat import'"),
  UNNAMED_EMOJI(Kind.CHANGED, "reactions have an emoji that only 'dchat import' can show");

  /** Whether something is missing, or only looks different. */
  enum Kind {
    LEFT_OUT("leftOut", "Left out"),
    CHANGED("changed", "Changed to fit the format");

    final String field;
    final String heading;

    Kind(String field, String heading) {
      this.field = field;
      this.heading = heading;
    }
  }

  final Kind kind;

  /** Continues a sentence that begins with a number. */
  final String description;

  /** Finds numbers, each with a name or NULL. Empty if the writers count the cases. */
  final Optional<String> query;

  Difference(Kind kind, String description) {
    this.kind = kind;
    this.description = description;
    query = Optional.empty();
  }

  Difference(Kind kind, String description, String query) {
    this.kind = kind;
    this.description = description;
    this.query = Optional.of(query);
  }

  private static String count(String rows) {
    return "SELECT count(*), NULL FROM " + rows;
  }

  String code() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
