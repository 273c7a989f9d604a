package dchat.client.importer.exports;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What an unpacked export contains.
 *
 * @param rooms by their names
 * @param messages by the names of their rooms
 */
record ReadExport(
    String chat,
    Map<String, Room> rooms,
    Map<String, List<ObjectNode>> messages,
    Map<Omitted, Long> omitted) {

  /**
   * @param files contents by paths, with single quotes in place of double ones
   */
  static ReadExport of(Path parent, Map<String, String> files, People people, Readers readers)
      throws IOException {
    Path folder = Files.createTempDirectory(parent, "export");
    for (Map.Entry<String, String> file : files.entrySet()) {
      Path path = folder.resolve(file.getKey());
      Files.createDirectories(path.getParent());
      Files.writeString(path, file.getValue().replace('\'', '"'));
    }
    try (Spool spool = new Spool();
        Export export = Export.open(folder, people, readers, spool, Optional.of("ann"))) {
      var read =
          new ReadExport(
              export.chat(), new LinkedHashMap<>(), new LinkedHashMap<>(), spool.omitted());
      for (Spool.Contents room : spool.all()) {
        List<ObjectNode> all = new ArrayList<>();
        room.read(0, (position, parts) -> all.addAll(parts));
        read.rooms().put(name(room.room()), room.room());
        read.messages().put(name(room.room()), all);
      }
      return read;
    }
  }

  /** A direct conversation is called like {@code @ann,bob}. */
  private static String name(Room room) {
    List<String> names = room.participants().stream().map(Room.Participant::name).toList();
    return room.isDirect() ? "@" + String.join(",", names) : room.name();
  }

  /** Returns one field of each message in a room. */
  List<String> each(String room, String field) {
    return messages.get(room).stream().map(message -> message.path(field).asText()).toList();
  }

  /** Returns the members of a room, or "public". */
  String readers(String room) {
    return rooms.get(room).members().map(members -> String.join(" ", members)).orElse("public");
  }
}
