package dchat.chat.retention;

import dchat.chat.Moment;
import dchat.chat.command.Policy;
import dchat.chat.conversation.Room;
import dchat.storage.Statements;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;

/**
 * How long messages and deleted rooms are kept. A shorter period applies only a day after it was
 * set, because it erases messages for good and may be a mistake. Setting the former period again
 * cancels it.
 */
public class Retention {
  public static final long DELAY_MILLIS = 24L * 60 * 60_000;

  /** The names of these settings in the policy. */
  public static final String MESSAGES = "retention";

  public static final String DELETED_ROOMS = "rooms.keep-deleted";

  public static final String FILES = "files.keep";

  private final Statements sql;

  public Retention(Statements sql) {
    this.sql = sql;
  }

  /** Returns after how many days messages in a room are erased, or empty if they are kept. */
  public OptionalInt days(Room room, Policy policy) throws SQLException {
    return daysOfRooms(policy).apply(room);
  }

  /** The same for all rooms, without queries for each. */
  Function<Room, OptionalInt> daysOfRooms(Policy policy) throws SQLException {
    OptionalInt usual = days(policy);
    Map<String, OptionalInt> formers = new HashMap<>();
    sql.list(
        "SELECT subject, former_days FROM chat_shortened_retention",
        row -> formers.put(row.getString(1), stored(row.getInt(2))));
    return room -> {
      OptionalInt present = room.settings().retention().map(Policy::days).orElse(usual);
      OptionalInt former = formers.getOrDefault(subject(room), present);
      return isShorter(present, former) ? former : present;
    };
  }

  /** The same for direct messages and for rooms without a period of their own. */
  OptionalInt days(Policy policy) throws SQLException {
    return effective(MESSAGES, policy.retentionDays());
  }

  /** Returns how long a deleted room can be restored. */
  int deletedRoomDays(Policy policy) throws SQLException {
    return effective(DELETED_ROOMS, OptionalInt.of(policy.keepDeletedDays())).orElseThrow();
  }

  /** Returns after how many days files are erased, or empty if only their messages count. */
  OptionalInt fileDays(Policy policy) throws SQLException {
    return effective(FILES, policy.keepFilesDays());
  }

  /** Returns the name under which a room's former period is stored. */
  public static String subject(Room room) {
    return "room " + room.createdIndex();
  }

  private OptionalInt effective(String subject, OptionalInt present) throws SQLException {
    Optional<OptionalInt> former =
        sql.first(
            "SELECT former_days FROM chat_shortened_retention WHERE subject = ?",
            row -> stored(row.getInt(1)),
            subject);
    return former.filter(days -> isShorter(present, days)).orElse(present);
  }

  /** Returns a number of days as it is stored: 0 for ever. */
  public static OptionalInt stored(int days) {
    return days == 0 ? OptionalInt.empty() : OptionalInt.of(days);
  }

  public static boolean isShorter(OptionalInt days, OptionalInt than) {
    return days.isPresent() && (than.isEmpty() || days.getAsInt() < than.getAsInt());
  }

  /** Call this before the policy changes. */
  public void change(Policy before, Policy after, Moment now) throws SQLException {
    change(MESSAGES, before.retentionDays(), after.retentionDays(), now);
    change(FILES, before.keepFilesDays(), after.keepFilesDays(), now);
    change(
        DELETED_ROOMS,
        OptionalInt.of(before.keepDeletedDays()),
        OptionalInt.of(after.keepDeletedDays()),
        now);
  }

  /** Call this before the settings of a room change. */
  public void change(Room before, Room after, Policy policy, Moment now) throws SQLException {
    change(subject(before), own(before, policy), own(after, policy), now);
  }

  /** Returns the period of a room by its settings, without a former one. */
  public static OptionalInt own(Room room, Policy policy) {
    return room.settings().retention().map(Policy::days).orElseGet(policy::retentionDays);
  }

  /** Returns whether a change of a room's settings will erase messages earlier than before. */
  public static boolean isShortened(Room before, Room after, Policy policy) {
    return isShorter(own(after, policy), own(before, policy));
  }

  protected void change(String subject, OptionalInt before, OptionalInt after, Moment now)
      throws SQLException {

    OptionalInt effective = effective(subject, before);
    if (isShorter(after, before)) {
      sql.update(
          "INSERT INTO chat_shortened_retention (subject, former_days, changed_at)"
              + " VALUES (?, ?, ?) ON CONFLICT (subject) DO UPDATE"
              + " SET former_days = excluded.former_days, changed_at = excluded.changed_at",
          subject,
          effective.orElse(0),
          now.atMillis());
    } else if (!isShorter(after, effective)) {
      sql.update("DELETE FROM chat_shortened_retention WHERE subject = ?", subject);
    }
  }

  /** Lets those periods apply that were set a day before this time. */
  void begin(long dueAtMillis) throws SQLException {
    sql.update(
        "DELETE FROM chat_shortened_retention WHERE changed_at <= ?", dueAtMillis - DELAY_MILLIS);
  }
}
