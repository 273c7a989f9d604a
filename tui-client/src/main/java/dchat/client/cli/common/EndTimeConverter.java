package dchat.client.cli.common;

import dchat.client.text.EndTime;
import java.time.Instant;
import java.time.ZonedDateTime;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses an {@link EndTime}, in the time zone of this computer. */
public final class EndTimeConverter implements ITypeConverter<Instant> {
  /** The forms, for the help. */
  public static final String FORMS = "30m, 2h, 3d, 1w, 17:00, 2027-01-04 or 2027-01-04T08:00Z";

  @Override
  public Instant convert(String text) {
    return EndTime.parse(text, ZonedDateTime.now())
        .orElseThrow(
            () ->
                new TypeConversionException(
                    "'" + text + "' isn't a time in the future, such as " + FORMS));
  }
}
