package dchat.http.endpoint;

import dchat.http.message.FieldWords;
import dchat.http.message.ProblemType;
import dchat.time.Durations;
import java.time.Duration;
import java.time.temporal.ChronoUnit;

/** Parses the durations in requests. */
public final class Periods {
  private static final Duration LONGEST = Duration.ofDays(999_999);

  private Periods() {}

  /**
   * @throws dchat.http.message.ProblemException if {@code text} isn't a duration
   */
  public static Duration parse(String field, String text) {
    return Durations.parse(text, ChronoUnit.SECONDS)
        .filter(length -> length.isPositive() && length.compareTo(LONGEST) <= 0)
        .orElseThrow(
            () ->
                ProblemType.WRONG_FIELD_TYPE.exception(
                    field,
                    FieldWords.subject(field)
                        + " must be a duration such as 90s, 10m, 7d or 1d12h."));
  }
}
