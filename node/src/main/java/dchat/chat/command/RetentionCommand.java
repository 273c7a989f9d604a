package dchat.chat.command;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_DEFAULT;

import com.fasterxml.jackson.annotation.JsonInclude;

/** Commands that erase data for good. */
public sealed interface RetentionCommand extends LogCommand {

  /**
   * Deletes an account and all personal data.
   *
   * @param messages whether the person's messages are erased, too
   */
  @Stored(name = "erase_account", format = 4)
  record EraseAccount(Origin origin, long account, boolean messages)
      implements RetentionCommand, ByOwner {}

  /**
   * Erases all messages that guests have posted under a name. Moderators could also delete each of
   * them.
   */
  @Stored(name = "erase_guest", format = 7)
  record EraseGuest(Origin origin, String name) implements RetentionCommand, ByModerator {}

  /**
   * Erases a part of the data that is due. If there is none, the result is the same as for a
   * repetition.
   *
   * @param rules the highest format that every node can read, so that later leaders needn't ask a
   *     dead one; 0 if nodes of 0.2.0 read the command
   * @param passedMillis how much time has passed on the leader's monotonic clock since its previous
   *     clean-up
   */
  @Stored(name = "clean_up", format = 4)
  record CleanUp(@JsonInclude(NON_DEFAULT) int rules, @JsonInclude(NON_DEFAULT) long passedMillis)
      implements RetentionCommand, ByNode {
    /** Creates one that counts no time. */
    public CleanUp() {
      this(LogCommand.LATEST_FORMAT);
    }

    /** Creates one that counts no time, as earlier versions do. */
    public CleanUp(int rules) {
      this(rules, 0);
    }

    /**
     * @throws IllegalArgumentException if the time is negative, or its format can't contain it
     */
    public CleanUp {
      if (passedMillis < 0 || passedMillis > 0 && rules < LogCommand.VERIFIED_REPLICAS) {
        throw new IllegalArgumentException("the time that has passed isn't valid");
      }
    }
  }

  /**
   * Lets erasure catch up after a jump of the clocks, or after the cluster was off for days.
   *
   * @param atMillis the present time as the sender knows it. If the log's time is later, the
   *     difference stays unconfirmed
   */
  @Stored(name = "confirm_time", format = 8)
  record ConfirmTime(Origin origin, long atMillis) implements RetentionCommand, ByOwner {}
}
