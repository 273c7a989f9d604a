package dchat.client.cli.common;

import dchat.client.text.TypedTime;
import java.time.Instant;
import java.time.ZonedDateTime;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses a {@link TypedTime}, in the time zone of this computer. */
public final class EndTimeConverter implements ITypeConverter<Instant> {
  /** The forms, for the help. */
  public static final String FORMS = "30m, 2h, 3d, 1w, 17:00, 2027-01-04 or 2027-01-04T08:00Z";

  @Override
  public Instant convert(String text) {
    // Scripts rely on 6:00 being a 24-hour time.
    return TypedTime.end(text.replaceFirst("^\\d:\\d\\d$", "0$0"), ZonedDateTime.now())
        .orElseThrow(
            () ->
                new TypeConversionException(
                    TypedTime.question(text)
                        .orElse("'" + text + "' isn't a time in the future, such as " + FORMS)));
  }
}
