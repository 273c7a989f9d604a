package dchat.chat.message;

import dchat.chat.Schema;
import dchat.chat.account.Account;
import dchat.chat.conversation.Conversations;
import dchat.chat.conversation.Place;
import dchat.chat.conversation.Visibility;
import dchat.chat.file.FileTables;
import dchat.chat.thread.FollowerTables;
import dchat.storage.Statements;
import java.sql.SQLException;
import java.util.Optional;

/** Finds and changes messages, in the transaction of its connection. */
public record MessageTables(Statements sql) {
  /** The mark of messages that a webhook has posted. */
  private static final String WEBHOOK = "webhook";

  /**
   * A message in any conversation.
   *
   * @param account the author's; 0 for a guest's message
   * @param text empty if it was deleted
   */
  public record Message(long index, String id, String author, long account, Optional<String> text) {

    boolean isOf(Account other) {
      return account == other.id();
    }

    public MessageDetails.Quote quoted() {
      return MessageDetails.Quote.of(id, author, text);
    }
  }

  /** Finds the message that was posted in a conversation at this index, whoever may read it. */
  Optional<Message> find(long index, Place place) throws SQLException {
    return sql.first(
        "SELECT id, author, account, text FROM chat_event WHERE log_index = ? AND conversation = ?"
            + " AND type = 'chat'",
        row ->
            new Message(
                index,
                row.getString(1),
                row.getString(2),
                row.getLong(3),
                Optional.ofNullable(row.getString(4))),
        index,
        place.id());
  }

  /** Returns the name that a message's room had when it was posted. */
  String roomThen(long message) throws SQLException {
    String query = "SELECT " + Conversations.ROOM_THEN + " FROM chat_event WHERE log_index = ?";
    return sql.first(query, row -> row.getString(1), message).orElseThrow();
  }

  /** Deletes the text of a message in a room, including earlier versions. */
  void deleteText(long message) throws SQLException {
    sql.update("UPDATE chat_event SET text = NULL WHERE log_index = ?", message);
    boolean isOfWebhook = isMarked(message, WEBHOOK);
    forgetChanges(message);
    if (isOfWebhook) {
      markAsOfWebhook(message);
    }
  }

  void markAsOfWebhook(long message) throws SQLException {
    mark(message, WEBHOOK, true, message);
  }

  /** Records the index before which a message without the mark may be a webhook's, too. */
  public void startMarkingWebhooks(long index) throws SQLException {
    if (sql.exists("SELECT 1 FROM chat_event LIMIT 1")) {
      // No message or room has this target, so no erasure removes the row.
      mark(-1, "webhooksSince", true, index);
    }
  }

  private void forgetChanges(long message) throws SQLException {
    FileTables.eraseOf(sql, "?", message);
    Schema.delete(sql, Schema.Use.OF_TEXT, "?", message);
  }

  /** Deletes the text of a direct message, with the events that have changed it. Quotes stay. */
  void deleteDirectText(long message) throws SQLException {
    deleteChangingEvents(message);
    sql.update(
        """
        DELETE FROM chat_reference WHERE message = ? AND NOT EXISTS
          (SELECT 1 FROM chat_event e WHERE e.log_index = chat_reference.log_index)
        """,
        message);
    deleteText(message);
  }

  /** Deletes a direct message as 0.12.0 did. Only the event of its deletion remains. */
  void deleteDirect(long message) throws SQLException {
    sql.update("DELETE FROM chat_event WHERE log_index = ?", message);
    new FollowerTables(sql).forgetRoot(message);
    forgetReferences(message);
    forgetChanges(message);
  }

  /** The same, but keeps the message's place for the events of its thread. */
  void deleteDirectRoot(long message) throws SQLException {
    forgetReferences(message);
    deleteText(message);
  }

  private void forgetReferences(long message) throws SQLException {
    deleteChangingEvents(message);
    sql.update("DELETE FROM chat_reference WHERE message = ?", message);
  }

  private void deleteChangingEvents(long message) throws SQLException {
    sql.update(
        "DELETE FROM chat_event WHERE type <> 'chat'"
            + " AND log_index IN (SELECT log_index FROM chat_reference WHERE message = ?)",
        message);
  }

  /** Returns whether an account may read a message, or could before it was deleted. */
  public boolean mayRead(long message, long account) throws SQLException {
    return sql.exists(
        "SELECT 1 FROM chat_event, chat_account a WHERE log_index = ? AND a.id = ? AND "
            + Visibility.readableBy("a.id"),
        message,
        account);
  }

