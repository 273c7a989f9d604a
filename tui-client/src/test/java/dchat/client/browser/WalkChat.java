package dchat.client.browser;

import static dchat.client.browser.DemoInBrowser.PASSWORD;
import static dchat.client.browser.DemoInBrowser.TIMEOUT;
import static dchat.client.fake.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.imageio.ImageIO;

/**
 * The chat of a walk, and the people in it who use the API. Each of their messages contains a
 * unique word, its mark, by which the walk recognizes any copy.
 */
final class WalkChat implements AutoCloseable {
  static final List<String> WALKERS = List.of("ann", "ben");
  static final String OWNER = "olga";
  static final String GENERAL = "rooms/general";
  static final String LUNCH = "rooms/lunch-and-other-plans-for-friday";
  private static final String BOARD = "rooms/board";
  private static final List<String> TEXTS =
      List.of(
          "the secret is %s",
          "@ann @ben secret %s",
          "secret %s\n```\n" + "wide_".repeat(30) + "\n```",
          "secret %s " + "unbroken".repeat(12),
          "secret %s" + "\nand so on".repeat(12));

  private record Posted(String author, String path, long index) {}

  private final JsonClient http = new JsonClient();
  private final URI node;
  private final Map<String, String> tokens = new HashMap<>();
  private final Map<String, Posted> posted = new HashMap<>();
  private final Set<List<String>> readable = new HashSet<>();
  private final List<String> guestMarks = new ArrayList<>();
  private int marks;
  private int guests;

  WalkChat(URI node, String moderator, String role) throws IOException {
    this.node = node;
    for (String name : List.of(OWNER, "ann", "ben")) {
      register(name);
    }
    put(OWNER, "accounts/" + moderator + "/role", Map.of("role", role));
    put(OWNER, LUNCH, Map.of());
    put(OWNER, BOARD, Map.of("private", true));
    for (String name : WALKERS) {
      put(OWNER, BOARD + "/members/" + name, Map.of());
      put(name, "rooms/general/messages/by-" + name, Map.of("text", "Good morning"));
      post("dms/" + name, TEXTS.getFirst(), Map.of());
    }
    postAsGuest();
    for (String room : List.of(GENERAL, BOARD)) {
      fill(room);
    }
  }

  void register(String name) {
    attempt("", "POST", "accounts", Map.of("name", name, "password", PASSWORD));
    signIn(name);
  }

  void signIn(String name) {
    attempt("", "POST", "session", Map.of("name", name, "password", PASSWORD))
        .ifPresent(session -> tokens.put(name, session.path("token").asText()));
  }

  /** Puts copies of messages into as many parts of the page as possible. */
  private void fill(String room) throws IOException {
    var png = new ByteArrayOutputStream();
    ImageIO.write(new BufferedImage(120, 60, BufferedImage.TYPE_INT_RGB), "png", png);
    String file = "file" + marks;
    http.put(url("files/" + file + "?name=plan.png"), tokens.get(OWNER), png.toByteArray());
    post(room, TEXTS.getFirst(), Map.of("files", List.of(file))).orElseThrow();
    String root = post(room, TEXTS.get(1), Map.of()).orElseThrow();
    post(room, TEXTS.get(1), Map.of("thread", idOf(root))).orElseThrow();
    post(room, TEXTS.getFirst(), Map.of("replyTo", idOf(root))).orElseThrow();
    Posted message = posted.get(root);
    put(OWNER, message.path() + "/pin", Map.of());
    String link = node.resolve("/#/message/" + message.index()).toString();
    put(OWNER, "rooms/general/messages/link-" + idOf(root), Map.of("text", link));
    for (String name : WALKERS) {
      put(name, message.path() + "/saved", Map.of());
    }
    var report =
        Map.of("room", room.replace("rooms/", ""), "message", idOf(root), "reason", "Spam");
    put("ann", "reports/" + idOf(root), report);
  }

