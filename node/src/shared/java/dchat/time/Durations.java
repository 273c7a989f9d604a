package dchat.time;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses durations such as {@code 90s}, {@code 1d12h} or {@code an hour and 5 minutes}. */
public final class Durations {
  /** A longer text could overflow the sum. */
  private static final int MAX_LENGTH = 10_000;

  private static final Pattern AMOUNT =
      Pattern.compile(
          "(?:(\\d{1,9}) ?|an? )"
              + "(ms|s(?:ec(?:ond)?s?)?|m(?:in(?:ute)?s?)?|h(?:(?:ou)?rs?)?|d(?:ays?)?|w(?:eeks?)?)"
              + "(?![a-z])(?: and)? ?");

  private Durations() {}

  /** Returns empty if the text isn't a duration, or has a unit below {@code finest}. */
  public static Optional<Duration> parse(String text, ChronoUnit finest) {
    Matcher amount = AMOUNT.matcher(text);
    Duration sum = Duration.ZERO;
    if (text.isEmpty() || text.length() > MAX_LENGTH) {
      return Optional.empty();
    }
    for (int at = 0; at < text.length(); at = amount.end()) {
      if (!amount.region(at, text.length()).lookingAt()
          || unit(amount.group(2)).compareTo(finest) < 0) {
        return Optional.empty();
      }
      long count = amount.group(1) == null ? 1 : Long.parseLong(amount.group(1));
      sum = sum.plus(unit(amount.group(2)).getDuration().multipliedBy(count));
    }
    return Optional.of(sum);
  }

  private static ChronoUnit unit(String word) {
    return switch (word.charAt(0)) {
      case 's' -> ChronoUnit.SECONDS;
      case 'm' -> "ms".equals(word) ? ChronoUnit.MILLIS : ChronoUnit.MINUTES;
      case 'h' -> ChronoUnit.HOURS;
      case 'd' -> ChronoUnit.DAYS;
      default -> ChronoUnit.WEEKS;
    };
  }
}
