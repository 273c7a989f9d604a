package dchat.client.api.rooms;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.client.api.ConversationId;
import dchat.client.api.common.Binding;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.StringJoiner;

/**
 * When the signed-in user doesn't want to be notified.
 *
 * @param timeZone empty if the account has none
 * @param hours in words; empty if there are none
 * @param rooms those that notify anyway
 */
public record QuietHours(
    String timeZone, String hours, List<Period> periods, List<Breakthrough> rooms) {
  public static final QuietHours NONE = new QuietHours("", "", List.of(), List.of());
  private static final int DAY = 24 * 60;
  private static final List<String> DAYS = List.of("mon", "tue", "wed", "thu", "fri", "sat", "sun");

  /** Minutes since Monday at 00:00 by the clock of the time zone, without {@code to}. */
  public record Period(int from, int to) {}

  /** A room that notifies during quiet hours. It may have another name by now. */
  public record Breakthrough(String room, long conversationId) {}

  /** Reads them from the answer of {@link AttentionCalls#unread}. */
  public static QuietHours in(JsonNode unread) {
    return unread.hasNonNull("quietHours")
        ? Binding.read(unread.get("quietHours"), QuietHours.class).answer().orElse(NONE)
        : NONE;
  }

  /** Returns whether it is quiet. In a zone that this JVM lacks it isn't, so no alert is lost. */
  public boolean include(Instant now) {
    if (periods.isEmpty()) {
      return false;
    }
    try {
      ZonedDateTime time = now.atZone(ZoneId.of(timeZone));
      int minute = (time.getDayOfWeek().ordinal() * 24 + time.getHour()) * 60 + time.getMinute();
      return periods.stream().anyMatch(period -> period.from() <= minute && minute < period.to());
    } catch (DateTimeException e) {
      return false;
    }
  }

  /** Describes the rest of the week, such as "mon tue 09:00-18:00; sun all day". */
  public String notifiedTimes() {
    BitSet quiet = new BitSet();
    periods.forEach(period -> quiet.set(period.from(), period.to()));
    Map<String, String> daysByTimes = new LinkedHashMap<>();
    for (int day = 0; day < DAYS.size(); day++) {
      BitSet minutes = quiet.get(day * DAY, (day + 1) * DAY);
      minutes.set(DAY);
      int from = minutes.nextClearBit(0);
      while (from < DAY) {
        int to = minutes.nextSetBit(from);
        String times = to - from == DAY ? "all day" : clock(from) + "-" + clock(to);
        daysByTimes.merge(times, DAYS.get(day) + " ", String::concat);
        from = minutes.nextClearBit(to);
      }
    }
    StringJoiner text = new StringJoiner("; ").setEmptyValue("never");
    daysByTimes.forEach((times, days) -> text.add(days + times));
    return text.toString();
  }

  private static String clock(int minutes) {
    return String.format(Locale.ROOT, "%02d:%02d", minutes / 60, minutes % 60);
  }

  /** Returns whether a conversation breaks through. Its name counts only if its id is unknown. */
  public boolean allow(ConversationId conversation, OptionalLong id) {
    return !conversation.isDirect()
        && rooms.stream()
            .anyMatch(
                one ->
                    id.isPresent()
                        ? one.conversationId() == id.getAsLong()
                        : one.room().equals(conversation.name()));
  }
}
