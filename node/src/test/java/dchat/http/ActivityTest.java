package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.http.HttpFixture.Reply;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Mentions, activity, joined rooms and saved messages over HTTP. Ann owns the chat. */
class ActivityTest extends HttpTest {
  private static final String OPS = "/v1/rooms/ops";
  private static final String OWN = "/v1/unread?scope=joined";

  private PopulatedChat chat;
  private Person ann;
  private Person bob;
  private Person carl;

  @BeforeEach
  void open() throws Exception {
    chat = new PopulatedChat(start());
    ann = chat.person("ann");
    bob = chat.person("bob");
    carl = chat.person("carl");
    chat.createRoom("ann", "ops");
  }

  private static long done(Reply reply) {
    assertThat(reply.status()).as(reply.body()).isBetween(200, 201);
    return reply.json().path("index").asLong();
  }

  private long say(Person author, String text) {
    return done(author.write(OPS, chat.id(), text));
  }

  private static List<String> causes(Person reader) {
    return reader
        .get("/v1/activity")
        .json()
        .path("items")
        .valueStream()
        .map(item -> item.path("cause").asText())
        .toList();
  }

  private static JsonNode ops(Person reader) {
    return reader
        .get(OWN)
        .json()
        .path("rooms")
        .valueStream()
        .filter(room -> room.path("room").asText().equals("ops"))
        .findAny()
        .orElseThrow();
  }

  private static String index(long index) {
    return "{\"index\":" + index + "}";
  }

  @Test
  void a_mention_keeps_its_badge_however_many_messages_follow() {
    long mention = say(ann, "@Bob, look");
    for (int i = 0; i < 250; i++) {
      chat.post("carl", "ops", "noise");
    }
    assertThat(ops(bob).path("mentions").asInt()).isOne();
    assertThat(ops(bob).path("firstMention").asLong()).isEqualTo(mention);
    assertThat(ops(bob).path("marker").asLong()).isEqualTo(mention - 1);
    assertThat(bob.get("/v1/activity").json().at("/items/0/message/mentions"))
        .hasToString("[\"bob\"]");

    done(bob.put(OPS + "/read-marker", index(mention)));
    assertThat(ops(bob).path("mentions").asInt()).isZero();
    assertThat(ops(bob).path("unread").asInt()).isOne();
    assertThat(bob.values("/v1/activity", "read")).containsExactly("true");
  }

  @Test
  void a_room_lists_its_newest_unread_message_and_its_oldest_hundred_mentions() {
    List<Long> mentions = Stream.generate(() -> say(ann, "@bob")).limit(101).toList();
    say(bob, "my own message");
    JsonNode room = ops(bob);
    assertThat(room.path("unreadIndexes"))
        .map(JsonNode::asLong)
        .containsExactly(mentions.getLast());
    assertThat(room.path("mentions").asInt()).isEqualTo(101);
    assertThat(room.findValues("messageIndex"))
        .map(JsonNode::asLong)
        .isEqualTo(mentions.subList(0, 100));
  }

  @Test
  void joining_again_raises_the_join_index_and_marking_as_unread_does_not() {
    done(bob.delete(OPS + "/members/me"));
    long missed = say(ann, "missed");
    done(bob.put(OPS + "/members/me", ""));
    assertThat(ops(bob).path("joinIndex").asLong()).isEqualTo(missed + 1);
    say(ann, "first");
    long second = say(ann, "second");
    done(bob.put(OPS + "/read-marker", index(second)));
    done(bob.put(OPS + "/unread", index(second)));
    assertThat(ops(bob).has("joinIndex")).isFalse();
  }

  @Test
  void only_the_reader_whom_a_message_reaches_gets_its_cause() {
    String link = "/v1/messages/" + say(ann, "@bob");
    assertThat(bob.values(link, "cause")).containsExactly("mention");
    assertThat(carl.values(link, "cause")).isEmpty();
    assertThat(node.get(link).json().path("text").asText()).isEqualTo("@bob");
  }

  @Test
  void here_reaches_those_who_are_connected_and_guests_reach_only_single_people() {
    node.presence.enter(chat.account("bob"));
    say(ann, "@here lunch");
    done(
        chat.ask(
            "guest",
            "POST",
            "/chat",
            "{\"type\":\"chat\",\"user\":\"eve\",\"room\":\"ops\",\"text\":\"@channel @carl\"}"));
    assertThat(causes(bob)).containsExactly("here");
    assertThat(causes(carl)).containsExactly("mention");
  }

