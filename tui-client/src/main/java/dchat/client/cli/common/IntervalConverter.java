package dchat.client.cli.common;

import dchat.time.Durations;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses a duration such as {@code 25h}. A number alone could mean seconds, hours or days. */
public final class IntervalConverter implements ITypeConverter<Duration> {
  @Override
  public Duration convert(String text) {
    return Durations.parse(text, ChronoUnit.SECONDS)
        .orElseThrow(
            () ->
                new TypeConversionException(
                    "'" + text + "' isn't a duration such as 90s, 10m, 25h or 7d"));
  }
}
