package dchat.chat.retention;

import dchat.chat.ReadOnlyJdbi;
import dchat.chat.command.Policy;
import dchat.chat.conversation.Room;
import dchat.chat.event.PublicHistory;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;

/**
 * Counts what a change would erase or hide, so that clients can ask before. All methods block on
 * the disk.
 */
public final class Forecast {
  /** Whether the event {@code e} is a message that expires. A root waits for its last reply. */
  private static final String EXPIRES =
      "e.type = 'chat' AND e.text IS NOT NULL AND e.at < :before AND NOT EXISTS (SELECT 1 FROM"
          + " chat_event r WHERE r.thread = e.log_index AND r.type = 'chat' AND r.text IS NOT NULL"
          + " AND r.at >= :before)";

  private static final String IN_ROOM = "chat_event e WHERE conversation = :room AND " + EXPIRES;

  /** Makes SQLite go through the log. Room by room, it would read each page many times. */
  private static final String BY_POLICY =
      """
      chat_event e CROSS JOIN chat_conversation c
      WHERE e.log_index > 0 AND c.id = e.conversation
        AND c.state <> 'deleted' AND c.retention IS NULL AND
      """
          + EXPIRES;

  private final ReadOnlyJdbi reading;

  public Forecast(PublicHistory history) {
    reading = history.reading();
  }

  /** How many messages are concerned, and how many authors and files they have. */
  public record Messages(long count, long people, long attachments) {}

  /**
   * What a shorter period erases.
   *
   * @param setting its name in the policy
   * @param former the value that cancels the change
   * @param count of messages, deleted rooms or files
   * @param people who have written the messages or sent the files
   * @param attachments the files that are erased with the messages
   */
  public record Erasure(
      String setting,
      String former,
      long beginsAtMillis,
      long count,
      long people,
      long attachments) {}

  private record Shortened(OptionalInt former, int days, long beginsAtMillis) {
    long before() {
      return beginsAtMillis - days * Retention.DELAY_MILLIS;
    }

    Erasure erasing(String setting, Messages messages) {
      return new Erasure(
          setting,
          former.isPresent() ? former.getAsInt() + "d" : "forever",
          beginsAtMillis,
          messages.count(),
          messages.people(),
          messages.attachments());
    }
  }

  /**
   * Returns what will be erased because settings are shorter than before.
   *
   * @param next the policy to try; the present one for changes of the last day
   */
  public Stream<Erasure> of(Policy present, Policy next, long nowMillis) {
    return reading.inTransaction(
        handle ->
            Stream.of(
                    shortened(
                            handle,
                            Retention.FILES,
                            present.keepFilesDays(),
                            next.keepFilesDays(),
                            nowMillis)
                        .map(
                            period ->
                                period.erasing(Retention.FILES, files(handle, period.before()))),
                    shortened(
                            handle,
                            Retention.MESSAGES,
                            present.retentionDays(),
                            next.retentionDays(),
                            nowMillis)
                        .map(
                            period ->
                                period.erasing(
                                    Retention.MESSAGES,
                                    messages(handle, BY_POLICY, period.before(), Map.of()))),
                    shortened(
                            handle,
                            Retention.DELETED_ROOMS,
                            OptionalInt.of(present.keepDeletedDays()),
                            OptionalInt.of(next.keepDeletedDays()),
                            nowMillis)
                        .map(
                            period ->
                                period.erasing(
                                    Retention.DELETED_ROOMS,
                                    deletedRooms(handle, period.before()))))
                .flatMap(Optional::stream));
  }

  /** The same for one room. */
  public Optional<Erasure> of(Room present, Room next, Policy policy, long nowMillis) {
    return reading.inTransaction(
        handle ->
            shortened(
                    handle,
                    Retention.subject(present),
                    Retention.own(present, policy),
                    Retention.own(next, policy),
                    nowMillis)
                .map(
                    period ->
                        period.erasing(
                            Retention.MESSAGES, messages(handle, present, period.before()))));
  }

