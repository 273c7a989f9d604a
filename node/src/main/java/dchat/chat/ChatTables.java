package dchat.chat;

import dchat.chat.account.AccountTables;
import dchat.chat.account.CodeTables;
import dchat.chat.attention.ActivityTables;
import dchat.chat.attention.PreferenceTables;
import dchat.chat.attention.SubscriptionTables;
import dchat.chat.command.SessionRef;
import dchat.chat.conversation.DeletedRoomTables;
import dchat.chat.conversation.DirectTables;
import dchat.chat.conversation.MembershipTables;
import dchat.chat.conversation.RoomTables;
import dchat.chat.event.ChatEvent;
import dchat.chat.file.FileTables;
import dchat.chat.message.MessageTables;
import dchat.chat.moderation.ModerationTables;
import dchat.chat.retention.LogTime;
import dchat.chat.snapshot.SnapshotTables;
import dchat.chat.thread.ThreadTables;
import dchat.chat.webhook.HookTables;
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
 * <p>Rows that most commands add are collected and inserted together. Every statement inserts them
 * first, so no rule can tell where a batch began.
 */
public final class ChatTables implements AutoCloseable {

  /** The collected rows include the id of a command that was already accepted. */
  static final class RepeatedException extends SQLException {
    private static final long serialVersionUID = 1L;

    RepeatedException() {
      super("an id was already accepted");
    }
  }

  private static final String SELECT_ACCEPTED =
      "SELECT log_index, digest FROM chat_accepted WHERE id = ?";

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
  private boolean oneByOne;
  private boolean checksValues;
  private boolean inTransaction;
  private long lastConversation;