  String postSomething(WalkChoices choices, String reader) {
    String place = choices.any("place", List.of(GENERAL, BOARD, "dms/" + reader));
    return post(place, choices.any("text", TEXTS), Map.of()).orElse("nothing") + " in " + place;
  }

  private Optional<String> post(String place, String text, Map<String, Object> more) {
    return post(OWNER, place, text, more);
  }

  /** Returns the new message's mark. */
  Optional<String> post(String author, String place, String text, Map<String, Object> more) {
    String mark = "zq" + ++marks + "z";
    String path = place + "/messages/" + idOf(mark);
    Map<String, Object> message = new HashMap<>(more);
    message.put("text", text.formatted(mark));
    Optional<JsonNode> answer = attempt(author, "PUT", path, message);
    answer.ifPresent(
        found -> posted.put(mark, new Posted(author, path, found.path("index").asLong())));
    return answer.map(found -> mark);
  }

  /** An id isn't secret, so it must not contain the mark. */
  static String idOf(String mark) {
    return mark.replace("zq", "m");
  }

  String pathOf(String mark) {
    return posted.get(mark).path();
  }

  long indexOf(String mark) {
    return posted.get(mark).index();
  }

  long lastIndex() {
    return posted.values().stream().mapToLong(Posted::index).max().orElseThrow();
  }

  private void postAsGuest() {
    String mark = "zq" + ++marks + "z";
    String path = "rooms/general/messages/" + idOf(mark);
    var message = Map.of("user", "gus" + guests, "text", "cheap secret " + mark);
    http.sendIfAllowed("PUT", url(path), "", message)
        .ifPresent(
            answer -> {
              posted.put(mark, new Posted(OWNER, path, answer.path("index").asLong()));
              guestMarks.add(mark);
            });
  }

  void delete(String mark) {
    Posted message = posted.get(mark);
    String by = message.path().startsWith("dms/") ? message.author() : OWNER;
    attempt(by, "DELETE", message.path(), Map.of());
  }

  /** Removes a member from the private room, or adds them again. Returns which it was. */
  String toggleMembership(String name) {
    boolean isMember = attempt(name, "GET", BOARD + "/members", Map.of()).isPresent();
    attempt(OWNER, isMember ? "DELETE" : "PUT", BOARD + "/members/" + name, Map.of());
    return (isMember ? "removes " : "adds ") + name;
  }

  /** Erases the guest's messages. Then the next guest writes one. */
  void eraseGuest() {
    if (attempt(OWNER, "DELETE", "accounts/~gus" + guests++ + "?messages=erase", Map.of())
        .isPresent()) {
      eventually(TIMEOUT, () -> assertThat(guestMarks).allMatch(mark -> asksInVain(OWNER, mark)));
    }
    guestMarks.clear();
    postAsGuest();
  }

  /** Call this after anything that may have changed who can read what. */
  void mayHaveChanged() {
    readable.clear();
  }

  /** Returns the marks of the messages that the node would now refuse to a reader. */
  List<String> refusedTo(String reader, List<String> shown) {
    List<String> refused = new ArrayList<>();
    for (String mark : shown) {
      if (readable.contains(List.of(reader, mark)) || !asksInVain(reader, mark)) {
        readable.add(List.of(reader, mark));
      } else {
        refused.add(mark);
      }
    }
    return refused;
  }

  private boolean asksInVain(String reader, String mark) {
    return attempt(reader, "GET", "messages/" + posted.get(mark).index(), Map.of())
        .filter(message -> message.toString().contains(mark))
        .isEmpty();
  }

  private void put(String name, String path, Object body) {
    http.send("PUT", url(path), tokens.get(name), body);
  }

  /** The walkers may have archived or renamed any room, so a refusal is no fault. */
  Optional<JsonNode> attempt(String name, String method, String path, Object body) {
    return http.sendIfAllowed(method, url(path), tokens.getOrDefault(name, ""), body);
  }

  private URI url(String path) {
    return node.resolve("/v1/" + path);
  }

  @Override
  public void close() {
    http.close();
  }
}
