package dchat.storage;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/**
 * One node's data in a PostgreSQL database: the schemas {@code journal}, {@code chat} and {@code
 * search}. {@link PostgresDriver} stops a second process from using it.
 *
 * <p>Every commit is durable, including those of the chat's tables. Unlike a file's data, the
 * server's could be lost while the node keeps running, and then memory and tables would differ.
 */
public final class PostgresData implements NodeData {
  /** The same as the journal's write timeout. */
  private static final Duration JOURNAL_ANSWERS_WITHIN = Duration.ofSeconds(10);

  /**
   * Far longer than any statement but those that install a snapshot, which have their own limit.
   */
  private static final Duration TABLES_ANSWER_WITHIN = Duration.ofMinutes(5);

  private final PostgresDatabase journal;
  private final PostgresDatabase chat;
  private final PostgresDatabase search;
  private final WriteCheck writeCheck;

  /** Identifies the server that the last check has reached. */
  private volatile Optional<String> serverStart = Optional.empty();

  /** Whether the last check has found another server. */
  private volatile boolean hasJustSwitched;

  private PostgresData(PostgresSettings settings) {
    PoolerCheck.requireOwnSessions(settings);
    int process = ThreadLocalRandom.current().nextInt(1, Integer.MAX_VALUE);
    // With those for writing and for snapshots, at most 19. So four nodes and their checks
    // fit on a server, which allows 100 by default.
    journal = new PostgresDatabase("journal", settings, process, 1, JOURNAL_ANSWERS_WITHIN);
    chat = new PostgresDatabase("chat", settings, process, 6, TABLES_ANSWER_WITHIN);
    search = new PostgresDatabase("search", settings, process, 3, TABLES_ANSWER_WITHIN);
    writeCheck = new WriteCheck(this::write, System::nanoTime);
  }

  /**
   * Opens the database of {@code owner} and creates or migrates what is missing. Checks everything
   * before the first change.
   *
   * @throws StorageException if the server can't be reached or doesn't guarantee durability, or if
   *     the database is in use by another process or belongs to another node
   */
  static PostgresData open(PostgresSettings settings, Identity owner) {
    PostgresData data = new PostgresData(settings);
    List<PostgresDatabase> databases = List.of(data.journal, data.chat, data.search);
    // Holds the lock until the pools have connections.
    try (Statements sql = data.journal.connect()) {
      data.refuseStateWithoutJournal(settings, sql);
      for (PostgresDatabase database : databases) {
        database.refuseOtherThan(owner, sql);
      }
      for (PostgresDatabase database : databases) {
        database.prepare(owner);
      }
      data.journal.writer().getConnection().close();
      data.serverStart = startOfServer(sql);
      return data;
    } catch (SQLException e) {
      data.close();
      throw new StorageException(StorageException.line(e), e);
    } catch (RuntimeException e) {
      data.close();
      throw e;
    }
  }

  /** Returns whether the database has never been used by a node. */
  static boolean isNew(PostgresSettings settings) {
    PostgresDatabase journal = new PostgresData(settings).journal;
    try (Statements sql = journal.connect()) {
      return !journal.exists(sql);
    } catch (SQLException e) {
      throw new StorageException(StorageException.line(e), e);
    }
  }

  /** Opens a connection that no other process may have beside it. */
  static Statements connect(PostgresSettings settings) throws SQLException {
    return new PostgresData(settings).journal.connect();
  }

  /** Opens a connection whether or not a node is using the database. */
  static Statements visit(PostgresSettings settings) throws SQLException {
    return new PostgresDatabase(
            "journal", settings, PostgresDriver.VISITOR, 1, JOURNAL_ANSWERS_WITHIN)
        .connect();
  }

  private void refuseStateWithoutJournal(PostgresSettings settings, Statements sql)
      throws SQLException {
    if (chat.exists(sql) && !journal.exists(sql)) {
      // As in a data folder: this node has lost its term, votes and entries.
      throw new StorageException(
          settings
              + " has a schema chat but no schema journal, so this node's votes and log entries are"
              + " lost; keep this database, and add it as a new node with an empty one");
    }
  }

  @Override
  public Database journal() {
    return journal;
  }

  @Override
  public Database chat() {
    return chat;
  }

  @Override
  public Database search() {
    return search;
  }

  @Override
  public String copyChatAside() {
    return PostgresSetAside.copyOfChat(chat, Instant.now());
  }

  @Override
  public Optional<String> writeTrouble() {
    return writeCheck.trouble();
  }

  /** Uses a new connection, because a node that can't open connections can't continue either. */
  private Optional<String> write() {
    try (Statements sql = journal.connect()) {
      followSwitchover(sql);
      sql.update("UPDATE node_identity SET node_id = node_id");
      return Optional.empty();
    } catch (SQLException e) {
      return Optional.of(StorageException.line(e));
    }
  }

  /** Readers that stayed on a former primary would never fail, but return outdated rows. */
  private void followSwitchover(Statements sql) throws SQLException {
    Optional<String> reached = startOfServer(sql);
    boolean hasSwitched = !reached.equals(serverStart);
    // The first renewal misses connections that are still being opened to the former server.
    if (hasSwitched || hasJustSwitched) {
      List.of(journal, chat, search).forEach(PostgresDatabase::renewConnections);
    }
    serverStart = reached;
    hasJustSwitched = hasSwitched;
  }

  private static Optional<String> startOfServer(Statements sql) throws SQLException {
    return sql.first("SELECT pg_postmaster_start_time()", row -> row.getString(1));
  }

  @Override
  public void close() {
    search.close();
    chat.close();
    journal.close();
  }
}
