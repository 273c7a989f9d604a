package dchat.chat;

import dchat.chat.account.Accounts;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.ChatResult.Rejected;
import dchat.chat.command.CommandCodec;
import dchat.chat.command.LogCommand;
import dchat.chat.file.PartRecovery;
import dchat.chat.retention.LogTime;
import dchat.chat.snapshot.BackupFile;
import dchat.chat.snapshot.ChatSnapshotReader;
import dchat.chat.snapshot.RestoredAccess;
import dchat.chat.snapshot.SnapshotRows;
import dchat.chat.snapshot.SnapshotTables;
import dchat.raft.StateMachine;
import dchat.raft.log.LogEntry;
import dchat.storage.Database;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The chat as a replicated state machine. Its state is in the {@code chat_} tables. Each batch of
 * entries is one transaction, which also stores the index of the last entry. Only the {@link
 * ChatView} and the accounts are kept in memory, too; they are loaded when the tables are opened.
 */
public final class ChatStateMachine implements StateMachine, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ChatStateMachine.class);
  private static final byte[] NO_RESULT = {};
  private static final byte[] MALFORMED = CommandCodec.encode(new Rejected(Reason.MALFORMED));

  private final Set<SnapshotReader> backups = ConcurrentHashMap.newKeySet();
  private final DataSource dataSource;
  private final DataSource reader;
  private final ChatListener listener;
  private final PartRecovery recovery;
  private final Runnable requireSpace;

  /** Empty after a failure, until the next batch opens the tables again. */
  private Optional<ChatTables> tables = Optional.empty();

  private final Accounts accounts = new Accounts();
  private volatile ChatView view;
  private volatile int formatInUse;
  private boolean unverifiedCopy;
  private boolean mayHaveReceivedParts;

  /** Whether a snapshot has left tables that couldn't be dropped. Erasure doesn't reach them. */
  private boolean hasLeftovers;

  /** The chat's time at the last applied entry. */
  private long appliedAtMillis;

  /** Opens the stored state of a replica without peers. */
  public ChatStateMachine(DataSource dataSource, DataSource reader, ChatListener listener) {
    this(dataSource, reader, listener, PartRecovery.NONE, () -> {});
  }

  /**
   * Opens the stored state.
   *
   * @param database a migrated chat database; one connection is kept for writing
   * @param listener notified of every batch after its commit
   * @param recovery supplies snapshots with the parts of files that are damaged here
   * @throws ChatStorageException if the tables can't be read
   */
  public ChatStateMachine(Database database, ChatListener listener, PartRecovery recovery) {
    this(database.writer(), database.snapshots(), listener, recovery, database::requireSpace);
  }

  private ChatStateMachine(
      DataSource dataSource,
      DataSource reader,
      ChatListener listener,
      PartRecovery recovery,
      Runnable requireSpace) {
    this.requireSpace = requireSpace;
    this.recovery = recovery;
    this.dataSource = dataSource;
    this.reader = reader;
    this.listener = listener;
    try {
      ChatTables opened = ChatTables.open(dataSource);
      tables = Optional.of(opened);
      dropLeftovers();
      view = opened.loadView();
      load(opened);
    } catch (SQLException e) {
      close();
      throw new ChatStorageException("the chat tables can't be read: " + e.getMessage(), e);
    }
  }

  /** Returns the state in memory after the last batch. Thread-safe. */
  public ChatView view() {
    return view;
  }

  /** Returns the accounts and their sessions. Thread-safe. */
  public Accounts accounts() {
    return accounts;
  }

  @Override
  public long lastAppliedIndex() {
    return view.appliedIndex();
  }

  @Override
  public Optional<String> historyId() {
    return view.clusterId();
  }

  /**
   * {@inheritDoc}
   *
   * @throws ChatStorageException if the batch couldn't be stored
   */
  @Override
  public List<byte[]> apply(List<LogEntry> entries) {
    if (entries.isEmpty()) {
      return List.of();
    }
    if (mayHaveReceivedParts) {
      // The log can replace the snapshot after all, and it contains those parts, too.
      inSnapshotTables(SnapshotTables::discardReceivedParts);
      mayHaveReceivedParts = false;
    }
    try {
      return store(begun(), entries);
    } catch (SQLException e) {
      close();
      throw new ChatStorageException("a batch couldn't be stored: " + e.getMessage(), e);
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  /**
   * Begins a transaction. If the connection broke while it was idle, for example because the
   * database server restarted, opens a new one. Nothing is lost then.
   */
  private ChatTables begun() throws SQLException {
    ChatTables open = reopenedTables();
    try {
      open.begin();
      return open;
    } catch (SQLException broken) {
      close();
      ChatTables again = reopenedTables();
      again.begin();
      return again;
    }
  }

  private List<byte[]> store(ChatTables open, List<LogEntry> entries) throws SQLException {
    requireConsecutive(entries, view.appliedIndex() + 1);
    Set<Long> failing = new HashSet<>();
    try {
      return storeAll(open, entries, failing);
    } catch (ChatTables.RepeatedException | RuleException e) {
      // Rare: usually a client has repeated a command because it didn't receive the answer. No
      // entry is blamed yet, because the cause may be a waiting row of an earlier one.
    } catch (SQLException e) {
      if (!StorableValues.wereRefused(e)) {
        throw e;
      }
    }
    while (true) {
      open.beginOneByOne();
      try {
        return storeAll(open, entries, failing);
      } catch (RuleException e) {
        LOG.error("{}, so it has no effect. Please report this", e.getMessage(), e.getCause());
        failing.add(e.index);
      }
    }
  }

  /**
   * A rule has failed because of a mistake in the program, or the database refuses its values. It
   * fails on every replica, so each of them has to continue without the entry, or the whole chat
   * would stop.
   */
  private static final class RuleException extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private final long index;

    RuleException(long index, Exception cause) {
      super("entry " + index + " can't be applied", cause);
      this.index = index;
    }
  }

  /**
   * @param failing entries that have no effect, because their rules fail
   */
  private List<byte[]> storeAll(ChatTables open, List<LogEntry> entries, Set<Long> failing)
      throws SQLException {
    Accounts.Draft draft = accounts.draft();
    var batch = new CommandBatch(open, view, draft, formatInUse);
    var rules = new Rules(batch);
    if (view.appliedIndex() == 0) {
      rules.begin(entries.getFirst().timestampMillis());
    }
    List<byte[]> results = new ArrayList<>(entries.size());
    long atMillis = appliedAtMillis;
    for (LogEntry entry : entries) {
      var now = new Moment(entry.index(), entry.timestampMillis());
      if (LogTime.wentBack(atMillis, now.atMillis()) && batch.ruleSet().correctsTime()) {
        if (new LogTime(open.sql()).followsBack(atMillis, now.atMillis())) {
          rules.timeWentBack(now);
        } else {
          now = new Moment(entry.index(), atMillis);
        }
      }
      atMillis = now.atMillis();
      batch.setClock(entry.timestampMillis());
      RuleSet before = batch.ruleSet();
      if (entry.kind() == LogEntry.Kind.COMMAND
          && batch.reaches(LogCommand.formatOf(entry.payload()))) {
        rules = new Rules(batch);
        rules.upgradedFrom(before, now);
      }
      results.add(apply(entry, now, batch, rules, failing));
    }
    LogEntry last = entries.getLast();
    if (batch.highestFormat() > formatInUse) {
      open.saveHighestFormat(batch.highestFormat());
    }
    open.setApplied(last.index(), last.term(), atMillis);
    open.commit();
    accounts.accept(draft);
    formatInUse = batch.highestFormat();
    appliedAtMillis = atMillis;
    view =
        new ChatView(
            last.index(),
            last.term(),
            batch.rooms(),
            batch.roomsById(),
            batch.moderation(),
            batch.countedTime());
    listener.onApplied(last.index(), batch.events());
    return results;
  }

  private static byte[] apply(
      LogEntry entry, Moment now, CommandBatch batch, Rules rules, Set<Long> failing)
      throws SQLException {
    if (entry.kind() != LogEntry.Kind.COMMAND) {
      return NO_RESULT;
    }
    if (LogCommand.isOfLaterFormat(entry.payload())) {
      // Don't skip the entry, or this replica's tables would differ from those of newer nodes. It
      // is applied after this node has been upgraded.
      throw new ChatStorageException(
          "entry " + entry.index() + " was written by a newer version of DChat: upgrade this node");
    }
    if (failing.contains(entry.index())) {
      return MALFORMED;
    }
    LogCommand command;
    try {
      command = LogCommand.decode(entry.payload());
    } catch (RuntimeException e) {
      // The bytes are committed, so every replica must continue after them, even if they make no
      // sense.
      return MALFORMED;
    }
    try {
      byte[] result = CommandCodec.encode(rules.apply(command, now));
      batch.tables().endEntry();
      return result;
    } catch (SQLException e) {
      if (StorableValues.wereRefused(e)) {
        throw new RuleException(entry.index(), e);
      }
      throw e;
    } catch (ChatStorageException e) {
      throw e;
    } catch (RuntimeException e) {
      throw new RuleException(entry.index(), e);
    }
  }

  // --- formats

  @Override
  public int formatOf(byte[] command) {
    return LogCommand.formatOf(command);
  }

  @Override
  public int readableFormat() {
    return LogCommand.LATEST_FORMAT;
  }

  @Override
  public int formatInUse() {
    return formatInUse;
  }

  // --- snapshots

  @Override
  public long makeDurable() {
    if (hasLeftovers) {
      dropLeftovers();
    }
    inSnapshotTables(SnapshotTables::makeDurable);
    return view.appliedIndex();
  }

  @Override
  public SnapshotReader openSnapshot() {
    var opened = new ChatSnapshotReader(reader, recovery);
    backups.add(opened);
    opened.whenClosed(() -> backups.remove(opened));
    return opened;
  }

  @Override
  public boolean isBeingBackedUp() {
    return !backups.isEmpty();
  }

  @Override
  public Optional<SnapshotReader> openSnapshotForPeer() {
    return Optional.of(ChatSnapshotReader.forPeer(reader, recovery));
  }

  @Override
  public Optional<byte[]> installedLabel() {
    try {
      return reopenedTables().snapshots().label();
    } catch (SQLException e) {
      throw failed(e);
    }
  }

  @Override
  public SnapshotWriter receiveSnapshot() {
    inSnapshotTables(SnapshotTables::prepare);
    hasLeftovers = false;
    return new SnapshotWriter() {
      private Optional<byte[]> request = Optional.empty();

      @Override
      public void write(byte[] chunk) {
        request = Optional.empty();
        if (SnapshotRows.endsTables(chunk)) {
          inSnapshotTables(tables -> request = Optional.of(tables.requestParts()));
          return;
        }
        requireSpace.run();
        List<SnapshotRows.Row> rows = SnapshotRows.decode(chunk);
        mayHaveReceivedParts = true;
        inSnapshotTables(tables -> tables.insert(rows));
      }

      @Override
      public Optional<byte[]> request() {
        return request;
      }

      @Override
      public void install(byte[] label) {
        inSnapshotTables(tables -> tables.install(label));
        mayHaveReceivedParts = false;
        reloadView();
      }

      @Override
      public void close() {
        dropLeftovers();
      }
    };
  }

  private void dropLeftovers() {
    try {
      reopenedTables().snapshots().drop();
      hasLeftovers = false;
    } catch (SQLException e) {
      hasLeftovers = true;
      LOG.warn("tables that a snapshot has left can't be dropped yet: {}", e.getMessage());
    }
  }

  /**
   * Durably replaces the current state by a backup. Sessions, invitations and reset codes end; see
   * {@link RestoredAccess}.
   *
   * @throws dchat.backup.UnusableBackup if it turns out to be unusable; the state is unchanged then
   */
  public RestoredAccess restore(BackupFile backup, RestoredAccess.Tokens tokens) {
    try (SnapshotWriter writer = receiveSnapshot()) {
      backup.writeTo(writer);
      writer.install(NO_RESULT);
    }
    long begunAtMillis = System.currentTimeMillis() - new Random().nextLong(1_800_000);
    try {
      RestoredAccess access = reopenedTables().snapshots().beginAnew(backup, begunAtMillis, tokens);
      reloadView();
      return access;
    } catch (SQLException e) {
      throw failed(e);
    }
  }

  /** Returns whether the state comes from a snapshot, and wasn't compared with others since. */
  public boolean isUnverifiedCopy() {
    return unverifiedCopy;
  }

  /** Records that a majority has had the same tables since the last snapshot. */
  public void confirmCopy() {
    inSnapshotTables(SnapshotTables::confirmCopy);
    unverifiedCopy = false;
  }

  private interface SnapshotStep {
    void on(SnapshotTables tables) throws SQLException;
  }

  private void inSnapshotTables(SnapshotStep step) {
    try {
      step.on(reopenedTables().snapshots());
    } catch (SQLException e) {
      throw failed(e);
    }
  }

  /** Loads everything that is kept in memory besides the view. */
  private void load(ChatTables open) throws SQLException {
    accounts.reset(open.accounts().load(), open.accounts().loadDeletedNames());
    formatInUse = Math.max(LogCommand.FIRST_FORMATS, open.highestFormat());
    appliedAtMillis = open.appliedAtMillis();
    unverifiedCopy = open.snapshots().isUnverifiedCopy();
    mayHaveReceivedParts |= open.snapshots().hasReceivedParts();
  }

  private void reloadView() {
    try {
      ChatTables open = reopenedTables();
      load(open);
      view = open.loadView();
    } catch (SQLException e) {
      throw failed(e);
    }
    listener.onReset(view.appliedIndex());
  }

  private ChatStorageException failed(SQLException e) {
    close();
    return new ChatStorageException("a snapshot couldn't be stored: " + e.getMessage(), e);
  }

  private ChatTables reopenedTables() throws SQLException {
    if (tables.isEmpty()) {
      ChatTables opened = ChatTables.open(dataSource);
      tables = Optional.of(opened);
      ChatView stored = opened.loadView();
      // A commit may have been stored although it was reported as failed.
      boolean unannounced = stored.appliedIndex() != view.appliedIndex();
      load(opened);
      view = stored;
      if (unannounced) {
        listener.onReset(stored.appliedIndex());
      }
    }
    return tables.orElseThrow();
  }

  private static void requireConsecutive(List<LogEntry> entries, long first) {
    long expected = first;
    for (LogEntry entry : entries) {
      if (entry.index() != expected) {
        throw new IllegalArgumentException(
            "entry " + entry.index() + " where entry " + expected + " belongs");
      }
      expected++;
    }
  }

  /** Closes the writing connection. */
  @Override
  public void close() {
    tables.ifPresent(ChatTables::close);
    tables = Optional.empty();
  }
}
