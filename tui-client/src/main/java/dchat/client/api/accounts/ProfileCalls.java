package dchat.client.api.accounts;

import static dchat.client.api.transport.Json.object;
import static dchat.client.api.transport.Request.encoded;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.client.api.Call;
import dchat.client.api.common.Reply;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Calls about a person's status and time zone, and about pauses and quiet hours. */
public final class ProfileCalls {
  private static final String PAUSE = "/v1/accounts/me/pause";
  private static final String QUIET_HOURS = "/v1/accounts/me/quiet-hours";

  /**
   * A line that others see beside a name, such as "away until Monday".
   *
   * @param until empty if it lasts until it is cleared
   */
  public record Status(String text, Optional<Instant> until) {
    /** Returns whether the status is still shown. No event announces that it has expired. */
    public boolean lastsAt(Instant now) {
      return until.map(now::isBefore).orElse(true);
    }
  }

  /**
   * An account that has a display name, an avatar or a status, or is deactivated or limited.
   *
   * @param conversationIds the rooms of a limited account
   */
  public record Person(
      String name,
      Optional<Status> status,
      boolean deactivated,
      boolean limited,
      List<Long> conversationIds,
      List<Added> added) {}

  /** Says who added a limited account to a room. */
  public record Added(long conversationId, String by) {}

  /** The answer of {@link #people}. */
  public record People(List<Person> people) {}

  /** The answer of {@link #pausedUntil}: empty unless notifications are paused. */
  public record Pause(Optional<Instant> pausedUntil) {}

  /** The answer of {@link #setQuietHours}: what the node has understood. */
  public record Understood(String timeZone, String hours) {}

  /**
   * The answer of {@link #localTime}. Both are empty if the person has no time zone.
   *
   * @param localTime such as 2027-03-01T09:00:00+01:00
   */
  public record LocalTime(String timeZone, String localTime) {}

  private ProfileCalls() {}

  /** Reads everybody's status. */
  public static Call<People> people() {
    return Call.get("/v1/people", People.class);
  }

  /** Sets the sender's status: one line of up to 100 characters. */
  public static Call<Reply> setStatus(String text, Optional<Instant> until) {
    ObjectNode body = object().put("text", text);
    until.ifPresent(end -> body.put("until", end.toString()));
    return Call.of("PUT", statusPath(AccountCalls.ME), body);
  }

  /** Clears the sender's status. */
  public static Call<Reply> clearStatus() {
    return clearStatus(AccountCalls.ME);
  }

  /** Clears a status. Only moderators may clear somebody else's. */
  public static Call<Reply> clearStatus(String account) {
    return Call.of("DELETE", statusPath(account));
  }

  /** Pauses notifications on all devices of the sender, for at most a year. */
  public static Call<Reply> pause(Instant until) {
    return Call.of("PUT", PAUSE, object().put("until", until.toString()));
  }

  /** Ends the pause. */
  public static Call<Reply> resume() {
    return Call.of("DELETE", PAUSE);
  }

  /** Reads when the sender's pause ends. */
  public static Call<Pause> pausedUntil() {
    return Call.get("/v1/unread?scope=joined", Pause.class);
  }

  /** Sets the sender's time zone and quiet hours, both as typed. The hours may be empty. */
  public static Call<Understood> setQuietHours(String timeZone, String hours) {
    return Call.of("PUT", QUIET_HOURS, object().put("timeZone", timeZone).put("hours", hours))
        .returning(Understood.class);
  }

  /** Removes the sender's time zone and quiet hours. */
  public static Call<Reply> removeQuietHours() {
    return Call.of("DELETE", QUIET_HOURS);
  }

  /** Reads the time where a person is. */
  public static Call<LocalTime> localTime(String account) {
    return Call.get("/v1/accounts/" + encoded(account) + "/local-time", LocalTime.class);
  }

  private static String statusPath(String account) {
    return "/v1/accounts/" + encoded(account) + "/status";
  }
}