  @Test
  void groups_webhooks_and_lists_of_commands_mention_too() {
    done(ann.put("/v1/groups/oncall", "{\"members\":[\"bob\"]}"));
    String url =
        ann.ask("POST", "/v1/hooks", "{\"name\":\"alerts\",\"room\":\"ops\"}")
            .json()
            .path("url")
            .asText();
    Reply posted =
        chat.ask(
            "guest", "POST", url.substring(url.indexOf("/v1/")), "{\"text\":\"@oncall disk\"}");
    assertThat(posted.status()).isEqualTo(200);
    done(
        ann.ask(
            "POST",
            "/chat",
            "[{\"type\":\"chat\",\"id\":\"b\",\"user\":\"ann\",\"room\":\"ops\",\"text\":\"bob:"
                + " hi\"}]"));
    assertThat(causes(bob)).containsExactly("mention", "group");
  }

  @Test
  void an_edit_that_adds_a_name_is_unread_although_the_message_was_read() {
    done(bob.put(OPS + "/read-marker", index(done(ann.write(OPS, "m", "who knows?")))));
    long edit = done(ann.patch(OPS + "/messages/m", "{\"text\":\"who knows? @bob\"}"));
    assertThat(ops(bob).path("mentions").asInt()).isOne();
    done(bob.put("/v1/activity/" + edit + "/read", ""));
    assertThat(ops(bob).path("mentions").asInt()).isZero();
  }

  @Test
  void a_room_that_is_public_again_tells_only_members_whom_its_private_edits_mentioned() {
    say(bob, "in");
    String link = "/v1/messages/" + done(ann.write(OPS, "m", "harmless"));
    done(ann.patch(OPS, "{\"private\":true}"));
    done(ann.patch(OPS + "/messages/m", "{\"text\":\"@bob fire @carl\"}"));
    assertProblem(carl.get(link), 404, "unknown-message");
    done(ann.patch(OPS, "{\"private\":false}"));
    assertProblem(carl.get(link), 404, "unknown-message");
    assertThat(causes(carl)).isEmpty();
    assertThat(bob.get(link).body()).contains("@bob fire @carl");
    assertThat(causes(bob)).hasSize(1);
  }

  @Test
  void the_sender_learns_whom_a_text_would_notify() {
    for (int i = 0; i < 18; i++) {
      chat.join("p" + i);
    }
    String everybody = "{\"text\":\"@all\"}";
    assertThat(ann.ask("POST", OPS + "/audience", everybody).body())
        .isEqualTo("{\"notified\":20,\"unreachable\":[],\"confirm\":false,\"mentions\":[\"all\"]}");
    chat.join("last");
    assertThat(ann.ask("POST", OPS + "/audience", everybody).json().path("confirm").asBoolean())
        .isTrue();
    assertThat(ann.ask("POST", "/v1/dms/bob/audience", "{\"text\":\"@Bob @carl. @nobody\"}").body())
        .isEqualTo(
            "{\"notified\":1,\"unreachable\":[\"carl\"],\"confirm\":true,\"mentions\":[\"bob\",\"carl\"]}");
  }

  @Test
  void the_sender_is_asked_about_a_display_name_that_is_no_mention() {
    Map.of("dlevi", "Dana Levi", "dm", "Dana M. Müller", "bs", "Bob Stone", "olga", "Ольга Белова")
        .forEach(
            (account, name) ->
                done(
                    chat.person(account)
                        .put(
                            "/v1/accounts/me/display-name", "{\"displayName\":\"" + name + "\"}")));
    Map.of(
            "@Dana Levi, look", "[{'typed':'Dana Levi','accounts':['dlevi']}]",
            "ask @dana. Now", "[{'typed':'dana','accounts':['dlevi','dm']}]",
            "*@dana muller*", "[{'typed':'dana muller','accounts':['dm']}]",
            "@ольга привет", "[{'typed':'ольга','accounts':['olga']}]",
            "@Bob Stone hi", "[{'typed':'Bob Stone','accounts':['bs']}]",
            "@bob hi", "",
            "@Dana Levi, I mean @dlevi", "",
            "`@Dana` x@dana.test www.a.test/@dana @Danaides @Override", "")
        .forEach(
            (text, misnamed) -> {
              JsonNode answer =
                  ann.ask("POST", OPS + "/audience", "{\"text\":\"" + text + "\"}").json();
              assertThat(answer.path("misnamed")).as(text).hasToString(misnamed.replace('\'', '"'));
              assertThat(answer.path("confirm").asBoolean()).isEqualTo(!misnamed.isEmpty());
            });
  }

