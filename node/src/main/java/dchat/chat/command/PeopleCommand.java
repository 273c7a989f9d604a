package dchat.chat.command;

import dchat.chat.command.Sent.ByOwner;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** Commands for statuses, pauses, deactivation, limits, and groups such as {@code @oncall}. */
public sealed interface PeopleCommand extends LogCommand {
  int MAX_STATUS_CHARACTERS = 100;
  int MAX_GROUPS = 200;
  int MAX_GROUP_MEMBERS = 1_000;

  /**
   * Sets or clears a status. Only moderators may clear somebody else's, and nobody may set it.
   *
   * @param text empty to clear it
   * @param untilMillis empty if it lasts until it is cleared
   */
  @Stored(name = "set_status", format = LogCommand.VERIFIED_REPLICAS)
  record SetStatus(Origin origin, long account, String text, OptionalLong untilMillis)
      implements PeopleCommand, ByAnyAccount {
    /**
     * Checks the text.
     *
     * @throws IllegalArgumentException if it isn't one short line
     */
    public SetStatus {
      if (text.codePointCount(0, text.length()) > MAX_STATUS_CHARACTERS
          || forbiddenCharacter(text).isPresent()) {
        throw new IllegalArgumentException("a status must be one short line");
      }
    }

    /**
     * Returns the first control character or line break. A status stands between other words, so
     * that includes the characters that change the direction of the text after it.
     */
    public static OptionalInt forbiddenCharacter(String text) {
      OptionalInt inAnyText = ChatSyntax.forbiddenCharacter(text);
      return inAnyText.isPresent()
          ? inAnyText
          : text.chars()
              .filter(c -> c < ' ' || c >= 0x2028 && c <= 0x202e || c >= 0x2066 && c <= 0x2069)
              .findFirst();
    }
  }

  /**
   * Pauses the sender's notifications on all devices.
   *
   * @param untilMillis empty to end the pause
   */
  @Stored(name = "set_pause", format = LogCommand.VERIFIED_REPLICAS)
  record SetPause(Origin origin, OptionalLong untilMillis) implements PeopleCommand, ByAnyAccount {}

  /** Ends all access of an account, or allows it to sign in again. */
  @Stored(name = "set_deactivated", format = LogCommand.VERIFIED_REPLICAS)
  record SetDeactivated(Origin origin, long account, boolean deactivated)
      implements PeopleCommand, ByOwner {}

  /**
   * Limits an account to the rooms that it is added to, or lifts the limit.
   *
   * @param rooms the ids of its public rooms; empty to leave them as they are
   */
  @Stored(name = "set_limited", format = LogCommand.RULES_OF_0_7_0)
  record SetLimited(Origin origin, long account, boolean limited, Optional<List<Long>> rooms)
      implements PeopleCommand, ByOwner {
    public static final int MAX_ROOMS = 1_000;

    /** Refuses too many rooms. */
    public SetLimited {
      rooms = rooms.map(List::copyOf);
      if (rooms.orElse(List.of()).size() > MAX_ROOMS) {
        throw new IllegalArgumentException("too many rooms");
      }
    }
  }

  /** Creates a group, or replaces its members. */
  @Stored(name = "set_group", format = LogCommand.VERIFIED_REPLICAS)
  record SetGroup(Origin origin, String name, List<Long> members)
      implements PeopleCommand, ByModerator {
    /**
     * Checks the fields.
     *
     * @throws IllegalArgumentException if the name isn't valid, or there are too many members
     */
    public SetGroup {
      requireGroupName(name);
      members = bounded(members);
    }
  }

  /** Adds members to an existing group, and then removes others. */
  @Stored(name = "change_group", format = LogCommand.VERIFIED_REPLICAS)
  record ChangeGroup(Origin origin, String name, List<Long> added, List<Long> removed)
      implements PeopleCommand, ByModerator {
    /**
     * Checks the fields.
     *
     * @throws IllegalArgumentException if the name isn't valid, or there are too many members
     */
    public ChangeGroup {
      requireGroupName(name);
      added = bounded(added);
      removed = bounded(removed);
    }
  }

  /** Deletes a group. Earlier mentions of it stay. */
  @Stored(name = "delete_group", format = LogCommand.VERIFIED_REPLICAS)
  record DeleteGroup(Origin origin, String name) implements PeopleCommand, ByModerator {
    /**
     * Checks the name.
     *
     * @throws IllegalArgumentException if it isn't valid
     */
    public DeleteGroup {
      requireGroupName(name);
    }
  }

  private static void requireGroupName(String name) {
    if (!ChatSyntax.isName(name) || !name.equals(name.toLowerCase(Locale.ROOT))) {
      throw new IllegalArgumentException("a group needs a valid name in lower case");
    }
  }

  private static List<Long> bounded(List<Long> members) {
    if (members.size() > MAX_GROUP_MEMBERS) {
      throw new IllegalArgumentException("too many members");
    }
    return List.copyOf(members);
  }
}