  /** Finds out whether a period is shorter than the one that applies, and since when. */
  private static Optional<Shortened> shortened(
      Handle handle, String subject, OptionalInt present, OptionalInt next, long nowMillis) {
    long begins = nowMillis + Retention.DELAY_MILLIS;
    return handle
        .createQuery(
            "SELECT former_days, changed_at FROM chat_shortened_retention"
                + " WHERE subject = :subject")
        .bind("subject", subject)
        .map(
            (row, context) ->
                new Shortened(
                    Retention.stored(row.getInt(1)),
                    next.orElse(0),
                    Retention.isShorter(next, present)
                        ? begins
                        : row.getLong(2) + Retention.DELAY_MILLIS))
        .findOne()
        .or(() -> Optional.of(new Shortened(present, next.orElse(0), begins)))
        .filter(period -> Retention.isShorter(next, period.former()));
  }

  /** Counts all messages in a room. */
  public Messages in(Room room) {
    return reading.withHandle(handle -> messages(handle, room, Long.MAX_VALUE));
  }

  private static Messages messages(Handle handle, Room room, long before) {
    return messages(handle, IN_ROOM, before, Map.of("room", room.createdIndex()));
  }

  private static Messages messages(
      Handle handle, String events, long before, Map<String, Object> values) {
    return handle
        .createQuery(
            """
            SELECT count(*), count(DISTINCT author),
              sum((SELECT count(*) FROM chat_file f WHERE f.message = e.log_index)) FROM
            """
                + events)
        .bind("before", before)
        .bindMap(values)
        .map((row, context) -> new Messages(row.getLong(1), row.getLong(2), row.getLong(3)))
        .one();
  }

  private static Messages deletedRooms(Handle handle, long before) {
    return handle
        .createQuery(
            "SELECT count(*) FROM chat_conversation WHERE state = 'deleted' AND deleted_at <"
                + " :before")
        .bind("before", before)
        .map((row, context) -> new Messages(row.getLong(1), 0, 0))
        .one();
  }

  private static Messages files(Handle handle, long before) {
    return handle
        .createQuery(
            "SELECT count(*), count(DISTINCT account) FROM chat_file"
                + " WHERE message > 0 AND at < :before")
        .bind("before", before)
        .map((row, context) -> new Messages(row.getLong(1), row.getLong(2), 0))
        .one();
  }

  /**
   * Who has access to a room while it is private.
   *
   * @param others the accounts that have none
   */
  public record Access(long members, long others, boolean wasPublic) {}

  private static final String WOULD_STAY =
      " OR id = :me OR id = :owner OR id IN (SELECT account FROM chat_event WHERE conversation ="
          + " :created AND type = 'chat' AND text IS NOT NULL)";

  /**
   * Returns who has access to a private room, or who would keep it if this public room became
   * private.
   *
   * @param me the account that changes it; 0 for an administrator
   */
  public Access access(Room room, long me) {
    return reading.withHandle(
        handle ->
            handle
                .createQuery(
                    "SELECT coalesce(sum(CASE WHEN stays THEN 1 ELSE 0 END), 0), count(*), EXISTS"
                        + " (SELECT 1 FROM chat_conversation WHERE id = :created AND private_from >"
                        + " 0) FROM (SELECT id IN (SELECT account FROM chat_membership WHERE"
                        + " conversation = :created AND admitted = 1)"
                        + (room.isPrivate() ? "" : WOULD_STAY)
                        + " AS stays FROM chat_account WHERE deleted_at IS NULL) AS accounts")
                .bind("created", room.createdIndex())
                .bindMap(room.isPrivate() ? Map.of() : Map.of("me", me, "owner", ownerOf(room)))
                .map(
                    (row, context) ->
                        new Access(
                            row.getLong(1), row.getLong(2) - row.getLong(1), row.getBoolean(3)))
                .one());
  }

  private static long ownerOf(Room room) {
    return room.owner().map(owner -> owner.account().orElse(0)).orElse(0L);
  }
}
