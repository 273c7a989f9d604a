package dchat.client.cli.common;

import dchat.time.Durations;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses a duration such as {@code 500ms} or {@code 1m30s}. A number alone is in seconds. */
public final class DurationConverter implements ITypeConverter<Duration> {
  @Override
  public Duration convert(String text) {
    return Durations.parse(text.matches("\\d+") ? text + "s" : text, ChronoUnit.MILLIS)
        .orElseThrow(
            () -> new TypeConversionException("'" + text + "' isn't a duration such as 30s or 2m"));
  }
}
