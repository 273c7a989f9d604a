package dchat.chat.thread;

import dchat.chat.conversation.Room;
import dchat.storage.Statements;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Writes which messages are replies, and the summaries, in the transaction of its connection. */
public record ThreadTables(Statements sql) {

  private static final String REPLIES =
      "chat_event WHERE thread = ? AND type = 'chat' AND text IS NOT NULL";

  /** Somebody else may register a guest's name later, so the two must not look alike. */
  private static final String AUTHOR = "CASE WHEN account IS NULL THEN '~' ELSE '' END || author";

  /** Where a reply is. */
  public record Position(long root, boolean threadOnly) {}

  public FollowerTables followers() {
    return new FollowerTables(sql);
  }

  /** Returns empty unless the message is a reply. */
  public Optional<Position> position(long message) throws SQLException {
    return sql.first(
        "SELECT thread, thread_only FROM chat_event WHERE log_index = ? AND thread IS NOT NULL",
        row -> new Position(row.getLong(1), row.getLong(2) == 1),
        message);
  }

  /** Puts an event into a thread. The caller updates the summary. */
  public void attach(long event, long root, boolean alsoInRoom) throws SQLException {
    sql.update(
        "UPDATE chat_event SET thread = ?, thread_only = nullif(?, 0) WHERE log_index = ?",
        root,
        alsoInRoom ? 0 : 1,
        event);
  }

  /** Lets a summary follow its root to another conversation. */
  public void move(long root, long conversation) throws SQLException {
    sql.update("UPDATE chat_thread SET conversation = ? WHERE root = ?", conversation, root);
  }

  /** Counts a reply that is newer than all others of its thread. */
  public void added(long root, long conversation, long reply) throws SQLException {
    String author =
        sql.first(
                "SELECT " + AUTHOR + " FROM chat_event WHERE log_index = ?",
                row -> row.getString(1),
                reply)
            .orElseThrow();
    ThreadSummary before = summary(root, reply);
    List<String> authors =
        Stream.concat(Stream.of(author), before.authors().stream())
            .distinct()
            .limit(ThreadSummary.MAX_AUTHORS)
            .toList();
    save(
        root,
        conversation,
        new ThreadSummary(
            before.replies() + 1, reply, 0, authors, before.state(), before.page(), reply));
  }

  /**
   * Updates the summary and the followers after replies were deleted, erased, moved or given to
   * another author. Reads all replies.
   *
   * @param index of the entry; the version stays if it is higher
   */
  public void recount(long root, long conversation, long index) throws SQLException {
    record Author(String name, long replies, long last) {}
    List<Author> authors =
        sql.list(
            "SELECT "
                + AUTHOR
                + ", count(*), max(log_index) FROM "
                + REPLIES
                + " GROUP BY 1 ORDER BY 3 DESC",
            row -> new Author(row.getString(1), row.getLong(2), row.getLong(3)),
            root);
    // The alert goes on in a new thread, so nothing would ever resolve this one.
    sql.update(
        "UPDATE chat_thread SET state = NULL WHERE root = ? AND state IS NOT NULL AND EXISTS"
            + " (SELECT 1 FROM chat_event WHERE log_index = chat_thread.root AND text IS NULL)",
        root);
    ThreadSummary before = summary(root, index);
    if (authors.isEmpty() && before.state().isEmpty() && before.page().isEmpty()) {
      sql.update("DELETE FROM chat_thread WHERE root = ?", root);
    } else {
      save(
          root,
          conversation,
          new ThreadSummary(
              authors.stream().mapToLong(Author::replies).sum(),
              authors.isEmpty() ? 0 : authors.getFirst().last(),
              0,
              authors.stream().limit(ThreadSummary.MAX_AUTHORS).map(Author::name).toList(),
              before.state(),
              before.page(),
              Math.max(index, before.version())));
    }
    followers().forgetMissingReplies(root);
  }

  private void save(long root, long conversation, ThreadSummary summary) throws SQLException {
    sql.update(
        "INSERT INTO chat_thread (root, conversation, replies, last_reply, authors, changed_index)"
            + " VALUES (?, ?, ?, ?, ?, ?) ON CONFLICT (root) DO UPDATE SET replies ="
            + " excluded.replies, last_reply = excluded.last_reply, authors = excluded.authors,"
            + " changed_index = excluded.changed_index",
        root,
        conversation,
        summary.replies(),
        summary.lastReply(),
        String.join(",", summary.authors()),
        summary.version());
  }

  /**
   * Sets the state of an alert.
   *
   * @param state one word
   */
  public void setState(long root, long conversation, String state, long index) throws SQLException {
    sql.update(
        "INSERT INTO chat_thread (root, conversation, replies, last_reply, authors, state,"
            + " changed_index) VALUES (?, ?, 0, 0, '', ?, ?) ON CONFLICT (root) DO UPDATE SET state"
            + " = excluded.state, changed_index = excluded.changed_index",
        root,
        conversation,
        state,
        index);
  }

  /** Gives a thread's summary a new version, after its page has changed. */
  public void touch(long root, long conversation, long index) throws SQLException {
    sql.update(
        "INSERT INTO chat_thread (root, conversation, replies, last_reply, authors, changed_index)"
            + " VALUES (?, ?, 0, 0, '', ?) ON CONFLICT (root) DO UPDATE SET changed_index ="
            + " excluded.changed_index",
        root,
        conversation,
        index);
  }

  /**
   * @param index the version if the message has no thread
   */
  public ThreadSummary summary(long root, long index) throws SQLException {
    return sql.first(
            "SELECT "
                + ThreadSummary.COLUMNS
                + " FROM chat_thread t"
                + ThreadSummary.WITH_PAGE
                + " WHERE t.root = ?",
            row -> ThreadSummary.read(row, 1),
            root)
        .orElseGet(() -> ThreadSummary.empty(index));
  }

  /** Returns whether a message has replies that aren't deleted. */
  public boolean hasReplies(long root) throws SQLException {
    return sql.exists("SELECT 1 FROM chat_thread WHERE root = ? AND replies > 0", root);
  }

  /** Returns whether any event is in the thread of a message, even a deleted reply. */
  public boolean hasEvents(long root) throws SQLException {
    return sql.exists("SELECT 1 FROM chat_event WHERE thread = ? LIMIT 1", root);
  }

  /**
   * A room is public again. Replies of its private time stay with the members, but older roots and
   * their summaries are the same for everybody. So these replies become messages that quote the
   * root.
   */
  public void detachPrivateReplies(Room room, long index) throws SQLException {
    String secret =
        " FROM chat_conversation c JOIN chat_event e ON e.conversation = c.id WHERE c.id = ? AND"
            + " e.log_index > c.private_from AND e.thread < c.private_from";
    long id = room.createdIndex();
    List<Long> roots =
        sql.list("SELECT DISTINCT e.thread" + secret + " ORDER BY 1", row -> row.getLong(1), id);
    if (roots.isEmpty()) {
      return;
    }
    sql.update(
        "INSERT INTO chat_reference (log_index, message) SELECT e.log_index, e.thread"
            + secret
            + " AND e.type = 'chat' ON CONFLICT (log_index) DO NOTHING",
        id);
    String events = " IN (SELECT e.log_index" + secret + ")";
    sql.update("UPDATE chat_activity SET thread = NULL WHERE message" + events, id);
    sql.update(
        "UPDATE chat_event SET thread = NULL, thread_only = NULL WHERE log_index" + events, id);
    for (long root : roots) {
      recount(root, id, index);
    }
  }
}
