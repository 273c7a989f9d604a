package dchat.client.tui.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A request about accounts, policy or moderation. Used by the command line and the chat.
 *
 * @param done the message to show on success; empty to show the answer itself
 */
public record PeopleRequest(String method, String path, Optional<JsonNode> body, String done) {
  public static PeopleRequest get(String path) {
    return new PeopleRequest("GET", path, Optional.empty(), "");
  }

  /** Returns how this opens the chat to more people or gives it away; empty if it doesn't. */
  public List<String> exposes() {
    List<String> warnings = new ArrayList<>();
    if (sets("guests", "allow") || sets("guests", "read-only")) {
      warnings.add("anyone who reaches a node can then read all public rooms without an account");
    }
    if (sets("registration", "open")) {
      warnings.add("anyone who reaches a node can then register and read all public rooms");
    }
    if (sets("role", "owner")) {
      warnings.add("an owner can change everything in this chat, and take your role away");
    }
    return warnings;
  }

  private boolean sets(String field, String value) {
    return body.filter(json -> json.path(field).asText().strip().equalsIgnoreCase(value))
        .isPresent();
  }

  private static PeopleRequest delete(String path, String done) {
    return new PeopleRequest("DELETE", path, Optional.empty(), done);
  }

  private static PeopleRequest change(String method, String path, ObjectNode body, String done) {
    return new PeopleRequest(method, path, Optional.of(body), done);
  }

  private static ObjectNode json() {
    return JsonNodeFactory.instance.objectNode();
  }

  private static String account(String name) {
    return "/v1/accounts/" + encoded(name);
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }

  /**
   * Lists accounts.
   *
   * @param search the first letters of their names, or of a word of their display names. Only
   *     moderators may leave it empty
   * @param role only accounts with this role, for moderators; empty for all
   */
  public static PeopleRequest accounts(String search, String role, int limit) {
    return get(
        "/v1/accounts?limit="
            + limit
            + (search.isEmpty() ? "" : "&search=" + encoded(search))
            + (role.isEmpty() ? "" : "&role=" + encoded(role)));
  }

  public static PeopleRequest me() {
    return get("/v1/accounts/me");
  }

  /**
   * Sets or removes the name that others see.
   *
   * @param account {@code me} for the sender's own
   */
  public static PeopleRequest displayName(String account, Optional<String> name) {
    String path = account(account) + "/display-name";
    String whose = account.equals("me") ? "you" : account;
    return name.map(
            shown ->
                change(
                    "PUT",
                    path,
                    json().put("displayName", shown),
                    "others see " + whose + " as " + shown + " now"))
        .orElseGet(() -> delete(path, "others see only the name of the account now"));
  }

  public static PeopleRequest setRole(String name, String role) {
    String done = name + " is " + (role.equals("owner") ? "an " : "a ") + role + " now";
    return change("PUT", account(name) + "/role", json().put("role", role), done);
  }

  /** Allows someone who has lost their password to choose a new one. */
  public static PeopleRequest resetPassword(String name) {
    return change("POST", account(name) + "/reset", json(), "");
  }

  public static PeopleRequest export(String name) {
    return get(account(name) + "/export");
  }

  /** Deletes another person's account. The messages stay. */
  public static PeopleRequest deleteAccount(String name) {
    return delete(account(name) + "?messages=keep", "the account " + name + " is deleted");
  }

  /** Asks what {@link #erase} would erase, and what would stay. */
  public static PeopleRequest previewErasure(String name) {
    return get(account(name) + "/erasure");
  }

  /** Erases an account with its messages, or the messages of a guest such as {@code ~gus}. */
  public static PeopleRequest erase(String name) {
    return delete(
        account(name) + "?messages=erase",
        name.startsWith("~")
            ? "the messages of the guest " + name + " are being erased"
            : "the account " + name + " is deleted, and what was written with it is being erased");
  }

  public static PeopleRequest policy() {
    return get("/v1/policy");
  }

  /** Asks what a change of the policy would erase, if it is about a period. */
  public static Optional<PeopleRequest> previewPolicy(Map<String, String> changes) {
    String periods =
        changes.entrySet().stream()
            .filter(
                change ->
                    List.of("retention", "rooms.keep-deleted", "files.keep")
                        .contains(change.getKey()))
            .map(change -> change.getKey() + "=" + encoded(change.getValue()))
            .collect(Collectors.joining("&"));
    return periods.isEmpty() ? Optional.empty() : Optional.of(get("/v1/policy/preview?" + periods));
  }

  /** Asks how many messages and people a change of a room concerns. */
  public static PeopleRequest previewRoom(String room) {
    return get("/v1/rooms/" + room + "/preview");
  }

  public static PeopleRequest changePolicy(Map<String, String> changes) {
    ObjectNode body = json();
    changes.forEach(body::put);
    return change("PATCH", "/v1/policy", body, "");
  }

  public static PeopleRequest invite(int uses, String expires) {
    return change("POST", "/v1/invitations", json().put("uses", uses).put("expires", expires), "");
  }

