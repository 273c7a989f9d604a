package dchat.health;

import dchat.chat.command.HealthCommand.Matter;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/**
 * Something that is wrong at the moment.
 *
 * @param isDue whether it is serious or old enough for a message
 */
record Finding(Matter matter, boolean isDue) {
  private static final int MAX_CHARACTERS = 500;
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("d MMM, HH:mm 'UTC'", Locale.ENGLISH).withZone(ZoneOffset.UTC);

  static Finding of(String name, String text, String advice, boolean isDue) {
    return new Finding(new Matter(limited(name), limited(text), advice), isDue);
  }

  /**
   * Returns the part of a name that metrics may show: the kind and its node, or the second segment
   * of the kinds that are known to put no group, person or time there.
   */
  static String publicKind(String name) {
    return name.replaceFirst("^((?:paging/|push/)?[^:/]+(?::[^:/]+)?).*", "$1");
  }

  /** Paths and errors have any length and any characters. */
  static String limited(String text) {
    var kept = new StringBuilder();
    text.codePoints()
        .limit(MAX_CHARACTERS)
        .map(
            c -> Character.isISOControl(c) || Character.getType(c) == Character.SURROGATE ? ' ' : c)
        .forEach(kept::appendCodePoint);
    return text.codePoints().count() > MAX_CHARACTERS ? kept + "…" : kept.toString();
  }

  /** Messages are read later, so they name times and not ages. */
  static String time(long millis) {
    return TIME.format(Instant.ofEpochMilli(millis));
  }

  static String length(Duration duration) {
    long minutes = Math.max(1, duration.plusSeconds(30).toMinutes());
    if (minutes >= 120) {
      return duration.plusMinutes(30).toHours() + " hours";
    }
    return minutes == 1 ? "a minute" : minutes + " minutes";
  }
}
