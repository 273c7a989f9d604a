package dchat.client.api.admin;

import static dchat.client.api.transport.Json.object;
import static dchat.client.api.transport.Request.encoded;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.client.api.Call;
import dchat.client.api.common.Reply;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Calls about the chat's policy, and about the clock that its retention periods go by. */
public final class PolicyCalls {
  private static final Set<String> WITH_PREVIEW =
      Set.of("retention", "rooms.keep-deleted", "files.keep", "passwords", "sso.admit-groups");

  /** All settings, in the node's order. */
  public record Policy(Map<String, String> settings) {
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public Policy {}
  }

  /** What a shorter period erases. Only the count that belongs to the setting is present. */
  public record Erasure(
      String setting,
      String former,
      Instant begins,
      Optional<Long> rooms,
      Optional<Long> files,
      Optional<Long> attachments,
      long messages,
      long people) {}

  /**
   * @param unlinked how many people could no longer sign in
   * @param admitted how many people the provider's groups have admitted, if some may be signed out
   */
  public record PolicyPreview(
      List<Erasure> erasures,
      Optional<Long> unlinked,
      Optional<List<String>> removedGroups,
      Optional<Long> admitted) {
    /** For a change that needs no preview. */
    public static final PolicyPreview HARMLESS =
        new PolicyPreview(List.of(), Optional.empty(), Optional.empty(), Optional.empty());
  }

  /**
   * @param counted the time that erasure goes by; empty until all nodes are upgraded
   */
  public record Clock(String time, Optional<String> counted, boolean needsConfirmation) {}

  private PolicyCalls() {}

  public static Call<Policy> get() {
    return Call.get("/v1/policy", Policy.class);
  }

  /** Asks what a change would erase, or whom it locks out. Returns empty if it does neither. */
  public static Optional<Call<PolicyPreview>> preview(Map<String, String> changes) {
    return changes.entrySet().stream()
        .filter(change -> WITH_PREVIEW.contains(change.getKey()))
        .map(change -> change.getKey() + "=" + encoded(change.getValue()))
        .reduce((query, next) -> query + "&" + next)
        .map(query -> Call.get("/v1/policy/preview?" + query, PolicyPreview.class));
  }

  public static Call<Policy> change(Map<String, String> changes) {
    ObjectNode body = object();
    changes.forEach(body::put);
    return Call.of("PATCH", "/v1/policy", body).returning(Policy.class);
  }

  public static Call<Clock> clock() {
    return Call.get("/v1/clock", Clock.class);
  }

  public static Call<Reply> confirmTime(Instant now) {
    return Call.of("POST", "/v1/clock/confirm", object().put("time", now.toString()));
  }
}