  @Test
  void with_a_directory_people_start_only_in_default_rooms() {
    done(ann.patch("/v1/policy", "{\"new-rooms\":\"directory\"}"));
    chat.createRoom("bob", "chess");
    chat.post("bob", "chess", "e4");
    assertThat(bob.values(OWN, "room")).containsExactly("general", "ops", "chess");
    assertThat(carl.values("/v1/rooms?unread=false", "joined"))
        .containsExactly("true", "true", "false");

    done(carl.put("/v1/rooms/chess/members/me", ""));
    assertThat(carl.values(OWN, "unread")).containsExactly("0", "0", "0");
    done(ann.patch(OPS, "{\"default\":false}"));
    assertThat(chat.person("dora").values(OWN, "room")).containsExactly("general");
    assertThat(carl.values(OWN, "room")).contains("ops");
    assertProblem(carl.delete("/v1/rooms/general/members/me"), 409, "room-protected");
  }

  @Test
  void colleagues_are_added_to_a_public_room_and_learn_who_did_it() throws IOException {
    done(bob.delete(OPS + "/members/me"));
    assertThat(carl.get(OPS + "/members").body())
        .isEqualTo("{\"members\":[],\"joined\":[\"ann\",\"carl\"]}");
    say(ann, "before");

    long added = done(carl.put(OPS + "/members/Bob", ""));
    assertThat(joined()).isEqualTo("[\"ann\",\"bob\",\"carl\"]");
    assertThat(ops(bob).path("unread").asInt()).isZero();
    assertThat(bob.get("/v1/activity").json().at("/items/0").toString())
        .contains("added", "\"user\":\"carl\"", "ops");
    assertThat(bob.eventsAfter(added - 1))
        .map(event -> event.path("type").asText())
        .containsExactly("preferences");

    done(ann.put(OPS + "/members/bob", ""));
    assertThat(bob.values("/v1/activity", "index")).containsOnly(String.valueOf(added));
    assertProblem(ann.delete(OPS + "/members/bob"), 409, "room-public");
    done(ann.patch(OPS, "{\"private\":true}"));
    assertProblem(bob.get(OPS + "/members"), 404, "unknown-room");
    assertThat(causes(bob)).as("being added admits nobody").isEmpty();
  }

  @Test
  void nobody_is_told_of_adding_themselves() {
    done(bob.delete(OPS + "/members/me"));
    done(bob.put(OPS + "/members/bob", ""));
    assertThat(joined()).contains("bob");
    assertThat(causes(bob)).isEmpty();
  }

  @Test
  void restrictions_deactivation_and_archiving_stop_adding_to_a_public_room() {
    String addBob = OPS + "/members/bob";
    String restriction = "{\"kind\":\"%s\",\"account\":\"%s\",\"room\":\"ops\"}";
    done(bob.delete(OPS + "/members/me"));
    done(ann.put("/v1/restrictions/r1", restriction.formatted("mute", "carl")));
    assertProblem(carl.put(addBob, ""), 403, "muted");
    done(ann.put("/v1/restrictions/r2", restriction.formatted("ban", "carl")));
    assertProblem(carl.put(addBob, ""), 403, "not-allowed");
    done(ann.put("/v1/restrictions/r3", restriction.formatted("ban", "bob")));
    assertProblem(ann.put(addBob, ""), 403, "banned");
    done(ann.delete("/v1/restrictions/r3"));

    done(ann.patch(OPS, "{\"archived\":true}"));
    assertProblem(ann.put(addBob, ""), 409, "room-archived");
    done(ann.patch(OPS, "{\"archived\":false}"));
    done(ann.put("/v1/accounts/carl/deactivation", ""));
    assertProblem(ann.put(OPS + "/members/carl", ""), 409, "account-deactivated");
    assertThat(joined()).isEqualTo("[\"ann\"]");
  }

  private String joined() {
    return ann.get(OPS + "/members").json().path("joined").toString();
  }

