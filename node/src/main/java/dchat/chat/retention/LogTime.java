package dchat.chat.retention;

import dchat.chat.Schema;
import dchat.chat.conversation.Room;
import dchat.storage.Statements;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles jumps of the log's time. It follows the clocks of the nodes, so it can jump ahead or back
 * for a while and then return. Nothing may be erased because of that, and a mute of one minute must
 * not last for months.
 */
public record LogTime(Statements sql) {
  private static final Logger LOG = LoggerFactory.getLogger(LogTime.class);
  private static final long MINUTE_MILLIS = 60_000;
  private static final long CONFIRMED_AFTER_MILLIS = 60 * MINUTE_MILLIS;

  /** The longest that a code for a lost password is valid. */
  private static final long DAY_MILLIS = 24 * 60 * MINUTE_MILLIS;

  /** Returns whether the log's time jumped back between two entries. */
  public static boolean wentBack(long fromMillis, long toMillis) {
    // Clocks of different nodes always differ a little.
    return toMillis < fromMillis - MINUTE_MILLIS;
  }

  private record Clock(long seenAt, long confirmedAt) {
    /** In the first hour, no time is confirmed yet. */
    long trustedAt() {
      return confirmedAt > 0 ? confirmedAt : seenAt;
    }
  }

  private Optional<Clock> clock() throws SQLException {
    return sql.first(
        "SELECT seen_at, confirmed_at FROM chat_clock",
        row -> new Clock(row.getLong(1), row.getLong(2)));
  }

  /** Returns the latest time that has lasted, or this one if the chat has had no clean-up yet. */
  long trustedAt(long otherwiseMillis) throws SQLException {
    return clock().map(Clock::trustedAt).orElse(otherwiseMillis);
  }

  /** Returns the last result of {@link #confirmed}, or 0. */
  long confirmedAt() throws SQLException {
    return clock().map(Clock::confirmedAt).orElse(0L);
  }

  public Optional<CountedTime> counted() throws SQLException {
    return sql.first(
        "SELECT counted_at, clock_at, gap_ms, gap_lasted_ms FROM chat_counted_time",
        row -> new CountedTime(row.getLong(1), row.getLong(2), row.getLong(3), row.getLong(4)));
  }

  public void save(CountedTime time) throws SQLException {
    sql.update("DELETE FROM chat_counted_time");
    sql.update(
        "INSERT INTO chat_counted_time (only_row, counted_at, clock_at, gap_ms, gap_lasted_ms)"
            + " VALUES (1, ?, ?, ?, ?)",
        time.countedAtMillis(),
        time.clockAtMillis(),
        time.gapMillis(),
        time.gapLastedMillis());
  }

  /**
   * Decides whether the chat follows a jump back. Otherwise its time stands still.
   *
   * <p>Either the clocks were ahead, or they are behind now. Following clocks that are behind would
   * make the whole history look old, and retention would erase it. So a time before the confirmed
   * one is followed only when it has lasted as long as the part of the history that it contradicts.
   */
  public boolean followsBack(long fromMillis, long toMillis) throws SQLException {
    long trustedAt = trustedAt(toMillis);
    if (toMillis >= trustedAt) {
      return true;
    }
    // After another jump, the wait begins again.
    Optional<Long> waitsUntil =
        sql.first(
            "SELECT waits_until FROM chat_clock"
                + " WHERE stopped_at = ? AND waits_from <= ? AND waits_until >= ?",
            row -> row.getLong(1),
            fromMillis,
            toMillis + MINUTE_MILLIS,
            toMillis - CONFIRMED_AFTER_MILLIS);
    if (waitsUntil.isPresent()) {
      return toMillis >= waitsUntil.get();
    }
    long waitMillis = Math.max(0, fromMillis - firstBetween(toMillis, trustedAt));
    sql.update(
        "UPDATE chat_clock SET stopped_at = ?, waits_from = ?, waits_until = ?",
        fromMillis,
        toMillis,
        toMillis + waitMillis);
    LOG.warn(
        "the clocks went back from {} to {}. The chat's time stands still until they are set right,"
            + " or for up to {} minutes if they are right now",
        Instant.ofEpochMilli(fromMillis),
        Instant.ofEpochMilli(toMillis),
        Math.ceilDiv(waitMillis, MINUTE_MILLIS));
    return false;
  }

