package dchat.client.text;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.client.unicode.Sanitizer;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** What a change can take away from people. A node's preview says how much that is. */
public enum Loss {
  /** A room becomes private. */
  ACCESS,
  /** Somebody leaves a private room. */
  MEMBERSHIP,
  /** Somebody deletes a room. */
  ROOM,
  /** Messages, files or deleted rooms are kept for a shorter time. */
  MESSAGES;

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("d MMM HH:mm", Locale.ENGLISH);

  /** Returns what is lost, in sentences; empty if that is nothing. */
  public List<String> in(JsonNode preview, ZoneId zone) {
    return switch (this) {
      case ACCESS ->
          List.of(
              "you and everyone who has written here stay; "
                  + count(preview.path("others"), "other person", "other people")
                  + " and all guests lose access");
      case MEMBERSHIP ->
          preview.path("members").asInt() > 1
              ? List.of()
              : List.of(
                  "you are the last member: the room and its "
                      + messages(preview)
                      + " are deleted; /restore brings them back for "
                      + days(preview));
      case ROOM ->
          List.of(
              "the room and its "
                  + messages(preview)
                  + " disappear for everyone; its owner and moderators can /restore them for "
                  + days(preview));
      case MESSAGES -> erasures(preview, zone);
    };
  }

  private static List<String> erasures(JsonNode preview, ZoneId zone) {
    List<String> lost = new ArrayList<>();
    for (JsonNode erasure : preview.path("erasures")) {
      if (Stream.of("rooms", "files", "messages")
          .anyMatch(kind -> erasure.path(kind).asLong() > 0)) {
        lost.add(
            "this erases "
                + erased(erasure)
                + " for good, beginning "
                + TIME.withZone(zone).format(Instant.parse(erasure.path("begins").asText())));
      }
    }
    return lost;
  }

  /** Returns the settings that cancel a shorter retention, in the form in which they are set. */
  public static String undo(JsonNode preview) {
    List<String> settings = new ArrayList<>();
    preview
        .path("erasures")
        .forEach(
            erasure ->
                settings.add(
                    erasure.path("setting").asText() + "=" + erasure.path("former").asText()));
    return Sanitizer.line(String.join(" ", settings));
  }

  private static String erased(JsonNode erasure) {
    if (erasure.has("rooms")) {
      return count(erasure.path("rooms"), "deleted room", "deleted rooms");
    }
    return erasure.has("files")
        ? count(erasure.path("files"), "file", "files") + authors(erasure)
        : messages(erasure);
  }

  private static String messages(JsonNode preview) {
    return count(preview.path("messages"), "message", "messages") + authors(preview);
  }

  private static String authors(JsonNode preview) {
    return " by " + count(preview.path("people"), "person", "people");
  }

  private static String days(JsonNode preview) {
    return preview.path("keepDeleted").asText().replaceFirst("d$", " days");
  }

  /** Returns a number of a preview with its noun. */
  public static String count(JsonNode number, String one, String many) {
    return String.format(
        Locale.ENGLISH, "%,d %s", number.asLong(), number.asLong() == 1 ? one : many);
  }
}
