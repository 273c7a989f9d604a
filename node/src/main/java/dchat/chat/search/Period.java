package dchat.chat.search;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A range of time in milliseconds since 1970.
 *
 * @param until the first moment after it
 */
record Period(long from, long until) {
  static final Period ALWAYS = new Period(Long.MIN_VALUE, Long.MAX_VALUE);

  /** 3/1/2026 is missing, because it means March in some countries and January in others. */
  private static final List<Pattern> DATES =
      List.of(
          Pattern.compile("(?<year>\\d{4})(?:[-/.](?<month>\\d\\d?)(?:[-/.](?<day>\\d\\d?))?)?"),
          Pattern.compile("(?<day>\\d\\d?)\\.(?<month>\\d\\d?)\\.(?<year>\\d{4})"));

  /** Parses a day, a month or a year in the time zone of {@code now}. Empty if there is none. */
  static Optional<Period> parse(String text, ZonedDateTime now) {
    LocalDate today = now.toLocalDate();
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "today" -> Optional.of(of(today, ChronoUnit.DAYS, now.getZone()));
      case "yesterday" -> Optional.of(of(today.minusDays(1), ChronoUnit.DAYS, now.getZone()));
      default ->
          DATES.stream()
              .map(pattern -> pattern.matcher(text))
              .filter(Matcher::matches)
              .findFirst()
              .flatMap(date -> of(date, now.getZone()));
    };
  }

  private static Optional<Period> of(Matcher date, ZoneId zone) {
    String month = date.group("month");
    String day = date.group("day");
    ChronoUnit length =
        month == null ? ChronoUnit.YEARS : day == null ? ChronoUnit.MONTHS : ChronoUnit.DAYS;
    try {
      LocalDate first =
          LocalDate.of(
              Integer.parseInt(date.group("year")),
              month == null ? 1 : Integer.parseInt(month),
              day == null ? 1 : Integer.parseInt(day));
      return Optional.of(of(first, length, zone));
    } catch (DateTimeException notInTheCalendar) {
      return Optional.empty();
    }
  }

  private static Period of(LocalDate first, ChronoUnit length, ZoneId zone) {
    return new Period(
        first.atStartOfDay(zone).toInstant().toEpochMilli(),
        first.plus(1, length).atStartOfDay(zone).toInstant().toEpochMilli());
  }

  Period everythingBefore() {
    return new Period(ALWAYS.from, from);
  }

  Period everythingAfter() {
    return new Period(until, ALWAYS.until);
  }

  Period intersection(Period other) {
    return new Period(Math.max(from, other.from), Math.min(until, other.until));
  }

  boolean isEmpty() {
    return from >= until;
  }
}
