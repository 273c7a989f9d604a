package dchat.client.text;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;

/** Formats the times, numbers and lists in answers. Times are local. */
public final class Formats {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("d MMM HH:mm", Locale.ENGLISH);
  private static final DateTimeFormatter DAY =
      DateTimeFormatter.ofPattern("d MMM yyyy", Locale.ENGLISH);

  private Formats() {}

  public static String time(Instant instant) {
    return TIME.format(instant.atZone(ZoneId.systemDefault()));
  }

  static String day(Instant instant) {
    return DAY.format(instant.atZone(ZoneId.systemDefault()));
  }

  /** Returns a length of time as it is typed, such as 2m10s, 25h or 7d. */
  public static String length(Duration length) {
    long days = length.toDays() < 2 ? 0 : length.toDays();
    long seconds = Math.max(0, length.minusDays(days).toSeconds());
    String rest = Duration.ofSeconds(seconds).toString().substring(2).toLowerCase(Locale.ROOT);
    return days == 0 ? rest : days + "d" + (seconds == 0 ? "" : rest);
  }

  /** Returns a number with its noun. */
  public static String count(long number, String one, String many) {
    return String.format(Locale.ENGLISH, "%,d %s", number, number == 1 ? one : many);
  }

  /** Returns one line for each item, or {@code none} if there are no items. */
  public static <T> List<String> list(List<T> items, Function<T, String> line, String none) {
    return items.isEmpty() ? List.of(none) : items.stream().map(line).toList();
  }

  /** Returns the lines of both lists. */
  public static List<String> join(List<String> first, List<String> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }
}
