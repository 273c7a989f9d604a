package dchat.storage;

import java.sql.SQLException;
import java.util.Arrays;
import java.util.Optional;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.MigrationState;
import org.flywaydb.core.api.callback.BaseCallback;
import org.flywaydb.core.api.callback.Context;
import org.flywaydb.core.api.callback.Event;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.flywaydb.core.api.output.MigrateResult;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Migrates a database to this version's schema. */
final class Migrations {
  private static final Logger LOG = LoggerFactory.getLogger(Migrations.class);

  private Migrations() {}

  /**
   * @param database configured with its data source
   * @param folder the migrations, for example {@code chat/sqlite}
   * @param what the database's name in messages
   * @return the version of the schema
   * @throws StorageException if migrating fails, or the database was written by a newer version
   */
  static String apply(FluentConfiguration database, String folder, String what) {
    Flyway flyway =
        database
            .locations("classpath:db/" + folder)
            // A node that is killed meanwhile has the old tables, which the old version can open.
            .group(true)
            // The identity mark exists before the first migration.
            .baselineOnMigrate(true)
            .baselineVersion("0")
            // Refuse the database of a newer version, because this version doesn't know all its
            // tables.
            .ignoreMigrationPatterns(new String[0])
            .callbacks(new Progress(what))
            .load();
    try {
      MigrateResult migrated = flyway.migrate();
      return Optional.ofNullable(migrated.targetSchemaVersion)
          .orElse(migrated.initialSchemaVersion);
    } catch (FlywayException e) {
      throw new StorageException(
          Damage.isIn(e)
              ? "can't use " + what + ": " + RootCause.describe(e)
              : whyNotMigrated(flyway, what, e),
          e);
    }
  }

  /** Logs that an upgrade begins, because it can take minutes. A new database gets no line. */
  private static final class Progress extends BaseCallback {
    private final String what;
    private boolean begun;

    Progress(String what) {
      this.what = what;
    }

    @Override
    public boolean supports(Event event, Context context) {
      return event == Event.BEFORE_EACH_MIGRATE && !begun;
    }

    @Override
    public void handle(Event event, Context context) {
      begun = true;
      var sql = new Statements(context.getConnection());
      try {
        if (sql.exists("SELECT 1 FROM flyway_schema_history WHERE type = 'SQL'")) {
          LOG.info("migrating {} to this version's schema; the node starts after that", what);
        }
      } catch (SQLException e) {
        throw new FlywayException(e);
      }
    }
  }

  private static String whyNotMigrated(Flyway flyway, String what, FlywayException e) {
    Optional<String> later =
        Arrays.stream(flyway.info().all())
            .filter(migration -> migration.getState() == MigrationState.FUTURE_SUCCESS)
            .map(migration -> migration.getVersion().getVersion())
            .reduce((earlier, next) -> next);
    return later
        .map(
            version ->
                "%s was written by a newer DChat (its tables have version %s); use that version"
                    .formatted(what, version))
        .orElseGet(
            () -> "can't migrate " + what + " to this version's schema: " + RootCause.describe(e));
  }
}
