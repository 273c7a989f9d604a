package dchat.chat.push;

import dchat.chat.ReadOnlyJdbi;
import dchat.chat.event.PublicHistory;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * Reads what the leader needs to send notifications to devices on which the chat is closed. All
 * methods block on the disk.
 */
public final class PushHistory {
  /** The newest messages among which to look for the first one of a period. */
  private static final int MAX_LOOKED_BACK = 10_000;

  /** The columns of {@code chat_push p} for {@link #device}. */
  static final String DEVICE = "p.session, p.account, p.address, p.key, p.secret";

  private final ReadOnlyJdbi reading;

  public PushHistory(PublicHistory history) {
    reading = history.reading();
  }

  /**
   * The chat as the sender of notifications.
   *
   * @param sentIndex the log index up to which nothing is left to send, if there was anything
   */
  public record Sender(String publicKey, String privateKey, long sentIndex) {}

  /** Returns the keys, once the log contains them. */
  public Optional<Sender> sender() {
    return reading.withHandle(
        handle ->
            handle
                .createQuery("SELECT public_key, private_key, sent_index FROM chat_push_sender")
                .map(
                    (row, context) ->
                        new Sender(row.getString(1), row.getString(2), row.getLong(3)))
                .findOne());
  }

  /**
   * A device that gets notifications.
   *
   * @param session the log index of its session
   * @param address at the push service of the browser
   * @param key the browser's public key, and {@code secret} its secret, for encryption
   */
  public record Device(long session, long account, String address, String key, String secret) {}

  public List<Device> devicesOf(long account) {
    return reading.withHandle(
        handle ->
            handle
                .createQuery(
                    "SELECT "
                        + DEVICE
                        + " FROM chat_push p WHERE account = :account ORDER BY session")
                .bind("account", account)
                .map((row, context) -> device(row))
                .list());
  }

  /** Returns all devices, including those whose session has expired. */
  public List<Device> all() {
    return reading.withHandle(
        handle ->
            handle
                .createQuery("SELECT " + DEVICE + " FROM chat_push p")
                .map((row, context) -> device(row))
                .list());
  }

  /** Returns the state of all devices. */
  public List<Subscriber> subscribers() {
    return subscribers("");
  }

  /** Returns the state of an account's devices. */
  public List<Subscriber> subscribersOf(long account) {
    return subscribers("WHERE p.account = ?", account);
  }

  private List<Subscriber> subscribers(String condition, Object... values) {
    return reading.withHandle(
        handle ->
            handle
                .select(Subscriber.SELECT + condition + " ORDER BY p.session", values)
                .map((row, context) -> Subscriber.of(row))
                .list());
  }

  static Device device(ResultSet row) throws SQLException {
    return new Device(
        row.getLong(1), row.getLong(2), row.getString(3), row.getString(4), row.getString(5));
  }

  /** Returns whether any device gets notifications. */
  public boolean hasDevices() {
    return reading.withHandle(
        handle ->
            handle
                .createQuery("SELECT 1 FROM chat_push LIMIT 1")
                .mapTo(Integer.class)
                .findOne()
                .isPresent());
  }

  /** Returns the index before the first event after {@code after} that isn't older than this. */
  public long before(long after, long millis) {
    return reading.withHandle(
        handle ->
            handle
                .createQuery(
                    """
                    SELECT coalesce(min(log_index) - 1, (SELECT log_index FROM chat_applied))
                    FROM (SELECT log_index, at FROM chat_event WHERE log_index > :after
                      UNION ALL SELECT log_index, at FROM chat_room_notice WHERE log_index > :after
                      UNION ALL SELECT fired_index, fired_at FROM chat_reminder
                        WHERE fired_index > :after
                      ORDER BY log_index DESC LIMIT :max) AS newest
                    WHERE at >= :millis
                    """)
                .bind("after", after)
                .bind("millis", millis)
                .bind("max", MAX_LOOKED_BACK)
                .mapTo(Long.class)
                .one());
  }
}
