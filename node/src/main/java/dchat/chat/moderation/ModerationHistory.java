package dchat.chat.moderation;

import dchat.chat.Page;
import dchat.chat.ReadOnlyJdbi;
import dchat.chat.conversation.Visibility;
import dchat.chat.event.PublicHistory;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reads data for moderators: invitations and the audit log. Data about a private room is shown only
 * to its members. All methods block on the disk.
 */
public final class ModerationHistory {

  /** Restricts rows of {@code chat_audit x} to entries that {@code :me} may see. */
  public static final String ENTRY_IS_VISIBLE =
      " (room IS NULL OR EXISTS (SELECT 1 FROM chat_conversation c WHERE c.id = x.room AND "
          + Visibility.AM_ADMITTED
          + "))";

  /** With these codes, {@code :me} could enter other people's private rooms. */
  private static final String SECRET_CODES =
      """
      SELECT code FROM chat_invitation_room r JOIN chat_conversation c ON c.id = r.conversation
      WHERE NOT %s
      """
          .formatted(Visibility.KNOWN);

  private final ReadOnlyJdbi reading;

  public ModerationHistory(PublicHistory history) {
    reading = history.reading();
  }

  /**
   * An invitation that can still be used.
   *
   * @param rooms the ids of those that its limited accounts get; none if it creates ordinary ones.
   *     A room that has become private since is -1.
   */
  public record Invitation(
      String code,
      String by,
      long madeAtMillis,
      int usesLeft,
      long expiresAtMillis,
      List<Long> rooms) {}

  /**
   * Returns invitations that are valid now, the newest first.
   *
   * @param beforeMillis when the last one of the previous page was made
   * @param beforeCode its code, because several may have been made at that time
   * @param reader must see all rooms of an invitation; empty to include all invitations
   */
  public Page<Invitation> invitations(
      long nowMillis, long beforeMillis, String beforeCode, int limit, OptionalLong reader) {
    return Page.of(
        reading.withHandle(
            handle ->
                handle
                    .createQuery(
                        """
                        SELECT code, made_by, made_at, uses_left, expires_at,
                          (SELECT string_agg(CAST(coalesce(c.id, -1) AS TEXT), ',')
                            FROM chat_invitation_room r LEFT JOIN chat_conversation c ON c.id = r.conversation
                              AND (c.kind = 'public' OR c.private_from < r.log_index)
                            WHERE r.code = i.code)
                        FROM chat_invitation i
                        WHERE uses_left > 0 AND expires_at > :now AND (made_at, code) < (:made, :code)
                          AND (:all OR code NOT IN (%s) OR made_by = coalesce(
                            (SELECT name FROM chat_account WHERE id = :me), 'administrator'))
                        ORDER BY made_at DESC, code DESC LIMIT :max
                        """
                            .formatted(SECRET_CODES))
                    .bind("all", reader.isEmpty())
                    .bind("me", reader.orElse(0))
                    .bind("now", nowMillis)
                    .bind("made", beforeMillis)
                    .bind("code", beforeCode)
                    .bind("max", limit + 1)
                    .map(
                        (row, context) ->
                            new Invitation(
                                row.getString(1),
                                row.getString(2),
                                row.getLong(3),
                                row.getInt(4),
                                row.getLong(5),
                                Stream.ofNullable(row.getString(6))
                                    .flatMap(ids -> Stream.of(ids.split(",")))
                                    .map(Long::valueOf)
                                    .toList()))
                    .list()),
        limit);
  }

  /** Returns when an invitation expires, or empty if it was revoked or has been cleared away. */
  public Optional<Long> invitationExpiry(String code) {
    return reading.withHandle(
        handle ->
            handle
                .select("SELECT expires_at FROM chat_invitation WHERE code = ?", code)
                .mapTo(Long.class)
                .findOne());
  }

  /** Returns the codes of invitations to rooms that this account doesn't see. */
  public Set<String> secretCodes(long me) {
    return reading.withHandle(
        handle -> handle.createQuery(SECRET_CODES).bind("me", me).mapTo(String.class).set());
  }

  /** An entry of the audit log. */
  public record AuditEntry(
      long index,
      long atMillis,
      String actor,
      String action,
      String target,
      String reason,
      String address) {}

  /** Returns entries before an index, the newest first. */
  public Page<AuditEntry> audit(long me, long before, int limit) {
    return Page.of(
        reading.withHandle(
            handle ->
                handle
                    .createQuery(
                        "SELECT log_index, at, actor, action, target, reason, address"
                            + " FROM chat_audit x WHERE log_index < :before"
                            + " AND"
                            + ENTRY_IS_VISIBLE
                            + " ORDER BY log_index DESC LIMIT :max")
                    .bind("before", before)
                    .bind("me", me)
                    .bind("max", limit + 1)
                    .map((row, context) -> auditEntry(row))
                    .list()),
        limit);
  }

  public static AuditEntry auditEntry(ResultSet row) throws SQLException {
    return new AuditEntry(
        row.getLong(1),
        row.getLong(2),
        row.getString(3),
        row.getString(4),
        row.getString(5),
        row.getString(6),
        row.getString(7));
  }
}
