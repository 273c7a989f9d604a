package dchat.chat.account;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * The session of a signed-in user. Only the user knows the token itself.
 *
 * @param tokenHash SHA-256 of the token in hexadecimal digits
 * @param index log index at which it began
 * @param requestId the id of the request that started the session
 * @param createdAtMillis milliseconds since 1970 by the leader's clock, like all times here
 * @param usedAtMillis when the session was last used, accurate to a sixteenth of {@code idleMillis}
 * @param idleMillis how long the session lasts without use
 * @param totalMillis the longest time the session lasts
 * @param device empty if a command of the first formats started the session
 */
public record Session(
    String tokenHash,
    long index,
    String requestId,
    long createdAtMillis,
    long usedAtMillis,
    long idleMillis,
    long totalMillis,
    Optional<Device> device) {

  private static final int USES_NOTED_PER_IDLE_TIME = 16;
  private static final long ANSWERED_WITHIN_MILLIS = 60_000;

  /**
   * Helps the owner of a session to recognise it.
   *
   * @param name for example {@code terminal on laptop}
   * @param address the address that started the session
   */
  public record Device(String name, String address) {}

  /** How a session ended early. The names are part of the API and of the stored format. */
  public enum End {
    /** Another device took over. */
    SUPERSEDED("session-superseded"),
    LOGGED_OUT("session-ended"),
    /** The OpenID provider no longer accepts the person. */
    REFUSED("sso-refused"),
    /** Somebody has set a new password with a reset code. */
    PASSWORD_RESET("password-reset"),
    DEACTIVATED("deactivated"),
    BANNED("banned");

    private final String code;

    End(String code) {
      this.code = code;
    }

    public String code() {
      return code;
    }

    static End ofCode(String code) {
      return Stream.of(values()).filter(end -> end.code.equals(code)).findAny().orElse(LOGGED_OUT);
    }
  }

  /**
   * A session that has ended, and how.
   *
   * @param knowsDevice whether it had a {@link Device}
   */
  public record Ended(String tokenHash, long index, End how, boolean knowsDevice) {}

  /** Returns whether the session is still valid at this time. */
  public boolean livesAt(long millis) {
    return millis - createdAtMillis < totalMillis && millis - usedAtMillis < idleMillis;
  }

  /** Returns whether another device has approved it, see {@link DeviceRules}. */
  public boolean isPaired() {
    return requestId.equals(tokenHash);
  }

  /** Returns when the session expires even if it is in use. */
  public long expiresAtMillis() {
    return createdAtMillis + totalMillis;
  }

  /**
   * The time at which a session expires.
   *
   * @param isIdle whether using the session would postpone it
   */
  public record Limit(long atMillis, long lengthMillis, boolean isIdle) {
    private static final long LONGEST_WARNING_MILLIS = 3 * 86_400_000L;

    /** Returns the beginning of the last three days, or of the last quarter if that is shorter. */
    public long warnAtMillis() {
      return atMillis - Math.min(LONGEST_WARNING_MILLIS, lengthMillis / 4);
    }
  }

  public Limit totalLimit() {
    return new Limit(expiresAtMillis(), totalMillis, false);
  }

  /** Returns the limit that ends the session unless it is used. */
  public Limit nextLimit() {
    return idleMillis < expiresAtMillis() - usedAtMillis
        ? new Limit(usedAtMillis + idleMillis, idleMillis, true)
        : totalLimit();
  }

  /** Returns whether a use at this time is worth recording. */
  public boolean isWorthNoting(long atMillis) {
    return atMillis - usedAtMillis >= idleMillis / USES_NOTED_PER_IDLE_TIME;
  }

  /**
   * Returns whether the client may not have received the token, because its sign-in was answered a
   * moment ago and no command has used the session.
   */
  boolean mayBeUnknown(long atMillis) {
    return isUnused() && atMillis - createdAtMillis < ANSWERED_WITHIN_MILLIS;
  }

  boolean isUnused() {
    return usedAtMillis == createdAtMillis;
  }

  Session usedAt(long millis) {
    return new Session(
        tokenHash, index, requestId, createdAtMillis, millis, idleMillis, totalMillis, device);
  }
}
