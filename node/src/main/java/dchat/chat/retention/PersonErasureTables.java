package dchat.chat.retention;

import dchat.chat.Schema;
import dchat.chat.account.Accounts;
import dchat.chat.conversation.Conversations;
import dchat.chat.conversation.DirectTables;
import dchat.chat.conversation.MembershipTables;
import dchat.chat.file.FileTables;
import dchat.chat.retention.ErasureTaskTables.Task;
import dchat.storage.Statements;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** Erases what is stored about an account or a guest. */
public class PersonErasureTables {
  private static final String NAME = "(SELECT name FROM chat_account WHERE id = ?)";

  private static final String BY_GUEST = "account IS NULL AND lower(author) = ?";

  private static final String IN_RANGE =
      " AND log_index > ? AND log_index <= ? AND type NOT LIKE 'room%'";

  private final Statements sql;
  private final ThreadErasureTables threads;
  private final boolean keepsChoices;

  public PersonErasureTables(Statements sql, EventErasureTables events, boolean keepsChoices) {
    this.keepsChoices = keepsChoices;
    this.sql = sql;
    threads = new ThreadErasureTables(sql, events);
  }

  /** Erases what is stored about a person besides messages. */
  void erase(long account) throws SQLException {
    Schema.delete(sql, Schema.Use.OF_ACCOUNT, "?", account);
    sql.update(
        "DELETE FROM chat_reported WHERE report IN (SELECT id FROM chat_report WHERE reporter = ?)",
        account);
    sql.update("DELETE FROM chat_report WHERE reporter = ?", account);
    sql.update("DELETE FROM chat_restriction WHERE subject = 'account' AND account = ?", account);
    sql.update(
        "UPDATE chat_audit SET actor = ?, address = '' WHERE account = ?",
        "account " + account,
        account);
    sql.update(
        "UPDATE chat_audit SET target = ?, reason = '' WHERE subject = ?",
        "account " + account,
        account);
    FileTables.erasePicture(sql, account);
  }

  /** Bans and mutes keep the name, because they would otherwise stop working. */
  void renameGuestInAuditLog(String name, String replacement) throws SQLException {
    String guest = "~" + Statements.lower(name);
    sql.update(
        "UPDATE chat_audit SET actor = ? WHERE account = 0 AND lower(actor) = ?",
        replacement,
        guest);
    // A target may go on with " in ROOM". LIKE would take an underscore in the name for a wildcard.
    sql.update(
        """
        UPDATE chat_audit SET target = ? || substr(target, %1$d), reason = ''
        WHERE subject = 0 AND lower(substr(target || ' ', 1, %1$d)) = ?
        """
            .formatted(guest.length() + 1),
        replacement,
        guest + " ");
  }

  /**
   * Erases the person's next messages, from where the task has stopped.
   *
   * @param index of the entry that erases
   * @return the log index up to which they are erased now
   */
  long eraseMessages(Task task, long index) throws SQLException {
    boolean isGuest = task.guest().isPresent();
    String written = (isGuest ? BY_GUEST : "account = ?") + IN_RANGE;
    Object person = isGuest ? Statements.lower(task.guest().get()) : task.account();
    if (!isGuest && task.doneIndex() == 0) {
      eraseTopics(task.account());
    }
    long after = task.doneIndex();
    long upTo = endOfPart(written, partOfPerson(), person, after, task.nextStop());
    // Messages in threads cost more than others, so a step takes fewer of them.
    String inThreads = written + " AND " + ThreadErasureTables.IN_THREAD;
    upTo = endOfPart(inThreads, ErasureTables.PART, person, after, upTo);
    // With the condition itself, each table's statement would search the whole range again.
    List<Long> events =
        sql.list(
            "SELECT log_index FROM chat_event WHERE " + written,
            row -> row.getLong(1),
            person,
            after,
            upTo);
    threads.erase(index, "log_index" + ThreadErasureTables.among(events));
    if (!isGuest) {
      new DirectTables(sql).eraseEmpty(keepsChoices);
    }
    return upTo;
  }

  /** Returns how many events of a person one step erases. */
  protected int partOfPerson() {
    return 5 * ErasureTables.PART;
  }

  /** Returns the index up to which at most so many events meet a condition. */
  private long endOfPart(String condition, int events, Object person, long after, long upTo)
      throws SQLException {
    return sql.first(
            "SELECT log_index FROM chat_event WHERE "
                + condition
                + " ORDER BY log_index LIMIT 1 OFFSET "
                + (events - 1),
            row -> row.getLong(1),
            person,
            after,
            upTo)
        .orElse(upTo);
  }

