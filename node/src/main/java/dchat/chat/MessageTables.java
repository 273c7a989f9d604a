package dchat.chat;

import dchat.storage.Statements;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * Writes direct messages, changes of messages and read markers, in the transaction of its
 * connection.
 */
record MessageTables(Statements sql) {

  /**
   * A message, public or between two people.
   *
   * @param account the author's; 0 for a guest's message
   * @param text empty if it was deleted
   */
  record Message(long index, String id, String author, long account, Optional<String> text) {

    boolean isOf(Account other) {
      return account == other.id();
    }

    MessageDetails.Quote quoted() {
      return MessageDetails.Quote.of(id, author, text);
    }
  }

  /** Finds the message that was posted in a room at this index. */
  Optional<Message> inRoom(long index, String room) throws SQLException {
    return message(
        "SELECT log_index, id, author, account, text FROM chat_event"
            + " WHERE log_index = ? AND room = ? AND type = 'chat'",
        index,
        room);
  }

  /** Finds the message between two people that was sent at this index. */
  Optional<Message> direct(long index, long one, long other) throws SQLException {
    return message(
        "SELECT log_index, id, (SELECT name FROM chat_account WHERE chat_account.id = sender),"
            + " sender, text FROM chat_dm"
            + " WHERE log_index = ? AND low = ? AND high = ? AND type = 'dm'",
        index,
        Math.min(one, other),
        Math.max(one, other));
  }

  private Optional<Message> message(String query, Object... values) throws SQLException {
    return sql.first(
        query,
        row ->
            new Message(
                row.getLong(1),
                row.getString(2),
                row.getString(3),
                row.getLong(4),
                Optional.ofNullable(row.getString(5))),
        values);
  }

  /** Deletes the text of a public message, including earlier versions. */
  void deleteText(long message) throws SQLException {
    sql.update("UPDATE chat_event SET text = NULL WHERE log_index = ?", message);
    forgetChanges(message);
  }

  private void forgetChanges(long message) throws SQLException {
    sql.update("DELETE FROM chat_edit WHERE message = ?", message);
    sql.update("DELETE FROM chat_reaction WHERE message = ?", message);
    FileTables.eraseOf(sql, "?", message);
    sql.update("DELETE FROM chat_mark WHERE target = ?", message);
  }

  /** Deletes a direct message. Only the event of its deletion remains. */
  void deleteDirect(long message) throws SQLException {
    sql.update("DELETE FROM chat_dm WHERE log_index = ?", message);
    sql.update(
        "DELETE FROM chat_dm WHERE type <> 'dm'"
            + " AND log_index IN (SELECT log_index FROM chat_reference WHERE message = ?)",
        message);
    sql.update("DELETE FROM chat_reference WHERE message = ?", message);
    forgetChanges(message);
  }

  /** Replaces the text of a message and keeps the old one. */
  void edit(Message message, String text, long index, long atMillis) throws SQLException {
    sql.update(
        "INSERT INTO chat_edit (message, log_index, replaced, at) VALUES (?, ?, ?, ?)",
        message.index(),
        index,
        message.text().orElseThrow(),
        atMillis);
    for (String table : List.of("chat_event", "chat_dm")) {
      sql.update("UPDATE " + table + " SET text = ? WHERE log_index = ?", text, message.index());
    }
  }

  /**
   * @return false if the reaction already exists
   */
  boolean addReaction(long message, String emoji, long account, long index) throws SQLException {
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
  int countOtherEmoji(long message, String emoji) throws SQLException {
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
  void refer(long index, Message message) throws SQLException {
    sql.update(
        "INSERT INTO chat_reference (log_index, message) VALUES (?, ?)", index, message.index());
  }

  void insert(PersonalEvent.Direct event) throws SQLException {
    PersonalEvent.Parties parties = event.parties();
    long low = Math.min(parties.from(), parties.to());
    long high = Math.max(parties.from(), parties.to());
    sql.update(
        "INSERT INTO chat_dm (log_index, type, id, sender, recipient, low, high, text, at)"
            + " VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)",
        event.index(),
        event.type().wireName(),
        event.id(),
        parties.from(),
        parties.to(),
        low,
        high,
        // The text after an edit is in the message itself.
        event.type() == PersonalEvent.Direct.Type.EDIT ? "" : event.text().orElseThrow(),
        event.atMillis());
    sql.update(
        "INSERT INTO chat_dm_pair (low, high, last_index) VALUES (?, ?, ?)"
            + " ON CONFLICT (low, high) DO UPDATE SET last_index = excluded.last_index",
        low,
        high,
        event.index());
  }

  /**
   * @return false if the marker is already at that index or later
   */
  boolean moveMarker(PersonalEvent.MarkerMoved moved) throws SQLException {
    return sql.update(
            "INSERT INTO chat_read_marker (account, conversation, marker, changed_index)"
                + " VALUES (?, ?, ?, ?)"
                + " ON CONFLICT (account, conversation) DO UPDATE"
                + " SET marker = excluded.marker, changed_index = excluded.changed_index"
                + " WHERE excluded.marker > chat_read_marker.marker",
            moved.account(),
            moved.conversation().key(),
            moved.marker(),
            moved.index())
        == 1;
  }

  void forgetMarkers(long account) throws SQLException {
    sql.update("DELETE FROM chat_read_marker WHERE account = ?", account);
  }
}
