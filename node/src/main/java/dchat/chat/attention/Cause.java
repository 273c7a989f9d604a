package dchat.chat.attention;

import java.util.Locale;

/** Why something is in an account's activity. If several causes apply, the first one counts. */
public enum Cause {
  /** The message is a page or one of its rounds, and the account is on call. */
  PAGE,
  MENTION,
  REPLY,
  GROUP,
  HERE,
  CHANNEL,
  /** The message is a reply in a thread that the account follows. Never stored as an item. */
  THREAD,
  /** Somebody has added the account to a room. */
  ADDED,
  /** The time of a saved message has come. Stored apart: see {@link ReminderTables}. */
  REMINDER;

  /** Returns the name in the tables. */
  public String code() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns the name in the API. Clients that know no pages take them for a group's mention. */
  public String apiCode() {
    return (this == PAGE ? GROUP : this).code();
  }

  public static Cause ofCode(String code) {
    return valueOf(code.toUpperCase(Locale.ROOT));
  }
}