  /** Returns in how many entries of the log one step replaces the name. */
  protected long partOfRenaming() {
    return ErasureTaskTables.ENTRIES_PER_STEP / 2;
  }

  /** Replaces the person's name in the events that stay, in a range of the log. */
  void renameInEvents(Task task, long after, long upTo) throws SQLException {
    String rename = "UPDATE chat_event SET author = ? WHERE log_index > ? AND log_index <= ? AND ";
    if (task.guest().isPresent()) {
      long end = Math.min(upTo, task.index());
      sql.update(
          rename + BY_GUEST,
          "guest-" + task.index(),
          after,
          end,
          Statements.lower(task.guest().get()));
    } else {
      eraseNameInRooms(task.account(), after, upTo);
      sql.update(rename + "account = ?", "account-" + task.account(), after, upTo, task.account());
    }
  }

  /**
   * Replaces an account's name in everything else that stays. This is a task's last step.
   *
   * @param inAcceptances whether that includes the invitations that existing accounts have accepted
   */
  void eraseName(Task task, boolean inAcceptances) throws SQLException {
    if (task.guest().isPresent()) {
      return;
    }
    long account = task.account();
    FileTables.eraseUnsent(sql, account);
    eraseTraces(account);
    String actions = inAcceptances ? "('register', 'accept-invitation')" : "('register')";
    for (String name :
        List.of(
            "chat_invitation SET made_by = ? WHERE made_by = " + NAME,
            "chat_audit SET reason = 'invited by ' || ? WHERE action IN "
                + actions
                + " AND reason = 'invited by ' || "
                + NAME,
            "chat_room_notice SET author = ? WHERE author = " + NAME,
            "chat_reported SET author = ? WHERE account = ?",
            "chat_account SET name = ? WHERE id = ?")) {
      sql.update("UPDATE " + name, "account-" + account, account);
    }
  }

  protected void eraseTraces(long account) throws SQLException {
    new MembershipTables(sql).removeFromRooms(account);
    reserveName(account);
  }

  /** Erases topics that this account has set, including those that rooms still have. */
  protected void eraseTopics(long account) throws SQLException {
    String topics = "chat_event WHERE type = 'room_topic' AND account = ?";
    sql.update(
        "UPDATE chat_conversation SET topic = '' WHERE (name, topic) IN (SELECT %s, text FROM %s)"
            .formatted(Conversations.ROOM_NOW, topics),
        account);
    sql.update("DELETE FROM " + topics, account);
  }

  /**
   * Some events of rooms have the name of their author, but not the account. Only events from the
   * account's lifetime belong to it, because others may have used the name before and after.
   */
  protected void eraseNameInRooms(long account, long after, long upTo) throws SQLException {
    sql.update(
        "UPDATE chat_event SET author = ? WHERE account IS NULL AND type LIKE 'room%'"
            + " AND log_index > ? AND log_index <= ? AND author = "
            + NAME
            + " AND at <= (SELECT deleted_at FROM chat_account WHERE id = ?)",
        "account-" + account,
        Math.max(account, after),
        upTo,
        account,
        account);
  }

  /** Others would mistake a new user of the name for the erased person. */
  private void reserveName(long account) throws SQLException {
    record Former(String name, long deletedAt) {}
    Optional<Former> former =
        sql.first(
            "SELECT name, deleted_at FROM chat_account WHERE id = ?",
            row -> new Former(row.getString(1), row.getLong(2)),
            account);
    if (former.isPresent()) {
      sql.update(
          "INSERT INTO chat_reserved_name (hash, deleted_at) VALUES (?, ?)"
              + " ON CONFLICT (hash) DO UPDATE SET deleted_at = excluded.deleted_at",
          Accounts.hash(former.get().name()),
          former.get().deletedAt());
    }
  }

  void freeNamesDeletedBefore(long millis) throws SQLException {
    sql.update("DELETE FROM chat_reserved_name WHERE deleted_at < ?", millis);
  }

  /** Returns whether a deleted account still has its name. */
  boolean isFormer(long account) throws SQLException {
    return sql.exists(
        "SELECT 1 FROM chat_account WHERE id = ? AND deleted_at IS NOT NULL AND name <> ?",
        account,
        "account-" + account);
  }
}
