package dchat.client.importer;

import java.util.Map;
import java.util.Optional;

/** The settings of the cluster's policy that concern an import. */
record ImportPolicy(Map<String, String> settings) {
  static final long MIB = 1 << 20;

  /** Returns how many days messages are kept, or empty for ever. */
  Optional<Long> keptDays() {
    return days("retention");
  }

  /** The same for files, if they have their own period. */
  Optional<Long> keptFileDays() {
    return days("files.keep");
  }

  private Optional<Long> days(String key) {
    String retention = settings.getOrDefault(key, "");
    return retention.matches("\\d+d")
        ? Optional.of(Long.parseLong(retention.replace("d", "")))
        : Optional.empty();
  }

  boolean guestsMayRead() {
    return !settings.getOrDefault("guests", "").equals("deny");
  }

  boolean isRegistrationOpen() {
    return settings.getOrDefault("registration", "").equals("open");
  }

  boolean allowsFiles() {
    return !settings.getOrDefault("files.from", "").equals("nobody");
  }

  long maxFileBytes() {
    return number("files.max-mib") * MIB;
  }

  long fileBytesPerDay() {
    return number("files.mib-per-day") * MIB;
  }

  long maxRooms() {
    return number("rooms.max");
  }

  private long number(String key) {
    String value = settings.getOrDefault(key, "");
    return value.matches("\\d{1,18}") ? Long.parseLong(value) : Integer.MAX_VALUE;
  }
}
