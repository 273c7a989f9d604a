package dchat.client.api.admin;

import static dchat.client.api.transport.Json.object;
import static dchat.client.api.transport.Request.encoded;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.client.api.Call;
import dchat.client.api.common.Reply;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Calls about webhooks. A token must be random, and the same if the call is repeated. */
public final class HookCalls {
  /**
   * @param room empty if the room is deleted
   * @param to the URL that an outgoing webhook sends to
   * @param limited whether limited accounts can call it
   * @param pages the group that each of its messages pages
   * @param expect the seconds after which silence raises an alarm
   * @param silent whether that alarm is firing
   */
  public record Hook(
      String name,
      Optional<String> room,
      Optional<String> to,
      String word,
      boolean limited,
      String by,
      Optional<Instant> lastUsed,
      boolean stopped,
      Optional<String> pages,
      Optional<Long> expect,
      Optional<Instant> lastHeard,
      boolean silent) {}

  /** The settings of an incoming webhook that are to be set. */
  public record Alarms(Optional<String> pages, Optional<Duration> expect) {
    private ObjectNode addTo(ObjectNode body) {
      pages.ifPresent(group -> body.put("pages", group));
      expect.ifPresent(interval -> body.put("expect", interval.toSeconds()));
      return body;
    }
  }

  public record Hooks(List<Hook> hooks) {}

  /** The URL of an incoming webhook, or the secret with which an outgoing one signs. */
  public record Credential(Optional<String> url, String secret) {}

  private HookCalls() {}

  /** Creates a URL at which other services can post in a room. */
  public static Call<Credential> addIncoming(
      String name, String room, Alarms alarms, String token) {
    return post("/v1/hooks", alarms.addTo(object().put("name", name).put("room", room)), token);
  }

  /** Sets or turns off the settings of an incoming webhook. The others stay. */
  public static Call<Reply> change(String name, Alarms alarms, boolean noPages, boolean noExpect) {
    ObjectNode body = alarms.addTo(object());
    if (noPages) {
      body.putNull("pages");
    }
    if (noExpect) {
      body.putNull("expect");
    }
    return Call.of("PATCH", "/v1/hooks/" + encoded(name), body);
  }

  /** Sends the messages of a room that begin with a word to a URL. */
  public static Call<Credential> addOutgoing(
      String name, String room, String url, String word, String token) {
    ObjectNode body = object().put("name", name).put("room", room).put("to", url).put("word", word);
    return post("/v1/hooks", body, token);
  }

  /** Decides whether limited accounts can call an outgoing webhook. */
  public static Call<Reply> allowLimited(String name, boolean allowed) {
    return Call.of("PATCH", "/v1/hooks/" + encoded(name), object().put("limited", allowed));
  }

  public static Call<Credential> renew(String name, String token) {
    return post("/v1/hooks/" + encoded(name), object(), token);
  }

  private static Call<Credential> post(String path, ObjectNode body, String token) {
    return Call.of("POST", path, body.put("token", token)).returning(Credential.class);
  }

  public static Call<Hooks> list() {
    return Call.get("/v1/hooks", Hooks.class);
  }

  public static Call<Reply> remove(String name) {
    return Call.of("DELETE", "/v1/hooks/" + encoded(name));
  }
}
