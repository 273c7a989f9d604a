package dchat.storage;

import dchat.io.DurableFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Optional;

/**
 * Keeps the stage of a node's life outside its databases, because a repair moves those: in the file
 * {@code lifecycle.json}, or in the schema {@code lifecycle}. Neither exists while nothing is
 * stored.
 */
public final class StoredStage {
  private static final String FILE = "lifecycle.json";

  private StoredStage() {}

  /** Returns what is stored. Creates nothing. */
  public static Optional<String> read(DataPlace place) {
    try {
      return switch (place) {
        case DataPlace.Folder(Path folder) -> read(folder.toAbsolutePath().resolve(FILE));
        case DataPlace.Postgres(var settings) -> read(settings);
      };
    } catch (IOException e) {
      throw new StorageException(
          "can't read %s in %s: %s".formatted(FILE, place, DataFolder.reason(e)), e);
    } catch (SQLException e) {
      throw new StorageException(StorageException.line(e), e);
    }
  }

  /** Replaces or deletes what is stored, atomically. Durable on return. */
  public static void write(DataPlace place, Optional<String> stage) {
    try {
      switch (place) {
        case DataPlace.Folder(Path folder) -> write(folder.toAbsolutePath(), stage);
        case DataPlace.Postgres(var settings) -> write(settings, stage);
      }
    } catch (IOException e) {
      throw new StorageException(
          "can't write %s in %s: %s".formatted(FILE, place, DataFolder.reason(e)), e);
    } catch (SQLException e) {
      throw new StorageException(StorageException.line(e), e);
    }
  }

  private static Optional<String> read(Path file) throws IOException {
    // Files.exists would also be false for a file that the disk can't read.
    return !Files.isDirectory(file.getParent()) || Files.notExists(file)
        ? Optional.empty()
        : Optional.of(new String(Files.readAllBytes(file), StandardCharsets.UTF_8));
  }

  private static Optional<String> read(PostgresSettings settings) throws SQLException {
    try (Statements sql = PostgresData.visit(settings)) {
      return sql.exists(
              "SELECT 1 FROM pg_tables WHERE schemaname = 'lifecycle' AND tablename = 'node'")
          ? sql.first("SELECT stage FROM lifecycle.node", row -> row.getString(1))
          : Optional.empty();
    }
  }

  private static void write(Path folder, Optional<String> stage) throws IOException {
    Path file = folder.resolve(FILE);
    if (stage.isPresent()) {
      DurableFile.replace(file, stage.get());
    } else {
      Files.deleteIfExists(file);
    }
    DataFolder.syncDirectory(folder);
  }

  private static void write(PostgresSettings settings, Optional<String> stage) throws SQLException {
    try (Statements sql = PostgresData.visit(settings)) {
      sql.begin();
      sql.execute("DROP TABLE IF EXISTS lifecycle.node");
      sql.execute("DROP SCHEMA IF EXISTS lifecycle");
      if (stage.isPresent()) {
        sql.execute("CREATE SCHEMA lifecycle");
        sql.execute("CREATE TABLE lifecycle.node (stage TEXT NOT NULL)");
        sql.update("INSERT INTO lifecycle.node VALUES (?)", stage.get());
      }
      sql.commit();
    }
  }
}
