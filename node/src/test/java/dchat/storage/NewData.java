package dchat.storage;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The data folder of a new {@code node0} in cluster {@code test}. The databases are copied from a
 * template, because creating them, and even validating their migrations, takes longer than most
 * tests.
 */
public final class NewData {
  private static final Identity OWNER = new Identity("node0", "test");

  /** By file name. */
  private static final Map<Path, Template> TEMPLATES = createTemplates();

  private record Template(byte[] content, String schemaVersion) {}

  private NewData() {}

  /** Opens the databases in {@code folder}, or new ones if it has none. */
  public static DataFolder in(Path folder) {
    Map<Path, Template> copied = new HashMap<>();
    try {
      Files.createDirectories(folder);
      for (var template : TEMPLATES.entrySet()) {
        Path file = folder.resolve(template.getKey());
        if (!Files.exists(file)) {
          Files.write(file, template.getValue().content());
          copied.put(template.getKey(), template.getValue());
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    DataFolder data =
        DataFolder.open(
            folder,
            OWNER,
            database -> {
              Template original = copied.get(database.file().getFileName());
              if (original == null) {
                database.prepare(OWNER);
              } else {
                database.assumePrepared(original.schemaVersion());
              }
            });
    removeLog(data.search());
    return data;
  }

  /** Checking the owner leaves an empty write-ahead log, until a writer comes and goes. */
  private static void removeLog(Database database) {
    try (Statements sql = new Statements(SeparateConnection.to(database))) {
      sql.exists("SELECT 1 FROM sqlite_master");
    } catch (SQLException e) {
      throw new AssertionError(e);
    }
  }

  private static Map<Path, Template> createTemplates() {
    try {
      Path folder = Files.createTempDirectory("dchat-new-");
      DataFolder data = DataFolder.open(folder, OWNER);
      data.close();
      Map<Path, Template> templates = new HashMap<>();
      for (SqliteDatabase database : List.of(data.journal(), data.chat(), data.search())) {
        templates.put(
            database.file().getFileName(),
            new Template(Files.readAllBytes(database.file()), database.schemaVersion()));
      }
      try (Stream<Path> files = Files.walk(folder)) {
        files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
      }
      return Map.copyOf(templates);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