  /** Replaces the text of a message and keeps the old one. */
  void edit(Message message, String text, long index, long atMillis) throws SQLException {
    sql.update(
        "INSERT INTO chat_edit (message, log_index, replaced, at) VALUES (?, ?, ?, ?)",
        message.index(),
        index,
        message.text().orElseThrow(),
        atMillis);
    sql.update("UPDATE chat_event SET text = ? WHERE log_index = ?", text, message.index());
  }

  /**
   * @return false if the reaction already exists
   */
  public boolean addReaction(long message, String emoji, long account, long index)
      throws SQLException {
    return sql.update(
            "INSERT INTO chat_reaction (message, emoji, account, log_index) VALUES (?, ?, ?, ?)"
                + " ON CONFLICT (message, emoji, account) DO NOTHING",
            message,
            emoji,
            account,
            index)
        == 1;
  }

  /**
   * @return false if there is no such reaction
   */
  boolean deleteReaction(long message, String emoji, long account) throws SQLException {
    return sql.update(
            "DELETE FROM chat_reaction WHERE message = ? AND emoji = ? AND account = ?",
            message,
            emoji,
            account)
        == 1;
  }

  /** Returns how many different emoji a message has, not counting this one. */
  public int countOtherEmoji(long message, String emoji) throws SQLException {
    return sql.first(
            "SELECT count(DISTINCT emoji) FROM chat_reaction WHERE message = ? AND emoji <> ?",
            row -> row.getInt(1),
            message,
            emoji)
        .orElseThrow();
  }

  /**
   * Marks a message or a room, or removes the mark.
   *
   * @param target the log index at which the message was posted, or the room was created
   * @return false if that changes nothing
   */
  boolean mark(long target, String name, boolean added, long index) throws SQLException {
    return added
        ? sql.update(
                "INSERT INTO chat_mark (name, target, log_index) VALUES (?, ?, ?)"
                    + " ON CONFLICT (name, target) DO NOTHING",
                name,
                target,
                index)
            == 1
        : sql.update("DELETE FROM chat_mark WHERE name = ? AND target = ?", name, target) == 1;
  }

  boolean isMarked(long target, String name) throws SQLException {
    return sql.exists("SELECT 1 FROM chat_mark WHERE name = ? AND target = ?", name, target);
  }

  /** Records which message an event answers, edits or reacts to. */
  public void refer(long index, long message) throws SQLException {
    sql.update("INSERT INTO chat_reference (log_index, message) VALUES (?, ?)", index, message);
  }

  public boolean generalHasMessages() throws SQLException {
    return sql.exists("SELECT 1 FROM chat_event WHERE conversation = 0 AND type = 'chat' LIMIT 1");
  }

  /** Returns whether a message exists and wasn't deleted. */
  public boolean isThere(long message) throws SQLException {
    return sql.exists("SELECT 1 FROM chat_event WHERE log_index = ? AND text IS NOT NULL", message);
  }

  /**
   * Gives an imported message to the account of its author, who has registered since.
   *
   * @return false if it has an account already
   */
  public boolean assign(long message, Account author) throws SQLException {
    return sql.update(
            "UPDATE chat_event SET account = ?, author = ? WHERE log_index = ? AND account IS NULL"
                + " AND EXISTS (SELECT 1 FROM chat_mark WHERE name = 'imported' AND target ="
                + " chat_event.log_index)",
            author.id(),
            author.name(),
            message)
        == 1;
  }

  /** The same for a direct message, which has belonged to a placeholder. */
  public void setAuthor(long message, Account author) throws SQLException {
    sql.update(
        "UPDATE chat_event SET account = ?, author = ? WHERE log_index = ?",
        author.id(),
        author.name(),
        message);
  }

  /** Moves an event to another conversation, with its edits, reactions and pins. */
  public void move(long event, Place place) throws SQLException {
    sql.update(
        "UPDATE chat_event SET conversation = ? WHERE log_index IN (SELECT e.log_index FROM"
            + " chat_reference r JOIN chat_event e ON e.log_index = r.log_index WHERE r.message = ?"
            + " AND e.type <> 'chat' UNION ALL SELECT ?)",
        place.id(),
        event,
        event);
  }

  /** Forgets which message this one quotes. */
  public void forgetQuote(long message) throws SQLException {
    sql.update("DELETE FROM chat_reference WHERE log_index = ?", message);
  }

  /** Records an edit whose earlier text isn't known. */
  public void edited(long message, long atMillis) throws SQLException {
    sql.update(
        "INSERT INTO chat_edit (message, log_index, replaced, at) VALUES (?, ?, '', ?)",
        message,
        message,
        atMillis);
  }
}
