package dchat.chat.command;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_DEFAULT;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Map;
import java.util.Optional;

/** Commands for the policy, roles, restrictions, reports and the audit log. */
public sealed interface ModerationCommand extends LogCommand {

  /**
   * Sets the first policy. Ignored if there already is one. From this entry on, roles and policy
   * apply to all commands, including those of earlier formats.
   *
   * @param rules as in {@link RetentionCommand.CleanUp}
   */
  @Stored(name = "found_policy", format = 4)
  record FoundPolicy(Map<String, String> values, @JsonInclude(NON_DEFAULT) int rules)
      implements ModerationCommand, ByNode {
    public FoundPolicy(Map<String, String> values) {
      this(values, LogCommand.LATEST_FORMAT);
    }

    /**
     * @throws IllegalArgumentException if a value isn't valid
     */
    public FoundPolicy {
      Policy.DEFAULT.with(values);
    }
  }

  /** Changes some settings of the policy. */
  @Stored(name = "change_policy", format = 4)
  record ChangePolicy(Origin origin, Map<String, String> values)
      implements ModerationCommand, ByOwner {
    /**
     * @throws IllegalArgumentException if a value isn't valid
     */
    public ChangePolicy {
      Policy.DEFAULT.with(values);
    }
  }

  /** Gives an account another role. */
  @Stored(name = "set_role", format = 4)
  record SetRole(Origin origin, long account, Role role) implements ModerationCommand, ByOwner {}

  /**
   * Bans or mutes someone. Repeating an id changes the restriction.
   *
   * @param durationMillis 0 for unlimited
   */
  @Stored(name = "restrict", format = 4)
  record Restrict(
      Origin origin,
      String id,
      Restriction.Kind kind,
      Restriction.Subject subject,
      Optional<String> room,
      String reason,
      long durationMillis)
      implements ModerationCommand, By {
    @Override
    public String text() {
      return reason;
    }
  }

  /** Ends a restriction. */
  @Stored(name = "lift", format = 4)
  record Lift(Origin origin, String id) implements ModerationCommand, By {}

  /** Reports a message to the moderators. */
  @Stored(name = "report", format = 4)
  record Report(Origin origin, String id, String room, String messageId, String reason)
      implements ModerationCommand, ByAnyAccount {
    @Override
    public String text() {
      return reason;
    }
  }

  /** Marks a report as dealt with. */
  @Stored(name = "close_report", format = 4)
  record CloseReport(Origin origin, String id) implements ModerationCommand, By {}

  /** Adds an action outside of the chat to the audit log, such as a backup. */
  @Stored(name = "note", format = 4)
  record Note(Origin origin, String action, String target) implements ModerationCommand, ByOwner {
    private static final String ACCOUNT = "account ";

    /** Returns the target for an account. The rule adds the name, so that erasure finds it. */
    public static String targetOf(long account) {
      return ACCOUNT + account;
    }

    /** Returns the account that is the target, or 0. */
    public long account() {
      return target.matches(ACCOUNT + "\\d{1,18}")
          ? Long.parseLong(target.substring(ACCOUNT.length()))
          : 0;
    }
  }
}