  @Test
  void other_devices_learn_of_preferences_and_of_a_marker_that_went_back() throws IOException {
    long first = say(ann, "@bob one");
    done(bob.put("/v1/read-markers", index(done(ann.write("/v1/dms/bob", "d", "two")))));
    assertThat(bob.values(OWN, "unread")).containsOnly("0");

    long starred = done(bob.put(OPS + "/star", ""));
    done(bob.put(OPS + "/unread", index(first)));
    List<JsonNode> events = bob.eventsAfter(starred - 1);
    assertThat(events)
        .map(event -> event.path("type").asText())
        .containsExactly("preferences", "read");
    assertThat(events.getLast().path("back").asBoolean()).isTrue();
    assertThat(ops(bob).toString()).contains("\"unread\":1", "\"mentions\":1", "\"starred\":true");
  }

  @Test
  void a_direct_conversation_without_messages_keeps_its_star_and_its_level() {
    String counts = "/v1/unread?scope=joined";
    done(bob.put("/v1/dms/ann/star", ""));
    assertThat(bob.get(counts).json().path("dms").findValuesAsText("starred"))
        .containsExactly("true");
    assertThat(ann.get(counts).json().path("dms")).isEmpty();

    done(bob.delete("/v1/dms/ann/star"));
    assertThat(bob.get(counts).json().path("dms")).isEmpty();

    done(bob.put("/v1/dms/ann/notifications", "{\"level\":\"muted\"}"));
    assertThat(bob.get(counts).json().path("dms").findValuesAsText("level"))
        .containsExactly("muted");

    done(ann.delete("/v1/accounts/carl"));
    assertThat(bob.get(counts).json().path("dms")).hasSize(1);
    done(ann.delete("/v1/accounts/bob"));
    assertThat(ann.get(counts).json().path("dms")).isEmpty();
  }

  @Test
  void saved_messages_are_private_and_go_with_the_right_to_read() {
    chat.createPrivateRoom("ann", "board");
    done(ann.put("/v1/rooms/board/members/bob", ""));
    assertThat(bob.get("/v1/activity").json().at("/items/0").toString())
        .contains("added", "\"user\":\"ann\"", "board");
    done(ann.write("/v1/rooms/board", "s", "secret"));
    done(ann.write(OPS, "p", "public"));
    done(bob.put(OPS + "/messages/p/saved", ""));
    done(bob.put("/v1/rooms/board/messages/s/saved", ""));
    assertProblem(carl.put("/v1/rooms/board/messages/s/saved", ""), 404, "unknown-room");
    assertThat(bob.values("/v1/saved", "text")).containsExactly("secret", "public");
    assertThat(ann.values("/v1/saved", "text")).isEmpty();
    done(bob.put(OPS + "/star", ""));
    JsonNode export = bob.get("/v1/accounts/bob/export").json();
    assertThat(export.path("savedMessages")).hasSize(2);
    assertThat(export.path("subscriptions")).hasToString("[{\"in\":\"ops\",\"mark\":\"star\"}]");

    done(bob.delete("/v1/rooms/board/members/me"));
    assertThat(bob.values("/v1/saved", "text")).containsExactly("public");
    assertThat(causes(bob)).isEmpty();
  }

  @Test
  void titles_and_commits_from_github_alert_nobody() {
    String url =
        ann.ask("POST", "/v1/hooks", "{\"name\":\"github\",\"room\":\"ops\"}")
            .json()
            .path("url")
            .asText();
    String path = url.substring(url.indexOf("/v1/"));
    String event = "{\"repository\":{\"full_name\":\"a/b\"},\"sender\":{\"login\":\"eve\"},%s}";
    for (String fields :
        List.of(
            "\"issue\":{\"title\":\"@everyone look\"}",
            "\"issue\":{\"title\":\"@http://a[b @bob](http://c)\"}",
            "\"issue\":{\"title\":\"checkout@v4 a@example.org https://example.org/@bob\"}",
            "\"commits\":[{\"message\":\"`" + "long ".repeat(4_000) + "@bob`\"}]",
            "\"commits\":[{\"message\":\"thanks, @bob\"}]")) {
      assertThat(chat.ask("guest", "POST", path, event.formatted(fields)).status()).isEqualTo(200);
    }
    assertThat(causes(bob)).isEmpty();
    assertThat(bob.values("/v1/rooms/ops/messages", "text").toString())
        .contains("checkout@v4 a@example.org https://example.org/@bob");

    chat.ask("guest", "POST", path, "{\"text\":\"<!channel> the build is broken\"}");
    assertThat(causes(bob)).containsExactly("channel");
  }
}
