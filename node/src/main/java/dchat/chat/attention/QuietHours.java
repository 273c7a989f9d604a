package dchat.chat.attention;

import dchat.chat.conversation.Visibility;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/**
 * When an account isn't notified. Rules must not use this, because it depends on the time zone
 * database of the JVM.
 *
 * @param timeZone empty if the account has none
 * @param hours a text of {@link WeeklyHours}, or empty
 * @param rooms those that notify anyway, by name
 */
public record QuietHours(String timeZone, String hours, List<Breakthrough> rooms) {

  /** A room that notifies during quiet hours. */
  public record Breakthrough(long id, String name) {}

  /** Reads those of an account. Rooms that it can no longer see are left out. */
  public static QuietHours of(Handle handle, long account) {
    List<Breakthrough> rooms =
        handle
            .createQuery(
                "SELECT c.id, c.name FROM chat_breakthrough b JOIN chat_conversation c ON c.id ="
                    + " b.conversation WHERE b.account = :me AND c.id >= 0 AND c.state <> 'deleted'"
                    + " AND "
                    + Visibility.KNOWN
                    + " ORDER BY c.name")
            .bind("me", account)
            .map((row, context) -> new Breakthrough(row.getLong(1), row.getString(2)))
            .list();
    return handle
        .select("SELECT time_zone, hours FROM chat_quiet_hours WHERE account = ?", account)
        .map((row, context) -> new QuietHours(row.getString(1), row.getString(2), rooms))
        .findOne()
        .orElseGet(() -> new QuietHours("", "", rooms));
  }

  /** Returns whether the account has chosen nothing. */
  public boolean isEmpty() {
    return timeZone.isEmpty() && rooms.isEmpty();
  }

  /** Returns the hours, which are in the account's local time. */
  public WeeklyHours week() {
    return HoursSyntax.parse(hours);
  }

  /** Returns the account's local time, unless it has no time zone that this JVM knows. */
  public Optional<ZonedDateTime> localTime(Instant at) {
    return TimeZones.stored(timeZone).map(at::atZone);
  }

  /**
   * Returns whether a conversation is silent. In doubt it isn't, so that no alert is lost.
   *
   * @param parsed the hours that were parsed so far, by their text, because most accounts have the
   *     same few; this method adds to them
   */
  public boolean silences(long conversation, Instant at, Map<String, WeeklyHours> parsed) {
    return rooms.stream().noneMatch(room -> room.id() == conversation)
        && localTime(at)
            .filter(
                time ->
                    parsed
                        .computeIfAbsent(hours, HoursSyntax::parse)
                        .contains(time.toLocalDateTime()))
            .isPresent();
  }
}
