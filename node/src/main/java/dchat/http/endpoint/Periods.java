package dchat.http.endpoint;

import dchat.http.message.ProblemType;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses durations as people write them: {@code 90s}, {@code 10m}, {@code 1h} or {@code 7d}. */
public final class Periods {
  private static final Pattern PERIOD = Pattern.compile("([1-9][0-9]{0,5})([smhd])");

  private Periods() {}

  /**
   * @throws dchat.http.message.ProblemException if {@code text} isn't a duration
   */
  public static Duration parse(String field, String text) {
    Matcher period = PERIOD.matcher(text);
    if (!period.matches()) {
      throw ProblemType.WRONG_FIELD_TYPE.exception(
          field, field + " must be a duration such as 90s, 10m, 1h or 7d.");
    }
    long count = Long.parseLong(period.group(1));
    return switch (period.group(2)) {
      case "s" -> Duration.ofSeconds(count);
      case "m" -> Duration.ofMinutes(count);
      case "h" -> Duration.ofHours(count);
      default -> Duration.ofDays(count);
    };
  }
}
