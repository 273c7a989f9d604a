package dchat.chat.account;

import dchat.chat.Moment;
import dchat.storage.Statements;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** Writes invitations and the codes that reset passwords, in the transaction of its connection. */
public record CodeTables(Statements sql) {

  boolean invite(String code, String by, int uses, long expiresAt, Moment now) throws SQLException {
    return sql.update(
            "INSERT INTO chat_invitation (code, made_by, made_at, uses_left, expires_at)"
                + " VALUES (?, ?, ?, ?, ?) ON CONFLICT (code) DO NOTHING",
            code,
            by,
            now.atMillis(),
            uses,
            expiresAt)
        == 1;
  }

  void setInvitedRooms(String code, List<Long> rooms, long index) throws SQLException {
    sql.update("DELETE FROM chat_invitation_room WHERE code = ?", code);
    for (long room : new TreeSet<>(rooms)) {
      sql.update(
          "INSERT INTO chat_invitation_room (code, conversation, log_index) VALUES (?, ?, ?)",
          code,
          room,
          index);
    }
  }

  /** Returns whether this code is, or was, an invitation for limited accounts. */
  boolean isLimited(Optional<String> code) throws SQLException {
    return code.isPresent()
        && sql.exists("SELECT 1 FROM chat_invitation_room WHERE code = ?", code.get());
  }

  /** Leaves out the rooms that have become private since the invitation was made. */
  List<Long> invitedRooms(String code) throws SQLException {
    return sql.list(
        """
        SELECT c.id FROM chat_invitation_room r JOIN chat_conversation c ON c.id = r.conversation
        WHERE r.code = ? AND (c.kind = 'public' OR c.private_from < r.log_index) ORDER BY c.id
        """,
        row -> row.getLong(1),
        code);
  }

  /** Returns whether an account has lost one of an invitation's rooms since it was made. */
  boolean wasRemovedSince(String code, long account) throws SQLException {
    return sql.exists(
        """
        SELECT 1 FROM chat_invitation_room r
        JOIN chat_limited_addition a ON a.conversation = r.conversation
        WHERE r.code = ? AND a.account = ? AND a.removed > r.log_index
        """,
        code,
        account);
  }

  boolean revokeInvitation(String code) throws SQLException {
    return sql.update("DELETE FROM chat_invitation WHERE code = ?", code) == 1;
  }

  boolean isInvitationValid(String code, long atMillis) throws SQLException {
    return sql.exists(
        "SELECT 1 FROM chat_invitation WHERE code = ? AND uses_left > 0 AND expires_at > ?",
        code,
        atMillis);
  }

  void useInvitation(String code) throws SQLException {
    sql.update("UPDATE chat_invitation SET uses_left = uses_left - 1 WHERE code = ?", code);
  }

  void allowReset(long account, String codeHash, long expiresAt) throws SQLException {
    forgetReset(account);
    sql.update(
        "INSERT INTO chat_reset (account, code_hash, expires_at) VALUES (?, ?, ?)",
        account,
        codeHash,
        expiresAt);
  }

  boolean isResetAllowed(long account, String codeHash, long atMillis) throws SQLException {
    return sql.exists(
        "SELECT 1 FROM chat_reset WHERE account = ? AND code_hash = ? AND expires_at > ?",
        account,
        codeHash,
        atMillis);
  }

  void forgetReset(long account) throws SQLException {
    sql.update("DELETE FROM chat_reset WHERE account = ?", account);
  }

  /** Deletes the codes that had expired at this time. */
  public void deleteExpired(long millis) throws SQLException {
    sql.update("DELETE FROM chat_invitation WHERE expires_at <= ?", millis);
    sql.update("DELETE FROM chat_reset WHERE expires_at <= ?", millis);
  }
}