  /** Returns when the first thing in a period happened, or its end if nothing did. */
  private long firstBetween(long afterMillis, long untilMillis) throws SQLException {
    long first = untilMillis;
    for (String table : List.of("chat_event", "chat_audit")) {
      String earlier =
          "SELECT at FROM %s WHERE at > ? AND at < ? ORDER BY at LIMIT 1".formatted(table);
      first = sql.first(earlier, row -> row.getLong(1), afterMillis, first).orElse(first);
    }
    return first;
  }

  /**
   * Returns a time that the log has reached at least an hour ago, without going back behind it
   * since. Called at each clean-up; the first time, returns nothing.
   *
   * @param atMillis the {@link CountedTime}, or the log's time if none is counted yet
   */
  OptionalLong confirmed(long atMillis) throws SQLException {
    Optional<Clock> found = clock();
    if (found.isEmpty()) {
      save(new Clock(atMillis, 0));
      return OptionalLong.empty();
    }
    Clock clock = found.get();
    if (atMillis < clock.seenAt()) {
      clock = save(new Clock(atMillis, Math.min(clock.confirmedAt(), atMillis)));
    } else if (atMillis - clock.seenAt() >= CONFIRMED_AFTER_MILLIS) {
      clock = save(new Clock(atMillis, clock.seenAt()));
    }
    return OptionalLong.of(clock.confirmedAt());
  }

  private Clock save(Clock clock) throws SQLException {
    sql.update(
        "INSERT INTO chat_clock (only_row, seen_at, confirmed_at) VALUES (1, ?, ?)"
            + " ON CONFLICT (only_row) DO UPDATE SET seen_at = excluded.seen_at,"
            + " confirmed_at = excluded.confirmed_at",
        clock.seenAt(),
        clock.confirmedAt());
    return clock;
  }

  /**
   * Moves all moments that lie in the future to the present. They were written while the time was
   * wrong.
   */
  void correct(long atMillis) throws SQLException {
    // The end first, because it depends on the beginning.
    sql.update(
        "UPDATE chat_restriction SET until_at = until_at + ?"
            + " - (SELECT at FROM chat_restriction_start s WHERE s.id = chat_restriction.id)"
            + " WHERE id IN (SELECT id FROM chat_restriction_start WHERE at > ?)",
        atMillis,
        atMillis);
    sql.update(
        "UPDATE chat_invitation SET expires_at = expires_at + ? - made_at WHERE made_at > ?",
        atMillis,
        atMillis);
    limit("chat_reset", "expires_at", atMillis + DAY_MILLIS);
    // With an OR instead of coalesce, SQLite reads all events through an index and sorts them.
    for (String rows : List.of("coalesce(conversation, 0) >= 0", "conversation < 0")) {
      // Search from the end, because the history may be long.
      sql.update(
          ("UPDATE chat_event SET at = ? WHERE %1$s AND at > ? AND log_index > coalesce((SELECT"
               + " log_index FROM chat_event WHERE %1$s AND at <= ? ORDER BY log_index DESC LIMIT"
               + " 1), 0)")
              .formatted(rows),
          atMillis,
          atMillis,
          atMillis);
    }
    for (Schema.Column time : Schema.columns(Schema.Use.TIME)) {
      limit(time.table(), time.name(), atMillis);
    }
    // The creation time of "general" identifies the chat.
    sql.update(
        "UPDATE chat_conversation SET created_at = ? WHERE created_at > ? AND name <> ?",
        atMillis,
        atMillis,
        Room.GENERAL);
  }

  private void limit(String table, String column, long latest) throws SQLException {
    sql.update("UPDATE %s SET %2$s = ? WHERE %2$s > ?".formatted(table, column), latest, latest);
  }
}
