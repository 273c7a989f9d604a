package dchat.storage;

import java.sql.SQLException;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Recognizes damaged databases, and says what to do with a node whose data can't be used. */
public final class Damage {
  /** Never advises deleting, because damaged data may be the last copy. */
  public static final String REPLACE_NODE =
      "move this node's data aside, then let it rejoin, or restore a backup if it is the only node";

  /** SQLITE_CORRUPT and SQLITE_NOTADB. */
  private static final Set<Integer> SQLITE_CODES = Set.of(11, 26);

  /** PostgreSQL's data_corrupted and index_corrupted. */
  private static final Set<String> POSTGRES_STATES = Set.of("XX001", "XX002");

  private Damage() {}

  /** Returns whether a failure, or one of its causes, means that a database is damaged. */
  public static boolean isIn(Throwable failure) {
    return Stream.iterate(failure, cause -> cause != null, Throwable::getCause)
        .anyMatch(cause -> cause instanceof SQLException said && isDamage(said));
  }

  private static boolean isDamage(SQLException said) {
    return SQLITE_CODES.contains(said.getErrorCode())
        || Optional.ofNullable(said.getSQLState()).filter(POSTGRES_STATES::contains).isPresent();
  }
}