  public static PeopleRequest invitations() {
    return get("/v1/invitations");
  }

  public static PeopleRequest revoke(String code) {
    return delete("/v1/invitations/" + encoded(code), "the invitation is no longer valid");
  }

  public static PeopleRequest revokeAll() {
    return delete("/v1/invitations", "all invitations are revoked");
  }

  /**
   * Creates an account for a program.
   *
   * @param token random, and the same if the request is repeated
   */
  public static PeopleRequest addBot(String name, String token) {
    return change("POST", "/v1/bots", json().put("name", name).put("token", token), "");
  }

  /** Creates an address at which programs can post in a room. */
  public static PeopleRequest addHook(String name, String room, String token) {
    return change(
        "POST", "/v1/hooks", json().put("name", name).put("room", room).put("token", token), "");
  }

  /** Sends the messages of a room that begin with a word to a program. */
  public static PeopleRequest addHook(
      String name, String room, String url, String word, String token) {
    ObjectNode body = json().put("name", name).put("room", room).put("to", url).put("word", word);
    return change("POST", "/v1/hooks", body.put("token", token), "");
  }

  public static PeopleRequest hooks() {
    return get("/v1/hooks");
  }

  public static PeopleRequest renewHook(String name, String token) {
    return change("POST", "/v1/hooks/" + encoded(name), json().put("token", token), "");
  }

  public static PeopleRequest removeHook(String name) {
    return delete("/v1/hooks/" + encoded(name), "the webhook " + name + " is removed");
  }

  public static PeopleRequest audit(int limit) {
    return get("/v1/audit?limit=" + limit);
  }

  /** Asks what uses the space for files. */
  public static PeopleRequest files() {
    return get("/v1/files");
  }

  /** Bans, mutes or kicks someone. */
  public static PeopleRequest restrict(Restriction restriction) {
    ObjectNode body = json().put("kind", restriction.kind());
    body.put(restriction.subject().field(), restriction.name());
    restriction.room().ifPresent(room -> body.put("room", room));
    restriction.duration().ifPresent(time -> body.put("duration", time));
    if (!restriction.reason().isEmpty()) {
      body.put("reason", restriction.reason());
    }
    return change("PUT", "/v1/restrictions/" + restriction.id(), body, restriction.done());
  }

  public static PeopleRequest lift(String id) {
    return delete("/v1/restrictions/" + encoded(id), "");
  }

  public static PeopleRequest restrictions() {
    return get("/v1/restrictions");
  }

  public static PeopleRequest report(String id, String room, String message, String reason) {
    ObjectNode body = json().put("room", room).put("message", message);
    if (!reason.isEmpty()) {
      body.put("reason", reason);
    }
    return change("PUT", "/v1/reports/" + id, body, "the moderators will see your report");
  }

  public static PeopleRequest reports() {
    return get("/v1/reports");
  }

  public static PeopleRequest closeReport(String id) {
    return delete("/v1/reports/" + encoded(id), "the report is closed");
  }

  public static PeopleRequest makePrivate(String room) {
    return change(
        "PATCH",
        "/v1/rooms/" + room,
        json().put("private", true),
        "#" + room + " is private; /invite NAME adds somebody");
  }

  public static PeopleRequest slowMode(String room, int seconds) {
    return change(
        "PATCH",
        "/v1/rooms/" + room,
        json().put("slowMode", seconds),
        seconds == 0
            ? "slow mode is off in #" + room
            : "one message per person every " + seconds + " s in #" + room);
  }

  /** Decides who may pin messages. Returns empty unless that is "moderators" or "members". */
  public static Optional<PeopleRequest> pinning(String room, String who) {
    boolean restricted = who.equals("moderators");
    if (!restricted && !who.equals("members")) {
      return Optional.empty();
    }
    String people = restricted ? "only moderators and the room's owner" : "all members";
    return Optional.of(
        change(
            "PUT",
            "/v1/rooms/" + encoded(room) + "/pinning",
            json().put("restricted", restricted),
            people + " can pin messages in #" + room));
  }

  public static PeopleRequest deletedRooms() {
    return get("/v1/deleted-rooms");
  }

  /**
   * @param id of the deleted room that gets this name; empty for the last one that had it
   */
  public static PeopleRequest restoreRoom(String room, Optional<Long> id) {
    ObjectNode body = json();
    id.ifPresent(number -> body.put("id", number));
    return change("POST", "/v1/rooms/" + room + "/restore", body, "#" + room + " is back");
  }

  public static PeopleRequest addToRoom(String room, String name) {
    return change(
        "PUT",
        "/v1/rooms/" + room + "/members/" + encoded(name),
        json(),
        name + " can read and write in #" + room);
  }

  public static PeopleRequest leave(String room, String name) {
    return delete(
        "/v1/rooms/" + room + "/members/" + encoded(name),
        "you are no longer a member of #" + room);
  }

  public static PeopleRequest devices() {
    return get("/v1/sessions");
  }

  public static PeopleRequest endDevice(String id) {
    return delete("/v1/sessions/" + encoded(id), "signed out on that device");
  }
}
