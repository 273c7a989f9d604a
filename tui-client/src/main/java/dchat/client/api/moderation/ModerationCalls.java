package dchat.client.api.moderation;

import static dchat.client.api.transport.Json.object;
import static dchat.client.api.transport.Request.encoded;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.client.api.Call;
import dchat.client.api.common.Reply;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Calls about bans, mutes, reports and the audit log. */
public final class ModerationCalls {
  /** A ban or mute that is in force. It concerns either an account, a guest or an IP address. */
  public record Active(
      String id,
      String kind,
      String account,
      String guest,
      String address,
      Optional<String> room,
      Optional<Instant> until,
      String reason) {}

  public record Restrictions(List<Active> restrictions) {}

  /**
   * @param room empty for a private or erased room
   */
  public record Report(
      String id,
      String room,
      String author,
      String authorKind,
      String text,
      String by,
      String reason,
      boolean deleted,
      String restriction) {}

  public record Reports(List<Report> reports) {}

  public record AuditEntry(
      Instant at, String actor, String action, String target, String reason, String address) {}

  public record AuditLog(List<AuditEntry> entries) {}

  /** What an action against an account would stop, in sentences. */
  public record Preview(List<String> warnings) {}

  private ModerationCalls() {}

  /** Bans, mutes or kicks someone. */
  public static Call<Reply> restrict(Restriction restriction) {
    ObjectNode body = object().put("kind", restriction.kind());
    body.put(restriction.subject().field(), restriction.name());
    restriction.room().ifPresent(room -> body.put("room", room));
    restriction.duration().ifPresent(time -> body.put("duration", time));
    return put("/v1/restrictions/" + restriction.id(), body, restriction.reason());
  }

  /** Asks what a mute, ban, kick, deactivation or limit would stop. */
  public static Call<Preview> preview(String account, String action, Optional<String> room) {
    String where = room.map(name -> "&room=" + encoded(name)).orElse("");
    return Call.get(
        "/v1/accounts/" + encoded(account) + "/preview?action=" + action + where, Preview.class);
  }

  public static Call<Reply> lift(String id) {
    return Call.of("DELETE", "/v1/restrictions/" + encoded(id));
  }

  public static Call<Restrictions> restrictions() {
    return Call.get("/v1/restrictions", Restrictions.class);
  }

  public static Call<Reply> report(String id, String room, String message, String reason) {
    return put("/v1/reports/" + id, object().put("room", room).put("message", message), reason);
  }

  private static Call<Reply> put(String path, ObjectNode body, String reason) {
    return Call.of("PUT", path, reason.isEmpty() ? body : body.put("reason", reason));
  }

  public static Call<Reports> reports() {
    return Call.get("/v1/reports", Reports.class);
  }

  public static Call<Reply> closeReport(String id) {
    return Call.of("DELETE", "/v1/reports/" + encoded(id));
  }

  public static Call<AuditLog> audit(int limit) {
    return Call.get("/v1/audit?limit=" + limit, AuditLog.class);
  }
}
