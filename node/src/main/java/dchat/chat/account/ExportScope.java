package dchat.chat.account;

import dchat.chat.conversation.Visibility;
import java.util.OptionalLong;

/** How much of a person's data an export contains, as SQL conditions for the reader {@code :me}. */
enum ExportScope {
  /** Everything: for administrators, and for the person unless their account is limited. */
  COMPLETE,
  /** What a limited account can still see of its own data. */
  LIMITED,
  /** What an owner can see of somebody else's data, which excludes direct messages. */
  OTHER_PERSON;

  static ExportScope of(PersonHistory.Person person, OptionalLong reader) {
    if (reader.isEmpty()) {
      return COMPLETE;
    }
    return reader.getAsLong() == person.account() ? LIMITED : OTHER_PERSON;
  }

  /** Restricts rows of {@code chat_event}. */
  String events() {
    return " AND "
        + switch (this) {
          case COMPLETE -> "TRUE";
          case LIMITED -> Visibility.READABLE;
          case OTHER_PERSON -> Visibility.READABLE_IN_ROOMS;
        };
  }

  /** Restricts rows by the message whose index is in this column. */
  String messages(String column) {
    return condition(
        "EXISTS (SELECT 1 FROM chat_event WHERE log_index = " + column + events() + ")");
  }

  /** Restricts conversations {@code c}. A direct one without messages may name a stranger. */
  String conversations() {
    return condition(Visibility.KNOWN + " AND (c.kind <> 'direct' OR c.last_index > 0)");
  }

  /** Returns a condition that only an incomplete export has. */
  String condition(String sql) {
    return this == COMPLETE ? "" : " AND " + sql;
  }
}
