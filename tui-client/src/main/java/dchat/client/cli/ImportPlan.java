package dchat.client.cli;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.client.exports.People;
import dchat.client.exports.Room;
import dchat.client.exports.Spool;
import dchat.client.unicode.Sanitizer;
import java.io.PrintWriter;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Says what an import would take over, from whom, and what it would leave out. */
final class ImportPlan {
  private static final DateTimeFormatter DAY =
      DateTimeFormatter.ofPattern("d MMM uuuu", Locale.ENGLISH);

  private final PrintWriter out;

  ImportPlan(PrintWriter out) {
    this.out = out;
  }

  /**
   * @param places what the chat would do with each room
   */
  void print(String chat, Spool spool, People people, Map<Room, JsonNode> places) {
    long messages = spool.rooms().stream().mapToLong(Spool.Contents::size).sum();
    out.print(
        chat
            + ": "
            + count(spool.rooms().size(), "room", "rooms")
            + " with "
            + count(messages, "message", "messages"));
    if (messages > 0) {
      long first = spool.rooms().stream().mapToLong(Spool.Contents::firstMillis).min().orElse(0);
      long last = spool.rooms().stream().mapToLong(Spool.Contents::lastMillis).max().orElse(0);
      out.print(", " + day(first) + (day(last).equals(day(first)) ? "" : " to " + day(last)));
    }
    out.println("\n");
    for (Spool.Contents room : spool.rooms()) {
      line(room.size(), place(room.room(), places.get(room.room())));
    }
    if (!spool.files().isEmpty()) {
      out.println();
      line(spool.files().size(), spool.files().size() == 1 ? "file" : "files");
    }
    people("has an account here", "have an account here", people, true);
    if (people(
        "has none, and looks like a guest", "have none, and look like guests", people, false)) {
      out.println("When they have registered, import again to give them their messages.");
    }
    if (!spool.omitted().isEmpty()) {
      out.println("\nWhat can't be taken over:");
      spool.omitted().forEach((what, number) -> line(number, what.description()));
    }
  }

  private void line(long number, String text) {
    out.printf(Locale.ROOT, "%,10d  %s%n", number, text);
  }

  static String count(long number, String one, String many) {
    return String.format(Locale.ROOT, "%,d %s", number, number == 1 ? one : many);
  }

  /** Returns whether there are any. */
  private boolean people(String one, String many, People people, boolean withAccount) {
    List<String> names =
        people.all().stream()
            .filter(person -> person.account().isPresent() == withAccount)
            .map(
                person ->
                    withAccount && !person.former().equalsIgnoreCase(person.name())
                        ? person.former() + " = " + person.name()
                        : person.name())
            .toList();
    if (!names.isEmpty()) {
      String all = Sanitizer.line(String.join(", ", names));
      out.printf("%n%s: %s%n", count(names.size(), "person " + one, "people " + many), all);
    }
    return !names.isEmpty();
  }

  private static String place(Room room, JsonNode place) {
    if (place.path("gone").asBoolean()) {
      return room.name() + ": left out, because the room was imported and then deleted here";
    }
    String here = place.path("room").asText();
    String as = here.equals(room.name()) ? room.name() : room.name() + " = " + here;
    if (room.members().isPresent()) {
      as +=
          room.members().get().isEmpty()
              ? ": left out, because it is private and nobody in it has an account here"
              // Members have to add those who have registered since.
              : place.path("visible").asBoolean()
                  ? ", private"
                  : ", private, for " + String.join(", ", room.members().get());
    }
    return Sanitizer.line(as + (place.path("known").asBoolean() ? ", continues an import" : ""));
  }

  private static String day(long millis) {
    return DAY.withZone(ZoneId.systemDefault()).format(Instant.ofEpochMilli(millis));
  }
}
