package dchat.client.importer;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;

/**
 * The settings of the cluster's policy that concern an import.
 *
 * @param json the answer to {@code GET /v1/policy}
 */
record ImportPolicy(JsonNode json) {
  static final long MIB = 1 << 20;

  /** Returns how many days messages are kept, or empty for ever. */
  Optional<Long> keptDays() {
    String retention = json.path("retention").asText();
    return retention.matches("\\d+d")
        ? Optional.of(Long.parseLong(retention.replace("d", "")))
        : Optional.empty();
  }

  boolean guestsMayRead() {
    return !json.path("guests").asText().equals("deny");
  }

  boolean isRegistrationOpen() {
    return json.path("registration").asText().equals("open");
  }

  boolean allowsFiles() {
    return !json.path("files.from").asText().equals("nobody");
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
    return json.path(key).asLong(Integer.MAX_VALUE);
  }
}
