package dchat.client.text;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads when something ends, as people type it: {@code 30m}, {@code 2h}, {@code 3d}, {@code 1w},
 * {@code 17:00}, {@code 2027-01-04}, or {@code 2027-01-04T08:00Z} in scripts.
 */
public final class EndTime {
  private static final Pattern END =
      Pattern.compile(
          "(?<number>\\d{1,4})(?<unit>[mhdw])|(?<time>\\d\\d?:\\d\\d)"
              + "|\\d{4}-\\d\\d-\\d\\d(?<exact>T[\\d:.Z+-]+)?");

  private EndTime() {}

  /** Returns whether a word has one of these forms, even if it is no valid time. */
  public static boolean isMeant(String word) {
    return END.matcher(word).matches();
  }

  /**
   * Returns the end, or empty if the word isn't a time in the future. A time of day means the next
   * one, and a date its beginning.
   */
  public static Optional<Instant> parse(String word, ZonedDateTime now) {
    Matcher typed = END.matcher(word);
    try {
      return typed.matches()
          ? Optional.of(end(typed, now)).filter(now.toInstant()::isBefore)
          : Optional.empty();
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }

  private static Instant end(Matcher typed, ZonedDateTime now) {
    if (typed.group("unit") != null) {
      Duration unit =
          switch (typed.group("unit")) {
            case "m" -> Duration.ofMinutes(1);
            case "h" -> Duration.ofHours(1);
            case "d" -> Duration.ofDays(1);
            default -> Duration.ofDays(7);
          };
      return now.toInstant().plus(unit.multipliedBy(Long.parseLong(typed.group("number"))));
    }
    if (typed.group("exact") != null) {
      return OffsetDateTime.parse(typed.group()).toInstant();
    }
    if (typed.group("time") == null) {
      return LocalDate.parse(typed.group()).atStartOfDay(now.getZone()).toInstant();
    }
    ZonedDateTime today = now.with(LocalTime.parse(typed.group().replaceFirst("^(?=\\d:)", "0")));
    return (today.isAfter(now) ? today : today.plusDays(1)).toInstant();
  }
}