  private ChatTables(Connection connection) throws SQLException {
    this.connection = connection;
    sql = new Statements(connection, this::beforeStatement);
    dialect = SqlDialect.of(connection);
    begin = connection.prepareStatement(dialect.begin());
    commit = connection.prepareStatement("COMMIT");
    accepted =
        new BulkInsert(
            connection,
            "chat_accepted (id, log_index, digest)",
            3,
            " ON CONFLICT (id) DO NOTHING",
            this::check);
    selectAccepted = connection.prepareStatement(SELECT_ACCEPTED);
    events =
        new BulkInsert(
            connection,
            "chat_event (log_index, type, id, author, conversation, text, at, account)",
            8,
            "",
            this::check);
    marks = new BulkInsert(connection, "chat_mark (name, target, log_index)", 3, "", this::check);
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
                new ChatView(
                    row.getLong(1),
                    row.getLong(2),
                    rooms().load(),
                    moderation().load(),
                    new LogTime(sql).counted()))
        .orElseThrow(
            () ->
                new SQLException(
                    "chat_applied is empty: this isn't a chat database, or it is damaged"));
  }

  /** Returns the time of the last applied entry. */
  long appliedAtMillis() throws SQLException {
    return sql.first("SELECT applied_at FROM chat_applied", row -> row.getLong(1)).orElseThrow();
  }

  /**
   * Returns the highest format of the commands applied so far; 0 if all were of the oldest formats.
   */
  int highestFormat() throws SQLException {
    return sql.first("SELECT highest FROM chat_format", row -> row.getInt(1)).orElse(0);
  }

  void saveHighestFormat(int format) throws SQLException {
    sql.update(
        "INSERT INTO chat_format (only_row, highest) VALUES (1, ?)"
            + " ON CONFLICT (only_row) DO UPDATE SET highest = excluded.highest",
        format);
  }

  /** The record of an accepted command. */
  record AcceptedCommand(long index, byte[] digest) {}

  /**
   * Records a command as accepted.
   *
   * @return false, without any effect, if the id is already recorded. Unless entries are applied
   *     one by one, a later {@link RepeatedException} reports that instead
   */
  boolean remember(String id, long index, byte[] digest) throws SQLException {
    accepted.add(id, index, digest);
    return !oneByOne || accepted.insertAll();
  }

  /** Decides whether values are refused that only one kind of database stores as they are. */
  void checkValues(boolean checks) {
    checksValues = checks;
  }

  private void check(String statement, Object[] values) throws SQLException {
    if (checksValues) {
      StorableValues.check(statement, values);
    }
  }

  private void beforeStatement(String statement, Object... values) throws SQLException {
    insertWaiting();
    check(statement, values);
  }

  /** Ends the changes of one entry. */
  void endEntry() throws SQLException {
    if (oneByOne) {
      insertWaiting();
    }
  }

  private void insertWaiting() throws SQLException {
    if (!accepted.insertAll()) {
      throw new RepeatedException();
    }
    events.insertAll();
    marks.insertAll();
  }

  Optional<AcceptedCommand> findAccepted(String id) throws SQLException {
    beforeStatement(SELECT_ACCEPTED, id);
    selectAccepted.setString(1, id);
    try (ResultSet row = selectAccepted.executeQuery()) {
      return row.next()
          ? Optional.of(new AcceptedCommand(row.getLong(1), row.getBytes(2)))
          : Optional.empty();
    }
  }

  public void insert(ChatEvent event, long conversation, Optional<SessionRef> session)
      throws SQLException {
    // To undo a statement with several rows, SQLite copies the pages that it changes, beyond 64 KiB
    // into a temporary file. Each conversation adds pages of three indexes. temp_store = MEMORY
    // would avoid the file too, but restoring a room would then hold all of its pages in memory.
    if (dialect == SqlDialect.SQLITE && conversation != lastConversation) {
      events.insertAll();
    }
    lastConversation = conversation;
    events.add(
        event.index(),
        event.type().wireName(),
        event.id(),
        event.user(),
        conversation,
        // An edit's text is stored in the message itself.
        event.type() == ChatEvent.Type.MESSAGE_EDIT ? null : event.text().orElse(null),
        event.atMillis(),
        session.map(SessionRef::account).orElse(null));
  }

  /** Marks a new message. */
  public void mark(long message, String name) throws SQLException {
    marks.add(name, message, message);
  }

  void setApplied(long index, long term, long atMillis) throws SQLException {
    updateApplied.setLong(1, index);
    updateApplied.setLong(2, term);
    updateApplied.setLong(3, atMillis);
    updateApplied.executeUpdate();
  }

  /** The tables of accounts. */
  public AccountTables accounts() {
    return new AccountTables(sql);
  }

  public CodeTables codes() {
    return new CodeTables(sql);
  }

  public MessageTables messages() {
    return new MessageTables(sql);
  }

  public MembershipTables memberships() {
    return new MembershipTables(sql);
  }

  public ThreadTables threads() {
    return new ThreadTables(sql);
  }

  public ActivityTables activity() {
    return new ActivityTables(sql);
  }

  public SubscriptionTables subscriptions() {
    return new SubscriptionTables(sql);
  }

  public PreferenceTables preferences() {
    return new PreferenceTables(sql);
  }

  public DirectTables directs() {
    return new DirectTables(sql);
  }

  public DeletedRoomTables deletedRooms() {
    return new DeletedRoomTables(sql);
  }

  /** The tables of files. */
  public FileTables files() {
    return new FileTables(sql);
  }

  /** The tables of rooms. */
  public RoomTables rooms() {
    return new RoomTables(sql);
  }

  public HookTables hooks() {
    return new HookTables(sql);
  }

  /** The tables of policy, roles and restrictions. */
  public ModerationTables moderation() {
    return new ModerationTables(sql);
  }

  public Statements sql() {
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
    oneByOne = false;
  }

  void commit() throws SQLException {
    insertWaiting();
    commit.execute();
    inTransaction = false;
  }

  /**
   * Rolls back the transaction and begins a slower one, in which no row waits beyond its entry. So
   * repeated commands and refused rows are noticed at the entry that they belong to.
   */
  void beginOneByOne() throws SQLException {
    rollback();
    begin();
    oneByOne = true;
  }

  private void rollback() throws SQLException {
    accepted.clear();
    events.clear();
    marks.clear();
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
