package dchat.chat;

import dchat.chat.command.SessionRef;
import dchat.storage.Statements;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;
import javax.sql.DataSource;

/**
 * Writes the chat's tables. Every message waits for this, so one connection stays open with
 * prepared statements. Nothing is stored permanently before {@link #commit}.
 *
 * <p>Rows that most commands add are collected and inserted together, before any statement that
 * could read them.
 */
final class ChatTables implements AutoCloseable {

  /** The collected rows include the id of a command that was already accepted. */
  static final class RepeatedException extends SQLException {
    private static final long serialVersionUID = 1L;

    RepeatedException() {
      super("an id was already accepted");
    }
  }

  private final Connection connection;
  private final Statements sql;
  private final SqlDialect dialect;
  private final PreparedStatement begin;
  private final PreparedStatement commit;
  private final BulkInsert accepted;
  private final PreparedStatement selectAccepted;
  private final BulkInsert events;
  private final BulkInsert marks;
  private final PreparedStatement updateApplied;
  private boolean repetitionsExpected;
  private boolean inTransaction;

  private ChatTables(Connection connection) throws SQLException {
    this.connection = connection;
    sql = new Statements(connection);
    dialect = SqlDialect.of(connection);
    begin = connection.prepareStatement(dialect.begin());
    commit = connection.prepareStatement("COMMIT");
    accepted =
        new BulkInsert(
            connection, "chat_accepted (id, log_index, digest)", 3, " ON CONFLICT (id) DO NOTHING");
    selectAccepted =
        connection.prepareStatement("SELECT log_index, digest FROM chat_accepted WHERE id = ?");
    events =
        new BulkInsert(
            connection, "chat_event (log_index, type, id, author, room, text, at, account)", 8, "");
    marks = new BulkInsert(connection, "chat_mark (name, target, log_index)", 3, "");
    updateApplied =
        connection.prepareStatement(
            "UPDATE chat_applied SET log_index = ?, term = ?, applied_at = ?");
  }

  static ChatTables open(DataSource dataSource) throws SQLException {
    Connection connection = dataSource.getConnection();
    try {
      return new ChatTables(connection);
    } catch (SQLException e) {
      connection.close();
      throw e;
    }
  }

  /** Reads the part of the state that is kept in memory. Call it between transactions. */
  ChatView loadView() throws SQLException {
    return sql.first(
            dialect.selectApplied(),
            row ->
                new ChatView(row.getLong(1), row.getLong(2), rooms().load(), moderation().load()))
        .orElseThrow(
            () ->
                new SQLException(
                    "chat_applied is empty: this isn't a chat database, or it is damaged"));
  }

  /** Returns the time of the last applied entry. */
  long appliedAtMillis() throws SQLException {
    return sql.first("SELECT applied_at FROM chat_applied", row -> row.getLong(1)).orElseThrow();
  }

  /** The record of an accepted command. */
  record AcceptedCommand(long index, byte[] digest) {}

  /**
   * Records a command as accepted.
   *
   * @return false, without any effect, if the id is already recorded. If no repetition is expected,
   *     a later {@link RepeatedException} reports that instead
   */
  boolean remember(String id, long index, byte[] digest) throws SQLException {
    accepted.add(id, index, digest);
    return !repetitionsExpected || accepted.insertAll();
  }

  /** Inserts the collected rows. Must be called before they are read, changed or committed. */
  void insertWaiting() throws SQLException {
    if (!accepted.insertAll()) {
      throw new RepeatedException();
    }
    events.insertAll();
    marks.insertAll();
  }

  Optional<AcceptedCommand> findAccepted(String id) throws SQLException {
    insertWaiting();
    selectAccepted.setString(1, id);
    try (ResultSet row = selectAccepted.executeQuery()) {
      return row.next()
          ? Optional.of(new AcceptedCommand(row.getLong(1), row.getBytes(2)))
          : Optional.empty();
    }
  }

  void insert(ChatEvent event, Optional<SessionRef> session) {
    events.add(
        event.index(),
        event.type().wireName(),
        event.id(),
        event.user(),
        event.room(),
        // An edit's text is stored in the message itself.
        event.type() == ChatEvent.Type.MESSAGE_EDIT ? null : event.text().orElse(null),
        event.atMillis(),
        session.map(SessionRef::account).orElse(null));
  }

  /** Marks a new message. */
  void mark(long message, String name) {
    marks.add(name, message, message);
  }

  void setApplied(long index, long term, long atMillis) throws SQLException {
    updateApplied.setLong(1, index);
    updateApplied.setLong(2, term);
    updateApplied.setLong(3, atMillis);
    updateApplied.executeUpdate();
  }

  /** The tables of accounts. */
  AccountTables accounts() {
    return new AccountTables(sql);
  }

  /** The tables of direct messages and read markers. */
  MessageTables conversations() {
    return new MessageTables(sql);
  }

  /** The tables of files. */
  FileTables files() {
    return new FileTables(sql);
  }

  /** The tables of rooms. */
  RoomTables rooms() {
    return new RoomTables(sql);
  }

  HookTables hooks() {
    return new HookTables(sql);
  }

  /** The tables of policy, roles, restrictions and codes. */
  ModerationTables moderation() {
    return new ModerationTables(sql);
  }

  Statements sql() {
    return sql;
  }

  /** For receiving and installing snapshots, between transactions. */
  SnapshotTables snapshots() {
    return new SnapshotTables(connection, dialect);
  }

  /**
   * Begins a transaction that takes the write lock at once. Uses prepared statements instead of the
   * driver's transactions, because the driver prepares these statements each time and begins a new
   * transaction after every commit.
   */
  void begin() throws SQLException {
    begin.execute();
    inTransaction = true;
    repetitionsExpected = false;
  }

  void commit() throws SQLException {
    insertWaiting();
    commit.execute();
    inTransaction = false;
  }

  /** Rolls back the transaction and begins one that expects repeated commands. */
  void beginForRepetitions() throws SQLException {
    accepted.clear();
    events.clear();
    marks.clear();
    rollback();
    begin();
    repetitionsExpected = true;
  }

  private void rollback() throws SQLException {
    sql.execute("ROLLBACK");
    inTransaction = false;
  }

  /** Rolls back uncommitted changes and closes the connection. Never throws. */
  @Override
  public void close() {
    // Roll back explicitly, because a driver or pool might commit an open transaction on close.
    try (connection) {
      if (inTransaction) {
        rollback();
      }
    } catch (SQLException e) {
      // The connection is broken, so the transaction can't be committed either.
    }
  }
}
