package dchat.client.text;

import dchat.time.Durations;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads a time as people type it: {@code 20m}, {@code in 2 hours}, {@code tomorrow 9:00}, {@code
 * fri 5pm}. The browser client is tested against the same examples.
 */
public final class TypedTime {
  private static final LocalTime MORNING = LocalTime.of(9, 0);

  private static final Pattern DAY =
      Pattern.compile(
          "\\b(?:on )?(next )?"
              + "(today|tomorrow|(?:mon(?!th)|tue|wed|thu|fri|sat|sun)[a-z]*|\\d{4}-\\d\\d-\\d\\d)t?");
  private static final Pattern CLOCK =
      Pattern.compile("(?:at )?(\\d\\d?)(?:[:.](\\d\\d))? ?(am|pm)?");

  private static final Pattern WITH_OFFSET = Pattern.compile("[\\d-]{10}t[\\d:.]+(z|[+-][\\d:]+)");

  /** These could well mean the afternoon or evening, unlike 7:00 or 06:00. */
  private static final Pattern AMBIGUOUS = Pattern.compile("(?:at )?([1-6](?:[:.][0-5]\\d)?|7)");

  /** Narrower than the grammar, because "3D printing" and "Friday off" are texts. */
  private static final Pattern LEADING_WORD =
      Pattern.compile(
          "(\\d{1,4}[mhdw])+|\\d\\d?(:\\d\\d|(:\\d\\d)?[ap]m)|\\d{4}-\\d\\d-\\d\\d(T[\\d:.Z+-]+)?");

  private TypedTime() {}

  /** Returns whether the first word of a status is meant as its end, even if it is invalid. */
  public static boolean isMeant(String word) {
    return LEADING_WORD.matcher(word).matches();
  }

  /** Returns the question to ask if the hour is ambiguous. */
  public static Optional<String> question(String typed) {
    String text = normalized(typed);
    return Optional.of(AMBIGUOUS.matcher(withoutDay(text)))
        .filter(hour -> hour.matches() && text.length() > 1)
        .map(hour -> "%1$sam or %1$spm? Add am or pm.".formatted(hour.group(1)));
  }

  /** Returns the end of a pause or status, if it is in the future. A date means its beginning. */
  public static Optional<Instant> end(String typed, ZonedDateTime now) {
    return parse(normalized(typed).replaceFirst("^[\\d-]{10}$", "$0 00:00"), now)
        .filter(end -> end.isAfter(now.toInstant()));
  }

  /** Returns empty if the text is ambiguous or isn't understood. The time may be in the past. */
  public static Optional<Instant> parse(String typed, ZonedDateTime now) {
    String text = normalized(typed);
    // A number alone may mean minutes or a time of day.
    if (text.matches("\\d*") || question(typed).isPresent()) {
      return Optional.empty();
    }
    if (sum(text).isPresent()) {
      return sum(text).map(now.toInstant()::plus);
    }
    try {
      if (WITH_OFFSET.matcher(text).matches()) {
        return Optional.of(OffsetDateTime.parse(text).toInstant());
      }
      return clock(withoutDay(text))
          .flatMap(time -> onDay(DAY.matcher(text), time, now))
          .map(ZonedDateTime::toInstant);
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }

  /** Reads a length of time: {@code 90s}, {@code 1h30m}. */
  static Optional<Duration> length(String typed) {
    return Durations.parse(normalized(typed), ChronoUnit.SECONDS);
  }

  /** Like the browser client, takes no seconds and at most five digits. */
  private static Optional<Duration> sum(String text) {
    return Durations.parse(text, ChronoUnit.MINUTES).filter(sum -> !text.matches(".*\\d{6}.*"));
  }

  private static String normalized(String typed) {
    return typed
        // "1M" may be meant as a month.
        .replaceFirst("^(\\d+)M$", "$1 months")
        .toLowerCase(Locale.ROOT)
        .replaceAll("(?U)[\\s,]+", " ")
        .strip()
        .replaceFirst("^(me )?(in |for |until )?", "")
        .replaceFirst("\\b(12 )?noon\\b", "12pm")
        .replaceFirst("^(at )?midnight$", "12am")
        .replaceFirst("^tonight$", "today 8pm")
        .replaceFirst(" morning$", " 9am")
        .replaceFirst("([ap])\\.m\\.?", "$1m");
  }

  private static String withoutDay(String text) {
    return DAY.matcher(text).replaceFirst("").strip();
  }

  private static Optional<LocalTime> clock(String text) {
    Matcher typed = CLOCK.matcher(text);
    if (!typed.matches()) {
      return Optional.of(MORNING).filter(morning -> text.isEmpty());
    }
    int hour = Integer.parseInt(typed.group(1));
    int minute = typed.group(2) == null ? 0 : Integer.parseInt(typed.group(2));
    if (typed.group(3) == null) {
      return Optional.of(LocalTime.of(hour, minute));
    }
    return Optional.of(LocalTime.of(hour % 12 + ("pm".equals(typed.group(3)) ? 12 : 0), minute))
        .filter(time -> hour >= 1 && hour <= 12);
  }

  private static Optional<ZonedDateTime> onDay(Matcher typed, LocalTime time, ZonedDateTime now) {
    String day = typed.find() ? typed.group(2) : "";
    LocalDate today = now.toLocalDate();
    if (day.contains("-") || day.startsWith("to")) {
      LocalDate date =
          day.contains("-") ? LocalDate.parse(day) : today.plusDays("today".equals(day) ? 0 : 1);
      return Optional.of(date.atTime(time).atZone(now.getZone()));
    }
    boolean skipsToday = !day.isEmpty() && typed.group(1) != null;
    return Stream.iterate(today.plusDays(skipsToday ? 1 : 0), date -> date.plusDays(1))
        .limit(DayOfWeek.values().length + 1)
        .filter(date -> date.getDayOfWeek().name().toLowerCase(Locale.ROOT).startsWith(day))
        .map(date -> date.atTime(time).atZone(now.getZone()))
        .filter(now::isBefore)
        .findFirst();
  }
}
